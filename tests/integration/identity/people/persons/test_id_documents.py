"""People without a citizen identity number get the same account, levels and rights with the document that they have."""

from __future__ import annotations

import itertools
import secrets
from dataclasses import replace
from datetime import timedelta

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.identity.authentication.counter_presence.commands import prove_by_id_number
from services.identity.core.assurance import CHECKED, REGISTRY
from services.identity.core.identifiers import store
from services.identity.core.identifiers.domain import Particulars
from services.identity.delegation.mandates import commands as mandates
from services.identity.people.account_recovery.store import find_person
from services.identity.people.person_search.commands import find_applicants
from services.identity.people.person_search.listed_accounts import get_listed_accounts
from services.identity.people.persons import assurance_levels, personal_data_export
from services.identity.people.persons.registry_client import Outcome
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.counter import give_code, record_guardian
from tests.support.identity.registry_check import check_registry

CLERK = Actor("carla", "hall", "hall", roles=("clerk",))
OFFICER = Actor("dana", "web", roles=("officer",), department="civil-affairs")
_NUMBERS = itertools.count(secrets.randbelow(9_000_000))

# Maps each kind of document to a function that makes a new number, and the same number as the card shows it
DOCUMENT_FACTORIES = {
    "home_return_permit": lambda serial: (f"H1{serial:07}", f"h1{serial:07} 01"),
    "home_return_permit_foreigner": lambda serial: (f"MA{serial:07}", f"ma {serial:07}"),
    "taiwan_permit": lambda serial: (f"0{serial:07}", f"0{serial:07}02(B)"),
    "permanent_resident_card": lambda serial: (f"FRA31001{serial:07}", f"fra 3100 1{serial:07}"),
    "passport": lambda serial: (f"BRA F{serial:07}", f"bra/f{serial:07}"),
}


def new_document(kind):
    return DOCUMENT_FACTORIES[kind](next(_NUMBERS))


def raise_at_counter(driver, account, number, previous=None):
    clerk = replace(CLERK, subject=driver.register(roles=("clerk",)).subject)
    give_code(driver, clerk, account)
    return assurance_levels.raise_at_counter(driver.as_call(clerk), account.username, number, previous, account.name)


def person(account):
    return Actor(account.subject, "web", scopes=("cases",))


@pytest.mark.parametrize("kind", DOCUMENT_FACTORIES)
def test_whoever_has_it_confirmed_is_found_by_it_everywhere(driver, kind):
    account, (number, as_on_card) = driver.register(), new_document(kind)
    assert raise_at_counter(driver, account, as_on_card)["level"] == 3
    assert find_applicants(driver.as_call(OFFICER), number) == [account.subject]
    clerk = replace(CLERK, subject=driver.register(roles=("clerk",)).subject)
    assert prove_by_id_number(driver.as_call(clerk), as_on_card)["name"] == "T***n"
    with driver.database.transaction() as session:
        assert find_person(session, driver.vault, as_on_card).subject == account.subject, (
            "the account can be recovered with this number"
        )
        shown = assurance_levels.get_assurance(driver.tx(session, person(account)))
        data = personal_data_export.get_personal_data(driver.tx(session, person(account)))
    assert (shown["level"], shown["id_number"]) == (3, None)
    assert [each["kind"] for each in shown["documents"]] == [kind]
    assert number not in str(shown)
    assert data["identifiers"][kind]["value"] == number
    assert data["identifiers"][kind]["confirmed_at"] is not None


@pytest.mark.parametrize("kind", DOCUMENT_FACTORIES)
def test_a_confirmed_document_belongs_to_one_account(driver, kind):
    holder, other, (number, as_on_card) = driver.register(), driver.register(), new_document(kind)
    raise_at_counter(driver, holder, number)
    with pytest.raises(InvalidInput) as refused:
        raise_at_counter(driver, other, as_on_card)
    assert refused.value.faults[0]["rule"] == "unique"
    with driver.database.transaction() as session:
        assert store.find(session, driver.vault, kind, number) == holder.subject


@pytest.mark.attack("somebody presents their passport as another person's renewed passport")
def test_a_renewed_passport_replaces_the_confirmed_one(driver):
    account = driver.register()
    (old, _), (new, _), (strange, _) = (new_document("passport") for _ in range(3))
    raise_at_counter(driver, account, old)
    for previous in (None, strange):
        with pytest.raises(NotFound):
            raise_at_counter(driver, account, new, previous)
    raise_at_counter(driver, account, new, old)
    with driver.database.transaction() as session:
        assert store.find(session, driver.vault, "passport", new) == account.subject
        assert store.find(session, driver.vault, "passport", old) is None


def test_a_document_seen_by_a_clerk_replaces_an_unconfirmed_one(driver):
    account, (permit, _) = driver.register(), new_document("home_return_permit")
    with driver.database.transaction() as session:
        store.save(session, driver.vault, account.subject, Particulars(id_number=new_id_number()))
    raise_at_counter(driver, account, permit)
    with driver.database.transaction() as session:
        assert store.decrypt_particulars(session, driver.vault, account.subject).documents == [
            ("home_return_permit", permit)
        ]


class Register:
    """The population register, which always gives this answer."""

    def __init__(self, outcome):
        self.outcome, self.asked = outcome, []

    def check(self, name, number, kind):
        self.asked.append((kind, number))
        return self.outcome


@pytest.mark.parametrize(("outcome", "level"), [(Outcome.MATCH, 2), (Outcome.NOT_KEPT, 1)])
def test_the_register_confirms_a_document_of_a_kind_that_it_covers(driver, outcome, level):
    account, (number, as_on_card), register = driver.register(), new_document("taiwan_permit"), Register(outcome)
    checked = check_registry(driver.as_call(person(account)), register, as_on_card)
    assert checked == {"outcome": outcome, "level": level}
    assert register.asked == [("taiwan_permit", number)]


def test_a_guardian_and_a_ward_without_id_numbers(driver):
    guardian, (passport, _), (permit, _) = driver.register(), new_document("passport"), new_document("taiwan_permit")
    raise_at_counter(driver, guardian, passport)
    child = (driver.now - timedelta(days=3_000)).date().isoformat()

    clerk = replace(CLERK, subject=driver.register(roles=("clerk",)).subject)

    def confirm(**fields):
        return record_guardian(driver, clerk, passport, permit, "林小雨", **fields)

    for fields, missing in (({}, "/ward_birth_date"), ({"ward_birth_date": child}, "/guardian_birth_date")):
        with pytest.raises(InvalidInput) as refused:
            confirm(**fields)
        assert [(each["pointer"], each["rule"]) for each in refused.value.faults] == [(missing, "required")]
    with pytest.raises(InvalidInput) as refused:
        confirm(ward_birth_date=child, guardian_birth_date=child)
    assert refused.value.faults[0]["rule"] == "minimumAge"
    assert confirm(ward_birth_date=child, guardian_birth_date="1985年3月9日")["status"] == "waiting"
    with driver.database.transaction() as session:
        assert store.find(session, driver.vault, "taiwan_permit", permit) is not None, "the child has an account"


def test_a_mandate_reaches_who_is_named_by_a_document(driver):
    principal, agent, (permit, as_on_card) = driver.register(), driver.register(), new_document("home_return_permit")
    raise_at_counter(driver, agent, permit)
    until = f"{driver.now + timedelta(days=9):%Y-%m-%d}"
    with driver.database.transaction() as session:
        tx = driver.tx(session, person(principal))
        given = mandates.grant(tx, as_on_card, item="elderly-card", number=None, until=until)
        assert given["name"] == f"H*****{permit[-3:]}"
        mandates.accept(driver.tx(session, person(agent)), given["id"])


def test_a_departments_list_finds_only_accounts_with_its_name_at_level_3(driver):
    seen = driver.register()
    passport, _ = new_document("passport")
    raise_at_counter(driver, seen, passport)
    matched = driver.register()
    number = new_id_number()
    with driver.as_call(replace(OFFICER, roles=("officer", "editor"))).transaction() as tx:
        store.save(tx.session, driver.vault, matched.subject, Particulars(id_number=number), confirmed_at=tx.now)
        store.raise_level(tx.session, matched.subject, CHECKED, REGISTRY, None, tx.now)
        assert get_listed_accounts(tx, [[passport, seen.name], [number, matched.name]]) == {passport: seen.subject}
        assert get_listed_accounts(tx, [[passport, "Somebody Else"], [number, "Somebody Else"]]) == {passport: None}
    with pytest.raises(NotPermitted), driver.as_call(OFFICER).transaction() as tx:
        get_listed_accounts(tx, [[passport, seen.name]])
