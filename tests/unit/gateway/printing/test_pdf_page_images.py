"""Pages of a PDF as pictures. Each looks as it is printed and can be read, and an untrusted file can do no harm."""

from __future__ import annotations

import asyncio
import io
from itertools import groupby
from pathlib import Path
from typing import Any

import pytest
from PIL import Image, ImageChops

from chassis.formats.errors import FileRefused
from chassis.formats.pdf.rendering import MAX_HEIGHT, MAX_PIXELS
from gateway.files.store import FileStore
from gateway.files.upload_streaming import part_name
from gateway.printing.pdf_page_images import MAX_WIDTH, page_image, page_numbers
from onehall.contracts.errors import NotFound
from tests.support.factories import sample_files
from tests.support.factories.encryption_keys import FILE_KEYS
from tests.support.factories.sample_files import stream, written_pdf
from tests.support.gateway.pdf_samples import BLUE, GREEN, ID, RED, pdf

pytestmark = pytest.mark.slow


@pytest.fixture
def store(tmp_path: Path) -> FileStore:
    return FileStore(tmp_path.as_uri(), keys=FILE_KEYS)


def put(store: FileStore, content: bytes) -> dict[str, Any]:
    """Save a file in the store. Return its description in the form in which `cases` gives it."""
    part = part_name(0)
    store.write(ID, part, content)
    return {"id": ID, "parts": [[part, len(content)]]}


def drawn(store: FileStore, content: bytes, number: int, width: int = 420) -> Image.Image:
    return Image.open(io.BytesIO(asyncio.run(page_image(store, put(store, content), number, width))))


def test_each_page_is_rendered_at_the_requested_width(store: FileStore) -> None:
    content = pdf(RED, GREEN, BLUE)
    assert asyncio.run(page_numbers(store, put(store, content))) == [1, 2, 3]
    for number, colour in enumerate((RED, GREEN, BLUE), 1):
        picture = drawn(store, content, number)
        assert (picture.format, picture.width) == ("JPEG", 420)
        assert picture.height == pytest.approx(594, abs=2)
        difference = ImageChops.difference(picture, Image.new("RGB", picture.size, colour))
        assert max(difference.tobytes()) < 12


@pytest.mark.parametrize("number", [-1, 0, 2])
def test_page_number_out_of_range_is_not_found(store: FileStore, number: int) -> None:
    with pytest.raises(NotFound):
        drawn(store, pdf(RED), number)


@pytest.mark.attack("a picture or PDF is crafted to exploit or exhaust its decoder")
def test_rendered_page_size_is_bounded(store: FileStore) -> None:
    assert drawn(store, pdf(RED), 1, 1_000_000).width == MAX_WIDTH
    endless = drawn(store, pdf(RED, size=(10, 9_000)), 1, 1_000)
    assert endless.height <= MAX_HEIGHT + 1
    assert endless.width * endless.height <= MAX_PIXELS * 1.01


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (sample_files.pdf_with_password("secret", "AES-256"), "encrypted"),
        (b"%PDF-1.7 and nothing else", "broken"),
        (pdf(RED)[:200], "broken"),
    ],
    ids=["encrypted", "nothing", "cut-off"],
)
def test_encrypted_or_broken_pdf_is_rejected_with_the_reason(store: FileStore, content: bytes, reason: str) -> None:
    file = put(store, content)
    for read in (lambda: page_numbers(store, file), lambda: page_image(store, file, 1, 400)):
        with pytest.raises(FileRefused) as refused:
            asyncio.run(read())
        assert refused.value.reason == reason


def test_a_file_that_needs_no_password_is_shown(store: FileStore) -> None:
    assert drawn(store, sample_files.pdf_with_password("", "AES-256"), 1).width == 420


def test_a_page_of_many_screens_is_shown_in_parts_that_can_be_read(store: FileStore) -> None:
    """Phones save a whole chat as one page. No line of text is cut in two, and none is missing or there twice."""
    across, down, count = 375, 7_000, 125
    lines = b"".join(b"0 0 0 rg 20 %d 300 14 re f " % (down - 40 - 56 * line) for line in range(count))
    content = written_pdf(
        b"<</Type/Catalog/Pages 2 0 R>>",
        b"<</Type/Pages/Kids[3 0 R 5 0 R]/Count 2>>",
        b"<</Type/Page/Parent 2 0 R/MediaBox[0 0 %d %d]/Contents 4 0 R>>" % (across, down),
        stream(lines),
        b"<</Type/Page/Parent 2 0 R/MediaBox[0 0 %d 500]>>" % across,
    )
    pages = asyncio.run(page_numbers(store, put(store, content)))
    assert pages == [1] * (len(pages) - 1) + [2]
    thick = []
    for number in range(1, len(pages)):
        picture = drawn(store, content, number, 1_400).convert("L")
        assert picture.width == pytest.approx(1_400, abs=2)
        column = [picture.getpixel((picture.width // 2, y)) < 128 for y in range(picture.height)]
        thick += [len(list(run)) for is_dark, run in groupby(column) if is_dark]
    assert len(thick) == count
    assert min(thick) == pytest.approx(max(thick), abs=2)
    with pytest.raises(NotFound):
        drawn(store, content, len(pages) + 1)


def test_small_print_on_a_building_plan_can_be_read(store: FileStore) -> None:
    """The plan is on A0, where a character of 10 points needs some 16 pixels."""
    plan = written_pdf(
        b"<</Type/Catalog/Pages 2 0 R>>",
        b"<</Type/Pages/Kids[3 0 R]/Count 1>>",
        b"<</Type/Page/Parent 2 0 R/MediaBox[0 0 3370 2384]>>",
    )
    assert drawn(store, plan, 1, 1_400).width * 10 / 3_370 >= 15


INVOICE = "住院费用清单"
FONTS = {
    "FangSong_GB2312": (b"GB1", b"UniGB-UCS2-H", "utf-16-be"),
    "NSimSun": (b"GB1", b"GBK-EUC-H", "gbk"),
    "AdobeHeitiStd-Regular": (b"GB1", b"UniGB-UTF16-H", "utf-16-be"),
    "PMingLiU": (b"CNS1", b"UniCNS-UCS2-H", "utf-16-be"),
    "KozMinPro-Regular": (b"Japan1", b"UniJIS-UCS2-H", "utf-16-be"),
}


@pytest.mark.parametrize("name", FONTS)
def test_non_embedded_fonts_fall_back_to_ours(name: str, store: FileStore) -> None:
    """Each word is as wide as its characters, so none is left out. The machine's own fonts change nothing."""
    ordering, encoding, charset = FONTS[name]
    font = name.encode()
    content = written_pdf(
        b"<</Type/Catalog/Pages 2 0 R>>",
        b"<</Type/Pages/Kids[3 0 R]/Count 1>>",
        b"<</Type/Page/Parent 2 0 R/MediaBox[0 0 300 100]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>>",
        stream(b"BT /F 40 Tf 20 40 Td <%s> Tj ET" % INVOICE.encode(charset).hex().encode()),
        b"<</Type/Font/Subtype/Type0/BaseFont/%s/Encoding/%s/DescendantFonts[6 0 R]>>" % (font, encoding),
        b"<</Type/Font/Subtype/CIDFontType2/BaseFont/%s/DW 1000/FontDescriptor 7 0 R"
        b"/CIDSystemInfo<</Registry(Adobe)/Ordering(%s)/Supplement 2>>>>" % (font, ordering),
        b"<</Type/FontDescriptor/FontName/%s/Flags 4/FontBBox[0 -200 1000 900]/ItalicAngle 0/Ascent 900/Descent -200"
        b"/CapHeight 900/StemV 93>>" % font,
    )
    picture = drawn(store, content, 1, 900).convert("L").point(lambda light: 255 * (light < 160))
    for index in range(len(INVOICE)):
        left = 60 + 120 * index
        box = picture.crop((left, 0, left + 120, 300)).getbbox()
        assert box, f"{INVOICE[index]} is missing"
        assert box[2] - box[0] > 80
