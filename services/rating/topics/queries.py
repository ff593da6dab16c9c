"""Returns the topics that many people have written about in a month, and their ratings and messages."""

from __future__ import annotations

from datetime import date
from typing import Any, Final

from sqlalchemy import Row

from chassis.domain.small_count_suppression import Suppression
from chassis.domain.text_placeholders import UNREADABLE
from chassis.domain.topic_keywords import keywords
from chassis.util.pagination import decode, encode, require_limit
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.regions import area_of
from services.rating.domain import is_name
from services.rating.encounters.score_reasons import REASONS
from services.rating.statistics.validation import before, month_of
from services.rating.texts import tables
from services.rating.topics import source_texts, store
from services.rating.topics.grouping import MESSAGES, MIN_PEOPLE, RATINGS, Scope
from services.rating.transaction import Transaction

MAX_GROUPS: Final = 20
_MAX_DIGITS: Final = 9


def get_said(tx: Transaction, month: str | None = None, department: str | None = None) -> dict[str, Any]:
    """Return what most people have said in a month, in ratings that are not good and in messages. The default is the
    last whole month.

    Supervisors get this for their department, and if they work at a hall, only for its region. Operators get rounded
    numbers and no texts, of any department or of all. The number for an earlier month is None if it was too small, or
    if nothing was counted then.
    """
    whose = _department(tx.actor, department)
    requested = _month(tx, month)
    is_own = whose is not None and whose == tx.actor.department and tx.actor.has_role("supervisor")
    area = (area_of(tx.actor) or "") if is_own else ""
    rows = store.list_groups(tx.session, requested, whose or "", area, MAX_GROUPS)
    # operators may not read single ratings, so they get no more of them than the public statistics show
    hiding = None if is_own else Suppression(max(MIN_PEOPLE, tx.settings.figures_smallest_count))
    day = store.get_day(tx.session, requested)
    groups = [_group_view(tx, row, hiding) for row in rows]
    if tx.actor.township:
        # groups are those of the whole county, so their sentences may be from a neighbour's cases
        groups = [group | {"sentences": []} for group in groups]
    return {
        "month": f"{requested:%Y-%m}",
        "as_of": day.isoformat() if day else None,
        "groups": groups,
    }


def list_said(
    tx: Transaction, group: str, month: str | None = None, cursor: str | None = None, limit: int | None = None
) -> dict[str, Any]:
    """Return the texts of a group, for officers of the department. `group` is its key in the response of `get_said`.

    The list leaves out what the officer may not read any more, such as a message that was passed on to another
    department. Each text that somebody gave under their name is an entry in their access log.
    """
    department = tx.actor.department
    if department is None or tx.actor.is_for_another or not tx.actor.has_role("officer"):
        raise NotPermitted("list_said")
    size, after, requested = require_limit(limit), int(decode(cursor, _is_offset) or 0), _month(tx, month)
    about, _, topic = group.partition(".") if isinstance(group, str) else ("", "", "")
    members = None
    if about in (RATINGS, MESSAGES) and topic.isprintable():
        scope = Scope(department, area_of(tx.actor) or "", about)
        members = store.list_members(tx.session, requested, scope, topic, after, size + 1)
    if members is None:
        raise NotFound("group", None)
    return {
        "month": f"{requested:%Y-%m}",
        **_name_of(topic),
        "items": source_texts.read(tx, about, members[:size]),
        "next": encode(str(after + size)) if len(members) > size else None,
    }


def _group_view(tx: Transaction, row: Row[Any], hiding: Suppression | None) -> dict[str, Any]:
    numbers = {name: getattr(row, name) for name in ("people", "month_before", "year_before")}
    if hiding:
        numbers = {name: None if number is None else hiding.shown(number) for name, number in numbers.items()}
    return {
        "group": f"{row.about}.{row.topic}",
        "about": row.about,
        **_name_of(row.topic),
        **numbers,
        "sentences": [] if hiding else tx.texts.read(tables.GROUPS, row, "sentences", if_unreadable=[UNREADABLE]),
    }


def _name_of(topic: str) -> dict[str, Any]:
    """Return how pages name a topic: by the `reason` that people can tick, or by a `word`. A word has its name in each
    language, unless it is a noun that people have written."""
    return {"reason": topic} if topic in REASONS else {"word": keywords().names.get(topic, topic)}


def _department(actor: Actor, requested: str | None) -> str | None:
    """Return the department whose groups the actor may see, or None for all departments."""
    if not actor.is_for_another:
        if actor.has_role("supervisor") and actor.department and requested in (None, "", actor.department):
            return actor.department
        if actor.has_role("operator") and (not requested or is_name(requested)):
            return requested or None
    raise NotPermitted("get_said")


def _month(tx: Transaction, requested: str | None) -> date:
    if not requested:
        return before(tx.today.replace(day=1), 1)
    month = month_of(requested)
    if month is None:
        raise InvalidInput([Fault(pointer="/month", rule="format", value="month")])
    return month


def _is_offset(key: str) -> bool:
    return key.isascii() and key.isdecimal() and len(key) <= _MAX_DIGITS
