"""The kinds of findings (what can go wrong with a case), and the key that names each finding.

A finding is what went wrong in the same way with several cases of a month: a slow step, a document that was asked for,
or filings at a counter.
"""

from __future__ import annotations

import re
from datetime import date
from typing import Final, NamedTuple

SLOW: Final = "slow"
"""A step took longer than its `days`."""
DOCUMENT: Final = "document"
"""The applicant was asked for a document: it was missing, not accepted, or had only been shown."""
COUNTER: Final = "counter"
"""The case was filed at a counter, although it could have been filed online."""
KINDS: Final = (SLOW, DOCUMENT, COUNTER)

FILED: Final = "filed"
"""The kind of the row of a case that was filed otherwise. Nothing went wrong then. The row is there, because shares are
of all cases."""

STAFF: Final = "staff"
APPLICANT: Final = "applicant"
DEPARTMENT: Final = "department"
REGISTER: Final = "register"

MISSING: Final = "missing"
NOT_ACCEPTED: Final = "not-accepted"
ONLY_SEEN: Final = "only-seen"
"""Staff had seen the document on paper, and kept no file of it. So neither the applicant nor the document was at
fault."""

_KEY: Final = re.compile(
    rf"(?P<month>(?:19|2[0-9])[0-9]{{2}}-(?:0[1-9]|1[0-2]))\.(?P<kind>{'|'.join(KINDS)})\.(?P<item>[A-Za-z0-9-]{{1,64}})"
    r"(?:\.(?P<what>[A-Za-z0-9._-]{1,200}))?"
)
MAX_KEY_LENGTH: Final = 300


class Key(NamedTuple):
    """The name of a finding. `month` is its first day. `what` depends on the kind, and its parts are separated by dots:

    - `slow`: the step, who was awaited, and the code of the department or registry if it was one.
    - `document`: the document, and `missing`, `not-accepted` or `only-seen`.
    - `counter`: nothing.
    """

    month: date
    kind: str
    item: str
    what: str

    def __str__(self) -> str:
        return ".".join(filter(None, (f"{self.month:%Y-%m}", self.kind, self.item, self.what)))


def read_key(text: str) -> Key | None:
    """Return the finding with this name, or None if no finding can have it."""
    found = _KEY.fullmatch(text)
    if found is None:
        return None
    return Key(date.fromisoformat(f"{found['month']}-01"), found["kind"], found["item"], found["what"] or "")
