"""The RPC methods with which people register, have their identity checked, see and change their own data, and close
their account."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from chassis.runtime.rpc import rpc
from chassis.runtime.timer import timer
from onehall.contracts.actors import SYSTEM, Actor
from services.identity.authentication.upstreams import verifying_logins
from services.identity.core.base import IdentityBase, rpc_in_transaction, rpc_with_call
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits.domain import PASSWORD_AGAIN
from services.identity.people.access_disputes.queries import list_own
from services.identity.people.persons import (
    account_closure,
    assurance_levels,
    company_registry_checks,
    contact_change,
    contact_in_use_notices,
    contacts,
    counter_registration,
    email_bounces,
    language_preference,
    partner_applicant_accounts,
    password_change,
    personal_data_export,
    population_registry_checks,
    prefill_facts,
    registration,
    security_overview,
    sender_lookup,
    text_size_preference,
    written_authority,
)
from services.identity.people.persons.company_registry_client import company_registry
from services.identity.people.persons.encrypted_registry_requests import RegistryAccess, RoundTrip


class PersonEntrypoints(IdentityBase):
    begin_registration = rpc_in_transaction(registration.begin_registration)
    send_registration_codes = rpc_in_transaction(registration.send_codes_again)
    prove_registration = rpc_in_transaction(registration.prove_addresses)

    @rpc
    def register_person(self, secret: str, said: dict[str, str]) -> str:
        """Create the account of a person who registers, and return its user name. `said` has the details that they
        entered. With this name and the password that the person has just entered, the gateway signs them in."""
        return registration.finish_registration(self._call(), secret, said).username

    check_registration = rpc_with_call(registration.check_details)
    answer_claims = rpc_in_transaction(contact_in_use_notices.answer_claims)
    choose_language = rpc_in_transaction(language_preference.choose_language)
    choose_text_size = rpc_in_transaction(text_size_preference.choose_text_size)

    @rpc
    def get_assurance(self) -> dict[str, Any]:
        with self._transaction() as tx:
            shown = assurance_levels.get_assurance(tx) | {"logins": verifying_logins.list_labels(tx)}
        return shown | {"registry": self.settings.registry_url is not None}

    @rpc
    def check_registry(self, id_number: str | None, asked: RoundTrip, name: str | None = None) -> dict[str, Any]:
        return population_registry_checks.check_registry(self._call(), self.settings, id_number, asked, name)

    raise_assurance = rpc_with_call(assurance_levels.raise_at_counter)
    prove_presence = rpc_with_call(counter_registration.serve_card)

    @rpc
    def register_at_counter(self, id_number: str, name: str, asked: RoundTrip) -> dict[str, Any]:
        return population_registry_checks.register_at_counter(self._call(), self.settings, id_number, name, asked)

    @rpc
    def claim_company(self, credit_code: str, asked: RoundTrip) -> dict[str, Any]:
        return company_registry_checks.claim(
            self._call(), RegistryAccess.of_companies(self.settings), credit_code, asked
        )

    @timer(interval=300, ends_things=True)
    def check_companies(self) -> bool:
        if self.settings.company_registry_url is None:
            return False
        registry = company_registry(RegistryAccess.of_companies(self.settings))
        return company_registry_checks.check_nightly(replace(self._call(), actor=SYSTEM), registry)

    prove_by_authority = rpc_with_call(written_authority.prove_by_authority)
    identify_for_partner = rpc_with_call(partner_applicant_accounts.identify_for_partner)
    get_applicant_match = rpc_with_call(partner_applicant_accounts.get_applicant_match)
    get_id_number = rpc_in_transaction(personal_data_export.get_id_number)
    get_known_facts = rpc_in_transaction(prefill_facts.get_known_facts)

    @rpc
    def list_known_facts(self, actors: list[dict[str, Any]]) -> list[dict[str, Any] | None]:
        """Return what `get_known_facts` returns, for several callers at once. The gateway batches requests that come at
        the same moment."""
        with self._transaction() as tx:
            return prefill_facts.list_known_facts(tx, [Actor.from_dict(actor) for actor in actors])

    @rpc
    def get_personal_data(self) -> dict[str, Any]:
        with self._transaction() as tx:
            data = personal_data_export.get_personal_data(tx)
            return data | {"look_reports": list_own(tx, tx.actor.subject)}

    @rpc
    def close_account(self, password: str, session: str | None = None) -> None:
        call = self._call()
        with call.transaction() as tx:
            limiter.enforce_rate_limit(tx, [tx.keys.limits.bucket(PASSWORD_AGAIN, tx.actor.subject)])
        account_closure.close_account(call, password, session)

    @timer(interval=600, ends_things=True)
    def finish_erasures(self) -> bool:
        with self._transaction() as tx:
            return account_closure.finish_erasures(tx)

    get_security = rpc_in_transaction(security_overview.get_security)
    change_password = rpc_with_call(password_change.change_password)
    begin_address_change = rpc_in_transaction(contact_change.begin)
    finish_address_change = rpc_with_call(contact_change.finish)
    get_contacts = rpc_in_transaction(contacts.get_contacts)
    find_sender = rpc_in_transaction(sender_lookup.find_sender)
    mark_unreachable = rpc_in_transaction(email_bounces.mark_unreachable)
