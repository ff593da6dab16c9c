"""Forms accept Word, WPS and Excel files, but none with macros, a password or damage."""

from __future__ import annotations

import io

import pytest

from chassis.formats.errors import FileRefused
from chassis.formats.ole_validation import require_harmless
from chassis.formats.type_detection import inspect
from onehall.contracts.files import DEFAULT_TYPES, FORM_TYPES, LEGACY_TYPES, MEDIA_TYPES
from tests.support.factories.ole_files import doc, ole, xls
from tests.support.factories.sample_files import TABLE, container, docx

OF_FORMS = (*DEFAULT_TYPES, *FORM_TYPES, *LEGACY_TYPES)


@pytest.mark.parametrize(
    ("content", "extension", "kind"),
    [(doc(), "wps", "doc"), (xls(), "et", "xls"), (docx(), "wps", "docx"), (TABLE, "xls", "xlsx")],
    ids=range(4),
)
def test_only_forms_accept_office_files(content, extension, kind):
    found = inspect(io.BytesIO(content), extension, OF_FORMS)
    assert found is not None
    assert found["media_type"] == MEDIA_TYPES[kind]
    with pytest.raises(FileRefused, match="type-document"):
        inspect(io.BytesIO(content), extension, DEFAULT_TYPES)


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (doc(storage="Macros"), "macros"),
        (xls(sheet_type=1), "macros"),
        (doc(flags=0x100), "encrypted"),
        (xls(record=0x2F), "encrypted"),
        (doc()[:3000], "broken"),
        (ole("Workbook", b"text"), "broken"),
        (doc() + container(a_dot_txt=b"x"), "nested"),
    ],
    ids=range(7),
)
def test_a_harmful_or_damaged_file_is_refused(content, reason):
    with pytest.raises(FileRefused, match=reason):
        require_harmless(io.BytesIO(content))


@pytest.mark.parametrize(
    ("content", "extension", "reason"),
    [(doc(), "exe", "extension"), (ole("Setup", b""), "doc", "type"), (docx(xl__macrosheets__a=b""), "docx", "macros")],
    ids=range(3),
)
def test_other_files_do_not_pass_as_forms(content, extension, reason):
    with pytest.raises(FileRefused, match=reason):
        inspect(io.BytesIO(content), extension, OF_FORMS)
