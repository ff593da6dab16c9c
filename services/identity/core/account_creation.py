"""Creates accounts: for people who register, for new members of staff, and for the demo.

The hash of a password is calculated before the transaction, because it takes 25 ms. So no database connection waits for
it.
"""

from __future__ import annotations

import uuid
from collections.abc import Callable, Sequence
from dataclasses import replace

from chassis.db.database import Session
from chassis.messaging import outbox
from onehall.contracts import typed
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import Fault, InvalidInput, UsernameTaken
from onehall.contracts.events import AccountRegistered, StaffAppointed
from services.identity.core import password_hashing, password_rules, store
from services.identity.core.accounts.domain import Account, normalize_username, require_valid_account
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars, normalize_all
from services.identity.core.identifiers.lookup import username_errors
from services.identity.core.transaction import Call, Transaction


def register_account(
    call: Call,
    account: Account,
    particulars: Particulars,
    password: str,
    *,
    confirm: Callable[[Transaction, str], None] | None = None,
    errors: Sequence[Fault] = (),
) -> Account:
    """Create an account and return it with its new permanent id. The `subject` in `account` is ignored. Raise
    `UsernameTaken` or `InvalidInput`.

    `particulars` are the person's ID number, phone number and email address. They are saved as not confirmed. `confirm`
    is called with the new id in the same transaction. It can mark them as confirmed, or raise an error so that no
    account is created. `errors` is what the caller has found to be wrong already (`validate_account`).
    """
    account, particulars = validate_account(call, account, particulars, password, errors)
    account = replace(account, subject=str(uuid.uuid4()))
    password_hash = call.offload(password_hashing.hash_password, password)
    with call.transaction() as tx:
        require_own_name(tx.session, account.department, None)
        if not store.add_account(tx.session, account, password_hash, tx.now):
            raise UsernameTaken(account.username)
        persons.save(tx.session, tx.keys.vault, account.subject, particulars)
        if confirm is not None:
            confirm(tx, account.subject)
        outbox.add(tx.session, AccountRegistered(account.subject), sequence=1, actor=SYSTEM)
        if "officer" in account.roles and account.department:
            # `cases` must know that a department has an officer before they first sign in
            post = StaffAppointed(
                notice=str(uuid.uuid4()),
                account=account.subject,
                roles=" ".join(account.roles),
                department=account.department,
                hall=account.hall or "-",
            )
            outbox.add_alone(tx.session, [post], SYSTEM)
    return account


def validate_account(
    call: Call, account: Account, particulars: Particulars, password: str, errors: Sequence[Fault] = ()
) -> tuple[Account, Particulars]:
    """Return the account and the particulars in the spelling in which they are stored. Raise `InvalidInput` with
    everything that is wrong with them and the password, and with the `errors` that the caller has found, so that people
    can correct all of it at once."""
    username, name = normalize_username(account.username) or "", typed.text(account.name)
    account = replace(account, username=username, name=name)
    particulars, all_errors = normalize_all(particulars)
    all_errors = [*errors, *all_errors, *username_errors(username, particulars)]
    own = (username, name, *(value for _, value in particulars.items()))
    try:
        call.offload(password_rules.require_acceptable, password, own)
    except InvalidInput as error:
        all_errors += error.faults
    require_valid_account(account, all_errors)
    return account, particulars


def require_own_name(session: Session, department: str | None, organisation: str | None) -> None:
    """Raise `InvalidInput` if the name of a department is already that of an organisation, or the reverse. Their queues
    at the message broker would have the same names."""
    if department is None and organisation is None:
        return
    store.lock_owners(session)
    if department is not None and store.is_organisation(session, department):
        raise InvalidInput([Fault(pointer="/department", rule="not", value=f"organisation {department}")])
    if organisation is not None and store.is_department(session, organisation):
        raise InvalidInput([Fault(pointer="/organisation", rule="not", value=f"department {organisation}")])
