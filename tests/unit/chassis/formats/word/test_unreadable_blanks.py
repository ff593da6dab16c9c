"""A blank that cannot be read is refused with a reason, and the sandbox is not trusted."""

import asyncio
import json
from unittest.mock import AsyncMock

import pytest

from chassis.formats import sandbox_runner
from chassis.formats.word.errors import REASONS
from chassis.formats.word.parsing import parse_blank
from chassis.formats.word.reader import BlankUnreadable, read_blank
from gateway.i18n import CATALOGUES
from tests.support.factories import ole_files
from tests.support.word_blanks import docx, table

FILES = {
    "cut off": (docx("申请表")[:-30], "damaged"),
    "broken XML": (docx("<w:p>"), "damaged"),
    "doc with password": (ole_files.doc(flags=0x100), "encrypted"),
    "docx with password": (ole_files.ole("EncryptedPackage", b"secret"), "encrypted"),
    "macros": (ole_files.doc(storage="Macros"), "unsafe"),
    "DTD": (docx("申请表", prolog='<!DOCTYPE a [<!ENTITY b "c">]>'), "unsafe"),
    "deep tables": (docx(table([table([table([table([table(["姓名"])])])])])), "too-large"),
    "deep XML": (docx("<a>" * 5000 + "</a>" * 5000), "too-large"),
    "long text": (docx("表" * 170_000), "too-large"),
    "no text": (docx(""), "empty"),
    "Excel": (ole_files.xls(), "spreadsheet"),
    "PDF": (b"%PDF-1.7", "pdf"),
    "RTF": (rb"{\rtf1 form}", "save-as"),
    "HTML": ("\ufeff\n<html>".encode(), "save-as"),
    "Word 95": (ole_files.doc(), "save-as"),
    "no bytes": (b"", "not-word"),
}


@pytest.mark.parametrize("name", FILES)
def test_an_unreadable_file_has_its_reason(name):
    content, reason = FILES[name]
    with pytest.raises(BlankUnreadable, match=reason):
        parse_blank(content)


def test_every_reason_has_a_text():
    assert all(f"blank-unreadable.{reason}" in texts for reason in REASONS for texts in CATALOGUES.values())


def row_of_cells(width, columns):
    cells = [{"row": 0, "column": column, "blocks": [{"id": index}]} for index, column in enumerate(columns)]
    return [{"widths": [10] * width, "heights": [0], "cells": cells}]


@pytest.mark.parametrize(
    ("blocks", "cause"),
    [
        ([{"id": 0}, {"id": 0}], "same id"),
        ([{"id": 0, "size": 1e6}], "less than or equal"),
        (row_of_cells(2, [0, 0]), "overlap"),
        (row_of_cells(2, [2]), "outside"),
        (row_of_cells(5001, range(5001)), "too many cells"),
    ],
)
def test_the_result_of_the_sandbox_is_validated(blocks, cause, monkeypatch):
    monkeypatch.setattr(sandbox_runner, "call", AsyncMock(return_value=json.dumps({"blocks": blocks}).encode()))
    with pytest.raises(BlankUnreadable, match="damaged") as refused:
        asyncio.run(read_blank(b""))
    assert cause in str(refused.value.__cause__)
