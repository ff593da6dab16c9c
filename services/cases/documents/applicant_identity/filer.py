"""Derives who files from the actor and from what `identity` knows about the account."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from onehall.contracts.actors import Actor
from onehall.contracts.identity_verification import Filer, Person, Route, Status
from services.cases.rules.workflow import roles

_CARD_READ = "id-number"


def unknown_filer() -> Filer:
    return {"identity": "not-recorded", "route": None, "person": None, "company": None, "agent": None}


def describe_filer(actor: Actor, account: Mapping[str, Any] | None, now: datetime) -> Filer:
    """`account` is the response of `identity.get_known_facts`. A machine client has none."""
    filer = unknown_filer()
    if account is None or "verification" not in account:
        return filer
    filer["route"] = find_route(actor)
    filer["agent"] = account.get("agent")
    if company := account.get("company"):
        filer["company"] = company["name"]
        if verification := account.get("company_verification"):
            filer["company_verification"] = verification
    else:
        filer["person"] = {"name": account["name"], "verification": account["verification"]}
    # every visit has level 3, but a code from a phone does not tell the clerk whose phone it is
    if filer["route"] == "counter" and _CARD_READ in actor.checks:
        for role in ("person", "agent"):
            if visitor := filer[role]:
                filer[role] = {"name": visitor["name"], "verification": {"method": "counter", "at": now.isoformat()}}
    filer["identity"] = identity_status(filer)
    return filer


def identity_status(filer: Filer) -> Status:
    people = _people(filer)
    if any(person and person["verification"] is None for person in people):
        return "unverified"
    return "verified" if all(people) else "not-recorded"


def _people(filer: Filer) -> Sequence[Person | None]:
    """Return those whose identity counts. A company was confirmed when its account was opened."""
    if filer["company"] is not None:
        return [filer["agent"]]
    if filer["route"] == "agent":
        return [filer["person"], filer["agent"]]
    return [filer["person"]]


def find_route(actor: Actor) -> Route:
    if roles.is_partner(actor):
        return "partner"
    if actor.act is None:
        return "self"
    if actor.guardian_at_counter:
        return "agent"
    if actor.is_absent:
        return "written-authority"
    return "counter" if actor.channel == "hall" else "agent"
