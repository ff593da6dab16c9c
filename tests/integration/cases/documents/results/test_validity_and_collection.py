"""What a result states and promises, over a real PostgreSQL. Today is 2 March 2026."""

from datetime import timedelta

import pypdfium2
import pytest

from cli.upgrade.paper_routes import RoutePapers
from gateway.i18n import CATALOGUES
from gateway.official_seals.seal_position import position_of
from gateway.printing import pdf, templates
from gateway.printing.certificates.template_context import template_data
from onehall.contracts.errors import ActionNotAllowed, NotPermitted
from services.cases.casework.applicant_contact.commands import record_call, update_call_task
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.source.compiler import compile_item
from services.cases.documents.results import queries
from tests.support.cases.served_case import ServedCase

pytestmark = pytest.mark.no_retry

CERTIFICATE = {"name": "植物检疫证书", "form": "certificate", "electronic": True}
OTHER = {"title": "类别", "choices": {"fruit": "水果"}, "other": True}


class Permit(ServedCase):
    def __init__(self, database, result, **changes):
        super().__init__(database, steps=["审批"], result=result, **changes)
        self.act("accept")

    async def answer(self, call):
        if call.name == "rating.list_encounters":
            return {"items": []}
        return await super().answer(call)

    def page(self, actor):
        return super().page(actor).raise_for_status()

    def printed(self):
        printed = self.call("download_result", self.number, "zh-Hans", None)
        return template_data(printed, CATALOGUES["zh-Hans"], "https://hall.example")

    def verified(self, prefix="/api/v1"):
        code = self.do(queries.get_result, self.number)["code"]
        return self.client.get(f"{prefix}/verify/{code}", headers={"Accept-Language": "zh-CN"})

    def to_fetch(self):
        return [entry["case"] for entry in self.do(queries.list_certificates, None, None)["to_fetch"]]


def for_period(database, first, last, **result):
    return Permit(
        database,
        {"validity": {"from": "use_from", "until": "use_to"}, **result},
        asks={"时间": {"use": {"title": "占用时间", "kind": "period"}}},
        example={"use_from": first, "use_to": last},
    )


def test_a_permit_counts_only_on_the_days_that_were_applied_for(cases_database):
    permit = for_period(cases_database, "2026-03-03", "2026-03-04", **CERTIFICATE)
    permit.act("approve", confirmed=["unverified"])
    assert permit.printed()["valid"] == "有效期：2026年3月3日至2026年3月4日"
    assert "还没有到生效日期" in permit.verified("").text
    days = []
    for _ in range(4):
        verified = permit.verified().json()
        with permit.transaction() as tx:
            held = list(queries.certificates_of(tx, permit.citizen.subject, "dog-licence-result", permit.now))
        days.append((verified["status"], verified["is_not_yet_valid"], len(held)))
        permit.now += timedelta(days=1)
    assert days == [("valid", True, 0), ("valid", False, 1), ("valid", False, 1), ("expired", False, 0)]


def test_a_period_that_is_over_is_confirmed_and_verifies_as_expired(cases_database):
    permit = for_period(cases_database, "2025-03-01", "2025-03-31")
    assert permit.refused("approve", confirmed=["unverified"]) == {"confirm": "period-over"}
    permit.act("approve", confirmed=["unverified", "period-over"])
    assert permit.verified().json()["status"] == "expired"
    assert "2025年3月31日" in permit.verified("").text


def test_the_day_that_an_officer_enters_is_the_only_last_day(cases_database):
    asks = {"q1": {"title": "有效期至", "kind": "date"}}
    permit = Permit(cases_database, CERTIFICATE | {"valid_months": 12, "asks": asks})
    assert permit.refused("approve", granted={"q1": "2026-03-01"}) == {"formatMinimum": "2026-03-02"}
    permit.approve_anyway(granted={"q1": "2035-01-31"})
    assert permit.printed()["valid"] == "有效期至：2035年1月31日"
    assert "有效期至" not in dict(permit.printed()["rows"])


def test_the_annex_and_the_text_of_other_are_printed_and_never_public(cases_database):
    plants = {"title": "植物", "rows": {"name": "名称", "sort": OTHER, "seller": "卖方"}}
    row = {"id": "a", "name": "签发日期：2026年3月2日", "sort": "other", "sort_other": "苗木", "seller": "老王"}
    permit = Permit(
        cases_database,
        CERTIFICATE | {"fields": ["full_name", "use"], "annex": ["plants.name", "plants.sort"]},
        asks={"货物": {"use": OTHER | {"public": True, "several": True}, "plants": plants}},
        example={"use": ["fruit", "other"], "use_other": "绿化", "plants": [row]},
    )
    permit.approve_anyway()
    data = permit.printed()
    assert data["rows"][1:] == [("类别", "水果、其他（绿化）"), ("植物", "共 1 项，见附页")]
    document = pdf.render(data, templates.RESULT)
    annex = pypdfium2.PdfDocument(document)[1].get_textpage().get_text_range()
    assert "其他（苗木）" in annex
    assert "老王" not in annex
    assert position_of(document, data["issued"]).page == 1
    public = permit.verified().text
    assert [word for word in ("水果", "绿化", "苗木") if word in public] == ["水果"]


def test_the_list_of_results_to_collect_says_when_there_are_older_ones(cases_database, monkeypatch):
    permit = Permit(cases_database, {"name": "居民身份证", "collection": "announced"})
    permit.approve_anyway()
    permit.act("announce_collection")
    for limit, has_more in ((1, False), (0, True)):
        monkeypatch.setattr(queries, "MAX_HELD", limit)
        listed = permit.do(queries.list_certificates, None, None)
        assert (len(listed["to_fetch"]), listed.get("has_more_to_fetch", False)) == (limit, has_more)


def test_people_are_asked_to_come_when_the_office_says_so(cases_database):
    permit = Permit(cases_database, {"name": "居民身份证", "collection": "announced"})
    permit.approve_anyway()
    before = permit.printed()
    assert before["service"] == "养犬登记"
    assert permit.to_fetch() == []
    assert "可以领取" not in permit.page(permit.citizen).text
    with pytest.raises(NotPermitted):
        permit.act("announce_collection", permit.citizen)
    assert 'value="announce_collection"' in permit.page(permit.dan).text
    assert "办理结果现在可以领取" not in permit.page(permit.dan).text
    permit.act("announce_collection")
    assert "办理结果现在可以领取" in permit.page(permit.dan).text
    assert permit.to_fetch() == [permit.number]
    assert "纸质《居民身份证》已经可以领取" in permit.page(permit.citizen).text
    assert permit.printed() == before
    with pytest.raises(ActionNotAllowed):
        permit.act("announce_collection")


@pytest.mark.parametrize("answers", [{"delivery": "hall"}, {}], ids=["chosen", "unanswered"])
def test_a_card_that_is_to_be_collected_waits_in_the_worklist_until_it_is_announced(cases_database, answers):
    delivery = {"title": "领取方式", "optional": True, "choices": {"hall": "自行领取", "post": "邮寄"}}
    card = Permit(cases_database, {"collection": "announced"}, asks={"领取": {"delivery": delivery}}, example=answers)

    def is_listed():
        work = card.call("list_work", "to-prepare", None, 100, None, actor=card.dan)
        assert work["counts"]["to-prepare"] == len(work["items"])
        return card.number in [row["number"] for row in work["items"]]

    card.approve_anyway()
    assert is_listed()
    card.sql("UPDATE cases SET has_paper = false WHERE number = :number", number=card.number)
    card.do(RoutePapers.convert, str(int(card.number) - 1))
    assert is_listed(), "an upgrade finds those of earlier releases"
    card.act("announce_collection")
    assert not is_listed()


def test_whoever_was_phoned_about_the_decision_is_phoned_again(cases_database):
    permit = Permit(cases_database, {"collection": "announced"})
    permit.act("approve")
    permit.do(update_call_task, permit.number, "decision", actor=permit.dan, is_needed=True)
    permit.do(record_call, permit.number, "informed", "已告知", actor=permit.dan, about="decision")
    permit.act("announce_collection")
    assert permit.call("get_case_file", permit.number, actor=permit.dan)["call"]["about"] == "decision"


@pytest.mark.parametrize(
    ("result", "promise", "is_collected"),
    [
        ({"effect": "pays"}, ["款项由办理部门发放。本文书不是到账凭证。"], False),
        ({"effect": "decides"}, [], False),
        ({}, ["纸质“犬证”可到窗口领取。"], True),
        ({"delivery": ["post"]}, ["纸质“犬证”将邮寄送达。"], False),
    ],
)
def test_a_decision_promises_only_what_its_service_offers(cases_database, result, promise, is_collected):
    permit = Permit(cases_database, {"name": "犬证", **result})
    permit.approve_anyway()
    assert [part["lines"][0] for part in permit.printed()["parts"][1:]] == promise
    assert bool(permit.to_fetch()) == is_collected
    assert ("已经可以领取" in permit.page(permit.citizen).text) == is_collected


def test_a_guide_that_a_city_publishes_announces_collection(cases_database):
    guide = {"code": "card", "name": "申领", "department": "police", "region": "511602", "generated": True}
    with cases_database.transaction() as session:
        links = link_store.load(session)
    assert compile_item(guide, "card", online=True, links=links)["result"]["collection"] == "announced"
    assert "collection" not in compile_item(guide, "card", online=True)["result"]


@pytest.mark.parametrize(("fields", "title"), [(["company_name"], "持有人"), (["full_name", "company_name"], "姓名")])
def test_the_document_says_that_a_person_holds_it_who_has_typed_a_company(cases_database, fields, title):
    result = CERTIFICATE | {"fields": fields}
    permit = Permit(cases_database, result, audience="organisation", applicant=["company_name", "credit_code"])
    permit.approve_anyway()
    first, *others = permit.printed()["rows"]
    assert first == (title, "李桂芳")
    assert "李桂芳" not in str(others)
    assert permit.printed()["parts"][0]["lines"][0] in permit.verified("").text
