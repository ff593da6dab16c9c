"""Use cases of the company register: it proves a representative, and is asked again each night."""

from __future__ import annotations

from datetime import timedelta
from typing import Any, Final

from chassis.domain.working_days import day_of, end_of
from onehall.contracts.errors import NotPermitted, ServiceUnavailable, StepUpRequired
from onehall.contracts.identity_documents import ID_NUMBER
from services.identity.core import store as identity_store
from services.identity.core.assurance import COUNTER, IN_PERSON, REGISTRY
from services.identity.core.identifiers.store import list_confirmed_documents
from services.identity.core.rate_limits import store as limit_store
from services.identity.core.rate_limits.domain import COMPANY_CLAIM
from services.identity.core.rate_limits.limiter import enforce_rate_limit
from services.identity.core.transaction import Call, Transaction
from services.identity.delegation.companies import members, representatives, store
from services.identity.delegation.companies.announcement import announce
from services.identity.delegation.companies.domain import (
    REGISTER_DELAY,
    CompanyMember,
    Licence,
    invalid,
    require_credit_code,
)
from services.identity.delegation.mandates.domain import require_known_client
from services.identity.people.persons.assurance_levels import require_person
from services.identity.people.persons.company_registry_client import CompanyRegistry
from services.identity.people.persons.encrypted_registry_requests import (
    RegistryAccess,
    RegistryRequest,
    RoundTrip,
    encrypt_request,
    response_of,
)
from services.identity.people.persons.population_registry_checks import returned_request
from services.identity.people.persons.registry_client import Outcome

_NIGHT: Final = timedelta(hours=6)
_BATCH: Final = 50
_SILENT: Final = (Outcome.UNAVAILABLE, Outcome.LIMITED)


def claim(call: Call, access: RegistryAccess, credit_code: object, round_trip: RoundTrip) -> dict[str, Any]:
    """Make the caller a company's representative if the register names them. The first call returns the `question` for
    the register. The second brings its response, and returns the `membership`."""
    person, code = require_known_client(call.actor), require_credit_code(credit_code)
    about = {"credit_code": code, "claimant": person}
    attempts = [call.keys.limits.bucket(COMPANY_CLAIM, person)]
    if not round_trip:
        with call.transaction() as tx:
            request = _request(tx, person, about)
            # level 2 shows only that a name and a number belong together, and many people know an owner's
            if request is None or require_person(tx).assurance < IN_PERSON:
                raise StepUpRequired(IN_PERSON)
            enforce_rate_limit(tx, attempts)
        return {"question": encrypt_request(call.keys, access, request, call.now)}
    if returned_request(call, round_trip).about != about:
        raise NotPermitted("claim_company")
    response = response_of(call.keys, round_trip)
    if response["outcome"] not in (Outcome.MATCH, *_SILENT):
        raise invalid("/credit_code", "registry")
    with call.transaction() as tx:
        limit_store.refund(tx.session, attempts)
        if response["outcome"] == Outcome.MATCH:
            return {"membership": _appoint(tx, person, Licence(**response["company"]))}
    raise ServiceUnavailable("registry")


def _appoint(tx: Transaction, person: str, licence: Licence) -> str:
    store.lock(tx.session, person)
    company = store.open_company(tx.session, licence, tx.now)[0].subject
    current = _representative(tx, company)
    is_replaced = current is not None and current.person != person and _is_ahead_of_register(tx, current)
    if is_replaced and store.was_representative(tx.session, company, person):
        raise invalid("/credit_code", "registry")
    return representatives.appoint(tx, company, person, licence, REGISTRY)


def check_nightly(call: Call, registry: CompanyRegistry) -> bool:
    """Check a batch of companies, between midnight and six. Return whether to go on at once."""
    midnight = end_of(day_of(call.now) - timedelta(days=1))
    if call.now >= midnight + _NIGHT:
        return False
    for _ in range(_BATCH):
        with call.transaction() as tx:
            company = store.take_unchecked(tx.session, midnight, tx.now)
            if company is None:
                return False
            asked = _representative(tx, company.subject)
            request = _request(tx, str(asked.person), {}) if asked else None
        outcome, licence = registry.check_company(company.credit_code, request)
        if outcome in _SILENT:
            return False
        # a register that does not know the company says nothing about its representative
        if licence is not None:
            with call.transaction() as tx:
                _apply(tx, company.subject, licence, asked if request and outcome == Outcome.NO_MATCH else None)
    return True


def _apply(tx: Transaction, company: str, licence: Licence, unconfirmed: CompanyMember | None) -> None:
    store.lock(tx.session, company)
    if store.save_licence(tx.session, company, licence):
        announce(tx.session, company, tx.now)
    # a deregistered company keeps its last representative, because nobody could prove a new one
    if unconfirmed is None or licence.is_deregistered or _is_ahead_of_register(tx, unconfirmed):
        return
    # they may have been replaced while the register was asked
    if store.load(tx.session, unconfirmed.id, tx.now):
        members.remove(tx, unconfirmed)


def _is_ahead_of_register(tx: Transaction, representative: CompanyMember) -> bool:
    return representative.proof == COUNTER and tx.now < representative.offered_at + REGISTER_DELAY


def _representative(tx: Transaction, company: str) -> CompanyMember | None:
    return members.find_representative(store.list_members(tx.session, company, tx.now))


def _request(tx: Transaction, person: str, about: dict[str, str]) -> RegistryRequest | None:
    account = identity_store.get_account(tx.session, person)
    documents = list_confirmed_documents(tx.session, tx.keys.vault, person)
    if account is None or not documents:
        return None
    return RegistryRequest(account.name, *min(documents, key=lambda each: each[0] != ID_NUMBER), about)
