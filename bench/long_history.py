"""Compares a company that has 10,000 cases of one licence, and a department that has 10,000 open cases, with ordinary
ones.

The gateway and `cases` run in this process. Pages are rendered, while a filing and an approval are calls of
`cases` alone. A platform adds the same time to both sides, so its ratios are lower.
"""

from __future__ import annotations

import statistics
import time
import uuid
from collections import defaultdict
from collections.abc import Callable
from contextlib import closing
from typing import Any, Final

import psycopg2

from bench.support.case_copies import copy_case
from chassis.db.database import Database
from chassis.util import clock
from onehall.contracts.actors import Actor
from services.cases.catalogue.source import publishing
from services.cases.documents.results import value_blind_index
from tests.support.cases.city import Replica
from tests.support.cases.transactions import ID_NUMBER
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.factories.id_numbers import new_credit_code
from tests.support.gateway.fakes import GatewayClient, make_gateway_client, web_session
from tests.support.gateway.item_editing import HEADERS, ReplicaRpc, staff_client

MANY: Final = 10_000
FEW: Final = 10
"""An ordinary company's cases. They fill the lists of a case page, so that both sides render the same."""
FEW_OPEN: Final = 100
TARGET: Final = 1.5
ROUNDS: Final = 12
"""Each adds a licence, and the ordinary company must stay ordinary."""

_DEPARTMENTS: Final = {"ordinary": "civil-affairs", "frequent": "market-regulation", "backlog": "agriculture"}
_YEARS: Final = 5


class Company:
    """A new company that applies for one licence, and the officer who decides."""

    def __init__(self, replica: Replica, item: str) -> None:
        self.replica = replica
        self.item = item
        self.code = new_credit_code()
        self.actor = Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), acr=3, act=str(uuid.uuid4()))
        self.officer = Actor(f"officer-{item}", "web", roles=("officer",), department=_DEPARTMENTS[item])
        self.pages = staff_client(replica, _DEPARTMENTS[item], ("officer",), self.officer.subject)
        self.own_pages = _sign_in(replica, self.actor.subject)
        self.number = ""

    def file(self) -> None:
        member: dict[str, Any] = {
            "name": "陈大山",
            "verification": {"method": "counter", "at": clock.now().isoformat()},
        }
        company = {"credit_code": self.code, "name": "青山公司", "address": "幸福路5号", "is_deregistered": False}
        member |= {"is_name_confirmed": True, "documents": [["id_number", ID_NUMBER]]}
        account = dict.fromkeys(("phone", "email", "postal_address", "language")) | member
        account |= {"agent": member, "company": company}
        form = {"company_name": "青山公司", "credit_code": self.code, "place": f"北街{uuid.uuid4().time_low}号"}
        form |= {"full_name": "陈大山", "id_number": ID_NUMBER}
        case = self.replica.call("submit_application", self.item, form, account=account, actor=self.actor)
        self.number = case["number"]

    def open_case(self) -> None:
        self.pages.get(f"/cases/{self.number}", headers=HEADERS).raise_for_status()

    def approve(self) -> None:
        self.replica.call("act_on_case", self.number, "accept_and_approve", actor=self.officer, versions="*")

    def list_applications(self) -> None:
        self.own_pages.get("/cases", headers=HEADERS).raise_for_status()

    def open_worklist(self) -> None:
        self.pages.get("/work", headers=HEADERS).raise_for_status()

    def add_history(self, count: int) -> None:
        """Most of these cases have led to a valid licence, each for another place."""
        open_count = max(count // 20, FEW // 2)
        self.file()
        self.approve()
        self._copy(count - open_count, days=_YEARS * 360, is_same_holder=True)
        # the copies have no hashes, and each decision adds a batch of them
        for _ in range(count // value_blind_index.BATCH_SIZE):
            self.file()
            self.approve()
        self.file()
        self._copy(open_count, days=5, is_same_holder=True)

    def add_backlog(self, count: int) -> None:
        self.file()
        self._copy(count, days=5, is_same_holder=False)

    def _copy(self, count: int, *, days: int, is_same_holder: bool) -> None:
        with self.replica.database.transaction() as session:
            copy_case(session, CIPHERS, self.number, count, days=days, varied="place", is_same_holder=is_same_holder)


def _sign_in(replica: Replica, account: str) -> GatewayClient:
    rpc = ReplicaRpc(replica, {"identity.get_web_session": web_session(sub=account)})
    del rpc.answers["cases.list_by_state"]
    client = make_gateway_client(rpc)
    client.cookies.set("onehall_web", "w-1")
    return client


STEPS: Final[dict[str, Callable[[Company], None]]] = {
    "filing": Company.file,
    "case page": Company.open_case,
    "approval": Company.approve,
    "my applications": Company.list_applications,
    "worklist": Company.open_worklist,
}


def measure(url: str, count: int = MANY, rounds: int = ROUNDS) -> dict[str, tuple[float, float]]:
    """Return the ordinary median of each step and the one with `count` cases, in milliseconds. The database is new."""
    database = Database(url, pool_size=1)
    spent = defaultdict(list)
    try:
        companies = seed(database, count)
        for _ in range(rounds):
            # whoever comes first finds the CPU's caches cold
            companies.append(companies.pop(0))
            for name, step in STEPS.items():
                for company in companies:
                    begun = time.perf_counter()
                    step(company)
                    spent[name, company.item].append((time.perf_counter() - begun) * 1000)
    finally:
        database.dispose()
    return {
        f"{name}, {label}": (statistics.median(spent[name, "ordinary"]), statistics.median(spent[name, item]))
        for item, label in (("frequent", f"a company's {count:,} cases"), ("backlog", f"{count:,} open cases"))
        for name in STEPS
    }


def seed(database: Database, count: int) -> list[Company]:
    _apply(database, publishing.plan_import(database, [_make_guide(item) for item in _DEPARTMENTS]))
    _apply(database, publishing.plan_opening(database, list(_DEPARTMENTS), online=True))
    replica = Replica(database, base_url="http://localhost:8000")
    companies = [Company(replica, item) for item in _DEPARTMENTS]
    for company in companies:
        company.add_history(count if company.item == "frequent" else FEW)
        company.add_backlog(count if company.item == "backlog" else FEW_OPEN)
    with closing(psycopg2.connect(database.url)) as connection:
        connection.autocommit = True
        connection.cursor().execute("VACUUM ANALYZE cases, case_history, case_holders, case_forms, results")
    return companies


def _apply(database: Database, plan: publishing.Plan) -> None:
    with database.transaction() as session:
        publishing.apply(session, plan, clock.now())


def _make_guide(item: str) -> dict[str, Any]:
    return {
        "code": item,
        "name": f"设置许可{item}",
        "department": _DEPARTMENTS[item],
        "region": "511602",
        "promised_days": 10,
        "statutory_days": 20,
        "audience": "any",
        "applicant": ["company_name", "credit_code"],
        "asks": {"设施": {"place": "设置地点"}},
        "result": {
            "code": f"{item}-licence",
            "name": "设置许可证",
            "form": "certificate",
            "electronic": True,
            "effect": "issues",
            "valid_months": 12 * _YEARS,
            "fields": ["company_name", "place"],
        },
    }
