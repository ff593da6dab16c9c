"""Steps of a citizen's visit to the counter."""

from __future__ import annotations

from services.identity.authentication.counter_presence.commands import make_proof, prove_by_id_number
from services.identity.authentication.counter_presence.domain import CODE
from services.identity.core.identifiers import store
from services.identity.core.identifiers.domain import Particulars
from services.identity.delegation.mandates.counter_guardianships import record_guardianship_by_card
from services.identity.people.persons import assurance_levels


def give_code(driver, clerk, account):
    """Save what a right code from the account's phone proves."""
    with driver.database.transaction() as session:
        make_proof(driver.tx(session, clerk), account.subject, account.name, CODE)


def join(driver, clerk, account, number):
    give_code(driver, clerk, account)
    return show_card(driver, clerk, account, number)


def show_card(driver, clerk, account, number):
    return assurance_levels.raise_at_counter(driver.as_call(clerk), account.username, number, None, account.name)


def save_unverified_id_number(driver, account, number):
    """Save an ID number for the account that nobody has checked. This is how it is saved if people type it when they
    register."""
    with driver.database.transaction() as session:
        store.save(session, driver.vault, account.subject, Particulars(id_number=number))


def record_guardian(driver, clerk, guardian_number, ward_number, ward_name, **entered):
    """Read the guardian's card and record the guardianship, as a counter's own software does."""
    prove_by_id_number(driver.as_call(clerk), guardian_number)
    entry = {"ward_id_number": ward_number, "ward_name": ward_name, "proof": "court-decision"}
    entry |= {"ward_birth_date": "", "guardian_birth_date": "", "until": ""}
    return record_guardianship_by_card(driver.as_call(clerk), guardian_number, entry | entered)
