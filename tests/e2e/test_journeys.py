"""Features where they cross: one story for every pair of applicant, channel, service, course and change, in a city
without the demo. `tests/journeys` has the values and the invariants, and `docs/develop/testing.md` explains them."""

from __future__ import annotations

import json
from contextlib import closing, suppress
from datetime import UTC, datetime

import pytest

from chassis.db import job_scheduler
from services.identity.people.staff import new_staff
from tests.conftest import PORT, STATE
from tests.harness.checkout import get_commit
from tests.journeys.account_recovery import LockedOut
from tests.journeys.bad_ratings import BadRating
from tests.journeys.browser import Browser, translate
from tests.journeys.care_homes import check_care_home
from tests.journeys.city import DEPARTMENT, PASSWORD, SETTINGS, City, found_city
from tests.journeys.dimensions import Combination, list_for_ci, list_for_long_run, select_sixth
from tests.journeys.erasure import check_erasure
from tests.journeys.granted_cases import check_granted_cases
from tests.journeys.known_failures import list_expected, list_fixed, list_unknown
from tests.journeys.leader_report import check_report
from tests.journeys.mandates import MandateStory, get_licence_back
from tests.journeys.model import Journey, Person
from tests.journeys.objections import DisputedRecord
from tests.journeys.personal_data import Audit
from tests.journeys.public_answers import CorrectedAnswer, return_and_approve_bulletin
from tests.journeys.records import connect_register
from tests.journeys.reorganisation import Reorganisation
from tests.journeys.reported_cases import ReportedCase
from tests.journeys.second_site import CLIENT_PAGE, add_library
from tests.journeys.signed_decisions import SignedDecisions
from tests.journeys.stated_subject import StatedSubject
from tests.journeys.story import travel
from tests.journeys.subscribers import TEST_EVENT, Subscribers
from tests.journeys.traces import UNTRACED, leave_traces
from tests.journeys.travelling_cards import TravellingCards
from tests.journeys.wechat_follower import WechatFollower, list_settings, open_wechat_login
from tests.support.checks.personal_data import HOW_TO, OWNED
from tests.support.checks.plain_answers import connect, list_undeclared_answers
from tests.support.checks.stored_texts import count_plain_texts
from tests.support.e2e.library import wait_for_sign_out
from tests.support.fakes.wechat import Account
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until

BATCH = 50
"""How many journeys take their steps together. The first test of a batch takes the time of all."""

pytestmark = [pytest.mark.no_retry, pytest.mark.timeout(1_800)]


def pytest_generate_tests(metafunc):
    if "combination" not in metafunc.fixturenames:
        return
    if metafunc.function is test_long_journey_of_first_half:
        rows = list_long_journeys(metafunc.config)[0::2]
    elif metafunc.function is test_long_journey_of_second_half:
        rows = list_long_journeys(metafunc.config)[1::2]
    elif chosen := metafunc.config.getoption("journey"):
        try:
            rows = [Combination.parse(journey_id) for journey_id in chosen]
        except ValueError as error:
            raise pytest.UsageError(str(error)) from None
    else:
        rows = list_for_ci()
    metafunc.parametrize("combination", rows, ids=[row.id for row in rows])


def list_long_journeys(config: pytest.Config) -> list[Combination]:
    # Generating the triples takes seconds, which a run without them saves.
    if config.getoption("journey") or config.getoption("markexpr") == "not long":
        return []
    chosen = config.getoption("further_journeys")
    if chosen == "all":
        return list_for_long_run()
    return list_for_long_run(int(chosen or select_sixth(get_commit(config.rootpath))))


@pytest.fixture(scope="module")
def wechat():
    with closing(Account()) as account:
        yield account


@pytest.fixture(scope="module")
def platform(worker, wechat):
    with pytest.MonkeyPatch.context() as settings:
        for name, value in (SETTINGS | list_settings(wechat)).items():
            settings.setenv(name, value)
        with fresh(STATE / f"test-journeys-{worker}", PORT + 30 + 4 * worker, poll_scale=0.2, demo=False) as platform:
            platform.up()
            settings.undo()
            yield platform


@pytest.fixture(scope="module")
def city(platform, tmp_path_factory):
    folder = tmp_path_factory.mktemp("journeys")
    found_city(platform, folder)
    with closing(City(platform, folder)) as city:
        open_wechat_login(city)
        yield city


@pytest.fixture(scope="module")
def subscribers(city):
    with closing(Subscribers(city)) as subscribers:
        subscribers.connect()
        yield subscribers


@pytest.fixture(scope="module")
def finished():
    return {}


@pytest.fixture
def journey(combination, city, subscribers, finished, request):
    """The finished journey. It travels together with the next ones that this run has selected."""
    if combination not in finished:
        tests = [item for item in request.session.items if getattr(item, "function", None) is request.function]
        selected = [item.callspec.params["combination"] for item in tests]
        batch = selected[selected.index(combination) :][:BATCH]
        # If the whole batch breaks, its other tests fail without running it again.
        finished.update(dict.fromkeys(batch))
        finished.update(zip(batch, travel(city, batch, subscribers), strict=True))
    assert finished[combination], "the batch has broken; its first test says why"
    return finished[combination]


def test_journey(journey):
    judge(journey)


# `tests/harness/sharding.py` knows these two by their names, and gives each to the next free worker.
@pytest.mark.long
def test_long_journey_of_first_half(journey):
    judge(journey)


@pytest.mark.long
def test_long_journey_of_second_half(journey):
    judge(journey)


def judge(journey: Journey) -> None:
    problems = [f"{check} fails {journey.violations[check]}" for check in list_unknown(journey)]
    problems += [f"{row.check} holds, but known_failures.py expects: {row.bug}" for row in list_fixed(journey)]
    if problems:
        pytest.fail("\n\n".join([*problems, f"To run it alone: --journey {journey.combination.id}"]), pytrace=False)
    if expected := list_expected(journey):
        pytest.xfail(", ".join(sorted({f"{row.check} ({row.mechanism})" for row in expected})))


def test_a_site_that_the_operator_adds_signs_people_in_and_out(city):
    reader = Person.new(username="du.zhe")
    city.register(reader)
    operator, browser = city.sign_in_afresh(city.operator), city.browser(reader)
    with add_library(city, operator) as library:
        consent = browser.post(f"{library}/sign-in")
        assert reader.name in browser.submit(consent.forms[0], {"decision": "allow"}).text
        assert translate("clients.hourly") in operator.open(CLIENT_PAGE).text

        browser.post("/logout")
        wait_for_sign_out(browser.http, library)

        # The site still has its first secret.
        operator.post(f"{CLIENT_PAGE}/rotate").require_ok()
        browser = city.sign_in_afresh(reader)
        assert reader.name in browser.post(f"{library}/sign-in").text
        browser.post(f"{library}/sign-out")
        assert browser.get("/account/security").path == "/login"

        browser = city.sign_in_afresh(reader)
        operator.post(f"{CLIENT_PAGE}/end-previous").require_ok()
        assert browser.post(f"{library}/sign-in").status == 400
        operator.post(f"{CLIENT_PAGE}/disable").require_ok()
        assert browser.post(f"{library}/sign-in").path == "/oauth/authorize"
    listed = {record["id"]: record for record in map(json.loads, city.run("client", "list").splitlines())}
    assert (listed["library"]["kind"], listed["library"]["status"]) == ("website", "disabled")


def test_a_department_sees_its_reader_and_sends_an_event_again(subscribers):
    counts = translate("subscription.queue-counts", waiting=0, readers=1)
    wait_until("the reader is counted", lambda: counts in subscribers.open("queue").text)
    assert translate("event-client.unused") not in subscribers.open("queue").text

    subscribers.press("webhook", "test")
    wait_until("it has arrived", lambda: subscribers.read("webhook").count(TEST_EVENT) == 2)
    wait_until("it is shown", lambda: translate("subscription.not-yet") not in subscribers.open("webhook").text)
    deliveries = next(form for form in subscribers.open("webhook").forms if ["resend-delivery"] in form.values.values())
    newest = subscribers.press("webhook", "resend-delivery", delivery=deliveries.buttons[0][1])
    assert translate("webhook.replayed") in newest.text
    wait_until("it has arrived again", lambda: subscribers.read("webhook").count(TEST_EVENT) == 3)


def test_an_auditor_finds_who_came_in_and_who_tried(city):
    auditor = Person.new(username="shen.ji", role="auditor")
    city.register(auditor)
    browser = Browser(city.site)
    for password in ("mistyped", PASSWORD):
        browser.post(browser.open("/login/start").url, {"username": auditor.username, "password": password})
    for what in ("sign-in-failed", "sign-in"):
        found = browser.post("/auditor/log", {"viewer": auditor.username, "what": what}).require_ok()
        assert found.text.count("IP 地址 ") == 1
    assert city.desk.get("/auditor/log").status == 403


def test_a_supervisor_is_led_to_a_new_colleague(city):
    supervisor = Person.new(username="zhu.guan", role="officer supervisor")
    city.register(supervisor)
    city.run("user", "add", "xin.ren", "--name", "辛仁", "--role", "clerk", "--department", DEPARTMENT, "--invite")
    with city.call(datetime.now(UTC)).transaction() as tx:
        job_scheduler.advance(tx.session, new_staff.ANNOUNCE, {DEPARTMENT: tx.now})
    browser = Browser(city.site)
    browser.post(browser.open("/login/start").url, {"username": supervisor.username, "password": PASSWORD})
    path = "/department/new-staff"
    wait_until("the inbox links to the list", lambda: any(link.endswith(path) for link in browser.open("/inbox").links))
    assert "辛仁" in browser.open(path).text


def test_a_leader_reads_the_report_on_all_journeys(city, subscribers, finished):
    """The cases in the database are the measure, so this holds for whichever journeys have run."""
    leader = Person.new(username="gao.yuan", role="leader")
    city.register(leader)
    if not any(combination.service.name == "township" for combination in finished):
        travel(city, [Combination.parse("person-api-township-approve-nothing")], subscribers)
    [(number,)] = city.ledger.query("cases", "SELECT min(number) FROM cases")
    browser = Browser(city.site)
    landing = browser.post(browser.open("/login/start").url, {"username": leader.username, "password": PASSWORD})
    assert landing.require_ok().path == "/report"
    check_report(city, browser)
    assert browser.get(f"/cases/{number}").status == 404
    assert browser.get("/report?region=510100").status == 403
    assert city.desk.get("/report").status == 403


def test_an_officer_downloads_the_granted_cases_of_all_journeys(city, subscribers):
    travel(city, [Combination.parse("person-api-written-approve-nothing")], subscribers)
    check_granted_cases(city)


def test_two_officers_erase_the_files_and_texts_of_a_journey(city, subscribers):
    (journey,) = travel(city, [Combination.parse("person-web-written-question-nothing")], subscribers)
    check_erasure(journey)


@pytest.fixture(scope="module")
def cards(city):
    return TravellingCards(city)


def test_a_card_from_another_county_is_collected_when_it_has_arrived(cards):
    cards.collect_at_hall()


def test_a_card_that_comes_by_post_calls_nobody_to_a_hall(cards):
    cards.get_by_post()


def test_an_applicant_objects_to_a_record_and_gets_an_answer_and_a_decision(city):
    DisputedRecord(city).travel()


def test_a_daughter_acts_for_her_mother_from_the_offer_to_its_end(city):
    story = MandateStory(city)
    story.offer_to_a_number()
    story.offer_to_an_account()
    story.apply()
    story.open_another_service()
    story.correct()
    story.end()


def test_a_clerk_gives_a_licence_to_its_holders_new_account(city):
    get_licence_back(city)


def test_a_follower_signs_in_with_wechat_and_is_told_there(city, wechat):
    WechatFollower(city, wechat).travel()


def test_a_case_goes_on_after_its_only_phone_is_lost(city):
    LockedOut(city, "app").recover_at_counter()


def test_a_case_goes_on_after_the_wait_of_a_recovery(city):
    LockedOut(city, "web").recover_after_waiting()


@pytest.mark.parametrize("is_of_company", [False, True], ids=["person", "company"])
def test_a_bad_rating_reaches_the_department_and_its_answer_the_author(city, is_of_company):
    BadRating(city, is_of_company=is_of_company).travel()


def test_a_case_of_another_site_is_followed_in_every_channel_and_rated(city):
    story = ReportedCase(city)
    story.apply()
    story.be_asked_for_more()
    story.get_result_and_rate()
    story.remove()


def test_a_resident_rates_a_care_home_that_an_officer_has_imported(city):
    check_care_home(city)


def test_a_message_is_answered_and_its_published_answer_corrected(city):
    story = CorrectedAnswer(city)
    story.write_and_answer()
    story.score()
    story.correct()


def test_a_bulletin_is_returned_and_then_approved(city):
    return_and_approve_bulletin(city)


def test_a_case_is_taken_up_after_each_change_of_the_city(city):
    story = Reorganisation(city)
    story.merge()
    story.reopen()
    story.disable_officer()


def test_the_result_of_an_imported_service_states_the_officers_subject(city):
    story = StatedSubject(city)
    story.state_line()
    story.state_nothing()


def test_a_signer_signs_an_approval_and_confirms_its_revocation(city):
    story = SignedDecisions(city, "文化旅游局", "临时演出审批", has_reviewer=False)
    story.propose_and_send_back()
    story.sign_approval()
    story.revoke()


def test_a_reviewer_and_a_signer_sign_an_approval_and_a_refusal(city):
    story = SignedDecisions(city, "体育局", "临时占用体育场地审批", has_reviewer=True)
    story.propose_and_send_back()
    story.sign_approval()
    story.sign_refusal()


def test_personal_data_is_treated_as_declared(city):
    """This comes last: it searches what all journeys have left, and then lets months pass."""
    connect_register(city)
    leaving = leave_traces(city, "person-api-written-approve-closed")
    city.settle()
    merging = leave_traces(city, "offline-counter-written-approve-merged")
    (closed,) = leaving.filer.person.subjects
    [(former,)] = city.ledger.query("cases", "SELECT account FROM tickets WHERE id = %s", merging.booking)
    # Their text messages go out half a minute apart, so only the events are awaited.
    wait_until("the queues are empty", city.ledger.is_quiet)
    with Audit(city) as audit:
        export = city.browser(leaving.filer.person).http.get("/account/data.json").raise_for_status().json()
        violations = [*audit.check_columns(), *audit.check_export(closed, export)]
        violations += list_undeclared_answers(city.environment)
        with connect(city.environment, "cases") as session:
            assert count_plain_texts(session) == 0, "a typed text is stored unencrypted"

        before_closing = audit.count([closed])
        before_merge = audit.count([former])
        for journey in (leaving, merging):
            journey.combination.change.happen(journey)
        (remaining,) = merging.filer.person.subjects

        def list_violations():
            closing_and_merge = [
                *audit.check_closing(before_closing, closed),
                *audit.check_merge(before_merge, remaining),
            ]
            return [*closing_and_merge, *audit.check_ended_accounts()]

        # After a timeout, the violations say more than its error.
        with suppress(AssertionError):
            wait_until("the events are handled", lambda: not list_violations())
        violations += [*list_violations(), *audit.check_retention()]

    traced = {entry.name for entry in (*before_closing, *before_merge)}
    untraced = {entry.name for entry in OWNED} - traced
    violations += [f"`leave_traces` leaves nothing in {name}" for name in sorted(untraced - UNTRACED)]
    violations += [f"{name} is traced now: remove it from `UNTRACED`" for name in sorted(UNTRACED - untraced)]
    if violations:
        pytest.fail("\n".join([*violations, HOW_TO]), pytrace=False)
