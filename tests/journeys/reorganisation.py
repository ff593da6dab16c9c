"""A case waits while its department is merged and reopened, and its officer leaves. Somebody always takes it up."""

from __future__ import annotations

import secrets
import time

import yaml

from tests.journeys.city import REGION, City
from tests.journeys.findings import require, require_soon
from tests.journeys.model import Outcome, Person
from tests.journeys.one_outcome import Reader, Truth, check_one_outcome, check_words
from tests.journeys.page_parts import read_present
from tests.journeys.possible import check_link
from tests.journeys.told import Duty, check_told, open_own_browser
from tests.support.factories.city_workbooks import workbook
from tests.support.servers.processes import wait_until

_OFFICE = "园林绿化局"
_SUCCESSOR_OFFICE = "自然资源局"
_ONE_CASE = r"在办件 1\b|\b1 [件个]"


class Reorganisation:
    """Both departments are the story's own, so that no other case moves."""

    def __init__(self, city: City) -> None:
        self._city = city
        mark = secrets.token_hex(3)
        self._item = f"tree-{mark}"
        self._department = f"parks-{mark}"
        self._successor = f"resources-{mark}"
        self._page = f"/operator/city/departments/{self._department}"
        self._found_departments()
        self._publish()
        self._officer = self._appoint(self._department)
        self._colleague = self._appoint(self._department)
        self._successor_officer = self._appoint(self._successor)
        self._applicant = Person.new()
        city.register(self._applicant)
        self._operator = city.sign_in_afresh(city.operator)
        self._number = self._file()

    def merge(self) -> None:
        since = time.time()
        self._change_department("/close", {"successor": self._successor})
        self._take_up(self._successor_officer, since)
        self._check(self._successor_officer, _SUCCESSOR_OFFICE, never=_OFFICE)

    def reopen(self) -> None:
        since = time.time()
        self._change_department("/reopen", {})
        self._take_up(self._officer, since)
        self._check(self._officer, _OFFICE, never=_SUCCESSOR_OFFICE)

    def disable_officer(self) -> None:
        since = time.time()
        self._operator = self._city.sign_in_afresh(self._city.operator)
        question = self._operator.open(f"/operator/staff/{self._officer.subjects[-1]}/disable")
        require(check_words({"question": question.text}, says=_ONE_CASE))
        self._operator.submit(question.form("/disable"), {"sure": "yes"}).require_ok()
        self._take_up(self._colleague, since)
        self._city.own_api(self._colleague).act(self._number, "accept_and_approve")
        self._check(self._colleague, _OFFICE, never=_SUCCESSOR_OFFICE, outcome=Outcome.APPROVED)

    def _found_departments(self) -> None:
        file = self._city.folder / f"{self._department}.xlsx"
        rows = [["部门名称", "所在区划", "部门代码"], [_OFFICE, REGION, self._department]]
        rows.append([_SUCCESSOR_OFFICE, REGION, self._successor])
        file.write_bytes(workbook(部门=rows))
        self._city.run("city", "import", str(file), "--yes")

    def _publish(self) -> None:
        source = {
            "code": self._item,
            "name": "树木修剪审批",
            "department": self._department,
            "region": REGION,
            "audience": "individual",
            "promised_days": 5,
            "statutory_days": 10,
            "fee": 0,
            "legal_basis": "《云川市绿化条例》",
        }
        file = self._city.folder / f"{self._item}.yaml"
        file.write_text(yaml.safe_dump(source, allow_unicode=True, sort_keys=False), encoding="utf-8")
        self._city.run("catalogue", "publish", str(file))
        wait_until("the service is public", lambda: self._city.staff_api.get(f"/items/{self._item}").is_success)

    def _appoint(self, department: str) -> Person:
        officer = Person.new(role="officer")
        self._city.register(officer, department=department)
        return officer

    def _file(self) -> str:
        person = self._applicant
        api = self._city.own_api(person)
        form = {"full_name": person.name, "id_number": person.id_number, "telephone": person.phone}
        draft = api.send("/drafts", {"item": self._item, "form": form})["id"]
        return str(api.send(f"/drafts/{draft}/submission")["number"])

    def _change_department(self, action: str, typed: dict[str, str]) -> None:
        """The page counts the open case before anything moves."""
        question = self._operator.submit(self._operator.open(self._page).form(action), typed).require_ok()
        require(check_words({"question": question.text}, says=_ONE_CASE))
        self._operator.submit(question.form(action), {"sure": "yes"}).require_ok()

    def _take_up(self, officer: Person, since: float) -> None:
        """The officer is notified, follows the link to the case, and can claim it."""
        duty = Duty(officer, "办件", "认领", f"/cases/{self._number}", since, own_list="/work?shown=unassigned")
        require_soon(lambda: check_told(self._city, duty))
        require_soon(lambda: check_link(self._city, duty))
        self._city.own_api(officer).act(self._number, "claim")

    def _check(self, officer: Person, office: str, never: str, outcome: Outcome = Outcome.OPEN) -> None:
        city = self._city
        browser = open_own_browser(city, self._applicant)
        reader = Reader(self._applicant, browser, city.own_api(self._applicant))
        truth = Truth(self._number, outcome, office, (reader,), names=(self._applicant.name,))
        city.officer = officer
        try:
            require_soon(lambda: check_one_outcome(city, truth))
        finally:
            city.officer = city.usual_officer

        def read_pages() -> dict[str, str]:
            case = f"/cases/{self._number}"
            # the officer's further actions offer every other office for a transfer
            staff_page = read_present(open_own_browser(city, officer).open(case)).partition("其他操作")[0]
            return {
                "service": browser.open(f"/items/{self._item}").text,
                "page": read_present(browser.open(case)),
                "staff-page": staff_page,
            }

        require_soon(lambda: check_words(read_pages(), says=office, never=never))
