"""A mandate from its beginning to its end, and a licence that outlives its holder's account."""

from __future__ import annotations

import time

from tests.journeys.browser import Browser
from tests.journeys.channels import COUNTER, WEB
from tests.journeys.city import PASSWORD, City
from tests.journeys.dimensions import Combination
from tests.journeys.duties import describe_duty
from tests.journeys.findings import require, require_soon
from tests.journeys.messages import list_inbox, list_mails, list_texts
from tests.journeys.model import OFFICE, Agent, Journey, Outcome, Person
from tests.journeys.one_outcome import Reader, Truth, check_one_outcome, check_words
from tests.journeys.possible import Attempt, Entry, check_attempt, check_possible
from tests.journeys.told import Duty, check_told, find_message, open_own_browser
from tests.support.servers.processes import wait_until

_MANDATES = "/account/mandates"


def _begin(city: City, journey_id: str) -> Journey:
    city.reset_rate_limits()
    journey = Journey(city, Combination.parse(journey_id))
    service = journey.combination.service
    if service not in city.items:
        city.items[service] = service.publish(city)
    journey.item = city.items[service]
    return journey


def _register_with_phone(city: City, person: Person) -> Person:
    person.has_email = False
    city.register(person)
    return person


class MandateStory:
    """A mother and her daughter have only phones. The daughter has no account at first."""

    def __init__(self, city: City) -> None:
        self._city = city
        self._journey = _begin(city, "family-web-written-correct-nothing")
        self._mother = _register_with_phone(city, Person.new())
        self._daughter = Person.new()

    def offer_to_a_number(self) -> None:
        duty = self._offer(self._daughter)
        require_soon(lambda: check_words({"text": self._read_texts(self._daughter)}, "请您代办", self._mother.name))
        _register_with_phone(self._city, self._daughter)
        home = open_own_browser(self._city, self._daughter).open("/")
        require(check_words({"home": home.text}, says=f"{self._mother.name}想请您代办", never="没有等您处理"))
        self._accept(duty)

    def offer_to_an_account(self) -> None:
        son = _register_with_phone(self._city, Person.new())
        duty = self._offer(son)
        wait_until("the offer has arrived", lambda: find_message(self._city, duty))
        require_soon(lambda: check_told(self._city, duty))
        self._accept(duty)

    def apply(self) -> None:
        journey = self._journey
        (received,) = self._city.own_api(self._daughter).read("/mandates")["received"]
        journey.filer = Agent(self._daughter, self._mother, received["id"], (journey.item.code,))
        journey.entitled = [journey.filer, Agent(self._mother, self._mother)]
        journey.number = WEB.file(journey, journey.filer)

    def open_another_service(self) -> None:
        other = _begin(self._city, "person-web-imported-approve-nothing").item.code
        browser = WEB.browser(self._journey, self._journey.filer).copy()
        refusal = browser.get(f"/items/{other}/apply")
        require(check_words({"refusal": refusal.text}, says="为自己申请", never="另有账号"))
        as_herself = next(form for form in refusal.forms if form.path.endswith("/stop") and "apply" in form.action)
        assert self._mother.name not in browser.submit(as_herself).require_ok().text

    def correct(self) -> None:
        journey = self._journey
        self._ask_for_correction()
        for agent in journey.entitled:
            self._require_told(describe_duty(journey, agent))
        journey.combination.course.respond(journey, journey.filer)
        assert not journey.violations
        readers = (self._read_as(journey.filer, is_agent=True), self._read_as(journey.entitled[1], is_agent=False))
        truth = Truth(journey.number, Outcome.OPEN, OFFICE, readers, names=(self._mother.name, self._daughter.name))
        require_soon(lambda: check_one_outcome(self._city, truth))

    def end(self) -> None:
        city, journey = self._city, self._journey
        browser = open_own_browser(city, self._mother)
        browser.submit(browser.open(_MANDATES).form(f"/{journey.filer.grant}/end")).require_ok()
        journey.news_since = time.time()
        journey.entitled.remove(journey.filer)
        journey.combination.course.decide(journey)
        self._require_told(describe_duty(journey, journey.entitled[0]))
        waiting = "SELECT FROM messages WHERE awaits_agents"
        wait_until("the agents are looked up", lambda: not city.ledger.query("notify", waiting))
        inbox = " ".join(message.text for message in list_inbox(city, self._daughter))
        require(check_words({"inbox": inbox}, never="批准"))
        assert open_own_browser(city, self._daughter).get(f"/cases/{journey.number}").status == 404

    def _offer(self, person: Person) -> Duty:
        began = time.time()
        browser = open_own_browser(self._city, self._mother)
        entry = Entry({"agent": person.phone, "about": f"item:{self._journey.item.code}"})
        attempt = Attempt("/mandates/new", entry, mistake=Entry({"agent": ""}))
        require(check_attempt(browser, browser.open(f"{_MANDATES}/new"), attempt))
        require(check_words({"giver": browser.open(_MANDATES).text}, says="待接受", never=person.name))
        return Duty(person, about="代办", says="接受", target=_MANDATES, since=began)

    def _accept(self, duty: Duty) -> None:
        require(check_possible(self._city, duty, Attempt("/accept", Entry())))
        given = open_own_browser(self._city, self._mother).open(_MANDATES)
        require(check_words({"giver": given.text}, says=duty.person.name, never="待接受"))

    def _ask_for_correction(self) -> None:
        self._journey.news_since = time.time()
        self._journey.combination.course.act(self._journey)

    def _require_told(self, duty: Duty) -> None:
        wait_until("the message has arrived", lambda: find_message(self._city, duty))
        require_soon(lambda: check_told(self._city, duty))

    def _read_as(self, agent: Agent, *, is_agent: bool) -> Reader:
        return Reader(agent.person, WEB.browser(self._journey, agent), self._city.api(agent), is_agent=is_agent)

    def _read_texts(self, person: Person) -> str:
        return " ".join(text.text for text in list_texts(self._city, person))


def get_licence_back(city: City) -> None:
    journey = _begin(city, "person-web-written-approve-nothing")
    person = Person.new()
    city.register(person)
    journey.filer = Agent(person, person)
    journey.entitled = [journey.filer]
    number = journey.number = WEB.file(journey, journey.filer)
    journey.combination.course.decide(journey)
    _close_account(city, person, number)

    again = Person.new()
    again.name = person.name
    again.id_number = person.id_number
    city.register(again)
    path = f"{COUNTER.base}/earlier-certificates"
    refusal = COUNTER.browser(journey, Agent(again, again)).get(path)
    require(check_words({"counter": refusal.text}, says="请先当面核验", never=number))
    city.check_phone_code(again)
    card = {"username": again.username, "id_number": again.id_number, "name": again.name}
    city.counter.post("/hall/assurance", card).require_ok()
    counter = COUNTER.browser(journey, Agent(again, again))
    attempt = Attempt("/earlier-certificates", Entry({"seen": ["1"]}), mistake=Entry({"seen": []}))
    require(check_attempt(counter, counter.open(path), attempt))

    browser = open_own_browser(city, again)
    assert f"{number}-1" in browser.open("/certificates").text
    assert city.own_api(again).read("/cases")["items"] == []
    assert browser.open(f"/cases/{number}").path == f"/cases/{number}/result"
    _require_download(browser, f"/cases/{number}/result.pdf")


def _close_account(city: City, person: Person, number: str) -> None:
    browser = open_own_browser(city, person)
    page = browser.open("/account/close")
    _require_download(browser, next(url for url in page.links if f"{number}/result.pdf" in url))
    closed = browser.submit(page.form("/account/close"), {"sure": "yes", "password": PASSWORD})
    person.is_closed = True
    require(check_words({"page": closed.text}, says="仍然有效"))
    require_soon(lambda: check_words({"mail": " ".join(mail.text for mail in list_mails(city, person))}, "已注销"))


def _require_download(browser: Browser, url: str) -> None:
    assert browser.http.get(url).content.startswith(b"%PDF")
