"""Each part of a bundle follows the signing rule of its own office."""

import pytest

from onehall.contracts.errors import SIGNATURE, NotPermitted
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.joint import CARD, INSURANCE, OFFICERS, REGISTRATION, Birth
from tests.support.cases.proposals import colleague, propose, sign
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401


def test_a_dependent_part_begins_at_the_signature_and_other_offices_decide_alone(cases_database):
    officer = OFFICERS["civil-affairs"]
    signer = colleague(officer, "head")
    set_rule(cases_database, signers=[signer])
    birth = Birth(cases_database)
    birth.file()
    birth.decide(INSURANCE)
    with pytest.raises(NotPermitted) as refused:
        birth.decide(REGISTRATION)
    assert SIGNATURE in refused.value.args

    number = birth.parts()[REGISTRATION]["number"]
    proposal = propose(birth.given(supplies=EVERYTHING), number, "approve", officer)
    assert birth.states() == {REGISTRATION: "accepted", INSURANCE: "approved", CARD: "waiting"}
    assert sign(birth, number, proposal, signer)["outcome"] == "signed"
    assert birth.states() == {REGISTRATION: "approved", INSURANCE: "approved", CARD: "submitted"}
    birth.decide(CARD)
    assert not birth.read()["is_open"]
