"""Encrypts the forms and request digests that were stored before encryption began, while people work.

A batch is one transaction, and the remaining plain rows are the checkpoint. So the job can be killed at any moment.
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from onehall.contracts.errors import UnreadableForm
from services.cases.core.forms import loader, store
from services.cases.core.forms.store import Plain

BATCH_SIZE: Final = 200
TABLES: Final = ("cases", "joint_cases", "joint_parts")

# each has a partial index, so a platform without plain rows reads nothing
_CASES: Final = "cases WHERE form IS NOT NULL OR request_digest <> ''"
_JOINT_CASES: Final = "joint_cases WHERE request_digest <> ''"
_PARTS: Final = "joint_parts WHERE form IS NOT NULL"

_COUNT: Final = text(
    "SELECT " + " + ".join(f"(SELECT count(*) FROM {rows})" for rows in (_CASES, _JOINT_CASES, _PARTS))
)
# The job waits for no lock, so it cannot deadlock with an action. A later batch gets what it has skipped.
_LOCKED: Final = "LIMIT :most FOR NO KEY UPDATE SKIP LOCKED"
_TAKE: Final = (
    text(f"""
        WITH plain AS (SELECT number, form, request_digest FROM {_CASES} ORDER BY number {_LOCKED})
        UPDATE cases SET form = NULL, request_digest = '', held_licence = {loader.licence_of()}
        FROM plain WHERE cases.number = plain.number
        RETURNING plain.number, CAST(plain.form AS text), plain.request_digest
    """),
    text(f"""
        WITH plain AS (SELECT number, request_digest FROM {_JOINT_CASES} ORDER BY number {_LOCKED})
        UPDATE joint_cases SET request_digest = '' FROM plain WHERE joint_cases.number = plain.number
        RETURNING plain.number, NULL, decode(plain.request_digest, 'hex')
    """),
    text(f"""
        WITH plain AS (SELECT joint, item, form FROM {_PARTS} ORDER BY joint, item {_LOCKED})
        UPDATE joint_parts AS part SET form = NULL FROM plain WHERE (part.joint, part.item) = (plain.joint, plain.item)
        RETURNING plain.joint || ' ' || plain.item, CAST(plain.form AS text), CAST('' AS bytea)
    """),
)
_READ_BACK: Final = text(
    f"SELECT saved, {loader.select_encrypted('content', 'saved')}, {loader.select_encrypted('request', 'saved')}"
    " FROM unnest(CAST(:keys AS text[])) AS saved"
)


def count_plain(session: Session) -> int:
    """Count the cases, joint cases and waiting parts that still have a plain form or digest."""
    return int(session.execute(_COUNT).scalar_one())


def encrypt_batch(session: Session, cipher: DataCipher) -> int:
    """Return how many rows were encrypted. If one does not read back the same, `UnreadableForm` rolls all of them
    back. The caller has checked that the platform encrypts."""
    for statement in _TAKE:
        rows = session.execute(statement, {"most": BATCH_SIZE})
        if forms := {key: Plain(form, bytes(request)) for key, form, request in rows}:
            store.save(session, cipher, forms)
            _verify(session, cipher, forms)
            return len(forms)
    return 0


def _verify(session: Session, cipher: DataCipher, forms: Mapping[str, Plain]) -> None:
    for key, content, request in session.execute(_READ_BACK, {"keys": list(forms)}):
        plain = forms[key]
        form = loader.decrypt(cipher, "content", content).decode() if plain.form else None
        digest = loader.decrypt(cipher, "request", request) if plain.request else b""
        if Plain(form, digest) != plain:
            raise UnreadableForm(f"the form of {key} reads back differently")
