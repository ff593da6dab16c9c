"""Fixtures for token exchange: a clerk who acts for a citizen."""

from __future__ import annotations

import pytest

from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from tests.support.factories.id_numbers import new_id_number


@pytest.fixture
def citizen(driver):
    """A citizen with a confirmed ID number. The driver has the number as `id_number`."""
    citizen = driver.register()
    number = new_id_number()
    with driver.database.transaction() as transaction:
        persons.save(transaction, driver.vault, citizen.subject, Particulars(id_number=number), driver.now)
    driver.id_number = number
    return citizen


@pytest.fixture
def clerk(driver, citizen):
    """A clerk who is signed in at the hall with the driver's browser. `driver.token` is the clerk's access token."""
    clerk = driver.register(roles=("clerk",))
    driver.sign_in(clerk, "hall")
    driver.token = driver.tokens("hall")["access_token"]
    return clerk


@pytest.fixture
def presence(driver, clerk):
    return driver.read_card(clerk, driver.id_number)["presence_token"]
