import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.authorization import Target
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.rating import domain
from services.rating.encounters.domain import require_encounter, require_rater

ALICE = Actor(subject="alice", client="web")


def create_case(**fields):
    return {
        "number": "202603020000000018",
        "item": "elderly-card",
        "item_name": {"en": "Elderly concession card"},
        "department": "civil-affairs",
        "region": "511602",
        "kind": "public-service",
        "applicant": "alice",
        "is_by_code": False,
    } | fields


def test_rated_case_has_the_fields_that_a_rating_stores():
    assert domain.RatedCase.from_view(create_case(), "ageing") == domain.RatedCase(
        "202603020000000018", "elderly-card", "civil-affairs", "511602", "public-service", "alice", "ageing"
    )


@pytest.mark.parametrize("actor", [Actor(subject="bob", client="web"), Actor(subject="", client="")])
def test_only_the_applicant_rates(actor):
    with pytest.raises(NotFound):
        require_rater(create_case(), actor)


def test_nobody_rates_for_the_applicant():
    with pytest.raises(NotPermitted):
        require_rater(create_case(), Actor("alice", "hall", "hall", act="clerk-1"))


def test_a_case_without_an_applicant_is_nobodys():
    with pytest.raises(NotFound):
        require_rater(create_case(applicant=""), Actor(subject="", client=""))


def test_only_a_closed_case_has_a_closing_to_rate():
    submitted = {"sequence": 1, "event": "case.submitted", "at": "2026-03-02T01:30Z", "channel": "web", "hall": None}
    with pytest.raises(NotFound):
        require_encounter(create_case(encounters=[submitted]), None)


@pytest.mark.parametrize("score", [1, 2, 3, 4, 5])
def test_valid_score_is_accepted(score):
    assert domain.require_score(score) == score


@pytest.mark.parametrize("score", [0, 6, -1, True, 5.0, "5", None, [5]], ids=repr)
def test_invalid_score_is_rejected(score):
    with pytest.raises(InvalidInput) as refusal:
        domain.require_score(score)
    assert refusal.value.faults[0]["pointer"] == "/score"


@pytest.mark.parametrize(
    ("comment", "stored"), [(None, None), (" \n", None), (" 很好 ", "很好"), ("x" * 1000, "x" * 1000)]
)
def test_valid_comment_is_trimmed(comment, stored):
    assert domain.require_comment(comment) == stored


@pytest.mark.parametrize("comment", ["x" * 1001, 5, "a\0", "\ud800"], ids=["long", "number", "NUL", "surrogate"])
def test_invalid_comment_is_rejected(comment):
    with pytest.raises(InvalidInput) as refusal:
        domain.require_comment(comment)
    assert refusal.value.faults[0]["pointer"] == "/comment"


@pytest.mark.parametrize(
    ("actor", "sees"),
    [
        (ALICE, True),
        (Actor(subject="bob", client="web"), False),
        (Actor(subject="carol", client="hall", roles=("clerk",)), True),
        (Actor("carol", "hall", roles=("clerk",), hall="civic-centre", region="511602"), True),
        (Actor("fay", "hall", roles=("clerk",), hall="chengdu-centre", region="510104"), False),
        (Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs"), True),
        (Actor(subject="eve", client="web", roles=("officer",), department="market-regulation"), False),
        (Actor("dan", "web", roles=("officer",), department="civil-affairs", region="511600"), True),
        (Actor("dan", "web", roles=("officer",), department="civil-affairs", region="510104"), False),
        (Actor(subject="p", client="p", department="civil-affairs", scopes=("cases",)), True),
        (Actor(subject="p", client="p", department="civil-affairs"), False),
        (Actor(subject="", client=""), False),
    ],
)
def test_may_see(actor, sees):
    assert domain.may_see(actor, "civil-affairs", "511602", Target("alice", "elderly-card")) is sees


def test_statistics_are_computed_per_item():
    counts = [("card", "civil", 1, 1), ("card", "civil", 5, 3), ("permit", "civil", 2, 2), ("permit", "civil", 3, 1)]
    card, permit = domain.statistics_of(counts)
    assert (card.item, card.department, card.count, card.average, card.good_rate) == ("card", "civil", 4, 4.0, 0.75)
    assert card.scores == {1: 1, 2: 0, 3: 0, 4: 0, 5: 3}
    assert (permit.count, permit.average, permit.good_rate) == (3, 2.33, 0.3333)


def test_no_ratings_give_empty_statistics():
    assert domain.statistics_of([]) == []
