"""What holds in every journey. The name of a check begins with its invariant, and `known_failures.py` refers to it."""

from __future__ import annotations

import io
import json
import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from pypdf import PdfReader

from onehall.contracts import topology
from services.cases.rules.workflow.states import ENDED
from tests.journeys.browser import Browser, DeadEnd, Page, translate
from tests.journeys.catalogue import ABSENCE, ID_CARD, INSPECTED_PREMISES, OTHER_PREMISES
from tests.journeys.channels import COUNTER, WEB, Pages
from tests.journeys.city import TOWNSHIP, City
from tests.journeys.grounds import check_grounds
from tests.journeys.model import CORRECTION, QUESTION, Agent, Journey
from tests.journeys.offer_lists import AMOUNT
from tests.support.checks.case_packages import Package, open_package
from tests.support.checks.sent_mails import mails

WARNINGS = {"unverified": "未实名核验", "stated": "未.{0,4}核[实验]", "deregistered": "注销"}
"""What an officer's page says about each kind of doubt."""


@dataclass(frozen=True)
class Invariant:
    """`is_eventual` says that it follows from events or cached sessions, and so may take a moment to hold."""

    check: Callable[[Journey], None]
    after: tuple[str, ...]
    is_eventual: bool


INVARIANTS: list[Invariant] = []


def after(*steps: str, is_eventual: bool = False) -> Callable[[Callable[[Journey], None]], Callable[[Journey], None]]:
    def register(check: Callable[[Journey], None]) -> Callable[[Journey], None]:
        INVARIANTS.append(Invariant(check, steps, is_eventual))
        return check

    return register


def _own_browser(journey: Journey, agent: Agent) -> Browser:
    return WEB.browser(journey, Agent(agent.person, agent.person))


def _paths(journey: Journey) -> list[str]:
    """Return the API's paths of the case, or of the bundle and the parts that have begun."""
    paths = [f"/cases/{number}" for number in journey.numbers]
    return [f"/joint-cases/{journey.joint}", *paths] if journey.joint else paths


# 1. Identity: everything names the applicant as it is now, and staff are warned of a doubtful one.


@after("file")
def only_own_verified_documents_are_spared(journey: Journey) -> None:
    if journey.combination.service.name != "imported":
        return
    _, licence, card = journey.item.documents
    is_company = journey.company is not None
    is_own = not (is_company or journey.child)
    is_fetched = is_own and journey.filer.person.is_verified and journey.combination.channel.name != "partner"
    documents = journey.city.staff_api.read(f"/cases/{journey.number}/documents")
    brought = {*documents["seen"], *(asked["code"] for asked in documents["asked"] if asked["files"])}
    spared = (licence not in brought, card not in brought)
    journey.record("identity.documents", spared == (is_company, is_fetched) and not documents["missing"], documents)
    page = journey.city.desk.open(f"/cases/{journey.number}")
    origins = ("经窗口核验" in page.text, translate("offer.origin-register") in page.text)
    journey.record("identity.origins", origins == spared, page)


@after("follow-up")
def the_case_file_is_valid_and_true(journey: Journey) -> None:
    for number in dict.fromkeys((*journey.numbers, *journey.line)):
        staff = journey.find_staff(number)
        case = staff.read(f"/cases/{number}")
        if case["status"] not in ENDED:
            continue
        package = open_package(staff.get(f"/cases/{number}/package", internal="true"))
        gaps = [kind for kind, _ in package.gaps if kind not in ("seal-awaited", "no-sealed-file")]
        journey.record("clean.case-file", not gaps and "广安" not in package.text, package.text)
        if case["decision"] in ("approved", "refused"):
            check_grounds(journey, package)
        if number == journey.number:
            _check_case_file(journey, package)


def _check_case_file(journey: Journey, package: Package) -> None:
    """The PDF alone says what has happened in this journey, and nothing that has not."""
    combination = journey.combination
    is_automatic = combination.is_approved_at_once
    city = journey.city
    [(officer,)] = city.ledger.query("identity", "SELECT name FROM accounts WHERE username = %s", city.officer.username)
    has_new_address = combination.course.name == "recheck" or len(journey.forms) > 1
    expected = {
        journey.applicant.name: True,
        journey.filer.person.name: True,
        ABSENCE: combination.service.lacks_documents,
        translate("archive.automatic"): is_automatic,
        translate("archive.offer"): combination.service.name == "listed",
        translate("archive.visit"): combination.service.needs_visit and journey.is_approved,
        translate("archive.successor"): combination.change.name == "reorganised",
        translate("archive.current-name"): bool(journey.company and journey.company.is_renamed),
        translate("archive.ended-by"): len(journey.line) > 1,
        f"更正前：{INSPECTED_PREMISES}更正后：{OTHER_PREMISES}": has_new_address,
        "理由或意见不符合条件。": combination.course.name == "refuse",
        f"由谁作出审批人员{officer}": combination.course.name != "withdraw" and not is_automatic,
    }
    wrong = [words for words, is_said in expected.items() if ("".join(words.split()) in package.text) != is_said]
    journey.record("identity.case-file", not wrong, f"{wrong} in {package.text}")


@after("file", "change", "decide", is_eventual=True)
def api_names_the_applicant(journey: Journey) -> None:
    case = journey.city.staff_api.get(f"/cases/{journey.number}").text
    has_code = journey.company is None or journey.company.code in case
    journey.record("identity.api", journey.applicant.name in case and has_code, case)


@after("change", is_eventual=True)
def staff_find_the_applicant(journey: Journey) -> None:
    desk = journey.city.desk
    applicant = journey.applicant
    page = desk.open(f"/cases/{journey.number}")
    journey.record("identity.staff-page", applicant.name in page.text, page)
    if journey.doubt:
        journey.record("identity.warning", re.search(WARNINGS[journey.doubt], page.text), page)

    def search(check: str, **query: str) -> None:
        found = desk.post("/work/person", query)
        journey.record(check, any(journey.number in url for url in (found.path, *found.links)), found)

    if journey.company:
        search("identity.search", company=applicant.name)
    elif not applicant.is_closed:
        search("identity.search", id_number=applicant.id_number if applicant.is_verified else applicant.phone)
    if journey.stated:
        search("identity.search-stated", company=journey.stated.company.code)


@after("act", "decide")
def results_name_the_applicant(journey: Journey) -> None:
    decided_in = "act" if journey.combination.is_approved_at_once else "decide"
    if not journey.is_approved or journey.step != decided_in:
        return
    name = (journey.child or journey.applicant).name
    for number in journey.numbers:
        staff = journey.find_staff(number)
        result = staff.read(f"/cases/{number}/result/details")
        verified = str(staff.read(f"/verify/{result['code']}"))
        if journey.company:
            journey.record("identity.result", name in str(result), result)
            journey.record("identity.verify", name in verified, verified)
            journey.record("leak.result", journey.filer.person.id_number not in str(result), result)
        elif journey.combination.service.names_the_person:
            journey.record("identity.result", name in str(result), result)
            journey.record("identity.verify", f"{name[0]}*" in verified and name not in verified, verified)


@after("follow-up")
def a_line_of_licences_has_at_most_one_valid_result(journey: Journey) -> None:
    if not journey.line:
        return
    staff = journey.city.staff_api
    results = [staff.read(f"/cases/{number}/result/details") for number in journey.line]
    certificates = [staff.read(f"/verify/{result['code']}") for result in results if result["form"] == "certificate"]
    statuses = tuple(certificate["status"] for certificate in certificates)
    journey.record("identity.line", statuses == journey.combination.course.line, statuses)
    last_days = {certificate["valid_until"] for certificate in certificates}
    journey.record("identity.line-last-day", len(last_days) == 1, last_days)
    journey.record("identity.line-holder", journey.applicant.name in str(results[-1]), results[-1])


@after("file", "decide")
def a_case_for_a_child_names_the_child(journey: Journey) -> None:
    if journey.child:
        case = journey.city.staff_api.read(f"/cases/{journey.number}")
        filed = (case.get("for_whom"), case["form"]["full_name"], case["form"]["id_number"])
        journey.record(
            "identity.child", filed == ({"relation": "child"}, journey.child.name, journey.child.id_number), case
        )


@after("file", "decide")
def title_and_result_name_the_child(journey: Journey) -> None:
    if not journey.child or not journey.responder:
        return
    name = journey.child.name
    if journey.is_approved:
        result = journey.city.staff_api.read(f"/cases/{journey.number}/result/details")
        journey.record("identity.result-person", result["named"] == name, result)
    page = WEB.browser(journey, journey.responder).open(f"/cases/{journey.number}")
    journey.record("identity.title", f"{journey.item.name} · {name} {journey.number}" in page.html, page)


@after("file")
def staff_read_why_a_document_is_absent(journey: Journey) -> None:
    if journey.combination.service.lacks_documents:
        page = journey.city.desk.open(f"/cases/{journey.number}")
        journey.record("documents.absent", ABSENCE in page.text, page)


@after("file", is_eventual=True)
def only_what_is_proved_is_approved_at_once(journey: Journey) -> None:
    if not journey.combination.service.is_automatic:
        return
    is_proved = journey.combination.is_approved_at_once
    page = journey.city.desk.open(f"/cases/{journey.number}")
    expected = translate("automatic.for-staff" if is_proved else "automatic.referred")
    journey.record("identity.automatic", expected in page.text, page)
    is_wish_shown = translate("automatic.reason.officer-wanted") in page.text
    journey.record("identity.wish", is_wish_shown == journey.combination.course.wants_officer, page)
    if is_proved and journey.filer.person.can_sign_in:
        events = [entry["event"] for entry in _inbox(journey, journey.filer) if entry["event"].startswith("case.")]
        journey.record("reached.once", events == ["case.approved"], events)


@after("arrive", "file", is_eventual=True)
def an_offer_is_shown_to_the_proved_until_a_case_has_it(journey: Journey) -> None:
    combination = journey.combination
    if not combination.service.is_listed:
        return
    if journey.step == "file":
        page = journey.city.desk.open(f"/cases/{journey.number}")
        journey.record("identity.listed", AMOUNT in page.text, page)
    if combination.channel.name == "partner":
        return
    agent = journey.filer
    pages = combination.channel.pages(agent)
    browser = pages.browser(journey, agent)
    is_waiting = combination.is_proved and journey.step == "arrive"
    if pages.name != "kiosk":
        home = browser.open(pages.base + "/")
        journey.record("tasks.offer", (f"{pages.base}/offers?item=" in home.html) == is_waiting, home)
    page = browser.open(f"{pages.base}/offers")
    journey.record("leak.offer", (AMOUNT in page.text) == is_waiting, page)
    if agent.person.can_sign_in:
        events = [entry["event"] for entry in journey.city.own_api(agent.person).read("/inbox")["items"]]
        journey.record("reached.offer", events.count("offer.made") == int(combination.is_proved), events)


# 2. Access: the entitled can list and open the case and its parts, and nobody else can do either.


@after("file", "act", "change", "respond", "decide", is_eventual=True)
def the_entitled_have_access(journey: Journey) -> None:
    for agent in journey.entitled:
        if agent.person.can_sign_in:
            api = journey.city.api(agent)
            listed = api.get("/cases").text
            closed = [path for path in _paths(journey) if not api.get(path).is_success]
        elif journey.step == "decide":
            # An earlier visit would make an account that a partner has opened the person's own.
            counter = COUNTER.browser(journey, agent)
            listed = counter.open(f"{COUNTER.base}/cases").html
            pages = [COUNTER.base + path.replace("joint-cases", "joint") for path in _paths(journey)]
            closed = [path for path in pages if counter.get(path).status != 200]
        else:
            continue
        is_listed = all(number in listed for number in journey.numbers) or (journey.joint and journey.joint in listed)
        journey.record("access.list", is_listed, f"{agent.person.username} does not find it")
        journey.record("access.open", not closed, f"{agent.person.username} cannot open {closed}")


@after("change", "decide")
def nobody_else_has_access(journey: Journey) -> None:
    city = journey.city
    others = {"stranger": journey.stated.person if journey.stated else city.stranger}
    if journey.leaver:
        others["leaver"] = journey.leaver.person
        try:
            city.exchange(journey.leaver)
        except DeadEnd:
            journey.record("access.leaver-token", True)
        else:
            journey.record("access.leaver-token", False, "the leaver gets a new token")
    if journey.conflicted:
        others["conflict"] = journey.conflicted
    if journey.combination.service.region == TOWNSHIP:
        others["neighbour"] = city.neighbour
    for role, person in others.items():
        api = city.own_api(person)
        opened = [path for path in _paths(journey) if api.get(path).status_code not in (403, 404)]
        journey.record(f"access.{role}-opens", not opened, opened)
        journey.record(f"access.{role}-lists", not api.read("/cases", q=journey.number)["items"], "it is listed")


@after("decide")
def an_answer_reaches_only_whom_it_concerns(journey: Journey) -> None:
    if journey.combination.service.name != "enquiry" or not journey.is_approved:
        return
    path = f"/cases/{journey.number}/result"
    for agent in journey.entitled:
        if not agent.person.can_sign_in:
            continue
        # No client here has the scope `records`, and only the counter's merge gives level 3.
        response = journey.city.api(agent).get(f"{path}/details")
        journey.record("access.answer-api", journey.granted_line not in response.text, response.text)
        is_in_person = journey.combination.change.name == "merged" and not agent.grant
        is_entitled = bool(agent.company or is_in_person) and not journey.child
        page = WEB.browser(journey, agent).get(path)
        journey.record("access.answer", (journey.granted_line in page.text) == is_entitled, page)
    person = journey.filer.person
    if journey.company or journey.filer.principal is not person:
        return
    if person.is_closed:
        # A closed account has no ID number, so the clerk opens the case by its number.
        page = journey.city.counter.open(path)
        journey.record("next-step.closed-answer", journey.granted_line in page.text, page)
    elif person.is_verified:
        page = COUNTER.browser(journey, journey.filer).get(COUNTER.base + path)
        journey.record("next-step.answer", journey.granted_line in page.text, page)


@after("follow-up", is_eventual=True)
def the_leaver_is_out(journey: Journey) -> None:
    if not journey.leaver:
        return
    page = journey.old_session.get(f"/joint/{journey.joint}" if journey.joint else f"/cases/{journey.number}")
    # a former agent is led to their mandates, where the one that has ended names its service
    is_refused = page.status != 200 or page.path == "/account/mandates"
    journey.record("access.leaver-session", is_refused or journey.item.name not in page.text, page)
    events = {entry["event"] for entry in _inbox(journey, journey.leaver)}
    later = {"case.refused", "collection.announced"}
    if not journey.combination.is_approved_at_once:
        later.add(journey.combination.service.good_news)
    journey.record("access.leaver-messages", not events & later, events)


# 5. Reached: what `told.py` does not check of messages.


def _inbox(journey: Journey, agent: Agent) -> list[dict[str, Any]]:
    entries = journey.city.own_api(agent.person).read("/inbox")["items"]
    return [entry for entry in entries if entry["number"] in journey.numbers]


@after("act", "decide", is_eventual=True)
def the_news_names_the_company(journey: Journey) -> None:
    for agent in journey.entitled:
        if journey.news and agent.company and agent.person.can_sign_in:
            entries = [entry for entry in _inbox(journey, agent) if entry["event"] == journey.news]
            journey.record("reached.names-company", agent.company.name in str(entries), entries)


@after("act", is_eventual=True)
def a_question_is_asked_by_phone(journey: Journey) -> None:
    """No message has the text of a question, so somebody who cannot sign in has to be called."""
    if journey.pending == QUESTION and not journey.filer.person.can_sign_in:
        page = journey.city.desk.open(f"/cases/{journey.number}")
        journey.record("reached.call", page.find_form("/call"), "nobody is asked to call")


@after("act", is_eventual=True)
def a_stated_company_is_notified(journey: Journey) -> None:
    if journey.stated:
        inbox = journey.city.own_api(journey.stated.person).get("/inbox").text
        journey.record("reached.stated-company", journey.item.code in inbox or journey.item.name in inbox, inbox)


# 3 and 4. No dead end, and the same tasks: every page agrees with the model, and a task's link opens.


def _task_links(journey: Journey, page: Page) -> list[str]:
    """Return where the page offers to correct the case or to answer its question."""
    targets = re.compile(rf"/cases/{journey.number}(/correct|#questions)")
    return [url for url in page.links if targets.search(url)]


@after("change", "respond", is_eventual=True)
def pages_show_the_tasks(journey: Journey) -> None:
    agent = journey.responder
    if agent is None or not {CORRECTION, QUESTION} & set(journey.combination.course.tasks):
        return
    state = "shown" if journey.pending else "gone"

    def record(where: str, is_shown: object, seen: object) -> None:
        journey.record(f"tasks.{where}-{state}", bool(is_shown) == bool(journey.pending), seen)

    pages = journey.combination.channel.pages(agent)
    _check_channel(journey, pages, record)
    if journey.company and agent.person.can_sign_in:
        _check_company_pages(journey, _own_browser(journey, agent))
    if journey.pending and agent.person.can_sign_in and (agent.company or not agent.grant):
        closing = _own_browser(journey, agent).open("/account/close")
        record("closing", any(journey.number in url for url in closing.links), closing)
    if journey.combination.channel.name == "partner":
        (case,) = journey.city.partner_api.read("/cases", reference=journey.reference)["items"]
        record("partner", _requests_in(journey, case), case)


def _check_company_pages(journey: Journey, own: Browser) -> None:
    """A member's own pages count the company's tasks of every kind, so the visit, too."""
    case = journey.city.staff_api.read(f"/cases/{journey.number}")
    has_task = bool(journey.pending) or _is_visit_due(journey, case)
    state = "shown" if has_task else "gone"
    home = own.open("/")
    journey.record(f"tasks.own-home-{state}", (translate("home.nothing-waits") not in home.text) == has_task, home)
    for press in (form for form in home.forms if form.path.endswith("/act")):
        page = own.copy().submit(press)
        journey.record("next-step.company-task", page.status == 200 and journey.number in page.path, page)
    companies = own.open("/account/companies")
    is_counted = translate("companies.waiting", count=1) in companies.text
    journey.record(f"tasks.companies-{state}", is_counted == has_task, companies)


def _is_visit_due(journey: Journey, case: dict[str, Any]) -> bool:
    return journey.combination.service.needs_visit and case["status"] == "accepted"


def _requests_in(journey: Journey, case: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the tasks besides the visit, which is due from the acceptance on."""
    requests = [task for task in case["tasks"] if task["kind"] != "step"]
    journey.record("tasks.visit", (requests != case["tasks"]) == _is_visit_due(journey, case), case)
    return requests


def _check_channel(journey: Journey, pages: Pages, record: Callable[[str, object, object], None]) -> None:
    browser = pages.browser(journey, journey.responder)
    home = browser.open(pages.base + pages.home)
    links = _task_links(journey, home)
    # A clerk takes documents on paper with one button.
    takes_paper = any(value == "correct" for form in home.forms for _, value, _ in form.buttons)
    record("home", links or takes_paper, home)
    for link in links[:1]:
        page = browser.get(link)
        journey.record("next-step.task-link", page.status == 200, page)
    case = browser.get(f"{pages.base}/cases/{journey.number}")
    if case.status == 200:
        record("case", any("/correct" in url for url in _task_links(journey, case)) or case.find_form("/answer"), case)
    code = re.search(translate("progress.code") + r"\W*([a-z0-9]{5}-[a-z0-9]{5})", case.text)
    if journey.company:
        journey.record("access.progress-link", not code, "a company's case has a progress code")
    elif journey.responder.person is journey.applicant and pages.shows_progress_code:
        progress = journey.city.staff_api.read(f"/progress/{journey.number}", code=code[1] if code else "")
        record("progress", _requests_in(journey, progress), progress)
    if journey.joint:
        bundle = browser.open(f"{pages.base}/joint/{journey.joint}")
        record("bundle", translate("joint.asked-of-you") in bundle.text, bundle)


# 6. No leak: an agent's ID number, ID scan and home address reach no colleague, company letter or event.


@after("file")
def colleagues_see_nothing_private(journey: Journey) -> None:
    colleague = journey.colleague
    filer = journey.filer.person
    if colleague is None:
        return
    api = journey.city.api(colleague)
    case = api.read(f"/cases/{journey.number}")
    journey.record("leak.id-number", filer.id_number not in str(case), case)
    journey.record("leak.address", filer.street not in str(case), case["form"])
    for part in journey.item.parts[1:]:
        page = WEB.browser(journey, colleague).open(f"/joint/{journey.joint}/parts/{part}/correct")
        journey.record("leak.waiting-part", filer.id_number not in page.html, page)
    for file in _id_scans(journey, journey.number):
        journey.record("leak.scan", not api.get(f"/documents/{file['id']}").is_success, "the colleague opens it")


@after("follow-up")
def a_copied_application_has_nothing_of_a_colleague(journey: Journey) -> None:
    filer = journey.filer.person
    copy = journey.renewal or journey.second_attempt
    if not (copy and journey.company) or journey.responder == journey.filer:
        return
    form = str(journey.city.staff_api.read(f"/cases/{copy}")["form"])
    journey.record("leak.renewal-answers", filer.id_number not in form and filer.street not in form, form)
    names = [file["name"] for file in _id_scans(journey, copy)]
    journey.record("leak.renewal-scan", filer.scan not in names, names)


def _id_scans(journey: Journey, number: str) -> list[dict[str, Any]]:
    documents = journey.city.staff_api.read(f"/cases/{number}/documents")["asked"]
    return [file for document in documents if document["code"] == ID_CARD for file in document["files"]]


# 7. Clean. The browsers watch for server errors and the demo's city. The rest is read once for all journeys.


def check_what_is_left(city: City, journeys: Sequence[Journey]) -> None:
    letters = _print_letters(city)
    sent = [f"{mail.subject}\n{mail.text}" for mail in mails(city.platform.state)]
    bodies = [
        row[0] for source in topology.publishers() for row in city.ledger.query(source, "SELECT body FROM outbox")
    ]
    # JSON may have Chinese names as escapes.
    events = str([json.loads(body) for body in bodies])
    dead_letters = city.ledger.dead_letters()
    for journey in journeys:
        person = journey.filer.person
        private = (person.name, person.id_number, person.phone, person.street, person.scan)
        journey.record("leak.event", not [value for value in private if value in events], "an event has their data")
        journey.record("clean.dead-letters", dead_letters == 0, f"the platform has {dead_letters}")
        if not journey.number:
            continue
        _check_case_trace(journey, private)
        for text in (text for text in (*sent, *letters) if journey.number in text):
            journey.record("clean.messages", "广安" not in text, text)
            if journey.company:
                journey.record("access.progress-link", "/progress#" not in text, text)
        for letter in (letter for letter in letters if journey.company and journey.number in letter):
            journey.record("leak.letter", person.street not in letter, letter)
        if person.is_closed:
            _check_closed_account(journey)


def _check_case_trace(journey: Journey, private: Sequence[str]) -> None:
    """An operator can follow the case, finds nothing stuck, and learns nothing about its people."""
    city = journey.city
    page = city.browser(city.operator).open(f"/operator/platform/case/rating?number={journey.number}")
    has_events = translate("trace.written") in page.text
    journey.record("clean.case-trace", has_events and translate("trace.verdict-stuck") not in page.text, page)
    journey.record("leak.case-trace", not [value for value in private if value in page.text], page)


def _print_letters(city: City) -> list[str]:
    """Print and post all letters that wait, and return the text of each."""
    page = city.desk.post("/department/letters/batches").require_ok()
    letters = []
    for url in {url for url in page.links if url.endswith("letters.pdf")}:
        pdf = PdfReader(io.BytesIO(city.desk.http.get(url).raise_for_status().content))
        letters += ["".join(sheet.extract_text().split()) for sheet in pdf.pages]
        city.desk.post(url.replace("letters.pdf", "posted")).require_ok()
    return letters


def _check_closed_account(journey: Journey) -> None:
    """`identity` and `notify` keep nothing readable of a closed account, and its bookings are cancelled."""
    ledger = journey.city.ledger
    person = journey.filer.person
    pattern = "|".join((person.name, person.id_number, person.phone, person.email, person.street))
    for service in ("identity", "notify"):
        tables = ledger.query(service, "SELECT tablename FROM pg_tables WHERE schemaname = current_schema()")
        search = " UNION ".join(f"SELECT '{table}' FROM {table} AS t WHERE t::text ~ %s" for (table,) in tables)  # noqa: S608 (our own tables)
        found = ledger.query(service, search, *[pattern] * len(tables))
        journey.record("clean.closed-account", not found, f"{service}: {found}")
    if journey.booking and journey.applicant is person:
        state = ledger.query("cases", "SELECT state FROM tickets WHERE id = %s", journey.booking)
        journey.record("clean.closed-booking", state != [("booked",)], "the time is still booked")
