"""A citizen begins a form at home, books, arrives and is called, and the clerk files the form without typing."""

import re
from datetime import timedelta

import pytest
from playwright.sync_api import Error as BrowserError
from playwright.sync_api import expect

from chassis.domain.working_days import day_of
from chassis.util import clock
from cli.demo import hall_story
from services.identity.demo import ACCOUNTS, PARTICULARS
from tests.support.browsers.page_client import browsing, text_of
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.counter import CARD, ITEM, at_counter, history
from tests.support.e2e.pages import base, browser, follow, open_signed_in, visiting, words_of  # noqa: F401 - fixtures
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow


def press(page, key):
    follow(page.get_by_role("button", name=words_of(page)(key), exact=True))


def book_the_first_time(page):
    page.locator("[name=starts_at]").first.check()
    press(page, "booking.book")
    expect(page.locator("#booking-code, main [role=alert]")).to_be_visible()


@pytest.mark.timeout(600)  # at midnight, a wait runs out before the story begins again
def test_from_a_draft_at_home_to_the_receipt_at_the_counter(browser, base, people):  # noqa: F811
    today = day_of(clock.now())
    try:
        book_arrive_and_file(browser, base, people)
    except AssertionError, BrowserError:
        if day_of(clock.now()) == today:
            raise
        # bookings, tickets and counters end at midnight, so the citizen begins again
        with browsing(base, "citizen2") as home:
            for booking in re.findall(r'href="(/bookings/[\w-]+)"', text_of(home.get("/bookings"))):
                home.post(f"{booking}/cancel")
        book_arrive_and_file(browser, base, people)


def book_arrive_and_file(browser, base, people):  # noqa: F811
    name = next(account.name for account in ACCOUNTS if account.username == "citizen2")
    form = people.example(ITEM.code) | {"full_name": name, "id_number": CARD}
    form["telephone"] = PARTICULARS["citizen2"].phone.removeprefix("+86")
    form["birth_date"] = f"{CARD[6:10]}-{CARD[10:12]}-{CARD[12:14]}"
    begun = people.sign_in("citizen2").post("/api/v1/drafts", json={"item": ITEM.code, "form": form})
    draft = begun.raise_for_status().json()["id"]
    with visiting(browser, base, "zh-Hans") as home, at_counter(browser, base, "zh-Hans") as clerk:
        open_signed_in(home, f"/drafts/{draft}", "citizen2")
        press(home, "booking.book-a-time")
        require_for_everybody(home, "zh-Hans")
        book_the_first_time(home)
        if not home.locator("#booking-code").is_visible():
            # the time has passed meanwhile, and the page offers the next ones, after 23:45 those of tomorrow
            book_the_first_time(home)
        expect(home.locator("main")).to_contain_text(ITEM.description["documents"][0]["name"]["zh-Hans"])
        desk = clerk.page
        desk.goto("/hall/bookings")
        desk.locator("#person").fill(home.locator("#booking-code").inner_text())
        clerk.press("booking.check-in")
        number = desk.locator("#arrived").inner_text()
        desk.goto("/hall/queue")
        if desk.locator("#counter").is_visible():
            desk.locator("#counter").fill("9")
            follow(desk.locator("button[value=counter]"))
        # people of other tests may be waiting, too
        while number not in desk.locator("#called").inner_text():
            follow(desk.locator("button[value=next]"))
            expect(desk.locator("#called")).to_contain_text(re.compile(r"\d{3}"))
        home.reload()
        expect(home.locator("h1")).to_have_text("轮到您了")
        clerk.read(CARD)
        expect(desk).to_have_url(re.compile(f"/drafts/{draft}/form"))
        clerk.click(desk.locator("#file-identity"))
        clerk.take_photo()
        clerk.press("counter.submit-and-accept")
        case = desk.locator(".oh-receipt__number").first.inner_text()
    assert history(people, case)[0] == ("case.submitted", "hall", "clerk")


def test_a_clerk_books_for_a_caller_who_moves_it_and_is_offered_other_times_when_the_hall_closes(base):  # noqa: F811
    url = f"/items/{ITEM.code}/book"
    with browsing(base, "citizen2") as home, browsing(base, "clerk") as clerk:
        assert url in text_of(clerk.get(f"/items/{ITEM.code}"))
        day = re.findall(r"day=([\d-]+)", text_of(clerk.get(url)))[-1]
        nine = {"starts_at": f"{day}T09:00:00+08:00"}
        assert "No account has this number" in clerk.post(url, data=nine | {"caller": "1"}).text
        booking = clerk.post(url, data=nine | {"caller": CARD}).raise_for_status().url.path
        invented = home.post(f"{booking}/move", data={"starts_at": f"{day}T09:01:00+08:00"})
        assert (invented.status_code, f"{day}T10:00" in invented.text) == (409, True)
        home.post(f"{booking}/move", data={"starts_at": f"{day}T10:00:00+08:00"}).raise_for_status()
        assert f"\r\nDTSTART:{day.replace('-', '')}T020000Z\r\n" in home.get(f"{booking}/calendar").text
        assert {"SEQUENCE:1", "BEGIN:VALARM"} <= set(home.get(f"{booking}/calendar").text.split())
        assert (
            home.get(f"{booking}/calendar", headers={"User-Agent": "Android MicroMessenger/8"}).url.path == "/download"
        )
        name = next(account.name for account in ACCOUNTS if account.username == "citizen2")
        listed = text_of(clerk.get(f"/hall/bookings?day={day}"))
        assert (f"10:00 · {name[0]}*" in listed, name in listed) == (True, False)
        for who, is_found in ((name, True), (PARTICULARS["citizen2"].phone, True), (name[:-1], False)):
            assert (booking in text_of(clerk.post("/hall/bookings/find", data={"who": who}))) == is_found
        assert "10:00" in text_of(home.get(f"{booking}/cancel"))
        assert "Its bookings (1)" in text_of(clerk.get(f"/hall/bookings/close?day={day}"))
        assert "Open again" in text_of(clerk.post(f"/hall/bookings/close?day={day}"))
        clerk.post(f"/hall/bookings/reopen?day={day}").raise_for_status()
        assert "Choose another time" in text_of(home.get("/bookings"))


def test_a_scan_is_sent_from_each_screen_of_the_kiosk_without_a_touch(browser, base):  # noqa: F811
    with browsing(base, "clerk", "/hall/") as clerk, visiting(browser, base, "en") as kiosk:
        pairing = re.findall('oh-pairing-code">([^<]+)', clerk.get("/hall/pairing").text)[0]
        kiosk.request.post("/kiosk/pairing", form={"code": pairing}, headers={"Origin": base})
        for screen in ("/kiosk/", "/kiosk/ticket", "/kiosk/ticket?step=check-in"):
            kiosk.goto(screen)
            with kiosk.expect_request(lambda request: request.method == "POST") as sent:
                kiosk.keyboard.type("0123456789\n")
            assert "code=0123456789" in sent.value.post_data
            expect(kiosk.locator("main")).to_contain_text("no such booking")


def test_an_operator_sees_the_booking_before_deleting_its_line_and_it_is_then_cancelled(base):  # noqa: F811
    lines = "/operator/city/halls/civic-centre/lines"
    url = "/items/road-occupation/book?hall=civic-centre"
    with browsing(base, "citizen2") as home, browsing(base, "operator") as operator:

        def save(**fields):
            revision = re.findall(r'name="revision" value="(\d+)"', operator.get(lines).text)[0]
            return text_of(operator.post(lines, data=fields | {"revision": revision}))

        line = {"letter": "Z", "zh-Hans": "占道", "items": "road-occupation", "opening": "每天 9:07-10:07"}
        save(**line, edited="", minutes=10, places=2, bookable=1)
        assert url in text_of(home.get("/halls/civic-centre/book?q=road"))
        wait_until("the line is offered", lambda: "T09:57" in home.get(url).text)
        time = f"{day_of(clock.now()) + timedelta(days=2)}T09:07:00+08:00"
        booking = home.post(url, data={"hall": "civic-centre", "starts_at": time}).raise_for_status().url.path
        assert "will be cancelled: 1 (09:07)" in save(action="delete", edited="Z")
        assert 'name="edited" value="Z"' in save(action="delete", edited="Z", sure="no")
        assert 'name="edited" value="Z"' not in save(action="delete", edited="Z", sure="yes")
        wait_until("the booking is cancelled", lambda: "no longer offer the service" in home.get(booking).text)


def test_the_demo_plays_it_and_the_case_can_be_booked_for(base, people):  # noqa: F811
    case = hall_story.play(base).case
    assert history(people, case, "citizen")[0] == ("case.submitted", "hall", "clerk")
    with browsing(base, "citizen") as home:
        url = f"/items/{hall_story.ITEM}/book?case={case}"
        assert url in text_of(home.get(f"/cases/{case}"))
        day = re.findall(r"day=([\d-]+)", text_of(home.get(url)))[1]
        booked = home.post(url, data={"hall": "civic-centre", "starts_at": f"{day}T09:00:00+08:00"})
        assert f'href="/cases/{case}"' in text_of(booked)
        assert "Booking cancelled" in text_of(home.post(f"{booked.url.path}/cancel"))
