"""Lists, records and ends guardianships during a visit at a counter.

The caller is the clerk, and `visit` is the secret of the visit. Recording is stricter than the released
`confirm_guardianship`: the guardian's card was read, the ward is a minor, the names agree, and a proof is named.

Only guardians of minors are recorded here, because one clerk alone should not be able to give somebody control of an
adult's account.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Final

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.guardianships import (
    PROOFS,
    CounterGuardianships,
    GuardianshipEntry,
    GuardianshipView,
    Obstacle,
    Proof,
)
from chassis.util.timestamps import time_view
from onehall.contracts import access, identity_documents, typed
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted, SessionEnded
from onehall.contracts.events import GuardianshipEnded
from services.identity.authentication.counter_presence import enumeration_limit
from services.identity.authentication.counter_presence.domain import CLERK, ID_NUMBER, Visit, require_clerk
from services.identity.authentication.counter_presence.store import find_visit
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.audit_log.commands import record_access
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.encryption import hash_secret
from services.identity.core.identifiers import store as persons
from services.identity.core.rate_limits.domain import COUNTER_ACCOUNT, HALL_ACCOUNTS
from services.identity.core.rate_limits.limiter import enforce_rate_limit
from services.identity.core.transaction import Call, Transaction
from services.identity.delegation.mandates import domain, guardianships, store
from services.identity.delegation.mandates.domain import Mandate

_NOT_A_MINOR: Final = Fault(pointer="/ward_id_number", rule="maximumAge", value=domain.MAJORITY - 1)


@dataclass(frozen=True, slots=True)
class _Child:
    document: tuple[str, str]
    name: str
    born: date
    proof: Proof


def list_guardianships(tx: Transaction, visit: str) -> CounterGuardianships:
    """Return the wards of the person who is being served, and their guardians. Of an adult's guardians, only the one
    at the counter is listed, because an adult ward must not have the guardianship ended alone."""
    served = _require_visit(tx, visit)
    listed = CounterGuardianships(wards=[], guardians=[], obstacle=_find_obstacle(served))
    if listed["obstacle"]:
        return listed
    is_minor = _is_minor(tx, served.subject)
    for named in store.list_guardianships(tx.session, served.subject, tx.now):
        if named.mandate.agent == served.subject:
            listed["wards"].append(_view(named.mandate, named.principal))
        elif is_minor or named.mandate.proof or named.mandate.id == served.guardianship:
            listed["guardians"].append(_view(named.mandate, named.agent or ""))
    return listed


def record_guardianship(call: Call, visit: str, entry: GuardianshipEntry) -> None:
    """Record the person at the counter as a child's guardian, until the child comes of age. A child without an account
    gets one. Raise `InvalidInput`, `TooManyAttempts`, or the errors of `require_guardian`."""
    with call.transaction() as tx:
        guardian = require_guardian(tx, visit)
        child = _read_child(tx, entry)
        _require_adult(tx, guardian, entry["guardian_birth_date"])
        enumeration_limit.count_unknown(tx)
        ward = persons.find(tx.session, tx.keys.vault, *child.document) or _open_account(tx, child)
        store.lock_account(tx.session, ward)
        error = _match_account(tx, ward, guardian, child)
        if error is None:
            enumeration_limit.refund_unknown(tx)
            _save(tx, ward, guardian, child)
            return
        record_access(tx, DataAccess.by(tx.actor, ward, access.LOOK_UP, role=CLERK, purpose=access.COUNTER))
    # raise the error after the transaction, because the count and the entry in the access log must be saved
    raise InvalidInput([error])


def end_guardianship(tx: Transaction, visit: str, guardianship: str) -> None:
    """End a guardianship that `list_guardianships` returns, and notify the ward and all guardians. The ward's visit is
    enough, because a false guardian does not come back. Raise `NotFound`, or `NotPermitted` for the clerk's ward."""
    mandate = store.load(tx.session, guardianship)
    if mandate is not None:
        store.lock_account(tx.session, mandate.principal)
    listed = list_guardianships(tx, visit)
    if mandate is None or mandate.id not in [view["id"] for view in listed["wards"] + listed["guardians"]]:
        raise NotFound("mandate")
    family = _list_family(tx, mandate.principal)
    if tx.actor.subject in family:
        raise NotPermitted("end_guardianship")
    store.end(tx.session, mandate.id, CLERK, tx.now)
    guardianships.log_change(tx, mandate.principal, "guardianship-ended")
    for account in family:
        guardianships.publish(tx, GuardianshipEnded(account))


def require_guardian(tx: Transaction, visit: str) -> str:
    """Return the person whose own card the clerk has read for this visit. Raise `SessionEnded` or `NotPermitted`."""
    served = _require_visit(tx, visit)
    if served.guardianship or _find_obstacle(served):
        raise NotPermitted("guardianships")
    return served.subject


def _require_visit(tx: Transaction, visit: str) -> Visit:
    require_clerk(tx.actor)
    served = find_visit(tx.session, hash_secret(visit), tx.actor.subject, tx.now)
    if served is None:
        raise SessionEnded
    if served.guardianship and store.load_guardianship(tx.session, served.guardianship, tx.now) is None:
        raise SessionEnded
    return served


def _find_obstacle(served: Visit) -> Obstacle | None:
    is_own_card = ID_NUMBER in served.checks and served.membership is None
    # a ward's visit has begun with the guardian's card
    return None if is_own_card or served.guardianship else "card-not-read"


def _read_child(tx: Transaction, entry: GuardianshipEntry) -> _Child:
    errors: list[Fault] = []
    person = guardianships.identify("ward", entry["ward_id_number"], entry["ward_birth_date"], errors)
    if person and person.born > domain.local_day(tx.now):
        errors.append(Fault(pointer="/ward_birth_date", rule="formatMaximum", value=str(domain.local_day(tx.now))))
    elif person and domain.is_adult(person.born, tx.now):
        errors.append(_NOT_A_MINOR)
    name = guardianships.read_ward_name(entry["ward_name"], errors)
    proof = next((proof for proof in PROOFS if proof == entry["proof"]), None)
    if proof is None:
        errors.append(Fault(pointer="/proof", rule="required", value=True))
    if errors or person is None or name is None or proof is None:
        raise InvalidInput(errors)
    return _Child(person.document, name, person.born, proof)


def _require_adult(tx: Transaction, guardian: str, entered_birth_date: str) -> None:
    born = _find_birth_date(tx, guardian)
    if born is None:
        day = typed.day(entered_birth_date)
        if day is None:
            raise InvalidInput([Fault(pointer="/guardian_birth_date", rule="required", value="date")])
        born = date.fromisoformat(day)
    if not domain.is_adult(born, tx.now):
        raise InvalidInput([Fault(pointer="/guardian_birth_date", rule="minimumAge", value=domain.MAJORITY)])


def _is_minor(tx: Transaction, account: str) -> bool:
    born = _find_birth_date(tx, account)
    return born is not None and not domain.is_adult(born, tx.now)


def _find_birth_date(tx: Transaction, account: str) -> date | None:
    for document in persons.list_confirmed_documents(tx.session, tx.keys.vault, account):
        if born := identity_documents.birth_date(*document):
            return born
    return None


def _open_account(tx: Transaction, child: _Child) -> str:
    buckets = [tx.keys.limits.bucket(COUNTER_ACCOUNT, tx.actor.subject)]
    if tx.actor.counter is not None:
        buckets.append(tx.keys.limits.bucket(HALL_ACCOUNTS, tx.actor.counter))
    enforce_rate_limit(tx, buckets)
    return guardianships.find_or_open_ward(tx, child.document, child.name)


def _match_account(tx: Transaction, ward: str, guardian: str, child: _Child) -> Fault | None:
    """Return why the account cannot be this child's. A name that an undone entry has left behind is corrected."""
    account = identity_store.get_account(tx.session, ward)
    if account is None:
        return Fault(pointer="/ward_id_number", rule="locked", value=None)
    if ward == guardian or tx.actor.subject in _list_family(tx, ward):
        return Fault(pointer="/ward_id_number", rule="not", value="own")
    # otherwise an adult's passport and a false day of birth would open their account
    if _find_birth_date(tx, ward) not in (None, child.born):
        return Fault(pointer="/ward_birth_date", rule="same", value="id_number")
    if not is_same_name(account.name, child.name):
        if not _is_left_by_undone_entry(tx, account, guardian):
            return Fault(pointer="/ward_name", rule="same", value="id_number")
        identity_store.set_name(tx.session, ward, child.name)
        guardianships.log_change(tx, ward, "ward-renamed")
    return None


def _is_left_by_undone_entry(tx: Transaction, account: Account, guardian: str) -> bool:
    """Return whether the account was opened for this guardian's ward, and nobody else has ever had access to it."""
    if not account.username.startswith(guardianships.WARD_PREFIX):
        return False
    if identity_store.get_hash(tx.session, account.subject) is not None:
        return False
    history = [named.mandate for named in store.list_of(tx.session, account.subject)]
    return bool(history) and all(mandate.agent == guardian and mandate.ended_at for mandate in history)


def _save(tx: Transaction, ward: str, guardian: str, child: _Child) -> None:
    """A form that is sent twice is saved once."""
    ends_at = domain.majority(child.born)
    for named in store.list_guardianships(tx.session, ward, tx.now):
        if (named.mandate.agent, named.mandate.ends_at, named.mandate.proof) == (guardian, ends_at, child.proof):
            return
    guardianships.add_guardian(tx, ward, guardian, ends_at, child.proof)


def _list_family(tx: Transaction, ward: str) -> list[str]:
    return [ward, *store.list_guardians(tx.session, ward, tx.now)]


def _view(mandate: Mandate, name: str) -> GuardianshipView:
    return GuardianshipView(
        id=mandate.id,
        name=name,
        proof=mandate.proof,
        created_at=time_view(mandate.created_at),
        ends_at=time_view(mandate.ends_at),
    )
