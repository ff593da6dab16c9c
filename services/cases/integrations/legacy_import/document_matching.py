"""Matches the documents that a legacy system has received to those of an item."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.formats.spreadsheets.cells import word
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.documents.attachments.domain import printed_in


def received(item: ServiceItem, documents: Mapping[str, str], *, is_accepted: bool) -> list[str]:
    """Return the codes of the documents that the applicant need not hand in any more.

    These are the ones that the legacy system lists. If that system has accepted the case, all required documents count
    as received, whatever their names were there. The photo that a certificate shows has to be a file here.
    """
    names = [word(name) for name in documents]
    there = [
        each["code"]
        for each in item.description["documents"]
        if each["source"] == "applicant" and ((is_accepted and each["required"]) or _is_one_of(each["name"], names))
    ]
    return [code for code in there if code != printed_in(item.description)]


def _is_one_of(document: Mapping[str, Any], names: list[str]) -> bool:
    ours = [word(name) for name in document.values()]
    return any(name in our or our in name for our in ours for name in names)


def in_words(documents: Mapping[str, str]) -> str:
    """Return the list of documents as the legacy system has it, for staff. Its title is that of the exchanged table."""
    listed = (f"{name}（{count}）" if count not in ("", "1") else name for name, count in documents.items())
    return f"材料名称：{'；'.join(listed)}" if documents else ""
