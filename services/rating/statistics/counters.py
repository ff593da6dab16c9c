"""The counters behind the statistics: counts ratings and what follows from them, in the transaction that saves each
fact. `snapshots` makes the counts public.

So a fact is counted once, however often its event or its RPC is repeated, and a recount would always give the same
numbers.

Code that saves a fact calls one function here, in the same transaction and only if the fact is new:

- `count_opinion(tx, opinion, before)` for a new or changed rating. `rating_side_effects.follow` does it for all.
- `count_step(tx, ticket, fact)` for a step of a rectification, the work that follows a bad rating. `fact` is one of
  `STEPS`. It is called after `feedback_tickets.commands` has saved the step.

Each fact is counted at most once for a rectification, so an answer that is changed later is not counted again. If a
fact turns out to be wrong, for example because an appeal shows that a rating was not `unfounded`, then `count_step(tx,
ticket, fact, -1)` takes it back.

`Ticket.channel` and `Ticket.window` are those of the rating. They must be set when the rectification begins, or its
steps are missing in the statistics of channels and windows.

Ratings of clinics and care homes, and their rectifications, are not counted here (`venue_batches` says why).

The score of a case that another site has reported is not counted: a site chooses which cases it reports, and could
leave out the bad ones. Its rectification is worked on here, and counts.

Other transactions may want to change the same counts. So call these functions late in the transaction.
"""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from typing import Final, NamedTuple

from sqlalchemy import TextClause, text

from chassis.db.database import Session
from chassis.domain.working_days import day_of
from services.rating.feedback_tickets.domain import Ticket
from services.rating.rating_record import Office, Opinion
from services.rating.transaction import Transaction

SERVED: Final = "served"
"""The count of encounters: how often somebody was served and could rate it. This count has no channel, because people
choose later where they rate."""
SCORES: Final = ("score_1", "score_2", "score_3", "score_4", "score_5")
STEPS: Final = {
    "opened": "a bad rating has become the department's work",
    "answered": "the department has answered",
    "unfounded": "the department has found no reason for the rating, and no appeal has shown one",
    "settled": "the matter is put right, and the fix has not gone back to the department",
    "in_time": "it was put right by the last day of the limit. Counted beside `settled`",
    "satisfied": "asked again afterwards, the person is satisfied",
    "dissatisfied": "asked again afterwards, the person is not satisfied",
    "silent": "the person did not answer the second question",
}
"""What can happen in a rectification, the work that follows a bad rating. Each is a count, and belongs to the month in
which the rectification began."""
BY_DEFAULT: Final = "by_default"
"""The count of closed cases that nobody has rated, in regions that count them as fairly satisfied
(`services.rating.default_ratings`)."""
FACTS: Final = (SERVED, *SCORES, *STEPS, BY_DEFAULT)
UNNAMED: Final = "-"
"""The value of `item` for ratings whose service item is hidden, because too few people have rated it.

Ratings of a venue have no item at all, and an empty value.
"""
POOLED: Final = "-"
"""The value of `hall` for small counts that were combined from anywhere in their `region`. They are not its own."""


class Dimensions(NamedTuple):
    """The dimensions by which something is counted. Values that are unknown or do not apply are empty."""

    month: date
    department: str
    region: str
    item: str = ""
    hall: str = ""
    window: str = ""
    channel: str = ""


Change = tuple[Dimensions, str, int]
"""A change of one count: for which dimensions, which of `FACTS`, and the number to add."""

_KEY: Final = 'month, department, region, item, hall, "window", channel'
_COUNTS: Final = ", ".join(FACTS)
_ADDED: Final = ", ".join(f"{fact} = known.{fact} + excluded.{fact}" for fact in FACTS)


def _add_to(table: str, key: str) -> TextClause:
    # lock the rows in the order of their keys, so that transactions with the same rows cannot wait for each other
    # forever
    return text(
        f"""
        INSERT INTO {table} AS known ({_KEY}, {_COUNTS})
        SELECT {_KEY}, {_COUNTS} FROM json_populate_recordset(CAST(NULL AS {table}), CAST(:rows AS json))
        ORDER BY {_KEY}
        ON CONFLICT ({key}) DO UPDATE SET {_ADDED}
        """  # noqa: S608 - the names are our own
    )


_ADD_TO_NEXT, _ADD_TO_PUBLIC = _add_to("next_figures", _KEY), _add_to("figures", f"{_KEY}, is_anonymous")

# the rating of a closing is in `ratings`, and the ratings of other encounters are in `encounter_ratings`
_GIVEN = text(
    """
    WITH other AS (
        SELECT r.channel, e.hall, r.rated_at FROM encounter_ratings r
        JOIN encounters e ON e.number = r.number AND e.sequence = r.encounter
        WHERE r.number = :number AND r.encounter = :encounter
    )
    SELECT given.*, responsible, region FROM (
        SELECT channel, hall, rated_at FROM other
        UNION ALL
        SELECT channel, hall, rated_at FROM ratings
        WHERE number = :number AND score IS NOT NULL AND NOT EXISTS (SELECT FROM other)
    ) AS given LEFT JOIN encounters ON number = :number AND sequence = :encounter
    """
)
_IS_RATING_FOR_BATCH = text("SELECT is_for_batch FROM anonymous_ratings WHERE id = :id")
_IS_TICKET_FOR_BATCH = text(
    "SELECT is_for_batch FROM anonymous_ratings WHERE id = (SELECT opinion FROM rectifications WHERE id = :id)"
)


def count_opinion(tx: Transaction, opinion: Opinion, before: Opinion | None = None) -> None:
    """Count a new rating. If a rating has changed, `before` is the earlier version, and is taken out of the counts.

    A changed rating still counts in the month, channel, hall and office where it was first given.
    """
    if opinion.is_external:
        return
    if opinion.place and tx.session.execute(_IS_RATING_FOR_BATCH, {"id": opinion.id}).scalar():
        return
    if before is not None and opinion.number is not None:
        values = {"number": opinion.number, "encounter": opinion.encounter}
        for row in tx.session.execute(_GIVEN, values):
            given = {"channel": row.channel, "hall": row.hall, "month": day_of(row.rated_at).replace(day=1)}
            # without `responsible`, it was counted for the stored department
            given["served_at"] = Office(row.responsible, row.region) if row.responsible else None
            opinion, before = replace(opinion, **given), replace(before, **given)
    count(tx.session, changes_of(opinion, before))


def count_step(tx: Transaction, ticket: Ticket, fact: str, delta: int = 1) -> None:
    """Count a step of a rectification, the work that follows a bad rating. If `delta` is -1, take the step out of the
    counts."""
    if fact not in STEPS:
        raise ValueError(fact)
    if not _is_for_batch(tx, ticket):
        count(tx.session, [(_step_dimensions(ticket), fact, delta)])


def move_step(tx: Transaction, before: Ticket, after: Ticket, fact: str) -> None:
    if not _is_for_batch(tx, after):
        count(tx.session, [(_step_dimensions(before), fact, -1), (_step_dimensions(after), fact, 1)])


def _is_for_batch(tx: Transaction, ticket: Ticket) -> bool:
    return ticket.item is None and bool(tx.session.execute(_IS_TICKET_FOR_BATCH, {"id": ticket.id}).scalar())


def _step_dimensions(ticket: Ticket) -> Dimensions:
    return Dimensions(
        month=day_of(ticket.created_at).replace(day=1),
        department=ticket.counted_for or ticket.department or "",
        region=ticket.region,
        item=ticket.item or "",
        hall=ticket.hall or "",
        window=ticket.window or "",
        channel=ticket.channel or "",
    )


def changes_of(opinion: Opinion, before: Opinion | None = None) -> list[Change]:
    """Return which counts a new or changed rating changes. `before` is the rating before the change."""
    changes = [(_dimensions_of(opinion), SCORES[opinion.score - 1], 1)]
    if before is not None:
        changes.append((_dimensions_of(before), SCORES[before.score - 1], -1))
    return changes


def count(session: Session, changes: Iterable[Change]) -> None:
    """Add changes to the counts that wait for the next snapshot of the public statistics, with one SQL statement."""
    _add(session, _ADD_TO_NEXT, changes)


def publish(session: Session, changes: Iterable[Change]) -> None:
    """Add changes to the public statistics at once, with one SQL statement."""
    _add(session, _ADD_TO_PUBLIC, changes)


def _add(session: Session, statement: TextClause, changes: Iterable[Change]) -> None:
    sums: dict[Dimensions, Counter[str]] = defaultdict(Counter)
    for dimensions, fact, delta in changes:
        sums[dimensions][fact] += delta
    changed = {dimensions: added for dimensions, added in sums.items() if any(added.values())}
    rows = [dimensions._asdict() | {fact: added[fact] for fact in FACTS} for dimensions, added in changed.items()]
    if rows:
        session.execute(statement, {"rows": json.dumps(rows, default=date.isoformat)})


def _dimensions_of(opinion: Opinion) -> Dimensions:
    return Dimensions(
        month=opinion.month.replace(day=1),
        department=opinion.rated.department,
        region=opinion.rated.region,
        item=opinion.item or ("" if opinion.place else UNNAMED),
        hall=opinion.hall or "",
        window=opinion.window or "",
        channel=opinion.channel,
    )
