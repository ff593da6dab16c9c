"""The values of the dimension `channel`: how the applicant's side files and responds."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING, Any

from chassis.domain.working_days import day_of
from tests.journeys.browser import Api, Browser, DeadEnd, Form, Page, Upload, translate
from tests.journeys.catalogue import ABSENCE, ID_CARD
from tests.journeys.city import HALL, City
from tests.journeys.duties import describe_duty
from tests.journeys.model import Agent, Journey, Person
from tests.journeys.possible import Attempt, Entry, check_attempt, follow_link, reach_form
from tests.journeys.value import Value
from tests.support.factories.sample_files import picture
from tests.support.servers.processes import wait_until

if TYPE_CHECKING:
    from tests.journeys.dimensions import Combination

_JPEG = picture("JPEG", (300, 400))
_WRONG_FILE = ("说明.txt", "这不是照片。".encode())
_MAX_PAGES = 30
_FILED = re.compile(r"/(?:cases|joint|sent)/([^/]+)")
_APPLICATION = re.compile(
    r"/(?:apply(?:/[^/]+)?|offers/confirm|drafts/[^/]+/(?:questions/[^/]+|form|documents|check|submit))$"
)
ANSWER = "门牌号是8号。"


def _scan(agent: Agent, document: str) -> Upload:
    return (agent.person.scan if document == ID_CARD else "document.jpg"), _JPEG


def _find_offer(form: Form) -> tuple[str, str] | None:
    """Return the value and the URL of the button that fetches a document, or that looks whether it has arrived."""
    for name, value, url in form.buttons:
        is_objection = "?wrong=" in url
        if name == "_offer" and not value.endswith(":upload") and not is_objection:
            return value, url
    return None


def _find_filled_lists(form: Form) -> set[str]:
    """Return the lists that have a saved row, as those of a second attempt do."""
    return {value.partition("-")[0] for name, value, _ in form.buttons if name == "_remove_row"}


def _tick_statements(form: Form) -> dict[str, list[str]]:
    """People tick whatever statement a page shows them, and so would a clerk."""
    return {"_confirm": form.fields.get("_confirm", [])}


def _choose_mistake(entry: Entry) -> Entry | None:
    """People choose a file that is no picture, or leave an answer empty. A kiosk's form for documents has no field."""
    if entry.files:
        return Entry(files=dict.fromkeys(entry.files, _WRONG_FILE))
    if entry.typed:
        return Entry({next(iter(entry.typed)): ""})
    return None


def _choose_button(journey: Journey, page: Page, form: Form) -> tuple[str, dict[str, str]]:
    """Return the URL and the value of the button that leads on. The last page saves itself, and has several."""
    for name, value, url in form.buttons if journey.combination.course.wants_officer else ():
        if url.endswith("-to-officer") or (name, value) == ("wish", "officer"):
            journey.record("next-step.told", translate("automatic.before-sending") in page.text, page)
            return url or form.action, {name: value} if name else {}
    has_wish = any(name == "wish" for name, _, _ in form.buttons)
    url = next((url for _, _, url in form.buttons if url.endswith("/submit")), form.action)
    return url, {"wish": "submit"} if has_wish else {}


class Application:
    """What somebody has at hand while they go through the pages of an application."""

    def __init__(self, journey: Journey, agent: Agent, browser: Browser) -> None:
        self.agent = agent
        self.browser = browser
        self.documents = journey.item.documents
        self.uploaded = {f"_file.{document}" for document in journey.combination.service.left_out}
        self.reasons: dict[str, str] = {}
        if journey.combination.service.lacks_documents:
            self.reasons = {f"_absent.{document}": ABSENCE for document in self.documents}
        if self.reasons or journey.combination.is_confirmed_online:
            self.uploaded = {*self.documents, *(f"_file.{document}" for document in self.documents)}
        self.journey = journey
        self.answers = {"forWhom": "child" if journey.child else "self"}
        self.empty_lists: set[str] = set()
        for name, answer in journey.combination.service.answers(journey, agent).items():
            if isinstance(answer, list):
                (row,) = answer
                self.answers |= row
                self.empty_lists.add(name)
            else:
                self.answers[name] = answer


class Channel(Value):
    recorded_as: str
    """What the history of a case calls this channel."""

    def file(self, journey: Journey, agent: Agent) -> str:
        """Return the number of the new case or bundle."""
        raise NotImplementedError

    def correct(self, journey: Journey, agent: Agent, changes: Mapping[str, str], document: str = "") -> None:
        raise NotImplementedError

    def answer(self, journey: Journey, agent: Agent) -> None:
        raise NotImplementedError

    def withdraw(self, journey: Journey, agent: Agent) -> None:
        raise NotImplementedError

    def renew(self, journey: Journey, agent: Agent) -> str:
        """Without a page for certificates, people apply again."""
        return self.file(journey, agent)

    def pages(self, agent: Agent) -> Pages:
        """Return where this agent reads and does what the channel does not offer."""
        return WEB if agent.person.can_sign_in else COUNTER

    def book(self, journey: Journey, agent: Agent) -> str:
        return self.pages(agent).book(journey, agent)


class Pages(Channel):
    base = ""
    home = "/"
    shows_progress_code = True

    def browser(self, journey: Journey, agent: Agent) -> Browser:
        """Return a browser in which the agent acts for their principal."""
        return journey.city.remember((self, agent), lambda: self.sign_in(journey, agent))

    def sign_in(self, journey: Journey, agent: Agent) -> Browser:
        raise NotImplementedError

    def pages(self, agent: Agent) -> Pages:
        return self

    def begin(self, journey: Journey, browser: Browser) -> Page:
        return browser.open(f"{self.base}/items/{journey.item.code}/apply")

    def file(self, journey: Journey, agent: Agent) -> str:
        browser = self.browser(journey, agent)
        if journey.combination.service.is_listed and journey.combination.is_proved:
            page = browser.open(f"{self.base}/offers")
            if not page.find_form("/offers/confirm"):
                page = browser.submit(page.form("/offers"), {"item": journey.item.code})
            return self.fill_in(Application(journey, agent, browser), page)
        return self.fill_in(Application(journey, agent, browser), self.begin(journey, browser))

    def fill_in(self, application: Application, page: Page) -> str:
        """Go through the pages of an application, in whatever order they come, until it is filed."""
        for _ in range(_MAX_PAGES):
            # without scripts, the counter shows the form again when it has emptied the parent's answers
            if page.status not in (200, 422) and translate("for-whom.followed") not in page.text:
                break
            if filed := _FILED.search(page.path):
                is_decided = translate("automatic.decided") in page.text and "/result" in page.html
                journey = application.journey
                # an agent proves no identity, but the principal does who applies again after the agent has left
                has_filer_left = journey.leaver is not None or journey.filer.person.is_closed
                is_taken_over = has_filer_left and not application.agent.grant
                is_expected = journey.combination.is_approved_at_once or (
                    is_taken_over and journey.combination.service.is_automatic
                )
                journey.record("next-step.at-once", is_decided == is_expected, page)
                return filed[1]
            page = self.turn_page(application, page)
        raise DeadEnd(f"the application is not filed: {page}")

    def turn_page(self, application: Application, page: Page) -> Page:
        """Type what the page asks for, and press one button."""
        browser = application.browser
        form = next((form for form in page.forms if _APPLICATION.search(form.path)), None)
        if form is None:
            raise DeadEnd(f"the page has no application form: {page}")
        typed = form.fill_gaps(application.answers)
        if application.journey.company and "id_number" in form.fields:
            application.journey.record("identity.prefilled", typed.keys().isdisjoint(("full_name", "id_number")), page)
        application.empty_lists -= _find_filled_lists(form)
        for name, value, url in form.buttons:
            group = value.partition("-")[0]
            if name == "_add_row" and group in application.empty_lists:
                application.empty_lists.remove(group)
                return browser.post(url or form.action, form.values | typed | {name: value})
            if application.reasons.get(name) == value:
                return browser.post(url, form.values | typed | {name: value})
            if application.answers.get(name.rpartition("-")[2]) == value:
                typed[name] = value
        if offer := _find_offer(form):
            return browser.post(offer[1], form.values | typed | {"_offer": offer[0]})
        files = {}
        for name in set(form.uploads) - application.uploaded:
            files[name] = _scan(application.agent, name.removeprefix("_file."))
            application.uploaded.add(name)
        typed |= {name: reason for name, reason in application.reasons.items() if name in form.fields}
        if "seen" in form.fields:
            # a tick would overrule a saved statement that the applicant lacks the document
            absent = {value for name, value, _ in form.buttons if name == "_remove_absence"}
            typed["seen"] = [document for document in form.fields["seen"] if document not in absent]
        url, pressed = _choose_button(application.journey, page, form)
        return browser.post(url, form.values | typed | _tick_statements(form) | pressed, files)

    def open_start(self, journey: Journey, agent: Agent) -> tuple[Browser, Page]:
        """Return where the agent begins when staff wait for them."""
        browser = self.browser(journey, agent)
        return browser, browser.open(self.base + self.home)

    def correct(self, journey: Journey, agent: Agent, changes: Mapping[str, str], document: str = "") -> None:
        browser, start = self.open_start(journey, agent)
        page = reach_form(browser, start, journey.number, "/correct")
        files = self.attach(browser, page, document, _scan(agent, document)) if document else {}
        self.send_correction(journey, browser, page, Entry(changes, files))

    def send_correction(self, journey: Journey, browser: Browser, page: Page, correction: Entry) -> None:
        entry = Entry({**correction.typed, **_tick_statements(page.form("/correct"))}, correction.files)
        journey.record_all(check_attempt(browser, page, Attempt("/correct", entry, _choose_mistake(correction))))

    def attach(self, browser: Browser, page: Page, document: str, upload: Upload) -> dict[str, Upload]:
        """Return the files that are sent with the form."""
        _search(f'name="_file.{document}"', page)
        return {f"_file.{document}": upload}

    def answer(self, journey: Journey, agent: Agent) -> None:
        browser, start = self.open_start(journey, agent)
        page = reach_form(browser, start, journey.number, "/answer")
        attempt = Attempt("/answer", Entry({"reply.text": ANSWER}), mistake=Entry({"reply.text": ""}))
        journey.record_all(check_attempt(browser, page, attempt))

    def withdraw(self, journey: Journey, agent: Agent) -> None:
        browser = self.browser(journey, agent)
        if journey.joint:
            form = browser.open(f"{self.base}/joint/{journey.joint}/withdraw?part=").form("/withdraw")
        else:
            form = browser.open(f"{self.base}/cases/{journey.number}/actions?action=withdraw").form("/actions")
        browser.submit(form).require_ok()

    def book(self, journey: Journey, agent: Agent) -> str:
        """Book a later day, so that neither the time of the test nor a reminder matters. Return the booking's id."""
        browser = self.browser(journey, agent)
        day = day_of(datetime.now(UTC)) + timedelta(days=3)
        query = f"hall={HALL}&day={day}" + ("" if journey.joint else f"&case={journey.number}")
        form = browser.open(f"{self.base}/items/{journey.item.code}/book?{query}").form("/book")
        booked = browser.submit(form, {"starts_at": form.fields["starts_at"][0]}).require_ok()
        return booked.path.rpartition("/")[2]


class Web(Pages):
    name = recorded_as = "web"
    start = "/login/start"

    def sign_in(self, journey: Journey, agent: Agent) -> Browser:
        if not agent.grant:
            browser = journey.city.browser(agent.person)
            browser.open(f"{self.start}?next={self.base}/cases")
            return browser
        browser = self.browser(journey, Agent(agent.person, agent.person)).copy()
        grants = "companies" if agent.company else "mandates"
        browser.post(f"{self.base}/account/{grants}/{agent.grant}/act").require_ok()
        return browser

    def open_start(self, journey: Journey, agent: Agent) -> tuple[Browser, Page]:
        """Somebody who has registered since the request has got no link, and the app opens on its own home page."""
        if self.base or journey.combination.change.name == "merged":
            return super().open_start(journey, agent)
        return follow_link(journey.city, describe_duty(journey, agent))

    def renew(self, journey: Journey, agent: Agent) -> str:
        if agent.items:
            # Whoever is restricted to a service has no list of certificates.
            return self.file(journey, agent)
        browser = self.browser(journey, agent)
        form = browser.open(f"{self.base}/certificates/{journey.number}-1").form("/renew")
        return self.fill_in(Application(journey, agent, browser), browser.submit(form))


class App(Web):
    name = recorded_as = "app"
    base = "/app"
    start = "/app/login"


class Counter(Pages):
    name = "counter"
    recorded_as = "hall"
    base = "/hall/visit"

    def browser(self, journey: Journey, agent: Agent) -> Browser:
        """Read the agent's card. All journeys share the counter, so each use begins a visit."""
        counter = journey.city.counter
        card = {"id_number": agent.person.id_number}
        if counter.post("/hall/visits", card).status == 404:
            # The person has no account of their own yet, only one that a partner has opened.
            counter.post("/hall/visits", card | {"name": agent.person.name}).require_ok()
        if agent.company:
            counter.post(f"{self.base}/companies/{agent.grant}/serve").require_ok()
        return counter

    def begin(self, journey: Journey, browser: Browser) -> Page:
        return browser.post(f"{self.base}/items/{journey.item.code}/form")

    def read_receipt_code(self, journey: Journey, agent: Agent) -> str:
        receipt = self.browser(journey, agent).open(f"{self.base}/cases/{journey.number}/receipt")
        return read_progress_code(receipt)


class Kiosk(Pages):
    name = recorded_as = "kiosk"
    base = "/kiosk"
    home = "/cases"
    shows_progress_code = False

    def sign_in(self, journey: Journey, agent: Agent) -> Browser:
        return sign_in_at_kiosk(journey.city, agent.person)

    def turn_page(self, application: Application, page: Page) -> Page:
        browser = application.browser
        if page.path.endswith("/check"):
            # A kiosk skips optional questions, and its last page links to them.
            for name in ("company_name", "credit_code"):
                link = next((url for url in page.links if f"/questions/{name.replace('_', '-')}" in url), None)
                if link and name in application.answers:
                    form = browser.open(link).form(name.replace("_", "-"))
                    return browser.submit(form, {name: application.answers.pop(name)})
            for document in set(application.documents) - application.uploaded:
                if f'value="{document}:' in page.html:
                    continue
                self.attach(browser, page, document, _scan(application.agent, document))
                application.uploaded.add(document)
        return super().turn_page(application, page)

    def attach(self, browser: Browser, page: Page, document: str, upload: Upload) -> dict[str, Upload]:
        """Photograph the document with a phone, whose page gets the ticket from the kiosk's QR code."""
        ticket = _search(r'data-ticket="([^"]+)"', page)[1]
        browser.phone().post(f"/bring/papers/{document}", {"ticket": ticket}, {"file": upload}).require_ok()
        return {}

    def send_correction(self, journey: Journey, browser: Browser, page: Page, correction: Entry) -> None:
        """Each answer is changed on a page of its own."""
        for name, answer in correction.typed.items():
            form = page.form("/correct")
            url = next((url for button, value, url in form.buttons if (button, value) == ("_change", name)), None)
            if url is None:
                raise DeadEnd(f"{name} cannot be changed: {page}")
            question = browser.post(url, form.values | {"_change": name}).require_ok()
            asking = next(offered for offered in question.forms if name in offered.fields)
            page = browser.submit(asking, {name: answer}).require_ok()
        super().send_correction(journey, browser, page, Entry())

    def book(self, journey: Journey, agent: Agent) -> str:
        return WEB.book(journey, agent)


def sign_in_at_kiosk(city: City, person: Person) -> Browser:
    kiosk = Browser(city.site)
    code = _search(r"[B-Z]{4}-[B-Z]{4}", kiosk.post("/kiosk/start"))[0]
    city.browser(person).post("/device", {"user_code": code, "decision": "allow"}).require_ok()
    kiosk.open("/kiosk/wait")
    return kiosk


def read_progress_code(page: Page) -> str:
    return _search(r">([a-z0-9]{5}-[a-z0-9]{5})<", page)[1]


def _search(pattern: str, page: Page) -> re.Match[str]:
    found = re.search(pattern, page.html)
    if found is None:
        raise DeadEnd(f"nothing matches {pattern}: {page}")
    return found


class Client(Channel):
    """A first-party client of the API."""

    name = "api"
    recorded_as = "web"

    def api(self, journey: Journey, agent: Agent) -> Api:
        return journey.city.api(agent)

    def file(self, journey: Journey, agent: Agent) -> str:
        api = self.api(journey, agent)
        item = journey.item
        known = api.read(f"/items/{item.code}/known-answers")["answers"]
        form = {name: value for name, value in _form(journey, agent).items() if journey.child or name not in known}
        draft = api.send("/drafts", {"item": item.code, "form": form, "prefill": True})["id"]
        path = f"/drafts/{draft}"
        documents = api.read(f"{path}/documents")
        may_fetch = agent.person.is_verified and not journey.child
        offered = [offer["document"] for offer in documents.get("offers", ()) if may_fetch]
        if offered:
            api.send(f"{path}/evidence", {"documents": dict.fromkeys(offered)})
            wait_until("the library has responded", lambda: api.read(f"{path}/documents")["fetched"])
        if journey.combination.is_confirmed_online:
            confirmed = {"confirmations": item.documents, "revision": api.read(path)["revision"]}
            return str(api.send(f"{path}/submission", confirmed)["number"])
        _compare_with_page(journey, agent, path)
        spared = {*offered, *documents.get("waived", ())} - {ID_CARD}
        for document in item.documents:
            if journey.combination.service.lacks_documents:
                api.send(f"/drafts/{draft}/documents", {"absent": {document: ABSENCE}}, "PATCH")
            elif document not in spared:
                api.upload(f"/drafts/{draft}", document, _scan(agent, document))
        wish = {"wants_officer": True} if journey.combination.course.wants_officer else {}
        return str(api.send(f"/drafts/{draft}/submission", wish | _for_whom(journey) or None)["number"])

    def correct(self, journey: Journey, agent: Agent, changes: Mapping[str, str], document: str = "") -> None:
        api = self.api(journey, agent)
        if document:
            api.upload(f"/cases/{journey.number}", document, _scan(agent, document))
        details: dict[str, Any] = {"form": self.read_form(journey, agent) | dict(changes)} if changes else {}
        if journey.combination.is_confirmed_online:
            details["confirmations"] = journey.item.documents
        api.act(journey.number, "correct", **details)

    def read_form(self, journey: Journey, agent: Agent) -> dict[str, Any]:
        return dict(self.api(journey, agent).read(f"/cases/{journey.number}")["form"])

    def answer(self, journey: Journey, agent: Agent) -> None:
        self.api(journey, agent).send(f"/cases/{journey.number}/answer", {"text": ANSWER})

    def withdraw(self, journey: Journey, agent: Agent) -> None:
        path = f"/joint-cases/{journey.joint}" if journey.joint else f"/cases/{journey.number}"
        self.api(journey, agent).send(f"{path}/actions", {"action": "withdraw"})

    def renew(self, journey: Journey, agent: Agent) -> str:
        return WEB.renew(journey, agent)


def _for_whom(journey: Journey) -> dict[str, Any]:
    return {"for_whom": {"relation": "child"}} if journey.child else {}


def _compare_with_page(journey: Journey, agent: Agent, draft: str) -> None:
    """Before anything is uploaded, the API and the page of a draft miss the same documents."""
    documents = journey.city.api(agent).read(f"{draft}/documents")
    item = journey.city.staff_api.read(f"/items/{journey.item.code}")
    # nothing is fetched for somebody who is not verified, so the page asks them for an upload
    offered = {offer["document"] for offer in documents.get("offers", ()) if agent.person.is_verified}
    missing = set(documents["missing"]) - offered
    page = WEB.browser(journey, agent).open(f"{draft}/documents")
    needed = translate("document.needed")
    shown = {one["code"] for one in item.get("documents", ()) if f"{one['name']['zh-Hans']} {needed}" in page.text}
    if not journey.item.parts:
        journey.record("checklist.draft", shown == missing, f"{missing} are missing: {page}")


def _form(journey: Journey, agent: Agent, version: str = "") -> dict[str, Any]:
    """Return the answers to the questions that this version of the item has, by default the newest."""
    params = {"version": version} if version else {}
    questions = journey.city.staff_api.read(f"/items/{journey.item.code}", **params)["form"]["properties"]
    answers = journey.combination.service.answers(journey, agent)
    return {name: value for name, value in answers.items() if name in questions}


def file_copy(journey: Journey, person: Person) -> str:
    """File the applicant's answers from another person's account, and return the number of that case."""
    api = journey.city.own_api(person)
    draft = api.send("/drafts", {"item": journey.item.code, "form": _form(journey, journey.filer)})["id"]
    for document in journey.item.documents:
        api.upload(f"/drafts/{draft}", document, ("copy.jpg", _JPEG))
    return str(api.send(f"/drafts/{draft}/submission")["number"])


class Partner(Client):
    """A bank that has identified the applicant."""

    name = "partner"

    def api(self, journey: Journey, agent: Agent) -> Api:
        return journey.city.partner_api

    def file(self, journey: Journey, agent: Agent) -> str:
        api = self.api(journey, agent)
        item = journey.item
        form = _form(journey, agent)
        draft = api.send("/drafts", {"item": item.code, "form": form})["id"]
        documents = [api.upload(f"/drafts/{draft}", code, _scan(agent, code)) for code in item.documents]
        applicant = {"name": agent.person.name, "id_number": agent.person.id_number}
        application = {"item": item.code, "form": form, "documents": documents, "applicant": applicant}
        journey.reference = f"{agent.person.username}-{journey.step}"
        return str(api.send("/cases", application | {"reference": journey.reference} | _for_whom(journey))["number"])

    def read_form(self, journey: Journey, agent: Agent) -> dict[str, Any]:
        """A partner cannot read the form, and has kept what it sent."""
        return _form(
            journey, agent, version=str(journey.city.staff_api.read(f"/cases/{journey.number}")["item_version"])
        )

    def answer(self, journey: Journey, agent: Agent) -> None:
        COUNTER.answer(journey, agent)

    def renew(self, journey: Journey, agent: Agent) -> str:
        return self.file(journey, agent)

    def why_not(self, combination: Combination) -> str | None:
        return "partners file no bundles" if combination.service.is_bundle else None


WEB = Web()
COUNTER = Counter()
CHANNELS = (WEB, App(), Client(), COUNTER, Kiosk(), Partner())
