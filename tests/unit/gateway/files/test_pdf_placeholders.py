"""PDFs whose pages are only a cover are refused with what to do. Files beside a page that can be read are ordinary."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from pathlib import Path

import pytest

from gateway.files.store import FileStore
from gateway.files.upload_checks import Checker
from gateway.files.upload_streaming import part_name
from gateway.i18n import CATALOGUES
from onehall.contracts.files import DEFAULT_TYPES, FAULTS
from tests.support.factories.encryption_keys import FILE_KEYS
from tests.support.factories.sample_files import packed_pdf, stream, written_pdf
from tests.support.gateway.fakes import FakeRpc
from tests.support.gateway.pictures import ID, NullScanner

PAGES = b"<</Type/Pages/Kids[3 0 R]/Count 1>>"
PAGE = b"<</Type/Page/Parent 2 0 R/MediaBox[0 0 300 200]/Contents 4 0 R%s>>"
COVER = stream(b"0 0 0 rg 20 20 200 20 re f")
XFA = b"/NeedsRendering true/AcroForm<</Fields[%s]/XFA[(config) 5 0 R]>>"
TEMPLATE = stream(b'<xdp:xdp xmlns:xdp="http://ns.adobe.com/xdp/"/>')
FIELD = b"<</Type/Annot/Subtype/Widget/FT/%s/T(field)/F 4/Rect[10 10 90 40]/P 3 0 R>>"


def form(kind: bytes = b"") -> list[bytes]:
    """Return a form of Adobe LiveCycle. `kind` is the type of the field that it has on its page, too."""
    fields = b"6 0 R" if kind else b""
    catalogue = b"<</Type/Catalog/Pages 2 0 R%s>>" % (XFA % fields)
    page = PAGE % (b"/Annots[6 0 R]" if kind else b"")
    return [catalogue, PAGES, page, COVER, TEMPLATE, *([FIELD % kind] if kind else [])]


def holding(name: bytes, more: bytes = b"", relation: bytes = b"") -> list[bytes]:
    catalogue = b"<</Type/Catalog/Pages 2 0 R/Names<</EmbeddedFiles<</Names[(%s) 5 0 R]>>>>%s>>" % (name, more)
    file = b"<</Type/Filespec/F(%s)/UF(%s)/EF<</F 6 0 R>>%s>>" % (name, name, relation)
    return [catalogue, PAGES, PAGE % b"", COVER, file, stream(b"content", b"/Type/EmbeddedFile")]


TILES, HIDDEN = b"/Collection<</Type/Collection/View/T>>", b"/Collection<</Type/Collection/View/H>>"


@pytest.fixture
def check(tmp_path: Path) -> Callable[[bytes], str | None]:
    """Return a function that checks an uploaded PDF, and returns why it is refused."""
    store = FileStore(tmp_path.as_uri(), keys=FILE_KEYS)

    def rejection_reason(content: bytes) -> str | None:
        part = part_name(0)
        store.write(ID, part, content)
        file = {"id": ID, "parts": [[part, len(content)]], "extension": "pdf", "types": [*DEFAULT_TYPES]}
        found = asyncio.run(Checker(FakeRpc(), store, NullScanner()).check(file))
        assert found is not None
        return found.get("fault")

    return rejection_reason


@pytest.mark.parametrize("write", [written_pdf, packed_pdf])
@pytest.mark.parametrize(
    ("objects", "reason"),
    [
        (form(), "xfa"),
        (form(b"Sig"), "xfa"),
        (form(b"Tx"), None),
        (holding(b"lease.pdf", TILES), "portfolio"),
        (holding(b"photo.jpg", b"/Collection<</Type/Collection>>"), "portfolio"),
        (holding(b"secret.pdf", HIDDEN, b"/AFRelationship/EncryptedPayload"), "encrypted"),
        (holding(b"original.docx", HIDDEN), None),
        (holding(b"factur-x.xml"), None),
        (holding(b"einvoice.XML", TILES), None),
        (holding(b"plan.pdf"), None),
    ],
    ids=[
        *("form", "signed form", "form with fields", "portfolio", "plain portfolio", "encrypted payload"),
        *("hidden list", "invoice", "invoice as portfolio", "letter with a plan"),
    ],
)
@pytest.mark.slow
def test_pdf_with_only_a_placeholder_page_is_rejected(
    write: Callable[..., bytes], objects: list[bytes], reason: str | None, check: Callable[[bytes], str | None]
) -> None:
    assert check(write(*objects)) == reason


def test_what_another_reader_may_open_is_not_refused_here(check: Callable[[bytes], str | None]) -> None:
    assert check(b"%PDF-1.7\n1 0 obj<</Type/ObjStm>>endobj\ntrailer<</Root 1 0 R>>\n%%EOF\n") is None


def test_every_rejection_reason_is_translated() -> None:
    for translate in CATALOGUES.values():
        assert all(f"rule.file.{reason}" in translate for reason in FAULTS)
