"""Puts a journey through the three checks: says from its model who has to act, and how its case stands."""

from __future__ import annotations

from tests.journeys.catalogue import DEPENDENT_PART
from tests.journeys.channels import COUNTER, WEB
from tests.journeys.duties import describe_duty
from tests.journeys.findings import Finding
from tests.journeys.invariants import after
from tests.journeys.model import CORRECTION, QUESTION, Agent, Journey
from tests.journeys.one_outcome import Reader, Truth, check_one_outcome, check_words
from tests.journeys.page_parts import read_present
from tests.journeys.possible import check_link
from tests.journeys.told import Duty, check_told

_STEPS = ("file", "act", "change", "respond", "decide", "rate", "follow-up")
_FORMS = {CORRECTION: "/correct", QUESTION: "/answer"}


@after(*_STEPS, is_eventual=True)
def whoever_must_act_is_told_and_gets_there(journey: Journey) -> None:
    if not journey.news:
        return
    for agent in journey.entitled:
        duty = describe_duty(journey, agent)
        journey.record_all(check_told(journey.city, duty))
        if agent.person.can_sign_in:
            journey.record_all(check_link(journey.city, duty, _FORMS.get(journey.pending, "")))


@after(*_STEPS, is_eventual=True)
def all_places_state_one_outcome(journey: Journey) -> None:
    if not journey.has_moved:
        return
    people = [agent.person for agent in journey.entitled]
    private = [journey.rating] if journey.rating else []
    if journey.combination.service.name == "enquiry" and journey.granted_line:
        private.append(journey.granted_line)
    truth = Truth(
        journey.number,
        journey.outcome,
        journey.office,
        tuple(_find_reader(journey, agent) for agent in journey.entitled),
        is_transferred=journey.is_transferred,
        receipt_code=journey.receipt_code,
        names=(*(person.name for person in people), *(person.id_number for person in people)),
        private=tuple(private),
    )
    journey.record_all(check_one_outcome(journey.city, truth))


@after("decide", is_eventual=True)
def a_bundle_has_one_outcome(journey: Journey) -> None:
    """If its first part is refused, the second never begins, and nobody may go on waiting for it."""
    if not journey.joint or journey.combination.course.name != "refuse":
        return
    for agent in journey.entitled:
        reader = _find_reader(journey, agent)
        if reader.browser is None:
            continue
        path = f"/joint/{journey.joint}"
        listed = reader.browser.open(f"{reader.base}/cases")
        journey.record_all([Finding("outcome.bundle-list", any(path in url for url in listed.links), listed)])
        above_parts = read_present(reader.browser.open(reader.base + path)).partition("各项进度")[0]
        journey.record_all(check_words({"bundle-page": above_parts}, says="没有|未获|未能", never="正在办理"))
        if agent.person.can_sign_in:
            duty = Duty(
                agent.person, DEPENDENT_PART, "不会开始", since=journey.news_since, text_says="已有结果|新的进展"
            )
            for finding in check_told(journey.city, duty):
                journey.record(f"{finding.check}-bundle", finding.holds, finding.seen)


def _find_reader(journey: Journey, agent: Agent) -> Reader:
    person = agent.person
    if person.can_sign_in:
        is_agent = bool(agent.grant) and not agent.company
        # agents and members are mailed only what demands action, and a merged account had no email address at first
        has_progress_mails = not agent.grant and journey.combination.applicant.can_sign_in
        browser = WEB.browser(journey, agent)
        api = journey.city.api(agent)
        return Reader(person, browser, api, is_agent=is_agent, has_progress_mails=has_progress_mails)
    if journey.combination.channel is COUNTER:
        return Reader(person, COUNTER.browser(journey, agent), base=COUNTER.base)
    # a visit to the counter would make the account that a partner has opened the person's own
    return Reader(person)
