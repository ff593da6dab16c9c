"""Every rectification of a bad rating ends in one of three ways, whatever people do: with an answer and a second
question, with an upheld appeal, or because the rating was raised."""

import contextlib
import random
from dataclasses import replace

import pytest

from onehall.contracts.errors import ServiceError
from services.rating.rectifications.domain import ACTIONS, DECISIONS
from tests.support.rating.rectifications import Office

pytestmark = pytest.mark.slow

RUNS, STEPS = 25, 25


@pytest.mark.parametrize("has_reviewer", [True, False])
def test_no_path_ends_a_bad_rating_unheard(rating_database, has_reviewer):
    rng = random.Random(20260302 + has_reviewer)
    ends = set()
    for _ in range(RUNS):
        office = Office(rating_database)
        office.settings = {"reviewing_department": office.reviewing if has_reviewer else None}
        rating = office.opinion(rng.choice((1, 2)))
        opened = office.rate(rating)
        for _ in range(STEPS):
            rating = act_randomly(office, opened, rating, rng)
            ticket = office.see(office.officer, opened)
            if ticket["status"] == "closed":
                ends.add(ticket["outcome"])
                require_heard(ticket)
                break
    reviewed = {"closed", "appeal_upheld"}
    assert ends == {"satisfied", "silence", "raised"} | (reviewed if has_reviewer else set())


def act_randomly(office, opened, rating, rng):
    """Let a random person take a random action, even one that is not allowed. Return the rating, which this may have
    changed."""
    happens = rng.random()
    if happens < 0.05:
        changed = replace(rating, score=rng.randint(1, 5))
        office.rate(changed, rating)
        return changed
    if happens < 0.1:
        office.pass_days(opened, rng.choice((1, 20)))
        return rating
    actor = rng.choice((office.officer, office.supervisor, office.reviewer, office.citizen))
    seen = None
    if rng.random() < 0.7:
        # usually choose an action that the page offers, because random ones seldom change anything
        try:
            seen = office.see(actor, opened)
        except ServiceError:
            return rating
    actions = (seen and seen["actions"]) or ACTIONS
    decisions = (seen and seen.get("decisions")) or DECISIONS
    with contextlib.suppress(ServiceError):
        office.act(actor, opened, rng.choice(actions), "A text.", rng.choice(decisions))
    return rating


def require_heard(ticket):
    done = [entry["action"] for entry in ticket["history"]]
    if ticket["outcome"] == "raised":
        assert "verify" not in done
    elif ticket["outcome"] == "appeal_upheld":
        assert done[-1] == "uphold"
        assert ticket["history"][-1]["text"]
    else:
        assert done.index("answer") < done.index("settle") < len(done) - 1
        assert done[-1] in ("satisfied", "silence", "close")
