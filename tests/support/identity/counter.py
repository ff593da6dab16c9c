"""Steps of a citizen's visit to the counter."""

from __future__ import annotations

from services.identity.core.identifiers import store
from services.identity.core.identifiers.domain import Particulars
from services.identity.people.persons import assurance_levels


def join(driver, clerk, account, number):
    return assurance_levels.raise_at_counter(driver.as_call(clerk), account.username, number)


def save_unverified_id_number(driver, account, number):
    """Save an ID number for the account that nobody has checked. This is how it is saved if people type it when they
    register."""
    with driver.database.transaction() as session:
        store.save(session, driver.vault, account.subject, Particulars(id_number=number))
