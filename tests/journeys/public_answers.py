"""A department speaks to the public: it answers a message and corrects the published answer, and issues a bulletin."""

from __future__ import annotations

import re
import time

from tests.journeys.browser import Browser, Page
from tests.journeys.city import DEPARTMENT, REGION, City
from tests.journeys.findings import require, require_soon
from tests.journeys.model import Person
from tests.journeys.one_outcome import check_words
from tests.journeys.page_parts import read_rows
from tests.journeys.possible import Attempt, Entry, check_link, check_possible
from tests.journeys.told import Duty, check_told, open_own_browser

_QUESTION = "摊位证丢了，补办要收费吗？"
_ANSWER = "补办收工本费二十元。"
_CORRECTION = "补办是免费的。"
_SCORE = "不满意"
_TITLE = "大厅周一暂停服务"
_REASON = "请写明是哪个周一。"


class CorrectedAnswer:
    def __init__(self, city: City) -> None:
        self._city = city
        self._writer = Person.new()
        self._officer = Person.new(role="officer")
        city.register(self._writer)
        city.register(self._officer)
        self._supervisor = city.supervisor
        self._browser = open_own_browser(city, self._writer)
        self._desk = open_own_browser(city, self._officer)
        self._id = ""

    @property
    def _own_page(self) -> str:
        return f"/messages/{self._id}"

    @property
    def _work_page(self) -> str:
        return f"/work/messages/{self._id}"

    def write_and_answer(self) -> None:
        since = time.time()
        message = {"text": _QUESTION, "kind": "question", "department": DEPARTMENT}
        form = self._browser.open("/messages/new").form("/messages/new")
        message["public"] = form.fields["public"][0]
        # the form takes pictures, so a browser posts it as multipart
        receipt = self._browser.submit(form, message, {"pictures": ("", b"")}).require_ok()
        self._id = receipt.path.rpartition("/")[2]
        duty = Duty(self._officer, self._id, "待答复", self._work_page, since, own_list="/work/messages")
        self._do(duty, Attempt(self._work_page, Entry({"action": "answer", "note": _ANSWER}), Entry({"note": ""})))
        self._desk.submit(self._desk.open(self._work_page).form(self._work_page), {"action": "publish"}).require_ok()
        require_soon(lambda: check_words(self._read_public(), says=_ANSWER))

    def score(self) -> None:
        since = time.time()
        duty = Duty(self._writer, self._id, "答复了|已答复|有了?答复", self._own_page, own_list="/messages")
        opinion = Entry({"action": "close", "solved": "no", "score": "2"})
        self._do(duty, Attempt(self._own_page, opinion, Entry({"score": ""})))
        for person in (self._officer, self._supervisor):
            self._check_duty(self._describe_correction(person, since))
        row = read_rows(self._desk.open("/work/messages?shown=dissatisfied"), self._work_page)
        require(check_words({"staff-list": row, "staff-page": self._desk.open(self._work_page).text}, says=_SCORE))

    def correct(self) -> None:
        since = time.time()
        correction = Entry({"action": "correct", "note": _CORRECTION})
        self._do(self._describe_correction(self._officer), Attempt(self._work_page, correction, Entry({"note": ""})))
        self._check_duty(Duty(self._writer, self._id, "更正", self._own_page, since, own_list="/messages"))
        require_soon(lambda: check_words(self._read_public(), says=_CORRECTION, never=_ANSWER))
        # the two sides still read what was answered before
        private = {
            "page": self._browser.open(self._own_page).text,
            "staff-page": self._desk.open(self._work_page).text,
            "api": str(self._city.own_api(self._writer).read(self._own_page)),
        }
        require(check_words(private, says=_CORRECTION))
        require(check_words({"inbox": self._browser.open("/inbox").text}, never=_ANSWER))
        require(check_words({"search": Browser(self._city.site).open("/answers/?q=工本费").text}, never=_QUESTION))

    def _describe_correction(self, person: Person, since: float = 0) -> Duty:
        return Duty(person, self._id, "更正答复", self._work_page, since, own_list="/work/messages?shown=dissatisfied")

    def _read_public(self) -> dict[str, str]:
        return {"public-page": Browser(self._city.site).open(f"/answers/{self._id}").text}

    def _check_duty(self, duty: Duty) -> None:
        require_soon(lambda: check_told(self._city, duty))
        require_soon(lambda: check_link(self._city, duty))
        inbox = open_own_browser(self._city, duty.person).open("/inbox")
        assert any(re.search(duty.target, link) for link in inbox.links), inbox.links

    def _do(self, duty: Duty, attempt: Attempt) -> None:
        self._check_duty(duty)
        require(check_possible(self._city, duty, attempt))


def return_and_approve_bulletin(city: City) -> None:
    author = Person.new(role="officer")
    approver = Person.new(role="officer")
    city.register(author)
    city.register(approver)
    desk = open_own_browser(city, author)
    draft = {"title-zh-Hans": _TITLE, "text-zh-Hans": "系统升级。", "kind": "news", "region": REGION}
    page = desk.submit(desk.open("/department/bulletins/new").form("/edit"), draft).require_ok()
    public_page = page.path.removeprefix("/department")

    def press(person: Person, says: str, since: float, entry: Entry, mistake: Entry | None = None) -> None:
        duty = Duty(person, "公告", says, page.path, since, own_list="/department/bulletins")
        require_soon(lambda: check_told(city, duty))
        require(check_possible(city, duty, Attempt(page.path, entry, mistake)))

    def read(person: Person) -> Page:
        return open_own_browser(city, person).open(page.path)

    submitted_at = time.time()
    desk.submit(page.form(page.path), {"action": "submit"}).require_ok()
    reason = Entry({"action": "return", "return_reason": _REASON})
    press(approver, "待审核", submitted_at, reason, Entry({"return_reason": ""}))
    require(check_words({"author": read(author).text, "approver": read(approver).text}, says=_REASON))
    assert Browser(city.site).get(public_page).status == 404

    resubmitted_at = time.time()
    press(author, "退回", submitted_at, Entry({"action": "submit"}))
    press(approver, "待审核", resubmitted_at, Entry({"action": "approve"}))
    visitor = Browser(city.site)
    require_soon(lambda: check_words({"public-page": visitor.get(public_page).text}, says=_TITLE, never=_REASON))
