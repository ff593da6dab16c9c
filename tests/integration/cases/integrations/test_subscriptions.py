"""Subscriptions and agreements over a real PostgreSQL: what is saved, what is asked of the relay, and what races do."""

import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from sqlalchemy import text

from chassis.messaging import subscriptions
from chassis.relay.replay_store import ReplayStore
from chassis.util import pagination
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import (
    AgreementNeeded,
    DeadLettersInHand,
    InvalidInput,
    LocalRunsOnly,
    NotFound,
    NotPermitted,
    ReplayTooSoon,
    ReplayUnderWay,
    SubscriptionEnded,
    SubscriptionNameTaken,
    TooManyNewSubscriptions,
    TooManySubscriptions,
    TooManyWaiting,
    WebhookJustResumed,
    WebhookTestUnderWay,
)
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.integrations.subscriptions import choices, commands, domain, queries
from services.cases.integrations.subscriptions.webhooks import NewWebhook
from services.cases.integrations.webhooks import commands as webhook_commands
from services.cases.integrations.webhooks import outages
from services.cases.integrations.webhooks import queries as webhook_queries
from services.cases.service import CasesService
from tests.support.cases.transactions import opened, transaction
from tests.support.servers.processes import wait_until

CATALOGUE = shipped()
DEPARTMENT = Actor(subject="dept", client="dept", department="civil-affairs", scopes=("events",))
PENDING = text(
    "INSERT INTO webhook_deliveries (subscription, event_id, replay, type, subject, sequence, body, created_at)"
    " SELECT :subscription, n::text, '', 'case.submitted', 'a', n, '{}', now() FROM generate_series(1, 2) AS n"
)


@pytest.fixture
def now():
    return datetime.now(UTC)


@pytest.fixture
def organisation():
    """The actor of an organisation that no other test uses. So it only has the subscriptions that the test makes."""
    name = f"org-{uuid.uuid4().hex[:12]}"
    return Actor(subject=name, client=name, organisation=name, scopes=("events",))


@pytest.fixture
def name():
    return f"s-{uuid.uuid4().hex[:12]}"


@pytest.fixture
def create(cases_database):
    def create_subscription(actor, name, parts=None, delivery="amqp", url=None, start="now"):
        at = datetime.now(UTC)
        request = commands.prepare(CATALOGUE, actor, name, parts or {}, delivery=delivery, url=url, start=start, now=at)
        with cases_database.transaction() as session:
            return commands.create_subscription(session, request, None, at)

    return create_subscription


@pytest.fixture
def do(cases_database):
    """A function that calls a command or query as an actor, in a transaction of its own."""

    def do_it(function, actor, *arguments, now=None):
        with opened(cases_database, actor=actor, now=now) as tx:
            return function(tx, *arguments)

    return do_it


@pytest.fixture
def agree(cases_database, now):
    def add_agreement(actor, parts=None, reference="R 1", days=1):
        arguments = (actor.organisation, reference, parts or {}, now + timedelta(days=days), now)
        with cases_database.transaction() as session:
            return commands.add_agreement(session, CATALOGUE, *arguments)

    return add_agreement


@pytest.fixture
def rows(cases_database):
    def read(statement, **values):
        with cases_database.transaction() as session:
            return session.execute(text(statement), values).all()

    return read


def remove_queue(cases_database, name):
    """Mark the queue of an ended subscription as removed, as the relay does."""
    with cases_database.transaction() as session:
        session.execute(text("UPDATE subscriptions SET removed_at = now() WHERE name = :name"), {"name": name})


def finish_replays(cases_database, name):
    with cases_database.transaction() as session:
        session.execute(
            text("UPDATE replays SET finished_at = now() WHERE queue LIKE :queue"), {"queue": f"dept.%.{name}"}
        )


def test_a_new_subscription_is_a_row_and_a_request_to_the_relay(create, rows, name):
    made = create(DEPARTMENT, name, {"types": ["case.submitted", "case.closed"]}, start="beginning")
    queue = f"dept.civil-affairs.{name}"
    expected = {
        "name": name,
        "owner": "civil-affairs",
        "queue": queue,
        "delivery": "amqp",
        "start": "beginning",
        "status": "starting",
        "ends_at": None,
        "ended_at": None,
        "end_reason": None,
        "waiting": None,
    }
    assert made.items() >= expected.items()
    everything = {"regions": ["*"], "kinds": ["*"], "items": ["*"]}
    assert made["filter"] == everything | {
        "types": ["case.closed", "case.submitted"],
        "departments": ["civil-affairs"],
    }
    assert made["replay"]["kind"] == "start"
    replays = rows("SELECT id::text, position, until, is_repeat FROM replays WHERE queue = :queue", queue=queue)
    assert replays == [(made["replay"]["id"], 0, None, False)]
    ((patterns,),) = rows("SELECT patterns FROM subscriptions WHERE name = :name", name=name)
    assert patterns == ["case.closed.civil-affairs.*.*.*", "case.submitted.civil-affairs.*.*.*"]


def test_the_relay_reads_it_as_a_queue(create, cases_database, name):
    create(DEPARTMENT, name)
    with cases_database.transaction() as session:
        (queue,) = (queue for queue in subscriptions.queues(session) if queue.name == f"dept.civil-affairs.{name}")
    assert queue.patterns == ("case.*.civil-affairs.*.*.*", "evidence.*.civil-affairs.*.*.*")


@pytest.fixture
def add_event(cases_database):
    """A function that adds an event to the history, as if it had been published. It returns the event's time and
    position."""

    def insert(subject, sequence):
        with cases_database.transaction() as session:
            return session.execute(
                text(
                    "INSERT INTO outbox (event_id, subject, sequence, routing_key, body, position)"
                    " SELECT gen_random_uuid(), :subject, :sequence, 'case.submitted.a.b.c.d', '{}',"
                    " coalesce(max(position), 0) + 1 FROM outbox RETURNING created_at, position"
                ),
                {"subject": subject, "sequence": sequence},
            ).one()

    return insert


def test_a_subscription_starts_at_the_requested_position(create, rows, add_event, name):
    first, second, third = (add_event(name, sequence) for sequence in (1, 2, 3))
    for start, position in (("now", third.position), (second.created_at.isoformat(), first.position)):
        made = create(DEPARTMENT, f"{name}-{position}", start=start)
        assert rows("SELECT position FROM replays WHERE queue = :queue", queue=made["queue"]) == [(position,)]


def test_creating_a_subscription_is_idempotent(create, rows, name):
    made = create(DEPARTMENT, name, {"items": ["elderly-card", "residence-permit"]}, start="2026-01-01T08:00:00+08:00")
    again = create(DEPARTMENT, name, {"items": ["residence-permit", "elderly-card"]}, start="2026-01-01T00:00:00Z")
    assert again == made
    assert len(rows("SELECT FROM replays WHERE queue = :queue", queue=made["queue"])) == 1


@pytest.mark.parametrize("change", [{"start": "beginning"}, {"parts": {"items": ["elderly-card"]}}], ids=str)
def test_a_different_request_for_a_taken_name_is_refused(create, rows, name, change):
    create(DEPARTMENT, name)
    with pytest.raises(SubscriptionNameTaken) as refusal:
        create(DEPARTMENT, name, **change)
    assert refusal.value.args == (name,)
    assert len(rows("SELECT FROM subscriptions WHERE name = :name", name=name)) == 1


def test_names_are_scoped_to_the_owner(create, agree, organisation, name):
    agree(organisation)
    assert create(DEPARTMENT, name)["id"] != create(organisation, name)["id"]


def test_a_race_for_one_name_makes_one_subscription(create, rows, name):
    start = threading.Barrier(6)

    def race(item):
        start.wait()
        try:
            return create(DEPARTMENT, name, {"items": [item]})["filter"]["items"][0]
        except SubscriptionNameTaken:
            return None

    with ThreadPoolExecutor(6) as pool:
        made = set(pool.map(race, ["elderly-card", "residence-permit"] * 3)) - {None}
    assert len(made) == 1
    assert len(rows("SELECT FROM replays WHERE queue LIKE :queue", queue=f"%.{name}")) == 1


def test_the_number_of_subscriptions_per_owner_is_limited(create, agree, organisation, rows, monkeypatch):
    monkeypatch.setattr(domain, "MAX_SUBSCRIPTIONS", 2)
    agree(organisation)
    create(organisation, "one"), create(organisation, "two")
    with pytest.raises(TooManySubscriptions) as refusal:
        create(organisation, "three")
    assert refusal.value.args == (2,)
    assert create(organisation, "two")["name"] == "two"
    assert len(rows("SELECT FROM subscriptions WHERE owner = :owner", owner=organisation.organisation)) == 2


def test_an_ended_subscription_is_not_found_and_frees_its_name_with_its_queue(create, do, cases_database, name):
    made = create(DEPARTMENT, name)
    do(commands.end_subscription, DEPARTMENT, name)
    for operation in (queries.get_subscription, queries.list_replays):
        with pytest.raises(NotFound):
            do(operation, DEPARTMENT, name, *([None, None] if operation is queries.list_replays else []))
    with pytest.raises(NotFound):
        do(commands.end_subscription, DEPARTMENT, name)
    with pytest.raises(SubscriptionNameTaken):
        create(DEPARTMENT, name)
    remove_queue(cases_database, name)
    again = create(DEPARTMENT, name)
    assert again["id"] != made["id"]
    replays = do(queries.list_replays, DEPARTMENT, name, None, None)["items"]
    assert [replay["id"] for replay in replays] == [again["replay"]["id"]]


def test_a_started_subscription_is_active_and_shows_its_backlog(create, do, cases_database, name):
    made = create(DEPARTMENT, name)
    finish_replays(cases_database, name)
    with cases_database.transaction() as session:
        session.execute(
            text("INSERT INTO queue_positions (queue, position, waiting, looked_at) VALUES (:queue, 0, 7, now())"),
            {"queue": made["queue"]},
        )
    seen = do(queries.get_subscription, DEPARTMENT, name)
    assert (seen["status"], seen["replay"], seen["waiting"]) == ("active", None, 7)


def test_replays_run_one_at_a_time_and_are_listed_newest_first(create, do, cases_database, rows, name, monkeypatch):
    monkeypatch.setattr(domain, "REPLAY_PAUSE", timedelta(0))
    made = create(DEPARTMENT, name)
    replay = do(commands.replay_subscription, DEPARTMENT, name, "beginning", None)
    assert (replay["kind"], replay["finished_at"]) == ("repeat", None)
    ((position, until, is_repeat),) = rows(
        "SELECT position, until, is_repeat FROM replays WHERE id = :id", id=replay["id"]
    )
    assert (position, is_repeat) == (0, True)
    assert until is not None
    assert do(queries.get_subscription, DEPARTMENT, name)["status"] == "starting"
    with pytest.raises(ReplayUnderWay):
        do(commands.replay_subscription, DEPARTMENT, name, "beginning", None)
    finish_replays(cases_database, name)
    assert do(queries.get_subscription, DEPARTMENT, name)["status"] == "active"
    times = ("2020-01-01T00:00:00Z", "2020-01-01T00:00:01Z")
    last = do(commands.replay_subscription, DEPARTMENT, name, *times)
    assert do(queries.get_subscription, DEPARTMENT, name)["status"] == "active"
    page = do(queries.list_replays, DEPARTMENT, name, None, 2)
    assert [each["id"] for each in page["items"]] == [last["id"], replay["id"]]
    rest = do(queries.list_replays, DEPARTMENT, name, page["next"], 2)
    assert ([each["id"] for each in rest["items"]], rest["next"]) == ([made["replay"]["id"]], None)


def test_replays_are_rate_limited_to_one_a_minute(create, do, cases_database, rows, name):
    made = create(DEPARTMENT, name)
    now = datetime.now(UTC)
    do(commands.replay_subscription, DEPARTMENT, name, "beginning", None, now=now)
    finish_replays(cases_database, name)
    [(now,)] = rows("SELECT requested_at FROM replays WHERE queue = :queue AND is_repeat", queue=made["queue"])
    for later, left in ((-5, 60), (50, 10), (59.9, 1)):
        with pytest.raises(ReplayTooSoon) as refusal:
            do(commands.replay_subscription, DEPARTMENT, name, "beginning", None, now=now + timedelta(seconds=later))
        assert refusal.value.args == (left,)
    do(commands.replay_subscription, DEPARTMENT, name, "beginning", None, now=now + timedelta(seconds=60))
    assert len(rows("SELECT FROM replays WHERE queue = :queue AND is_repeat", queue=made["queue"])) == 2


def test_dead_letters_are_settled_by_one_request_at_a_time(create, do, cases_database, name):
    create(DEPARTMENT, name)
    request = do(commands.settle_dead_letters, DEPARTMENT, name, "drop", ["one", "other"])
    assert (request["action"], request["events"], request["finished_at"]) == ("drop", ["one", "other"], None)
    with pytest.raises(DeadLettersInHand):
        do(commands.settle_dead_letters, DEPARTMENT, name, "retry", None)
    with cases_database.transaction() as session:
        done = text("UPDATE queue_requests SET finished_at = now(), done = 2 WHERE id = :id")
        session.execute(done, {"id": request["id"]})
    seen = do(queries.get_settling, DEPARTMENT, name, request["id"])
    assert (seen["done"], seen["finished_at"] is not None) == (2, True)
    assert do(commands.settle_dead_letters, DEPARTMENT, name, "retry", None)["events"] is None
    for unknown in (str(uuid.uuid4()), "x"):
        with pytest.raises(NotFound):
            do(queries.get_settling, DEPARTMENT, name, unknown)


def test_test_events_can_be_triggered_on_local_runs_only():
    service = SimpleNamespace(settings=SimpleNamespace(is_production=True))
    with pytest.raises(LocalRunsOnly):
        CasesService.trigger_event(service, "cases", "case.submitted")


def wait_in_queue(session, made, count):
    session.execute(
        text("INSERT INTO queue_positions (queue, position, waiting, looked_at) VALUES (:queue, 0, :count, now())"),
        {"queue": made["queue"] or f"dept.{made['owner']}.{made['name']}", "count": count},
    )


@pytest.mark.parametrize("delivery", ["amqp", "webhook"])
def test_a_replay_is_refused_while_the_backlog_is_too_large(cases_database, do, rows, name, monkeypatch, delivery):
    monkeypatch.setattr(domain, "MAX_WAITING", 3)
    now, url = datetime.now(UTC), "https://hook.example/" if delivery == "webhook" else None
    request = commands.prepare(CATALOGUE, DEPARTMENT, name, {}, delivery=delivery, url=url, start="now", now=now)
    webhook = NewWebhook(url, "secret", b"sealed") if url else None
    with cases_database.transaction() as session:
        made = commands.create_subscription(session, request, webhook, now)
        wait_in_queue(session, made, 2 if url else 4)
        if url:
            session.execute(PENDING, {"subscription": made["id"]})
    with pytest.raises(TooManyWaiting) as refusal:
        do(commands.replay_subscription, DEPARTMENT, name, "beginning", None, now=now)
    assert refusal.value.args == (3,)
    monkeypatch.setattr(domain, "MAX_WAITING", 4)
    assert do(commands.replay_subscription, DEPARTMENT, name, "beginning", None, now=now)["kind"] == "repeat"


def test_new_subscriptions_are_rate_limited_per_owner_and_day(
    create, do, agree, organisation, cases_database, monkeypatch
):
    monkeypatch.setattr(domain, "MAX_NEW_SUBSCRIPTIONS", 2)
    agree(organisation)
    for name in ("one", "two"):
        create(organisation, name)
        do(commands.end_subscription, organisation, name)
    with pytest.raises(TooManyNewSubscriptions) as refusal:
        create(organisation, "three")
    assert refusal.value.args == (2,)
    with cases_database.transaction() as session:
        session.execute(
            text("UPDATE subscriptions SET created_at = now() - interval '25 hours' WHERE owner = :owner"),
            {"owner": organisation.organisation},
        )
    assert create(organisation, "three")["name"] == "three"


def test_subscriptions_removed_long_ago_are_pruned(create, do, cases_database, rows):
    names = {days: f"s-{uuid.uuid4().hex[:12]}" for days in (0, 89, 91)}
    for days, name in names.items():
        create(DEPARTMENT, name)
        if days:
            do(commands.end_subscription, DEPARTMENT, name)
            remove_queue(cases_database, name)
    now = datetime.now(UTC)
    with cases_database.transaction() as session:
        session.execute(
            text("UPDATE subscriptions SET removed_at = now() - interval '91 days' WHERE name = :name"),
            {"name": names[91]},
        )
        assert commands.prune_subscriptions(session, now) == 1
    left = rows("SELECT name FROM subscriptions WHERE name = ANY (:names)", names=list(names.values()))
    assert {row.name for row in left} == {names[0], names[89]}


def test_a_replay_requested_while_the_subscription_ends_is_refused(create, do, cases_database, rows, name):
    """When the relay removes a queue, it closes its open replays. No replay may be added after that."""
    made = create(DEPARTMENT, name)
    waits = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"
    with ThreadPoolExecutor(1) as pool:
        with cases_database.transaction() as session:
            commands.end_subscription(transaction(session, DEPARTMENT), name)
            future = pool.submit(do, commands.replay_subscription, DEPARTMENT, name, "beginning", None)
            wait_until("the request waits for the end", lambda: rows(waits))
        with pytest.raises(SubscriptionEnded):
            future.result()
    assert rows("SELECT FROM replays WHERE queue = :queue AND is_repeat", queue=made["queue"]) == []


@pytest.mark.parametrize("operation", ["get", "change", "end", "replay", "replays"])
def test_another_owners_subscription_is_not_found(create, do, organisation, name, operation):
    create(DEPARTMENT, name)
    ask = {
        "get": lambda actor: do(queries.get_subscription, actor, name),
        "change": lambda actor: do(commands.change_subscription, actor, name, {}),
        "end": lambda actor: do(commands.end_subscription, actor, name),
        "replay": lambda actor: do(commands.replay_subscription, actor, name, "beginning", None),
        "replays": lambda actor: do(queries.list_replays, actor, name, None, None),
    }[operation]
    other = Actor(subject="other", client="other", department="market-regulation", scopes=("events",))
    for actor in (other, organisation):
        with pytest.raises(NotFound):
            ask(actor)
    for actor in (Actor(subject="", client=""), Actor(subject="citizen", client="web", scopes=("cases",))):
        with pytest.raises(NotPermitted):
            ask(actor)
    assert do(queries.get_subscription, DEPARTMENT, name)["status"] == "starting"


def test_an_officer_sees_the_subscriptions_of_the_departments_client(create, do, name):
    made = create(DEPARTMENT, name)
    officer = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs", scopes=("cases",))
    assert do(queries.get_subscription, officer, name) == made


def test_subscriptions_are_paginated_by_name(create, do, agree, organisation):
    agree(organisation)
    for name in ("b", "a", "c"):
        create(organisation, name)
    first = do(queries.list_subscriptions, organisation, None, 2)
    assert [each["name"] for each in first["items"]] == ["a", "b"]
    assert first["items"][0] == do(queries.get_subscription, organisation, "a")
    second = do(queries.list_subscriptions, organisation, first["next"], 2)
    assert ([each["name"] for each in second["items"]], second["next"]) == (["c"], None)


@pytest.mark.parametrize("cursor", ["x", "%", pagination.encode("A B")])
def test_an_invalid_cursor_is_refused(create, do, name, cursor):
    create(DEPARTMENT, name)
    for operation, more in ((queries.list_subscriptions, ()), (queries.list_replays, (name,))):
        with pytest.raises(InvalidInput) as refusal:
            do(operation, DEPARTMENT, *more, cursor, None)
        assert refusal.value.faults[0]["pointer"] == "/cursor"


def test_a_cursor_with_an_extreme_utc_offset_causes_no_database_error(create, do, name):
    """PostgreSQL refuses offsets of 16 hours and more."""
    create(DEPARTMENT, name)
    cursor = pagination.encode("2026-01-01T00:00:00+23:59")
    assert do(queries.list_replays, DEPARTMENT, name, cursor, None)["items"] == []
    with pytest.raises(InvalidInput):
        do(queries.list_replays, DEPARTMENT, name, pagination.encode("0001-01-01T00:00:00+23:59"), None)


@pytest.mark.parametrize(
    ("departments", "missing"),
    [(["market-regulation"], ["market-regulation"]), (["*"], ["*"]), (["civil-affairs", "market-regulation"], None)],
)
def test_anothers_events_need_an_agreement_and_without_one_nothing_is_made(create, rows, name, departments, missing):
    with pytest.raises(AgreementNeeded) as refusal:
        create(DEPARTMENT, name, {"departments": departments})
    assert refusal.value.args == (missing or ["market-regulation"],)
    assert rows("SELECT FROM subscriptions WHERE name = :name", name=name) == []
    assert rows("SELECT FROM replays WHERE queue LIKE :queue", queue=f"%.{name}") == []


def test_a_department_can_subscribe_to_anothers_events_under_an_agreement(create, cases_database, now, name):
    terms = {"departments": ["market-regulation"], "items": ["sole-trader"]}
    with cases_database.transaction() as session:
        arguments = ("civil-affairs", name, terms, now + timedelta(days=1), now)
        agreed = commands.add_agreement(session, CATALOGUE, *arguments)
    both = {"departments": ["civil-affairs", "market-regulation"], "items": ["sole-trader"]}
    assert create(DEPARTMENT, name, both)["ends_at"] == agreed["ends_at"]
    with pytest.raises(AgreementNeeded):
        create(DEPARTMENT, f"{name}-more", both | {"items": ["sole-trader", "medical-reimbursement"]})


def test_an_organisation_subscribes_only_to_what_its_agreement_allows_until_it_ends(create, agree, organisation):
    with pytest.raises(AgreementNeeded):
        create(organisation, "births", {"items": ["birth-registration"]})
    agreed = agree(organisation, {"items": ["birth-registration"], "types": ["case.closed"]})
    for too_much in ({}, {"items": ["birth-registration"]}, {"types": ["case.closed"]}):
        with pytest.raises(AgreementNeeded):
            create(organisation, "births", too_much)
    made = create(organisation, "births", {"items": ["birth-registration"], "types": ["case.closed"]})
    assert (made["owner"], made["ends_at"]) == (organisation.organisation, agreed["ends_at"])


def test_an_agreement_that_ends_ends_its_subscriptions_and_no_other(create, agree, do, cases_database, organisation):
    agree(organisation, {"items": ["elderly-card"]}, "R 1")
    agree(organisation, {"items": ["sole-trader"]}, "R 2")
    create(organisation, "one", {"items": ["elderly-card"]})
    create(organisation, "two", {"items": ["sole-trader"]})
    with cases_database.transaction() as session:
        assert commands.end_agreement(session, organisation.organisation, "R 1") == 1
    seen = {each["name"]: each for each in do(queries.list_subscriptions, organisation, None, None)["items"]}
    assert (seen["one"]["status"], seen["one"]["end_reason"]) == ("ended", "agreement")
    assert seen["two"]["status"] == "starting"
    remove_queue(cases_database, "one")
    assert do(queries.get_subscription, organisation, "one")["status"] == "ended"
    with pytest.raises(SubscriptionEnded):
        do(commands.replay_subscription, organisation, "one", "beginning", None)
    with pytest.raises(AgreementNeeded):
        create(organisation, "one", {"items": ["elderly-card"]})
    with cases_database.transaction() as session, pytest.raises(NotFound):
        commands.end_agreement(session, organisation.organisation, "R 1")
    do(commands.end_subscription, organisation, "one")
    with pytest.raises(NotFound):
        do(queries.get_subscription, organisation, "one")


def test_an_expired_subscription_is_ended_once_across_replicas(create, agree, do, cases_database, organisation, rows):
    agree(organisation)
    create(organisation, "one")
    with cases_database.transaction() as session:
        assert commands.end_expired_subscriptions(session) == 0
        session.execute(
            text("UPDATE subscriptions SET ends_at = now() WHERE owner = :owner"), {"owner": organisation.organisation}
        )
    start = threading.Barrier(4)

    def end_expired(_):
        start.wait()
        with cases_database.transaction() as session:
            return commands.end_expired_subscriptions(session)

    with ThreadPoolExecutor(4) as pool:
        assert sorted(pool.map(end_expired, range(4))) == [0, 0, 0, 1]
    assert do(queries.get_subscription, organisation, "one")["end_reason"] == "agreement"


def test_no_subscription_slips_in_while_its_agreement_ends(create, agree, cases_database, organisation, rows):
    agree(organisation)
    start = threading.Barrier(2)

    def subscribe():
        start.wait()
        try:
            create(organisation, "one")
        except AgreementNeeded:
            return

    def end():
        start.wait()
        with cases_database.transaction() as session:
            commands.end_agreement(session, organisation.organisation, "R 1")

    with ThreadPoolExecutor(2) as pool:
        for done in [pool.submit(subscribe), pool.submit(end)]:
            done.result()
    active_query = "SELECT FROM subscriptions WHERE owner = :owner AND ended_at IS NULL"
    assert rows(active_query, owner=organisation.organisation) == []


def test_a_reference_is_used_once(agree, organisation):
    agree(organisation)
    with pytest.raises(domain.ReferenceTaken):
        agree(organisation)


def previous_filters(rows, name):
    """Return the previous filters of a subscription as routing patterns, beginning with the oldest."""
    statement = "SELECT patterns FROM former_filters WHERE queue LIKE :queue ORDER BY id"
    return [patterns for (patterns,) in rows(statement, queue=f"%.{name}")]


def test_a_change_is_a_partial_update(create, do, cases_database, rows, name):
    made = create(DEPARTMENT, name, {"items": ["elderly-card"], "types": ["case.closed"]})
    changed = do(commands.change_subscription, DEPARTMENT, name, {"filter": {"types": ["case.submitted"]}})
    assert changed == made | {"filter": made["filter"] | {"types": ["case.submitted"]}}
    assert do(queries.get_subscription, DEPARTMENT, name) == changed
    assert previous_filters(rows, name) == [["case.closed.civil-affairs.*.*.elderly-card"]]
    with cases_database.transaction() as session:
        commands.add_own_subscription(session, "civil-affairs", name, "demo", datetime.now(UTC))
    assert do(queries.get_subscription, DEPARTMENT, name) == changed, (
        "a restart of the platform does not undo the change"
    )
    assert create(DEPARTMENT, name, {"items": ["elderly-card"], "types": ["case.submitted"]}) == changed

    removed = do(commands.change_subscription, DEPARTMENT, name, {"filter": {"items": None, "departments": None}})
    assert removed["filter"] == changed["filter"] | {"items": ["*"], "departments": ["civil-affairs"]}
    assert do(commands.change_subscription, DEPARTMENT, name, {"filter": None})["filter"]["types"] == ["*"]
    assert len(previous_filters(rows, name)) == 3


def test_a_webhook_can_move_when_its_items_have_moved_to_another_department(cases_database, name):
    now, parts = datetime.now(UTC), {"items": ["elderly-card"]}
    urls = [f"https://{each}.example/" for each in ("one", "two")]
    request = commands.prepare(
        CATALOGUE, DEPARTMENT, name, parts, delivery="webhook", url=urls[0], start="now", now=now
    )
    with cases_database.transaction() as session:
        made = commands.create_subscription(session, request, NewWebhook(urls[0], "secret", b"sealed"), now)
    items = [ServiceItem(item.description | {"department": "other"}) for item in CATALOGUE.all()]
    with opened(cases_database, actor=DEPARTMENT, catalogue=Catalogue(items)) as tx:
        moved = commands.change_subscription(tx, name, {"url": urls[1]})
    assert (moved["filter"], moved["url"]) == (made["filter"], urls[1])


def test_a_change_that_changes_nothing_asks_nothing_of_the_relay(create, do, rows, name):
    made = create(DEPARTMENT, name, {"types": ["case.submitted", "case.closed"]})
    for filter_ in ({}, {"types": ["case.closed", "case.submitted", "case.closed"]}, {"regions": None}):
        assert do(commands.change_subscription, DEPARTMENT, name, {"filter": filter_}) == made
    assert do(commands.change_subscription, DEPARTMENT, name, {}) == made
    assert previous_filters(rows, name) == []


@pytest.mark.parametrize(
    ("changes", "pointer"),
    [
        ({"filter": {"types": ["case.opened"]}}, "/filter/types/0"),
        ({"filter": {"types": []}}, "/filter/types"),
        ({"filter": {"kinds": ["confirmation"]}}, "/filter"),
        ({"url": "https://hook.example/"}, "/url"),
    ],
    ids=str,
)
def test_an_invalid_change_is_refused_and_changes_nothing(create, do, rows, name, changes, pointer):
    made = create(DEPARTMENT, name, {"items": ["elderly-card"]})
    with pytest.raises(InvalidInput) as refusal:
        do(commands.change_subscription, DEPARTMENT, name, changes)
    assert [error["pointer"] for error in refusal.value.faults] == [pointer]
    assert do(queries.get_subscription, DEPARTMENT, name) == made
    assert previous_filters(rows, name) == []


def test_a_change_of_too_many_bindings_must_be_split(create, do, rows, name, monkeypatch):
    """All subscribers wait while bindings are changed, so a single change must not have too many."""
    monkeypatch.setattr(domain, "MAX_CHANGED_PATTERNS", 2)
    made = create(DEPARTMENT, name, {"types": ["case.submitted", "case.accepted"]})
    with pytest.raises(InvalidInput) as refusal:
        do(commands.change_subscription, DEPARTMENT, name, {"filter": {"types": ["case.approved", "case.closed"]}})
    assert refusal.value.faults == [{"pointer": "/filter", "rule": "maxChanged", "value": 2}]
    assert do(queries.get_subscription, DEPARTMENT, name) == made
    for types in (["case.approved", "case.accepted"], ["case.approved", "case.closed"]):
        do(commands.change_subscription, DEPARTMENT, name, {"filter": {"types": types}})
    assert len(previous_filters(rows, name)) == 2


def test_changing_the_url_is_not_blocked_by_a_delivery_in_flight(cases_database, do, rows, name):
    """The dispatcher has locked the delivery, and waits for the webhook."""
    now, url = datetime.now(UTC), "https://hook.example/"
    request = commands.prepare(CATALOGUE, DEPARTMENT, name, {}, delivery="webhook", url=url, start="now", now=now)
    with cases_database.transaction() as session:
        made = commands.create_subscription(session, request, NewWebhook(url, "secret", b"sealed"), now)
        session.execute(PENDING, {"subscription": made["id"]})
        due = "UPDATE webhook_deliveries SET subject = event_id, next_attempt_at = 'infinity' WHERE subscription = :id"
        session.execute(text(due), {"id": made["id"]})
    times = "SELECT next_attempt_at < 'infinity' FROM webhook_deliveries WHERE subscription = :id ORDER BY id"
    with cases_database.transaction() as dispatcher:
        first = "SELECT FROM webhook_deliveries WHERE subscription = :id ORDER BY id LIMIT 1 FOR UPDATE"
        dispatcher.execute(text(first), {"id": made["id"]})
        changed = do(commands.change_subscription, DEPARTMENT, name, {"url": "https://other.example/"})
    assert changed["url"] == "https://other.example/"
    assert rows(times, id=made["id"]) == [(False,), (True,)]


def test_the_agreement_follows_the_filter(servers, create, do, agree, cases_database, organisation, rows):
    cards, births = {"items": ["elderly-card"]}, {"items": ["birth-registration"]}
    first, second = agree(organisation, cards, "R 1", days=1), agree(organisation, births, "R 2", days=2)
    assert create(organisation, "one", cards)["ends_at"] == first["ends_at"]
    with pytest.raises(AgreementNeeded):
        do(commands.change_subscription, organisation, "one", {"filter": {"items": ["sole-trader"]}})
    changed = do(commands.change_subscription, organisation, "one", {"filter": births})
    assert changed["ends_at"] == second["ends_at"]
    later = agree(organisation, births, "R 3", days=3)
    assert do(commands.change_subscription, organisation, "one", {})["ends_at"] == later["ends_at"]

    with closing(ReplayStore(servers.environment["ONEHALL_CASES_DATABASE_URL"], "cases")) as store:
        filters = store.filter_history
        (change,) = [change for change in store.changes() if change.after.name == changed["queue"]]
        filters.settle(change, 10)
        assert tuple(filters.filter_at(change.after, 10).patterns) == change.before.patterns
        with cases_database.transaction() as session:
            assert commands.end_agreement(session, organisation.organisation, "R 1") == 0
        assert filters.filter_at(change.after, 10).patterns == [], (
            "events that only the agreement allowed are no longer sent"
        )
        assert filters.filter_at(change.after, 11).patterns == change.after.patterns


def test_a_department_needs_an_agreement_only_while_it_subscribes_to_others(create, do, cases_database, now, name):
    with cases_database.transaction() as session:
        arguments = ("civil-affairs", name, {"departments": ["market-regulation"]}, now + timedelta(days=1), now)
        agreed = commands.add_agreement(session, CATALOGUE, *arguments)
    create(DEPARTMENT, name)
    both = {"departments": ["civil-affairs", "market-regulation"]}
    assert do(commands.change_subscription, DEPARTMENT, name, {"filter": both})["ends_at"] == agreed["ends_at"]
    assert do(commands.change_subscription, DEPARTMENT, name, {"filter": {"departments": None}})["ends_at"] is None
    with cases_database.transaction() as session:
        assert commands.end_agreement(session, "civil-affairs", name) == 0


def test_an_ended_subscription_cannot_be_changed(create, do, agree, cases_database, organisation):
    agree(organisation)
    create(organisation, "one")
    with cases_database.transaction() as session:
        commands.end_agreement(session, organisation.organisation, "R 1")
    with pytest.raises(SubscriptionEnded):
        do(commands.change_subscription, organisation, "one", {"filter": {"types": ["case.closed"]}})


def test_changes_count_as_new_subscriptions(servers, create, do, agree, organisation, monkeypatch):
    monkeypatch.setattr(domain, "MAX_NEW_SUBSCRIPTIONS", 2)
    agree(organisation)
    create(organisation, "one")
    closed = do(commands.change_subscription, organisation, "one", {"filter": {"types": ["case.closed"]}})
    with pytest.raises(TooManyNewSubscriptions):
        do(commands.change_subscription, organisation, "one", {"filter": {"types": ["case.submitted"]}})
    assert do(commands.change_subscription, organisation, "one", {}) == closed
    do(commands.end_subscription, organisation, "one")
    with closing(ReplayStore(servers.environment["ONEHALL_CASES_DATABASE_URL"], "cases")) as store:
        for subscription, queue in store.ended():
            store.forget(subscription, queue)
    with pytest.raises(TooManyNewSubscriptions):
        create(organisation, "two")


def test_a_previous_filter_is_pruned_when_all_earlier_events_are_handled(create, do, cases_database, rows, name):
    made = create(DEPARTMENT, name)
    do(commands.change_subscription, DEPARTMENT, name, {"filter": {"types": ["case.closed"]}})
    passed = "UPDATE former_filters SET until = 5, changed_at = now() - interval '25 hours' WHERE queue = :queue"
    seen = "INSERT INTO queue_positions (queue, position, waiting, looked_at, handled) VALUES (:queue, 9, 0, now(), 4)"
    with cases_database.transaction() as session:
        for statement in (passed, seen):
            session.execute(text(statement), {"queue": made["queue"]})
        commands.prune_subscriptions(session, datetime.now(UTC))
    assert len(previous_filters(rows, name)) == 1
    with cases_database.transaction() as session:
        session.execute(text("UPDATE queue_positions SET handled = 5 WHERE queue = :queue"), {"queue": made["queue"]})
        commands.prune_subscriptions(session, datetime.now(UTC))
    assert previous_filters(rows, name) == []


def test_a_previous_filter_of_a_removed_queue_is_pruned_after_a_day(create, do, cases_database, rows, name):
    create(DEPARTMENT, name)
    do(commands.change_subscription, DEPARTMENT, name, {"filter": {"types": ["case.closed"]}})
    with cases_database.transaction() as session:
        session.execute(text("UPDATE former_filters SET until = 0, changed_at = now() - interval '25 hours'"))
        commands.prune_subscriptions(session, datetime.now(UTC))
    assert previous_filters(rows, name) == []


@pytest.fixture
def hooked(cases_database, organisation, agree, name, now):
    """A webhook of `organisation`."""
    agree(organisation)
    url = "https://a.example/"
    request = commands.prepare(CATALOGUE, organisation, name, {}, delivery="webhook", url=url, start="now", now=now)
    with cases_database.transaction() as session:
        return commands.create_subscription(session, request, NewWebhook(url, "whsec_a", b"a"), now)


def test_a_pause_can_always_be_ended_and_outlasts_a_new_url(do, organisation, hooked, name):
    for _ in range(2):
        do(webhook_commands.pause_webhook, organisation, name)
        changed = do(commands.change_subscription, organisation, name, {"url": "https://b.example/"})
        assert (changed["webhook_status"], bool(changed["paused_at"])) == ("disabled", True)
        do(webhook_commands.resume_webhook, organisation, name)
        webhook = do(webhook_queries.get_webhook, organisation, name)
        assert (webhook["status"], webhook["paused_at"]) == ("active", None)


def test_an_event_that_has_arrived_is_sent_again_as_one_replay(do, rows, organisation, hooked, name):
    sent = do(webhook_commands.send_test, organisation, name)
    assert do(webhook_commands.resend_delivery, organisation, name, sent["id"])["id"] == sent["id"], "it is on its way"
    finish = "UPDATE webhook_deliveries SET status = :status, finished_at = now() WHERE id = :id RETURNING id"
    rows(finish, status="failed", id=sent["id"])
    assert do(webhook_commands.resend_delivery, organisation, name, sent["id"])["replay"] is None

    rows(finish, status="delivered", id=sent["id"])
    copy, pressed_twice = (do(webhook_commands.resend_delivery, organisation, name, sent["id"]) for _ in range(2))
    assert (copy["event_id"], bool(copy["replay"]), pressed_twice) == (sent["event_id"], True, copy)
    latest = do(webhook_queries.get_details, organisation, name, None, False)["deliveries"]["items"]
    assert [(shown["status"], shown["is_replay"]) for shown in latest] == [("pending", True), ("delivered", False)]

    rows(finish, status="failed", id=sent["id"])
    assert do(webhook_commands.resend_delivery, organisation, name, sent["id"]) == copy, "its replay is on its way"


def test_an_event_that_waits_for_its_next_attempt_is_sent_at_once(do, rows, organisation, hooked, name):
    sent = do(webhook_commands.send_test, organisation, name)

    def fail():
        later = "now() + interval '8 hours'"
        wait = f"UPDATE webhook_deliveries SET status = 'pending', attempts = 9, next_attempt_at = {later}"  # noqa: S608
        rows(f"{wait} WHERE id = :id RETURNING id", id=sent["id"])
        rest = f"UPDATE webhooks SET failures = 9, rests_until = {later}"  # noqa: S608
        rows(f"{rest} WHERE subscription = :id RETURNING failures", id=hooked["id"])

    fail()
    do(webhook_commands.retry_delivery, organisation, name, sent["id"])
    (delivery,) = do(webhook_queries.list_deliveries, organisation, name, None, None, 10)["items"]
    assert datetime.fromisoformat(delivery["next_attempt_at"]) <= datetime.now(UTC)
    assert (delivery["attempts"], delivery["replay"]) == (0, None)
    assert do(webhook_queries.get_webhook, organisation, name)["rests_until"] is None

    fail()
    with pytest.raises(WebhookJustResumed):
        do(webhook_commands.retry_delivery, organisation, name, sent["id"])


@pytest.fixture
def add_delivery(rows, hooked):
    """Return a function that adds a delivery, which was created on a `day` and took a day if it has failed."""

    def add(status, day, event_type="case.closed"):
        created = datetime.now(UTC) + timedelta(days=day - 20)
        finished = created + timedelta(days=status == "failed")
        insert = (
            "INSERT INTO webhook_deliveries"
            " (subscription, event_id, replay, type, subject, sequence, body, status, created_at, finished_at)"
            " VALUES (:id, gen_random_uuid(), '', :type, 'case', 1, '{}', :status, :created, :finished) RETURNING id"
        )
        rows(insert, id=hooked["id"], type=event_type, status=status, created=created, finished=finished)

    return add


def test_all_failed_events_are_sent_again_with_their_ids_and_no_others(do, organisation, name, add_delivery):
    for day, status in enumerate(("failed", "delivered", "failed")):
        add_delivery(status, day)
    assert do(queries.get_subscription, organisation, name)["failed"] == 2
    for _ in range(2):
        do(webhook_commands.retry_failed_deliveries, organisation, name)
    listed = do(webhook_queries.list_deliveries, organisation, name, None, None, 10)["items"]
    assert [delivery["status"] for delivery in listed] == ["pending", "delivered", "pending"]
    assert not any(delivery["replay"] for delivery in listed)
    assert do(queries.get_subscription, organisation, name)["failed"] == 0


def test_an_outage_is_reported_once(cases_database, do, rows, organisation, name, add_delivery):
    def count_reports():
        with cases_database.transaction() as session:
            outages.report_outages(session)
        return len(rows("SELECT 1 FROM outbox WHERE body LIKE :event", event=f"%work.webhook-failed%{name}%"))

    add_delivery("failed", 0, "onehall.test")
    assert count_reports() == 0
    assert do(queries.get_subscription, organisation, name)["failed"] == 0
    add_delivery("failed", 1)
    assert [count_reports(), count_reports()] == [1, 1]
    add_delivery("failed", 3)
    add_delivery("delivered", 3.5)
    assert count_reports() == 1
    add_delivery("failed", 5)
    assert count_reports() == 2, "the receiver had worked in between"
    do(webhook_commands.retry_failed_deliveries, organisation, name)
    add_delivery("failed", 7)
    assert count_reports() == 3, "the owner believes that it works"


def test_a_test_event_goes_to_one_queue_and_the_library_reads_it(create, do, rows, name):
    queue = create(DEPARTMENT, name)["queue"]
    sent = do(webhook_commands.send_test, DEPARTMENT, name)
    with pytest.raises(WebhookTestUnderWay):
        do(webhook_commands.send_test, DEPARTMENT, name)
    [(receiver, body)] = rows("SELECT queue, body FROM queue_requests WHERE strpos(body, :id) > 0", id=sent["event_id"])
    event = Envelope.from_json(body)
    assert (receiver, event.type, event.to_dict()["data"]) == (queue, "onehall.test", {})
    activity = do(webhook_queries.get_details, DEPARTMENT, name, None, False)["activity"]
    assert [(shown["type"], shown["is_queued"]) for shown in activity["events"]] == [("onehall.test", False)]
    assert (activity["waiting"], activity["readers"]) == (None, None), "nobody has counted"


def test_the_latest_events_of_a_queue_are_those_of_its_filter(cases_database, create, name):
    create(DEPARTMENT, name, {"types": ["case.closed"]})
    publish = text(
        "INSERT INTO outbox (event_id, subject, sequence, routing_key, body, created_at, position) VALUES"
        " (gen_random_uuid(), :key, 1, :key || '.511602.a.b', :body, now() - :age * interval '1 s', 8000000 + :age)"
    )
    keys = ("case.closed.civil-affairs", "case.closed.education", "case.accepted.civil-affairs")
    with opened(cases_database, actor=DEPARTMENT) as tx, tx.session.begin_nested() as undone:
        for age, key in enumerate(keys):
            body = f'{{"type": "t", "data": {{"number": "{key}"}}}}'
            tx.session.execute(publish, {"key": key, "body": body, "age": -age})
        events = webhook_queries.get_details(tx, name, None, False)["activity"]["events"]
        assert [event["case"] for event in events] == [keys[0]]

        commands.resend_event(tx, name, events[0]["position"])
        asked = text("SELECT position, until FROM replays WHERE is_repeat AND queue LIKE :queue")
        assert tx.session.execute(asked, {"queue": f"%.{name}"}).all() == [(7999999, 8000000)]
        undone.rollback()


def test_the_choices_are_what_the_owner_is_entitled_to(do, organisation, agree):
    own = do(choices.get_choices, DEPARTMENT, None)
    assert {"question.asked", "evidence.requested"} <= set(own["types"])
    ours = sorted(item.code for item in CATALOGUE.all() if "civil-affairs" in item.departments)
    assert [item["code"] for item in own["items"]] == ours

    agree(organisation, {"items": ["residence-permit"]})
    agreed = do(choices.get_choices, organisation, "R 1")
    assert [item["code"] for item in agreed["items"]] == ["residence-permit"]
    assert {name.partition(".")[0] for name in agreed["types"]} == {"case"}
    with pytest.raises(NotFound):
        do(choices.get_choices, DEPARTMENT, "R 1")
