"""Prefill: what the platform knows is filled into a draft with two RPCs. Every form is filed together with the data of
the confirmed account."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support.gateway.fakes import ACCOUNT, CASE, FILE, FakeRpc, bearer, make_gateway_client, web_session
from tests.support.repository import find_files

KNOWN = {"answers": {"full_name": "张三"}, "sources": {"full_name": "account"}}
DRAFT = {"id": "d-1", "revision": 1, "form": KNOWN["answers"], "sources": KNOWN["sources"]}
FORM = {"full_name": "张三"}
JOINT = {"number": "OH-1"}


def gateway_of(**answers: Any) -> Any:
    rpc = FakeRpc({"identity.get_known_facts": ACCOUNT} | {f"cases.{name}": result for name, result in answers.items()})
    return rpc, make_gateway_client(rpc)


def test_known_answers_take_two_rpcs_and_are_not_cached() -> None:
    rpc, gateway = gateway_of(get_known_answers=KNOWN)
    response = gateway.get("/api/v1/items/residence-permit/known-answers", headers=bearer())
    assert (response.status_code, response.json(), response.headers["cache-control"]) == (200, KNOWN, "no-store")
    assert rpc.of("cases.get_known_answers") == [("residence-permit", ACCOUNT)]
    assert [name for name, _, _ in rpc.calls if name != "identity.answer_protocol"] == [
        "identity.get_known_facts",
        "cases.get_known_answers",
    ]


def test_draft_is_prefilled_only_if_the_client_requests_it() -> None:
    rpc, gateway = gateway_of(begin_draft=DRAFT, save_draft=DRAFT)
    beginning = {"item": "residence-permit", "form": FORM}
    filled = gateway.post("/api/v1/drafts", json=beginning | {"prefill": True}, headers=bearer())
    assert (filled.status_code, filled.json()["sources"]) == (201, {"full_name": "account"})
    ((_, *args),) = rpc.of("cases.begin_draft")
    assert args == ["residence-permit", ACCOUNT, FORM]
    assert gateway.post("/api/v1/drafts", json=beginning, headers=bearer()).status_code == 201
    assert len(rpc.of("cases.save_draft")) == len(rpc.of("cases.begin_draft")) == 1


@pytest.mark.parametrize(
    ("address", "body", "call"),
    [
        ("cases", {"item": "residence-permit", "form": FORM}, "submit_application"),
        ("joint-cases", {"item": "birth", "form": FORM}, "submit_joint_application"),
        ("drafts/d-1/submission", None, "submit_from_draft"),
        ("cases/OH-1/actions", {"action": "correct", "form": FORM}, "act_on_case"),
        (
            "joint-cases/OH-1/actions",
            {"action": "correct", "part": "residence-permit", "form": FORM},
            "act_on_joint_case",
        ),
    ],
)
def test_each_form_goes_with_the_account(address: str, body: Any, call: str) -> None:
    rpc, gateway = gateway_of(**{call: {"is_joint": False, "case": CASE} if "draft" in call else CASE | JOINT})
    assert gateway.post(f"/api/v1/{address}", json=body, headers=bearer()).is_success
    ((*_, named),) = rpc.of(f"cases.{call}")
    assert named == {"account": ACCOUNT}


def test_no_page_files_a_form_without_the_account() -> None:
    """If somebody adds another way to file, this test finds it."""
    sources = {path: path.read_text(encoding="utf-8") for path in find_files("gateway", "*.py")}
    filing = {path: text for path, text in sources.items() if "cases.submit_" in text}
    assert filing
    assert [path for path, text in filing.items() if "account=" not in text] == []


def test_an_officer_sees_which_answers_differ_and_the_applicant_does_not() -> None:
    notice = "Differs from the applicant&#39;s account</strong> Full name"
    file = FILE | {"differs_from_account": ["full_name"], "actions": []}
    for roles, case, is_shown in ((["officer"], CASE, True), ([], CASE | {"applicant": "sub-1"}, False)):
        case_file = file | {"case": FILE["case"] | case} | ({} if is_shown else {"differs_from_account": []})
        session = web_session(roles=roles, department="civil-affairs" if roles else None)
        gateway = make_gateway_client(FakeRpc({"identity.get_web_session": session, "cases.get_case_file": case_file}))
        gateway.cookies.set("onehall_web", "w-1")
        assert (notice in gateway.get("/cases/OH-1", headers={"Accept-Language": "en"}).text) == is_shown
