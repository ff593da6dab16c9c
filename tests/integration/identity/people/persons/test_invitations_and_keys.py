"""Invitations of every kind still work when the key with which they were made is gone."""

import base64
import os
import uuid

import pytest

from onehall.contracts.actors import Actor
from services.identity.authentication.security_notices import store as notices
from services.identity.authentication.security_notices.key_rotation import rotate_codes
from services.identity.core.identifiers import store as identifiers
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.key_derivation import Keys
from services.identity.delegation.companies import members
from services.identity.delegation.mandate_requests import commands as requests
from services.identity.people.persons.key_rotation import reencrypt
from services.identity.people.staff import invitations
from tests.support.identity.companies import new_owner, new_person
from tests.support.identity.oauth_driver import COOKIE_KEY


@pytest.fixture
def rotate(driver):
    """A function that rotates the key, and returns the new one alone."""
    used = [COOKIE_KEY]

    def rotate(key=None):
        key = key or base64.urlsafe_b64encode(os.urandom(32)).decode()
        both = Keys(key, used[-1])
        reencrypt(driver.database, both.vault)
        rotate_codes(driver.database, both.notices)
        assert rotate_codes(driver.database, both.notices) == 0
        used.append(key)
        return Keys(key)

    yield rotate
    # Other tests use this database with the first key.
    rotate(COOKIE_KEY)


@pytest.mark.parametrize("registers", ["before", "after"])
def test_people_without_an_account_find_their_invitations(driver, rotate, registers):
    owner = new_owner(driver)
    invited = new_person(driver)
    phone = f"+86137{uuid.uuid4().int % 10**8:08}"
    membership = owner.invite(phone)
    request = owner.do(requests.ask, phone, "elderly-card", "en")
    keys = rotate() if registers == "after" else driver.keys
    with driver.database.transaction() as session:
        identifiers.save(session, keys.vault, invited.account.subject, Particulars(phone=phone), driver.now)
    if registers == "before":
        keys = rotate()
    with driver.database.transaction() as session:
        tx = driver.tx(session, invited.actor, keys=keys)
        members.accept(tx, membership)
        assert requests.agree(tx, request)
    assert [row["id"] for row in invited.memberships()] == [membership]


def test_the_code_on_a_slip_for_staff_survives_two_rotations(driver, rotate):
    subject = driver.register(roles=("clerk",)).subject
    with driver.database.transaction() as session:
        code = invitations.invite(driver.tx(session, Actor("operator", "web")), [subject], send=False)[subject]
    for _ in range(2):
        keys = rotate().notices
        with driver.database.transaction() as session:
            notice = notices.find(session, keys.hashes(code), driver.now)
        assert notice.subject == subject
        assert keys.recompute(notice.id, notice.code_hash, notice.sealed_code) == code, "it can be printed again"
