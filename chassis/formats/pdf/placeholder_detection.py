"""Detects PDFs whose pages are only a placeholder: "please wait", or "open this portfolio in Acrobat". Only Adobe
Reader shows their content, and officers would see nothing else.

The file is untrusted, so this runs in a sandboxed subprocess. Section numbers are those of ISO 32000-2.
"""

from __future__ import annotations

import io
import re
from typing import IO, Any, Final

from chassis.formats.errors import FileRefused
from chassis.formats.pdf.validation import catalogue_of

REASONS: Final = ("xfa", "portfolio", "encrypted")

_COLLECTION: Final = re.compile(rb"/Collection\b")
_HIDDEN: Final = re.compile(rb"/View\s*/H\b")
_PAYLOAD: Final = re.compile(rb"/AFRelationship\s*/EncryptedPayload\b")
_DATA_EXTENSIONS: Final = (".xml", ".json", ".csv", ".txt", ".p7s", ".sig", ".xsl", ".xslt", ".xsd")
"""The extensions of files that are machine-readable. An electronic invoice has its own data beside the page."""


def require_content(file: IO[bytes]) -> None:
    """Raise `FileRefused` with one of `REASONS` if the pages of a PDF are only a placeholder."""
    # only the subprocess loads this library
    from pypdfium2 import raw

    from chassis.formats.pdf.pdfium import open_pdf

    document = open_pdf(file)
    if raw.FPDF_GetFormType(document) == raw.FORMTYPE_XFA_FULL and not _has_fields(document, raw):
        raise FileRefused("xfa")
    # a copy has all objects in plain text
    plain = io.BytesIO()
    document.save(plain)
    if not _COLLECTION.search(catalogue_of(plain)):
        return
    if _PAYLOAD.search(plain.getvalue()):
        # the real document is encrypted in the file (7.6.7)
        raise FileRefused("encrypted")
    names = [document.get_attachment(number).get_name() for number in range(document.count_attachments())]
    # a reader shows the pages first if the list of files is hidden (table 153)
    if not _HIDDEN.search(plain.getvalue()) and any(not name.lower().endswith(_DATA_EXTENSIONS) for name in names):
        raise FileRefused("portfolio")


def _has_fields(document: Any, raw: Any) -> bool:
    """Return whether people can type on the first page. Then the form is also on the pages, for readers without XFA.
    A signature is no such field."""
    document.init_forms()
    page = document[0]
    fields = [
        raw.FPDFAnnot_GetFormFieldType(document.formenv, raw.FPDFPage_GetAnnot(page, number))
        for number in range(raw.FPDFPage_GetAnnotCount(page))
    ]
    return any(kind > raw.FPDF_FORMFIELD_UNKNOWN and kind != raw.FPDF_FORMFIELD_SIGNATURE for kind in fields)
