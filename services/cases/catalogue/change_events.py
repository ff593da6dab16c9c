"""Emits the events that announce what a new version of a service item changes for citizens."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from chassis.db.database import Session
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import ItemChanged
from services.cases.catalogue import store
from services.cases.catalogue.in_memory import WITHDRAWN
from services.cases.catalogue.rules_without_wording import rules_of
from services.cases.catalogue.store import PublishedVersion

FIELDS: Final = {
    "procedure": (
        "steps",
        "parts",
        "channels",
        "agents",
        "cross_region",
        "provisional_acceptance",
        "online",
    ),
    "documents": ("documents", "commitment"),
    "limits": ("promised_days", "statutory_days", "day_unit"),
    "fee": ("fee",),
}
"""The changes that are announced, each with the fields of an item that belong to it. A new form, a new keyword or other
words are not announced."""


def emit(
    session: Session,
    new_versions: Sequence[dict[str, Any]],
    current: Mapping[str, PublishedVersion],
    limit: int | None = None,
) -> None:
    """Add an event for each item that was published before and has changed, or none if they are more than `limit`.
    Nobody has relied on the rules of an imported guide that is closed. The catalogue's revision must be locked."""
    known = ((each["code"], current[each["code"]]) for each in new_versions if each["code"] in current)
    previous = [(code, each.version) for code, each in known if each.is_online or each.origin != "import"]
    # citizens were not notified of a withdrawal, so a newer version is compared with the one that they knew
    before = {
        each["code"]: store.load_last_open(session, each["code"])[0] if WITHDRAWN in each else each
        for each in store.load_versions(session, previous)
    }
    compared = (each for each in new_versions if each["code"] in before and not _is_closed_guide(before[each["code"]]))
    changes = [(each, changed) for each in compared if (changed := changes_of(before[each["code"]], each))]
    for each, changed in changes if limit is None or len(changes) <= limit else ():
        event = ItemChanged(each["code"], each["department"], each["region"], each["kind"], " ".join(changed))
        outbox.add(session, event, sequence=each["version"], actor=SYSTEM)


def _is_closed_guide(description: Mapping[str, Any]) -> bool:
    return "generated" in description and not description["online"]


def changes_of(before: Mapping[str, Any], now: Mapping[str, Any]) -> list[str]:
    previous, new = rules_of(before), rules_of(now)
    return [change for change, fields in FIELDS.items() if any(previous.get(each) != new.get(each) for each in fields)]
