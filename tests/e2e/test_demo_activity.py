"""What `make run` does behind the demo's first page."""

from collections.abc import Iterator
from functools import cache

import pytest
from sqlalchemy import text

from chassis.db.database import Database
from cli.demo.api_helpers import file_case
from cli.demo.department_programs import BROKER_VARIABLE, Program
from cli.demo.mailbox import Mailbox
from cli.local.demo_activity import DEPARTMENT, DemoActivity
from cli.local.platform import Platform
from services.identity.demo import CLIENT_SECRET
from tests.conftest import PORT, STATE
from tests.support.servers.command_line import run_command
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until

# the test of the tour fills a demo in CI
pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def platform() -> Iterator[Platform]:
    with fresh(STATE / "test-demo-activity", PORT + 136, poll_scale=0.2) as platform:
        platform.up()
        yield platform


@pytest.fixture(scope="module", autouse=True)
def new_citizens() -> None:
    """Keep the demo's own accounts."""


@cache
def open_database(url: str) -> Database:
    return Database(url, pool_size=1)


def count(platform: Platform, service: str, rows: str) -> int:
    with open_database(platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"]).transaction() as session:
        return int(session.execute(text(f"SELECT count(*) FROM {rows}")).scalar_one())  # noqa: S608


def test_an_interrupted_fill_is_completed_and_leaves_nothing_in_the_way(platform: Platform) -> None:
    base = platform.environment["ONEHALL_BASE_URL"]
    assert count(platform, "cases", "cases") == 0
    with DemoActivity(platform):
        cases = wait_until("the cases are invented", lambda: count(platform, "cases", "cases"))
    assert not platform.state.filled.exists()

    with DemoActivity(platform) as activity:
        activity.wait()
        assert count(platform, "cases", "cases") == cases
        assert count(platform, "cases", "cases WHERE call_task = 'open'") == 0
        assert count(platform, "rating", "matters WHERE kind = 'rectification' AND status = 'closed'") == 20
        number = file_case(base, closed=False)
        wait_until("the subscriber has the event", lambda: number in platform.state.received_events.read_text())

    mailbox = Mailbox(platform.state.mail)
    wait_until("the citizen has an email", lambda: any(number in mail.text for mail in mailbox.read()))
    assert count(platform, "notify", "deliveries WHERE status = 'failed'") == 0

    # a developer's subscriber finds the new event, and none of the year
    program = Program(DEPARTMENT, base, platform.environment[BROKER_VARIABLE], CLIENT_SECRET)
    assert program.read_events(lambda delivery: number.encode() not in delivery.body) == 0
    assert wait_until("the new event is read", lambda: program.read_events(lambda _: True)) >= 1

    run_command(platform.environment, "demo", "year", "--first-run")
    assert count(platform, "cases", "cases") == cases + 1

    # the citizen gets a text message about a decision, and none about mere progress
    approved = file_case(base, closed=True)
    texts = "deliveries WHERE channel = 'sms'"
    about_approval = f"{texts} AND number = '{approved}' AND event = 'case.approved'"
    assert wait_until("the approval has a text message", lambda: count(platform, "notify", about_approval)) == 1
    assert count(platform, "notify", f"{texts} AND number = '{number}'") == 0


def test_a_real_provider_ends_the_text_messages_of_the_tour(platform: Platform, monkeypatch) -> None:
    with DemoActivity(platform) as activity:
        activity.wait()
    with_sms = "preferences WHERE CAST(topics AS text) LIKE '%sms%'"
    assert count(platform, "notify", with_sms) == 1

    monkeypatch.setattr(Platform, "has_real_providers", True)
    # as at a restart after an interrupted fill
    platform.state.filled.unlink()
    platform.state.seeded.unlink()
    platform.up()
    assert count(platform, "notify", with_sms) == 0
