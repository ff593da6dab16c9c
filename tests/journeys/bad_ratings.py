"""A person or a company rates a case badly. The department hears of it, answers from the link in its message, and the
author finds that answer wherever they look."""

from __future__ import annotations

import secrets
import time

import yaml

from tests.journeys.browser import Browser, Page
from tests.journeys.city import DEPARTMENT, REGION, City
from tests.journeys.findings import require, require_soon
from tests.journeys.model import Agent, Company, Person
from tests.journeys.one_outcome import check_words
from tests.journeys.possible import Attempt, Entry, check_attempt, check_possible, follow_link, reach_form
from tests.journeys.told import Duty, check_told
from tests.support.servers.processes import wait_until

_COMMENT = "跑了三趟，没有人说清要什么材料。"
_ANSWER = "材料清单已经贴在窗口。"
_FIX = "窗口人员已经重新培训。"


class BadRating:
    def __init__(self, city: City, *, is_of_company: bool) -> None:
        self._city = city
        self._item = f"sign-{secrets.token_hex(3)}"
        self._item_name = f"店招备案{self._item}"
        self._officer = Person.new(role="officer")
        self._person = Person.new()
        city.register(self._officer)
        city.register(self._person)
        self._author = Agent(self._person, self._person)
        if is_of_company:
            self._author = city.confirm_company(Company.new(), self._person)

    def travel(self) -> None:
        self._publish()
        number = self._refuse_case()
        rated_at = time.time()
        self._city.api(self._author).send(f"/cases/{number}/rating", {"score": 1, "comment": _COMMENT})
        rectification = self._city.api(self._author).read(f"/cases/{number}/rating")["rectification"]

        answered_at = time.time()
        desk, work_page = self._verify_and_answer(rectification, rated_at)
        self._find_answer(number, rectification, answered_at, work_page)

        settled_at = time.time()
        desk.submit(work_page.form(rectification), {"action": "settle", "note": _FIX}).require_ok()
        self._reply(number, settled_at)
        require(check_words({"desk": desk.open(work_page.url).text}, says="评价人表示满意"))

    def _verify_and_answer(self, rectification: str, since: float) -> tuple[Browser, Page]:
        city = self._city
        duty = Duty(self._officer, self._item_name, "请核实", rectification, since, own_list="/work/rectifications")
        require_soon(lambda: check_told(city, duty))
        require(check_possible(city, duty, Attempt(rectification, Entry({"action": "verify"}))))
        desk, page = follow_link(city, duty)
        require(check_words({"rating": page.text}, says=_COMMENT))
        answer = Entry({"action": "answer", "note": _ANSWER})
        empty = Entry({"action": "answer", "note": " "})
        require(check_attempt(desk, page, Attempt(rectification, answer, mistake=empty)))
        return desk, desk.open(page.url)

    def _find_answer(self, number: str, rectification: str, since: float, work_page: Page) -> None:
        city = self._city
        duty = Duty(self._person, number, "答复", f"{number}/rectification", since, own_list="")
        browser, page = self._follow(duty)
        case_page = browser.open(f"/cases/{number}")
        links = [link for link in case_page.links if "/rectification" in link]
        assert links, f"nothing leads to the answer: {case_page}"
        history = city.api(self._author).read(f"/rectifications/{rectification}")["history"]
        places = {"desk": work_page.text, "message": page.text, "api": history[-1]["text"]}
        for link in links:
            places[link] = browser.open(link).text
        require(check_words(places, says=_ANSWER))

    def _follow(self, duty: Duty) -> tuple[Browser, Page]:
        """A member of a company first agrees to act for it."""
        require_soon(lambda: check_told(self._city, duty))
        browser, page = follow_link(self._city, duty)
        if self._author.company:
            page = browser.submit(page.form("/act"))
        return browser, page.require_ok()

    def _reply(self, number: str, since: float) -> None:
        duty = Duty(self._person, number, "是否属实", f"{number}/rectification", since, own_list="")
        browser, page = self._follow(duty)
        page = reach_form(browser, page, duty.target, "/rectification")
        require(check_words({"question": page.text}, says=_FIX))
        require(check_attempt(browser, page, Attempt("/rectification", Entry({"action": "satisfied"}))))

    def _publish(self) -> None:
        source = {
            "code": self._item,
            "name": self._item_name,
            "summary": "个人和企业都可以申请。",
            "department": DEPARTMENT,
            "region": REGION,
            "audience": "any",
            "applicant": ["company_name", "credit_code"],
            "asks": {"申请内容": {"premises": "招牌所在地址"}},
            "promised_days": 5,
            "statutory_days": 10,
            "fee": 0,
            "legal_basis": "《云川市市容条例》",
            "result": {"name": "店招备案证", "form": "certificate", "electronic": True},
        }
        file = self._city.folder / f"{self._item}.yaml"
        file.write_text(yaml.safe_dump(source, allow_unicode=True, sort_keys=False), encoding="utf-8")
        self._city.run("catalogue", "publish", str(file))
        wait_until("the service is public", lambda: self._city.staff_api.get(f"/items/{self._item}").is_success)

    def _refuse_case(self) -> str:
        api = self._city.api(self._author)
        person = self._person
        known = api.read(f"/items/{self._item}/known-answers")["answers"]
        answers = {"full_name": person.name, "id_number": person.id_number, "telephone": person.phone}
        answers["premises"] = person.street
        if company := self._author.company:
            answers |= {"company_name": company.name, "credit_code": company.code}
        questions = api.read(f"/items/{self._item}")["form"]["properties"]
        form = {name: value for name, value in answers.items() if name in questions and name not in known}
        draft = api.send("/drafts", {"item": self._item, "form": form, "prefill": True})["id"]
        number = str(api.send(f"/drafts/{draft}/submission")["number"])
        staff = self._city.staff_api
        staff.act(number, "accept")
        staff.act(number, "refuse", note="不符合条件。")
        wait_until("the case is closed", lambda: api.read(f"/cases/{number}")["status"] == "closed")
        return number
