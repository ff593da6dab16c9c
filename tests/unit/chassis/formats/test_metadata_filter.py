"""A shown photo has every pixel of its original, and none of the places in which a position can be written."""

import io

import pytest
from PIL import ExifTags, Image, PngImagePlugin

from chassis.formats.errors import FileRefused
from chassis.formats.images.metadata_filter import filter_metadata
from tests.support.gateway.pictures import taken

PLACE = b"+30.4533+106.6342"
NOTES = PngImagePlugin.PngInfo()
NOTES.add_itxt("XML:com.adobe.xmp", PLACE.decode())
NOTES.add(b"caBX", PLACE, after_idat=True)
MAKERS_SEGMENT = b"\xff\xe2" + (len(PLACE) + 2).to_bytes(2) + PLACE


def strip(content: bytes, size: int = 1 << 20) -> bytes:
    return b"".join(filter_metadata(content[start : start + size] for start in range(0, len(content), size)))


@pytest.mark.parametrize(
    ("kind", "options"),
    [
        ("JPEG", {"xmp": PLACE, "comment": PLACE, "extra": MAKERS_SEGMENT}),
        ("JPEG", {"progressive": True, "restart_marker_rows": 1, "icc_profile": b"colours"}),
        ("JPEG", {"keep_rgb": True}),
        ("MPO", {"save_all": True, "append_images": [Image.new("RGB", (8, 8))]}),
        ("PNG", {"pnginfo": NOTES, "icc_profile": b"colours"}),
    ],
)
def test_only_pixels_colours_and_orientation_stay(kind, options):
    original = taken(kind, **options).getvalue() + b"ftypmp42" + PLACE
    shown = strip(original)
    assert PLACE not in shown
    assert b"Telephone 12" not in shown
    assert strip(original, size=1) == shown
    with Image.open(io.BytesIO(shown)) as after, Image.open(io.BytesIO(original)) as before:
        assert after.tobytes() == before.tobytes()
        assert after.info.get("icc_profile") == options.get("icc_profile")
        assert dict(after.getexif()) == {ExifTags.Base.Orientation: 6}


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_a_large_picture_with_little_endian_exif_comes_in_pieces(kind):
    exif = Image.Exif()
    exif.endian = "<"
    exif[ExifTags.Base.Orientation] = 8
    Image.effect_noise((900, 900), 80).save(file := io.BytesIO(), kind, exif=exif, quality=95)
    with Image.open(io.BytesIO(strip(file.getvalue(), size=65_536))) as after, Image.open(file) as before:
        assert after.tobytes() == before.tobytes()
        assert after.getexif()[ExifTags.Base.Orientation] == 8


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_a_truncated_file_leaks_nothing(kind):
    original = taken(kind).getvalue()
    for length in range(8, 400):
        assert b"Telephone" not in strip(original[:length])


@pytest.mark.parametrize("content", [b"GIF89a", b"\xff\xd8" + b"\xff\xfe\0\2" * 200_000], ids=["gif", "segments"])
def test_another_format_and_endless_segments_are_refused(content):
    with pytest.raises(FileRefused):
        strip(content)
