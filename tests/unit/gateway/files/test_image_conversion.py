"""Pictures of every format and size become pictures that officers can open. Pictures that are already suitable stay as
they are."""

from __future__ import annotations

import asyncio
import hashlib
import io
import random
from pathlib import Path
from typing import Any

import pytest
from PIL import Image, ImageCms
from pypdf import PdfReader

from chassis.formats.errors import FileRefused
from chassis.formats.images.conversion import convert_to_fit
from gateway.files.store import FileStore
from gateway.files.upload_checks import Checker
from gateway.files.upload_streaming import part_name
from onehall.contracts.files import DEFAULT_TYPES, MAX_BYTES, PICTURES
from tests.support.factories import sample_files
from tests.support.factories.encryption_keys import FILE_KEYS
from tests.support.factories.heic_samples import HEIC
from tests.support.gateway.fakes import FakeRpc
from tests.support.gateway.pictures import ID, NullScanner

pytestmark = pytest.mark.slow

RED, BLUE = (200, 30, 30), (30, 60, 200)


def halves(size: tuple[int, int] = (64, 48)) -> Image.Image:
    picture = Image.new("RGB", size, RED)
    picture.paste(BLUE, (0, 0, size[0] // 2, size[1]))
    return picture


def saved(picture: Image.Image, kind: str, **options: Any) -> bytes:
    made = io.BytesIO()
    picture.save(made, kind, **options)
    return made.getvalue()


def photo(size: tuple[int, int]) -> Image.Image:
    """Return a picture of random pixels. Its file needs many bytes, because neighbouring pixels have nothing in
    common."""
    return Image.frombytes("RGB", size, random.Random(7).randbytes(size[0] * size[1] * 3))


def opened(content: bytes) -> Image.Image:
    picture = Image.open(io.BytesIO(content), formats=["JPEG", "PNG"])
    picture.load()
    return picture


def is_near(found: Any, expected: tuple[int, ...]) -> bool:
    return all(abs(one - other) < 25 for one, other in zip(found, expected, strict=True))


def check(
    tmp_path: Path, content: bytes, types: Any = DEFAULT_TYPES, max_bytes: int = MAX_BYTES, **more: bool
) -> tuple[Any, bytes]:
    """Save a file in a store, and check it as the gateway does. Return the result of the check, and the content that
    the store has after it."""
    store, part = FileStore(tmp_path.as_uri(), keys=FILE_KEYS), part_name(0)
    store.write(ID, part, content)
    file = {
        "id": ID,
        "parts": [[part, len(content)]],
        "extension": "jpg",
        "types": types,
        "most_bytes": max_bytes,
    } | more
    outcome = asyncio.run(Checker(FakeRpc(), store, NullScanner()).check(file))  # type: ignore[arg-type]
    assert outcome is not None
    stored = [(outcome.get("part", part), outcome.get("length", len(content)))]
    return outcome, b"".join(store.chunks(ID, stored))


FORMATS = {
    "WebP": saved(halves(), "WEBP"),
    "BMP": saved(halves(), "BMP"),
    "GIF that moves": saved(halves(), "GIF", save_all=True, append_images=[Image.new("RGB", (64, 48))]),
    "TIFF": saved(halves(), "TIFF"),
    "AVIF": saved(halves(), "AVIF"),
    "HEIC": HEIC,
}


@pytest.mark.parametrize("content", FORMATS.values(), ids=FORMATS)
def test_image_in_any_format_is_converted_to_jpeg_or_png(tmp_path: Path, content: bytes) -> None:
    outcome, stored = check(tmp_path, content)
    picture = opened(stored)
    assert picture.size == (64, 48)
    assert outcome["media_type"] == Image.MIME[picture.format or ""]
    assert outcome["sha256"] == hashlib.sha256(stored).hexdigest()
    shown = picture.convert("RGB")
    assert is_near(shown.getpixel((10, 24)), BLUE)
    assert is_near(shown.getpixel((54, 24)), RED)


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_a_good_picture_stays_as_it_is(tmp_path: Path, kind: str) -> None:
    content = saved(halves(), kind, exif=b"Exif\0\0")
    outcome, stored = check(tmp_path, content)
    assert (stored, set(outcome)) == (content, {"media_type", "sha256"})


@pytest.mark.parametrize("kind", ["JPEG", "PNG", "WEBP"])
def test_too_small_certificate_photo_is_rejected(tmp_path: Path, kind: str) -> None:
    small, enough = saved(photo((80, 140)), kind), saved(photo((102, 126)), kind)
    assert check(tmp_path, small, is_printed=True)[0] == {"fault": "small-photo"}
    assert "fault" not in check(tmp_path, small)[0]
    assert "fault" not in check(tmp_path, enough, is_printed=True)[0]


def test_image_is_shrunk_only_as_much_as_its_size_limit_requires() -> None:
    content, max_bytes = saved(photo((600, 400)), "JPEG", quality=97), 60_000
    made = convert_to_fit(io.BytesIO(content), PICTURES, max_bytes)
    assert max_bytes * 0.7 < len(made) <= max_bytes < len(content)
    assert opened(made).format == "JPEG"
    # a slightly lower quality is enough here, so the size in pixels stays
    assert opened(convert_to_fit(io.BytesIO(content), PICTURES, int(len(content) * 0.75))).size == (600, 400)


def test_few_colours_stay_sharp_and_many_become_a_jpeg() -> None:
    assert opened(convert_to_fit(io.BytesIO(saved(halves(), "BMP")), PICTURES, MAX_BYTES)).format == "PNG"
    assert opened(convert_to_fit(io.BytesIO(saved(halves(), "BMP")), ["jpeg"], MAX_BYTES)).format == "JPEG"
    assert opened(convert_to_fit(io.BytesIO(saved(photo((60, 40)), "BMP")), PICTURES, MAX_BYTES)).format == "JPEG"


def test_colours_are_preserved_in_conversion() -> None:
    """Transparent areas become white. Colours for printing, 65,536 shades of grey and profiles of screens become
    ordinary colours."""
    swapped = ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB")).tobytes().replace(b"rXYZ", b"tXYZ")
    swapped = swapped.replace(b"bXYZ", b"rXYZ").replace(b"tXYZ", b"bXYZ")
    for picture, kind, options, expected in (
        (Image.new("RGBA", (8, 8), (9, 9, 9, 0)), "WEBP", {"lossless": True}, (255, 255, 255)),
        (Image.new("CMYK", (8, 8), (0, 255, 255, 0)), "TIFF", {}, (255, 0, 0)),
        (Image.new("I;16", (8, 8), 30_000), "TIFF", {}, (117, 117, 117)),
        (Image.new("RGB", (8, 8), (255, 0, 0)), "TIFF", {"icc_profile": swapped}, (0, 0, 255)),
    ):
        made = opened(convert_to_fit(io.BytesIO(saved(picture, kind, **options)), PICTURES, MAX_BYTES))
        assert is_near(made.convert("RGB").getpixel((4, 4)), expected), (picture.mode, kind)


def test_image_is_rotated_upright_and_loses_its_exif_data() -> None:
    exif = Image.Exif()
    exif[0x0112], exif[0x0110] = 6, "Telephone 12"
    made = convert_to_fit(io.BytesIO(saved(halves(), "WEBP", exif=exif)), PICTURES, MAX_BYTES)
    assert opened(made).size == (48, 64)
    assert b"Telephone" not in made


def test_no_page_of_a_scan_is_lost(tmp_path: Path) -> None:
    fax = Image.new("1", (1728, 1100), 1)
    pages = saved(fax, "TIFF", dpi=(204, 98), save_all=True, append_images=[halves(), halves().convert("L")])
    outcome, stored = check(tmp_path, pages)
    assert outcome["media_type"] == "application/pdf"
    sizes = [[round(float(side) / 72) for side in page.mediabox[2:]] for page in PdfReader(io.BytesIO(stored)).pages]
    # a fax has only half as many dots from top to bottom as from left to right, but its page has the full height
    assert sizes == [[9, 12], [8, 12], [8, 12]]
    assert check(tmp_path, pages, PICTURES)[0] == {"fault": "pages"}


@pytest.mark.bad_input("an archive or picture that would be huge when unpacked (a decompression bomb)")
@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (sample_files.png_with_declared_size(60_000, 60_000), "image-size"),
        (sample_files.png_with_declared_size(9_000, 9_000), "image-size"),
        (saved(halves(), "WEBP")[:60], "broken"),
        (saved(halves(), "TIFF")[:90], "broken"),
        (HEIC[:400], "heic"),
        (saved(halves(), "GIF") + sample_files.docx(), "nested"),
    ],
)
def test_decompression_bombs_and_truncated_images_are_rejected(tmp_path: Path, content: bytes, reason: str) -> None:
    assert check(tmp_path, content)[0] == {"fault": reason}


def test_a_photo_of_more_pixels_than_can_be_opened_at_once_becomes_smaller(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("chassis.formats.images.conversion.MAX_PIXELS", 64 * 48 - 1)
    assert opened(convert_to_fit(io.BytesIO(saved(halves(), "JPEG")), ["jpeg"], MAX_BYTES)).size == (32, 24)
    with pytest.raises(FileRefused, match="image-size"):
        convert_to_fit(io.BytesIO(saved(halves(), "BMP")), PICTURES, MAX_BYTES)
