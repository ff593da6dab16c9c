"""Optimistic locking for texts that several people edit. Whoever saves later sees what others have changed, and does
not lose their own text.

For this, a form contains the revision that was opened, and a checksum of each field. The checksums show later who has
changed which field.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from starlette.datastructures import FormData
from starlette.responses import Response

from gateway.web.page import Page, text_in

CHECKSUMS_FIELD: Final = "_read"
"""The name of the hidden field with the checksums of all texts that the form showed when it was opened."""

MAX_DIGITS: Final = 10


@dataclass(frozen=True, slots=True)
class MergeResult:
    """The merged contents of a form that several people have edited at the same time. `typed` has the text for each
    field.

    `theirs` has fields that both this person and others have changed, with the text that the others have saved. `taken`
    are the fields that only others have changed: `typed` already has the others' text for them.
    """

    typed: dict[str, str]
    theirs: dict[str, str] = field(default_factory=dict)
    taken: frozenset[str] = frozenset()

    @property
    def changed(self) -> list[str]:
        """The names of the fields that others have changed, in the order of the form."""
        return [name for name in self.typed if name in self.theirs or name in self.taken]


LAST_READ: Final = "_last_read"
"""The name of the hidden field that says how many entries of a list its reader has seen. With it, a text that is sent
twice is saved once, and the same text can still be written again later."""


def revision_in(posted: FormData, name: str = "revision") -> int | None:
    """Return the revision of the text that the form showed when it was opened, or `None` if the posted form does not
    name it."""
    revision = text_in(posted, name)
    return int(revision) if revision.isascii() and revision.isdecimal() and len(revision) < MAX_DIGITS else None


def revision_read(posted: FormData, name: str = "revision") -> int:
    """Return the revision that a service must compare with its own. A form that names none has read nothing, so it
    overwrites nothing: its sender gets the conflict, and a form with the current revision."""
    return revision_in(posted, name) or 0


def checksums_of(shown: Mapping[str, str]) -> str:
    return " ".join(f"{name}={_checksum(text)}" for name, text in shown.items())


def merge(typed: Mapping[str, str], now: Mapping[str, str], posted: FormData) -> MergeResult:
    """Merge what this person has `typed` into a form with the texts that are saved `now`. Others may have saved them
    after the form was opened. The checksums in `posted` show who has changed which field."""
    read = _checksums_in(posted)
    merged, theirs, taken = dict(typed), {}, set()
    for name, text in now.items():
        if _clean(text) == typed[name] or read.get(name) == _checksum(text):
            continue
        if read.get(name) == _checksum(typed[name]):
            merged[name] = text
            taken.add(name)
        else:
            theirs[name] = text
    return MergeResult(merged, theirs, frozenset(taken))


def is_unchanged(posted: FormData, name: str, typed: str) -> bool:
    """Return whether a field still has the text that the form showed when it was opened."""
    return _checksums_in(posted).get(name, _checksum("")) == _checksum(typed)


def _checksums_in(posted: FormData) -> dict[str, str]:
    return dict(pair.split("=", 1) for pair in text_in(posted, CHECKSUMS_FIELD).split() if "=" in pair)


def show_unsaved(page: Page, status: int, why: str, typed: Sequence[tuple[str, str]], back: str) -> Response:
    """Show somebody the text that they have typed, because it can no longer be saved. `typed` has the names of the
    fields and their texts. `back` leads to the page of the thing that has changed."""
    return page.render(
        "shared/errors/unsaved.html", status, why=why, typed=[each for each in typed if each[1]], back=back
    )


def _checksum(text: str) -> str:
    return hashlib.sha256(_clean(text).encode(errors="replace")).hexdigest()[:8]


def _clean(text: str) -> str:
    """Return a saved text in the same form as `text_in` returns typed ones, so that the two can be compared."""
    return text.replace("\r\n", "\n").strip()
