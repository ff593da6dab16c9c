"""Two people rate their case badly: one who has an agent, and one who has only a receipt and wants the answer."""

from __future__ import annotations

import re

from tests.journeys.browser import Browser
from tests.journeys.findings import PATIENCE_SECONDS
from tests.journeys.model import Journey, Outcome
from tests.journeys.possible import Attempt, Entry, check_attempt
from tests.support.servers.processes import wait_until

_COMMENT = "跑了三趟才办成。"
_ANSWER = "已经简化了手续。"
_ANSWER_CODE = re.compile(r"\b[0-9a-z]{4}(?:-[0-9a-z]{4}){2,}\b")


def rate(journey: Journey) -> None:
    if journey.outcome not in (Outcome.APPROVED, Outcome.REFUSED) or journey.company:
        return
    applicant = journey.applicant
    if journey.filer.grant:
        journey.city.own_api(applicant).send(f"/cases/{journey.number}/rating", {"score": 2, "comment": _COMMENT})
        journey.rating = _COMMENT
    elif journey.receipt_code and not applicant.can_sign_in:
        _rate_by_receipt(journey)


def _rate_by_receipt(journey: Journey) -> None:
    browser = Browser(journey.city.site)
    receipt = Entry({"number": journey.number, "code": journey.receipt_code})
    page = browser.submit(browser.open("/rate").form("/rate"), receipt.typed).require_ok()
    thanks = browser.submit(page.form("/rate"), {"score": "2", "comment": _COMMENT}).require_ok()
    journey.rating = _COMMENT
    _answer(journey)
    code = _ANSWER_CODE.search(thanks.text)
    journey.record("told.answer-code", code, thanks)
    if code is None:
        return
    attempt = Attempt("/rate/answer", Entry({"code": code[0]}), mistake=Entry({"code": code[0][:-1]}))
    journey.record_all(check_attempt(browser, browser.open("/rate/answer"), attempt))
    answer = browser.post("/rate/answer", {"code": code[0]})
    journey.record("possible.answer", _ANSWER in answer.text, answer)


def _answer(journey: Journey) -> None:
    staff = journey.city.staff_api

    def find_rectification() -> str | None:
        listed = staff.read("/rectifications", limit="100")["items"]
        return next((entry["id"] for entry in listed if entry["case"] == journey.number), None)

    path = f"/rectifications/{wait_until('the rating is listed', find_rectification, PATIENCE_SECONDS)}/actions"
    staff.send(path, {"action": "verify"})
    staff.send(path, {"action": "answer", "note": _ANSWER})
