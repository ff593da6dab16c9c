"""A department's own case system, as the guide begins it, works on cases. It dies, and so do parts of the platform.
`tests/chaos/test_case_system.py` does the same with a thousand cases."""

from __future__ import annotations

from pathlib import Path

import pytest

from cli.local.platform import Platform
from tests.harness.variants import long
from tests.support.factories.demo_users import People
from tests.support.fakes.sample_case_system import ITEM, assign, working
from tests.support.servers.processes import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.no_retry]


@pytest.mark.parametrize("cases", [6, long(12)])
def test_each_case_has_one_decision_one_note_and_one_file(
    platform: Platform, people: People, tmp_path: Path, cases: int
) -> None:
    with working(platform, tmp_path) as system:
        numbers = assign(people, [people.file(item=ITEM) for _ in range(cases)])
        for decided in range(1, cases, 3):
            wait_until("it decides", lambda decided=decided: system.count_decided(numbers) >= decided)
            system.kill()
            system.start()
        wait_until("all are decided", lambda: system.count_decided(numbers) == cases)
        assert system.effects(numbers) == {(1, 1, 1): cases}, system.log()
