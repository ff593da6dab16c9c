"""Saves what an officer has typed into the draft of a result, and fills it in again."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from contextlib import suppress
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.result_drafts import TypedEntries, TypedInput
from gateway.pages.cases import approval_fields, result_edits
from gateway.pages.cases.result_edits import PREFIX, VALUE_PREFIX
from gateway.pages.documents.evidence import version_in
from gateway.rpc.methods import cases
from gateway.web.page import Page, text_in
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, NotFound, NotPermitted

CHECKSUM: Final = "_result_saved"
"""The hidden field with a checksum of the saved entries. A page on which nothing was typed then costs no RPC, and does
not overwrite what was saved in another tab."""

_LINE: Final = f"{PREFIX}granted_line"
_PERSON: Final = (f"{PREFIX}concerned.name", f"{PREFIX}concerned.id_number")


async def save(page: Page, number: str, posted: FormData) -> None:
    """Raise `InvalidInput` if the entries are too long."""
    if result_edits.DIGEST not in posted:
        return
    entries = _read_entries(posted)
    if _make_checksum(entries) == text_in(posted, CHECKSUM):
        return
    # If a colleague has taken or changed the case, the button's own request reports that.
    with suppress(ActionNotAllowed, CaseChanged, NotFound, NotPermitted):
        await page.call(cases.save_result_entries, number, entries, version_in(posted)[0])


def restore(file: CaseFile, prefilled: Mapping[str, Any]) -> FormData:
    """Return the saved entries as a posted form, without those whose proposal the applicant has corrected since."""
    entries = file.get("result_entries")
    if entries is None:
        return FormData()
    marks = {name: result_edits.mark_prefilled(name, value) for name, value in prefilled.items()}
    fields = [(result_edits.DIGEST, entries["digest"])]
    for name, typed in entries["inputs"].items():
        if typed["replaces"] != _mark_correctable(name, marks):
            continue
        if name.startswith(approval_fields.PREFIX):
            fields.append((approval_fields.SENT, "1"))
        fields.extend((name, text) for text in typed["texts"] or [""])
    fields.extend((name, "1") for name in entries["ticks"])
    return FormData([*fields])


def mark_saved(file: CaseFile, posted: FormData) -> str:
    """Return the value of the hidden field `CHECKSUM`."""
    if result_edits.DIGEST not in posted:
        return _make_checksum(file.get("result_entries"))
    checksum = text_in(posted, CHECKSUM)
    if checksum == _make_checksum(_read_entries(posted)):
        return checksum
    # A page that is shown again does not know whether its entries were saved, so its next button saves them.
    return "unknown"


def _make_checksum(entries: TypedEntries | None) -> str:
    if entries is None or not (entries["inputs"] or entries["ticks"]):
        return ""
    return hashlib.sha256(json.dumps(entries, sort_keys=True).encode()).hexdigest()[:16]


def _read_entries(posted: FormData) -> TypedEntries:
    """What was left as the draft proposed it is no entry, so it goes on following the draft."""
    marks = result_edits.list_marked(posted)
    names = result_edits.list_edited(posted)
    for name in approval_fields.names_in(posted):
        if name not in marks and text_in(posted, name):
            names.append(name)
    inputs = {}
    for name in names:
        texts = [str(text) for text in posted.getlist(name)]
        inputs[name] = TypedInput(texts=texts, replaces=_mark_correctable(name, marks))
    if text_in(posted, result_edits.STANDARD_TEXT):
        inputs[_LINE] = TypedInput(texts=[result_edits.read_line(posted)], replaces="")
    ticks = [name for name in result_edits.TICKS if name in posted]
    return TypedEntries(digest=text_in(posted, result_edits.DIGEST), inputs=inputs, ticks=ticks)


def _mark_correctable(name: str, marks: Mapping[str, str]) -> str:
    """Name and number count together, so that one person's number never joins another's name."""
    if name in _PERSON:
        return " ".join(marks.get(part, "") for part in _PERSON)
    if name.startswith((VALUE_PREFIX, approval_fields.PREFIX)):
        return marks.get(name, "")
    return ""
