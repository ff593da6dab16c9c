"""The SQL statements that only letters need. Letters are stored in the table of deliveries, like all other messages."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import (
    Boolean,
    ColumnElement,
    String,
    any_,
    cast,
    func,
    literal,
    literal_column,
    or_,
    select,
    text,
    tuple_,
    update,
)

from chassis.db.database import Session
from onehall.contracts.successors import ANY_REGION
from services.notify.city import list_inherited
from services.notify.deliveries import is_superseded
from services.notify.domain import LETTER
from services.notify.kinds.table import events_of
from services.notify.kinds.topics import PROGRESS
from services.notify.letters.domain import PRINTED, PRINTING, Office
from services.notify.store import deliveries, messages, preferences

_ROW = deliveries.c
_IS_OVER = literal_column(is_superseded("deliveries"), Boolean).label("is_over")

_ASSIGN_OFFICE = text(
    """
    UPDATE deliveries AS d SET department = o.department, halls = string_to_array(o.halls, ' ')
    FROM unnest(CAST(:ids AS uuid[]), CAST(:departments AS text[]), CAST(:halls AS text[]))
        AS o (id, department, halls)
    WHERE d.id = o.id
    """
)

# the sender always handles an older letter about the same case before a newer one
_OUTDATE = text(
    """
    UPDATE deliveries AS old SET status = 'failed', last_error = 'expired'
    FROM deliveries AS new
    WHERE new.id = ANY (CAST(:ids AS uuid[])) AND old.number = new.number AND old.recipient = new.recipient
      AND old.channel = new.channel AND old.status = 'pending' AND old.last_error = 'printing'
      AND old.event = ANY (CAST(:passing AS text[])) AND (old.created_at, old.id) < (new.created_at, new.id)
    """
)


def _of(office: Office) -> tuple[ColumnElement[bool], ...]:
    """Return the SQL conditions that select the letters that officers of this office print."""
    # letters have no region. Those of one office or service follow when the sender checks them again, within a day
    own = (_ROW.channel == LETTER, _ROW.department.in_(list_inherited(office.department, ANY_REGION)))
    return own if office.hall is None else (*own, literal(office.hall) == any_(_ROW.halls))


def _waits(office: Office) -> tuple[ColumnElement[bool], ...]:
    return (*_of(office), _ROW.status == "pending", _ROW.last_error == PRINTING)


def _printed(office: Office, batch: str) -> tuple[ColumnElement[bool], ...]:
    return (*_of(office), _ROW.status == PRINTED, _ROW.reference == batch)


def assign_office(session: Session, offices: Mapping[str, tuple[str, Sequence[str]]]) -> None:
    """Save for each letter who prints it: a department, and the halls whose officers work on the case.

    An older letter about the progress of the same case expires, because the new one replaces it.
    """
    values = {
        "ids": list(offices),
        "departments": [department for department, _ in offices.values()],
        "halls": [" ".join(halls) for _, halls in offices.values()],
    }
    session.execute(_ASSIGN_OFFICE, values)
    session.execute(_OUTDATE, {"ids": list(offices), "passing": events_of([PROGRESS])})


def count_waiting(session: Session, office: Office) -> int:
    return int(session.execute(select(func.count()).where(*_waits(office))).scalar_one())


def list_waiting(session: Session, office: Office, limit: int, after: Any = None) -> Sequence[Any]:
    """List the letters that officers of this office have to print, the oldest first. `after` is the last letter of the
    list before this one."""
    found = select(cast(_ROW.id, String).label("id"), _ROW.event, _ROW.number, _ROW.created_at, _IS_OVER)
    found = found.where(*_waits(office)).order_by(_ROW.created_at, _ROW.id).limit(limit)
    if after is not None:
        found = found.where(tuple_(_ROW.created_at, _ROW.id) > tuple_(after.created_at, cast(after.id, _ROW.id.type)))
    return session.execute(found).all()


def list_batches(session: Session, office: Office) -> Sequence[Any]:
    """List the batches of letters that this office has printed but not posted yet, the newest first."""
    printed_at = func.min(_ROW.printed_at)
    found = select(_ROW.reference.label("id"), printed_at.label("printed_at"), func.count().label("letters"))
    printed = found.where(*_of(office), _ROW.status == PRINTED).group_by(_ROW.reference)
    return session.execute(printed.order_by(printed_at.desc(), _ROW.reference)).all()


def put_into_batch(session: Session, office: Office, ids: Collection[str], batch: str) -> int:
    """Put letters into a new batch for printing, and return how many it has. Letters that somebody else is printing
    already are left out.

    The sender may be handling one of these letters at the same moment. It then finds that the letter is not pending any
    more, and does not change it.
    """
    new = {"status": PRINTED, "last_error": PRINTED, "reference": batch, "printed_at": func.now()}
    taken = update(deliveries).where(*_waits(office), _ROW.id.in_(ids)).values(new)
    return len(session.execute(taken.returning(_ROW.id)).all())


def requeue(session: Session, ids: Collection[str]) -> None:
    """Return letters that cannot be printed as they are to the sender, which then decides again what to do with
    them."""
    reset = {"status": "pending", "last_error": None, "reference": None, "printed_at": None}
    stopped = update(deliveries).where(_ROW.id.in_(ids), _ROW.status.in_(("pending", PRINTED)))
    session.execute(stopped.values(reset | {"next_attempt_at": func.now()}))


def list_printed(session: Session, office: Office, batch: str) -> Sequence[Any]:
    """List the letters of a printed batch, each with the language that its recipient has chosen for messages."""
    locale = select(preferences.c.locale).where(preferences.c.subject == _ROW.recipient).scalar_subquery()
    shown = (_ROW.event, _ROW.recipient, _ROW.number, _ROW.item, _ROW.created_at, locale.label("locale"), _IS_OVER)
    day = select(func.max(messages.c.answer_by)).where(messages.c.event_id == _ROW.event_id).scalar_subquery()
    found = select(cast(_ROW.id, String).label("id"), *shown, day.label("answer_by")).where(*_printed(office, batch))
    return session.execute(found.order_by(_ROW.created_at, _ROW.id)).all()


def post(session: Session, office: Office, batch: str) -> int:
    sent = {"status": "sent", "last_error": None, "provider": LETTER, "sent_at": func.now()}
    posted = update(deliveries).where(*_printed(office, batch)).values(sent)
    return len(session.execute(posted.returning(_ROW.id)).all())


def find_posted(session: Session, office: Office, first: str, last: str) -> str | None:
    """Return the id of a posted letter whose id is between `first` and `last`, or None. `range_of` finds these limits
    from the number on the letter."""
    found = select(cast(_ROW.id, String)).where(*_of(office), _ROW.status == "sent", _ROW.id.between(first, last))
    return session.execute(found.order_by(_ROW.id).limit(1)).scalar()


def list_late(session: Session, before: datetime) -> Sequence[Any]:
    """Return for each department how many letters from before `before` are not posted yet, and from when the oldest one
    is."""
    is_waiting = or_(_ROW.status == PRINTED, (_ROW.status == "pending") & (_ROW.last_error == PRINTING))
    found = select(_ROW.department, func.count().label("letters"), func.min(_ROW.created_at).label("since"))
    late = found.where(_ROW.channel == LETTER, is_waiting, _ROW.created_at < before)
    return session.execute(late.group_by(_ROW.department).order_by(_ROW.department)).all()
