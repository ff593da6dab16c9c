"""The journeys cover what they claim, and grow with the product."""

from types import SimpleNamespace

import pytest

from onehall.contracts import actors
from services.cases.lists.my_cases.domain import KINDS
from services.identity.delegation.companies.domain import MANAGED_ROLES
from tests.journeys.applicants import APPLICANTS
from tests.journeys.channels import CHANNELS
from tests.journeys.courses import COURSES
from tests.journeys.dimensions import (
    DIMENSIONS,
    PINNED,
    Combination,
    cover,
    covered_by,
    list_for_ci,
    list_for_long_run,
    list_possible,
    select_sixth,
)
from tests.journeys.known_failures import KNOWN_FAILURES, MECHANISMS, KnownFailure, list_fixed, list_unknown

NAMES = [name for values in DIMENSIONS.values() for name in values]

TASKS_WITHOUT_A_COURSE = {
    "supply": "it is listed, notified and handed in by the same code as a correction",
    "step": "it is listed by the same code as a question, and no guide of the invented city has one",
    "evidence": "it needs a source that answers, and the invented city has none",
    "offer": "it comes before the filing, and the service `listed` has it",
    "draft": "it comes before the filing, with which a journey begins",
}


@pytest.mark.parametrize(
    ("of_product", "with_value", "exempt"),
    [
        pytest.param(actors.CHANNELS, {channel.recorded_as for channel in CHANNELS}, {}, id="channels"),
        pytest.param(MANAGED_ROLES, {role for value in APPLICANTS for role in value.roles}, {}, id="member roles"),
        pytest.param(KINDS, {kind for course in COURSES for kind in course.tasks}, TASKS_WITHOUT_A_COURSE, id="tasks"),
    ],
)
def test_each_has_a_value_or_a_reason_for_having_none(of_product, with_value, exempt):
    assert sorted([*with_value, *exempt]) == sorted(of_product)


def test_every_possible_pair_occurs():
    assert covered_by(cover(2), 2) == covered_by(list_possible(), 2)


@pytest.mark.long
def test_ci_and_the_long_run_together_have_every_possible_triple():
    assert covered_by([*list_for_ci(), *list_for_long_run()], 3) == covered_by(list_possible(), 3)
    assert set(list_for_ci()).isdisjoint(list_for_long_run())


@pytest.mark.long
def test_each_sixth_completes_the_pairs_and_the_six_together_have_all_journeys():
    sixths = [list_for_long_run(sixth) for sixth in range(1, 7)]
    for journeys in sixths:
        assert covered_by([*list_for_ci(), *journeys], 2) == covered_by(list_possible(), 2)
    further = [journey.id for journeys in sixths for journey in set(journeys) - set(cover(2))]
    assert sorted(further) == sorted(journey.id for journey in set(list_for_long_run()) - set(cover(2)))


def test_a_commit_can_select_each_sixth():
    assert {select_sixth(f"c0ffee{digit}") for digit in "abcdef"} == {1, 2, 3, 4, 5, 6}
    assert select_sixth(None) == 1


def test_ci_begins_with_the_pinned_journeys_and_has_every_value():
    assert tuple(combination.id for combination in list_for_ci()[: len(PINNED)]) == PINNED
    assert sorted(name for (name,) in covered_by(list_for_ci(), 1)) == sorted(NAMES)


def test_ci_has_a_journey_for_every_known_failure():
    assert [row for row in KNOWN_FAILURES if not any(map(row.applies_to, list_for_ci()))] == []


def test_known_failures_name_values_and_mechanisms_that_exist():
    named = {name for row in KNOWN_FAILURES for name in f"{row.when} {row.unless}".replace(",", " ").split()}
    assert named <= set(NAMES)
    assert {row.mechanism for row in KNOWN_FAILURES} <= set(MECHANISMS)


@pytest.mark.parametrize(
    ("journey_id", "reason"),
    [
        ("person-web", "APPLICANT-CHANNEL-SERVICE-COURSE-CHANGE"),
        ("person-fax-written-approve-nothing", "fax is no channel; choose from web"),
        ("offline-web-written-approve-nothing", "need a sign-in"),
    ],
)
def test_a_wrong_id_is_explained(journey_id, reason):
    with pytest.raises(ValueError, match=reason):
        Combination.parse(journey_id)


@pytest.mark.parametrize(
    ("journey_id", "checked", "violated", "unknown", "is_fixed"),
    [
        ("handler-web-bundle-approve-nothing", {"a", "b"}, {"a"}, [], False),
        ("handler-web-bundle-approve-nothing", {"a", "b"}, {"a", "b"}, ["b"], False),
        ("handler-web-bundle-approve-nothing", {"a", "b"}, set(), [], True),
        ("handler-web-bundle-approve-nothing", {"b"}, set(), [], False),
        ("handler-web-written-approve-nothing", {"a"}, {"a"}, ["a"], False),
        ("handler-web-bundle-approve-leaves", {"a"}, {"a"}, ["a"], False),
    ],
)
def test_a_known_failure_is_strict_and_hides_no_other(monkeypatch, journey_id, checked, violated, unknown, is_fixed):
    row = KnownFailure("tasks", "a", "family handler, bundle", "A bug.", unless="leaves")
    monkeypatch.setattr("tests.journeys.known_failures.KNOWN_FAILURES", (row,))
    journey = SimpleNamespace(combination=Combination.parse(journey_id), checked=checked, violations=violated)
    assert list_unknown(journey) == unknown
    assert bool(list_fixed(journey)) == is_fixed
