"""Uploaded blanks find their forms by name."""

import asyncio
import io
import zipfile

import pytest

from chassis.formats import zip_extraction
from gateway.pages.documents.blank_form_matching import FormIndex

FORMS = [
    {"item": item, "item_name": service, "department": department, "name": name}
    for item, service, department, name in (
        ("A1", "养犬登记", "police", "《养犬登记申请表》一式两份"),
        ("A2", "养犬续期", "police", "养犬登记申请表"),
        ("A3", "犬只注销", "police", "申请表"),
        ("A4", "爆破许可", "police", "行政许可申请书"),
        ("B1", "排水许可", "water", "行政许可申请书"),
    )
]


@pytest.mark.parametrize(
    ("path", "kind", "items"),
    [
        ("表格/附件1：养犬登记申请表（空白）.docx", "blank", ["A1", "A2"]),
        ("养犬续期/养犬登记申请表-样表.pdf", "sample", ["A2"]),
        ("样表/A3/申请表.pdf", "sample", ["A3"]),
        ("排水许可_行政许可申请书.doc", "blank", ["B1"]),
        ("排水许可/申请表.pdf", "blank", []),
    ],
)
def test_a_file_belongs_to_the_forms_of_its_name(path, kind, items):
    match = FormIndex(FORMS).match(path)
    assert (match.kind, [form["item"] for form in match.forms], match.is_ambiguous) == (kind, items, False)


@pytest.mark.parametrize("path", ["申请表.pdf", "行政许可申请书.pdf"])
def test_a_general_name_is_not_guessed(path):
    assert FormIndex(FORMS).match(path).is_ambiguous


def test_a_zip_of_chinese_windows_keeps_its_names():
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        archive.writestr("______.pdf", b"form")
    content = packed.getvalue().replace(b"______", "申请表".encode("gbk"))
    assert asyncio.run(zip_extraction.extract(content)) == [("申请表.pdf", b"form")]
