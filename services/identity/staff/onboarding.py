"""Onboarding: creates accounts for new members of staff. Nobody knows the first password. The new member sets their own
with a link that works once."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from contracts import typed
from contracts.errors import Fault, InvalidInput
from services.identity import account_creation
from services.identity.account_recovery.assisted import begin_for_new
from services.identity.accounts.domain import Account
from services.identity.accounts.roles import Post, in_order
from services.identity.encryption import new_secret
from services.identity.identifiers.domain import Particulars
from services.identity.staff.commands import record_change
from services.identity.transaction import Call, Transaction

MAX_NAME = 100


@dataclass(frozen=True, slots=True)
class NewMember:
    username: str
    name: str
    email: str
    post: Post


def require_new_member(form: dict[str, Any]) -> NewMember:
    """Read the form for a new member of staff: `username`, `name`, `email`, `roles`, `department`, `hall`. Raise
    `InvalidInput` if something is missing or too long.

    Other mistakes are found when the account is created.
    """
    texts = {
        name: typed.text(str(form.get(name) or "")) for name in ("username", "name", "email", "department", "hall")
    }
    roles = in_order(str(role) for role in form.get("roles") or ())
    errors = [
        Fault(pointer=f"/{name}", rule="required", value=None)
        for name in ("username", "name", "email")
        if not texts[name]
    ]
    errors += [Fault(pointer="/roles", rule="minItems", value=1)] if not roles else []
    errors += [Fault(pointer="/name", rule="maxLength", value=MAX_NAME)] if len(texts["name"]) > MAX_NAME else []
    if errors:
        raise InvalidInput(errors)
    post = Post(roles, texts["department"] or None, texts["hall"] or None)
    return NewMember(texts["username"], texts["name"], texts["email"], post)


def open_account(call: Call, new: NewMember) -> str:
    """Open an account for a new member of staff. Return a code with which they can set a password within an hour. Raise
    `UsernameTaken`, `InvalidInput`.

    Whoever has the code can use the account. So only the operator sees it, once, and hands it to the new member.
    """
    codes: list[str] = []

    def confirm(tx: Transaction, subject: str) -> None:
        record_change(tx, subject, f"added {new.post.words}")
        codes.append(begin_for_new(tx, subject))

    post = new.post
    account = Account("", new.username, new.name, roles=post.roles, department=post.department, hall=post.hall)
    account_creation.register_account(call, account, Particulars(email=new.email), new_secret(), confirm=confirm)
    return codes[0]
