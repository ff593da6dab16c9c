"""Reads what an officer has entered into the draft of a result (`result_draft`). `cases` checks it."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable
from typing import Any, Final

from starlette.datastructures import FormData

from gateway.pages.cases import approval_fields, result_file
from gateway.pages.forms.fields import as_posted
from gateway.web.page import text_in

DIGEST: Final = "_result"
VALUE_KINDS: Final = "_result_kinds"
"""The hidden field that has the `approval_fields.list_marks` of the editable values."""
PREFILLED: Final = "_result_prefilled"
"""The hidden field with a checksum of each prefilled input, which tells an edit from what was left as it was."""
PREFIX: Final = "result."
VALUE_PREFIX: Final = "result.values."
STANDARD_TEXT: Final = "result.standard_text"

FLAGS: Final = ("no_sum", "concerns_nobody", "checked")
NO_SUBJECT_TICK: Final = "result.no_subject"
"""It is no member of `result`, but confirms a warning."""
TICKS: Final = (*(PREFIX + name for name in FLAGS), NO_SUBJECT_TICK)
GROUPS: Final = {"payment": ("amount", "period", "first_month", "last_month"), "concerned": ("name", "id_number")}


def read_edits(posted: FormData) -> dict[str, Any]:
    """Return the member `result` of an approval. Without its digest, `cases` has the officer read the draft again."""
    edits: dict[str, Any] = {"digest": text_in(posted, DIGEST)}
    edits |= {name: True for name in FLAGS if PREFIX + name in posted}
    if result_file.SHOWN in posted:
        edits["shown_file"] = text_in(posted, result_file.SHOWN)
    for group, names in GROUPS.items():
        if f"{PREFIX}{group}.{names[0]}" in posted:
            edits[group] = {name: text for name in names if (text := text_in(posted, f"{PREFIX}{group}.{name}"))}
    if f"{PREFIX}granted_line" in posted:
        edits["granted_line"] = read_line(posted)
    if f"{PREFIX}valid_until" in posted:
        edits["valid_until"] = text_in(posted, f"{PREFIX}valid_until")
    edited = list_edited(posted)
    typed = approval_fields.read_values(posted, VALUE_PREFIX, text_in(posted, VALUE_KINDS).split())
    edits["values"] = {name: typed.get(name) for name in _strip(edited, VALUE_PREFIX)}
    edits["emptied"] = _strip(
        (name for name in list_marked(posted) if not text_in(posted, name)), approval_fields.PREFIX
    )
    return {"result": edits}


def _strip(names: Iterable[str], prefix: str) -> list[str]:
    return [name.removeprefix(prefix) for name in names if name.startswith(prefix)]


def read_line(posted: FormData) -> str:
    """Without scripts, a chosen standard text is posted apart."""
    typed, chosen = text_in(posted, f"{PREFIX}granted_line"), text_in(posted, STANDARD_TEXT)
    return typed if chosen in typed else f"{typed} {chosen}".strip()


def mark_prefilled(name: str, value: object) -> str:
    posted = as_posted(value)
    texts = posted if isinstance(posted, list) else [posted]
    # browsers change line ends, and post ticks in the order of the page
    spelled = sorted(" ".join(text.split()) for text in texts if text.strip())
    return f"{name}={hashlib.sha256(repr(spelled).encode()).hexdigest()[:12]}"


def list_marked(posted: FormData) -> dict[str, str]:
    return {mark.partition("=")[0]: mark for mark in text_in(posted, PREFILLED).split()}


def list_edited(posted: FormData) -> list[str]:
    return [name for name, mark in list_marked(posted).items() if mark_prefilled(name, posted.getlist(name)) != mark]


def has_entries(posted: FormData) -> bool:
    """Return whether the officer has said what is granted."""
    names = (*approval_fields.names_in(posted), f"{PREFIX}granted_line", f"{PREFIX}payment.amount", STANDARD_TEXT)
    return any(text_in(posted, name) for name in names)
