"""Which services may be automatic, and that no single proof can be spared."""

import json
from dataclasses import replace
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from gateway.i18n import CATALOGUES
from onehall.contracts.automatic_approval import REASONS
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.source.file_validation import check_files
from services.cases.core.grounds.domain import DocumentProof, Ground, Source
from services.cases.documents.requirements.checklist import build
from services.cases.documents.requirements.ways import Facts, always
from services.cases.filing.automatic.requirements import Proofs, check_application, list_proofs
from services.cases.item_editing.validation_errors import problems_across

SOURCE = {"code": "stall", "name": "摊贩备案", "department": "civil-affairs", "region": "511602", "automatic": {}}
SOURCE |= {"summary": "备案", "promised_days": 3, "statutory_days": 9, "fee": 0, "result": {"effect": "decides"}}
FORM = {"full_name": "李桂芳", "id_number": "11010519491231002X", "birth_date": "1949-12-31"}
CONDITIONS = [{"field": "birth_date", "age": {"from": 60}}, {"holds": "permit"}, {"lacks": "card"}]


def list_reasons(item, form, proofs):
    verdicts = check_application(item, form, item.automatic, proofs, date(2026, 1, 1)).values()
    assert all(bool(verdict.outcome) != bool(verdict.reasons) for verdict in verdicts)
    return [reason for verdict in verdicts for reason in verdict.reasons]


def without_one(proofs, conditions):
    """Yield the proofs with one of them missing or weaker, and the reason that an officer must then read."""
    for code in proofs.documents:
        rest = replace(proofs, documents={other: proof for other, proof in proofs.documents.items() if other != code})
        yield rest, f"document:{code}"
        yield replace(rest, declared={code}), f"document:{code}"
        yield replace(rest, only_seen={code}), f"document:{code}"
        yield replace(rest, uncompared={code}), f"not-compared:{code}"
        yield replace(proofs, differing={code}), f"differs:{code}"
        yield replace(proofs, disputed={code}), f"disputed:{code}"
        yield replace(rest, absent={code}), f"absent:{code}"
        yield replace(rest, differing={code}), f"differs:{code}"
        yield replace(rest, uploads={**proofs.uploads, code: True}), f"upload:{code}"
    for code in proofs.uploads:
        yield replace(proofs, uploads={**proofs.uploads, code: False}), f"upload:{code}"
        yield replace(proofs, uploads=dict.fromkeys(proofs.uploads.keys() - {code}, True)), f"document:{code}"
    for condition in conditions:
        if code := condition.get("holds") or condition.get("lacks"):
            unknown = {other: is_held for other, is_held in proofs.certificates.items() if other != code}
            yield replace(proofs, certificates=unknown), "condition"
            yield replace(proofs, certificates=unknown | {code: "lacks" in condition}), "condition"
        else:
            yield replace(proofs, answers={}), "condition"
    if proofs.is_company:
        yield replace(proofs, is_company=False), "stated-company"


@given(st.lists(st.booleans(), max_size=4), st.lists(st.sampled_from(CONDITIONS), unique_by=str), st.booleans())
def test_without_any_one_proof_the_case_goes_to_an_officer(are_unread, conditions, is_company):
    documents = {f"m-{number}": is_unread for number, is_unread in enumerate(are_unread)}
    unread = [code for code, is_unread in documents.items() if is_unread]
    source = SOURCE | {
        "audience": "organisation" if is_company else "individual",
        "applicant": ["birth_date"],
        "documents": {code: f"材料{code}" for code in documents},
        "conditions": [condition | {"otherwise": "不符合"} for condition in conditions],
        "automatic": {"unread": unread},
    }
    item = ServiceItem(compile_item(source, "stall", online=True))
    proofs = Proofs(
        is_company=is_company,
        documents=dict.fromkeys(documents.keys() - unread, DocumentProof.FETCHED),
        uploads=dict.fromkeys(unread, True),
        answers={"birth_date": Ground(Source.ACCOUNT)},
        certificates={"permit": True, "card": False},
    )
    assert list_reasons(item, FORM, proofs) == []
    assert list_reasons(item, FORM | {"full_name": "同上"}, proofs) == ["doubt"]
    for weaker, reason in without_one(proofs, conditions):
        assert list_reasons(item, FORM, weaker) == [reason]


@pytest.mark.parametrize(
    ("label", "reasons"),
    [
        ("经营食品", []),
        ("其他食品", []),
        ("以上都不是", ["situation"]),
        ("以上均不符合", ["situation"]),
        ("其他", ["situation"]),
    ],
)
def test_none_of_the_situations_goes_to_an_officer(label, reasons):
    situations = [{"code": "goods", "name": "经营百货"}, {"code": "chosen", "name": label}]
    item = ServiceItem(compile_item(SOURCE | {"situations": situations}, "stall", online=True))
    assert list_reasons(item, FORM | {"situation": "chosen"}, Proofs()) == reasons


def test_a_form_that_the_platform_has_made_is_no_checked_document():
    item = ServiceItem(compile_item(SOURCE | SHEET, "stall", online=True))
    proofs = Proofs(documents={"sheet": DocumentProof.GENERATED})
    assert (
        check_application(item, FORM, item.automatic, proofs, date(2026, 1, 1))["documents"].outcome
        == "nothing-to-check"
    )


@pytest.mark.parametrize(("situation", "reasons"), [("own", []), ("dead", ["document:card"])])
def test_a_clerks_look_proves_a_document_only_where_it_is_the_applicants(situation, reasons):
    situations = [{"code": "own", "name": "本人申请"}, {"code": "dead", "name": "持证人死亡"}]
    card = {"name": "居民身份证", "is_own_id": True, "own_in": ["own"]}
    item = ServiceItem(
        compile_item(SOURCE | {"situations": situations, "documents": {"card": card}}, "stall", online=True)
    )
    form = FORM | {"situation": situation}
    checklist = build(item.description, form, Facts(seen=always(["card"])))
    assert list_reasons(item, form, list_proofs(checklist, item, Catalogue([item]))) == reasons


SHEET = {"documents": {"sheet": "备案表"}}
SITUATIONS = {
    "situations": [
        {"code": "food", "name": "食品"},
        {"code": "goods", "name": "百货"},
        {"code": "other", "name": "其他"},
    ]
}
FOR_FOOD = {"health": {"name": "健康证明", "if": {"situation": "food"}}}
FOR_GOODS = {"site": {"name": "场地证明", "if": {"situation": "goods"}}}
TYPED_DAY = {
    "asks": {"经营": {"since": {"title": "开业日期", "kind": "date"}}},
    "conditions": [{"field": "since", "months_ago": 6, "otherwise": "未满半年"}],
}
PAYS = {"effect": "pays", "once_per": "person"}
TYPED_ROWS = {
    "asks": {"费用": {"bills": {"title": "票据", "rows": {"cost": {"title": "费用", "kind": "amount"}}}}},
    "result": PAYS | {"asks": {"amount": {"title": "金额", "kind": "amount", "sum": ["bills.cost"]}}},
}
HELD = {"name": "缴费记录", "source": "platform", "proofs": ["dues"]}
UNREAD = {"automatic": {"unread": ["sheet"]}}
PERMIT = {"code": "stall-permit", "name": "摊位证", "form": "certificate", "electronic": True, "fields": ["full_name"]}
GRANTS = {"result": PAYS | {"asks": {"amount": {"title": "金额", "kind": "amount"}}}}


@pytest.mark.parametrize(
    ("keys", "error"),
    [
        (SHEET | UNREAD, None),
        (SHEET | UNREAD | {"result": PERMIT | {"effect": "decides", "form": "record"}}, None),
        (SITUATIONS | {"documents": FOR_FOOD}, None),
        (SITUATIONS | {"documents": FOR_FOOD | FOR_GOODS, "automatic": {"unread": ["site"]}}, None),
        ({"applicant": ["birth_date"], "conditions": [CONDITIONS[0] | {"otherwise": "未满60岁"}]}, None),
        (GRANTS | {"automatic": {"listed": True}}, None),
        (GRANTS, "must fill in"),
        (SHEET, "nothing can prove"),
        (UNREAD, "is no upload"),
        (SHEET | UNREAD | {"kind": "licence"}, "unread uploads"),
        ({"fee": 5}, "with a fee"),
        ({"handling": "visit"}, "must visit"),
        ({"steps": ["现场核查", "审批"]}, "further steps"),
        ({"steps": [{"name": "审批", "another_officer": True}]}, "further steps"),
    ],
)
def test_a_service_that_needs_a_person_is_not_published_as_automatic(keys, error):
    problems = problems_across([SOURCE | keys], [])["stall"]
    errors = [problem["message"]["en"] for problem in problems if not problem["is_warning"]]
    assert len(errors) == bool(error), errors
    assert all(error in message for message in errors)


@pytest.mark.parametrize(
    ("keys", "advice"),
    [
        ({"result": {}}, "pay"),
        ({"result": {}, "kind": "licence"}, "pay"),
        (SHEET | UNREAD | {"result": {}}, "pay"),
        (SHEET | UNREAD | {"result": {"effect": "issues", "form": "certificate"}}, "unread uploads"),
        ({"result": PAYS, "applicant": False, "asks": {"事由": {"why": "事由"}}}, "ID number"),
        (
            {
                "result": {"effect": "issues", "form": "certificate", "fields": ["child"]},
                "asks": {"孩子": {"child": {"title": "孩子的号码", "kind": "id-number"}}},
            },
            "somebody else's ID number",
        ),
        ({"applicant": False, "asks": {"事由": {"why": "事由"}}}, "ID number"),
        (SHEET | UNREAD | {"result": PERMIT | {"effect": "decides"}}, "unread uploads"),
        ({"name": "房屋租赁备案", "documents": {"card": "申请人身份证明"}}, "nothing can prove"),
        (SHEET | {"handling": "counter"}, "does not prove"),
        (SITUATIONS | {"documents": FOR_FOOD | FOR_GOODS}, "every situation"),
        (TYPED_DAY, "only typed"),
        (TYPED_ROWS, "the payment rests on"),
        ({"documents": {"dues": HELD}, "papers": {"dues": {"name": "缴费记录", "held": True}}}, "does not look"),
    ],
)
def test_what_release_0_6_has_allowed_is_a_warning_in_a_file_and_refused_by_the_review(keys, advice, tmp_path):
    file = tmp_path / "stall.yaml"
    file.write_text(json.dumps(SOURCE | keys))
    report = check_files([file], [])
    assert report.errors == []
    assert any(advice in warning.reason for warning in report.warnings)
    (error,) = (problem for problem in problems_across([SOURCE | keys], [])["stall"] if not problem["is_warning"])
    assert advice in error["message"]["en"]


def test_every_reason_has_a_text():
    assert [reason for reason in REASONS if f"automatic.reason.{reason}" not in CATALOGUES["en"]] == []
