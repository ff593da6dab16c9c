"""A supervisor sets a signing rule. Each person then acts from the link in their message, and nobody decides alone."""

from __future__ import annotations

import json
import time

import pytest

from tests.journeys.browser import DeadEnd
from tests.journeys.city import City
from tests.journeys.findings import require, require_soon
from tests.journeys.model import Outcome, Person
from tests.journeys.one_outcome import check_words
from tests.journeys.own_office import OwnOffice
from tests.journeys.possible import Attempt, Entry, check_attempt, check_link, check_possible, follow_link
from tests.journeys.told import Duty, check_told
from tests.support.checks.case_packages import open_package
from tests.support.servers.processes import wait_until

_RULE = "/department/signing"
_TO_CONFIRM = "/work?shown=to-confirm"
_ASKED = "在青云广场搭建舞台"
_FIRST_LINE = "青云广场全场"
_LINE = "青云广场北侧的舞台一座"
_RETURN_NOTE = "请写明具体位置"
_OPINION = "位置已经核对"
_REASON = "该场地正在施工"
_INTERNAL = f"{_FIRST_LINE}|{_RETURN_NOTE}|{_OPINION}|拟办|待审核|待签发"


class SignedDecisions:
    def __init__(self, city: City, office_name: str, service: str, *, has_reviewer: bool) -> None:
        self._city = city
        self._office = OwnOffice(city, office_name, service)
        self._supervisor = self._office.appoint("officer supervisor")
        self._signer = self._office.appoint()
        self._reviewer = self._office.appoint() if has_reviewer else None
        self._set_rule()
        # an import must not touch the rule
        self._office.import_guide(promised_days=4)
        self._applicant, self._number = self._office.receive(_ASKED)

    def propose_and_send_back(self) -> None:
        office = self._office
        with pytest.raises(DeadEnd, match="403"):
            self._city.own_api(office.officer).act(self._number, "approve")
        since = time.time()
        office.press(self._number, "approve", {"result.granted_line": _FIRST_LINE}).require_ok()
        duty = self._await_duty(self._reviewer or self._signer, self._number, since)
        self._check_applicant(Outcome.OPEN)

        note = Entry({"does": "send-back", "opinion": _RETURN_NOTE})
        require(check_possible(self._city, duty, Attempt("/proposal", note, mistake=Entry({"opinion": ""}))))
        returned = Duty(office.officer, self._number, "退回", f"/cases/{self._number}", since, own_list="/work")
        require_soon(lambda: check_told(self._city, returned))
        _, page = follow_link(self._city, returned)
        require(check_words({"officer": page.text}, says=_RETURN_NOTE))
        assert [line.strip() for line in page.form("/actions").values["result.granted_line"]] == [_FIRST_LINE]
        self._check_applicant(Outcome.OPEN)

    def sign_approval(self) -> None:
        since = time.time()
        self._office.press(self._number, "approve", {"result.granted_line": _LINE}).require_ok()
        self._pass_and_sign(self._number, _LINE, since)
        self._check_applicant(Outcome.APPROVED)
        result = self._office.read_result(self._applicant, self._number)
        require(check_words({"result": result}, says=_LINE, never=f"{_ASKED}|{_INTERNAL}"))

        people = [person.name for person in (self._office.officer, self._reviewer, self._signer) if person]
        staff = self._city.own_api(self._office.officer)
        package = open_package(staff.get(f"/cases/{self._number}/package", internal="true"))
        public = package.text + json.dumps(package.record, ensure_ascii=False)
        require(check_words({"case-file": public}, says=".*".join(people), never=f"{_RETURN_NOTE}|{_OPINION}"))
        internal = json.dumps(package.internal, ensure_ascii=False)
        require(check_words({"internal": internal}, says=f"{_RETURN_NOTE}.*{_OPINION}"))

    def sign_refusal(self) -> None:
        office = self._office
        applicant, number = office.receive(_ASKED)
        since = time.time()
        question = office.press(number, "refuse", {"note": _REASON})
        form = next(form for form in question.forms if ("sure", "yes", "") in form.buttons)
        office.browser(office.officer).submit(form, {"sure": "yes"}).require_ok()
        office.check_outcome(applicant, number, Outcome.OPEN)
        self._pass_and_sign(number, _REASON, since)
        office.check_outcome(applicant, number, Outcome.REFUSED)
        require(check_words({"result": office.read_result(applicant, number)}, says=_REASON, never=_INTERNAL))

    def revoke(self) -> None:
        """The supervisor is no signer, so they can only ask."""
        since = time.time()
        request = {"act": "revoke", "reason": "error", "note": _REASON}
        self._city.own_api(self._supervisor).send(f"/cases/{self._number}/second-officer-requests", request)
        duty = Duty(self._signer, self._number, "请确认", f"/cases/{self._number}", since, own_list=_TO_CONFIRM)
        require_soon(lambda: check_told(self._city, duty))
        require(check_possible(self._city, duty, Attempt("/second-officer", Entry({"does": "confirm"}))))
        self._office.check_outcome(self._applicant, self._number, Outcome.REVOKED)

    def _set_rule(self) -> None:
        browser = self._office.browser(self._supervisor)
        rule = {"level": "2", "signers": self._signer.subjects}
        if self._reviewer:
            rule |= {"level": "3", "reviewers": self._reviewer.subjects}
        newest = (self._reviewer or self._signer).name
        wait_until("the page offers all staff", lambda: newest in browser.open(_RULE).text)
        require(check_attempt(browser, browser.open(_RULE), Attempt(_RULE, Entry(rule), Entry({"signers": []}))))

    def _await_duty(self, person: Person, number: str, since: float) -> Duty:
        says = "请签发" if person is self._signer else "请审核"
        duty = Duty(person, number, says, f"/cases/{number}/proposal", since, own_list=_TO_CONFIRM)
        require_soon(lambda: check_told(self._city, duty))
        require(check_link(self._city, duty, "/proposal"))
        return duty

    def _pass_and_sign(self, number: str, wording: str, since: float) -> None:
        """Each reads the wording on the page to which their link leads, and presses once."""
        for person, does in ((self._reviewer, "pass"), (self._signer, "sign")):
            if person is None:
                continue
            browser, page = follow_link(self._city, self._await_duty(person, number, since))
            require(check_words({does: page.text}, says=wording))
            assert self._city.own_api(person).read(f"/cases/{number}")["status"] == "accepted"
            require(check_attempt(browser, page, Attempt("/proposal", Entry({"does": does, "opinion": _OPINION}))))

    def _check_applicant(self, outcome: Outcome) -> None:
        """The applicant sees nothing of proposals and opinions."""
        self._office.check_outcome(self._applicant, self._number, outcome, private=(_LINE,))
        api = self._city.own_api(self._applicant)
        path = f"/cases/{self._number}"
        places = {
            "page": self._office.browser(self._applicant).open(path).text,
            "api": api.get(path).text + api.get(f"{path}/history").text,
        }
        require(check_words(places, never=f"{_INTERNAL}|propos"))
