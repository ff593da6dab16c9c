"""The sample of a department's own case system keeps what officials decide, whatever the platform responds."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from click.testing import CliRunner

from onehall.departments import AccessRefused, ApiUnreachable, BrokerUnreachable, Conflict, Problem, sample
from onehall.departments.sample import decide, main, open_database, poll_photos, save, send, take
from tests.support.messaging.department_broker import event

OFFICIAL = ("8017", "欧阳明")
FIRST: dict[str, Any] = {"number": "N-1", "item": "birth-registration", "status": "submitted", "sequence": 1}


class FakeApi:
    """A fake of the API. `cases` are those that the system has, and `answer` is called for each action."""

    def __init__(self) -> None:
        self.cases: list[dict[str, Any]] = [FIRST]
        self.calls: list[tuple[str, str]] = []
        self.actions: list[dict[str, Any]] = []
        self.answer: Callable[[str], dict[str, Any]] = lambda number: (
            FIRST
            | {
                "number": number,
                "status": "closed",
                "sequence": 4,
            }
        )

    def list_cases(self, **_: str) -> list[dict[str, Any]]:
        return self.cases

    def add_case_note(self, _: str, body: dict[str, Any], *, idempotency_key: str) -> None:
        self.calls.append((idempotency_key, body["text"]))

    def add_document(self, _: str, name: str, __: bytes, *, idempotency_key: str, **___: str) -> None:
        self.calls.append((idempotency_key, name))

    def act_on_case(self, number: str, body: dict[str, Any], *, if_match: str, idempotency_key: str) -> dict[str, Any]:
        self.actions.append(body)
        self.calls.append((idempotency_key, if_match))
        return self.answer(number)


@pytest.fixture
def database(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[sqlite3.Connection]:
    monkeypatch.setenv("CASE_SYSTEM_DATABASE", str(tmp_path / "cases.db"))
    with closing(open_database()) as database:
        yield database


@pytest.fixture
def api(database: sqlite3.Connection) -> Any:
    api: Any = FakeApi()
    take(database, api, event(1))
    return api


def desk(database: sqlite3.Connection) -> list[tuple[str, str | None]]:
    return [(row["number"], row["refusal"]) for row in database.execute("SELECT * FROM desk ORDER BY number")]


def refuse(error: Exception) -> Callable[[str], dict[str, Any]]:
    def answer(_: str) -> dict[str, Any]:
        raise error

    return answer


def test_decision_is_made_once_and_sent_with_its_note_and_file(
    database: sqlite3.Connection, api: Any, tmp_path: Path
) -> None:
    document = tmp_path / "extract.pdf"
    document.write_bytes(b"%PDF")
    assert desk(database) == [("N-1", None)]
    assert decide(database, "N-1", "approve", OFFICIAL, "seen", "register", document)
    assert not decide(database, "N-1", "refuse", OFFICIAL), "a colleague was quicker"
    assert send(database, api)
    (note, note_text), (file, name), (act, version) = api.calls
    assert (note_text, name, version) == ("seen", "extract.pdf", '"1"')
    assert (note, file) == (f"{act}-note", f"{act}-file")
    assert not send(database, api)
    take(database, api, event(1))
    assert desk(database) == [], "an event of before the decision changes nothing"


def test_unsent_decision_is_retried_after_the_others_with_the_same_idempotency_key(
    database: sqlite3.Connection, api: Any
) -> None:
    with database:
        save(database, FIRST | {"number": "N-2"})  # type: ignore[arg-type]
    for number in ("N-1", "N-2"):
        decide(database, number, "approve", OFFICIAL)
    answer, api.answer = api.answer, refuse(ApiUnreachable("nobody answers"))
    assert not send(database, api)
    api.answer = answer
    assert send(database, api)
    assert send(database, api)
    first, second, again = (key for key, _ in api.calls)
    assert first == again != second


@pytest.mark.parametrize("refusal", [Conflict(412, {"title": "Changed"}), Problem(422, {"title": "Changed"})], ids=str)
def test_a_refused_decision_is_on_the_desk_again(database: sqlite3.Connection, api: Any, refusal: Problem) -> None:
    decide(database, "N-1", "approve", OFFICIAL)
    api.answer = refuse(refusal)
    assert not send(database, api)
    assert desk(database) == [("N-1", str(refusal))]
    assert str(refusal) in CliRunner().invoke(main, ["list"]).output
    api.cases = [FIRST | {"sequence": 2}]
    take(database, api, replace(event(1), sequence=2))
    assert desk(database) == [("N-1", None)]


def test_a_refusal_is_sent_with_its_reason_and_never_with_the_internal_note(
    database: sqlite3.Connection, api: Any
) -> None:
    command = ["decide", "N-1", "accept_and_refuse", "--official", *OFFICIAL, "--note", "for colleagues"]
    for wrong, option in (([], "--reason"), (["--reason", "x", "--details", "[1"], "--details")):
        refused = CliRunner().invoke(main, [*command, *wrong])
        assert (refused.exit_code, option in refused.output, desk(database)) == (2, True, [("N-1", None)])
    assert CliRunner().invoke(main, [*command, "--reason", "Too young.", "--details", '{"seen": []}']).exit_code == 0
    assert send(database, api)
    official = {"id": "8017", "name": "欧阳明"}
    assert api.actions == [{"action": "accept_and_refuse", "note": "Too young.", "seen": [], "official": official}]


def test_note_and_file_keep_their_idempotency_keys_until_an_action_succeeds(
    database: sqlite3.Connection, api: Any, tmp_path: Path
) -> None:
    document = tmp_path / "extract.pdf"
    document.write_bytes(b"%PDF")

    def keys(note: str, answer: Callable[[str], dict[str, Any]]) -> list[str]:
        api.answer = answer
        assert decide(database, "N-1", "accept", OFFICIAL, note, "register", document)
        send(database, api)
        return [key for key, _ in api.calls[-3:]]

    changed = refuse(Conflict(412, {"title": "Changed"}))
    first, reworded = keys("seen", changed), keys("seen twice", changed)
    again = keys("seen", lambda _: FIRST | {"status": "accepted", "sequence": 3})
    assert [mine == before for mine, before in zip(reworded, first, strict=True)] == [False, True, False]
    assert [mine == before for mine, before in zip(again, first, strict=True)] == [True, True, False]
    assert set(keys("seen", changed)).isdisjoint(again)


def test_the_desk_shows_that_a_photo_has_come(database: sqlite3.Connection, api: Any) -> None:
    decide(database, "N-1", "ask_for_photo", OFFICIAL)
    api.answer = lambda _: FIRST | {"sequence": 2, "photo": "requested"}
    assert send(database, api)
    assert "photo requested" in CliRunner().invoke(main, ["list"]).output
    api.cases = [FIRST | {"sequence": 2, "photo": "arrived"}]
    poll_photos(database, api)
    assert "photo arrived" in CliRunner().invoke(main, ["list"]).output
    api.list_cases = lambda **_: pytest.fail("no photo is awaited")
    poll_photos(database, api)


def test_server_error_is_not_treated_as_a_refusal(database: sqlite3.Connection, api: Any) -> None:
    decide(database, "N-1", "approve", OFFICIAL)
    api.answer = refuse(Problem(500, {}))
    assert not send(database, api)
    assert desk(database) == []


def test_a_case_that_an_official_gives_away_leaves_the_desk(database: sqlite3.Connection, api: Any) -> None:
    decide(database, "N-1", "release", OFFICIAL)
    api.answer = lambda _: FIRST | {"sequence": 2, "assigned": "nobody"}
    assert send(database, api)
    assert desk(database) == []


def test_a_case_that_was_taken_back_leaves_the_desk(database: sqlite3.Connection, api: Any) -> None:
    api.cases = []
    take(database, api, event(1))
    assert desk(database) == []
    assert CliRunner().invoke(main, ["decide", "N-1", "approve", "--official", *OFFICIAL]).exit_code == 1


def test_it_waits_while_another_thread_creates_the_database(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CASE_SYSTEM_DATABASE", str(tmp_path / "new.db"))
    with closing(sqlite3.connect(tmp_path / "new.db")) as other:
        other.execute("BEGIN IMMEDIATE")
        monkeypatch.setattr(sample, "time", SimpleNamespace(sleep=lambda _: other.rollback()))
        with closing(open_database()) as database:
            assert database.execute("PRAGMA journal_mode").fetchone()[0] == "wal"
            assert desk(database) == []


def test_run_retries_while_the_platform_is_down_and_exits_on_wrong_credentials(
    database: sqlite3.Connection, monkeypatch: pytest.MonkeyPatch
) -> None:
    errors = [ApiUnreachable("nobody answers"), BrokerUnreachable("no broker answers"), AccessRefused("wrong secret")]

    def receive(*_: object) -> None:
        raise errors.pop(0)

    monkeypatch.setattr(sample, "receive", receive)
    monkeypatch.setattr(sample, "keep_sending", lambda _: None)
    monkeypatch.setattr(sample, "PAUSE_SECONDS", 0)
    monkeypatch.setenv("ONEHALL_CLIENT_SECRET", "s3cret")
    who = ["--issuer", "https://hall.example", "--client-id", "a-system", "--amqp-uri", "amqps://broker.hall.example"]
    done = CliRunner().invoke(main, ["run", *who])
    assert (done.exit_code, "wrong secret" in done.output, errors) == (1, True, [])


def test_only_the_official_confirms_the_warnings_of_an_approval(database: sqlite3.Connection, api: Any) -> None:
    error = {"pointer": "/confirmed", "detail": "There is a warning.", "warning": "granted-before:N-0"}
    warning = Problem(422, {"errors": [error]})
    answer, api.answer = api.answer, refuse(warning)
    decide(database, "N-1", "approve", OFFICIAL)
    assert not send(database, api)
    assert '{"confirmed": ["granted-before:N-0"]}' in str(desk(database))
    api.answer = answer
    decide(database, "N-1", "approve", OFFICIAL, details={"confirmed": ["granted-before:N-0"]})
    assert send(database, api)
    assert [action.get("confirmed") for action in api.actions] == [None, ["granted-before:N-0"]]


def test_a_further_warning_is_listed_with_those_that_are_confirmed(database: sqlite3.Connection, api: Any) -> None:
    error = {"pointer": "/confirmed", "detail": "There is a warning.", "warning": "granted-before:N-0"}
    api.answer = refuse(Problem(422, {"errors": [error]}))
    decide(database, "N-1", "approve", OFFICIAL, details={"confirmed": ["unverified"]})
    assert not send(database, api)
    assert '{"confirmed": ["unverified", "granted-before:N-0"]}' in str(desk(database))
