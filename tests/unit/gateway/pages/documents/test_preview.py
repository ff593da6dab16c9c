"""Document previews. Everybody who may download a file may also preview it, and no browser caches it."""

from __future__ import annotations

import asyncio
from collections import Counter
from typing import Any

import pytest

from contracts.errors import NotFound
from gateway.files import sandbox_runner
from gateway.files.images.preview_cache import SECONDS, MadePictures
from gateway.files.upload_streaming import part_name
from tests.support.factories import sample_files
from tests.support.gateway.fakes import Door, FakeRpc, make_door, web_session
from tests.support.gateway.pdf_samples import GREEN, ID, RED, pdf

PAGES = f"/documents/{ID}/pages"


def holding(content: bytes, media_type: str) -> tuple[FakeRpc, Door]:
    """Return the RPC object, and the client of an officer who can read one file with this content."""
    part = part_name(0)
    file = {"id": ID, "name": "scan", "media_type": media_type, "length": len(content), "sha256": "5ea1"}
    session = web_session(roles=["officer"], department="civil-affairs")
    parts = {"parts": [[part, len(content)]]}
    rpc = FakeRpc({"identity.get_web_session": session, "cases.get_attachment": file | parts})
    door = make_door(rpc)
    door.app.state.files.store.write(ID, part, content)
    door.cookies.set("onehall_web", "w-1")
    return rpc, door


@pytest.mark.parametrize("address", [f"{PAGES}/1", f"/documents/{ID}/small"])
@pytest.mark.parametrize(
    ("content", "media_type"), [(pdf(RED, RED, RED), "application/pdf"), (sample_files.picture("JPEG"), "image/jpeg")]
)
def test_no_browser_keeps_a_document_and_each_look_is_logged(address: str, content: bytes, media_type: str) -> None:
    rpc, door = holding(content, media_type)
    shown = door.get(address)
    assert (shown.status_code, shown.headers["content-type"]) == (200, "image/jpeg")
    assert shown.headers["cache-control"] == "no-store"
    assert "sandbox" in shown.headers["content-security-policy"]
    # a browser may still have a copy of a previous release
    again = door.get(address, headers={"If-None-Match": '"5ea1", "5ea1-1-1400", "5ea1-320"'})
    assert (again.status_code, again.content) == (200, shown.content)
    assert rpc.of("cases.get_attachment") == [(ID,), (ID,)]


def test_a_page_with_many_documents_is_drawn_once(monkeypatch: pytest.MonkeyPatch) -> None:
    _, door = holding(pdf(RED, GREEN), "application/pdf")
    drawn: list[tuple[Any, ...]] = []
    call = sandbox_runner.call

    async def count(*asked: Any) -> bytes | None:
        drawn.append(asked[2:])
        return await call(*asked)

    monkeypatch.setattr(sandbox_runner, "call", count)
    addresses = (f"{PAGES}/1", f"{PAGES}/2", f"/documents/{ID}/small")
    first, again = ([door.get(address).content for address in addresses] for _ in range(2))
    assert first == again
    assert len(set(first)) == len(drawn) == 3


def test_what_nobody_looks_at_any_more_is_forgotten() -> None:
    now, drawn = [0.0], Counter[str]()
    made = MadePictures(most=100, clock=lambda: now[0])

    def see(name: str, size: int = 40) -> None:
        async def draw() -> bytes:
            drawn[name] += 1
            return bytes(size)

        assert asyncio.run(made.get(name, draw)) == bytes(size)

    for name in ("a", "b", "a", "c", "a", "b"):
        see(name)
    assert drawn == {"a": 1, "b": 2, "c": 1}, "there is room for two, and the one that was seen first makes room"
    now[0] = SECONDS
    see("b")
    assert drawn["b"] == 3


def test_many_who_ask_at_once_wait_for_one_drawing() -> None:
    drawn: list[str] = []

    async def draw() -> bytes:
        drawn.append("once")
        await asyncio.sleep(0)
        return b"picture"

    async def ask() -> list[bytes | None]:
        made = MadePictures()
        return await asyncio.gather(*(made.get("a", draw) for _ in range(5)))

    assert asyncio.run(ask()) == [b"picture"] * 5
    assert drawn == ["once"]


@pytest.mark.parametrize(
    ("content", "media_type", "count"),
    [(pdf(RED, RED, RED), "application/pdf", 3), (sample_files.picture("JPEG"), "image/jpeg", 1)],
)
def test_without_scripts_a_page_has_them_all(content: bytes, media_type: str, count: int) -> None:
    _, door = holding(content, media_type)
    assert door.get(PAGES).text.count("<img ") == count


def test_what_no_browser_shows_is_saved_only() -> None:
    _, door = holding(sample_files.docx(), "application/vnd.openxmlformats-officedocument.wordprocessingml.document")
    for address in (PAGES, f"{PAGES}/1"):
        assert door.get(address).status_code == 404


def test_a_file_that_cannot_be_read_says_so() -> None:
    _, door = holding(b"%PDF-1.7 and nothing else", "application/pdf")
    for address in (PAGES, f"{PAGES}/1"):
        assert door.get(address).status_code == 422


class Away:
    """A file system that cannot be reached."""

    def __getattr__(self, name: str) -> Any:
        raise ConnectionRefusedError(name)


def test_a_store_that_is_away_is_asked_again_later(monkeypatch: pytest.MonkeyPatch) -> None:
    _, door = holding(pdf(RED), "application/pdf")
    monkeypatch.setattr(door.app.state.files.store, "_system", Away())
    for address in (PAGES, f"{PAGES}/1"):
        assert door.get(address).status_code == 503


def test_a_file_that_the_store_has_lost_is_not_found() -> None:
    rpc, door = holding(pdf(RED), "application/pdf")
    answers: Any = rpc.answers
    answers["cases.get_attachment"] |= {"parts": [[part_name(7), 9]]}
    for address in (PAGES, f"{PAGES}/1"):
        assert door.get(address).status_code == 404


def test_who_may_not_save_a_file_sees_no_page_of_it() -> None:
    rpc, door = holding(sample_files.picture("JPEG"), "image/jpeg")
    answers: Any = rpc.answers
    answers["cases.get_attachment"] = NotFound("attachment", ID)
    for address in (PAGES, f"{PAGES}/1"):
        assert door.get(address).status_code == 404
