"""Onboarding: creates accounts for new members of staff. They have no password until their owner accepts the
invitation."""

from __future__ import annotations

import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from onehall.contracts import typed
from onehall.contracts.errors import Fault, UsernameTaken
from services.identity.core.account_creation import require_own_name
from services.identity.core.accounts.domain import LOCALES, Account, normalize_username, require_valid_account
from services.identity.core.accounts.roles import Post, in_order
from services.identity.core.identifiers.domain import Particulars, normalize_all
from services.identity.core.identifiers.lookup import username_errors
from services.identity.core.password_hashing import INVITED_HASH
from services.identity.core.transaction import Call, Transaction
from services.identity.people.staff import bulk_store, invitations
from services.identity.people.staff.commands import record_added
from services.identity.people.staff.import_validation import MAX_NAME

_TEXTS = ("username", "name", "email", "phone", "department", "hall", "region", "locale")


@dataclass(frozen=True, slots=True)
class NewMember:
    account: Account
    particulars: Particulars
    staff_number: str | None = None


def require_new_member(form: dict[str, Any]) -> NewMember:
    """Read the form for a new member of staff: `username`, `name`, `roles`, and perhaps `email`, `phone`, `department`,
    `hall`, `region` and the `locale` of the invitation. Raise `InvalidInput` with everything that is wrong."""
    texts = {name: typed.text(str(form.get(name) or "")) for name in _TEXTS}
    roles = in_order(str(role) for role in form.get("roles") or ())
    particulars, errors = normalize_all(Particulars(phone=texts["phone"], email=texts["email"]))
    errors += [Fault(pointer=f"/{name}", rule="required", value=None) for name in _TEXTS[:2] if not texts[name]]
    errors += [Fault(pointer="/roles", rule="minItems", value=1)] if not roles else []
    errors += [Fault(pointer="/name", rule="maxLength", value=MAX_NAME)] if len(texts["name"]) > MAX_NAME else []
    username = normalize_username(texts["username"]) or ""
    account = Account(
        *(str(uuid.uuid4()), username, texts["name"], texts["locale"] or LOCALES[0], roles),
        department=texts["department"] or None,
        hall=texts["hall"] or None,
        region=texts["region"] or None,
    )
    require_valid_account(account, [*errors, *username_errors(username, particulars)])
    return NewMember(account, particulars)


def open_account(call: Call, new: NewMember) -> str:
    """Open an account for a new member of staff, and return the code of their invitation. Raise `UsernameTaken`,
    `InvalidInput`."""
    with call.transaction() as tx:
        return open_account_in(tx, new)


def open_account_in(tx: Transaction, new: NewMember) -> str:
    require_own_name(tx.session, new.account.department, None)
    codes = open_accounts(tx, [new])
    if not codes:
        raise UsernameTaken(new.account.username)
    return codes[new.account.subject]


def open_accounts(tx: Transaction, members: Sequence[NewMember]) -> dict[str, str]:
    """Open accounts and invite their owners. Return the codes by subject, without those whose user name is taken."""
    # the first event of such an account has the number 1: it is registered when the invitation is accepted
    unused = {"password_hash": INVITED_HASH, "sequence": 0, "registered_at": tx.now}
    columns = ("subject", "username", "name", "locale", "roles", "department", "hall", "region")
    rows = [
        {name: getattr(new.account, name) for name in columns} | unused | {"staff_number": new.staff_number}
        for new in members
    ]
    subjects = bulk_store.add_accounts(tx.session, rows)
    added = {new.account.subject: new for new in members if new.account.subject in subjects}
    save_addresses(tx, {subject: new.particulars for subject, new in added.items()})
    posts = {
        subject: Post(new.account.roles, new.account.department, new.account.hall, new.account.region)
        for subject, new in added.items()
    }
    record_added(tx, posts)
    return invitations.invite(tx, added)


def save_addresses(tx: Transaction, particulars: Mapping[str, Particulars]) -> None:
    """Save phone numbers and email addresses by subject, as not confirmed."""
    rows = [
        {"subject": subject, "kind": kind, "sealed": each.sealed, "blind_index": each.index, "key_id": each.key_id}
        for subject, own in particulars.items()
        for kind, value in own.items()
        for each in [tx.keys.vault.encrypt(subject, kind, value)]
    ]
    bulk_store.save_addresses(tx.session, rows)
