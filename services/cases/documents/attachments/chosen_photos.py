"""Keeps API clients' uploads working after a department has chosen an existing document as the certificate's photo.

Pages then take only pictures. A client that was written before goes on sending, say, a PDF. That file counts as the
document, but not as the photo (`documents.results.photos`).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from onehall.contracts.files import DOCX, OFD, PDF, PICTURES
from services.cases.catalogue.additions.model import ADDED_PHOTO
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.joint_parts import joint_code
from services.cases.core.joint_parts.domain import Part
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments.domain import Document
from services.cases.rules.online_forms import is_on_pages

_ANY_TYPE: Final = (PDF, *PICTURES, DOCX, OFD)
"""All values of `accept`, because a published item no longer says which of them the document took before."""


def list_in_item(tx: Transaction, item: ServiceItem) -> list[str]:
    """Return the codes of the chosen photos of a service, or of a bundle's parts."""
    if not item.is_joint:
        return _list_chosen(item.description, {})
    codes = []
    for part in item.parts:
        if part.item in tx.catalogue:
            codes += _list_chosen(tx.catalogue.get(part.item).description, part.documents)
    return codes


def list_in_parts(tx: Transaction, parts: Sequence[Part]) -> list[str]:
    """Return the joint codes of the chosen photos of a filed bundle."""
    codes = []
    for part in parts:
        codes += _list_chosen(tx.item(part.item, part.item_version).description, part.documents)
    return codes


def fit_to_client(tx: Transaction, documents: Mapping[str, Document], chosen: Iterable[str]) -> dict[str, Document]:
    fitted = dict(documents)
    if not is_on_pages(tx.actor):
        for code in fitted.keys() & set(chosen):
            fitted[code] = replace(fitted[code], types=tuple(dict.fromkeys(_ANY_TYPE + fitted[code].types)))
    return fitted


def _list_chosen(description: Mapping[str, Any], joint_codes: Mapping[str, str]) -> list[str]:
    result = description.get("result", {})
    if not result.get("photo_is_added") or result["photo"] == ADDED_PHOTO:
        return []
    return [joint_code(joint_codes, result["photo"])]
