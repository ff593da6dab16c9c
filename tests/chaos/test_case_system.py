"""A department's own case system decides a thousand cases, while it and the platform are killed again and again."""

from __future__ import annotations

import random
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import httpx2
import pytest

from cli.local.platform import Platform
from tests.chaos.support.faults import await_all, kill_one
from tests.support.factories.demo_users import People
from tests.support.fakes.sample_case_system import ITEM, assign, working
from tests.support.servers.processes import wait_until

CASES, KILLS = 1_000, 50
ALSO_KILLED = ("cases", "gateway")

pytestmark = [pytest.mark.long, pytest.mark.timeout(3_600)]


def file_one(people: People, serial: int) -> httpx2.Response:
    """File a case, and retry with the same key while an overloaded platform responds with 503."""
    key = str(uuid.uuid4())
    # with one number for all, each approval would change the warnings that the official has confirmed for the others
    form = people.example(ITEM) | {"birth_certificate_number": f"Z52{serial:07}"}

    def try_once() -> httpx2.Response | None:
        response = people.file(item=ITEM, key=key, form=form)
        return None if response.status_code == httpx2.codes.SERVICE_UNAVAILABLE else response

    return wait_until("the filing is answered", try_once)


def test_each_of_a_thousand_cases_has_one_decision_one_note_and_one_file(
    platform: Platform, people: People, tmp_path: Path
) -> None:
    people.example(ITEM)
    with working(platform, tmp_path) as system:
        with ThreadPoolExecutor(8) as pool:
            filed = list(pool.map(lambda serial: file_one(people, serial), range(CASES)))
        numbers = assign(people, filed)
        for kills in range(KILLS):
            enough = CASES * kills // KILLS
            wait_until("it goes on", lambda enough=enough: system.count_decided(numbers) > enough)
            system.kill()
            kill_one(platform, ALSO_KILLED[kills % len(ALSO_KILLED)], random)
            system.start()
        await_all(platform)
        wait_until("all are decided", lambda: system.count_decided(numbers) == CASES)
        assert system.effects(numbers) == {(1, 1, 1): CASES}
