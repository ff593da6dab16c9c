"""Features where they cross: one story for every pair of applicant, channel, service, course and change, in a city
without the demo. `tests/journeys` has the values and the invariants, and `docs/develop/testing.md` explains them."""

from __future__ import annotations

from contextlib import closing

import pytest

from tests.conftest import PORT, STATE
from tests.journeys.city import SETTINGS, City, found_city
from tests.journeys.dimensions import Combination, list_for_ci, list_for_long_run
from tests.journeys.known_failures import list_expected, list_fixed, list_unknown
from tests.journeys.story import travel
from tests.support.servers.platforms import fresh

BATCH = 50
"""How many journeys take their steps together. The first test of a batch takes the time of all."""

pytestmark = [pytest.mark.no_retry, pytest.mark.timeout(1_800)]


def pytest_generate_tests(metafunc):
    if chosen := metafunc.config.getoption("journey"):
        try:
            rows = [Combination.parse(journey_id) for journey_id in chosen]
        except ValueError as error:
            raise pytest.UsageError(str(error)) from None
    else:
        rows = list(list_for_ci())
        # Generating the triples takes seconds, which a run without them saves.
        if metafunc.config.getoption("markexpr") != "not long":
            rows += [pytest.param(row, marks=pytest.mark.long) for row in list_for_long_run()]
    metafunc.parametrize("combination", rows, ids=lambda combination: combination.id)


@pytest.fixture(scope="module")
def platform():
    with pytest.MonkeyPatch.context() as settings:
        for name, value in SETTINGS.items():
            settings.setenv(name, value)
        with fresh(STATE / "test-journeys", PORT + 140, poll_scale=0.2, demo=False) as platform:
            settings.undo()
            platform.up()
            yield platform


@pytest.fixture(scope="module")
def city(platform, tmp_path_factory):
    folder = tmp_path_factory.mktemp("journeys")
    found_city(platform, folder)
    with closing(City(platform, folder)) as city:
        yield city


@pytest.fixture(scope="module")
def finished():
    return {}


@pytest.fixture
def journey(combination, city, finished, request):
    """The finished journey. It travels together with the next ones that this run has selected."""
    if combination not in finished:
        selected = [item.callspec.params["combination"] for item in request.session.items if item.path == request.path]
        batch = selected[selected.index(combination) :][:BATCH]
        # If the whole batch breaks, its other tests fail without running it again.
        finished.update(dict.fromkeys(batch))
        finished.update(zip(batch, travel(city, batch), strict=True))
    assert finished[combination], "the batch has broken; its first test says why"
    return finished[combination]


def test_journey(journey):
    problems = [f"{check} fails {journey.violations[check]}" for check in list_unknown(journey)]
    problems += [f"{row.check} holds, but known_failures.py expects: {row.bug}" for row in list_fixed(journey)]
    if problems:
        pytest.fail("\n\n".join([*problems, f"To run it alone: --journey {journey.combination.id}"]), pytrace=False)
    if expected := list_expected(journey):
        pytest.xfail(", ".join(sorted({f"{row.check} ({row.mechanism})" for row in expected})))
