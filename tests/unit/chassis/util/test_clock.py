"""Clock skew: a process knows the time, though this machine's clock or the database's is wrong."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta

import pytest

from chassis.util.clock import Clock
from tests.support.repository import ROOT, find_files

NOON = datetime(2026, 3, 2, 12, tzinfo=UTC)
EIGHT_HOURS = timedelta(hours=8)


class World:
    """The right time, and how far two clocks are ahead of it: that of this machine, and the database's."""

    def __init__(self, machine: timedelta = timedelta(), database: timedelta = timedelta()) -> None:
        self.passed = 0.0
        self.machine, self.database = machine, database
        self.clock = Clock(lambda: self.time + self.machine, lambda: self.passed)

    @property
    def time(self) -> datetime:
        return NOON + timedelta(seconds=self.passed)

    def sync(self) -> None:
        self.clock.observe(self.time + self.database)


def test_local_clock_is_trusted_without_a_reference() -> None:
    world = World(machine=EIGHT_HOURS)
    assert world.clock.now() == NOON + EIGHT_HOURS
    assert world.clock.is_in_sync()


@pytest.mark.parametrize("ahead", [EIGHT_HOURS, -EIGHT_HOURS, timedelta(minutes=6)])
def test_machine_with_a_wrong_clock_uses_the_database_time_and_is_unsure(ahead: timedelta) -> None:
    world = World(machine=ahead)
    world.sync()
    world.passed = 100
    assert world.clock.now() == world.time
    assert world.clock.ahead() == ahead
    assert not world.clock.is_in_sync()
    world.machine = timedelta()
    assert world.clock.now() == world.time
    assert world.clock.is_in_sync()


@pytest.mark.parametrize("which", ["machine", "database"])
def test_when_one_clock_jumps_the_time_goes_on(which: str) -> None:
    world = World()
    world.sync()
    world.passed = 10
    setattr(world, which, EIGHT_HOURS)
    for _ in range(5):
        assert world.clock.now() == world.time
        world.passed += 15
        world.sync()
        assert not world.clock.is_in_sync()
    setattr(world, which, timedelta())
    world.sync()
    assert world.clock.now() == world.time
    assert world.clock.is_in_sync()


def test_a_machine_follows_its_own_database_when_both_are_put_right() -> None:
    world = World(machine=-EIGHT_HOURS, database=-EIGHT_HOURS)
    world.sync()
    world.machine = world.database = timedelta()
    world.sync()
    assert world.clock.now() == world.time
    assert world.clock.is_in_sync()


@pytest.mark.parametrize("database", [EIGHT_HOURS, -EIGHT_HOURS, timedelta(minutes=6), timedelta(minutes=2)])
@pytest.mark.parametrize("seconds", [6, -6, 240, -240])
def test_a_machine_that_is_a_little_off_follows_the_correction_of_its_database(
    seconds: int, database: timedelta
) -> None:
    world = World(machine=timedelta(seconds=seconds), database=database)
    world.sync()
    world.passed, world.database = 60, timedelta()
    world.sync()
    assert world.clock.now() == world.time
    assert world.clock.is_in_sync()


def test_the_time_is_right_as_soon_as_the_second_of_two_wrong_clocks_is_corrected() -> None:
    world = World(machine=EIGHT_HOURS, database=EIGHT_HOURS)
    world.sync()
    world.database = timedelta()
    world.sync()
    assert not world.clock.is_in_sync()
    world.machine = timedelta(seconds=30)
    assert world.clock.is_in_sync()
    assert world.clock.now() == world.time


def test_slow_response_does_not_set_a_correct_clock_back() -> None:
    world = World()
    world.sync()
    world.clock.observe(world.time - timedelta(seconds=30))
    assert world.clock.now() == world.time


def test_small_skew_is_tolerated() -> None:
    world = World(machine=timedelta(minutes=4))
    world.sync()
    assert world.clock.now() == world.time
    assert world.clock.is_in_sync()


THIS_MACHINE = {
    *("chassis/util/clock.py", "chassis/observability/statusz.py", "chassis/tables.py"),
    # these compare it with the clocks of other machines
    *("chassis/diagnostics/clock_skew.py", "chassis/diagnostics/process_status.py"),
}
"""These files ask for what this machine's clock shows, right or wrong."""


@pytest.mark.slow
def test_no_module_reads_the_system_clock_directly() -> None:
    asking = re.compile(r"datetime\.now\(|\btime\.time\b|\.today\(\)|\.utcnow\(")
    found = {
        str(path.relative_to(ROOT))
        for folder in ("chassis", "gateway", "services")
        for path in find_files(folder, "*.py")
        if "migrations" not in path.parts and asking.search(path.read_text(encoding="utf-8"))
    }
    assert found <= THIS_MACHINE
