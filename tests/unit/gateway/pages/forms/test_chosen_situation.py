"""The situation that is chosen on a service's page, at the counter, or in a correction."""

from typing import Any

import pytest

from chassis.util import clock
from onehall.contracts.errors import InvalidInput
from onehall.contracts.questions import conditional_documents
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.requirements.checklist import build
from services.cases.documents.requirements.views import documents_view, uploads_by_rule
from services.cases.documents.requirements.ways import Facts
from tests.support.cases.company_item import company_answers, company_item
from tests.support.gateway import counter, kiosk
from tests.support.gateway.applicant_client import EN, FakeDraft, Filled
from tests.support.gateway.fakes import CASE, FILE, FakeRpc, make_gateway_client
from tests.support.gateway.sessions import signed_in

ITEM = company_item()


@pytest.mark.parametrize("chosen", ["", "new", "change", "outdated"])
def test_page_lists_the_documents_of_the_choice(chosen: str) -> None:
    client = make_gateway_client(FakeRpc({"cases.get_item": ITEM}))
    page = client.get(f"/items/company?_if.situation={chosen}", headers=EN).text
    assert ("Old licence" in page) == (chosen == "change")
    assert (f'/apply?_if.situation={chosen}"' in page) == (chosen in ("new", "change"))
    assert "Only if: Area ≥ 500 m²" in page
    assert "In every situation" not in page
    assert "One for each: Shareholder" in page


@pytest.mark.parametrize(("base", "form"), [("", "application"), ("/kiosk", "question")])
def test_choice_begins_the_draft(base: str, form: str) -> None:
    answers = FakeDraft(ITEM).answers
    rpc, client = kiosk.signed_in(**answers) if base else signed_in(answers)
    page = client.get(f"{base}/items/company/apply?_if.situation=change", follow_redirects=True)
    client.post(page.url.path, data=Filled(page.text, form).fields | {"company": "好味"})
    assert rpc.of("cases.begin_draft")[0][3]["situation"] == "change"


class ResolvedDraft(FakeDraft):
    def read(self, *_: Any) -> dict[str, Any]:
        item = conditional_documents.resolve(ITEM, self.form)
        return super().read() | {"item": item, "documents": documents_view(build(item, None, Facts()))}


def test_clerk_sees_the_documents_of_a_changed_situation_before_filing() -> None:
    rpc, client = counter.serving(**ResolvedDraft(ITEM, company_answers()).answers)
    page = client.get(counter.FORM).text
    assert ("holder-id--k3" in page, "old-licence" in page) == (True, False)
    page = client.post(counter.FORM, data=Filled(page).fields | {"wish": "submit", "situation": "change"}).text
    assert ('value="old-licence"' in page, rpc.of("cases.submit_from_draft")) == (True, [])
    assert (
        client.post(counter.FORM, data=Filled(page).fields | {"wish": "submit"})
        .headers["location"]
        .endswith("/receipt")
    )


@pytest.mark.parametrize("base", ["", "/kiosk"])
def test_correction_offers_the_documents_of_its_unsent_answers(base: str) -> None:
    form = company_answers()
    form["holders"][1] = {"id": "p1", "name": "好味公司", "type": "firm", "capital": "10"}
    item, case = (
        conditional_documents.resolve(ITEM, form),
        CASE | kiosk.OWN | {"form": form, "status": "correction_requested"},
    )
    file = FILE | {
        "item": item,
        "case": case,
        "actions": ["correct"],
        "documents": documents_view(build(item, None, Facts())),
    }
    answers = {
        "cases.get_case_file": file | {"uploads_by_rule": uploads_by_rule(ITEM["documents"], [], None)},
        "cases.act_on_case": InvalidInput(
            [{"pointer": "/documents/old-licence", "rule": "document", "value": "old-licence"}]
        ),
    }
    _, client = kiosk.signed_in(**answers) if base else signed_in(answers)
    url, added = f"{base}/cases/{kiosk.NUMBER}/correct", ["Old licence", "Shareholder 2: ID card"]
    before = client.get(url, headers=EN).text
    typed = Filled(before, "correction").fields | {"situation": "change", "_row_changes": "holders-p1-type=person"}
    after = client.post(url, data=typed, headers=EN).text
    assert [(name in before, name in after) for name in added] == [(False, True)] * 2


@pytest.mark.parametrize("missing", [{"field": "situation"}, {"text": "A newer photo"}])
def test_kiosk_does_not_fold_a_requested_answer_away(missing: dict[str, str]) -> None:
    form = company_answers()
    item = conditional_documents.resolve(ITEM, form)
    file = FILE | {
        "item": item,
        "case": CASE | kiosk.OWN | {"form": form, "status": "correction_requested", "answer_by": "2026-11-20"},
        "history": [FILE["history"][0] | {"event": "case.correction-requested", "details": {"missing": [missing]}}],
        "actions": ["correct"],
        "documents": documents_view(build(item, None, Facts())),
    }
    _, client = kiosk.signed_in(**{"cases.get_case_file": file})
    page = client.get(f"/kiosk/cases/{kiosk.NUMBER}/correct", headers=EN).text
    disclosure = page.partition("Change other answers too")[0].rpartition("<details")[2]
    assert (" open" in disclosure) == ("field" in missing)


def test_an_unsent_upload_does_not_fold_a_requested_answer_away() -> None:
    form, now = company_answers(), clock.now()
    about = ("scan", "sub-1", None, kiosk.NUMBER, "old-licence", "old.pdf", 9, 9, (), "clean", None, "application/pdf")
    unsent = Attachment(*about, None, "web", now, now, answers=2)
    checklist = build(ITEM, form, Facts(files=[unsent], kept=["old-licence"], is_for_applicant=True))
    details = {"missing": [{"field": "situation"}]}
    file = FILE | {
        "item": checklist.item,
        "case": CASE | kiosk.OWN | {"form": form, "status": "correction_requested", "answer_by": "2026-11-20"},
        "history": [FILE["history"][0] | {"event": "case.correction-requested", "details": details}],
        "actions": ["correct"],
        "documents": documents_view(checklist),
        "uploads_by_rule": uploads_by_rule(ITEM["documents"], [unsent], None),
    }
    _, client = signed_in({"cases.get_case_file": file})
    page = client.get(f"/cases/{kiosk.NUMBER}/correct", headers=EN).text
    assert "old.pdf" in page
    before_answer = page[page.index('name="_version"') : page.index('name="situation"')]
    assert "<details" not in before_answer
