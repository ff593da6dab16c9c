"""The values of the dimension `course`: what staff do first, how the applicant's side responds, and how it ends."""

from __future__ import annotations

from typing import TYPE_CHECKING

from tests.journeys.browser import DeadEnd, Page, translate
from tests.journeys.catalogue import INSPECTED_PREMISES, INSPECTION, OTHER_PREMISES, VISIT_PLACE, Item
from tests.journeys.channels import file_copy
from tests.journeys.city import OTHER_DEPARTMENT, REGION
from tests.journeys.model import CORRECTION, OTHER_OFFICE, QUESTION, Agent, Journey, Outcome, Person
from tests.journeys.offer_lists import AMOUNT
from tests.journeys.paper_form import find_question
from tests.journeys.second_attempt import apply_again
from tests.journeys.value import Value

if TYPE_CHECKING:
    from tests.journeys.dimensions import Combination

_DRAFTED_EARLY = ("imported", "filled")
"""The services in which the officer begins the result before asking the applicant. No step precedes their decision."""


class Course(Value):
    """Unless a course says otherwise, staff accept the case and approve it."""

    tasks: tuple[str, ...] = ()
    """The kinds of task that it brings about."""
    line: tuple[str, ...] = ()
    """The statuses of the certificates in the line of its licence, in the end."""
    wants_officer = False

    def act(self, journey: Journey) -> None:
        journey.city.staff_api.act(journey.number, "accept")
        if journey.combination.service.needs_visit:
            journey.news = "reminder.step-due"

    def respond(self, journey: Journey, agent: Agent) -> None:
        """Do what the applicant's side has to do. By default there is nothing."""

    def decide(self, journey: Journey) -> None:
        staff = journey.city.staff_api
        if staff.read(f"/cases/{journey.number}")["status"] == "submitted":
            _accept(journey)
        if journey.combination.service.has_inspection:
            _inspect(journey, journey.number)
        if journey.combination.service.needs_visit:
            _visit(journey)
        draft = staff.read(f"/cases/{journey.number}/result/draft")
        _approve_on_page(journey)
        issued = staff.read(f"/cases/{journey.number}/result/details")
        rows = [*issued["fields"], *issued["particulars"]]
        if journey.combination.service.is_listed:
            # The page has the list's amount in an input, which is no row of the draft.
            amounts = [row["value"] for row in rows if row["name"] == "amount"]
            journey.record("result.as-listed", amounts == [AMOUNT], rows)
            rows = [row for row in rows if row["name"] != "amount"]
        if journey.granted_line:
            # An entry that is not issued yet is on the page, but not in the API's draft.
            lines = [row["value"] for row in rows if row["name"] == ":granted_line"]
            journey.record("result.entries-issued", lines == [journey.granted_line], rows)
            rows = [row for row in rows if row["name"] != ":granted_line"]
        shown = [row for row in draft["fields"] if row["name"] != "result_name"]
        journey.record("result.as-shown", rows == shown, (shown, rows))
        if journey.joint:
            parts = staff.read(f"/joint-cases/{journey.joint}")["parts"]
            journey.later_parts = [part["number"] for part in parts[1:]]
        for number in journey.later_parts:
            journey.find_staff(number).act(number, "accept_and_approve")
        journey.is_approved = True
        journey.news = journey.combination.service.good_news

    def follow_up(self, journey: Journey) -> None:
        """Do what comes after the decision. By default there is nothing."""


def _inspect(journey: Journey, number: str) -> None:
    staff = journey.city.staff_api
    staff.send(f"/cases/{number}/steps/{INSPECTION}/record", {"form": {"passed": True}}, "PUT")
    staff.act(number, "finish_step")


def _visit(journey: Journey) -> None:
    """The applicant's side reads where to go. Nobody approves until a clerk or an officer has recorded the visit."""
    staff = journey.city.staff_api
    url = f"/cases/{journey.number}"
    version = {"_version": staff.read(url)["sequence"]}
    page = journey.city.desk.post(f"{url}/actions", version | {"action": "approve"})
    journey.record("identity.visit", translate("rule.visitRecorded") in page.text, page)
    agent = journey.responder
    if agent and agent.person.can_sign_in:
        pages = journey.combination.channel.pages(agent)
        browser = pages.browser(journey, agent)
        page = browser.open(pages.base + url)
        # the guide has the address of the office that has given the case away
        has_right_place = (VISIT_PLACE in page.text) != journey.is_transferred
        journey.record("next-step.visit", has_right_place and "finish_step" not in page.html, page)
        if pages.name == "counter":
            browser.post(f"{pages.base}{url}/next", version | {"action": "record_visit"}).require_ok()
            return
    journey.city.desk.post(f"{url}/actions", version | {"action": "finish_step"}).require_ok()


def _type_entry(journey: Journey, path: str, button: dict[str, str]) -> None:
    """Type a line into the draft of the result, and press a button that does not approve."""
    desk = journey.city.desk
    url = f"/cases/{journey.number}"
    form = desk.open(url).form("/actions")
    journey.granted_line = "限白天使用"
    desk.post(f"{url}/{path}", form.values | {"result.granted_line": journey.granted_line} | button).require_ok()


def _complete_draft(journey: Journey) -> dict[str, list[str]]:
    """Return the draft of the result as the page has it, with a tick wherever it asks for one."""
    form = journey.city.desk.open(f"/cases/{journey.number}").form("/actions")
    if "_result" not in form.values:
        raise DeadEnd("the officer's page shows no draft of the result")
    if journey.granted_line:
        lines = [line.strip() for line in form.values["result.granted_line"]]
        journey.record("result.entries-kept", lines == [journey.granted_line], lines)
    shown = {name: values for name, values in form.values.items() if name.lstrip("_").startswith(("result", "granted"))}
    if journey.combination.service.name == "enquiry":
        journey.granted_line = "档案记载锅炉两台"
        shown["result.granted_line"] = [journey.granted_line]
    ticks = ("result.checked", "result.no_sum", "result.concerns_nobody", "result.no_subject")
    return shown | {name: ["1"] for name in ticks if name in form.fields}


def _is_unsigned(journey: Journey) -> bool:
    """Return whether nobody has signed the corrected answers."""
    return len(journey.forms) > 1 and journey.forms[-1].confirmer is None and not journey.is_print_seen


def _accept(journey: Journey) -> None:
    staff = journey.city.staff_api
    if _is_unsigned(journey):
        refusal = ""
        try:
            staff.send(f"/cases/{journey.number}/actions", {"action": "accept"})
        except DeadEnd as refused:
            refusal = str(refused)
        journey.record("print.unsigned", "/seen/" in refusal, refusal)
        journey.is_print_seen = True
    staff.act(journey.number, "accept")


def _confirm_warnings(journey: Journey, page: Page) -> None:
    """Some warnings, such as that of a deregistered company, also need a reason."""
    # the header's buttons for languages have a form that posts to the same URL
    form = next((form for form in page.forms if ("sure", "yes", "") in form.buttons), None)
    if form is None:
        raise DeadEnd(f"the page asks for no confirmation: {page}")
    reason = {"confirmed_reason": "已核实。"} if "confirmed_reason" in form.fields else {}
    journey.city.desk.submit(form, reason | {"sure": "yes"}).require_ok()


def _approve_on_page(journey: Journey) -> None:
    """One press approves, unless the applicant is in doubt."""
    staff = journey.city.staff_api
    url = f"/cases/{journey.number}"
    press = {"action": "approve", "_version": staff.read(url)["sequence"]}
    page = journey.city.desk.post(f"{url}/actions", press | _complete_draft(journey))
    is_approved = staff.read(url)["status"] == "closed"
    if journey.foreign_case:
        journey.record("grounds.warned", not is_approved and journey.foreign_case in page.text, page)
        _confirm_warnings(journey, page)
        _require_status(journey, "closed")
        return
    if _is_unsigned(journey):
        is_warned = translate("approval-warning.form-missing") in page.text
        journey.record("print.unsigned", is_warned and not is_approved, page)
        _confirm_warnings(journey, page)
        _require_status(journey, "closed")
        return
    if journey.child and not is_approved:
        # nobody has verified the child, so the officer may have to confirm the name
        _confirm_warnings(journey, page)
        _require_status(journey, "closed")
        return
    if journey.doubt:
        journey.record("identity.confirmation", not is_approved, f"one press approves, although {journey.doubt}")
    elif not is_approved:
        raise DeadEnd(f"one press does not approve: {page}")
    if not is_approved:
        _confirm_warnings(journey, page)
        _require_status(journey, "closed")


def _send_correction(journey: Journey, agent: Agent, changes: dict[str, str], document: str = "") -> None:
    """A company that was renamed need not type its new name. If it has to, the journey goes on with that."""
    channel = journey.combination.channel
    company = journey.company
    is_renamed = company is not None and company.is_renamed
    refusal = None
    try:
        channel.correct(journey, agent, changes, document)
    except DeadEnd as dead_end:
        if not is_renamed:
            raise
        refusal = dead_end
        channel.correct(journey, agent, changes | {"company_name": company.name}, document)
    if is_renamed:
        journey.record("next-step.former-name", refusal is None, refusal)


def _require_status(journey: Journey, *statuses: str) -> None:
    status = journey.city.staff_api.read(f"/cases/{journey.number}")["status"]
    if status not in statuses:
        raise DeadEnd(f"the case is {status}")


class Approve(Course):
    name = "approve"
    tasks = ("fetch",)

    def act(self, journey: Journey) -> None:
        if not journey.is_approved:
            super().act(journey)

    def decide(self, journey: Journey) -> None:
        if not journey.is_approved:
            super().decide(journey)
        staff = journey.city.staff_api
        is_unannounced = staff.read(f"/cases/{journey.number}").get("collection") == "unannounced"
        if is_unannounced and not journey.joint:
            staff.act(journey.number, "announce_collection")
            journey.news = "collection.announced"


class WantOfficer(Course):
    """The filer could be approved at once, and presses "have an officer decide"."""

    name = "officer"
    wants_officer = True

    def why_not(self, combination: Combination) -> str | None:
        return None if combination.service.is_automatic and combination.is_proved else "an officer decides anyway"


class Twice(Course):
    """Somebody else sends the same form, and gets the licence first. The officer reads that, and approves anyway."""

    name = "twice"

    def act(self, journey: Journey) -> None:
        super().act(journey)
        staff = journey.city.staff_api
        other = Person.new()
        journey.city.register(other)
        journey.foreign_case = file_copy(journey, other)
        staff.act(journey.foreign_case, "accept")
        _inspect(journey, journey.foreign_case)
        staff.act(journey.foreign_case, "approve")

    def why_not(self, combination: Combination) -> str | None:
        if combination.applicant.roles or combination.applicant.name == "outsider":
            return "the form names a company, and only a person's form is copied"
        return None if combination.service.family else "the service issues no licence with a family"


class Refuse(Course):
    name = "refuse"

    def decide(self, journey: Journey) -> None:
        journey.city.staff_api.act(journey.number, "refuse", note="不符合条件。")
        journey.ending = Outcome.REFUSED
        journey.news = "case.refused"

    def follow_up(self, journey: Journey) -> None:
        apply_again(journey)


class Correct(Course):
    """Staff cannot read a document. In a form that is filled in online, an answer is wrong."""

    name = "correct"
    tasks = (CORRECTION,)

    def act(self, journey: Journey) -> None:
        if journey.combination.service.name in _DRAFTED_EARLY:
            _type_entry(journey, "notes", {"text": "已电话核实。"})
        if journey.forms:
            self.request(journey, {"field": find_question(journey)})
        else:
            self.request(journey, {"document": journey.item.documents[0]})

    def request(self, journey: Journey, missing: dict[str, str]) -> None:
        journey.city.staff_api.act(journey.number, "request_correction", missing=[missing], note="请补正。")
        journey.pending = CORRECTION
        journey.news = "case.correction-requested"

    def respond(self, journey: Journey, agent: Agent) -> None:
        if journey.forms:
            _send_correction(journey, agent, {find_question(journey): OTHER_PREMISES})
            journey.add_form(OTHER_PREMISES, agent)
        else:
            _send_correction(journey, agent, {}, journey.item.documents[0])
        _require_status(journey, "submitted")
        journey.pending = ""

    def decide(self, journey: Journey) -> None:
        # A case whose applicant has closed their account waits until it lapses.
        if not journey.pending:
            super().decide(journey)


class Recheck(Correct):
    """After the inspection, staff ask for another phone number. The applicant also changes the inspected address."""

    name = "recheck"

    def act(self, journey: Journey) -> None:
        journey.city.staff_api.act(journey.number, "accept")
        _inspect(journey, journey.number)
        self.request(journey, {"field": "telephone"})

    def respond(self, journey: Journey, agent: Agent) -> None:
        changes = {"telephone": "0571-81000002", "premises": OTHER_PREMISES}
        _send_correction(journey, agent, changes)
        if not agent.person.can_sign_in:
            # their only mobile number was that of the form, which now has a landline
            agent.person.has_mobile = False
        _require_status(journey, "accepted")
        journey.pending = ""

    def decide(self, journey: Journey) -> None:
        if journey.pending:
            return
        page = journey.city.desk.open(f"/cases/{journey.number}")
        journey.record("identity.inspected", INSPECTED_PREMISES in page.text and OTHER_PREMISES in page.text, page)
        journey.city.staff_api.act(journey.number, "return_to_step", to=INSPECTION, note="地址变了。")
        super().decide(journey)

    def why_not(self, combination: Combination) -> str | None:
        return None if combination.service.has_inspection else "the service has no step before the decision"


class Question(Course):
    name = "question"
    tasks = (QUESTION,)

    def act(self, journey: Journey) -> None:
        if journey.combination.service.name in _DRAFTED_EARLY:
            _type_entry(journey, "actions", {"action": "accept"})
            _require_status(journey, "accepted")
        else:
            super().act(journey)
        journey.city.staff_api.send(f"/cases/{journey.number}/questions", {"text": "门牌号是8号还是18号？"})
        journey.pending = QUESTION
        journey.news = "question.asked"

    def respond(self, journey: Journey, agent: Agent) -> None:
        journey.combination.channel.answer(journey, agent)
        journey.pending = ""

    def decide(self, journey: Journey) -> None:
        super().decide(journey)
        journey.pending = ""


class Extend(Correct):
    """A supervisor extends the limit. Then the clock stops for a correction, and the ten days are still there."""

    name = "extend"

    def act(self, journey: Journey) -> None:
        city = journey.city
        url = f"/cases/{journey.number}"
        city.staff_api.act(journey.number, "accept")
        case = city.staff_api.read(url)
        supervisor = Person.new(role="officer supervisor")
        city.register(supervisor, department=case["department"])
        city.own_api(supervisor).act(journey.number, "extend_limit", note="需要补充现场核查。")
        journey.extended_until = city.staff_api.read(url)["due"]["statutory_on"]
        journey.record("limit.extended", journey.extended_until > case["due"]["statutory_on"], case["due"])
        self.request(journey, {"document": journey.item.documents[0]})

    def respond(self, journey: Journey, agent: Agent) -> None:
        _send_correction(journey, agent, {}, journey.item.documents[0])
        _require_status(journey, "accepted")
        journey.pending = ""
        due = journey.city.staff_api.read(f"/cases/{journey.number}")["due"]
        journey.record("limit.kept", due["is_extended"] and due["statutory_on"] >= journey.extended_until, due)

    def why_not(self, combination: Combination) -> str | None:
        if combination.service.name != "imported":
            return "only a licence is extended, and the others vary the imported one"
        return None


class Withdraw(Course):
    name = "withdraw"

    def act(self, journey: Journey) -> None:
        # Partners withdraw only until the acceptance.
        journey.city.staff_api.act(journey.number, "claim")

    def respond(self, journey: Journey, agent: Agent) -> None:
        journey.combination.channel.withdraw(journey, agent)
        _require_status(journey, "withdrawn")
        journey.ending = Outcome.WITHDRAWN

    def decide(self, journey: Journey) -> None:
        """Nothing is left to decide."""

    def follow_up(self, journey: Journey) -> None:
        apply_again(journey)


class Renew(Course):
    name = "renew"
    tasks = ("renew",)

    def follow_up(self, journey: Journey) -> None:
        journey.renewal = journey.combination.channel.renew(journey, journey.responder)

    def why_not(self, combination: Combination) -> str | None:
        return None if combination.service.is_renewable else "the service issues nothing that is renewed"


class ChangeLicence(Course):
    """Whoever is entitled chooses the new licence in another service of its family."""

    name = "change"
    effect = "replaces"
    line = ("superseded", "valid")
    ending = Outcome.REPLACED

    def follow_up(self, journey: Journey) -> None:
        # A grant for the issuing service alone does not cover the others.
        agents = [*journey.entitled, *filter(None, [journey.representative])]
        agent = next(agent for agent in agents if not agent.items)
        issuer = journey.item
        journey.line = [journey.number]
        journey.item = Item(f"{issuer.code}-{self.effect}", issuer.name, ())
        try:
            journey.line.append(journey.combination.channel.file(journey, agent))
        finally:
            journey.item = issuer
        journey.city.staff_api.act(journey.line[-1], "accept_and_approve")
        journey.ending = self.ending

    def why_not(self, combination: Combination) -> str | None:
        return None if self.effect in combination.service.family else "the service issues no licence with a family"


class CancelLicence(ChangeLicence):
    name = "cancel"
    effect = "ends"
    line = ("revoked",)
    ending = Outcome.CANCELLED


class Transfer(Course):
    """The case has reached the wrong office. Another one gets it, and decides."""

    name = "transfer"

    def act(self, journey: Journey) -> None:
        city = journey.city
        city.staff_api.act(journey.number, "transfer", to=OTHER_DEPARTMENT, region=REGION, note="不归本局管。")
        journey.officer = city.other_officer
        journey.office = OTHER_OFFICE
        journey.is_transferred = True

    def why_not(self, combination: Combination) -> str | None:
        return "the case has left the department that is merged" if combination.change.name == "reorganised" else None


class Revoke(Course):
    """After the approval, a supervisor finds that the application was false."""

    name = "revoke"

    def follow_up(self, journey: Journey) -> None:
        api = journey.city.own_api(journey.city.supervisor)
        path = f"/cases/{journey.number}"
        revocation = {"reason": "false-statement", "note": "申请材料不属实。"}
        api.send(f"{path}/result/revocation", revocation, headers={"If-Match": api.get(path).headers["ETag"]})
        journey.ending = Outcome.REVOKED
        journey.news = "case.result-revoked"


class Book(Course):
    """The filer books a visit, and whoever is entitled then shows their card in the hall."""

    name = "book"

    def act(self, journey: Journey) -> None:
        super().act(journey)
        journey.booking = journey.combination.channel.book(journey, journey.filer)

    def respond(self, journey: Journey, agent: Agent) -> None:
        person = agent.person
        page = journey.city.counter.post(
            "/hall/bookings", {"person": person.id_number if person.is_verified else person.phone}
        )
        is_found = page.status in (200, 422) and translate("booking.fault-unknown") not in page.text
        journey.record("next-step.check-in", is_found, page)
        if journey.leaver:
            page = journey.city.counter.post("/hall/bookings", {"person": journey.leaver.person.id_number})
            journey.record("access.check-in", translate("booking.fault-unknown") in page.text, page)


COURSES = (
    Approve(),
    WantOfficer(),
    Twice(),
    Refuse(),
    Correct(),
    Recheck(),
    Question(),
    Extend(),
    Withdraw(),
    Renew(),
    ChangeLicence(),
    CancelLicence(),
    Transfer(),
    Revoke(),
    Book(),
)
