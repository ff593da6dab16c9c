"""YAML files that tenants write: we read them as Windows saves them, and report every mistake with its line."""

import pytest

from chassis.util import yaml_files
from onehall.contracts.encodings import decode

TEXT = "name: 市民中心\ncode: 甲\n"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "gb18030"])
def test_text_is_read_in_every_encoding_that_offices_save(tmp_path, encoding):
    file = tmp_path / "file.yaml"
    file.write_bytes(TEXT.replace("\n", "\r\n").encode(encoding))
    assert yaml_files.read(file) == {"name": "市民中心", "code": "甲"}


@pytest.mark.parametrize(
    ("text", "encoding"),
    [
        ("養老機構設立許可，民政局", "big5"),
        ("養老機構設立許可，民政局", "gb18030"),
        ("养老机构设立许可，民政局", "gb18030"),
    ],
)
def test_big5_is_distinguished_from_gb18030_in_either_script(text, encoding):
    assert decode(text.encode(encoding)) == text


@pytest.mark.parametrize(
    ("text", "encoding"),
    [
        ("name,phone\r\n唐军,13900000001\r\n", "gb18030"),
        ("姓名,备注\r\n潘平晖,沈芳\r\n", "gb18030"),
        ("姓名,手机号,备注\r\n高桂,13900000001,第①项\r\n", "gb18030"),
        ("name,note\r\n张𬍛,许可(（使用Ⅱ类装置（仅Ⅱ类X射线）的）),,,\r\n", "gb18030"),
        ("姓名\r\n黃偉\r\n", "big5hkscs"),
        ("姓名,备注\r\n唐军,★★√\r\n", "utf-8"),
        ("code,phone\r\nA-1,13900000001\r\n", "utf-16-le"),
    ],
)
def test_list_of_one_row_is_read(text, encoding):
    assert decode(text.encode(encoding)) == text


def test_binary_data_is_rejected():
    with pytest.raises(UnicodeDecodeError):
        decode(b"\x89PNG\r\n\x1a\n\xff\xff")


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        ("documents:\n  - id: a\n    name: b\n    id: c\n", "line 4: `id` occurs here a second time"),
        ("a: 1\n'a': 2\n", "line 2: `a` occurs here a second time"),
        ("a: [1\nb: 2\n", "line 2: "),
        ("a: \x07\n", "special characters are not allowed"),
    ],
)
def test_duplicate_keys_and_syntax_errors_are_reported(tmp_path, content, reason):
    file = tmp_path / "file.yaml"
    file.write_text(content)
    with pytest.raises(ValueError, match=r"file\.yaml") as refused:
        yaml_files.read(file)
    assert reason in str(refused.value)


def test_key_may_occur_in_two_mappings_and_override_a_merged_one(tmp_path):
    file = tmp_path / "file.yaml"
    file.write_text("a: &a {x: 1, y: 2}\nb: {<<: *a, x: 3}\n")
    assert yaml_files.read(file)["b"] == {"x": 3, "y": 2}
