"""The situation that is chosen on a service's page."""

import pytest

from tests.support.cases.company_item import company_item
from tests.support.gateway import kiosk
from tests.support.gateway.applicant_client import EN, FakeDraft, Filled
from tests.support.gateway.fakes import FakeRpc, make_gateway_client
from tests.support.gateway.sessions import signed_in

ITEM = company_item()


@pytest.mark.parametrize("chosen", ["", "new", "change", "outdated"])
def test_page_lists_the_documents_of_the_choice(chosen: str) -> None:
    client = make_gateway_client(FakeRpc({"cases.get_item": ITEM}))
    page = client.get(f"/items/company?_if.situation={chosen}", headers=EN).text
    assert ("Old licence" in page) == (chosen == "change")
    assert (f'/apply?_if.situation={chosen}"' in page) == (chosen in ("new", "change"))
    assert "depends on: Area" in page
    assert "One for each: Shareholder" in page


@pytest.mark.parametrize(("base", "form"), [("", "application"), ("/kiosk", "question")])
def test_choice_begins_the_draft(base: str, form: str) -> None:
    answers = FakeDraft(ITEM).answers
    rpc, client = kiosk.signed_in(**answers) if base else signed_in(answers)
    page = client.get(f"{base}/items/company/apply?_if.situation=change", follow_redirects=True)
    client.post(page.url.path, data=Filled(page.text, form).fields | {"company": "好味"})
    assert rpc.of("cases.begin_draft")[0][3]["situation"] == "change"
