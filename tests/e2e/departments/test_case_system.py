"""A department's own case system, as the guide begins it, works on cases. It dies, and so do parts of the platform.
`tests/chaos/test_case_system.py` does the same with a thousand cases."""

from __future__ import annotations

import json
from functools import partial
from pathlib import Path

import pytest

from cli.local.platform import Platform
from services.identity.demo import CASE_SYSTEM
from tests.harness.variants import long
from tests.support.factories.demo_users import People, client_of
from tests.support.fakes.sample_case_system import ITEM, ORIGINALS, CaseSystem, assign, working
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


def test_an_official_reads_the_draft_and_approves_it(platform: Platform, people: People, tmp_path: Path) -> None:
    sample = CaseSystem(platform, tmp_path)
    with client_of(platform, CASE_SYSTEM) as system:
        # a system can be chosen only after it has called
        system.get("/api/v1/cases", params={"assigned": "me"}).raise_for_status()
        [number] = assign(people, [people.file(item=ITEM)])

        shown = sample.command("draft", number)

        assert shown.returncode == 0, shown.stderr
        draft = json.loads(shown.stdout)
        approval = {
            "action": "accept_and_approve",
            "official": {"id": "8017", "name": "欧阳明"},
            "seen": ORIGINALS,
            "result": {"digest": draft["digest"]},
        }
        approve = partial(system.post, f"/api/v1/cases/{number}/actions", headers={"If-Match": "*"})
        response = approve(json=approval)
        if not response.is_success:
            # other tests have filed the same example
            warnings = [error["warning"] for error in response.json()["errors"]]
            response = approve(json=approval | {"confirmed": warnings})
        assert response.json()["decision"] == "approved"

    assert "action-not-allowed" in sample.command("draft", number).stderr
