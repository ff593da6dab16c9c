"""An applicant's photo is stored without its GPS position. An office's photo is evidence, and stays as it is."""

from __future__ import annotations

import hashlib
import io
from datetime import timedelta

import pytest
from PIL import ExifTags, Image, ImageOps, PngImagePlugin

from gateway.files.upload_streaming import part_name
from services.cases.documents.attachments import commands
from services.cases.documents.attachments.domain import documents_of
from services.cases.integrations.legacy_import import attachments as imported_files
from tests.support.cases.attachments import ITEM, Hall
from tests.support.cases.driver import OFFICER
from tests.support.gateway.pictures import taken

pytestmark = pytest.mark.slow

XMP = b'<x:xmpmeta xmlns:x="adobe:ns:meta/"><exif:GPSLatitude>30,27.2N</exif:GPSLatitude></x:xmpmeta>'


@pytest.fixture
def hall(cases_database):
    return Hall(cases_database)


def take_photo(kind: str) -> bytes:
    notes = PngImagePlugin.PngInfo()
    notes.add_itxt("XML:com.adobe.xmp", XMP.decode())
    return taken(kind, xmp=XMP, pnginfo=notes).getvalue()


def has_position(content: bytes) -> bool:
    with Image.open(io.BytesIO(content)) as picture:
        return bool(picture.getexif().get_ifd(ExifTags.IFD.GPSInfo)) or b"GPSLatitude" in content


def read_upright(content: bytes) -> bytes:
    with Image.open(io.BytesIO(content)) as picture:
        return ImageOps.exif_transpose(picture).tobytes()


def count_objects(hall: Hall, file: str) -> int:
    return sum(file in path for path in hall.files.store._system.find(hall.files.store._root))


def finish_checks(hall: Hall) -> None:
    hall.now += commands.CHECK_LEASE + timedelta(seconds=1)
    hall.work()


@pytest.mark.parametrize("kind", ["JPEG", "PNG", "WEBP", "AVIF"])
def test_only_a_photo_without_its_position_is_stored(hall, kind):
    sent = take_photo(kind)
    assert has_position(sent)
    file = hall.send(sent, f"cases/{hall.file()}", "card.jpg").json()
    stored = hall.get(file["id"]).content
    assert not has_position(stored)
    assert (file["sha256"], file["length"]) == (hashlib.sha256(stored).hexdigest(), len(stored))
    assert count_objects(hall, file["id"]) == 1


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_a_photo_in_parts_keeps_its_pixels_and_orientation(hall, kind):
    sent = take_photo(kind)
    url = hall.create(len(sent), filename="card.jpg", document="identity", draft=hall.begin()).headers["location"]
    hall.patch(url, 0, sent[:100])
    hall.scanner.is_down = True
    hall.patch(url, 100, sent[100:])
    file = url.rpartition("/")[2]
    assert hall.get(file).status_code == 409
    hall.scanner.is_down = False
    finish_checks(hall)
    stored = hall.get(file).content
    assert not has_position(stored)
    assert read_upright(stored) == read_upright(sent)
    assert hall.call("get_upload", file)["sha256"] == hashlib.sha256(stored).hexdigest()
    assert count_objects(hall, file) == 1


def test_an_imported_photo_stays_as_it_is_also_when_it_moves(hall):
    sent, number = take_photo("JPEG"), hall.file()
    document = documents_of(hall.describe(ITEM))["identity"]
    new = imported_files.NewFile(document, "card.jpg", len(sent), hashlib.sha256(sent).hexdigest())
    file, part = hall.do(imported_files.begin, number, new), part_name(0)
    hall.files.store.write(file.id, part, sent)
    hall.do(imported_files.finish, file, part)
    finish_checks(hall)
    assert hall.get(file.id).content == sent
    assert not hall.call("get_attachment_for", file.id, "photo", actor=OFFICER)["strips_metadata"]
