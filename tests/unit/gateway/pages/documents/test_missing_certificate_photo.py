"""The photo that a certificate shows: the counter takes it, and our pages approve a case only with it."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import CATALOGUES, LANGUAGES
from onehall.contracts.questions import conditional_documents
from tests.support.gateway.applicant_client import EN, FakeDraft
from tests.support.gateway.counter import FORM, filing, serving
from tests.support.gateway.fakes import CASE, FILE, HISTORY, ITEM, documents_of
from tests.support.gateway.staff_case import PAGE, SENT_TO, UNEDITED, staff

translate = CATALOGUES["en"]
PHOTO = {
    "code": "photo",
    "name": dict.fromkeys(LANGUAGES, "Photo"),
    "required": True,
    "source": "applicant",
    "proofs": ["photograph"],
}
CARD = ITEM | {"documents": [PHOTO], "result": {"name": ITEM["name"], "electronic": True, "photo": "photo"}}
LACKING = documents_of({"code": "photo", "types": ["jpeg"]}, missing=["photo"], seen=["photo"])
FILED = {"id": "f-1", "name": "a.jpg", "status": "clean", "length": 9, "received": 9, "fault": None}
PRESENT = documents_of({"code": "photo", "types": ["jpeg"], "files": [FILED | {"media_type": "image/jpeg"}]})
ACCEPTED = CASE | {"status": "accepted"}
OFFERED = {"item": CARD, "case": ACCEPTED, "actions": ["approve", "refuse"], "decisions": ["accept_and_approve"]}


def test_the_counter_takes_the_photo_or_only_submits() -> None:
    draft = FakeDraft(CARD, documents=documents_of({"code": "photo", "types": ["jpeg"]}, missing=["photo"]))
    rpc, gateway = serving(**draft.answers)
    page = gateway.get(FORM, headers=EN)
    assert page.headers["permissions-policy"].startswith("camera=(self)")
    assert 'type="file" id="file-photo" name="_file.photo"' in page.text
    assert 'name="seen" value="photo"' not in page.text
    refused = filing(rpc, gateway, wish="accept")
    assert refused.status_code == 422
    assert translate("counter-photo.needed") in refused.text
    assert rpc.of("cases.submit_application") == []
    assert filing(rpc, gateway, wish="submit").status_code == 303


@pytest.mark.parametrize(("ground", "status"), [("home", 422), ("study", 303)])
def test_the_counter_takes_a_photo_that_an_answer_on_the_same_page_asks_for(ground: str, status: int) -> None:
    card = CARD | {"documents": [PHOTO | {"only_if": {"ground": ["home"]}}]}
    card["result"] = CARD["result"] | {"photo_is_added": True}
    lacking = documents_of({"code": "photo", "types": ["jpeg"]})
    draft = FakeDraft(conditional_documents.resolve(card, {"ground": "study"}), documents=lacking)
    rpc, gateway = serving(**draft.answers)
    assert 'type="file" id="file-photo"' in gateway.get(FORM).text
    filed = filing(rpc, gateway, wish="accept", ground=ground)
    assert filed.status_code == status
    assert (translate("counter-photo.needed") in filed.text) == (ground == "home")


@pytest.mark.parametrize("documents", [LACKING, PRESENT])
def test_the_receipt_of_an_accepted_case_names_the_photo_that_is_still_needed(documents: dict[str, Any]) -> None:
    _, gateway = serving(**{"cases.get_case_file": FILE | {"item": CARD, "case": ACCEPTED, "documents": documents}})
    page = gateway.get("/hall/visit/cases/OH-1/receipt", headers=EN).text
    assert ("<strong>Photo</strong>" in page) == (documents is LACKING)
    assert ("<li>Photo</li>" in page) == (documents is PRESENT), "a photo that was only seen is not handed in"


@pytest.mark.parametrize("fault", [{"is_rejected": True}, {"status": "refused"}])
def test_the_receipt_does_not_list_a_rejected_or_refused_photo_as_handed_in(fault: dict[str, Any]) -> None:
    documents = documents_of({"code": "photo", "types": ["jpeg"], "files": [FILED | fault]})
    _, gateway = serving(**{"cases.get_case_file": FILE | {"item": CARD, "case": ACCEPTED, "documents": documents}})
    page = gateway.get("/hall/visit/cases/OH-1/receipt", headers=EN).text
    assert "<strong>Photo</strong>" in page
    assert "<li>Photo</li>" not in page


def test_without_the_photo_the_page_asks_for_it_instead_of_approving() -> None:
    rpc, gateway = staff(file=OFFERED | {"documents": LACKING}, ask_for_photo=None)
    page = gateway.get(PAGE, headers=EN).text
    assert translate("printed-photo.needed", name="Photo") in page
    assert 'value="ask_for_photo"' in page
    assert 'value="approve"' not in page
    assert 'value="accept_and_approve"' not in page
    assert gateway.post(SENT_TO, data={"next": "ask_for_photo", "_version": "1"}).status_code == 303
    assert rpc.of("cases.ask_for_photo") == [("OH-1",)]
    assert rpc.of("cases.act_on_case") == []


def test_with_the_photo_the_page_approves_and_lets_the_service_check_it() -> None:
    rpc, gateway = staff(file=OFFERED | {"documents": PRESENT})
    page = gateway.get(PAGE, headers=EN).text
    assert 'value="ask_for_photo"' not in page
    assert 'name="_granted" value="1"' in page
    gateway.post(SENT_TO, data={"next": "accept_and_approve", "_version": "1", "_granted": "1"})
    assert rpc.of("cases.act_on_case") == [("OH-1", "accept_and_approve", None, None, UNEDITED | {"granted": {}}, [1])]


@pytest.mark.parametrize("documents", [LACKING, PRESENT])
def test_applicant_sees_the_photo_request_until_it_is_uploaded(documents: dict[str, Any]) -> None:
    photo_request = HISTORY[0] | {"sequence": 3, "event": "case.photo-requested", "actor": "officer"}
    own = FILE | {"item": CARD, "case": ACCEPTED, "documents": documents, "history": [*HISTORY, photo_request]}
    _, gateway = serving(**{"cases.get_case_file": own})
    page = gateway.get("/hall/visit/cases/OH-1", headers=EN)
    assert (translate("next.photo") in page.text) is (documents is LACKING)
