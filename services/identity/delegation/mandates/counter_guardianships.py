"""Lists, records and ends the guardianships of a person who is at the counter.

The caller is the clerk, who has read that person's card: on a page for the visit with the secret `visit`, and in the
API for a proof of presence.

One clerk alone must not give somebody control of an adult's account. So unless the ward is certainly a child, the
record waits for a second clerk (`waiting_guardianships`).
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date, datetime

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.guardianships import (
    PROOFS,
    PROOFS_FOR_ADULTS,
    CounterGuardianships,
    GuardianshipEntry,
    GuardianshipView,
    Obstacle,
    Proof,
    RecordedGuardianship,
)
from chassis.util.timestamps import time_view
from onehall.contracts import access, typed
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted, SessionEnded
from services.identity.authentication.counter_presence import enumeration_limit
from services.identity.authentication.counter_presence.domain import CLERK, ID_NUMBER, Visit, require_clerk
from services.identity.authentication.counter_presence.store import find_visit, has_shown_card
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.audit_log.commands import record_access
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.encryption import hash_secret
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import require_document
from services.identity.core.rate_limits.domain import COUNTER_ACCOUNT, HALL_ACCOUNTS
from services.identity.core.rate_limits.limiter import enforce_rate_limit
from services.identity.core.transaction import Call, Transaction
from services.identity.delegation.mandates import domain, guardianships, store
from services.identity.delegation.mandates.domain import Mandate


@dataclass(frozen=True, slots=True)
class _Ward:
    document: tuple[str, str]
    name: str
    born: date
    proof: Proof
    ends_at: datetime


def list_guardianships(tx: Transaction, visit: str) -> CounterGuardianships:
    """Return the wards of the person who is being served, and their guardians."""
    served = _require_visit(tx, visit)
    listed = CounterGuardianships(wards=[], guardians=[], obstacle=_find_obstacle(served))
    if listed["obstacle"]:
        return listed
    for named in store.list_guardianships(tx.session, served.subject, tx.now):
        if named.mandate.agent == served.subject:
            listed["wards"].append(_view(named.mandate, named.principal))
        else:
            listed["guardians"].append(_view(named.mandate, named.agent or ""))
    return listed


def record_guardianship(call: Call, visit: str, entry: GuardianshipEntry) -> RecordedGuardianship:
    """Record the person of this visit as a guardian. Raise the errors of `require_guardian` and `_record`."""
    with call.transaction() as tx:
        guardian = require_guardian(tx, visit)
    return _record(call, guardian, entry)


def record_guardianship_by_card(call: Call, guardian_number: str, entry: GuardianshipEntry) -> RecordedGuardianship:
    """Record a person as a guardian, whose card the clerk has just read. The error for any other number does not show
    whether it has an account."""
    require_clerk(call.actor)
    document = require_document(guardian_number, "/guardian_id_number")
    with call.transaction() as tx:
        guardian = persons.find(tx.session, tx.keys.vault, *document)
        if guardian is None or not has_shown_card(tx.session, tx.actor.subject, guardian, tx.now):
            raise InvalidInput([Fault(pointer="/guardian_id_number", rule="presence", value=None)])
    return _record(call, guardian, entry)


def _record(call: Call, guardian: str, entry: GuardianshipEntry) -> RecordedGuardianship:
    """A ward without an account gets one. Raise `InvalidInput` or `TooManyAttempts`."""
    with call.transaction() as tx:
        ward = _read_ward(tx, entry)
        _require_adult(tx, guardian, entry["guardian_birth_date"])
        enumeration_limit.count_unknown(tx)
        account = persons.find(tx.session, tx.keys.vault, *ward.document) or _open_account(tx, ward)
        store.lock_account(tx.session, account)
        error = _match_account(tx, account, guardian, ward)
        if error is None:
            enumeration_limit.refund_unknown(tx)
            mandate = _find_same(tx, account, guardian, ward)
            if mandate is None:
                mandate = guardianships.add_guardian(tx, account, guardian, ward.ends_at, ward.proof)
                mandate = _begin(tx, mandate, ward)
            return RecordedGuardianship(
                id=mandate.id, status=mandate.status(tx.now), ends_at=time_view(mandate.ends_at)
            )
        record_access(tx, DataAccess.by(tx.actor, account, access.LOOK_UP, role=CLERK, purpose=access.COUNTER))
    # raise the error after the transaction, because the count and the entry in the access log must be saved
    raise InvalidInput([error])


def end_guardianship(tx: Transaction, visit: str, guardianship: str) -> None:
    """End a guardianship that `list_guardianships` returns. The ward's visit is enough, because a false guardian does
    not come back. Raise `NotFound`, or `NotPermitted` for the clerk's ward."""
    listed = list_guardianships(tx, visit)
    if guardianship not in [view["id"] for view in listed["wards"] + listed["guardians"]]:
        raise NotFound("mandate")
    guardianships.end_as_clerk(tx, guardianships.lock(tx, guardianship))


def end_guardianship_without_visit(tx: Transaction, guardianship: str) -> None:
    """End a guardianship that waits for a second clerk, or one whose ward or guardian has just shown their card. Raise
    `NotFound` for any other, or `NotPermitted`."""
    require_clerk(tx.actor)
    mandate = guardianships.lock(tx, guardianship)
    people = (mandate.principal, str(mandate.agent))
    is_present = any(has_shown_card(tx.session, tx.actor.subject, person, tx.now) for person in people)
    if not (mandate.is_waiting(tx.now) or is_present):
        raise NotFound("mandate")
    guardianships.end_as_clerk(tx, mandate)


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


def _read_ward(tx: Transaction, entry: GuardianshipEntry) -> _Ward:
    errors: list[Fault] = []
    person = guardianships.identify("ward", entry["ward_id_number"], entry["ward_birth_date"], errors)
    if person and person.born > domain.local_day(tx.now):
        errors.append(Fault(pointer="/ward_birth_date", rule="formatMaximum", value=str(domain.local_day(tx.now))))
    name = guardianships.read_ward_name(entry["ward_name"], errors)
    allowed = PROOFS
    if person and domain.is_adult(person.born, tx.now):
        allowed = PROOFS_FOR_ADULTS
        if not entry["until"]:
            errors.append(Fault(pointer="/until", rule="required", value=True))
    proof = guardianships.read_proof(entry["proof"], allowed, errors)
    if errors or person is None or name is None or proof is None:
        raise InvalidInput(errors)
    return _Ward(person.document, name, person.born, proof, _find_end(person.born, entry["until"], tx.now))


def _find_end(born: date, until: str, now: datetime) -> datetime:
    """The guardianship of a child never outlasts the childhood, because only one clerk has checked it."""
    if domain.is_adult(born, now):
        return domain.end_of(until, now)
    if until:
        return min(domain.majority(born), domain.end_of(until, now))
    return domain.majority(born)


def _require_adult(tx: Transaction, guardian: str, entered_birth_date: str) -> None:
    born = guardianships.find_birth_date(tx, guardian)
    if born is None:
        day = typed.day(entered_birth_date)
        if day is None:
            raise InvalidInput([Fault(pointer="/guardian_birth_date", rule="required", value="date")])
        born = date.fromisoformat(day)
    if not domain.is_adult(born, tx.now):
        raise InvalidInput([Fault(pointer="/guardian_birth_date", rule="minimumAge", value=domain.MAJORITY)])


def _open_account(tx: Transaction, ward: _Ward) -> str:
    buckets = [tx.keys.limits.bucket(COUNTER_ACCOUNT, tx.actor.subject)]
    if tx.actor.counter is not None:
        buckets.append(tx.keys.limits.bucket(HALL_ACCOUNTS, tx.actor.counter))
    enforce_rate_limit(tx, buckets)
    return guardianships.find_or_open_ward(tx, ward.document, ward.name)


def _match_account(tx: Transaction, subject: str, guardian: str, ward: _Ward) -> Fault | None:
    """Return why the account cannot be this ward's. A name that an undone entry has left behind is corrected."""
    account = identity_store.get_account(tx.session, subject)
    if account is None:
        return Fault(pointer="/ward_id_number", rule="locked", value=None)
    if subject == guardian or tx.actor.subject in guardianships.list_family(tx, subject):
        return Fault(pointer="/ward_id_number", rule="not", value="own")
    # otherwise an adult's passport and a false day of birth would open their account
    if guardianships.find_birth_date(tx, subject) not in (None, ward.born):
        return Fault(pointer="/ward_birth_date", rule="same", value="id_number")
    if not is_same_name(account.name, ward.name):
        if not _is_left_by_undone_entry(tx, account, guardian):
            return Fault(pointer="/ward_name", rule="same", value="id_number")
        identity_store.set_name(tx.session, subject, ward.name)
        guardianships.log_change(tx, subject, "ward-renamed")
    return None


def _is_left_by_undone_entry(tx: Transaction, account: Account, guardian: str) -> bool:
    """Return whether the account was opened for this guardian's ward, and nobody else has ever had access to it."""
    if not guardianships.is_opened_for_ward(tx, account):
        return False
    history = [named.mandate for named in store.list_of(tx.session, account.subject)]
    return bool(history) and all(mandate.agent == guardian and mandate.ended_at for mandate in history)


def _find_same(tx: Transaction, account: str, guardian: str, ward: _Ward) -> Mandate | None:
    """A form that is sent twice is saved once."""
    for mandate in guardianships.list_of_ward(tx, account):
        if (mandate.agent, mandate.ends_at, mandate.proof) == (guardian, ward.ends_at, ward.proof):
            return mandate
    return None


def _begin(tx: Transaction, mandate: Mandate, ward: _Ward) -> Mandate:
    """Put a child's guardianship in force, and let any other wait. A day of birth that the clerk has only typed does
    not count, even for a new account: an adult with that passport would get the account later."""
    is_age_known = guardianships.find_birth_date(tx, mandate.principal) is not None
    if is_age_known and not domain.is_adult(ward.born, tx.now):
        guardianships.put_in_force(tx, mandate)
        return replace(mandate, accepted_at=tx.now)
    guardianships.announce_waiting(tx, mandate)
    guardianships.ask_second_clerks(tx, mandate)
    return mandate


def _view(mandate: Mandate, name: str) -> GuardianshipView:
    return GuardianshipView(
        id=mandate.id,
        name=name,
        proof=mandate.proof,
        created_at=time_view(mandate.created_at),
        ends_at=time_view(mandate.ends_at),
        is_waiting=mandate.accepted_at is None,
    )
