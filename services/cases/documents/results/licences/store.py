"""Finds, ends and restores a holder's licences in the table of results."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date, datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.core.encryption import Ciphers
from services.cases.core.forms import loader as form_loader
from services.cases.documents.results import store
from services.cases.documents.results.domain import Content, Licence, Result

MAX_PER_TYPE: Final = 200

_FORM = f"(SELECT {form_loader.of_case()} FROM cases WHERE cases.number = results.number)"  # noqa: S608
_LICENCES = text(
    f"""
    SELECT {store.COLUMNS}, content,
        {_FORM},
        (SELECT next.number FROM results next WHERE next.id = results.replaced_by)
    FROM results
    WHERE holder = :holder AND decision = 'approved' AND paper <> 'decision'
        AND (paper = :paper OR item = ANY (CAST(:items AS text[])))
        AND coalesce(number = CAST(:number AS text), status = 'valid')
    ORDER BY issued_at DESC, id LIMIT :most
    """  # noqa: S608
)
_GRANTED = text(
    f"""
    WITH RECURSIVE line AS (
        SELECT id, replaced_by FROM results WHERE number = ANY (CAST(:numbers AS text[]))
        UNION SELECT next.id, next.replaced_by FROM line, LATERAL (
            SELECT id, replaced_by FROM results WHERE id = line.replaced_by OFFSET 0
        ) AS next
    )
    SELECT {store.COLUMNS}, content, {_FORM}
    FROM results WHERE id = ANY (ARRAY(SELECT id FROM line)) AND {store.IS_CURRENT}
    ORDER BY issued_at DESC, id
    """  # noqa: S608
)
_APPROVALS = text(
    f"""
    SELECT {store.COLUMNS}, content, {_FORM}
    FROM results WHERE holder = :holder AND decision = 'approved' AND status <> 'revoked'
        AND (form = 'certificate' OR item = ANY (CAST(:items AS text[])))
    ORDER BY status <> 'valid', issued_at DESC, id LIMIT 1000
    """  # noqa: S608
)
_END_LICENCE = text(
    "UPDATE results SET status = :status, ended_at = coalesce(ended_at, :now), end_reason = :reason,"
    " replaced_by = CAST(:by AS uuid) WHERE id = CAST(:id AS uuid)"
)
_RESTORE_LICENCE = text(
    f"""
    UPDATE results SET status = 'valid', ended_at = NULL, end_reason = NULL, replaced_by = NULL
    WHERE holder = :holder AND replaced_by = CAST(:by AS uuid) AND end_reason = :reason RETURNING {store.COLUMNS}
    """  # noqa: S608
)
_FOLLOWER = text(
    f"SELECT {store.COLUMNS}, content FROM results"  # noqa: S608
    " WHERE id = (SELECT replaced_by FROM results WHERE number = :number ORDER BY serial DESC LIMIT 1)"
)


def list_licences(
    session: Session, ciphers: Ciphers, holder: str, paper: str, items: list[str], number: str | None
) -> list[Licence]:
    """List a holder's approvals of this type or these items: all of one case, or else those that nothing has ended.
    One more than `MAX_PER_TYPE` shows that there are older ones."""
    values = {"holder": holder, "paper": paper, "items": items, "number": number, "most": MAX_PER_TYPE + 1}
    licences = []
    for *row, stored, followed_by in session.execute(_LICENCES, values):
        result, content = store.from_row(row, ciphers.results)
        form = form_loader.read_or_none(ciphers.forms, stored)
        licences.append(make_licence(result, content, form, followed_by))
    return licences


def make_licence(
    result: Result, content: Content, form: Mapping[str, Any] | None, followed_by: str | None = None
) -> Licence:
    if form is None:
        return Licence(result, content, None, followed_by, is_form_unreadable=True)
    return Licence(result, content, form.get(SITUATION), followed_by)


def list_granted(
    session: Session, ciphers: Ciphers, numbers: Collection[str], day: date, since: datetime
) -> list[tuple[Result, Content, dict[str, Any] | None]]:
    """List the approvals of these cases, and their successors, that are valid on the day or were revoked `since`, each
    with its form, or None if that is unreadable."""
    rows = session.execute(_GRANTED, {"numbers": list(numbers), "day": day, "since": since})
    return [
        (*store.from_row(row, ciphers.results), form_loader.read_or_none(ciphers.forms, form)) for *row, form in rows
    ]


def list_approvals(session: Session, ciphers: Ciphers, holder: str, items: list[str]) -> list[Licence]:
    """List a holder's certificates and approvals of these items, with their predecessors. They are for hints, so
    those with an unreadable form are left out."""
    rows = session.execute(_APPROVALS, {"holder": holder, "items": items})
    return [
        Licence(*store.from_row(row, ciphers.results), form.get(SITUATION), None)
        for *row, stored in rows
        if (form := form_loader.read_or_none(ciphers.forms, stored)) is not None
    ]


def end_licence(session: Session, licence: str, status: str, reason: str, by: Result) -> None:
    session.execute(_END_LICENCE, {"id": licence, "status": status, "reason": reason, "by": by.id, "now": by.issued_at})


def restore_licence(session: Session, holder: str, by: str, reason: str) -> Result | None:
    """Undo `end_licence`, unless the licence was revoked for another reason since."""
    row = session.execute(_RESTORE_LICENCE, {"holder": holder, "by": by, "reason": reason}).one_or_none()
    return None if row is None else Result(*tuple(row)[:-1])


def load_follower(session: Session, cipher: DataCipher, number: str) -> tuple[Result, Content] | None:
    """Return the result that has replaced or ended the last one of this case."""
    row = session.execute(_FOLLOWER, {"number": number}).one_or_none()
    return None if row is None else store.from_row(row, cipher)
