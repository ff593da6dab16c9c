"""Moves plain forms, and the digests of the requests that filed them, into `case_forms`."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from cli.upgrade.encrypting_conversion import EncryptingConversion, ReadBackFailed, Rows, Scan
from onehall.contracts.errors import UnreadableForm
from services.cases.core.encryption import ciphers_of
from services.cases.core.forms import loader, store
from services.cases.core.forms.store import Plain

_FORM: Final = "CAST(form AS text) AS form"
_CLEAR_CASES: Final = text("""
    UPDATE cases SET form = NULL, request_digest = '',
        held_licence = CASE WHEN form IS NULL THEN held_licence ELSE form ->> 'held_licence' END
    WHERE number = ANY (:numbers)
""")
_CLEAR_JOINT_CASES: Final = text("UPDATE joint_cases SET request_digest = '' WHERE number = ANY (:numbers)")
_CLEAR_PARTS: Final = text("UPDATE joint_parts SET form = NULL WHERE (joint, item) IN :parts")
_READ_BACK: Final = text(
    f"SELECT saved, {loader.select_encrypted('content', 'saved')}, {loader.select_encrypted('request', 'saved')}"
    " FROM unnest(CAST(:keys AS text[])) AS saved"
)


class EncryptForms(EncryptingConversion):
    """If a form is in both places, the plain one wins: a replica that did not encrypt yet has corrected it."""

    name = "encrypt-forms"
    service = "cases"
    plain_tables = ("cases", "joint_cases", "joint_parts")

    def list_scans(self) -> list[Scan]:
        # each condition is that of a partial index
        has_form, has_digest = "form IS NOT NULL", "request_digest <> ''"
        return [
            Scan("cases", ["number"], f"{_FORM}, request_digest", f"{has_form} OR {has_digest}", self._convert_cases),
            Scan("joint_cases", ["number"], "request_digest", has_digest, self._convert_joint_cases),
            Scan("joint_parts", ["joint", "item"], _FORM, has_form, self._convert_parts),
        ]

    def _convert_cases(self, session: Session, rows: Rows) -> None:
        forms = {row.number: Plain(row.form, bytes(row.request_digest)) for row in rows}
        self._save(session, forms)
        session.execute(_CLEAR_CASES, {"numbers": list(forms)})

    def _convert_joint_cases(self, session: Session, rows: Rows) -> None:
        digests = {row.number: Plain(None, bytes.fromhex(row.request_digest)) for row in rows}
        self._save(session, digests)
        session.execute(_CLEAR_JOINT_CASES, {"numbers": list(digests)})

    def _convert_parts(self, session: Session, rows: Rows) -> None:
        self._save(session, {store.part_key(row.joint, row.item): Plain(row.form) for row in rows})
        session.execute(_CLEAR_PARTS, {"parts": tuple((row.joint, row.item) for row in rows)})

    def _save(self, session: Session, forms: Mapping[str, Plain]) -> None:
        cipher = ciphers_of(self.key).forms
        store.save(session, cipher, forms)
        for key, content, request in session.execute(_READ_BACK, {"keys": list(forms)}):
            plain = forms[key]
            try:
                if plain.form and loader.decrypt(cipher, "content", content) != plain.form.encode():
                    raise ReadBackFailed(f"the form of {key}")
                if plain.request and loader.decrypt(cipher, "request", request) != plain.request:
                    raise ReadBackFailed(f"the request of {key}")
            except UnreadableForm:
                raise ReadBackFailed(f"the form of {key}") from None
