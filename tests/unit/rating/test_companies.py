"""Members speak for their company. Clerks and a person's agents speak for nobody."""

from dataclasses import replace

import pytest

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.authorization import Target
from onehall.contracts.errors import NotPermitted
from services.rating.domain import may_see
from services.rating.encounters.domain import require_rater
from services.rating.messages.domain import require_writer

MEMBER = Actor("company:1", "web", act="a")


def rate(actor):
    return require_rater({"is_by_code": False, "applicant": actor.subject}, actor)


def test_a_member_rates_and_writes_as_the_company():
    assert rate(MEMBER) == require_writer(MEMBER) == "company:1"
    assert may_see(MEMBER, "tax", "511602", Target("company:1", "food"))
    assert not may_see(MEMBER, "tax", "511602", Target("company:2", "food"))


@pytest.mark.parametrize("act", [rate, require_writer])
@pytest.mark.parametrize("actor", [replace(MEMBER, channel="hall"), replace(MEMBER, subject="person")])
def test_clerks_and_agents_do_not(act, actor):
    with pytest.raises(NotPermitted):
        act(actor)


def test_a_handler_of_named_services_rates_but_has_no_messages():
    handler = replace(MEMBER, mandate=Mandate(items=("food",)))
    assert rate(handler) == "company:1"
    with pytest.raises(NotPermitted):
        require_writer(handler)
