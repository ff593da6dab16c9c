"""An applicant says what an imported service's application is for, and the result states the officer's words."""

from __future__ import annotations

from tests.journeys.city import City
from tests.journeys.findings import require
from tests.journeys.model import Outcome
from tests.journeys.one_outcome import check_words
from tests.journeys.own_office import OwnOffice
from tests.support.checks.case_packages import open_package

_ASKED = "在柳溪两岸任意取水"
_STATED = "在柳溪东岸三号泵站取水"


class StatedSubject:
    def __init__(self, city: City) -> None:
        self._office = OwnOffice(city, "水务局", "临时取水审批")

    def state_line(self) -> None:
        """The applicant asks for more than they get, so their words must not reach the result."""
        office = self._office
        applicant, number = office.receive(_ASKED)
        refusal = office.press(number, "approve")
        assert refusal.status == 422, refusal
        require(check_words({"draft": refusal.text}, says=f"请写明具体内容.*申请人填写： ?{_ASKED}"))
        office.check_outcome(applicant, number, Outcome.OPEN)

        office.press(number, "approve", {"result.granted_line": _STATED}).require_ok()
        office.check_outcome(applicant, number, Outcome.APPROVED, private=(_ASKED, _STATED))
        require(check_words({"result": office.read_result(applicant, number)}, says=_STATED, never=_ASKED))

    def state_nothing(self) -> None:
        office = self._office
        applicant, number = office.receive(_ASKED)
        office.press(number, "approve", {"result.no_subject": "1"}).require_ok()
        require(check_words({"result": office.read_result(applicant, number)}, says=applicant.name, never=_ASKED))
        package = open_package(office.city.own_api(office.officer).get(f"/cases/{number}/package"))
        require(check_words({"case-file": package.text}, says="没有需要载明的内容"))
