"""The only way to read a filed form: a statement selects `of_case()` or `of_part()`, and `read` returns the answers.

A form is in its plain column until it is encrypted into `case_forms`. If it is in both, the plain one is newer: a
replica has corrected it before learning that encryption has begun.
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
import logging
import uuid
from collections.abc import Callable
from typing import Any, Final, TypeAlias

from chassis.crypto.encryption import DataCipher, DecryptionError
from onehall.contracts.errors import UnreadableForm

log = logging.getLogger(__name__)

Stored: TypeAlias = dict[str, Any] | str | None
"""Plain answers, or the id and the ciphertext of a row of `case_forms` in hexadecimal. It fits into JSON rows, too."""

Reader: TypeAlias = Callable[[DataCipher, Stored], dict[str, Any] | None]
"""`read` or `read_or_none`."""

_ID_BYTES: Final = 16


def of_case(case: str = "cases") -> str:
    """Return the SQL expression for a case's form. `case` is the alias of the table."""
    return f"coalesce({case}.form, to_jsonb({select_encrypted('content', f'{case}.number')}))"


def of_part(part: str) -> str:
    """Return the SQL expression for the form of a row of `joint_parts`. It is null unless the part waits."""
    key = f"{part}.joint || ' ' || {part}.item"
    return f"coalesce({part}.form, to_jsonb({select_encrypted('content', key)}))"


def licence_of(case: str = "cases") -> str:
    """Return the SQL expression for the answer `held_licence`. It refers to a result, and stays plain for joins."""
    return f"CASE WHEN {case}.form IS NULL THEN {case}.held_licence ELSE {case}.form ->> 'held_licence' END"


def select_encrypted(column: str, key: str) -> str:
    return f"(SELECT encode(uuid_send(id) || {column}, 'hex') FROM case_forms WHERE case_forms.key = {key})"


def bind_to(column: str, row_id: object) -> bytes:
    """Return the associated data. It is not the case's number, which only the filing's own statement draws."""
    return f"{column} {row_id}".encode()


def read(cipher: DataCipher, stored: Stored) -> dict[str, Any]:
    """Return the answers, or raise `UnreadableForm`."""
    answers: dict[str, Any] = stored if isinstance(stored, dict) else json.loads(decrypt(cipher, "content", stored))
    return answers


def read_or_none(cipher: DataCipher, stored: Stored) -> dict[str, Any] | None:
    """For lists, suggestions and jobs, which one damaged case must not stop. No decision may rest on None."""
    try:
        return read(cipher, stored)
    except UnreadableForm:
        return None


def read_request(cipher: DataCipher, plain: bytes, encrypted: str | None) -> bytes:
    """Return the digest of the request that has filed a case. Imported cases and parts have an empty one."""
    return decrypt(cipher, "request", encrypted) if encrypted else plain


def decrypt(cipher: DataCipher, column: str, encrypted: str | None) -> bytes:
    """`encrypted` is the value of `select_encrypted`."""
    if encrypted is None:
        raise _report("a row of case_forms is missing")
    raw = bytes.fromhex(encrypted)
    row_id = uuid.UUID(bytes=raw[:_ID_BYTES])
    try:
        return cipher.decrypt(raw[_ID_BYTES:], bind_to(column, row_id))
    except DecryptionError:
        raise _report(f"row {row_id} of case_forms is damaged, or its key is missing") from None


def _report(problem: str) -> UnreadableForm:
    """Log the damage here, because lists go on without the form, and an RPC logs its errors only as refusals."""
    log.error("%s", problem)
    return UnreadableForm(problem)
