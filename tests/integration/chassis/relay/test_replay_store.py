"""The relay sends from the history exactly the events that the broker would have sent to the queue, and is quick
enough."""

import select
from collections.abc import Sequence
from contextlib import closing
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from chassis.messaging import replays
from chassis.relay import replay_store
from chassis.relay.filter_history import FilterHistory
from chassis.relay.replay_store import SPAN, ReplayStore, routing_condition
from onehall.contracts import topology
from onehall.contracts.filters import MOST_PATTERNS, TYPES, EventFilter, matches

KEYS = [
    f"{type_}.{department}.511602.{kind}.{item}"
    for type_ in (
        "case.submitted",
        "case.closed",
        "case.rated",
        "evidence.requested",
        "case.requested",
        "evidence.closed",
    )
    for department in ("civil-affairs", "civil-affairs-north", "market_regulation")
    for kind in ("licence", "confirmation")
    for item in ("birth", "birth-2", "elderly-card")
]
ODD_KEYS = ["", "case", "case.submitted", "case.submitted.a.b.c", "case.submitted.a.b.c.d.e", "case.submitted..b.c.d"]
ODD_KEYS += ["case.submitted.", ".case.submitted", "case.submitted-twice.a"]


@pytest.fixture
def let_through(cases_database):
    """A function that checks the relay's filter in PostgreSQL. It returns those routing keys that match the patterns.
    With `are_others`, they are additional keys of an event. It fails if this takes more than five seconds."""

    def let_through(patterns: Sequence[str], keys: Sequence[str], *, are_others: bool = False) -> set[str]:
        condition, values = routing_condition(patterns)
        with cases_database.transaction() as session:
            cursor = session.connection.cursor()
            cursor.execute("SET LOCAL statement_timeout = '5s'")
            columns = "'-', ARRAY['-', key]" if are_others else "key, NULL::text[]"
            events = f"SELECT key, {columns} FROM unnest(%s) AS key"  # noqa: S608
            statement = f"SELECT key FROM ({events}) AS event (key, routing_key, other_keys) WHERE {condition}"  # noqa: S608
            cursor.execute(statement, [list(keys), *values])
            return {key for (key,) in cursor}

    return let_through


@pytest.mark.parametrize(
    "patterns",
    [
        EventFilter().patterns,
        EventFilter(departments=("civil-affairs",)).patterns,
        EventFilter(types=("case.closed", "case.rated"), departments=("market_regulation",), items=("*",)).patterns,
        EventFilter(kinds=("licence", "confirmation"), items=("birth", "elderly-card")).patterns,
        EventFilter(types=("case.closed", "evidence.requested"), departments=("civil-affairs",)).patterns,
        EventFilter(types=("case.closed", "evidence.requested", "case.submitted"), items=("birth", "birth-2")).patterns,
        topology.service_queue("notify", "cases").patterns,
        ("case.submitted.civil-affairs.*.*.birth", "case.*.market_regulation.511602.*.elderly-card"),
        ("case.closed.#", "case.submitted.#"),
        ("case.*.#",),
        ("case.closed.#", "case.*.*.*.*.birth"),
        (),
    ],
)
def test_the_sql_filter_matches_the_same_keys_as_the_broker(let_through, patterns):
    keys = [*KEYS, *ODD_KEYS]
    expected = {key for key in keys if matches(patterns, key)}
    assert let_through(patterns, keys) == expected
    assert let_through(patterns, keys, are_others=True) == expected


def test_the_largest_filter_is_as_quick_as_a_small_one(let_through):
    """When the filter was a single regular expression, it took longer than the relay allows for a statement, and the
    relay stopped."""
    items = tuple(f"{number:02}-{'x' * 60}" for number in range(MOST_PATTERNS // len(TYPES)))
    patterns = EventFilter(types=TYPES, departments=("civil-affairs",), items=items).patterns
    keys = [f"case.submitted.civil-affairs.511602.licence.99-{'x' * 55}{number}" for number in range(SPAN)]
    assert let_through(patterns, keys) == set()


def test_a_service_queue_has_one_filter_and_needs_no_query():
    """Most databases have no table of previous filters."""
    queue, filters = topology.service_queue("notify", "identity"), FilterHistory(cursor=None)
    for judge in (filters.filter_at(queue, 1), filters.filter_when(queue, datetime.now(UTC))):
        assert judge.patterns == queue.patterns


def test_a_wakeup_during_a_read_is_not_lost(servers, cases_database, monkeypatch):
    wait = select.select

    def require_notification(*arguments):
        ready = wait(*arguments)
        assert any(ready), "it has waited until its time was over"
        return ready

    with closing(ReplayStore(servers.environment["ONEHALL_CASES_DATABASE_URL"], "cases")) as store:
        with cases_database.transaction() as session:
            replays.wake(session)
        store.queues()
        monkeypatch.setattr(replay_store, "select", SimpleNamespace(select=require_notification))
        store.wait(30)
