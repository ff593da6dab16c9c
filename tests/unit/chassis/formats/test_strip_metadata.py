"""Pictures that everybody may see do not reveal where and with which device they were taken."""

import io

import pytest
from PIL import ExifTags, Image, PngImagePlugin

from chassis.formats.images.strip_metadata import only_pixels, strip_metadata
from tests.support.gateway.pictures import taken


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_gps_and_device_are_stripped_and_orientation_is_kept(kind):
    file = taken(kind)
    assert b"Telephone 12" in file.getvalue()
    clean = strip_metadata(file)
    assert b"Telephone 12" not in clean
    with Image.open(io.BytesIO(clean)) as picture, Image.open(file) as before:
        assert dict(picture.getexif()) == {ExifTags.Base.Orientation: 6}
        assert not picture.getexif().get_ifd(ExifTags.IFD.GPSInfo)
        assert (picture.format, picture.size) == (kind, before.size)


def test_xmp_and_comments_are_stripped():
    notes = PngImagePlugin.PngInfo()
    notes.add_itxt("XML:com.adobe.xmp", "<x:xmpmeta>Wang Fang</x:xmpmeta>")
    notes.add_text("Author", "Wang Fang")
    clean = strip_metadata(taken("PNG", pnginfo=notes))
    assert b"Wang Fang" not in clean
    assert b"Wang Fang" not in strip_metadata(taken("JPEG", comment=b"Wang Fang", xmp=b"Wang Fang"))


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_image_without_metadata_is_unchanged(kind):
    file = io.BytesIO()
    Image.new("RGB", (8, 8)).save(file, kind)
    assert strip_metadata(file) is None


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_only_pixels_drops_all_metadata_and_applies_the_orientation(kind):
    profile = b"the profile of Wang Fang's screen"
    clean = only_pixels(taken(kind, icc_profile=profile))
    assert not [marker for marker in (b"Telephone 12", b"Wang Fang", b"Exif") if marker in clean]
    with Image.open(io.BytesIO(clean)) as picture:
        # the picture was turned on its side. Now that it is upright, it gets lighter from left to right, and not from
        # top to bottom
        assert (picture.format, picture.mode, set(picture.info) & {"exif", "icc_profile"}) == ("JPEG", "RGB", set())
        top, bottom = (picture.getpixel((128, y))[0] for y in (5, 250))
        assert abs(top - bottom) < 20


@pytest.mark.slow
def test_a_large_picture_becomes_smaller_and_a_transparent_one_white():
    file = io.BytesIO()
    Image.new("RGBA", (3000, 1000), (0, 0, 0, 0)).save(file, "PNG")
    with Image.open(io.BytesIO(only_pixels(file))) as picture:
        assert max(picture.size) == 2560
        assert picture.getpixel((5, 5)) == (255, 255, 255)


def test_16_bit_greyscale_is_scaled_to_8_bit():
    file = io.BytesIO()
    Image.new("I;16", (8, 8), 30_000).save(file, "PNG")
    with Image.open(io.BytesIO(only_pixels(file))) as picture:
        assert picture.getpixel((4, 4)) == (117, 117, 117)
