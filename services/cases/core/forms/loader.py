"""The only way to read a filed form: a statement selects `of_case()` or `of_part()`, and `read` returns the answers."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import logging
from collections.abc import Callable
from typing import Any, Final

from chassis.crypto.encryption import DataCipher, DecryptionError
from chassis.util.json_parsing import parse_json
from onehall.contracts.errors import UnreadableForm

log = logging.getLogger(__name__)

type Stored = str | None
"""The id and the ciphertext of a row of `case_forms` in hexadecimal, so that it fits into JSON rows, too."""

type Reader = Callable[[DataCipher, Stored], dict[str, Any] | None]
"""`read` or `read_or_none`."""

_ID_BYTES: Final = 16


def of_case(case: str = "cases") -> str:
    """Return the SQL expression for a case's form. `case` is the alias of the table."""
    return select_encrypted("content", f"{case}.number")


def of_part(part: str) -> str:
    """Return the SQL expression for the form of a row of `joint_parts`. It is null unless the part waits."""
    return select_encrypted("content", f"{part}.joint || ' ' || {part}.item")


def select_encrypted(column: str, key: str) -> str:
    return f"(SELECT encode(uuid_send(id) || {column}, 'hex') FROM case_forms WHERE case_forms.key = {key})"


def bind_to(column: str, row_id: object) -> bytes:
    """Return the associated data. It is not the case's number, which only the filing's own statement draws."""
    return f"{column} {row_id}".encode()


def read(cipher: DataCipher, stored: Stored) -> dict[str, Any]:
    """Return the answers, or raise `UnreadableForm`."""
    answers: dict[str, Any] = parse_json(decrypt(cipher, "content", stored))
    return answers


def read_or_none(cipher: DataCipher, stored: Stored) -> dict[str, Any] | None:
    """For lists, suggestions and jobs, which one damaged case must not stop. No decision may rest on None."""
    try:
        return read(cipher, stored)
    except UnreadableForm:
        return None


def read_request(cipher: DataCipher, encrypted: str | None) -> bytes:
    """Return the digest of the request that has filed a case. Imported cases and parts have an empty one."""
    return decrypt(cipher, "request", encrypted) if encrypted else b""


def decrypt(cipher: DataCipher, column: str, encrypted: str | None) -> bytes:
    """`encrypted` is the value of `select_encrypted`."""
    if encrypted is None:
        raise _report("a row of case_forms is missing")
    raw = bytes.fromhex(encrypted)
    # `uuid.UUID` would take longer than the decryption
    row_id = f"{encrypted[:8]}-{encrypted[8:12]}-{encrypted[12:16]}-{encrypted[16:20]}-{encrypted[20:32]}"
    try:
        return cipher.decrypt(raw[_ID_BYTES:], bind_to(column, row_id))
    except DecryptionError:
        raise _report(f"row {row_id} of case_forms is damaged, or its key is missing") from None


def _report(problem: str) -> UnreadableForm:
    """Log the damage here, because lists go on without the form, and an RPC logs its errors only as refusals."""
    log.error("%s", problem)
    return UnreadableForm(problem)
