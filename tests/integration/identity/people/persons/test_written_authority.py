"""Somebody brings the written authority of another person to a counter. The clerk then acts for this person, whom
nobody has seen."""

from __future__ import annotations

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted, SessionEnded
from services.identity.authentication.counter_presence.store import is_served
from services.identity.core.audit_log.queries import list_entries
from services.identity.delegation.postal_addresses.domain import require_owner_or_clerk
from services.identity.oauth.web_sessions import counter_visits
from services.identity.people.persons import counter_registration
from services.identity.people.persons.prefill_facts import get_known_facts
from services.identity.people.persons.written_authority import prove_by_authority
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.oauth_driver import claims_of
from tests.support.identity.token_exchange import citizen, clerk, presence  # noqa: F401 (fixtures)

NAME = "陈秀英"


class Counter:
    """A clerk who serves the messenger. `visit` is the messenger's visit."""

    def __init__(self, driver, clerk, presence):  # noqa: F811
        self.driver = driver
        self.clerk = Actor(clerk.subject, "hall", "hall", roles=("clerk",))
        self.visit = self.open(presence)

    def open(self, proof):
        with self.driver.database.transaction() as session:
            return counter_visits.open_visit(self.driver.provider(session), self.driver.token, proof)

    def prove(self, number, name=NAME, visit=None):
        return prove_by_authority(self.driver.as_call(self.clerk), number, name, visit or self.visit)

    def act_for(self, number):
        """Return the visit of the absent applicant, and the claims of its token."""
        visit = self.open(self.prove(number)["presence_token"])
        with self.driver.database.transaction() as session:
            shown = counter_visits.get_visit(self.driver.provider(session), visit)
        return visit, claims_of(shown["access_token"])


@pytest.fixture
def counter(driver, clerk, presence):  # noqa: F811
    return Counter(driver, clerk, presence)


def actor_of(claims):
    return Actor(claims["sub"], "hall", "hall", act=claims["act"]["sub"], acr=int(claims["acr"]))


def test_nobody_has_seen_the_applicant_so_the_level_is_lower(driver, counter, citizen):  # noqa: F811
    number = new_id_number()
    _, claims = counter.act_for(number)
    assert (claims["acr"], claims["checks"]) == ("2", ["authority"])
    applicant = actor_of(claims)
    assert applicant.is_absent
    with driver.database.transaction() as session:
        tx = driver.tx(session, applicant)
        assert get_known_facts(tx)["documents"] == [["id_number", number]]
        assert get_known_facts(tx)["verification"] is None
        assert not is_served(session, counter.clerk.subject, applicant.subject, driver.now), "no recovery for them"
        log = list_entries(
            driver.tx(session, Actor(applicant.subject, "web")), None, number=None, cursor=None, limit=None
        )
    assert "opened-by-authority" in [each["detail"] for each in log["items"]]
    assert citizen.name in [each["name"] for each in log["items"]], "the log names whoever came"
    with pytest.raises(NotPermitted):
        require_owner_or_clerk(applicant)


def test_who_comes_later_gets_the_same_account_and_is_seen_then(driver, counter):
    number = new_id_number()
    _, claims = counter.act_for(number)
    assert counter.act_for(number)[1]["sub"] == claims["sub"]
    proof = counter_registration.register_at_counter(driver.as_call(counter.clerk), number, NAME)
    with driver.database.transaction() as session:
        provider = driver.provider(session)
        visit = counter_visits.open_visit(provider, driver.token, proof["presence_token"])
        seen = claims_of(counter_visits.get_visit(provider, visit)["access_token"])
    assert (seen["sub"], seen["acr"], seen["checks"]) == (claims["sub"], "3", ["id-number", "counter"])


def test_an_authority_needs_somebody_who_came_and_the_right_name(driver, counter, citizen):  # noqa: F811
    number = new_id_number()
    absent, _ = counter.act_for(number)
    for visit in ("x", absent):
        with pytest.raises(SessionEnded):
            counter.prove(new_id_number(), visit=visit)
    other = driver.register()
    counter_registration.register_at_counter(driver.as_call(counter.clerk), known := new_id_number(), "李四光")
    for wrong, name in ((known, NAME), (driver.id_number, citizen.name)):
        with pytest.raises(InvalidInput):
            counter.prove(wrong, name)
    with pytest.raises(NotPermitted):
        prove_by_authority(driver.as_call(Actor(other.subject, "web")), number, NAME, counter.visit)
