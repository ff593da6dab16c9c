"""Pictures that everybody may see do not reveal where and with which device they were taken."""

import io

import pytest
from PIL import ExifTags, Image, PngImagePlugin

from gateway.files.images.strip_metadata import only_pixels, without_camera_data
from tests.support.gateway.pictures import taken


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_place_and_device_go_and_the_picture_stays_upright(kind):
    file = taken(kind)
    assert b"Telephone 12" in file.getvalue()
    clean = without_camera_data(file)
    assert b"Telephone 12" not in clean
    with Image.open(io.BytesIO(clean)) as picture, Image.open(file) as before:
        assert dict(picture.getexif()) == {ExifTags.Base.Orientation: 6}
        assert not picture.getexif().get_ifd(ExifTags.IFD.GPSInfo)
        assert (picture.format, picture.size) == (kind, before.size)


def test_notes_of_programs_go_too():
    notes = PngImagePlugin.PngInfo()
    notes.add_itxt("XML:com.adobe.xmp", "<x:xmpmeta>Wang Fang</x:xmpmeta>")
    notes.add_text("Author", "Wang Fang")
    clean = without_camera_data(taken("PNG", pnginfo=notes))
    assert b"Wang Fang" not in clean
    assert b"Wang Fang" not in without_camera_data(taken("JPEG", comment=b"Wang Fang", xmp=b"Wang Fang"))


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_a_picture_without_them_stays_as_it_is(kind):
    file = io.BytesIO()
    Image.new("RGB", (8, 8)).save(file, kind)
    assert without_camera_data(file) is None


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_of_what_people_add_to_their_words_only_the_pixels_stay(kind):
    profile = b"the profile of Wang Fang's screen"
    clean = only_pixels(taken(kind, icc_profile=profile))
    assert not [told for told in (b"Telephone 12", b"Wang Fang", b"Exif") if told in clean]
    with Image.open(io.BytesIO(clean)) as picture:
        # the picture was turned on its side. Now that it is upright, it gets lighter from left to right, and not from
        # top to bottom
        assert (picture.format, picture.mode, set(picture.info) & {"exif", "icc_profile"}) == ("JPEG", "RGB", set())
        top, bottom = (picture.getpixel((128, y))[0] for y in (5, 250))
        assert abs(top - bottom) < 20


def test_a_large_picture_becomes_smaller_and_a_transparent_one_white():
    file = io.BytesIO()
    Image.new("RGBA", (3000, 1000), (0, 0, 0, 0)).save(file, "PNG")
    with Image.open(io.BytesIO(only_pixels(file))) as picture:
        assert max(picture.size) == 2560
        assert picture.getpixel((5, 5)) == (255, 255, 255)


def test_a_scan_with_more_shades_of_grey_than_a_screen_has_is_still_seen():
    file = io.BytesIO()
    Image.new("I;16", (8, 8), 30_000).save(file, "PNG")
    with Image.open(io.BytesIO(only_pixels(file))) as picture:
        assert picture.getpixel((4, 4)) == (117, 117, 117)
