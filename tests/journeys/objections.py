"""A register supplies a record for an application. The applicant objects, the source answers, and the case goes on."""

from __future__ import annotations

import re
import secrets
import time
from dataclasses import replace

import yaml

from services.identity.core.assurance import IN_PERSON
from tests.journeys.browser import Page
from tests.journeys.city import DEPARTMENT, OTHER_DEPARTMENT, REGION, City
from tests.journeys.findings import require, require_soon
from tests.journeys.model import OFFICE, OTHER_OFFICE, Outcome, Person
from tests.journeys.one_outcome import Reader, Truth, check_one_outcome, check_words
from tests.journeys.possible import Attempt, Entry, check_attempt, check_link, check_possible
from tests.journeys.told import Duty, check_told, open_own_browser
from tests.support.factories.sample_files import picture
from tests.support.servers.processes import wait_until

_TYPE = "provident-fund"
_DOCUMENT = "fund-record"
_NOTE = "少算了十二月的缴存"
_ANSWER = "已核实，十二月的缴存已补记。"


class DisputedRecord:
    """The register belongs to another department than the one that decides."""

    def __init__(self, city: City) -> None:
        self._city = city
        self._item = f"rent-aid-{secrets.token_hex(3)}"
        self._person = Person.new()
        city.register(self._person, level=IN_PERSON)
        self._source = city.own_api(city.other_officer)
        self._browser = open_own_browser(city, self._person)

    def travel(self) -> None:
        self._publish()
        draft = self._begin()
        objected_at = time.time()
        message = self._object(self._fetch(draft))
        truth = self._file(draft)
        self._answer(message, objected_at)
        self._correct(truth.number)
        self._check(truth)
        self._city.staff_api.act(truth.number, "accept_and_approve")
        self._check(replace(truth, outcome=Outcome.APPROVED))

    def _publish(self) -> None:
        city = self._city
        register = ("--url", f"{city.environment['ONEHALL_REGISTRY_URL']}/records", "--record", _TYPE)
        city.run("registry", "add", _TYPE, "--owner", OTHER_DEPARTMENT, *register, "--for-applications")
        record = {"name": "住房公积金缴存证明", "proofs": [f"cn-record-{_TYPE}"], "holder": "applicant"}
        source = {
            "code": self._item,
            "name": "人才公寓入住登记",
            "department": DEPARTMENT,
            "region": REGION,
            "audience": "individual",
            "promised_days": 5,
            "statutory_days": 10,
            "fee": 0,
            "legal_basis": "《云川市人才公寓管理办法》",
            "documents": {_DOCUMENT: record},
        }
        file = city.folder / f"{self._item}.yaml"
        file.write_text(yaml.safe_dump(source, allow_unicode=True, sort_keys=False), encoding="utf-8")
        city.run("catalogue", "publish", str(file))
        wait_until("the service is public", lambda: city.staff_api.get(f"/items/{self._item}").is_success)

    def _begin(self) -> str:
        person = self._person
        form = {"full_name": person.name, "id_number": person.id_number, "telephone": person.phone}
        return str(self._city.own_api(person).send("/drafts", {"item": self._item, "form": form})["id"])

    def _fetch(self, draft: str) -> Page:
        """Press what the last page offers until the record is there. Return the page for an objection."""

        def press() -> str | None:
            page = self._browser.open(f"/drafts/{draft}/check")
            for link in page.links:
                if "/objection" in link:
                    return link
            form = page.form("/check")
            for name, value, _ in form.buttons:
                if name == "_offer" and not value.endswith(":upload"):
                    self._browser.submit(form, {name: value})
            return None

        return self._browser.open(wait_until("the register has responded", press))

    def _object(self, page: Page) -> str:
        """Return the number of the message to the source."""
        entry = Entry({"fields": ["balance"], "note": _NOTE})
        require(check_attempt(self._browser, page, Attempt("/objection", entry, Entry({"fields": [], "note": ""}))))
        # the same objection writes no second message, and shows its receipt again
        receipt = self._browser.submit(page.form("/objection"), entry.typed)
        places = {"button": page.text, "receipt": receipt.text}
        require(check_words(places, says=f"发给{OTHER_OFFICE}", never=f"发给{OFFICE}|总服务台"))
        (message,) = self._city.own_api(self._person).read("/messages")["items"]
        assert message["department"] == OTHER_DEPARTMENT
        assert message["id"] in receipt.text
        return str(message["id"])

    def _file(self, draft: str) -> Truth:
        city = self._city
        person = self._person
        form = self._browser.open(f"/drafts/{draft}/check").form("/check")
        filed = self._browser.post(f"/drafts/{draft}/submit", form.values).require_ok()
        number = filed.path.rpartition("/")[2]
        api = city.own_api(person)
        readers = (Reader(person, self._browser, api),)
        truth = Truth(number, Outcome.OPEN, OFFICE, readers, names=(person.name,), private=(_NOTE, _ANSWER))
        self._check(truth)
        pages = {"page": self._browser.open(f"/cases/{number}"), "staff-page": city.desk.open(f"/cases/{number}")}
        require(check_words({place: page.text for place, page in pages.items()}, says=_NOTE))
        return truth

    def _answer(self, message: str, since: float) -> None:
        """The source finds the objection in its own list, and the applicant is led to its answer."""
        waiting = self._source.read("/messages", show="all")["items"]
        assert message in [listed["id"] for listed in waiting]
        self._source.send(f"/messages/{message}/actions", {"action": "answer", "note": _ANSWER})
        duty = Duty(self._person, message, "答复", re.escape(message), since, own_list="/messages")
        require_soon(lambda: check_told(self._city, duty))
        require_soon(lambda: check_link(self._city, duty))
        require(check_words({"message": self._browser.open(f"/messages/{message}").text}, says=_ANSWER))

    def _correct(self, number: str) -> None:
        """The officer does not rely on a disputed record, and requests the applicant's own copy."""
        requested_at = time.time()
        self._city.staff_api.act(number, "request_correction", missing=[{"document": _DOCUMENT}], note="请上传缴存证明")
        duty = Duty(self._person, number, "补充|补交", number, requested_at)
        require_soon(lambda: check_told(self._city, duty))
        own_copy = Entry(files={f"_file.{_DOCUMENT}": ("缴存证明.jpg", picture("JPEG", (300, 400)))})
        mistake = Entry(files={f"_file.{_DOCUMENT}": ("说明.txt", "这不是照片。".encode())})
        require(check_possible(self._city, duty, Attempt("/correct", own_copy, mistake)))

    def _check(self, truth: Truth) -> None:
        self._city.settle()
        require_soon(lambda: check_one_outcome(self._city, truth))
