"""Property test of channel fallback: whoever has a working channel is notified of what they must act on, once and in
time, and gets nothing stale."""

from __future__ import annotations

import uuid
from dataclasses import dataclass, field
from typing import Any

import pytest
from hypothesis import HealthCheck, Phase, example, given, settings
from hypothesis import strategies as st
from sqlalchemy import text

from chassis.db.database import Database
from services.notify.channels.base import Unavailable
from services.notify.domain import LETTER, MAIL, SMS
from services.notify.kinds.table import kind_of
from services.notify.kinds.topics import ACTION
from services.notify.letters import commands as letters
from tests.support.notify.recipients import ASKED, OFFICER, REFUSED, REOPENED, Town

CHANNELS = (MAIL, SMS, LETTER)
IN_TIME = 50
"""Within how many hours somebody hears what they must act on, if one channel works all the time. Letters are looked at
once a day."""

IN_TIME_AFTER_OUTAGES = 100
"""The same if the provider of another channel did not work. Its messages wait for a day, before a letter for three."""

STEPS = (
    (ASKED, "accepted", "correction_requested", ""),
    ("case.corrected", "correction_requested", "accepted", ""),
    ("case.lapsed", "correction_requested", "lapsed", ""),
    ("case.approved", "accepted", "closed", "approved"),
    (REFUSED, "accepted", "closed", "refused"),
    (REOPENED, "closed lapsed", "accepted", ""),
)
"""What may happen to a case: the event, the states before it, the state after it, and the decision."""

DEMANDING = {event for event, *_ in STEPS if kind_of(event).topic == ACTION}


@dataclass
class Scenario:
    """A person with one case, and what has reached them (`received`): ids of events, each with its channel.

    - `works_since`: since which hour each channel has worked without a break.
    - `wants`: by how many channels the person wanted to hear the last event. 0 means only in the inbox.
    - `reopening_id`: the event that has reopened the case. It stays true until the case ends again.
    """

    town: Town
    person: str
    number: str = field(default_factory=lambda: str(uuid.uuid4()))
    state: str = "accepted"
    hour: int = 0
    open: set[str] = field(default_factory=lambda: set(CHANNELS))
    alive: set[str] = field(default_factory=lambda: set(CHANNELS))
    down: set[str] = field(default_factory=set)
    in_time: int = IN_TIME
    works_since: dict[str, int] = field(default_factory=lambda: dict.fromkeys(CHANNELS, 0))
    channels: tuple[str, ...] = (MAIL,)
    last_event: str = ""
    last_id: str = ""
    reopening_id: str = ""
    last_hour: int = 0
    wants: int = 1
    received: list[tuple[str, str]] = field(default_factory=list)
    seen: int = 0

    def happen(self, choice: int) -> None:
        """Let one of the things happen that may happen to the case now."""
        possible = [step for step in STEPS if self.state in step[1].split()]
        event, _, after, decision = possible[choice % len(possible)]
        self.state, self.last_event, self.last_hour, self.wants = after, event, self.hour, len(self.channels)
        self.town.notify(self.person, event, self.number, after, decision)
        self.last_id = self.town.last_event
        if event == REOPENED:
            self.reopening_id = self.last_id
        elif after in ("closed", "lapsed"):
            self.reopening_id = ""

    def address(self, channel: str, how: str) -> None:
        """Let an address die, or work again. If it is `lost`, only later reports say that nothing arrives."""
        known = self.town.register.people[self.person]
        if channel == LETTER:
            # whoever has moved is still registered at the old address
            self.alive = self.alive - {LETTER} if how != "works" else self.alive | {LETTER}
        else:
            carrier, address = self.town.carriers[channel], known.email if channel == MAIL else known.phone
            for kind, addresses in (("dead", carrier.dead), ("lost", carrier.lost)):
                (addresses.add if how == kind else addresses.discard)(address)
            self.alive = self.alive | {channel} if how == "works" else self.alive - {channel}
        self.note_change()

    def contract(self, channel_set: set[str]) -> None:
        self.open = channel_set
        self.town.open(*channel_set)
        self.note_change()

    def outage(self, channel: str, how: str) -> None:
        """Let a provider refuse our account, as after an unpaid bill, or take messages again."""
        self.town.carriers[channel].error = None if how == "works" else Unavailable("account")
        self.down = self.down - {channel} if how == "works" else self.down | {channel}
        self.in_time = IN_TIME_AFTER_OUTAGES
        self.note_change()

    def note_change(self) -> None:
        working = self.open & self.alive - self.down
        self.works_since = {channel: self.works_since.get(channel, self.hour) for channel in working}

    def choose(self, channels: tuple[str, ...], digest: str | None, is_quiet: bool) -> None:
        offered = [channel for channel in channels if channel in self.open or channel == MAIL]
        topics = {ACTION: ["inbox", *offered], "progress": offered}
        quiet = {"from": "00:00", "until": "23:59"} if is_quiet else None
        self.town.choose(self.person, topics=topics, digest=digest, quiet_hours=quiet)
        self.channels = tuple(offered)

    def wait(self, hours: int) -> None:
        self.hour += hours
        self.town.pass_hours(hours)
        if LETTER in self.open:
            self.post()

    def post(self) -> None:
        """Print and post the letters as officers do every day. What cannot be delivered comes back."""
        for letter in self.town.print_letters():
            if LETTER in self.alive:
                self.record_arrival(LETTER, letter["letter"].replace("-", "").lower())
            else:
                letters.note_return(self.town.database, OFFICER, letter["letter"], "moved")
        self.town.deliver()

    def record_arrival(self, channel: str, delivery: str) -> None:
        """Note that a message has arrived. `delivery` is the beginning of its id, without hyphens."""
        query = text(
            "SELECT event, CAST(event_id AS text) AS event_id FROM deliveries"
            " WHERE recipient = :person AND replace(CAST(id AS text), '-', '') LIKE :id"
        )
        with self.town.database.transaction() as session:
            row = session.execute(query, {"id": f"{delivery}%", "person": self.person}).one()
        if row.event in DEMANDING:
            assert row.event_id in (self.last_id, self.reopening_id), f"{row.event} is no longer true"
            self.received.append((row.event_id, channel))

    def check(self) -> None:
        for sent in self.town.delivered[self.seen :]:
            self.record_arrival(sent.channel, sent.id.replace("-", ""))
        self.seen = len(self.town.delivered)
        if self.last_event not in DEMANDING:
            return
        reached_by = [channel for event, channel in self.received if event == self.last_id]
        assert len(reached_by) == len(set(reached_by)) <= max(1, self.wants), "nobody hears the same twice"
        hours = [self.hour - max(since, self.last_hour) for since in self.works_since.values()]
        if self.wants and any(waited >= self.in_time for waited in hours):
            assert reached_by, f"{self.last_event} was not heard"


channel_set = st.sets(st.sampled_from(CHANNELS), min_size=1)
changes = st.one_of(
    st.tuples(st.just("address"), st.sampled_from(CHANNELS), st.sampled_from(["dead", "lost", "works"])),
    st.tuples(st.just("outage"), st.sampled_from([MAIL, SMS]), st.sampled_from(["down", "works"])),
    st.tuples(st.just("contract"), channel_set),
    st.tuples(
        st.just("choose"),
        st.lists(st.sampled_from(CHANNELS), unique=True).map(tuple),
        st.sampled_from([None, "day", "week"]),
        st.booleans(),
    ),
)
happens = st.tuples(st.just("happen"), st.integers(0, 2))
waits = st.tuples(st.just("wait"), st.sampled_from([1, 26, 80]))
acts = st.one_of(changes, changes, happens, happens, waits)


@pytest.mark.slow
@settings(
    max_examples=settings().max_examples // 10,
    phases=[Phase.explicit, Phase.reuse, Phase.generate, Phase.shrink],
    suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow],
)
@given(st.lists(acts, min_size=4, max_size=14))
@example([("choose", (SMS,), None, False), ("contract", {MAIL, LETTER}), ("happen", 0)])
@example([("choose", (MAIL,), "day", True), ("address", MAIL, "dead"), ("happen", 0)])
@example([("address", MAIL, "dead"), ("address", SMS, "dead"), ("happen", 2), ("happen", 0)])
@example(
    [("choose", (MAIL, LETTER), None, False), ("address", MAIL, "dead"), ("address", LETTER, "dead"), ("happen", 0)]
)
@example([("choose", (MAIL, SMS), None, False), ("address", MAIL, "lost"), ("address", SMS, "lost"), ("happen", 0)])
@example([("outage", MAIL, "down"), ("happen", 0), ("outage", SMS, "down"), ("wait", 80)])
@example([("outage", MAIL, "down"), ("happen", 1), ("happen", 0), ("happen", 0)])
def test_reachable_user_is_notified_once_in_time_and_never_of_stale_events(
    notify_database: Database, acts: list[tuple[Any, ...]]
) -> None:
    town = Town(notify_database)
    try:
        scenario = Scenario(town, town.settle_in("wang"))
        for name, *values in (*acts, ("wait", 26), ("wait", 26), ("wait", 80)):
            getattr(scenario, name)(*values)
            scenario.check()
    finally:
        town.close()
