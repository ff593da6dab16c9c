"""Numbers, the calling order, the clerk's pages and the end of a hall's day."""

import re
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.db.job_scheduler import run_due
from chassis.domain.calendars import published
from chassis.domain.working_days import LOCAL
from chassis.runtime.service import ANONYMOUS
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, NotPermitted, ServiceUnavailable
from services.cases import account_erasure, account_merge, personal_data_export
from services.cases.city import directory
from services.cases.city.cross_region.city_directory import Places
from services.cases.filing.drafts.commands import begin_draft
from services.cases.hall_queue import (
    board,
    booking_check_in,
    booking_queries,
    booking_times,
    bookings,
    counter_actions,
    counter_states,
    line_schedule,
    retention,
    statistics,
    store,
    ticket_machines,
    tickets,
)
from tests.support.cases.transactions import opened, transaction
from tests.support.checks.sql_counter import counting
from tests.support.gateway.city import set_city
from tests.support.gateway.counter import ANOTHER, serving
from tests.support.gateway.fakes import BASE, make_token

HALL = "civic-centre"
DEMO = directory.for_readers(directory.of_demo())
PLACES = Places.of(DEMO)
MONDAY = datetime(2026, 3, 2, 10, tzinfo=LOCAL)
CLERK = Actor("clerk-1", "hall", roles=("clerk",), hall=HALL, channel="hall")
KIOSK = Actor("kiosk", "kiosk", scopes=("tickets",), hall=HALL)
HOLDER = Actor("holder", "web", acr=3)


@pytest.fixture
def do(cases_database):
    def call(function, *args, actor=CLERK, now=MONDAY, places=PLACES, **more):
        with opened(cases_database, actor=actor, now=now, places=places, calendars=published(None)) as tx:
            return function(tx, *args, **more)

    call(lambda tx: tx.session.execute(text("TRUNCATE tickets, counters, hall_days, schedule")))
    call(counter_actions.choose_counter, 1, ["A"])
    return call


def take(do, line="A", **context):
    return do(tickets.take_ticket, HALL, line, **{"actor": KIOSK} | context)["number"]


def book(do, **fields):
    usual = {
        "hall": HALL,
        "line": "A",
        "day": MONDAY.date(),
        "state": "booked",
        "starts_at": MONDAY,
        "account": "holder",
    }
    return do(lambda tx: store.add(tx.session, store.Ticket(**usual | fields)))


def call_all(do, clerk=CLERK):
    called, finishes = [], None
    while ticket := do(counter_actions.call_next, finishes, actor=clerk):
        assert do(counter_actions.call_next, finishes, actor=clerk) == ticket
        called.append(ticket["number"])
        finishes = ticket["id"]
    return called


@pytest.mark.no_retry
def test_five_clerks_who_press_twice_call_each_of_200_tickets_once(do):
    clerks = [replace(CLERK, subject=f"clerk-{number}") for number in range(1, 6)]
    for number, clerk in enumerate(clerks, 1):
        do(counter_actions.choose_counter, number, ["A"], actor=clerk)
    with ThreadPoolExecutor(5) as pool:
        list(pool.map(lambda _: do(tickets.draw, PLACES.halls[HALL], "A", None, False, True), range(200)))
        called = [number for each in pool.map(lambda clerk: call_all(do, clerk), clerks) for number in each]
    assert sorted(called) == [f"A{number:03}" for number in range(1, 201)]
    assert {(each.state, each.calls) for each in do(lambda tx: store.find(tx.session))} == {("served", 1)}


def test_due_bookings_and_priority_go_first_but_every_third_call_takes_the_longest_wait(do):
    for _ in range(6):
        take(do)
    for number in ("A003", "a4", "Ａ００５", "A006"):
        do(tickets.set_priority, number, True)
    book(do, state="waiting", number="A007", arrived_at=MONDAY)
    assert call_all(do) == ["A007", "A003", "A001", "A004", "A005", "A002", "A006"]


def test_slots_follow_make_up_days_the_lunch_break_and_midnight():
    def times(letter, day):
        return [
            f"{at.astimezone(LOCAL):%H:%M}"
            for at in line_schedule.slots(PLACES.halls[HALL].lines[letter], day, published(None).of("511602"))
        ]

    assert times("B", date(2026, 2, 28))[11:13] == ["11:45", "13:00"]
    assert times("B", date(2026, 3, 7)) == times("B", date(2026, 10, 1)) == times("B", date(2099, 3, 2)) == []
    assert times("A", date(2026, 10, 1))[::95] == ["00:00", "23:45"]


def test_numbers_are_issued_in_opening_hours_and_restart_at_midnight_in_china(do):
    late = MONDAY.replace(hour=23, minute=59)
    assert [take(do)] == call_all(do) == ["A001"]
    assert [take(do, now=late), take(do, now=late + timedelta(minutes=1))] == ["A002", "A001"]
    assert take(do, "B", now=datetime(2026, 2, 28, 12, 30, tzinfo=LOCAL)) == "B001"
    with pytest.raises(ActionNotAllowed, match="closed"):
        take(do, "B", now=late)
    assert take(do, "B", now=late, actor=CLERK) == "B001"
    # the demo's first line never closes: on a make-up day, a Sunday, or in a year without a calendar
    for day in ((2026, 2, 28), (2026, 3, 8), (2027, 1, 1), (2099, 1, 5)):
        assert take(do, now=datetime(*day, 22, tzinfo=LOCAL)) == "A001"


def test_only_the_halls_clerks_and_devices_issue_numbers_and_only_clerks_give_priority(do):
    for actor in (HOLDER, replace(CLERK, hall=None), replace(KIOSK, hall="other"), replace(KIOSK, scopes=())):
        with pytest.raises(NotPermitted):
            take(do, actor=actor)
    with pytest.raises(NotPermitted):
        do(tickets.take_ticket, HALL, "A", None, True, actor=KIOSK)


def test_a_missed_ticket_returns_once_within_half_an_hour(do):
    number = take(do)
    do(counter_actions.call_next, do(counter_actions.call_next, None)["id"], True)
    with pytest.raises(ActionNotAllowed):
        do(tickets.return_ticket, number, now=MONDAY + timedelta(minutes=31))
    do(tickets.return_ticket, number)
    do(counter_actions.call_next, do(counter_actions.call_next, None)["id"], True)
    with pytest.raises(ActionNotAllowed):
        do(tickets.return_ticket, number)


def test_a_colleague_takes_a_counter_over_only_on_purpose(do):
    take(do)
    ticket, colleague = do(counter_actions.call_next, None), replace(CLERK, subject="clerk-2")
    with pytest.raises(ActionNotAllowed, match="taken"):
        do(counter_actions.choose_counter, 1, ["A"], actor=colleague)
    do(counter_actions.choose_counter, 1, ["A"], True, actor=colleague)
    assert do(counter_actions.get_queue, actor=colleague)["ticket"] == ticket
    assert do(counter_actions.get_queue)["counter"] is None


def test_tickets_lapse_at_midnight_and_lose_their_account_after_30_days(do, cases_database):
    book(do)
    for days, states in ((0, ["booked"]), (1, ["lapsed"]), (29, ["lapsed"]), (30, [])):
        for name, handler in ((store.DAY_END, retention.end_day), (retention.ANONYMIZE, retention.anonymize_day)):
            run_due(cases_database, "cases", name, handler, MONDAY + timedelta(days=days))
        assert [each["state"] for each in do(personal_data_export.get_own_tickets, actor=HOLDER)] == states


def test_merged_accounts_keep_the_earlier_booking_and_a_closed_one_keeps_none(do):
    tuesday = MONDAY + timedelta(days=1)
    book(do, account="former")
    book(do, starts_at=tuesday, day=tuesday.date())
    do(lambda tx: account_merge._merge(tx.session, "former", "holder"))
    assert [each["state"] for each in do(personal_data_export.get_own_tickets, actor=HOLDER)] == ["booked", "cancelled"]
    do(lambda tx: account_erasure.erase_account(tx.session, HOLDER.subject))
    assert {(each.state, each.account) for each in do(lambda tx: store.find(tx.session))} == {("cancelled", None)}


def later(minutes):
    return MONDAY + timedelta(minutes=minutes)


def test_the_wait_counts_the_other_lines_of_a_counter_and_follows_each_change(do):
    do(counter_actions.choose_counter, 1, ["A", "C"])
    first, _, _, own = (do(tickets.take_ticket, HALL, line)["id"] for line in "AAAC")

    def wait():
        status = do(board.get_ticket_status, own)
        return status["ahead"], status["minutes"], status["outlook"]

    assert wait() == (3, 45, "open")
    do(tickets.give_up_ticket, first, actor=HOLDER)
    assert wait() == (2, 30, "open")
    do(counter_actions.set_counter_state, "paused")
    assert wait()[2] == "unstaffed"
    assert call_all(do) == ["A002", "A003", "C001"]
    with pytest.raises(ActionNotAllowed):
        do(tickets.give_up_ticket, own)


def test_the_wait_learns_from_finished_visits(do):
    *_, last = (do(tickets.take_ticket, HALL, "A")["id"] for _ in range(3))
    do(counter_actions.call_next, do(counter_actions.call_next, None)["id"], now=later(48))
    assert do(board.get_ticket_status, last, now=later(48))["minutes"] == 18


def test_who_comes_early_keeps_the_time(do):
    for _ in range(9):
        take(do)
    book(do, starts_at=later(60), code="1")
    ticket = do(booking_check_in.check_in, HALL, "1")
    assert (ticket["ahead"], ticket["minutes"], ticket["starts_at"]) == (4, 60, later(60).isoformat())
    assert do(counter_actions.call_next, None, now=later(60))["id"] == ticket["id"]


def miss_early_call(do, *, is_missed=True, code="1"):
    """Check in 85 minutes early, and be away when the clerk calls."""
    book(do, starts_at=later(85), code=code, account=f"holder-{code}")
    ticket = do(booking_check_in.check_in, HALL, code)["id"]
    assert do(counter_actions.call_next, None)["id"] == ticket
    assert do(counter_actions.call_next, ticket, is_missed) is None
    return ticket


@pytest.mark.parametrize("is_missed", [True, False], ids=["not here", "call next without a card"])
def test_who_misses_an_early_call_is_called_at_the_booked_time(do, is_missed):
    ticket = miss_early_call(do, is_missed=is_missed)
    status, shown = do(board.get_ticket_status, ticket), do(board.get_board, HALL)
    assert (status["state"], status["minutes"], shown["missed"], shown["upcoming"]) == ("waiting", 85, [], [])
    assert [take(do)] == call_all(do)
    take(do, now=later(80))
    assert do(counter_actions.call_next, None, now=later(85))["id"] == ticket
    # only the call at the booked time counts, and its holder may still return once
    do(counter_actions.call_next, ticket, True, now=later(86))
    assert [each["number"] for each in do(counter_actions.get_queue, now=later(86))["missed"]] == ["A001"]


@pytest.mark.parametrize("ending", ["next", "finish"])
@pytest.mark.parametrize(("card", "state"), [("holder", "served"), ("stranger", "waiting")])
def test_only_the_holders_visit_uses_up_an_early_call(do, card, state, ending):
    ticket = book(do, starts_at=later(85), code="1").id
    do(booking_check_in.check_in, HALL, "1")
    desk = Desk(do)
    desk.press("next")
    desk.read_card(card)
    desk.press(ending)
    assert do(board.get_ticket_status, ticket)["state"] == state


def test_who_is_back_before_the_booked_time_need_not_wait_for_it(do):
    ticket = miss_early_call(do)
    desk = Desk(do)
    assert re.search(r"A001 · 11:25.*Back in line", desk.client.get("/hall/queue?lang=en").text, re.DOTALL)
    do(tickets.return_ticket, "A001")
    assert do(counter_actions.call_next, None)["id"] == ticket
    do(counter_actions.call_next, ticket, True)
    assert do(booking_check_in.check_in, HALL, "1")["number"] == "A001"
    assert do(counter_actions.call_next, None)["id"] == ticket
    do(counter_actions.finish_ticket, ticket, "A")
    assert do(counter_actions.call_next, None)["id"] == ticket, "a transfer is no missed call"


def test_missed_early_calls_hold_up_nobody(do):
    for code in range(counter_actions.MAX_UPCOMING):
        miss_early_call(do, code=str(code))
    assert [take(do)] == call_all(do)


def test_who_misses_a_machines_early_call_checks_in_again(do):
    places = replace(PLACES, halls={HALL: replace(PLACES.halls[HALL], machine_calls=True)})
    key = book(do, starts_at=later(85), code="1").id
    do(booking_check_in.check_in, HALL, "1", places=places)
    for revision, state in enumerate(("called", "missed"), 1):
        do(ticket_machines.report_ticket, HALL, key, "A900", state, 1, revision, places=places)
    again = do(booking_check_in.check_in, HALL, "1", places=places, now=later(80))
    assert (again["state"], again["starts_at"]) == ("waiting", later(85).isoformat())
    for revision, state in enumerate(("called", "missed"), 1):
        last = do(ticket_machines.report_ticket, HALL, key, "A901", state, 1, revision, places=places, now=later(85))
    assert (last["number"], last["state"]) == ("A901", "missed")


def test_the_board_has_the_clerks_order(do):
    for _ in range(5):
        take(do)
    do(tickets.set_priority, "A005", True)
    book(do, state="waiting", number="A006", arrived_at=MONDAY, starts_at=later(20))
    for now in (MONDAY, later(20)):
        of_clerk = [each["number"] for each in do(counter_actions.get_queue, now=now)["upcoming"]]
        assert do(board.get_board, HALL, now=now)["upcoming"] == of_clerk


def test_a_given_up_number_offers_a_new_booking(do):
    ticket = book(do, code="1", item="residence-permit").id
    do(booking_check_in.check_in, HALL, "1")
    do(tickets.give_up_ticket, ticket)
    desk = Desk(do)
    desk.read_card("holder")
    assert f'href="/halls/{HALL}/book"' in desk.client.get(f"/tickets/{ticket}").text
    assert "/items/residence-permit/book?hall=" in desk.client.get(f"/hall/visit/bookings/{ticket}").text


def test_a_second_booking_in_a_line_names_the_first(do):
    first = book(do, code="1", item="elderly-card", starts_at=later(60)).id
    desk = Desk(do)
    desk.read_card("holder")
    chosen = {"hall": HALL, "starts_at": later(120).isoformat()}
    page = desk.client.post("/hall/visit/items/residence-permit/book?lang=en", data=chosen, headers={"Origin": BASE})
    error = page.text.partition('role="alert"')[2].partition("</p>")[0]
    assert page.status_code == 409
    assert "11:00" in error
    assert f'href="/hall/visit/bookings/{first}"' in error


def test_a_full_day_gives_a_number_only_if_a_clerk_insists(do):
    late = MONDAY.replace(hour=23, minute=40)
    assert [take(do, now=late), take(do, now=late)] == ["A001", "A002"]
    assert do(board.get_board, HALL, now=late)["lines"][0]["outlook"] == "full"
    with pytest.raises(ActionNotAllowed, match="day-full"):
        take(do, now=late)
    with pytest.raises(NotPermitted):
        take(do, now=late, despite_full=True)
    desk = Desk(lambda *args, **more: do(*args, now=late, **more))
    assert 'name="despite"' in desk.press("issue", line="A").text
    assert "下班前可能叫不到您" in desk.press("issue", line="A", despite="full").text


def test_a_full_day_stays_full_while_its_counter_is_paused(do):
    late = MONDAY.replace(hour=23, minute=40)
    take(do, now=late)
    take(do, now=late)
    do(counter_actions.set_counter_state, "paused", now=late)
    with pytest.raises(ActionNotAllowed, match="day-full"):
        take(do, now=late)
    do(counter_actions.choose_counter, 2, ["A"], actor=replace(CLERK, subject="clerk-2"), now=late)
    do(counter_actions.set_counter_state, "open", now=late)
    assert take(do, now=late) == "A003"


def test_a_waiting_ticket_says_that_the_hall_has_closed(do):
    book(do, starts_at=later(300), code="1")
    ticket = do(booking_check_in.check_in, HALL, "1")["id"]
    desk = Desk(do)
    desk.rpc.answers["cases.get_ticket_status"] = lambda ticket: do(board.get_ticket_status, ticket)
    assert "15:00 仍然有效" in desk.client.get(f"/tickets/{ticket}").text
    do(lambda tx: tx.session.execute(store.hall_days.update().values(closed=True)))
    page = desk.client.get(f"/tickets/{ticket}").text
    assert "大厅今天暂停服务" in page
    assert "仍然有效" not in page


@pytest.mark.parametrize(
    ("parties", "hints"),
    [({}, []), ({"agent": "son"}, ["由他人代约"]), ({"account": "company:1", "agent": "owner"}, ["为企业预约"])],
)
def test_the_console_says_what_was_booked_and_whose_card_to_expect(do, parties, hints):
    book(do, state="waiting", number="A001", arrived_at=MONDAY, item="elderly-card", **parties)
    page = Desk(do).press("next").text
    assert "老年人优待证申领" in page
    assert [hint for hint in ("由他人代约", "为企业预约") if hint in page] == hints


def test_the_last_calls_of_a_machine_leave_the_board_when_clerks_call_again(do):
    book(do, state="called", number="YA001", counter=1, called_at=MONDAY, revision=1)
    take(do)
    do(counter_actions.call_next, None)
    assert [call["number"] for call in do(board.get_board, HALL)["calls"]] == ["A001"]


def test_an_idle_counter_is_paused_and_its_ticket_returns(do, cases_database):
    def states_after(minutes):
        def check(session, due):
            counter_states.pause_idle(transaction(session, now=later(minutes), places=PLACES), due)

        run_due(cases_database, "cases", counter_states.IDLE_CHECK, check, later(minutes))
        return [counter["state"] for counter in do(statistics.get_hall_figures, HALL, 1)["counters"]]

    take(do)
    do(counter_actions.choose_counter, 2, ["A"], actor=replace(CLERK, subject="clerk-2"))
    do(counter_actions.call_again, do(counter_actions.call_next, None)["id"], now=later(5))
    assert states_after(29) == ["open", "open"]
    assert states_after(49) == ["open", "paused"]
    assert states_after(50) == ["paused", "paused"]
    assert do(board.get_board, HALL)["calls"] == []
    assert call_all(do) == ["A001"]


def test_signing_out_closes_the_counter_for_a_colleague(do):
    desk = Desk(do)
    desk.rpc.answers["identity.end_web_session"] = None
    take(do)
    take(do)
    desk.press("next")
    desk.client.post("/hall/logout", headers={"Origin": BASE})
    assert (do(counter_actions.get_queue)["state"], do(board.get_board, HALL)["calls"]) == ("closed", [])
    colleague = replace(CLERK, subject="clerk-2")
    do(counter_actions.choose_counter, 1, ["A"], actor=colleague)
    assert call_all(do, colleague) == ["A001", "A002"]


def test_the_board_has_a_repeated_call_first_and_the_next_and_missed_numbers(do):
    for _ in range(4):
        take(do)
    own = do(counter_actions.call_next, do(counter_actions.call_next, None)["id"], True)
    colleague = replace(CLERK, subject="clerk-2")
    take(do, "B")
    do(counter_actions.choose_counter, 2, ["B"], actor=colleague)
    do(counter_actions.call_next, None, actor=colleague, now=later(1))
    do(counter_actions.call_again, own["id"], now=later(2))
    shown = do(board.get_board, HALL, now=later(2))
    assert [call["number"] for call in shown["calls"]] == ["A002", "B001"]
    assert (shown["upcoming"], shown["missed"]) == (["A003", "A004"], ["A001"])


def test_calling_and_polling_take_few_statements(do, cases_database):
    def count(*call):
        with counting(cases_database) as statements:
            do(*call)
        return len(statements)

    *_, last = (do(tickets.take_ticket, HALL, "A")["id"] for _ in range(6))
    assert count(counter_actions.call_next, do(counter_actions.call_next, None)["id"]) == 8
    assert count(counter_actions.get_queue) == 6
    assert [count(board.get_board, HALL), count(board.get_board, HALL)] == [2, 1]
    assert count(board.get_ticket_status, last) == 2


def test_where_a_machine_calls_a_clerk_checks_in_and_the_card_opens_the_draft(do):
    places = replace(PLACES, halls={HALL: replace(PLACES.halls[HALL], machine_calls=True)})
    desk = Desk(lambda *args, **more: do(*args, places=places, **more))
    set_city(halls=[hall | {"machine_calls": True} for hall in DEMO["halls"]])
    draft = str(uuid.uuid4())
    do(begin_draft, draft, "residence-permit", None, actor=HOLDER)
    book(do, code="1", draft=draft, item="residence-permit")
    assert do(booking_check_in.check_in, HALL, "1", places=places)["state"] == "waiting"
    assert desk.read_card("stranger") == "/hall/visit/"
    assert desk.read_card("holder") == f"/hall/visit/drafts/{draft}/form"


class Desk:
    """A clerk's browser. The gateway calls the real queue, and a fake `identity`."""

    def __init__(self, do):
        set_city(halls=DEMO["halls"])
        self.rpc, self.client = serving(**{"identity.prove_presence": {"presence_token": "p"}})
        self.rpc.answers["identity.get_web_session"]["access_token"] = self._token(sub="clerk-1", roles=["clerk"])
        for each in (
            counter_actions.get_queue,
            counter_actions.choose_counter,
            counter_actions.call_next,
            counter_actions.call_again,
            counter_actions.finish_ticket,
            counter_actions.begin_visit,
            counter_actions.set_counter_state,
            tickets.take_ticket,
            board.get_ticket_status,
            booking_queries.get_booking,
            booking_times.get_free_times,
            bookings.book,
        ):
            self.rpc.answers[f"cases.{each.__name__}"] = lambda *args, each=each, **more: do(
                each, *args, actor=self.rpc.calls[-1][2] or ANONYMOUS, **more
            )
        self.rpc.answers["cases.book_time"] = self.rpc.answers.pop("cases.book")

    @staticmethod
    def _token(**claims):
        return make_token(client_id="hall", channel="hall", hall=HALL, **claims)

    def press(self, action, **fields):
        sent = {"action": action, "ticket": self.client.cookies.get("onehall_ticket", "")} | fields
        return self.client.post("/hall/queue", data=sent, headers={"Origin": BASE}, follow_redirects=True)

    def read_card(self, person):
        self.rpc.answers["identity.open_visit"] = str(uuid.uuid4())
        self.rpc.answers["identity.get_visit"]["access_token"] = self._token(sub=person, act={"sub": "clerk-1"})
        return self.client.post("/hall/visits", data={"id_number": ANOTHER}, headers={"Origin": BASE}).headers[
            "location"
        ]


@pytest.mark.no_retry
def test_only_the_holders_card_opens_the_draft(do):
    desk, draft = Desk(do), str(uuid.uuid4())
    do(begin_draft, draft, "residence-permit", None, actor=HOLDER)
    book(do, state="waiting", number="A001", item="residence-permit", draft=draft)
    assert draft not in desk.press("next").text
    assert desk.read_card("stranger") == "/hall/visit/"
    assert desk.read_card("holder") == f"/hall/visit/drafts/{draft}/form"
    assert do(counter_actions.get_queue)["ticket"]["state"] == "serving"
    do(lambda tx: tx.session.execute(text("DELETE FROM drafts")))
    assert desk.read_card("holder") == "/hall/visit/?booked=residence-permit"
    assert desk.read_card("stranger") == "/hall/visit/"
    desk.rpc.answers["cases.begin_visit"] = ServiceUnavailable("cases")
    assert desk.read_card("holder") == "/hall/visit/"


def test_a_clerk_issues_calls_and_transfers_a_number(do):
    desk = Desk(do)
    assert desk.press("counter", counter="x", lines="A").status_code == 422
    assert "3 号窗口" in desk.press("counter", counter="３", lines="A").text
    for _ in range(2):
        assert "A001" in desk.press("issue", line="A", key="k").text
    assert 'href="/hall/visit/message"' in desk.press("next", unsent_at="/hall/visit/message").text
    assert (do(counter_actions.get_queue)["ticket"], desk.rpc.of("identity.end_visit")) == (None, [])
    desk.press("next")
    assert desk.rpc.of("identity.end_visit")
    assert "已叫 2 次" in desk.press("again").text
    desk.press("transfer", line="B")
    assert do(counter_actions.get_queue)["waiting"] == {"B": 1}


def test_the_console_has_one_button_that_says_pause(do):
    desk = Desk(do)

    def list_ways_to_leave():
        return re.findall('value="(?:finish|paused)">(.*?)<', desk.client.get("/hall/queue?lang=en").text)

    desk.press("counter", counter="3", lines="A")
    assert list_ways_to_leave() == ["Pause"]
    desk.press("issue", line="A", key="k")
    desk.press("next")
    assert list_ways_to_leave() == ["Finish and pause", "Undo the call"]
    desk.press("paused")
    assert do(counter_actions.get_queue)["waiting"] == {"A": 1}
    desk.press("next")
    desk.read_card("holder")
    assert list_ways_to_leave() == ["Finish and pause"]
