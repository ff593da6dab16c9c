"""`onehall catalogue read-form` shows the questions of a blank without a platform."""

import json

import pytest

from tests.support.servers.command_line import call_command
from tests.support.word_blanks import docx, table

BLANK = docx("养犬登记申请表", table(["姓名", ""], ["用途", "□陪伴 □导盲"], ["审批意见", "□同意 □不同意"]))


@pytest.fixture
def read_form(tmp_path):
    def read(content, *options):
        path = tmp_path / "申请表.doc"
        path.write_bytes(content)
        environment = {"LC_ALL": "zh_CN.UTF-8", "ONEHALL_STATE": str(tmp_path)}
        return call_command(environment, "catalogue", "read-form", str(path), *options)

    return read


def test_json_has_only_the_questions_for_the_applicant(read_form):
    code, output, _ = read_form(BLANK, "--json")
    questions = json.loads(output)["questions"]
    found = [(asked["title"], asked["kind"], asked["known"], asked["choices"]) for asked in questions]
    assert (code, found) == (0, [("姓名", "text", "name", []), ("用途", "choice", None, ["陪伴", "导盲"])])


def test_people_get_a_table(read_form):
    code, output, _ = read_form(BLANK)
    assert (code, "陪伴, 导盲" in output) == (0, True)


def test_an_unreadable_file_is_refused_with_advice(read_form):
    code, output, error = read_form(b"<html>")
    assert (code, output, "另存为 .docx" in error) == (2, "", True)
