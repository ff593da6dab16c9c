"""An office with one imported service, for stories whose settings must affect no other case."""

from __future__ import annotations

import re
import secrets
from collections.abc import Mapping

from tests.journeys.browser import Browser, DeadEnd, Page
from tests.journeys.city import REGION, City
from tests.journeys.findings import require_soon
from tests.journeys.model import Outcome, Person
from tests.journeys.one_outcome import Reader, Truth, check_one_outcome
from tests.journeys.prints import read_text
from tests.journeys.told import open_own_browser
from tests.support.factories.city_workbooks import workbook
from tests.support.servers.processes import wait_until

_MAX_PAGES = 10
_APPLICATION = re.compile(r"/(?:apply(?:/[^/]+)?|drafts/[^/]+/(?:questions/[^/]+|form|documents|check|submit))$")


class OwnOffice:
    def __init__(self, city: City, name: str, service: str) -> None:
        self.city = city
        self.name = name
        mark = secrets.token_hex(3)
        self.item = f"permit-{mark}"
        self._service = service
        self._department = f"office-{mark}"
        file = city.folder / f"{self._department}.xlsx"
        file.write_bytes(workbook(部门=[["部门名称", "所在区划", "部门代码"], [name, REGION, self._department]]))
        city.run("city", "import", str(file), "--yes")
        self.officer = self.appoint()
        self.import_guide(promised_days=5)
        city.run("catalogue", "open", self.item)
        api = city.own_api(self.officer)
        wait_until("the service is open", lambda: api.get(f"/items/{self.item}").json().get("online"))

    def import_guide(self, promised_days: int) -> None:
        header = "实施编码,事项名称,事项类型,实施主体,行政区划代码,服务对象,法定办结时限,承诺办结时限"
        guide = f"{self.item},{self._service},行政许可,{self.name},{REGION},自然人,20个工作日,{promised_days}个工作日"
        file = self.city.folder / f"{self.item}.csv"
        file.write_text(f"{header}\n{guide}\n", encoding="utf-8")
        self.city.run("catalogue", "import", str(file))

    def appoint(self, role: str = "officer") -> Person:
        """Like all staff, they begin their day with the worklist."""
        person = Person.new(role=role)
        self.city.register(person, department=self._department)
        self.browser(person).open("/work")
        return person

    def browser(self, person: Person) -> Browser:
        return open_own_browser(self.city, person)

    def receive(self, subject: str) -> tuple[Person, str]:
        """Let somebody new apply, and the officer accept. Return the applicant, and the number of their case."""
        applicant = Person.new()
        self.city.register(applicant)
        self.city.reset_rate_limits()
        number = self._apply(applicant, subject)
        self.press(number, "accept").require_ok()
        return applicant, number

    def _apply(self, applicant: Person, subject: str) -> str:
        browser = self.browser(applicant)
        answers = {"full_name": applicant.name, "id_number": applicant.id_number, "telephone": applicant.phone}
        answers |= {"forWhom": "self", "application_subject": subject}
        page = browser.open(f"/items/{self.item}/apply")
        for _ in range(_MAX_PAGES):
            if filed := re.search(r"/(?:cases|sent)/(\d+)", page.path):
                return filed[1]
            form = next((form for form in page.forms if _APPLICATION.search(form.path)), None)
            if form is None:
                break
            url = next((url for _, _, url in form.buttons if url.endswith("/submit")), form.action)
            page = browser.post(url, form.values | form.fill_gaps(answers))
        raise DeadEnd(f"the application is not filed: {page}")

    def press(self, number: str, action: str, typed: Mapping[str, str] | None = None) -> Page:
        """Let the officer press a button on the page of a case."""
        browser = self.browser(self.officer)
        page = browser.open(f"/cases/{number}")
        form = page.form("/actions")
        button = next((name for name, value, _ in form.buttons if value == action), None)
        if button is None or not form.fields.keys() >= set(typed or ()):
            raise DeadEnd(f"the page lacks {action} or one of {typed}: {page}")
        ticks = {"result.checked": "1"} if "result.checked" in form.fields else {}
        return browser.submit(form, {**ticks, **(typed or {}), button: action})

    def read_result(self, applicant: Person, number: str) -> str:
        """Return the text of the PDF that the applicant downloads, without white space."""
        return read_text(self.city.own_api(applicant).get(f"/cases/{number}/result").raise_for_status().content)

    def check_outcome(self, applicant: Person, number: str, outcome: Outcome, private: tuple[str, ...] = ()) -> None:
        """`private` are the words that neither text messages nor `/verify` may show."""
        city = self.city
        reader = Reader(applicant, self.browser(applicant), city.own_api(applicant))
        truth = Truth(number, outcome, self.name, (reader,), names=(applicant.name,), private=private)
        city.officer = self.officer
        try:
            require_soon(lambda: check_one_outcome(city, truth))
        finally:
            city.officer = city.usual_officer
