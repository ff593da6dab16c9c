"""The class `Account`, and the rules for accounts and user names."""

from __future__ import annotations

import secrets
import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass

from onehall.contracts.errors import Fault, InvalidInput
from services.identity.core.accounts.roles import staff_errors, usable
from services.identity.core.text_validation import UNSTORABLE, is_text

LOCALES = ("zh-Hans", "zh-Hant", "en")
MAX_USERNAME = 64
MAX_PASSWORD = 1024

_GENERATED = "person-"
"""The beginning of each user name that the platform generates for a person who did not choose one."""


class DemoDataInProduction(Exception):
    """The demo's accounts cannot be created on this platform, because it is in production and everybody knows their
    password."""


@dataclass(frozen=True, slots=True)
class Account:
    """An account, as other services and clients know it. Citizens have no roles.

    `subject` is the account's permanent id. It is random and never the user name. An officer decides the cases of their
    `department`, a clerk works at their `hall`, and a leader reads the report on their `region` (`accounts.roles`).
    `assurance` says how well the person's identity was checked (see the module `assurance`).

    `paused_roles` come from an external login that no longer accepts the person's token (`staff.role_sync`). They grant
    nothing, but the person is still staff, so the stricter rules for signing in apply.

    The phone number, email address and ID number are not in this class. They are encrypted in the database, and
    decrypted only where they are needed (`identifiers.store`).
    """

    subject: str
    username: str
    name: str
    locale: str = "zh-Hans"
    roles: tuple[str, ...] = ()
    department: str | None = None
    assurance: int = 1
    hall: str | None = None
    paused_roles: tuple[str, ...] = ()
    region: str | None = None

    @property
    def usable_roles(self) -> tuple[str, ...]:
        """The roles with which the person may work now."""
        return usable(self.roles, self.paused_roles)

    @property
    def shown(self) -> str:
        """The name by which the owner recognises the account. This is the user name, or the person's own name if they
        did not choose a user name."""
        return self.name if self.username.startswith(_GENERATED) else self.username


def normalize_username(text: str) -> str | None:
    """Return a user name in the spelling in which it is stored, or None if the text cannot be a user name.

    For example, `Ａnna`, `anna` and `ANNA` are the same user name.
    """
    name = unicodedata.normalize("NFKC", text).casefold().strip()
    return name if len(name) <= MAX_USERNAME and is_text(name) else None


def new_username() -> str:
    """Return a new user name for a person who did not choose one and signs in with a phone number, email address or ID
    number.

    It is random, so it says nothing about the person, and they do not need to know it.
    """
    return f"{_GENERATED}{secrets.token_hex(8)}"


def require_valid_account(account: Account, known_errors: Sequence[Fault] = ()) -> None:
    """Raise `InvalidInput` if something about the account is wrong. The error lists everything that is wrong, together
    with the `known_errors` that the caller has already found."""
    errors = [Fault(pointer="/username", rule="format", value="username")] if not account.username else []
    errors += [Fault(pointer="/name", rule="characters", value="text")] if UNSTORABLE.search(account.name) else []
    errors += [*known_errors, *staff_errors(account.roles, account.department, account.hall, account.region)]
    if account.locale not in LOCALES:
        errors.append(Fault(pointer="/locale", rule="enum", value=account.locale))
    if errors:
        raise InvalidInput(errors)
