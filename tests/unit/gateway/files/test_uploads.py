"""Files at the gateway: they are streamed into the store, recognised by their content, and refused if they could do
harm."""

from __future__ import annotations

import asyncio
import gzip
import hashlib
import io
import tracemalloc
import uuid
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect, Request
from starlette.responses import StreamingResponse

from chassis.formats import zip_validation
from chassis.formats.errors import FileRefused
from chassis.formats.type_detection import MAX_PIXELS, inspect, valid_extension
from cli.local.fakes import virus_scanner
from gateway.files import download
from gateway.files.multipart import FileForm
from gateway.files.service import Files
from gateway.files.store import FileMissing, FileStore, translate_store_errors
from gateway.files.upload_checks import Checker
from gateway.files.upload_streaming import part_name, receive
from gateway.files.virus_scanner import Clamd, NoScanner, ScannerUnavailable
from gateway.pages.documents.thumbnails import thumbnail
from gateway.web.problems import Problem, problem_of
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, ServiceUnavailable
from onehall.contracts.files import DEFAULT_TYPES, LEGACY_TYPES, MAX_BYTES, MEDIA_TYPES, UNCHECKED_AT_ONCE
from services.cases.documents.attachments.domain import Document
from tests.support.factories import sample_files, videos
from tests.support.factories.encryption_keys import FILE_KEYS
from tests.support.factories.sample_files import MEGABYTE, PDF
from tests.support.gateway.fakes import FakeRpc

ALL = tuple(kind for kind in MEDIA_TYPES if kind not in (*LEGACY_TYPES, "txt"))
OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
ALGORITHMS = ("RC4-40", "RC4-128", "AES-128", "AES-256-R5", "AES-256")
WHITE = b"\xff" * (3 * 1_240 * 1_754)
"""A white page as a bitmap."""
ID = "1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71"


@pytest.fixture
def store(tmp_path: Path) -> FileStore:
    return FileStore(tmp_path.as_uri(), keys=FILE_KEYS)


async def pieces(*given: bytes) -> AsyncIterator[bytes]:
    for piece in given:
        yield piece


def put(store: FileStore, *contents: bytes) -> list[tuple[str, int]]:
    """Save one file in several objects, one for each of the `contents`. Return the name and the length of each
    object."""
    parts, offset = [], 0
    for content in contents:
        name = part_name(offset)
        asyncio.run(receive(pieces(content), store, ID, name, MAX_BYTES))
        parts.append((name, len(content)))
        offset += len(content)
    return parts


@pytest.mark.parametrize(
    ("content", "extension", "kind"),
    [
        (PDF, "pdf", "pdf"),
        (sample_files.picture("PNG"), "png", "png"),
        (sample_files.picture("JPEG"), "jpg", "jpeg"),
        *((sample_files.picture("JPEG"), ending, "jpeg") for ending in ("jpeg", "jfif", "jpe", "pjpeg")),
        # chat apps and phones convert pictures without renaming them
        (sample_files.picture("PNG"), "jpg", "png"),
        (sample_files.picture("JPEG"), "heic", "jpeg"),
        (sample_files.photo(), "jpg", "jpeg"),
        (sample_files.photo() + videos.video(), "jpg", "jpeg"),
        (PDF, None, "pdf"),
        (b"\xef\xbb\xbf" + PDF, "pdf", "pdf"),
        (b"\r\n\r\n" + PDF, "pdf", "pdf"),
        (bytes(1_024 - 5) + PDF, "pdf", "pdf"),
        (b"\x1b%-12345X@PJL JOB\r\n@PJL ENTER LANGUAGE=PDF\r\n" + PDF, "pdf", "pdf"),
        *((sample_files.pdf_with_password("", algorithm), "pdf", "pdf") for algorithm in ALGORITHMS),
        (sample_files.docx(word__embeddings__Microsoft_Excel_Sheet1_dot_xlsx=sample_files.TABLE), "docx", "docx"),
        (sample_files.docx(word__embeddings__oleObject1_dot_bin=b"\xd0\xcf\x11\xe0 a drawing"), "docx", "docx"),
        (
            sample_files.docx(word__embeddings__a_dot_docx=sample_files.docx(word__media__a=bytes(70_000))),
            "docx",
            "docx",
        ),
        (
            sample_files.container(
                **{"[Content_Types]_dot_xml": sample_files.TYPES_PART, "word__document2_dot_xml": b"<document/>"}
            ),
            "docx",
            "docx",
        ),
        (sample_files.docx(), "docx", "docx"),
        (
            sample_files.docx(word__media__image1_dot_emz=gzip.compress(b"a drawing that Word has packed")),
            "docx",
            "docx",
        ),
        (sample_files.docx(word__embeddings__oleObject1_dot_bin=WHITE), "docx", "docx"),
        (sample_files.container(OFD_dot_xml=b"<ofd/>", Doc_0__Res__scan_dot_bmp=WHITE), "ofd", "ofd"),
        (sample_files.container(OFD_dot_xml=b"<ofd/>", **{f"Page_{n}": b"" for n in range(3_000)}), "ofd", "ofd"),
        (sample_files.docx().replace(b"word/document", b"word\\document"), "docx", "docx"),
        (sample_files.container(OFD_dot_xml=b"<ofd/>", Doc_0__Document_dot_xml=b"x" * 5000), "ofd", "ofd"),
        (sample_files.TABLE, "xlsx", "xlsx"),
        (
            sample_files.container(**{"[Content_Types]_dot_xml": b"<T/>", "ppt__presentation_dot_xml": b"<p/>"}),
            "pptx",
            "pptx",
        ),
        (videos.video(), "mp4", "mp4"),
        (videos.video(brand=b"qt  "), "mov", "mp4"),
        (videos.video(videos.track(b"vide", b"avc1")), None, "mp4"),
    ],
)
def test_file_type_is_detected_by_content(content: bytes, extension: str | None, kind: str) -> None:
    found = inspect(io.BytesIO(content), extension, ALL)
    assert found == {"media_type": MEDIA_TYPES[kind], "sha256": hashlib.sha256(content).hexdigest()}


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "gb18030", "utf-16"])
def test_a_document_that_asks_for_text_takes_it_in_any_encoding(encoding: str) -> None:
    content = "台站名称\t频率\r\n广安站\t409.75\r\n".encode(encoding)
    assert inspect(io.BytesIO(content), "txt", ["pdf", "txt"])["media_type"] == "text/plain"
    for refused in ((content, "txt", ["pdf"]), (content, "bat", ["txt"]), (b"MZ\x90\x00", "txt", ["txt"])):
        with pytest.raises(FileRefused):
            inspect(io.BytesIO(refused[0]), *refused[1:])


@pytest.mark.parametrize(("name", "is_taken"), [("《无线电频率使用申请表》(txt格式)", True), ("申请表", False)])
def test_the_name_of_a_document_says_whether_it_takes_text(name: str, is_taken: bool) -> None:
    described = {"code": "form", "name": {"zh-Hans": name}, "required": True, "source": "applicant"}
    assert Document.of(described).takes_text is is_taken


def test_only_a_plausible_suffix_counts_as_an_extension() -> None:
    assert [valid_extension(each) for each in ("pdf", "7z", "exe", "url")] == ["pdf", "7z", "exe", "url"]
    assert [valid_extension(each) for each in ("", "pdf(1)", "2026", "张三")] == [None] * 4


@pytest.mark.parametrize("length", [1, 65_535, 65_536, 65_537, 131_073, 262_147])
def test_a_document_passes_however_its_parts_unpack(length: int) -> None:
    """A few packed bytes become many pieces, and the last piece may come when no packed byte is left."""
    for filling in (bytes(length), (b"ab " * length)[:length]):
        assert inspect(io.BytesIO(sample_files.docx(word__styles_dot_xml=filling)), "docx", ALL)


def test_a_pdf_may_be_padded_with_zero_bytes_or_blanks() -> None:
    for padding in (bytes(2_000), b" \r\n" * 6_000, bytes(600_000)):
        assert inspect(io.BytesIO(PDF + padding), "pdf", ALL)


@pytest.mark.bad_input("an archive or picture that would be huge when unpacked (a decompression bomb)")
@pytest.mark.bad_input(
    "a file with a forbidden type, a wrong extension, missing bytes or a password, or two files joined into one"
)
@pytest.mark.parametrize(
    ("reason", "content", "extension"),
    [
        ("empty", b"", "pdf"),
        ("too-large", PDF + bytes(MAX_BYTES), "pdf"),
        ("type", b"MZ\x90\x00 a program", "pdf"),
        ("type", b"<html><script>alert(1)</script>", "pdf"),
        ("type", b"<svg xmlns='http://www.w3.org/2000/svg'/>", "png"),
        ("type", sample_files.container(a=b"any archive"), "docx"),
        ("type-archive", sample_files.container(photo_dot_jpg=sample_files.picture("JPEG")), "zip"),
        ("type-archive", b"Rar!\x1a\x07\x01\x00" + bytes(40), "rar"),
        ("type-archive", b"7z\xbc\xaf\x27\x1c" + bytes(40), None),
        ("type-document", OLE + b" a document of WPS", "wps"),
        ("type-document", OLE + b" a document of Word 2003", None),
        ("type-document", b"{\\rtf1 a letter}", "rtf"),
        ("extension", PDF, "jpg"),
        ("extension", sample_files.picture("PNG"), "pdf"),
        ("extension", PDF, "exe"),
        ("extension", PDF, ""),
        ("extension", PDF, "lnk"),
        ("extension", sample_files.picture("JPEG"), "scr"),
        ("broken", PDF.replace(b"%%EOF", b""), "pdf"),
        ("broken", PDF[:30] + bytes(2_000), "pdf"),
        ("broken", PDF + bytes(2_000) + b"x", "pdf"),
        ("broken", sample_files.picture("PNG")[:20], "png"),
        ("broken", sample_files.picture("PNG")[:-8], "png"),
        ("broken", sample_files.photo()[:-2], "jpg"),
        ("broken", sample_files.photo()[:-400] + bytes(400), "jpg"),
        ("broken", sample_files.docx()[:-1], "docx"),
        ("broken", sample_files.docx() + b"x", "docx"),
        ("broken", sample_files.damaged_docx(), "docx"),
        ("image-size", sample_files.png_with_declared_size(60_000, 60_000), "png"),
        ("zip-bomb", sample_files.docx(word__a=bytes(20 * MEGABYTE)), "docx"),
        ("zip-bomb", sample_files.lying_docx(), "docx"),
        ("zip-bomb", sample_files.overlapping_docx(), "docx"),
        ("zip-bomb", sample_files.docx(**{f"word__{n}": b"" for n in range(zip_validation.MAX_ENTRIES)}), "docx"),
        ("encrypted", sample_files.encrypted_docx(), "docx"),
        ("broken", sample_files.docx(word__a=b"one", word__b=b"two").replace(b"word/b", b"word/a"), "docx"),
        ("nested", sample_files.docx(word__embeddings__a=sample_files.container(a=b"x")), "docx"),
        (
            "nested",
            sample_files.docx(word__embeddings__Sheet1_dot_xlsx=sample_files.container(xl__workbook_dot_xml=b"x")),
            "docx",
        ),
        ("nested", sample_files.docx(word__media__a=sample_files.TABLE), "docx"),
        ("nested", sample_files.docx(word__media__a_dot_wmz=gzip.compress(sample_files.TABLE)), "docx"),
        ("nested", sample_files.docx(word__embeddings__a=gzip.compress(sample_files.TABLE)), "docx"),
        (
            "nested",
            sample_files.docx(word__embeddings__a=sample_files.docx(word__embeddings__b=sample_files.TABLE)),
            "docx",
        ),
        ("macros", sample_files.docx(word__embeddings__a=sample_files.docx(word__vbaProject_dot_bin=b"x")), "docx"),
        ("encrypted", sample_files.docx(word__embeddings__a=sample_files.encrypted_docx()), "docx"),
        ("zip-bomb", sample_files.docx(word__embeddings__a=sample_files.docx(word__a=bytes(20 * MEGABYTE))), "docx"),
        ("zip-bomb", sample_files.docx(word__embeddings__a=sample_files.lying_docx()), "docx"),
        (
            "nested",
            sample_files.docx(word__a=sample_files.container(b=sample_files.container(c=bytes(20 * MEGABYTE)))),
            "docx",
        ),
        ("nested", sample_files.docx(word__a=gzip.compress(bytes(20 * MEGABYTE))), "docx"),
        ("nested", sample_files.polyglot(PDF, sample_files.container(Evil_dot_class=b"x"), b"%%EOF\n"), "pdf"),
        ("nested", sample_files.polyglot(sample_files.picture("JPEG"), sample_files.docx()), "jpg"),
        (
            "nested",
            sample_files.polyglot(sample_files.picture("PNG"), sample_files.container(a=bytes(20 * MEGABYTE))),
            "png",
        ),
        ("broken", sample_files.polyglot(sample_files.docx(), PDF), "docx"),
        ("type", sample_files.polyglot(b"<script>alert(1)</script>", PDF), "pdf"),
        ("type", b"#!/bin/sh\n" + PDF, "pdf"),
        ("type", b"\xef\xbb\xbf\n<script>alert(1)</script>" + PDF, "pdf"),
        ("type", bytes(1_024) + PDF, "pdf"),
        *(("encrypted", sample_files.pdf_with_password("密码", algorithm), "pdf") for algorithm in ALGORITHMS),
        ("encrypted", b"\r\n" + sample_files.pdf_with_password("secret", "AES-256"), "pdf"),
        ("encrypted", sample_files.pdf_with_password("", "AES-256").replace(b"/Standard", b"/Adobe.PubSec"), "pdf"),
        ("encrypted", OLE + bytes(MEGABYTE) + "EncryptedPackage".encode("utf-16-le"), "docx"),
        ("type", OLE + b" an old document with macros", "docx"),
        ("extension", sample_files.docx(), "pdf"),
        ("extension", b"GIF89a" + bytes(20), "exe"),
        ("broken", b"\0\0\0\x18ftypmp42\0\0\0\0isom", "jpg"),
        ("macros", sample_files.docx(word__vbaProject_dot_bin=b"x"), "docx"),
    ],
)
def test_invalid_or_dangerous_file_is_rejected_with_the_reason(reason: str, content: bytes, extension: str) -> None:
    with pytest.raises(FileRefused) as refused:
        inspect(io.BytesIO(content), extension, ALL)
    assert refused.value.reason == reason


@pytest.mark.parametrize(
    ("reason", "content"),
    [
        ("video", videos.video(videos.track(b"vide", b"hvc1"))),
        ("video", videos.video(videos.track(b"vide", b"avc1"), videos.track(b"soun", b"ac-3"))),
        ("video", videos.video(videos.track(b"soun", b"mp4a"))),
        ("broken", videos.video()[:-1]),
        ("broken", videos.video() + b"<script>"),
        ("broken", videos.video() + sample_files.docx()),
        ("broken", videos.box(b"ftyp", b"isom", bytes(4)) + bytes(1000)),
        ("broken", videos.video(videos.box(b"trak", videos.box(b"mdia")))),
        ("broken", videos.box(b"ftyp", b"isom", bytes(4)) + videos.box(b"free") * 20_000),
    ],
)
def test_a_video_that_browsers_cannot_play_is_refused(reason: str, content: bytes) -> None:
    with pytest.raises(FileRefused) as refused:
        inspect(io.BytesIO(content), "mp4", ALL)
    assert refused.value.reason == reason


@pytest.mark.parametrize(
    ("headers", "status", "sent", "content_range"),
    [
        ({}, 200, slice(None), None),
        ({"range": "bytes=0-"}, 206, slice(None), "bytes 0-1299/1300"),
        ({"range": "bytes=0-1"}, 206, slice(0, 2), "bytes 0-1/1300"),
        # a range that goes beyond the end of the first object
        ({"range": "bytes=990-1010"}, 206, slice(990, 1011), "bytes 990-1010/1300"),
        ({"range": "bytes=-5"}, 206, slice(-5, None), "bytes 1295-1299/1300"),
        ({"range": "bytes=1299-9999"}, 206, slice(1299, None), "bytes 1299-1299/1300"),
        ({"range": "bytes=1300-"}, 416, slice(0), "bytes */1300"),
        ({"range": "bytes=5-2"}, 200, slice(None), None),
        ({"range": "lines=0-1"}, 200, slice(None), None),
        ({"range": "bytes=0-1,5-6"}, 200, slice(None), None),
        ({"range": "bytes=0-1", "if-range": '"abc"'}, 206, slice(0, 2), "bytes 0-1/1300"),
        ({"range": "bytes=0-1", "if-range": '"another"'}, 200, slice(None), None),
        ({"if-none-match": 'W/"abc", "x"'}, 304, slice(0), None),
    ],
)
def test_range_and_conditional_requests_are_supported(
    store: FileStore, headers: dict[str, str], status: int, sent: slice, content_range: str | None
) -> None:
    content = bytes(index % 251 for index in range(1300))
    parts = put(store, content[:1000], content[1000:])
    file = {"id": ID, "name": "a.mp4", "media_type": "video/mp4", "length": 1300, "sha256": "abc", "parts": parts}

    async def fetch() -> tuple[int, str | None, bytes]:
        raw = [(name.encode(), value.encode()) for name, value in headers.items()]
        response = await download.show(store, file, Request({"type": "http", "method": "GET", "headers": raw}), {})
        body = [piece async for piece in response.body_iterator] if isinstance(response, StreamingResponse) else []
        return response.status_code, response.headers.get("content-range"), b"".join(body)  # type: ignore[arg-type]

    assert asyncio.run(fetch()) == (status, content_range, content[sent])


def test_total_unpacked_size_is_limited(monkeypatch: pytest.MonkeyPatch) -> None:
    content = sample_files.docx(**{f"word__{n}": bytes(1000) for n in range(10)})
    monkeypatch.setattr(zip_validation, "MAX_UNPACKED", 10_100)
    assert inspect(io.BytesIO(content), "docx", ALL)
    monkeypatch.setattr(zip_validation, "MAX_UNPACKED", 9_999)
    with pytest.raises(FileRefused, match="zip-bomb"):
        inspect(io.BytesIO(content), "docx", ALL)


def test_embedded_archives_count_towards_the_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    content = sample_files.docx(
        **{f"word__embeddings__{n}": sample_files.docx(word__a=bytes(1_000)) for n in range(10)}
    )
    assert inspect(io.BytesIO(content), "docx", ALL)
    for name, limit in (("MAX_UNPACKED", 10_000), ("MAX_ENTRIES", 41)):
        with monkeypatch.context() as changed:
            changed.setattr(zip_validation, name, limit)
            with pytest.raises(FileRefused, match="zip-bomb"):
                inspect(io.BytesIO(content), "docx", ALL)


def test_packed_drawings_count_unpacked(monkeypatch: pytest.MonkeyPatch) -> None:
    content = sample_files.docx(**{f"word__media__{n}_dot_emz": gzip.compress(bytes(1_000)) for n in range(10)})
    assert inspect(io.BytesIO(content), "docx", ALL)
    monkeypatch.setattr(zip_validation, "MAX_UNPACKED", 9_999)
    with pytest.raises(FileRefused, match="zip-bomb"):
        inspect(io.BytesIO(content), "docx", ALL)


def test_a_document_takes_only_its_own_types() -> None:
    with pytest.raises(FileRefused, match="type"):
        inspect(io.BytesIO(sample_files.docx()), "docx", DEFAULT_TYPES)


def test_the_largest_picture_passes_and_a_larger_one_is_made_smaller() -> None:
    assert inspect(io.BytesIO(sample_files.png_with_declared_size(8_000, MAX_PIXELS // 8_000)), "png", ALL)
    assert inspect(io.BytesIO(sample_files.png_with_declared_size(8_000, MAX_PIXELS // 8_000 + 1)), "png", ALL) is None


def test_convertible_image_is_rejected_where_no_image_is_accepted() -> None:
    assert inspect(io.BytesIO(b"GIF89a" + bytes(20)), "gif", ALL) is None
    with pytest.raises(FileRefused, match="type"):
        inspect(io.BytesIO(b"GIF89a" + bytes(20)), "gif", ["pdf"])


@pytest.mark.bad_input("an archive or picture that would be huge when unpacked (a decompression bomb)")
@pytest.mark.parametrize("bomb", [sample_files.docx(word__a=bytes(20 * MEGABYTE)), sample_files.lying_docx()])
def test_zip_bomb_is_detected_with_little_memory(bomb: bytes) -> None:
    file = io.BytesIO(bomb)
    tracemalloc.start()
    try:
        with pytest.raises(FileRefused):
            inspect(file, "docx", ALL)
        assert tracemalloc.get_traced_memory()[1] < 2 * MEGABYTE
    finally:
        tracemalloc.stop()


@pytest.mark.slow
def test_a_file_is_streamed_and_in_memory_only_for_its_check(store: FileStore) -> None:
    """A parser must seek, which the encrypted format cannot. So the check holds one copy of the file."""
    piece = bytes(64 * 1024)

    async def largest() -> AsyncIterator[bytes]:
        yield PDF[:-6]
        for _ in range(MAX_BYTES // len(piece) - 1):
            yield piece
        yield PDF[-6:]

    name = part_name(0)
    scanner, downloaded = ListeningScanner(), 0
    checker = Checker(FakeRpc(), store, scanner)  # type: ignore[arg-type]
    tracemalloc.start()
    try:
        length = asyncio.run(receive(largest(), store, ID, name, MAX_BYTES))
        file = {"id": ID, "parts": [[name, length]], "extension": "pdf", "types": ["pdf"]}
        for chunk in store.chunks(ID, [(name, length)]):
            downloaded += len(chunk)
        assert tracemalloc.get_traced_memory()[1] < MAX_BYTES / 8
        outcome = asyncio.run(checker.check(file))
        assert tracemalloc.get_traced_memory()[1] < MAX_BYTES * 1.25
    finally:
        tracemalloc.stop()
    assert outcome is not None
    assert outcome["media_type"] == "application/pdf"
    assert scanner.heard == downloaded == length > MAX_BYTES - len(piece)


def test_a_form_with_a_file_is_never_in_memory_either(store: FileStore) -> None:
    """Browsers without scripts send a form with its fields first, and then the file. The gateway reads it while it
    arrives."""
    piece = bytes(64 * 1024)

    async def body() -> AsyncIterator[dict[str, object]]:
        head = '--b\r\nContent-Disposition: form-data; name="{}"{}\r\n\r\n'
        yield {"type": "http.request", "body": (head.format("document", "") + "identity").encode(), "more_body": True}
        begin = "\r\n" + head.format("file", '; filename="a.pdf"')
        yield {"type": "http.request", "body": begin.encode(), "more_body": True}
        for _ in range(MAX_BYTES // len(piece) - 1):
            yield {"type": "http.request", "body": piece, "more_body": True}
        yield {"type": "http.request", "body": b"\r\n--b--\r\n", "more_body": False}

    async def take() -> tuple[FileForm, int]:
        messages = body()
        headers = [(b"content-type", b"multipart/form-data; boundary=b")]
        form = FileForm(Request({"type": "http", "method": "POST", "headers": headers}, lambda: anext(messages)))
        await form.begin()
        return form, await receive(form.pieces(), store, ID, part_name(0), MAX_BYTES, is_resumable=False)

    tracemalloc.start()
    try:
        form, length = asyncio.run(take())
        assert tracemalloc.get_traced_memory()[1] < MAX_BYTES / 8
    finally:
        tracemalloc.stop()
    assert (dict(form.fields), form.file_name) == ({"document": "identity"}, "a.pdf")
    assert length == MAX_BYTES - len(piece)


class ListeningScanner:
    heard = 0

    async def scan(self, chunks: AsyncIterator[bytes]) -> str | None:
        async for chunk in chunks:
            self.heard += len(chunk)
        return None


def test_parts_are_read_as_one_file(store: FileStore) -> None:
    parts = put(store, b"one", b"two", b"three")
    with store.open(ID, parts) as reader:
        assert reader.read() == b"onetwothree"
        assert (reader.seek(4), reader.read(4)) == (4, b"woth")
        assert (reader.seek(-2, 2), reader.read()) == (9, b"ee")
    store.remove(ID)
    store.remove(ID)
    with pytest.raises(OSError), store.open(ID, parts) as reader:  # noqa: PT011 - of whatever file system
        reader.read()


@pytest.mark.parametrize("name", ["../x", "a/b", "000000000000-0123456789abcdef/..", ""])
def test_path_traversal_is_rejected(store: FileStore, name: str) -> None:
    with pytest.raises(ValueError, match="no name of ours"):
        store.create(ID, name)
    with pytest.raises(ValueError, match="no name of ours"):
        store.remove(name)


def test_oversized_upload_leaves_nothing(store: FileStore, tmp_path: Path) -> None:
    with pytest.raises(FileRefused, match="too-large"):
        asyncio.run(receive(pieces(b"12345", b"67890"), store, ID, part_name(0), 9))
    assert not [path for path in tmp_path.rglob("*") if path.is_file()]


def test_interrupted_form_upload_is_discarded(store: FileStore, tmp_path: Path) -> None:
    """Part of a picture would look like a complete one. Only resumable uploads keep what has arrived."""

    async def breaking() -> AsyncIterator[bytes]:
        yield sample_files.picture("JPEG")
        raise ClientDisconnect

    assert asyncio.run(receive(breaking(), store, ID, part_name(0), MAX_BYTES)) > 0
    store.remove(ID)
    with pytest.raises(HTTPException) as refused:
        asyncio.run(receive(breaking(), store, ID, part_name(0), MAX_BYTES, is_resumable=False))
    assert refused.value.status_code == 408
    assert not [path for path in tmp_path.rglob("*") if path.is_file()]


def test_store_error_raises_service_unavailable(store: FileStore, monkeypatch: pytest.MonkeyPatch) -> None:
    def full(*_: object) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(store, "create", full)
    with pytest.raises(ServiceUnavailable):
        asyncio.run(receive(pieces(PDF), store, ID, part_name(0), MAX_BYTES))


def test_missing_file_is_404_unless_the_store_is_unmounted(store: FileStore) -> None:
    file = {"id": str(uuid.uuid4()), "parts": [(part_name(0), 3)]}
    # an empty store is one that is not mounted
    with pytest.raises(ServiceUnavailable):
        asyncio.run(download.stream(store, file, 0, 3, 200, {}))
    put(store, b"another file")
    with pytest.raises(FileMissing) as lost:
        asyncio.run(download.stream(store, file, 0, 3, 200, {}))
    assert problem_of(lost.value) == Problem(404, "file-missing")
    with pytest.raises(FileMissing), translate_store_errors():
        store.require(ID, part_name(9))
    with pytest.raises(FileMissing):
        asyncio.run(thumbnail(store, file | {"media_type": "image/png"}))


def scanned(*given: bytes) -> str | None:
    async def scan() -> str | None:
        server = await virus_scanner.serve("127.0.0.1", 0)
        async with server:
            host, port = server.sockets[0].getsockname()
            return await Clamd(f"{host}:{port}").scan(pieces(*given))

    return asyncio.run(scan())


def test_scanner_speaks_the_clamd_protocol() -> None:
    eicar = virus_scanner.EICAR
    assert scanned(PDF) is None
    assert scanned() is None
    assert scanned(PDF, eicar) == "Eicar-Test-Signature"
    assert scanned(PDF + eicar[:30], eicar[30:]) == "Eicar-Test-Signature"


def test_scanner_failure_is_not_treated_as_clean() -> None:
    with pytest.raises(ScannerUnavailable, match="size limit exceeded"):
        scanned(*([bytes(MEGABYTE)] * 26))
    for scanner in (Clamd("127.0.0.1:1"), Clamd("/nowhere/clamd.sock"), NoScanner()):
        with pytest.raises(ScannerUnavailable):
            asyncio.run(scanner.scan(pieces(PDF)))


def test_unchecked_files_are_checked_and_unused_ones_removed(store: FileStore, tmp_path: Path) -> None:
    parts = put(store, PDF)
    waiting = {"id": ID, "parts": [list(part) for part in parts], "extension": "pdf", "types": ["pdf"]}
    gone, unused, picture = (str(uuid.uuid4()) for _ in range(3))
    rpc = FakeRpc(
        {
            "cases.take_unchecked": [waiting],
            "cases.save_checked": None,
            "cases.take_unwanted": [gone],
            "cases.forget_attachments": None,
            "notify.take_unused_files": [unused],
            "notify.forget_files": None,
            "rating.take_unused_pictures": [picture],
            "rating.forget_pictures": None,
        }
    )
    asyncio.run(Checker(rpc, store, ListeningScanner()).work())  # type: ignore[arg-type]
    ((file_id, outcome),) = rpc.of("cases.save_checked")
    assert (file_id, outcome["media_type"]) == (ID, "application/pdf")
    assert rpc.of("cases.forget_attachments") == [([gone],)]
    assert rpc.of("notify.forget_files") == [([unused],)]
    assert rpc.of("rating.forget_pictures") == [([picture],)]
    assert {actor.role for name, _, actor in rpc.calls if actor} == {"system"}
    rpc.calls.clear()
    asyncio.run(Checker(rpc, store, NoScanner()).work())  # type: ignore[arg-type]
    assert not rpc.of("cases.save_checked")


@pytest.mark.parametrize(("scanner", "calls"), [(ListeningScanner, 2), (NoScanner, 1)])
def test_a_backlog_is_checked_without_pauses_while_the_scanner_works(store: FileStore, scanner, calls) -> None:
    waiting = {"id": ID, "parts": [list(part) for part in put(store, PDF)], "extension": "pdf", "types": ["pdf"]}
    batches = iter([[waiting] * UNCHECKED_AT_ONCE, [waiting]])
    idle = dict.fromkeys(("cases.take_unwanted", "notify.take_unused_files", "rating.take_unused_pictures"), ())
    rpc = FakeRpc({"cases.take_unchecked": lambda *_: next(batches), "cases.save_checked": None, **idle})
    asyncio.run(Checker(rpc, store, scanner()).work())  # type: ignore[arg-type]
    assert len(rpc.of("cases.take_unchecked")) == calls


@pytest.mark.parametrize(("types", "is_taken"), [(["pdf"], True), (["jpeg"], False)])
def test_resubmitted_file_is_copied_and_checked_again(store: FileStore, types, is_taken) -> None:
    parts, copied = put(store, PDF), str(uuid.uuid4())
    file = {"id": ID, "document": "identity", "name": "card.pdf", "length": len(PDF), "parts": parts}
    begun = {"id": copied, "extension": "pdf", "types": types, "most_bytes": MEGABYTE}
    received = {"id": copied, "parts": [], "extension": "pdf", "types": types, "most_bytes": MEGABYTE}
    rpc = FakeRpc({"cases.begin_attachment": begun, "cases.receive_part": received, "cases.delete_attachment": None})
    files = Files(rpc, store, Checker(rpc, store, ListeningScanner()))  # type: ignore[arg-type]
    copying = files.hand_in_again(file, {"draft": "d-1"}, Actor("sub-1", "web"))
    if not is_taken:
        with pytest.raises(InvalidInput):
            asyncio.run(copying)
        assert rpc.of("cases.delete_attachment") == [(copied,)]
        return
    asyncio.run(copying)
    ((_, _, part, length, _, outcome),) = rpc.of("cases.receive_part")
    store.remove(ID)
    assert b"".join(store.chunks(copied, [(part, length)])) == PDF, "the copy must stay when the other case is deleted"
    assert outcome["media_type"] == "application/pdf"
