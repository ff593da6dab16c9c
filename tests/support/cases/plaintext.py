"""Puts a case's form and texts back into the plain columns in which older releases stored them, and converts them."""
# ruff: noqa: S608 - the names are our own

import json

from sqlalchemy import text

from bench.support.seed_cases import convert_all
from chassis.db.database import Database, Session
from cli.upgrade.encrypt_forms import EncryptForms
from cli.upgrade.encrypt_texts import EncryptTexts
from services.cases.core.forms import loader as forms
from services.cases.core.forms import store
from services.cases.core.texts import entries
from services.cases.core.texts import loader as texts
from services.cases.core.texts.tokenizer import tokenize
from tests.support.factories.encryption_keys import CIPHERS, KEY

KEYS = {"ONEHALL_CASES_KEY": KEY}

_ENCRYPTED_FORMS = text(f"""
    SELECT key, {forms.select_encrypted("content", "saved.key")}, {forms.select_encrypted("request", "saved.key")}
    FROM case_forms AS saved WHERE starts_with(key, :number)
""")
_SAVE_PLAIN_FORM = text("""
    UPDATE cases SET form = CAST(:form AS jsonb), request_digest = :digest, held_licence = NULL WHERE number = :key;
    UPDATE joint_cases SET request_digest = encode(:digest, 'hex') WHERE number = :key;
    UPDATE joint_parts SET form = CAST(:form AS jsonb) WHERE joint || ' ' || item = :key;
    DELETE FROM case_forms WHERE key = :key
""")
_SAVE_PLAIN_ENTRY = text(
    "UPDATE case_history SET note = :note, details = :details WHERE number = :number AND sequence = :sequence"
)


def encrypt_plaintext(database: Database) -> None:
    """Encrypt what a test has inserted by SQL, which the service cannot read otherwise."""
    convert_all(EncryptForms(database, KEYS))
    convert_all(EncryptTexts(database, KEYS))


def encrypt_forms_in(session: Session) -> None:
    """Encrypt the forms that a test has inserted in a transaction which it will roll back."""
    rows = session.execute(text("SELECT number, CAST(form AS text) FROM cases WHERE form IS NOT NULL"))
    store.save(session, CIPHERS.forms, {number: store.Plain(form) for number, form in rows})


def store_plain_form(database: Database, number: str) -> None:
    """`number` is that of a case, or of a joint case with its waiting parts."""
    with database.transaction() as session:
        # they would take this for a correction
        session.execute(text("ALTER TABLE cases DISABLE TRIGGER USER"))
        for key, content, request in session.execute(_ENCRYPTED_FORMS, {"number": number}).all():
            form = content and json.dumps(forms.read(CIPHERS.forms, content))
            session.execute(
                _SAVE_PLAIN_FORM, {"key": key, "form": form, "digest": forms.read_request(CIPHERS.forms, request)}
            )
        session.execute(text("ALTER TABLE cases ENABLE TRIGGER USER"))


def store_plain_texts(database: Database, number: str) -> None:
    case = {"number": number}
    with database.transaction() as session:
        session.execute(text("ALTER TABLE case_history DISABLE TRIGGER USER"))
        history = text(f"SELECT *, {entries.select()} AS texts FROM case_history WHERE number = :number")
        for row in session.execute(history, case).all():
            note, details = entries.restore(CIPHERS.texts, row.note, row.details, row.texts)
            entry = {"sequence": row.sequence, "note": note, "details": json.dumps(details) if details else None}
            session.execute(_SAVE_PLAIN_ENTRY, case | entry)
        session.execute(text("ALTER TABLE case_history ENABLE TRIGGER USER"))
        for column in texts.COLUMNS:
            rows = f"SELECT id, {column.select()} FROM {column.table} WHERE number = :number AND {column.column} <> ''"
            for row_id, stored in session.execute(text(rows), case).all():
                typed = texts.read(CIPHERS.texts, stored)
                changes = f"{column.column} = :typed"
                if column is texts.NOTE:
                    changes += ", words = :words, hashed_with = NULL"
                values = {"id": row_id, "typed": typed, "words": tokenize(typed)}
                session.execute(text(f"UPDATE {column.table} SET {changes} WHERE id = :id"), values)
        session.execute(text("DELETE FROM case_texts WHERE number = :number"), case)
