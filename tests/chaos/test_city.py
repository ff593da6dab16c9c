"""The directory is changed while processes are down, and they all agree after their start."""

import httpx2
import pytest

from cli.common import city_context
from onehall.contracts.city import empty_directory
from services.cases.city import commands, queries
from tests.chaos.support.faults import stopped
from tests.support.servers.processes import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.long]

HALL = "chengdu-centre"
"""The hall of `officer5`."""
NAME = dict.fromkeys(("zh-Hans", "zh-Hant", "en"), "Desk")


def change_hall(**fields):
    """Change the hall as a command of an operator does, and return it as it was before."""
    with city_context.editing() as editing:
        source = queries.get_source(editing)
        [before] = [each for each in source["directory"]["halls"] if each["code"] == HALL]
        change = {"put": empty_directory() | {"halls": [before | fields]}}
        assert not commands.change_directory(editing, change, source["revision"], city_context.in_use())["errors"]
    return before


def may_add_venue(platform, region):
    """Ask `rating` whether the hall's officer is competent in a region."""
    caller = {"subject": "officer5", "client": "web", "roles": ["officer"], "department": "civil-affairs", "hall": HALL}
    response = httpx2.post(
        f"{platform.environment['ONEHALL_RATING_URL']}/rpc/add_place",
        headers={"Authorization": f"Bearer {platform.environment['ONEHALL_RPC_SECRET']}"},
        json={"args": [NAME, region, None], "kwargs": {}, "context": {"actor": caller}},
    )
    return not response.raise_for_status().json().get("error")


def test_a_hall_is_changed_while_rating_and_the_gateway_are_down(platform, people, monkeypatch):
    for name, value in platform.environment.items():
        monkeypatch.setenv(name, value)
    assert (may_add_venue(platform, "510104"), may_add_venue(platform, "511603")) == (True, False)
    with stopped(platform, "gateway"), stopped(platform, "rating"):
        before = change_hall(region="511603", opening={"periods": [{"days": "working", "times": [["08:17", "16:00"]]}]})
    try:
        assert "8:17" in httpx2.get(f"{platform.environment['ONEHALL_BASE_URL']}/halls/{HALL}").text
        wait_until("rating knows the hall's new region", lambda: may_add_venue(platform, "511603"))
        with stopped(platform, "cases"):
            platform.restart("rating")
            assert (may_add_venue(platform, "510104"), may_add_venue(platform, "511603")) == (False, True)
    finally:
        change_hall(**before)
    wait_until("a running replica follows", lambda: may_add_venue(platform, "510104"))
