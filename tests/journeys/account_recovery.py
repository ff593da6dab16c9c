"""Somebody with only a phone is locked out while their case waits for them. They recover the account, and go on."""

from __future__ import annotations

import re
import time
from dataclasses import replace
from datetime import UTC, datetime

from sqlalchemy import text

from chassis.db import job_scheduler
from services.identity.people.account_recovery.waiting_period import READY
from tests.journeys.browser import Browser, Page
from tests.journeys.city import PASSWORD, City
from tests.journeys.dimensions import Combination
from tests.journeys.duties import describe_duty
from tests.journeys.findings import Finding, require, require_soon
from tests.journeys.messages import Message, list_texts
from tests.journeys.model import OFFICE, Agent, Journey, Person
from tests.journeys.one_outcome import Reader, Truth, check_one_outcome, check_words
from tests.journeys.possible import Attempt, Entry, check_attempt, check_link
from tests.journeys.told import Duty, check_told, find_message, open_own_browser
from tests.support.servers.processes import wait_until

_END_WAIT = text("UPDATE recoveries SET ready_at = :now WHERE subject = :subject RETURNING id")
_DIGITS = "验证码是([0-9]{6})"
_CODE = "输入 (\\w{4}) 和 (\\w{4}) 和 (\\w{4})"


class LockedOut:
    """The case of a person without an email address, in which an officer has asked for a correction."""

    def __init__(self, city: City, channel: str) -> None:
        self._city = city
        self._journey = journey = Journey(city, Combination.parse(f"person-{channel}-written-correct-nothing"))
        city.reset_rate_limits()
        service = journey.combination.service
        if service not in city.items:
            city.items[service] = service.publish(city)
        journey.item = city.items[service]
        person = Person.new()
        person.has_email = False
        city.register(person)
        self._continue_as(person)
        journey.number = journey.combination.channel.file(journey, journey.filer)
        journey.news_since = time.time()
        journey.combination.course.act(journey)
        require_soon(lambda: check_told(city, describe_duty(journey, journey.filer)))

    def recover_at_counter(self) -> None:
        """The phone is lost with its number. A clerk sees the card, and the person adds the number of a new phone."""
        city = self._city
        lost = self._person
        form = city.counter.open("/hall/recovery").form("/hall/recovery")
        handed = city.counter.submit(form, {"id_number": lost.id_number}).require_ok()
        code = re.findall(r"\w{4}-\w{4}-\w{4}", handed.text)[0]
        browser = Browser(city.site)
        self._set_password(browser, browser.open("/recover/link"), code, ended="phone")

        self._continue_as(replace(lost, phone=Person.new().phone))
        browser = city.sign_in_afresh(self._person)
        began = time.time()
        form = browser.open("/account/security/address/sms").form("/address/sms")
        page = browser.submit(form, {"address": self._person.phone})
        self._enter_digits(browser, page, "/address/sms/code", began)
        self._finish_case()
        about_case = [
            message.text for message in list_texts(city, lost) if message.at > began and "申请" in message.text
        ]
        require([Finding("told.lost-phone", not about_case, about_case)])

    def recover_after_waiting(self) -> None:
        """The phone is lost with its saved password. The new one has the same number, which is the only proof."""
        city = self._city
        browser = Browser(city.site)
        began = time.time()
        page = browser.submit(browser.open("/recover").form("/recover"), {"name": self._person.phone})
        self._enter_digits(browser, page, "/recover/code", began)
        proofs = browser.open("/recover/proofs")
        require(check_words({"proofs": proofs.text}, says="24.*小时"))
        waiting = browser.submit(proofs.form("/recover/wait")).require_ok()
        require(check_words({"reloaded": browser.open(waiting.url).text}, says="向您的手机发送"))
        self._await_text("有人正在找回您的账号", began)

        ready = time.time()
        self._end_wait()
        message = self._await_text("设置新密码", ready)
        city.settle()
        texts = [message.text for message in list_texts(city, self._person) if message.at >= ready]
        require([Finding("told.one-code", texts == [message.text], texts)])
        code = "-".join(re.findall(_CODE, message.text)[0])
        self._set_password(browser, browser.open(message.link), code)
        self._continue_as(replace(self._person))
        self._finish_case()

    @property
    def _person(self) -> Person:
        return self._journey.filer.person

    def _continue_as(self, person: Person) -> None:
        """The city keeps sessions by the object, so a copy of the person signs in again, as on a new phone."""
        self._journey.filer = Agent(person, person)
        self._journey.entitled = [self._journey.filer]

    def _await_text(self, words: str, since: float) -> Message:
        duty = Duty(self._person, about="", says=words, since=since)
        message: Message = wait_until(f"a text message says {words}", lambda: find_message(self._city, duty))
        return message

    def _enter_digits(self, browser: Browser, page: Page, form: str, since: float) -> None:
        digits = re.findall(_DIGITS, self._await_text(_DIGITS, since).text)[0]
        attempt = Attempt(form, Entry({"code": digits}), mistake=Entry({"code": digits[:-1]}))
        require(check_attempt(browser, page, attempt))

    def _set_password(self, browser: Browser, page: Page, code: str, ended: str = "") -> None:
        refused = browser.submit(page.form("/recover/link"), {"code": code[:-1]})
        page = browser.submit(refused.form("/recover/link"), {"code": code}).require_ok()
        typed = {"password": PASSWORD, "again": PASSWORD}
        if ended:
            typed["ended"] = ended
        done = browser.submit(page.form("/recover/link/password"), typed).require_ok()
        require([Finding("possible.password", done.path == "/recover/done", done)])

    def _end_wait(self) -> None:
        with self._city.call(datetime.now(UTC)).transaction() as tx:
            recovery = tx.session.execute(_END_WAIT, {"now": tx.now, "subject": self._person.subjects[-1]}).scalar_one()
            job_scheduler.advance(tx.session, READY, {recovery: tx.now})

    def _finish_case(self) -> None:
        """The home page leads to the correction, and the decision reaches the phone that the person has now."""
        city = self._city
        journey = self._journey
        course = journey.combination.course
        home = open_own_browser(city, self._person).open("/")
        require([Finding("told.list", any(journey.number in url for url in home.targets), home)])
        course.respond(journey, journey.filer)
        journey.news_since = time.time()
        course.decide(journey)
        assert not journey.violations
        duty = describe_duty(journey, journey.filer)
        require_soon(lambda: check_told(city, duty))
        require_soon(lambda: check_link(city, duty))
        reader = Reader(self._person, open_own_browser(city, self._person), city.own_api(self._person))
        truth = Truth(journey.number, journey.outcome, OFFICE, (reader,), names=(self._person.name,))
        require_soon(lambda: check_one_outcome(city, truth))
