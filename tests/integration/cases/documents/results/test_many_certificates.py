"""A certificate still counts behind many others."""

import uuid
from datetime import timedelta

import pytest

from bench.support.case_copies import copy_case
from chassis.util import clock
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.documents.evidence import consent
from services.cases.documents.evidence.choices import ChoiceFinder
from services.cases.documents.evidence.domain import Source
from services.cases.documents.evidence.source_lookup import find_holder_fields
from services.cases.documents.results.licences import store as licence_store
from tests.support.cases.driver import SUPERVISOR, Driver
from tests.support.cases.start_page import get_start
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.factories.id_numbers import new_id_number

CARD = {"code": "stall", "name": "摊点证", "form": "certificate", "electronic": True, "fields": ["full_name", "place"]}
PLATE = {"plate": {"title": "号牌", "schema": {"x-unique": True}}}
ONLY_ONE = [{"lacks": "stall", "otherwise": {"zh-Hans": "已有摊点证"}}]


def service(code, result, **more):
    terms = {"department": "civil-affairs", "region": "511602", "promised_days": 5, "statutory_days": 10}
    source = {"code": code, "name": code, **terms, "asks": {"摊点": {"place": "经营地点"}}, "result": result}
    return ServiceItem(compile_item(source, code, online=True) | more)


class Holder(Driver):
    catalogue = Catalogue(
        [
            service("stall", CARD | {"effect": "issues"}, conditions=ONLY_ONE),
            service("cancel", CARD | {"effect": "ends"}),
            service("cart", CARD | {"code": "cart", "asks": PLATE}),
            service("boat", CARD | {"code": "boat", "asks": {"plate": "号牌"}}),
        ]
    )
    officer = SUPERVISOR
    versions = "*"
    now = None

    def get(self, item, name, **details):
        number = self.file(item, form={"full_name": name, "id_number": new_id_number(), "place": uuid.uuid4().hex})
        self.act(number, "accept_and_approve", **details)
        return number


@pytest.fixture(scope="module")
def holder(cases_database):
    """Only the `oldest` certificate is about the holder."""
    holder = Holder(cases_database)
    holder.oldest = holder.given(now=clock.now() - timedelta(days=100)).get("stall", "陈大山")
    newest = holder.get("stall", "李四")
    with cases_database.transaction() as session:
        copy_case(session, CIPHERS, newest, licence_store.MAX_PER_TYPE, days=3, varied="place", is_same_holder=True)
    return holder


def test_the_oldest_certificate_breaks_the_condition_to_have_none(holder):
    (unmet,) = holder.do(get_start, "stall", {"name": "陈大山"}, {})["hindrances"]
    assert unmet["certificate"]["case"] == holder.oldest
    assert holder.do(get_start, "stall", {"name": "王五"}, {})["hindrances"] == []


def test_the_oldest_certificate_is_evidence(holder):
    source = Source("card", "stall", "department", "civil-affairs", {"full_name": "name"}, is_issued_here=True)
    assert holder.do(consent.is_own, holder.citizen.subject, source, {"name": "陈大山"})
    assert not holder.do(consent.is_own, holder.citizen.subject, source, {"name": "王五"})


def test_the_oldest_certificate_is_offered_for_a_linked_document(holder):
    source = Source(
        "card", "", "", "", {}, types=("stall",), holder_fields=find_holder_fields(holder.describe("stall"))
    )
    with holder.transaction() as tx:
        found = ChoiceFinder(tx, holder.citizen.subject, [source]).find(source, "cart", {"full_name": "陈大山"})
    assert [choice.id for choice in found] == [f"{holder.oldest}-1"]


def test_the_oldest_licence_is_named_by_its_number(holder):
    def ask(applicant, **answers):
        found = applicant.call("get_draft", applicant.begin("cancel", **answers))
        return found["item"]["form"]["properties"]["held_licence"]

    number = f"{holder.oldest}-1"
    assert ask(holder)["x-has-unlisted"]
    assert {number, "paper"} <= set(ask(holder, held_licence=number)["enum"])
    of_stranger = ask(Holder(holder.database), held_licence=number)
    assert (of_stranger["enum"], "x-has-unlisted" in of_stranger) == (["paper"], False)


def test_other_results_with_the_same_value_do_not_hide_a_used_number(cases_database):
    for _ in range(21):
        Holder(cases_database).get("boat", "李四", granted={"plate": "1001"})
    first = Holder(cases_database).get("cart", "王五", granted={"plate": "1001"})
    with pytest.raises(InvalidInput) as refused:
        Holder(cases_database).get("cart", "赵六", granted={"plate": "1001"})
    assert refused.value.faults == [{"pointer": "/granted/plate", "rule": "x-unique", "value": first}]
