"""Rollback: people work with today's platform while it goes back to the previous release, as the guide says, and is
upgraded again later."""

from __future__ import annotations

import gc
from contextlib import ExitStack

import httpx2
import pytest

from onehall.contracts import topology
from tests.chaos.support.load import under_load
from tests.chaos.support.rolling_upgrade import Rolling, previous, today
from tests.conftest import PORT, STATE
from tests.support.checks.ledger import Ledger
from tests.support.factories.demo_users import People
from tests.support.servers.command_line import run_command
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.long]


def test_a_rollback_under_load_loses_and_duplicates_nothing():
    with fresh(STATE / "test-rollback", PORT + 120) as platform, ExitStack() as stack:
        platform.up_servers()
        old = previous(platform)
        old.run("chassis.migrate")
        old.run("cli", "demo", "seed")
        new = today(platform)
        processes = Rolling(platform, replicas=1)
        stack.enter_context(processes.open())
        processes.start(old, old.programs)
        people, ledger = People(platform), Ledger(platform, {})
        stack.callback(people.leave)
        # The previous release must publish its items, because today's versions may wait for `upgrade finish`.
        earlier_case = people.file_until_answered()
        platform.migrate()
        upgrade(processes, new)
        pass_migration(old, ledger)
        with under_load(people, concurrency=2) as load:
            for name in ("gateway", *(name for name in old.programs if name != "gateway")):
                processes.roll(old, [name], lambda: None)
            processes.end(new.programs.keys() - old.programs.keys())
            load.wait_for_more(4)
        assert httpx2.codes.INTERNAL_SERVER_ERROR not in load.statuses
        wait_until("outboxes, parking and queues are empty", ledger.is_quiet)
        dead = run_command(platform.environment, "events", "list-dead").splitlines()
        assert not {line.split("\t")[2] for line in dead} & {*old.events}, "it could not read what it knew"

        # what the previous release did not know has its effect after the next upgrade
        upgrade(processes, new)
        run_command(platform.environment, "events", "redrive", "--all")
        ledger.require_one_effect_each({earlier_case, *load.cases})
    gc.collect()


def upgrade(processes, release):
    for names in (release.programs.keys() - {"gateway"}, ["gateway"]):
        processes.roll(release, names, lambda: None)


def pass_migration(old, ledger):
    """Do what the guide says for Compose, whose containers wait for the migration of the previous release."""

    def revisions():
        return [ledger.query(service, "SELECT version_num FROM alembic_version") for service in topology.SERVICES]

    before = revisions()
    old.run("chassis.migrate")
    assert revisions() == before
