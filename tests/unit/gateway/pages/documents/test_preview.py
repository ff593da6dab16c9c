"""Document previews. Everybody who may download a file may also preview it, and no browser caches it."""

from __future__ import annotations

import asyncio
import io
from collections import Counter
from typing import Any

import pytest
from PIL import ExifTags, Image

from chassis.formats import sandbox_runner
from gateway.files.preview_cache import TTL_SECONDS, PreviewCache
from gateway.files.upload_streaming import part_name
from onehall.contracts.errors import NotFound
from tests.support.factories import sample_files
from tests.support.gateway.channels import session_of
from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client, web_session
from tests.support.gateway.pdf_samples import GREEN, ID, RED, pdf
from tests.support.gateway.pictures import taken

PAGES = f"/documents/{ID}/pages"


def holding(content: bytes, media_type: str) -> tuple[FakeRpc, GatewayClient]:
    """Return the RPC object, and the client of an officer who can read one file with this content."""
    part = part_name(0)
    file = {"id": ID, "name": "scan", "media_type": media_type, "length": len(content), "sha256": "5ea1"}
    session = web_session(roles=["officer"], department="civil-affairs")
    parts = {"parts": [[part, len(content)]]}
    rpc = FakeRpc({"identity.get_web_session": session, "cases.get_attachment": file | parts})
    gateway = make_gateway_client(rpc)
    gateway.state.files.store.write(ID, part, content)
    gateway.cookies.set("onehall_web", "w-1")
    return rpc, gateway


@pytest.mark.slow
@pytest.mark.parametrize("address", [f"{PAGES}/1", f"/documents/{ID}/small"])
@pytest.mark.parametrize(
    ("content", "media_type"), [(pdf(RED, RED, RED), "application/pdf"), (sample_files.picture("JPEG"), "image/jpeg")]
)
def test_browsers_do_not_cache_previews_and_each_access_is_logged(
    address: str, content: bytes, media_type: str
) -> None:
    rpc, gateway = holding(content, media_type)
    shown = gateway.get(address)
    assert (shown.status_code, shown.headers["content-type"]) == (200, "image/jpeg")
    assert shown.headers["cache-control"] == "no-store"
    assert "sandbox" in shown.headers["content-security-policy"]
    # a browser may still have a copy of a previous release
    again = gateway.get(address, headers={"If-None-Match": '"5ea1", "5ea1-1-1400", "5ea1-320"'})
    assert (again.status_code, again.content) == (200, shown.content)
    assert rpc.of("cases.get_attachment") == [(ID,), (ID,)]


@pytest.mark.slow
def test_each_preview_is_rendered_only_once(monkeypatch: pytest.MonkeyPatch) -> None:
    _, gateway = holding(pdf(RED, GREEN), "application/pdf")
    drawn: list[tuple[Any, ...]] = []
    call = sandbox_runner.call

    async def count(*args: Any) -> bytes | None:
        drawn.append(args[2:])
        return await call(*args)

    monkeypatch.setattr(sandbox_runner, "call", count)
    paths = (f"{PAGES}/1", f"{PAGES}/2", f"/documents/{ID}/small")
    first, again = ([gateway.get(path).content for path in paths] for _ in range(2))
    assert first == again
    assert len(set(first)) == len(drawn) == 3


@pytest.mark.attack("an applicant's photo shows staff where it was taken")
@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_a_photo_is_shown_without_its_metadata_and_its_original_is_unchanged(kind: str) -> None:
    original = taken(kind).getvalue()
    rpc, gateway = holding(original, f"image/{kind.lower()}")
    shown = gateway.get(f"{PAGES}/1").raise_for_status().content
    assert dict(Image.open(io.BytesIO(shown)).getexif()) == {ExifTags.Base.Orientation: 6}
    assert not Image.open(io.BytesIO(gateway.get(f"/documents/{ID}/small").content)).getexif()
    assert gateway.get(f"/documents/{ID}").content == original
    rpc.answers["identity.get_web_session"] = session_of("kiosk")
    gateway.cookies.set("onehall_kiosk", "k-1")
    assert gateway.get(f"/kiosk{PAGES}/1").content == shown


def test_preview_cache_evicts_by_lru_and_ttl() -> None:
    now, drawn = [0.0], Counter[str]()
    cache = PreviewCache(max_bytes=100, clock=lambda: now[0])

    def see(name: str, size: int = 40) -> None:
        async def draw() -> bytes:
            drawn[name] += 1
            return bytes(size)

        assert asyncio.run(cache.get(name, draw)) == bytes(size)

    for name in ("a", "b", "a", "c", "a", "b"):
        see(name)
    assert drawn == {"a": 1, "b": 2, "c": 1}, "there is room for two, and the one that was seen first makes room"
    now[0] = TTL_SECONDS
    see("b")
    assert drawn["b"] == 3


def test_concurrent_requests_share_one_rendering() -> None:
    drawn: list[str] = []

    async def draw() -> bytes:
        drawn.append("once")
        await asyncio.sleep(0)
        return b"picture"

    async def ask() -> list[bytes | None]:
        cache = PreviewCache()
        return await asyncio.gather(*(cache.get("a", draw) for _ in range(5)))

    assert asyncio.run(ask()) == [b"picture"] * 5
    assert drawn == ["once"]


@pytest.mark.parametrize(
    ("content", "media_type", "count"),
    [(pdf(RED, RED, RED), "application/pdf", 3), (sample_files.picture("JPEG"), "image/jpeg", 1)],
)
def test_preview_page_shows_all_pages_without_scripts(content: bytes, media_type: str, count: int) -> None:
    _, gateway = holding(content, media_type)
    assert gateway.get(PAGES).text.count("<img ") == count


def test_unsupported_file_type_has_no_preview() -> None:
    _, gateway = holding(sample_files.docx(), "application/vnd.openxmlformats-officedocument.wordprocessingml.document")
    for path in (PAGES, f"{PAGES}/1"):
        assert gateway.get(path).status_code == 404


@pytest.mark.slow
def test_unreadable_file_returns_422() -> None:
    _, gateway = holding(b"%PDF-1.7 and nothing else", "application/pdf")
    for path in (PAGES, f"{PAGES}/1"):
        assert gateway.get(path).status_code == 422


class UnreachableFileSystem:
    """A file system that cannot be reached."""

    def __getattr__(self, name: str) -> Any:
        raise ConnectionRefusedError(name)


def test_unavailable_store_returns_503(monkeypatch: pytest.MonkeyPatch) -> None:
    _, gateway = holding(pdf(RED), "application/pdf")
    monkeypatch.setattr(gateway.state.files.store, "_system", UnreachableFileSystem())
    for path in (PAGES, f"{PAGES}/1"):
        assert gateway.get(path).status_code == 503


def test_a_file_that_the_store_has_lost_is_not_found() -> None:
    rpc, gateway = holding(pdf(RED), "application/pdf")
    answers: Any = rpc.answers
    answers["cases.get_attachment"] |= {"parts": [[part_name(7), 9]]}
    for path in (PAGES, f"{PAGES}/1"):
        assert gateway.get(path).status_code == 404


def test_who_may_not_save_a_file_sees_no_page_of_it() -> None:
    rpc, gateway = holding(sample_files.picture("JPEG"), "image/jpeg")
    answers: Any = rpc.answers
    answers["cases.get_attachment"] = NotFound("attachment", ID)
    for path in (PAGES, f"{PAGES}/1"):
        assert gateway.get(path).status_code == 404
