"""The API's responses about cases conform exactly to its OpenAPI document, member by member.

Only the broker is left out: the gateway calls the entrypoints of `cases` directly, over a real database.
"""

from __future__ import annotations

import uuid
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from typing import Any
from unittest.mock import patch

import httpx2
import pytest

from chassis.db.database import Database
from onehall.contracts.actors import WORK_SCOPE, Actor
from onehall.contracts.evidence import ANSWER_SCOPE
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence_sources import agreement_commands, type_sources
from services.cases.documents.evidence_sources.agreements import Terms
from tests.support.cases.driver import Driver
from tests.support.cases.external_cases import SiteDriver
from tests.support.cases.step_rules import item_with
from tests.support.checks.openapi_conformance import Description
from tests.support.factories.id_numbers import with_check_digit
from tests.support.factories.sample_files import picture
from tests.support.gateway.fakes import ACCOUNT, ID_NUMBER, make_gateway_client
from tests.support.gateway.openapi_calls import Calls, Person, api_document

ABOUT_CASES = {"items", "cases", "joint cases", "drafts", "documents", "evidence", "results"}
HOSPITAL, CERTIFICATE = "city-hospital", "birth-medical-certificate"
BIRTH = {
    "certificate_number": "Z510000001",
    "child_name": "陈安安",
    "child_sex": "female",
    "child_birth_date": "2026-10-20",
    "mother_name": "陈小梅",
    "mother_id_number": ID_NUMBER,
    "hospital": "广安市人民医院",
}


class Hall:
    """The people and clients that call the API in these tests: a citizen, a clerk, officers and a hospital's client."""

    def __init__(self, database: Database) -> None:
        subject = str(uuid.uuid4())
        calls = Calls(database, find_applicants_and_wards=[subject], get_known_facts=ACCOUNT)
        calls.answers["rating.write_message"] = {"id": subject, "department": "civil-affairs", "due_on": "2026-03-09"}
        self._client = make_gateway_client(calls)
        self._driver = Driver(database, Actor(subject, "web")).given(now=None)
        self.site = SiteDriver(database, Actor(subject, "web"))
        self.description = Description(api_document())
        self.citizen = self.person(sub=subject)
        self.clerk = self.person(sub="carol", roles=["clerk"], channel="hall")
        self.hospital = self.person(sub="org-h", client_id="org-h", organisation=HOSPITAL, scope=ANSWER_SCOPE, roles=[])

    def person(self, **claims: Any) -> Person:
        return Person(self._client, self.description, **claims)

    def officer(self, department: str) -> Person:
        return self.person(sub=f"officer-{department}", roles=["officer"], department=department)

    def hand_in_photo(self, number: str) -> None:
        """This gateway has no virus scanner, so the photo goes straight to `cases`."""
        self._driver.upload({"number": number}, "photo", name="me.jpg", media_type="image/jpeg")

    def example(self, item: str) -> dict[str, Any]:
        return dict(self.citizen.get(f"/items/{item}")["example"])


@pytest.fixture
def hall(cases_database: Database) -> Iterator[Hall]:
    """The callers of these tests. During the test, there is an agreement by which the hospital may be asked for birth
    certificates."""
    reference, now = str(uuid.uuid4()), datetime.now(UTC)
    terms = Terms({CERTIFICATE: None}, ("birth-registration", "newborn-insurance"), now, now + timedelta(days=1))
    with cases_database.transaction() as session:
        agreement_commands.add_agreement(
            session, agreement_commands.known_in(shipped()), HOSPITAL, reference, terms, now
        )
    yield Hall(cases_database)
    with cases_database.transaction() as session:
        agreement_commands.end_agreement(session, HOSPITAL, reference, datetime.now(UTC))


def search_items(hall: Hall) -> None:
    hall.citizen.get("/items?q=residense")
    hall.citizen.get("/lists/ethnic-groups")
    for item in shipped().all():
        hall.citizen.get(f"/items/{item.code}")


def fill_in_drafts(hall: Hall) -> None:
    """Write a draft through two channels at the same time, and file it. Do this for a single item and for a joint
    one."""
    citizen = hall.citizen
    for item in ("elderly-card", "birth"):
        citizen.get(f"/items/{item}/known-answers")
        citizen.get(f"/items/{item}/licences")
        form = hall.example(item)
        draft = f"/drafts/{citizen.post('/drafts', item=item, form=form)['id']}"
        field = next(name for name, value in form.items() if isinstance(value, str))
        citizen.ask("PATCH", draft, json={"base": 1, "changes": {field: "陈一"}})
        assert citizen.ask("PATCH", draft, json={"base": 1, "changes": {field: "陈二"}})["conflicts"]
        citizen.ask("PATCH", draft, {"If-Match": "*"}, json={"changes": form})
        for path in ("/drafts", draft, f"{draft}/documents"):
            citizen.get(path)
        citizen.send("PATCH", f"{draft}/documents", json={"absent": {}}).raise_for_status()
        citizen.post(f"{draft}/renewal")
        for each in citizen.get(f"{draft}/documents")["asked"]:
            if "pdf" in each["types"]:
                citizen.hand_in(draft, each["code"])
        citizen.ask("POST", f"{draft}/submission")


def choose_a_linked_document(hall: Hall) -> None:
    card = {"code": "card", "name": {"zh-Hans": "社保卡"}, "required": True, "source": "applicant"}
    card |= {"holder": "applicant", "proofs": ["social-security-card"]}
    item = ServiceItem(shipped().get("elderly-card").description | {"documents": [card]})
    provider = type_sources.Provider("social-security-card", "civil-affairs", is_department=True, is_register=False)
    draft = hall.citizen.post("/drafts", item="elderly-card")["id"]
    with (
        patch.object(Transaction, "item", return_value=item),
        patch.object(type_sources, "list_providers", return_value=[provider]),
    ):
        assert hall.citizen.post(f"/drafts/{draft}/evidence", documents={"card": None})["fetched"] == ["card"]


def record_an_inspection(hall: Hall) -> None:
    officer = hall.officer("civil-affairs")
    number = hall.citizen.post("/cases", item="elderly-card", form=hall.example("elderly-card"))["number"]
    with patch.object(Transaction, "item", return_value=item_with()):
        officer.act(number, "accept")
        officer.send("PUT", f"/cases/{number}/steps/inspect/record", json={"form": {"passed": True}})
        officer.ask("POST", f"/cases/{number}/steps/inspect/files", files={"file": ("yard.png", picture("PNG"))})
        officer.get(f"/cases/{number}/steps")
        officer.send("POST", f"/cases/{number}/questions", json={"text": "2号还是12号？"})
        hall.citizen.ask("POST", f"/cases/{number}/answer/photos", files={"file": ("door.png", picture("PNG"))})
        hall.citizen.send("POST", f"/cases/{number}/answer", json={"text": "12号"})
        officer.get(f"/cases/{number}/questions")
        officer.act(number, "finish_step")
        hall.citizen.act(number, "withdraw")


def have_a_case_decided(hall: Hall) -> None:
    """File a case, and let it be accepted, corrected and approved. Then read its result."""
    officer, form = hall.officer("civil-affairs"), hall.example("residence-permit")
    number = hall.citizen.post("/cases", item="residence-permit", form=form)["number"]
    case = f"/cases/{number}"
    hall.citizen.hand_in(case, hall.citizen.get(f"{case}/documents")["asked"][0]["code"])
    hall.hand_in_photo(number)
    hall.clerk.act(number, "accept")
    officer.post("/cases/next")
    read = [{"number": number, "sequence": officer.get(case)["sequence"]}]
    officer.post("/cases/assignments", to=["officer-civil-affairs"], cases=read)
    officer.act(number, "request_correction", missing=[{"field": "full_name"}, {"text": "a clearer copy"}])
    code = hall.citizen.get(case)["progress_code"]
    hall.citizen.get(f"/progress/{number}?code={code}")
    hall.citizen.act(number, "correct", form=form)
    hall.citizen.get(f"/cases/{number}/answer-changes")
    officer.ask("POST", f"{case}/result/file", files={"file": ("permit.png", picture("PNG"))})
    # nothing checks uploads here, and an unchecked file blocks the approval
    officer.send("DELETE", f"{case}/result/file").raise_for_status()
    officer.get(f"{case}/result/draft")
    officer.act(number, "approve")
    colleague = hall.person(sub="officer-who-doubts", roles=["officer"], department="civil-affairs")
    revocation = {"act": "revoke", "reason": "error", "note": "so"}
    colleague.ask("POST", f"{case}/second-officer-requests", {"If-Match": "*"}, json=revocation)
    officer.get("/second-officer-requests")
    officer.send("POST", f"{case}/notes", json={"text": "The son called."})
    officer.get(f"{case}/notes")
    scope = f"cases {WORK_SCOPE}"
    system = hall.person(sub="dept-ca", client_id="dept-ca", roles=[], department="civil-affairs", scope=scope)
    system.post(f"{case}/references", reference=f"MZ-{number}")
    for reader in (hall.citizen, officer):
        for path in (
            "/cases",
            case,
            f"{case}/history",
            f"{case}/progress",
            f"{case}/documents",
            f"{case}/result/details",
        ):
            reader.get(path)
    officer.post("/cases/search", id_number=ID_NUMBER)
    officer.get("/statistics/cases")
    for certificate in hall.citizen.get("/certificates")["items"]:
        hall.citizen.get(f"/verify/{certificate['code']}")


def have_evidence_fetched(hall: Hall) -> None:
    """File a case for which the platform gets a document from another department. The department's answer differs from
    the form."""
    form = hall.example("sole-trader") | {"id_number": ID_NUMBER}
    number = hall.citizen.post("/cases", item="sole-trader", form=form, consents=["residence-permit"])["number"]
    source = hall.officer("civil-affairs")
    request = evidence_request_id(hall.citizen, number)
    source.get("/evidence/requests")
    source.get(f"/evidence/requests/{request}")
    source.post(f"/evidence/{request}/answer", number=number, result="not-found")
    hall.citizen.get("/evidence")
    for reader in (hall.citizen, hall.officer("market-regulation")):
        reader.get(f"/cases/{number}/evidence")


def object_to_a_certificate(hall: Hall) -> None:
    """Object in a draft to a permit that was issued here."""
    citizen, officer = hall.citizen, hall.officer("civil-affairs")
    own = {"full_name": ACCOUNT["name"], "id_number": ID_NUMBER}
    number = citizen.post("/cases", item="residence-permit", form=hall.example("residence-permit") | own)["number"]
    hall.hand_in_photo(number)
    officer.act(number, "accept")
    officer.act(number, "approve")
    permit = {"code": "permit", "name": {"zh-Hans": "居住证"}, "required": True, "source": "applicant"}
    permit |= {"holder": "applicant", "proofs": ["residence-permit-card"]}
    item = ServiceItem(shipped().get("elderly-card").description | {"documents": [permit]})
    draft = citizen.post("/drafts", item="elderly-card", form=own)["id"]
    with patch.object(Transaction, "item", return_value=item):
        citizen.post(f"/drafts/{draft}/evidence", documents={"permit": None})
        assert citizen.post(f"/drafts/{draft}/evidence/permit/objection", note="an old address")["message"]


def evidence_request_id(citizen: Person, number: str) -> str:
    """Return the id of the only request for evidence about this case."""
    [request] = [each["id"] for each in citizen.get(f"/cases/{number}/evidence")["items"] if each["status"] == "asked"]
    return str(request)


def have_a_child(hall: Hall) -> None:
    """File a joint case after a birth. One of its parts is refused, one waits, one document is needed by several parts,
    and this document differs from the form."""
    form = hall.example("birth") | {"birth_certificate_number": BIRTH["certificate_number"]}
    joint = hall.citizen.post("/joint-cases", item="birth", form=form, consents=["birth-certificate"])
    path = f"/joint-cases/{joint['number']}"
    numbers = {part["item"]: part["number"] for part in joint["parts"]}
    hall.citizen.hand_in(path, "parents-identity-cards")
    number = numbers["birth-registration"]
    request = evidence_request_id(hall.citizen, number)
    hall.hospital.get("/evidence/requests")
    hall.hospital.post(f"/evidence/{request}/answer", number=number, result="provided", fields=BIRTH)
    hall.citizen.get(path)
    hall.citizen.get(f"/cases/{number}/evidence")
    hall.citizen.post(f"/cases/{number}/evidence/birth-certificate", action="use", reason="so")
    hall.citizen.post(f"/cases/{number}/evidence/birth-certificate/objection", fields=["child_name"])
    hall.citizen.get(f"/cases/{number}/evidence")
    insurer = hall.officer("medical-insurance")
    insurer.act(numbers["newborn-insurance"], "accept")
    insurer.act(numbers["newborn-insurance"], "refuse")
    card = hall.example("newborn-social-card") | {"holder_name": "陈平平"}
    hall.citizen.post(f"{path}/actions", action="correct", part="newborn-social-card", form=card)
    for reader in (hall.citizen, hall.clerk, insurer):
        reader.get(path)
        reader.get(f"/cases/{numbers['newborn-insurance']}")
    hall.citizen.get("/joint-cases")
    hall.citizen.get(f"{path}/documents")
    hall.citizen.post(f"{path}/actions", action="withdraw")


def read_a_reported_case(hall: Hall) -> None:
    number = hall.site.report_new("submitted", "approved")
    assert [row["number"] for row in hall.citizen.get("/external-cases")["items"]] == [number]
    hall.citizen.get(f"/cases/{number}/external")


@pytest.mark.slow
def test_every_response_about_cases_conforms_to_openapi(hall: Hall) -> None:
    for story in (search_items, fill_in_drafts, have_a_case_decided, have_evidence_fetched, have_a_child):
        story(hall)
    record_an_inspection(hall)
    choose_a_linked_document(hall)
    object_to_a_certificate(hall)
    read_a_reported_case(hall)
    assert hall.description.giving_json(ABOUT_CASES) - hall.description.answered == set()


def test_an_error_response_is_described_with_its_extra_members(hall: Hall) -> None:
    draft = hall.citizen.post("/drafts", item="elderly-card")["id"]
    refused = hall.citizen.send("PATCH", f"/drafts/{draft}", {"If-Match": '"9"'}, json={"changes": {}})
    assert (refused.status_code, refused.json()["revision"]) == (412, 0)


@pytest.mark.bad_input("a consent to fetch a document that is unknown, unavailable or somebody else's")
def test_a_filing_names_the_consents_that_cannot_be_used_and_why(hall: Hall) -> None:
    key, somebody_else = {"Idempotency-Key": str(uuid.uuid4())}, with_check_digit("11010519491231003")
    form = hall.example("sole-trader") | {"id_number": somebody_else}
    body = {"item": "sole-trader", "form": form, "consents": ["residence-permit", "diploma"]}
    first, again = (hall.citizen.ask("POST", "/cases", key, json=body) for _ in range(2))
    assert first["status"] == "submitted"
    assert again["unused_consents"] == first["unused_consents"]
    reasons = {each["document"]: each["reason"] for each in first["unused_consents"]}
    assert reasons == {"residence-permit": "not-own", "diploma": "not-fetched"}
    for each in first["unused_consents"]:
        assert "yourself" in each["detail"]["en"]
        assert somebody_else not in str(each)
    [evidence] = hall.citizen.get(f"/cases/{first['number']}/evidence")["items"]
    assert (evidence["status"], evidence["may"]) == ("wanted", ["consent"])
    assert "residence-permit" in [
        each["code"] for each in hall.citizen.get(f"/cases/{first['number']}/documents")["asked"]
    ]
    for malformed in ("residence-permit", [1], ["x" * 65]):
        refused = hall.citizen.send("POST", "/cases", json=body | {"consents": malformed})
        assert refused.status_code == httpx2.codes.UNPROCESSABLE_CONTENT


def refused(person: Person, path: str, **body: Any) -> dict[str, Any]:
    """Take an action that is not possible. Return the problem in the response, which must be a 409."""
    response = person.send("POST", path, {"If-Match": "*", "Accept-Language": "en"}, json=body)
    assert response.status_code == 409, response.text
    return dict(response.json())


@pytest.mark.bad_input("an action that the status forbids")
def test_an_action_that_is_refused_now_names_those_that_are_possible(hall: Hall) -> None:
    officer = hall.officer("civil-affairs")
    case = f"/cases/{hall.citizen.post('/cases', item='elderly-card', form=hall.example('elderly-card'))['number']}"
    problem = refused(officer, f"{case}/actions", action="approve")
    assert set(problem["actions"]) >= {"accept", "not_accept", "request_correction"}
    assert "approve" not in problem["actions"]
    assert problem["detail"].endswith(f"What you can do now: {', '.join(problem['actions'])}.")
    assert refused(hall.citizen, f"{case}/actions", action="correct")["actions"] == ["withdraw"]
    stranger = hall.officer("market-regulation").send("POST", f"{case}/actions", json={"action": "approve"})
    assert (stranger.status_code, "actions" in stranger.json()) == (403, False)

    officer.act(case.removeprefix("/cases/"), "request_correction", missing=[{"field": "full_name"}])
    hall.citizen.act(case.removeprefix("/cases/"), "correct")
    something_new = {"missing": [{"field": "phone"}], "note": "so"}
    again = refused(officer, f"{case}/actions", action="request_correction", **something_new)
    assert "request_correction" in again["actions"]
    hall.citizen.act(case.removeprefix("/cases/"), "withdraw")
    assert refused(hall.citizen, f"{case}/actions", action="withdraw")["actions"] == []


def test_a_refused_action_on_evidence_or_a_joint_case_names_the_possible_ones(hall: Hall) -> None:
    form = hall.example("sole-trader") | {"id_number": ID_NUMBER}
    number = hall.citizen.post("/cases", item="sole-trader", form=form, consents=["residence-permit"])["number"]
    evidence = f"/cases/{number}/evidence/residence-permit"
    assert refused(hall.citizen, evidence, action="use")["actions"] == ["withdraw"]
    hall.citizen.post(evidence, action="withdraw")
    assert refused(hall.citizen, evidence, action="use")["actions"] == ["consent"]

    joint = f"/joint-cases/{hall.citizen.post('/joint-cases', item='birth', form=hall.example('birth'))['number']}"
    begun = {"part": "birth-registration", "form": {}}
    assert refused(hall.citizen, f"{joint}/actions", action="correct", **begun)["actions"] == ["withdraw"]
    hall.citizen.post(f"{joint}/actions", action="withdraw")
    assert refused(hall.citizen, f"{joint}/actions", action="withdraw")["actions"] == []


@pytest.mark.slow
def test_an_undocumented_response_member_is_detected(hall: Hall) -> None:
    item = hall.citizen.send("GET", "/items/birth")
    response = httpx2.Response(200, json=item.json() | {"odd": 1}, request=item.request)
    with pytest.raises(AssertionError, match="'odd' was unexpected"):
        hall.description.require_described(response)
