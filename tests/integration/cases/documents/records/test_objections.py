"""An objection stays with the application under the reading rule of its record, and goes to the source."""

import json
from dataclasses import replace

import pytest

from chassis.domain.text_placeholders import ERASED
from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted, TooManyAttempts
from tests.support.cases.erasures import erase
from tests.support.cases.linking import SUPERVISOR
from tests.support.cases.record_evidence import BALANCE, Withdrawals, state_balance
from tests.support.cases.records import RecordDriver
from tests.support.checks.sql_counter import counting
from tests.support.gateway.fakes import bearer, make_gateway_client
from tests.support.gateway.item_editing import ReplicaRpc

NOTE = "少算了<b>十二月</b>"
SENT = {"id": "k7mq-4xhd-w2pn", "department": "agriculture", "due_on": "2027-01-13"}


@pytest.fixture(scope="module")
def services(cases_database):
    return Withdrawals(cases_database)


@pytest.fixture
def person(services, register):
    register.change = state_balance
    services.connect(register.url)
    yield services.for_new_person().given(item="linked", record="m-1")
    RecordDriver(services.database).delete_registers()


def dispute(person, owner, fields=("balance",), note=NOTE, actor=None):
    return person.call("object_to_evidence", owner, "m-1", list(fields), note, actor=actor)


def shows_note(response):
    return NOTE in json.dumps(response, default=str, ensure_ascii=False)


@pytest.mark.parametrize("is_uploaded", [False, True])
def test_only_the_readers_of_a_record_get_the_objection_also_after_an_upload(person, is_uploaded):
    stand_ins = [replace(person.citizen, acr=2), replace(person.citizen, act="bob", mandate=Mandate(item=person.item))]
    draft = person.fetch()
    dispute(person, {"draft": draft})
    assert shows_note(person.read_offer(draft))
    for actor in stand_ins:
        assert not shows_note(person.read_offer(draft, actor))
        with pytest.raises(NotPermitted):
            dispute(person, {"draft": draft}, actor=actor)
    if is_uploaded:
        person.consent(draft, "upload")
        person.upload({"draft": draft}, "m-1")

    number = person.submit(draft)
    for actor in (person.citizen, SUPERVISOR):
        assert shows_note(person.call("list_evidence", number, actor=actor))
    for actor in (*stand_ins, Actor("carol", "hall", "hall", roles=("clerk",), hall="civic-centre")):
        assert not shows_note(person.read_case(number, actor))
    desk = person.open(f"/cases/{number}")
    assert "少算了&lt;b&gt;十二月" in desk
    assert ("48,200.00" in desk) != is_uploaded
    assert "/objection" not in desk
    with counting(person.database) as statements:
        assert shows_note(person.replica.call("list_own_objections", actor=person.citizen))
    assert sum("FROM evidence" in sql for sql in statements) == 1
    assert person.call("list_own_objections", actor=stand_ins[0]) == []
    (stored,) = person.sql("SELECT objection FROM evidence WHERE number = :number", number=number)
    assert NOTE.encode() not in bytes(stored)
    assert not shows_note([person.history(number), person.sql("SELECT body FROM outbox")])

    person.act(number, "not_accept", note="材料不符")
    assert shows_note(person.call("export_case", number, actor=SUPERVISOR))
    with pytest.raises(ActionNotAllowed):
        dispute(person, {"number": number})
    targets = person.call("get_erasures", number, actor=SUPERVISOR)["targets"]
    erase(person, number, next(target["key"] for target in targets if target["texts"] == [NOTE]), SUPERVISOR)
    assert [own["note"] for own in person.call("list_own_objections")] == [ERASED]


def test_bad_input_and_other_people_change_nothing(person):
    number = person.submit(person.fetch())
    for fields, note in (([], " "), (["unknown"], NOTE), ([{}], NOTE), (["balance"], "错" * 501)):
        with pytest.raises(InvalidInput):
            dispute(person, {"number": number}, fields, note)
    for actor in (SUPERVISOR, replace(person.citizen, subject="stranger")):
        with pytest.raises(NotFound):
            dispute(person, {"number": number}, actor=actor)
    assert person.call("list_own_objections") == []


def test_an_objection_ends_with_its_draft(person):
    draft = person.fetch()
    dispute(person, {"draft": draft})
    person.call("delete_draft", draft)
    assert person.call("list_own_objections") == []


def test_the_applicant_can_still_upload_a_document_that_they_dispute_after_the_filing(person):
    number = person.submit(person.fetch())
    dispute(person, {"number": number})
    person.upload({"number": number}, "m-1")
    asked = person.call("list_documents", {"number": number}, actor=SUPERVISOR)["asked"]
    assert {document["code"] for document in asked if document["files"]} == {"m-0", "m-1"}


def test_the_officer_can_request_a_disputed_document(person):
    number = person.submit(person.fetch())
    request = {"note": "请上传缴存证明", "missing": [{"document": "m-1"}]}
    with pytest.raises(InvalidInput, match=r"evidence\.fetched"):
        person.act(number, "request_correction", **request)
    dispute(person, {"number": number})
    person.act(number, "request_correction", **request)
    evidence = person.call("list_evidence", number, actor=SUPERVISOR)
    assert shows_note(evidence)
    assert BALANCE not in str(evidence)


def test_the_source_gets_one_private_message_without_the_case_or_values(person):
    draft = person.fetch()
    rpc = ReplicaRpc(person.replica, {"identity.get_known_facts": person.account, "rating.write_message": SENT})
    client = make_gateway_client(rpc)
    headers = bearer(sub=person.citizen.subject, acr="3", client_id="web")

    def post():
        url = f"/api/v1/drafts/{draft}/evidence/m-1/objection"
        return client.post(url, json={"fields": ["balance"], "note": NOTE}, headers=headers).raise_for_status().json()

    saved = post()
    post()
    first, second = rpc.of("rating.write_message")
    assert first == second
    message, recipient, case, _ = first
    assert (recipient["department"], case, message["is_objection"]) == ("agriculture", None, True)
    assert message["is_restricted"]
    assert "is_front_office" not in recipient
    assert saved["message"] == SENT | {"text": message["text"]}
    assert all(part in message["text"] for part in ("陈大山", "余额", NOTE))
    assert not any(secret in message["text"] for secret in (BALANCE, person.answers["id_number"]))

    rpc.answers["rating.write_message"] = TooManyAttempts(360)
    assert post()["unsent"] == "rate-limit"


def test_an_objection_is_shown_first_and_confirmed_before_an_approval(person):
    number = person.submit(person.fetch())
    dispute(person, {"number": number})
    first = person.open(f"/cases/{number}").partition('class="oh-first"')[2].partition("</section>")[0]
    assert "申请人有异议" in first
    with pytest.raises(InvalidInput, match="disputed:m-1"):
        person.approve_anyway(number, SUPERVISOR, action="accept_and_approve", confirmed=[])
    assert person.approve_anyway(number, SUPERVISOR, action="accept_and_approve")["status"] == "closed"
