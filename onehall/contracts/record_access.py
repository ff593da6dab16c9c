"""The one rule for who may read what an office knows about a person: a register's record, a proof of it, or an
officer's answer to an enquiry."""

from __future__ import annotations

from typing import Literal

from onehall.contracts.actors import IN_PERSON, RECORDS_SCOPE, Actor

RecordRefusal = Literal["client", "company", "agent", "card", "level"]
"""Why a record is not shown.

- `client`: a machine client, or a client without the scope `records`.
- `company`: a company has no personal record.
- `agent`: an agent or a guardian online, or somebody with a written authority at a counter.
- `card`: the clerk has not read the person's card in this visit.
- `level`: the account is below level 3. Anybody who knows a name and a number can reach level 2.
"""


def can_read_record(actor: Actor) -> bool:
    """Return whether the actor may read the records of `actor.subject`. The caller checks whose record it is."""
    return find_record_refusal(actor) is None


def find_record_refusal(actor: Actor) -> RecordRefusal | None:
    if not _is_client_allowed(actor):
        return "client"
    if actor.is_company:
        return "company"
    if actor.act is not None and actor.channel == "hall":
        return _find_counter_refusal(actor)
    if actor.is_for_another:
        return "agent"
    if actor.acr < IN_PERSON:
        return "level"
    return None


def _is_client_allowed(actor: Actor) -> bool:
    if actor.subject in ("", actor.client) or actor.program is not None or actor.is_of_stranger:
        return False
    return actor.is_page or actor.has_scope(RECORDS_SCOPE)


def _find_counter_refusal(actor: Actor) -> RecordRefusal | None:
    """A visit has level 3 even if it began with a code from a phone, so only its checks count."""
    if "authority" in actor.checks or actor.mandate is not None:
        return "agent"
    if "id-number" not in actor.checks and not actor.guardian_at_counter:
        return "card"
    return None
