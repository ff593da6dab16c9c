"""The one story of all journeys: file, staff act, something changes, the applicant's side responds, staff decide."""

from __future__ import annotations

import time
import traceback
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager

from tests.journeys import checklist, expectations, notices, prints  # noqa: F401 (they register their invariants)
from tests.journeys.browser import DeadEnd
from tests.journeys.catalogue import INSPECTED_PREMISES
from tests.journeys.channels import COUNTER
from tests.journeys.city import City
from tests.journeys.dimensions import Combination
from tests.journeys.findings import PATIENCE_SECONDS
from tests.journeys.invariants import INVARIANTS, Invariant, check_what_is_left
from tests.journeys.known_failures import list_unknown
from tests.journeys.model import Journey
from tests.journeys.offer_lists import offer
from tests.journeys.ratings import rate
from tests.journeys.subscribers import Subscribers
from tests.support.servers.processes import wait_until

_WEBHOOK_ACTIONS = {"act": "pause", "decide": "resume"}
"""What the department does with its webhook before a step."""


def travel(city: City, combinations: Sequence[Combination], subscribers: Subscribers) -> list[Journey]:
    """Take all journeys through each step together, so that they share the wait for queues and messages."""
    journeys = [Journey(city, combination) for combination in combinations]
    for step, take in _STORY.items():
        if step in _WEBHOOK_ACTIONS:
            subscribers.press("webhook", _WEBHOOK_ACTIONS[step])
        for journey in _under_way(journeys):
            journey.step = step
            journey.news = ""
            with _watching(journey):
                _take_step(journey, take)
        city.settle()
        deadline = time.monotonic() + PATIENCE_SECONDS
        for journey in _under_way(journeys):
            with _watching(journey):
                for invariant in INVARIANTS:
                    if step in invariant.after:
                        _check(journey, invariant, deadline)
    is_received = Invariant(subscribers.check, (), is_eventual=True)
    deadline = time.monotonic() + PATIENCE_SECONDS
    for journey in _under_way(journeys):
        _check(journey, is_received, deadline)
    check_what_is_left(city, [journey for journey in journeys if hasattr(journey, "filer")])
    return journeys


def _under_way(journeys: Sequence[Journey]) -> list[Journey]:
    return [journey for journey in journeys if not journey.is_stuck]


@contextmanager
def _watching(journey: Journey) -> Iterator[None]:
    """Blame this journey for what goes wrong in the block, so that the others go on."""
    journey.city.reset_rate_limits()
    journey.city.officer = journey.officer or journey.city.usual_officer
    try:
        yield
    except Exception:
        journey.record("error", False, traceback.format_exc())
        journey.is_stuck = True
    journey.city.officer = journey.city.usual_officer
    unclean = journey.city.site.unclean
    journey.record("clean.responses", not unclean, list(unclean))
    unclean.clear()


def _take_step(journey: Journey, take: Callable[[Journey], None]) -> None:
    began = time.time()
    writes = journey.city.site.writes
    try:
        take(journey)
    except DeadEnd as dead_end:
        journey.record(f"next-step.{journey.step}", False, dead_end)
        journey.is_stuck = True
    else:
        journey.record(f"next-step.{journey.step}", True)
    # some changes are made by commands, and not over HTTP
    is_changed = journey.step == "change" and journey.combination.change.name != "nothing"
    journey.has_moved = is_changed or journey.city.site.writes > writes
    if journey.news:
        journey.last_news = journey.news
        journey.news_since = began


def _check(journey: Journey, invariant: Invariant, deadline: float) -> None:
    """Only an unknown violation is worth waiting for, so known ones cost no time."""
    before = dict(journey.violations)

    def is_settled() -> bool:
        journey.violations = dict(before)
        try:
            invariant.check(journey)
        except DeadEnd as dead_end:
            journey.record(f"next-step.{invariant.check.__name__}", False, dead_end)
        is_surprising = any(check not in before for check in list_unknown(journey))
        if is_surprising and invariant.is_eventual and time.monotonic() < deadline:
            journey.city.reset_rate_limits()
            return False
        return True

    wait_until("the invariant holds, or the time is over", is_settled)


def arrive(journey: Journey) -> None:
    combination = journey.combination
    city = journey.city
    service = combination.service
    if combination.change.needs_own_item:
        journey.item = service.publish(city)
    else:
        if service not in city.items:
            city.items[service] = service.publish(city)
        journey.item = city.items[service]
    journey.entitled = combination.applicant.arrive(journey)
    journey.filer = journey.entitled[0]
    if service.is_listed:
        offer(city, journey.item.code, journey.applicant)
    combination.change.prepare(journey)


def _file(journey: Journey) -> None:
    staff = journey.city.staff_api
    channel = journey.combination.channel
    journey.number = channel.file(journey, journey.filer)
    if journey.combination.service.is_filled_online:
        journey.add_form(INSPECTED_PREMISES, journey.filer)
    if journey.item.parts:
        journey.joint = journey.number
        journey.number = staff.read(f"/joint-cases/{journey.joint}")["parts"][0]["number"]
    journey.is_approved = journey.combination.is_approved_at_once
    if channel is COUNTER and not journey.company and not journey.joint:
        journey.receipt_code = COUNTER.read_receipt_code(journey, journey.filer)
    recorded = staff.read(f"/cases/{journey.number}")["channel"]
    journey.record("identity.channel", recorded == channel.recorded_as, recorded)


def _respond(journey: Journey) -> None:
    """If the first of the entitled cannot respond, that is a violation, and the journey goes on with the next one."""
    for agent in journey.entitled:
        try:
            journey.combination.course.respond(journey, agent)
        except DeadEnd as dead_end:
            if agent == journey.entitled[-1]:
                raise
            journey.record("next-step.respond", False, dead_end)
        else:
            return


_STORY: dict[str, Callable[[Journey], None]] = {
    "arrive": arrive,
    "file": _file,
    "act": lambda journey: journey.combination.course.act(journey),
    "change": lambda journey: journey.combination.change.happen(journey),
    "respond": _respond,
    "decide": lambda journey: journey.combination.course.decide(journey),
    "rate": rate,
    "follow-up": lambda journey: journey.combination.course.follow_up(journey),
}
