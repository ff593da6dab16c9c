"""Converts rectifications to plain JSON. For an anonymous rating, staff see only the item or the venue, the hall and
the month."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from chassis.util.timestamps import time_view
from services.rating.feedback_tickets.domain import ASKED, ASKER, Entry, Ticket, allowed
from services.rating.feedback_tickets.views import entry_view
from services.rating.rectifications.domain import DECISIONS, STEPS, TO_RATER, actions_of
from services.rating.rectifications.store import Rated

_CITIZEN: Final = "citizen"
_HIDDEN: Final = frozenset({"limit", "confirm", "verify", "appeal", "refuse", "return"})
"""The kinds of entries in a rectification's history that the author of the rating does not see, because they are only
about departments and their time limits."""


def with_rating(view: dict[str, Any], rated: Rated) -> dict[str, Any]:
    """Return a rectification of the worklist together with the score, the reasons and the month of its rating."""
    shown = view | {"score": rated.score, "reasons": list(rated.reasons), "month": f"{rated.month:%Y-%m}"}
    shown |= {"place": rated.place, "place_name": rated.place_name}
    if view["status"] == ASKED:
        # the time limit is for the citizen's reply, so the department is not late
        shown["due_state"] = "none"
    if view["is_anonymous"]:
        shown |= {"created_at": None, "changed_at": None, "closed_at": None}
    return shown


def staff_view(described: dict[str, Any], rated: Rated) -> dict[str, Any]:
    """Return a rectification after a bad rating for staff, with its history and the actions that are possible now.
    `decisions` are what they can decide if they have to review it."""
    actions = described["actions"]
    history = described["history"]
    if described["is_anonymous"]:
        # hide the times of entries without a department, because a time limit began on the day on which the author
        # acted
        history = [entry if entry["department"] else entry | {"at": None} for entry in history]
    return with_rating(described, rated) | {
        "history": history,
        "actions": actions_of(actions),
        "decisions": [name for name in actions if name in DECISIONS],
    }


def rater_view(ticket: Ticket, entries: Sequence[Entry], rated: Rated) -> dict[str, Any]:
    """Return a rectification as the author of the rating may see it: the texts that were written to them, and what they
    can reply."""
    return {
        "id": ticket.id,
        "status": ticket.status,
        "item": ticket.item,
        "place": rated.place,
        "place_name": rated.place_name,
        "case": ticket.number,
        "score": rated.score,
        "due_on": ticket.last_day.isoformat() if ticket.last_day else None,
        "outcome": ticket.outcome,
        "closed_at": time_view(ticket.closed_at),
        "actions": allowed(STEPS, ticket, frozenset({ASKER})),
        "history": [_rater_entry_view(entry) for entry in entries if entry.action not in _HIDDEN],
    }


def _rater_entry_view(entry: Entry) -> dict[str, Any]:
    is_theirs = entry.role == _CITIZEN or entry.action in TO_RATER
    return entry_view(entry) | ({} if is_theirs else {"text": None})
