"""Returns the worklist of a department, or a single ticket with its history: a citizen's message, or a rectification
after a bad rating."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import date
from typing import Any, Final

from chassis.domain.department_filter import Competence
from chassis.domain.region_filter import township_or_area
from chassis.util.pagination import decode, page, require_limit
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.rating.feedback_tickets import store
from services.rating.feedback_tickets.domain import (
    MESSAGE,
    RECTIFICATION,
    SUPERVISOR,
    Entry,
    Step,
    Ticket,
    allowed,
    parties_of,
)
from services.rating.feedback_tickets.views import entry_view, ticket_view
from services.rating.transaction import Transaction

ALL, MINE, TO_REVIEW = "all", "mine", "to-review"
FILTERS: Final = (ALL, MINE, TO_REVIEW)
MAX_COUNTED: Final = 100


def list_work(
    tx: Transaction,
    kind: str,
    shown: str | None,
    cursor: str | None,
    limit: int | None,
    view: Callable[[Ticket], Any] | None = None,
) -> dict[str, Any]:
    """List the open work for which the officer is competent, the most urgent first. `kind` says whether these are
    citizens' messages, or rectifications after bad ratings.

    `shown` is one of `FILTERS`. `to-review` lists the work of other departments that this department reviews. Only
    supervisors get it, because nobody else may open it, and their `all` includes it. `view` is a function that returns
    what the list shows of each ticket. The default is `ticket_view`.
    """
    competence = require_department(tx.actor)
    if shown is not None and shown not in FILTERS:
        raise InvalidInput([Fault(pointer="/show", rule="enum", value=list(FILTERS))])
    size, after = require_limit(limit), _parse_cursor_key(decode(cursor, _is_cursor_key))
    handler = tx.actor.subject if shown == MINE else None
    includes_reviews = kind == RECTIFICATION and tx.actor.has_role(SUPERVISOR)
    work = store.Work(kind, competence, township_or_area(tx.actor), handler, tx.actor.represents, includes_reviews)
    if shown != TO_REVIEW:
        found = store.list_open(tx.session, work, after, size + 1)
    else:
        found = store.list_to_review(tx.session, work, after, size + 1) if tx.actor.has_role(SUPERVISOR) else []
    return page(found, size, key=_key, view=view or (lambda ticket: ticket_view(tx, ticket)))


def count_work(tx: Transaction) -> dict[str, int]:
    """Return how much open work the officer is competent for, at most `MAX_COUNTED` of each kind: citizens' messages,
    and rectifications after bad ratings."""
    competence = require_department(tx.actor)
    kinds = (MESSAGE, RECTIFICATION)
    area = township_or_area(tx.actor)
    includes_reviews = tx.actor.has_role(SUPERVISOR)
    return store.count_open(
        tx.session, kinds, competence, area, tx.actor.represents, MAX_COUNTED, includes_reviews=includes_reviews
    )


def require_department(actor: Actor) -> Competence:
    """Return the competence of the department for which the actor works as an officer.

    Raise `NotPermitted` for anybody else.
    """
    if actor.department is None or actor.act is not None or not actor.has_role("officer"):
        raise NotPermitted("list_work")
    return Competence.of(actor)


def described(tx: Transaction, ticket: Ticket, steps: Mapping[str, Step]) -> dict[str, Any]:
    """Return a ticket with its history and the actions that are possible for the actor now.

    The caller must have checked that the actor may see it.
    """
    entries: list[Entry] = store.list_entries(tx, ticket.id)
    parties = parties_of(tx.actor, ticket)
    return ticket_view(tx, ticket) | {
        "actions": allowed(steps, ticket, parties),
        "history": [entry_view(entry) for entry in entries],
    }


def _key(ticket: Ticket) -> str:
    return f"{ticket.due_on or store.NEVER} {ticket.id}"


def _parse_cursor_key(key: str | None) -> tuple[date, str]:
    if key is None:
        return date.min, ""
    due_on, last = key.split(" ")
    return date.fromisoformat(due_on), last


def _is_cursor_key(key: str) -> bool:
    due_on, _, last = key.partition(" ")
    try:
        date.fromisoformat(due_on)
    except ValueError:
        return False
    return bool(last) and last.isascii() and last.isprintable() and " " not in last
