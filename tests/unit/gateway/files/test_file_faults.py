"""Faults of a scanner or a store that still responds reach the metrics and the findings of `onehall doctor`."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import AsyncIterator, Iterator
from contextlib import suppress
from datetime import timedelta
from pathlib import Path
from unittest.mock import AsyncMock, Mock
from uuid import uuid4

import pytest
from prometheus_client import REGISTRY

from chassis.diagnostics import status_checks
from chassis.diagnostics.findings import State
from chassis.diagnostics.process_status import ProcessStatus
from chassis.observability import dependency_health, statusz
from chassis.util import clock
from cli.local.fakes import virus_scanner as fake
from gateway.files import download, health_check
from gateway.files.encryption import ObjectDamaged
from gateway.files.store import FileMissing, FileStore, translate_store_errors
from gateway.files.upload_checks import Checker
from gateway.files.upload_streaming import part_name
from gateway.files.virus_scanner import Clamd, ScannerUnavailable
from gateway.printing.certificates import download as certificates
from onehall.contracts.errors import ServiceUnavailable
from tests.support.factories.encryption_keys import FILE_KEYS

UNDATED = "ClamAV 1.4.3"
SCAN_ERROR = "stream: Can't create temporary file ERROR"


@pytest.fixture(autouse=True)
def _new_gateway(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ONEHALL_DEMO", "off")
    monkeypatch.setattr(dependency_health, "_statuses", {})
    monkeypatch.setattr(dependency_health, "_failed_checks", set())
    monkeypatch.setattr(statusz, "_measurements", {})


@pytest.fixture
def answers(monkeypatch: pytest.MonkeyPatch) -> dict[bytes, str]:
    """The responses that replace those of the fake scanner, by command."""
    replaced: dict[bytes, str] = {}
    original = fake._do

    async def respond(command: bytes, reader: asyncio.StreamReader) -> str:
        response = await original(command, reader)
        return replaced.get(command, response)

    monkeypatch.setattr(fake, "_do", respond)
    return replaced


def run_one_round(store: FileStore | None = None, *, scans_first: bool = False) -> None:
    async def upload() -> AsyncIterator[bytes]:
        yield b"content"

    async def run() -> None:
        async with await fake.serve("127.0.0.1", 0) as server:
            scanner = Clamd(f"127.0.0.1:{server.sockets[0].getsockname()[1]}")
            if scans_first:
                with suppress(ScannerUnavailable):
                    await scanner.scan(upload())
            await health_check.check_once(store or Mock(), scanner)

    asyncio.run(run())


def find(prefix: str) -> list[tuple[State, str]]:
    """Return the findings for two replicas that both have this process's status."""
    found = status_checks.about_work([ProcessStatus("gateway", statusz.snapshot())] * 2)
    return [(finding.state, finding.to_line().says) for finding in found if finding.code.startswith(prefix)]


def fault_of(dependency: str) -> str | None:
    status = dependency_health.statuses()[dependency]
    assert status is not None
    return status.fault


def version_of(age: timedelta) -> str:
    return f"{UNDATED}/27800/{(clock.now() - age).ctime()}"


@pytest.mark.parametrize("scans_first", [False, True], ids=["idle", "in use"])
def test_a_scanner_that_fails_every_scan_is_down(answers: dict[bytes, str], scans_first: bool) -> None:
    answers[b"INSTREAM"] = SCAN_ERROR
    run_one_round(scans_first=scans_first)
    assert fault_of(dependency_health.SCANNER) == "ScannerUnavailable"
    answers.clear()
    run_one_round()
    assert fault_of(dependency_health.SCANNER) is None


@pytest.mark.parametrize(("days", "state"), [(9, State.WELL), (10, State.WRONG)])
def test_the_age_of_signatures_is_known_in_a_busy_gateway(answers: dict[bytes, str], days: int, state: State) -> None:
    answers[b"VERSION"] = version_of(timedelta(days=days, hours=12))
    run_one_round(scans_first=True)
    assert find("signatures") == [(state, f"the virus signatures are {days} d old")]
    seconds = REGISTRY.get_sample_value("onehall_signatures_age_seconds", {"part": dependency_health.SCANNER})
    assert seconds is not None
    assert seconds // 86_400 == days
    assert REGISTRY.get_sample_value("onehall_signatures_undated") == 0


@pytest.mark.parametrize(
    "version", [UNDATED, "COMMAND UNAVAILABLE", f"{UNDATED}/1/soon", f"{UNDATED}/1/Tue Jan  1 00:00:00 2999"]
)
def test_signatures_without_a_date_are_neither_well_nor_wrong(answers: dict[bytes, str], version: str) -> None:
    answers[b"VERSION"] = version_of(timedelta(days=1))
    run_one_round()
    answers[b"VERSION"] = version
    run_one_round()
    assert [state for state, _ in find("signatures")] == [State.NOTE]
    assert REGISTRY.get_sample_value("onehall_signatures_age_seconds", {"part": dependency_health.SCANNER}) is None
    assert REGISTRY.get_sample_value("onehall_signatures_undated") == 1


def test_the_demo_does_not_judge_its_fake_scanner(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ONEHALL_DEMO", "on")
    run_one_round()
    assert find("signatures") == []


@pytest.fixture
def hanging_store() -> Iterator[Mock]:
    released = threading.Event()
    yield Mock(check_health=released.wait)
    released.set()


def test_a_store_that_hangs_is_down(hanging_store: Mock, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health_check, "STORE_SECONDS", 0.01)
    run_one_round(hanging_store)
    assert fault_of(dependency_health.FILES) == "TimeoutError"


def test_an_unexpected_error_of_the_store_does_not_end_the_checks() -> None:
    run_one_round(Mock(check_health=Mock(side_effect=ValueError("Invalid endpoint"))))
    assert fault_of(dependency_health.FILES) == "ValueError"


def count_lost() -> float:
    return REGISTRY.get_sample_value("onehall_files_lost_total") or 0


@pytest.mark.parametrize(
    ("loss", "error"), [("one", FileMissing), ("all", ServiceUnavailable), ("its end", ServiceUnavailable)]
)
def test_a_lost_file_is_reported_for_two_hours(
    loss: str, error: type[Exception], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    store, file_id, part = FileStore(f"file://{tmp_path}", keys=FILE_KEYS), str(uuid4()), part_name(0)
    if loss != "all":
        store.write(file_id if loss == "its end" else str(uuid4()), part, b"abc")
    before = count_lost()
    with pytest.raises(error), translate_store_errors():
        list(store.chunks(file_id, [(part, 6)]))
    run_one_round(store)
    assert count_lost() == before + 1
    assert [state for state, _ in find("files-lost")] == [State.WRONG]
    later = clock.now() + timedelta(hours=2, seconds=1)
    monkeypatch.setattr(clock, "now", lambda: later)
    assert find("files-lost") == []


def test_an_unchecked_upload_counts_as_lost_at_its_second_check(tmp_path: Path) -> None:
    """During the first one, its owner may have removed it."""
    store, part = FileStore(f"file://{tmp_path}", keys=FILE_KEYS), part_name(0)
    store.write(str(uuid4()), part, b"abc")
    checker = Checker(Mock(), store, AsyncMock())
    file = {"id": str(uuid4()), "parts": [(part, 600)], "extension": "pdf", "types": ["pdf"]}
    before = count_lost()
    for lost in (0, 1):
        assert asyncio.run(checker.check(file)) is None
        assert count_lost() == before + lost


def test_a_lost_sealed_document_is_reported() -> None:
    sealed = {"id": str(uuid4()), "media_type": "application/pdf", "sha256": "ab" * 32}
    assert asyncio.run(certificates._sealed(Mock(read=Mock(return_value=None)), {"sealed": sealed})) is None
    assert [state for state, _ in find("files-lost")] == [State.WRONG]


def test_damage_in_the_middle_of_a_download_is_reported() -> None:
    def chunks(*_: object) -> Iterator[bytes]:
        yield b"intact"
        raise ObjectDamaged(f"{uuid4()}/part")

    async def read() -> list[bytes]:
        response = await download.stream(Mock(chunks=chunks), {"id": "-", "parts": []}, 0, 12, 200, {})
        return [piece async for piece in response.body_iterator]

    with pytest.raises(ObjectDamaged):
        asyncio.run(read())
    assert [state for state, _ in find("files-lost")] == [State.WRONG]
