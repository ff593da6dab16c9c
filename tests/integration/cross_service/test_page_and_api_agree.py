"""Each action of staff gets the same verdict on the page and over the API, if both leave out the same thing."""

from __future__ import annotations

import ast
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import Any

import pytest

from onehall.contracts.errors import InvalidInput, ServiceError
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.one_step_decision_path import DECISIONS
from services.cases.rules.workflow.states import STAFF
from tests.journeys.browser import Form, Page
from tests.support.cases.served_case import ServedCase, claims_of
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.fakes import bearer
from tests.support.repository import ROOT

pytestmark = pytest.mark.no_retry

REASON = "场地不符合条件"
WITH_LEASE = {"documents": {"lease": {"name": "场地租赁合同", "needed": "acceptance"}}}
WITH_INSPECTION = {"steps": [{"name": "现场核查", "code": "inspect"}, "审批"]}
INSPECTION = {
    "name": "现场核查",
    "code": "inspect",
    "asks": {"passed": {"title": "是否合格", "kind": "yes-no"}},
    "not_passed": {"if": {"passed": False}},
}
WITH_RECORD = {"steps": [INSPECTION, "审批"]}
WITH_NUMBER = {"result": {"name": "养犬登记证", "asks": {"chip": "芯片号"}}}
INFORMATION_REQUEST = {"name": "政府信息公开申请", "legal_basis": "《政府信息公开条例》", "kind": "other"}


class Desk(ServedCase):
    """A verified citizen's case, and a supervisor who acts on it. `verdict` has the errors of the last action."""

    assurance = 3
    verdict: list[str] | None = None

    def __init__(self, database, **changes):
        self.person = {"full_name": "陈大山", "id_number": new_id_number()}
        self.account = {
            "name": self.person["full_name"],
            "is_name_confirmed": True,
            "documents": [["id_number", self.person["id_number"]]],
            "verification": {"method": "counter", "at": "2026-01-01T00:00:00+00:00"},
        }
        super().__init__(database, **{"kind": "licence", "statutory_days": 20, "steps": ["审批"]} | changes)
        self.officer = replace(self.dan, roles=("officer", "supervisor"))
        self.rpc.answers |= {"rating.list_encounters": {"items": []}, "notify.mark_cases_read": 0}

    def example(self, item=None, **answers):
        return super().example(item, **self.person | answers)

    async def answer(self, call):
        if call.method not in ("act_on_case", "arrange_appointment"):
            return await super().answer(call)
        self.verdict = []
        try:
            return await super().answer(call)
        except InvalidInput as error:
            self.verdict = [_describe(fault) for fault in error.faults]
            raise
        except ServiceError as error:
            self.verdict = [type(error).__name__]
            raise

    def read_version(self) -> int:
        return self.read_case()["case"]["sequence"]

    def open_form(self, path: str = "/actions") -> Form:
        page = Page(self.page(self.officer, path.removeprefix("/actions")))
        return next(form for form in page.forms if form.path.endswith(path) and "_version" in form.values)

    def submit(self, form: Form, typed: dict[str, Any]) -> Page:
        """Post the form as the page has it. None leaves a hidden field out."""
        posted = {name: value for name, value in (form.values | typed).items() if value is not None}
        return Page(self.page(self.officer, form.path.partition(self.number)[2], data=posted))

    def send(self, body: dict[str, Any], version: int) -> None:
        headers = bearer(**claims_of(self.officer), client_id="own-system") | {"If-Match": f'"{version}"'}
        self.client.post(f"/api/v1/cases/{self.number}/actions", json=body, headers=headers)


def _describe(fault) -> str:
    return f"{fault['pointer']} {fault['value'] if fault['rule'] == 'confirm' else fault['rule']}"


def submitted(desk: Desk) -> None:
    """The case stays as it was filed."""


def overdue(desk: Desk) -> None:
    desk.now += timedelta(days=14)


def accepted(desk: Desk) -> None:
    desk.act("accept")


def suspended(desk: Desk) -> None:
    desk.act("accept")
    desk.act("suspend", reason="hearing")


def inspected(desk: Desk) -> None:
    desk.act("accept")
    desk.act("finish_step")


def not_passed(desk: Desk) -> None:
    desk.act("accept")
    desk.record(desk.officer, {"passed": False}).raise_for_status()
    desk.act("finish_step")


def approved(desk: Desk) -> None:
    desk.act("accept")
    desk.approve_anyway()


def sent_from_hall(desk: Desk) -> None:
    desk.sql(
        "UPDATE cases SET filed_hall = 'chengdu-centre', papers = 'under-way' WHERE number = :number",
        number=desk.number,
    )


def approved_for_hall(desk: Desk) -> None:
    sent_from_hall(desk)
    approved(desk)


def refused(desk: Desk) -> None:
    desk.act("accept_and_refuse", note=REASON)


def reopened(desk: Desk) -> None:
    refused(desk)
    desk.act("reopen", note=REASON)


@dataclass(frozen=True)
class Gap:
    """An action that lacks something, with the `verdict` of `cases`.

    `api` is the request, and `page` is what the officer types on the page of the case. If that leads to the page that
    asks for a reason, they type `reason` there.
    """

    action: str
    verdict: list[str]
    prepare: Callable[[Desk], None] = submitted
    item: dict[str, Any] = field(default_factory=dict)
    api: dict[str, Any] = field(default_factory=dict)
    page: dict[str, Any] = field(default_factory=dict)
    reason: str | None = None
    path: str = "/actions"
    is_outdated: bool = False
    """The action needs no value, so what it lacks is the latest version."""

    def __str__(self) -> str:
        return " ".join((self.action, *self.verdict))


def list_reason_gaps(action: str, prepare: Callable[[Desk], None]) -> list[Gap]:
    return [
        Gap(action, ["/note required"], prepare, reason=""),
        Gap(action, ["/note readsAsApproval"], prepare, api={"note": "同意"}, reason="同意"),
    ]


GAPS = [
    Gap("accept", ["/seen/lease original"], item=WITH_LEASE),
    Gap("accept_and_approve", ["/seen/lease original"], item=WITH_LEASE),
    Gap("approve", ["/seen/lease original"], reopened, WITH_LEASE),
    Gap("accept_and_approve", ["/granted/chip required"], item=WITH_NUMBER),
    Gap("approve", ["/granted/chip required"], accepted, WITH_NUMBER),
    Gap("approve", ["/confirmed not-passed"], not_passed, WITH_RECORD),
    Gap("request_correction", ["/note required"]),
    Gap("request_correction", ["/confirmed nothing-listed"], api={"note": "几号楼？"}, page={"note": "几号楼？"}),
    *list_reason_gaps("refuse", accepted),
    *list_reason_gaps("accept_and_refuse", submitted),
    *list_reason_gaps("not_accept", submitted),
    *list_reason_gaps("extend_limit", accepted),
    *list_reason_gaps("reopen", refused),
    Gap("not_accept", ["/confirmed deemed-accepted"], overdue, api={"note": REASON}, reason=REASON),
    Gap("refuse", ["/withholding withholdingNeeded"], accepted, INFORMATION_REQUEST, {"note": REASON}, reason=REASON),
    Gap("finish_step", ["/steps/inspect/record stepRecord"], accepted, WITH_RECORD),
    Gap(
        "return_to_step",
        ["/note required"],
        inspected,
        WITH_INSPECTION,
        api={"to": "inspect"},
        page={"return_to_step.choice": "inspect"},
    ),
    Gap(
        "suspend",
        ["/confirmed day-off"],
        accepted,
        api={"reason": "hearing", "appointment": {"on": "2026-03-08", "place": "二号厅"}},
        page={"reason": "hearing", "on": "2026-03-08", "where": "二号厅"},
        path="/appointment",
    ),
    Gap("transfer", ["/to required"], api={"note": REASON}, page={"note": REASON}),
    Gap("deliver", ["/way required"], approved, page={"deliver.choice": None}),
    Gap("receive_papers", ["CaseChanged"], sent_from_hall, is_outdated=True),
    Gap("pass_on", ["CaseChanged"], approved_for_hall, is_outdated=True),
    Gap("claim", ["CaseChanged"], is_outdated=True),
    Gap("resume", ["CaseChanged"], suspended, is_outdated=True),
    Gap("announce_collection", ["CaseChanged"], approved, {"result": {"collection": "announced"}}, is_outdated=True),
]


def send_on_page(desk: Desk, gap: Gap, version: int) -> None:
    page = desk.submit(desk.open_form(gap.path), {"action": gap.action, "_version": version} | gap.page)
    if gap.reason is not None:
        name = f"{gap.action}.reason"
        form = next(form for form in page.forms if name in form.fields)
        desk.submit(form, {name: gap.reason, "sure": "yes", "_confirmed": None})


def send_over_api(desk: Desk, gap: Gap, version: int) -> None:
    desk.send({"action": gap.action} | gap.api, version)


@pytest.mark.parametrize("gap", GAPS, ids=str)
def test_page_and_api_get_the_same_verdict(cases_database, gap):
    desk = Desk(cases_database, **gap.item)
    gap.prepare(desk)
    version = desk.read_version()
    verdicts = []
    for send in (send_on_page, send_over_api):
        desk.verdict = None
        send(desk, gap, version - 1 if gap.is_outdated else version)
        assert desk.read_version() == version, send.__name__
        verdicts.append(desk.verdict)
    on_page, over_api = verdicts
    assert on_page == over_api
    # the cases of other tests in this database may add a warning to an approval
    assert set(gap.verdict) <= set(on_page)


def test_every_staff_action_of_the_journeys_is_compared():
    staff_actions = {name for name, rule in ACTIONS.items() if set(rule.by) & set(STAFF)} | set(DECISIONS)
    used = set()
    for path in (ROOT / "tests/journeys").glob("*.py"):
        for node in ast.walk(ast.parse(path.read_text())):
            if isinstance(node, ast.Constant) and node.value in staff_actions:
                used.add(node.value)
    assert "approve" in used
    assert used - {gap.action for gap in GAPS} == set()


@pytest.mark.parametrize("send", [send_on_page, send_over_api])
def test_a_refusal_needs_no_original_of_a_missing_document(cases_database, send):
    desk = Desk(cases_database, **WITH_LEASE)
    send(desk, Gap("accept_and_refuse", [], api={"note": REASON}, reason=REASON), desk.read_version())
    assert desk.read_case()["case"]["decision"] == "refused"


@pytest.mark.parametrize("action", ["accept", "accept_and_approve"])
def test_only_a_provisional_acceptance_lets_a_document_follow(cases_database, action):
    desk = Desk(cases_database, **WITH_LEASE)
    desk.send({"action": action, "missing": [{"document": "lease"}]}, desk.read_version())
    assert desk.verdict == ["/seen/lease original"]


def test_the_page_asks_for_the_originals_of_a_reopened_refusal(cases_database):
    desk = Desk(cases_database, **WITH_LEASE)
    reopened(desk)
    page = desk.submit(desk.open_form(), {"action": "approve", "_confirmed": "history-unknown"})
    assert "场地租赁合同" in page.text
    assert "已查看原件，办结" in page.text
    desk.submit(next(form for form in page.forms if "seen" in form.values), {"action": "approve"})
    file = desk.read_case()
    assert (file["case"]["decision"], file["documents"]["seen"]) == ("approved", ["lease"])


@pytest.mark.parametrize("action", ["approve", "accept_and_approve"])
def test_a_program_names_the_originals_of_a_reopened_refusal(cases_database, action):
    desk = Desk(cases_database, **WITH_LEASE)
    reopened(desk)
    desk.send({"action": action, "seen": ["lease"], "confirmed": ["history-unknown"]}, desk.read_version())
    file = desk.read_case()
    assert (file["case"]["decision"], file["documents"]["seen"]) == ("approved", ["lease"])


def test_the_page_that_names_a_warning_confirms_it_with_one_press(cases_database):
    desk = Desk(cases_database)
    overdue(desk)
    page = desk.submit(desk.open_form(), {"action": "not_accept", "note": REASON})
    assert "视为受理" in page.text
    desk.submit(next(form for form in page.forms if "not_accept.reason" in form.fields), {"sure": "yes"})
    assert desk.read_case()["case"]["status"] == "not_accepted"


@pytest.mark.parametrize(
    ("hidden", "verdict"), [("_version", ["CaseChanged"]), ("_result", ["/result/digest draftChanged"])]
)
def test_a_post_without_a_hidden_field_skips_no_check(cases_database, hidden, verdict):
    desk = Desk(cases_database)
    accepted(desk)
    page = desk.submit(desk.open_form(), {"action": "approve", hidden: None})
    assert desk.verdict == verdict
    # the response has a whole form, with which the officer goes on
    form = next(form for form in page.forms if "_result" in form.values)
    desk.submit(form, {"action": "approve", "_confirmed": "history-unknown"})
    assert desk.read_case()["case"]["decision"] == "approved"
