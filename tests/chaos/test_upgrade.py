"""Rolling upgrade: a platform is upgraded from the previous release while people use it, in the order that `upgrade.sh`
says."""

from __future__ import annotations

import gc
import time
from contextlib import ExitStack

import pytest

from onehall.contracts import topology
from tests.chaos.support import upgrade_order
from tests.chaos.support.alerting import OF_THE_MACHINE
from tests.chaos.support.rolling_upgrade import REPLICAS, Rolling, previous, today
from tests.chaos.support.steady_load import Steady
from tests.chaos.support.subscribers import listening, webhook_subscribed
from tests.conftest import PORT, STATE
from tests.support.checks.ledger import Ledger
from tests.support.checks.mails import mails_of
from tests.support.factories.demo_users import People
from tests.support.fakes.webhook_endpoint import listening as endpoint_of
from tests.support.servers.command_line import call_command, run_command
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until
from tests.support.servers.prometheus import running_prometheus

pytestmark = [pytest.mark.slow, pytest.mark.long]

DEPARTMENT = "civil-affairs"
WEBHOOK = (DEPARTMENT, "upgrade")

WARM_UP, MEASURING = 2, 6
"""In seconds."""

MIXED = {"cases", "relay-cases", "gateway"}
"""When half of the replicas of their steps are new, every page is opened. In the first step old and new services work
side by side, in the second an old gateway has new services alone, and in the last there are two gateways."""


def test_an_upgrade_under_load_fails_no_request_and_loses_and_duplicates_nothing(
    webhook_ca, webhook_ca_file, monkeypatch, tmp_path
):
    monkeypatch.setenv("ONEHALL_WEBHOOK_CA_FILE", str(webhook_ca_file))
    with fresh(STATE / "test-rolling-upgrade", PORT + 120) as platform, ExitStack() as stack:
        platform.up_servers()
        old, new = previous(platform), today(platform)
        old.run("chassis.migrate")
        old.run("cli", "demo", "seed")
        processes = Rolling(platform)
        stack.enter_context(processes.open())
        for _ in range(REPLICAS):
            processes.start(old, old.programs)
        monkeypatch.setattr("chassis.diagnostics.process_status._local_ports", processes.status_ports)
        # with the shipped waits, because any restart would trip shorter ones
        prometheus = stack.enter_context(running_prometheus([]))
        processes.discover(prometheus.scrape)
        hook = stack.enter_context(webhook_subscribed(platform, *WEBHOOK, stack.enter_context(endpoint_of(webhook_ca))))
        people = People(platform)
        stack.callback(people.leave)
        load = Steady(people, platform.environment["ONEHALL_BASE_URL"])

        with listening(platform, DEPARTMENT, tmp_path, checkout=old.folder):
            load.measure(WARM_UP)
            load.find_pages()
            rate = load.measure(MEASURING) / 3
            draft = load.begin_draft()
            (migration,), *steps = upgrade_order.steps()
            assert migration == upgrade_order.MIGRATION
            with load.at(rate):
                platform.migrate()
                replace(processes, new, steps[:-1], load)
                status, _, errors = call_command(platform.environment, "upgrade", "finish")
                assert (status, "gateway" in errors) == (2, True), errors
                replace(processes, new, steps[-1:], load)
                assert "cannot roll back" in run_command(platform.environment, "upgrade", "finish")
            load.submit_draft(draft)
            load.open_all()
            load.require_no_failures()
            assert not load.missing
            wait_until("outboxes, parking and queues are empty", Ledger(platform, {}).is_quiet)
            dead = run_command(platform.environment, "events", "list-dead").splitlines()
            types = {line.split("\t")[2] for line in dead}
            assert not types & {*old.events}, "a former program could not read what it knew"

        # with today's library the department's subscriber resumes where the old one stopped
        heard = stack.enter_context(listening(platform, DEPARTMENT, tmp_path))
        run_command(platform.environment, "events", "redrive", "--all")
        queues = topology.subscription_queue(DEPARTMENT, "cases").name, topology.subscription_queue(*WEBHOOK).name
        ledger = Ledger(platform, dict(zip(queues, (heard, hook), strict=True)))
        ledger.require_one_effect_each(load.cases)
        require_one_mail_each(platform, ledger, load.cases)
        require_no_alert(prometheus)
    gc.collect()


def replace(processes, release, steps, load):
    """Roll the processes of each step, and fail if any request did."""
    for names in steps:
        log(f"{', '.join(names)}; so far {dict(load.succeeded)}, failed {len(load.failed)}")
        processes.roll(release, names, load.open_all if MIXED & {*names} else lambda: None)
    log(f"done; {dict(load.succeeded)}, retried {dict(load.retried)}")
    load.require_no_failures()


def require_one_mail_each(platform, ledger, cases):
    """What an applicant or an office has just done is notified by mail at any hour, and each mail arrives once."""
    statement = (
        "SELECT id::text FROM deliveries WHERE channel = 'mail' AND number = ANY(%s)"
        " AND event IN ('case.submitted', 'case.accepted', 'case.approved')"
    )
    message_ids = {f"<{id_}@onehall.example>" for (id_,) in ledger.query("notify", statement, list(cases))}
    assert len(message_ids) >= len(cases)
    wait_until("every mail has arrived", lambda: mails_of(platform).keys() >= message_ids)
    assert set(mails_of(platform).values()) == {1}, "a mail came twice"


def require_no_alert(prometheus):
    """No alert has fired, and none is about to. The dead letters of the old subscriber are pending until the relay has
    counted again."""
    # the last gateway may be younger than the scrape interval
    scraped = f'count(max_over_time(up{{process="gateway"}}[1d]) == 1) == {2 * REPLICAS}'
    wait_until("Prometheus has seen all gateways of both releases", lambda: prometheus.query(scraped))
    pending = f'ALERTS{{alertstate="pending", alertname!~"{"|".join(OF_THE_MACHINE)}"}}'
    wait_until("no alert is pending", lambda: not prometheus.query(pending))
    assert prometheus.list_ever_fired() - OF_THE_MACHINE == {"AlertingWorks"}


def log(what):
    print(time.strftime("%H:%M:%S"), what, flush=True)
