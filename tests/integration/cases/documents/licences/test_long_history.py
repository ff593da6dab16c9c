"""Only a few of a holder's many cases are loaded, and the oldest one still counts."""

from datetime import timedelta
from unittest.mock import Mock

import pytest

from bench.support.case_copies import copy_case
from chassis.util import clock
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.documents.results import outlines, store
from services.cases.documents.results.licences import held
from tests.support.cases.driver import SUPERVISOR, Driver
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.factories.id_numbers import new_id_number

MANY = held.MAX_MATCHES + 20
CERTIFICATE = {"name": "摊点证", "form": "certificate", "electronic": True, "fields": ["full_name", "place"]}


def service(code, result):
    terms = {"department": "civil-affairs", "region": "511602", "promised_days": 5, "statutory_days": 10}
    asks = {"摊点": {"place": "经营地点", "goods": "经营范围"}}
    source = {"code": code, "name": code, "kind": "licence", **terms, "asks": asks, "result": result}
    return ServiceItem(compile_item(source, code, online=True))


class Holder(Driver):
    catalogue = Catalogue(
        [
            service("stall", CERTIFICATE | {"code": "stall", "effect": "issues"}),
            service("cancel", CERTIFICATE | {"code": "stall", "effect": "ends"}),
            service("decided", {}),
            service("other", {}),
            service("replaced", CERTIFICATE | {"replaces_by": ["place"]}),
            service("yearly", CERTIFICATE | {"valid_months": 12}),
            service("aid", {"name": "核定书", "form": "payment"}),
        ]
    )
    officer = SUPERVISOR
    versions = "*"
    now = None
    is_indexed = True

    def __init__(self, database):
        super().__init__(database)
        self.form = {"full_name": "陈大山", "id_number": new_id_number(), "place": "北街5号", "goods": "水果"}

    def apply(self, item, **answers):
        return self.file(item, form=self.form | answers)

    def get(self, item, **answers):
        number = self.apply(item, **answers)
        self.approve_anyway(number, action="accept_and_approve")
        return number

    def get_oldest(self, item):
        return self.given(now=clock.now() - timedelta(days=355)).get(item)

    def multiply(self, number, varied="place"):
        with self.database.transaction() as session:
            copy_case(session, CIPHERS, number, MANY, days=30, varied=varied, is_same_holder=True)
        if self.is_indexed:
            self.get("other")

    def approve(self, number, **details):
        """Return the values of the faults that stop it."""
        try:
            self.act(number, "accept_and_approve", confirmed=["unverified"], **details)
        except InvalidInput as error:
            return [fault["value"] for fault in error.faults]
        return []

    def result(self, number):
        with self.database.transaction() as session:
            return store.load_newest(session, CIPHERS.results, number)[0]


@pytest.fixture(params=[True, False], ids=["indexed", "not indexed"])
def holder(request, cases_database):
    return Holder(cases_database).given(is_indexed=request.param)


def test_the_oldest_case_is_the_only_payment(holder):
    oldest = holder.get_oldest("aid")
    number = holder.apply("aid")
    holder.multiply(number)
    earlier = holder.read_case(number)["earlier_cases"]
    assert (earlier["items"][0]["number"], earlier["is_truncated"]) == (oldest, True)
    assert holder.approve(number) == [f"granted-before:{oldest}"]


def test_the_oldest_case_is_the_only_revocation(holder):
    oldest = holder.get_oldest("stall")
    holder.call("revoke_result", oldest, "misused", "理由", actor=SUPERVISOR)
    holder.multiply(holder.get("stall", place="南街"))
    number = holder.apply("stall")
    assert holder.read_case(number)["earlier_cases"]["items"][0]["number"] == oldest
    assert holder.approve(number) == [f"revoked-before:{oldest}"]


def test_the_oldest_licence_is_the_only_valid_one(holder):
    oldest = holder.get_oldest("stall")
    holder.multiply(holder.get("stall", place="南街"))
    expire = "UPDATE results SET valid_until = '2020-01-01' WHERE holder = :holder AND number <> :oldest"
    holder.sql(expire, holder=holder.citizen.subject, oldest=oldest)
    assert [shown["case"] for shown in holder.read_case(holder.apply("stall"))["held_licences"]["items"]] == [oldest]


@pytest.mark.parametrize("item", ["stall", "decided"])
def test_the_oldest_licence_is_the_same_one(holder, item):
    oldest = holder.get_oldest(item)
    holder.multiply(holder.get(item, place="南街"))
    assert holder.approve(holder.apply(item, place="北街５號")) == [f"same-licence:{oldest}-1"]
    assert holder.approve(holder.apply(item, place="北街6号")) == []


def test_the_oldest_licence_is_not_cancelled_as_a_paper(holder):
    oldest = holder.get_oldest("stall")
    holder.multiply(holder.get("stall", place="南街"))
    number = holder.apply("cancel", held_licence="paper")
    assert holder.approve(number, granted={"ended_number": f"{oldest}-1"}) == [oldest]


def test_the_oldest_certificate_is_replaced(holder):
    oldest = holder.get_oldest("replaced")
    holder.multiply(holder.get("replaced", place="南街"))
    holder.get("replaced")
    assert holder.result(oldest).status == "superseded"


def test_the_oldest_certificate_is_renewed_from_its_last_day(holder):
    oldest = holder.get_oldest("yearly")
    holder.multiply(holder.get("yearly", place="南街"))
    assert (holder.result(holder.get("yearly")).valid_until - holder.result(oldest).valid_until).days >= 365


def test_too_many_similar_licences_leave_it_unknown(holder):
    holder.multiply(holder.get("yearly"), varied="goods")
    # a licence that is due for renewal is no double, but its outline does not show that
    holder.sql("UPDATE results SET valid_until = current_date + 5, issued_on = current_date - 360")
    assert holder.approve(holder.apply("yearly")) == ["history-unknown"]


def test_a_page_loads_only_a_few_licences(holder, monkeypatch):
    holder.multiply(holder.get("stall", place="南街"))
    number = holder.apply("stall")
    read = Mock(wraps=store.from_row)
    monkeypatch.setattr(store, "from_row", read)
    assert holder.read_case(number)["held_licences"]["is_truncated"]
    assert 0 < read.call_count < MANY / 4


@pytest.mark.parametrize("item", ["stall", "decided", "replaced", "yearly"])
def test_an_approval_decrypts_only_a_few_licences(cases_database, monkeypatch, item):
    holder = Holder(cases_database)
    holder.multiply(holder.get(item, place="南街"))
    decrypt = Mock(wraps=outlines.decrypt)
    monkeypatch.setattr(outlines, "decrypt", decrypt)
    assert holder.approve(holder.apply(item)) == []
    assert 0 < sum(len(call.args[1]) for call in decrypt.call_args_list) < 10


def test_hashes_of_a_merged_account_hide_nothing(cases_database):
    former, holder = Holder(cases_database), Holder(cases_database)
    holder.form = former.form
    oldest = former.get_oldest("stall")
    former.multiply(former.get("stall", place="南街"))
    accounts = {"former": former.citizen.subject, "account": holder.citizen.subject}
    holder.sql("UPDATE cases SET applicant = :account WHERE applicant = :former", **accounts)
    holder.sql("UPDATE results SET holder = :account WHERE holder = :former", **accounts)
    assert holder.approve(holder.apply("stall")) == [f"same-licence:{oldest}-1"]


def test_the_same_licence_is_found_in_another_account(holder, cases_database):
    former = Holder(cases_database)
    former.form = holder.form
    oldest = former.get_oldest("stall")
    holder.multiply(holder.get("stall", place="南街"))
    assert holder.approve(holder.apply("stall")) == [f"same-licence:{oldest}-1"]
