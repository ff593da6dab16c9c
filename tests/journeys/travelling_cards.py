"""A card is applied for at the hall of one county, and made in another. People come only when it has arrived."""

from __future__ import annotations

import secrets
import time
from dataclasses import replace

import yaml

from tests.journeys.browser import Api
from tests.journeys.channels import read_progress_code
from tests.journeys.city import DEPARTMENT, REGION, City
from tests.journeys.findings import require_soon
from tests.journeys.model import OFFICE, Outcome, Paper, Person
from tests.journeys.one_outcome import Reader, Truth, check_one_outcome
from tests.journeys.possible import check_link
from tests.journeys.told import Duty, check_told, open_own_browser
from tests.support.factories.city_workbooks import workbook
from tests.support.factories.sample_files import picture
from tests.support.servers.processes import wait_until

_FAR_HALL = "qingshan"


class TravellingCards:
    def __init__(self, city: City) -> None:
        self._city = city
        self._item = f"card-{secrets.token_hex(3)}"
        self._clerk = Person.new(role="clerk")
        self._open_hall()
        self._publish()

    def collect_at_hall(self) -> None:
        city = self._city
        truth = self._approve("hall")
        city.staff_api.act(truth.number, "pass_on")
        self._check(replace(truth, paper=Paper.UNDER_WAY))

        arrival = time.time()
        self._hall.act(truth.number, "receive_papers")
        (reader,) = truth.readers
        duty = Duty(
            reader.person, truth.number, "可以(来)?领取", truth.number, arrival, receipt_code=truth.receipt_code
        )
        require_soon(lambda: check_told(city, duty))
        require_soon(lambda: check_link(city, duty))
        self._check(replace(truth, paper=Paper.AT_HALL))

        self._hall.act(truth.number, "deliver", way="counter")
        self._check(replace(truth, paper=Paper.HANDED_OVER))

    def get_by_post(self) -> None:
        truth = self._approve("post")
        self._city.staff_api.act(truth.number, "deliver", way="post")
        self._check(replace(truth, paper=Paper.HANDED_OVER))

    @property
    def _hall(self) -> Api:
        return self._city.counter_api_of(self._clerk)

    def _open_hall(self) -> None:
        file = self._city.folder / f"{_FAR_HALL}.xlsx"
        rows = [["大厅名称", "所在区划", "大厅代码", "地址"], ["青山县政务服务中心", "青山县", _FAR_HALL, "青山路1号"]]
        file.write_bytes(workbook(大厅=rows))
        self._city.run("city", "import", str(file), "--yes")
        self._city.register(self._clerk, hall=_FAR_HALL)

    def _publish(self) -> None:
        source = {
            "code": self._item,
            "name": "经营者服务卡申领",
            "summary": "在全市任何一个大厅都可以申请。",
            "department": DEPARTMENT,
            "region": REGION,
            "promised_days": 5,
            "statutory_days": 10,
            "fee": 0,
            "legal_basis": "《云川市市容条例》",
            "cross_region": {"scope": "city", "text": "全市通办。"},
            "asks": {"领证": {"delivery": {"title": "领取方式", "choices": {"hall": "大厅自取", "post": "邮寄"}}}},
            "documents": {"contract": {"name": "租赁合同"}},
            "result": {"name": "经营者服务卡", "form": "certificate", "delivery": ["counter", "post"]},
        }
        file = self._city.folder / f"{self._item}.yaml"
        file.write_text(yaml.safe_dump(source, allow_unicode=True, sort_keys=False), encoding="utf-8")
        self._city.run("catalogue", "publish", str(file))
        wait_until("the service is public", lambda: self._city.staff_api.get(f"/items/{self._item}").is_success)

    def _approve(self, delivery: str) -> Truth:
        city = self._city
        person = Person.new()
        city.register(person)
        visit = city.api_at_counter(person, self._clerk)
        form = {"full_name": person.name, "id_number": person.id_number, "telephone": person.phone}
        draft = visit.send("/drafts", {"item": self._item, "form": form | {"delivery": delivery}})["id"]
        visit.upload(f"/drafts/{draft}", "contract", ("contract.jpg", picture("JPEG", (300, 400))))
        number = visit.send(f"/drafts/{draft}/submission")["number"]
        self._hall.act(number, "pass_on", papers=[{"document": "contract", "form": "copy"}])
        city.staff_api.act(number, "receive_papers")

        browser = open_own_browser(city, person)
        reader = Reader(person, browser, city.own_api(person))
        receipt_code = read_progress_code(browser.open(f"/cases/{number}"))
        truth = Truth(number, Outcome.OPEN, OFFICE, (reader,), receipt_code=receipt_code, names=(person.name,))
        self._check(truth)

        city.staff_api.act(number, "accept_and_approve")
        truth = replace(truth, outcome=Outcome.APPROVED, paper=Paper.AT_OFFICE)
        self._check(truth)
        return truth

    def _check(self, truth: Truth) -> None:
        self._city.settle()
        require_soon(lambda: check_one_outcome(self._city, truth))
