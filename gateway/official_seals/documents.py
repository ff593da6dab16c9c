"""The documents that the seal service gets and returns, and their names in the file store."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.responses.notices import NoticeToSeal, format_notice_number
from chassis.domain.responses.printed_results import SealTask
from gateway.i18n import CATALOGUES
from gateway.official_seals.seal_position import position_of
from gateway.official_seals.service import PDF, Document, Refused, Sealed
from gateway.printing.certificates.download import SEALED_LANGUAGE
from gateway.printing.certificates.template_context import date_line
from gateway.printing.notices import name_notice
from onehall.contracts.collection import ANSWER

OFD: Final = "application/ofd"
"""The type of fixed documents in China (GB/T 33190). Such a file is a ZIP."""

UNSEALED_PART: Final = f"{0:012d}-{0:016x}"
"""The object in the file store with the document that the service was asked to seal."""

_NO_CERTIFICATE: Final[dict[str, Any]] = {"paper": None, "holder": None, "fields": []}
"""A library of certificates gets neither the values nor the holder of a proof or a notice as data."""


def of(task: SealTask, pdf: bytes) -> Document:
    """Return the document for the seal service."""
    printed: Mapping[str, Any]
    if "notice" in task:
        printed = _describe_notice(task["notice"]) | _NO_CERTIFICATE
    elif "proof" in task:
        printed = {**task["proof"], **_NO_CERTIFICATE}
    else:
        printed = task["printed"]
    position = position_of(pdf, date_line(printed, CATALOGUES[SEALED_LANGUAGE]))
    return Document(task["id"], pdf, position, _data(printed), task["identifier"])


def _describe_notice(request: NoticeToSeal) -> dict[str, Any]:
    notice = request["notice"]
    return {
        "name": {SEALED_LANGUAGE: name_notice(notice, CATALOGUES[SEALED_LANGUAGE])},
        "number": format_notice_number(notice),
        "issuer": {
            "name": notice["issuer"],
            "authority": request["authority"],
            "official_code": request["official_code"],
            "seal": request["seal"],
        },
        "issued_on": notice["issued_on"],
        "valid_until": None,
    }


def _data(printed: Mapping[str, Any]) -> dict[str, Any]:
    """Return the contents of the document as data, for seal services that keep a library of certificates."""
    translate, issuer = CATALOGUES[SEALED_LANGUAGE], printed["issuer"]
    # a library would show an answer by its own rules
    fields = [] if printed.get("collection") == ANSWER else printed["fields"]
    return {
        "name": translate.pick(printed["name"]),
        "type": printed["paper"],
        "number": printed["number"],
        "issuer": {
            "name": translate.pick(issuer["name"] or {}) or translate.word("department", issuer["authority"]),
            "code": issuer["official_code"],
            "seal": issuer["seal"],
        },
        "issued_on": printed["issued_on"],
        "valid_until": printed["valid_until"],
        "holder": printed["holder"],
        "fields": [
            {"name": each["name"], "title": translate.pick(each["title"]), "value": each["value"]} for each in fields
        ],
    }


def require_same(document: Document, sealed: Sealed) -> None:
    """Raise `Refused` if the service has returned another document. A signature is added to a PDF at its end, so a
    sealed one begins with the bytes that were sent. An OFD file cannot be compared, so it only has to begin like a ZIP
    file. All other types are refused."""
    file = sealed.file or b""
    is_same = file.startswith(document.pdf) and len(file) > len(document.pdf)
    if not (is_same if sealed.media_type == PDF else sealed.media_type == OFD and file.startswith(b"PK")):
        raise Refused("another-document")
