"""Attachments, from the gateway to the database: a gateway with a real store uses the real commands of `cases`.

Only the broker is left out: the gateway calls the functions of the entrypoints directly.
"""

from __future__ import annotations

import asyncio
import base64
import hashlib
import io
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest
from PIL import Image
from sqlalchemy import Engine, event, text
from starlette.requests import ClientDisconnect

from chassis.crypto.encryption import DataCipher
from cli.local.fakes.virus_scanner import EICAR
from gateway.files.upload_streaming import part_name, receive
from gateway.i18n import API_CATALOGUES
from onehall.contracts.actors import SYSTEM, Actor, Mandate
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted, UploadMoved
from onehall.contracts.files import MAX_BYTES, MAX_SENT
from services.cases.casework import case_actions
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core import encryption
from services.cases.documents.attachments import commands, domain, store
from services.cases.documents.evidence import applicant_decisions, consent
from services.cases.documents.evidence import commands as evidence
from services.cases.filing.drafts import commands as drafts
from tests.support.cases.attachments import (
    BYTES,
    CATALOGUE,
    EXAMPLE,
    ITEM,
    OTHER_OFFICER,
    Hall,
    hall,
    with_documents,
)
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.driver import OFFICER
from tests.support.cases.transactions import transaction
from tests.support.checks.sql_counter import counting
from tests.support.factories.sample_files import PDF, damaged_photo, docx, photo, picture
from tests.support.gateway.fakes import bearer
from tests.support.servers.processes import wait_until

__all__ = ("hall",)


SHIPPED = shipped()
KEY = "A" * 43
FILES, DRAFTS = DataCipher(KEY, encryption.FILES), DataCipher(KEY, encryption.DRAFTS)


def test_a_form_upload_takes_two_rpcs(hall):
    draft = hall.begin()
    hall.calls.clear()
    response = hall.send(PDF, f"drafts/{draft}", "身份证.pdf")
    assert response.status_code == 201, response.text
    file = response.json()
    assert hall.calls == ["cases.begin_attachment", "cases.receive_part"]
    assert (file["status"], file["media_type"], file["length"]) == ("clean", "application/pdf", len(PDF))
    assert file["sha256"] == hashlib.sha256(PDF).hexdigest()
    assert not {"parts", "types"} & set(file)
    identity = hall.listed({"draft": draft})["asked"][0]
    assert [each["name"] for each in identity["files"]] == ["身份证.pdf"]


def test_a_file_is_served_as_a_download_and_never_inline(hall):
    file = hall.send(PDF, f"drafts/{hall.begin()}", "身份证.pdf").json()
    response = hall.get(file["id"])
    assert response.content == PDF
    headers = response.headers
    assert headers["content-disposition"] == (
        "attachment; filename=\"___.pdf\"; filename*=UTF-8''%E8%BA%AB%E4%BB%BD%E8%AF%81.pdf"
    )
    assert headers["content-type"] == "application/pdf"
    assert headers["content-security-policy"] == "default-src 'none'; sandbox"
    assert (headers["x-content-type-options"], headers["cache-control"]) == ("nosniff", "no-store")


@pytest.mark.parametrize(
    ("content", "name", "reason"),
    [
        (b"MZ a program", "scan.pdf", "type"),
        (docx(), "letter.docx", "type-document"),
        (PDF, "scan.png", "extension"),
        (b"", "scan.pdf", "empty"),
        (PDF[:-6] + EICAR + PDF[-6:], "scan.pdf", "virus"),
    ],
)
def test_a_refused_upload_leaves_nothing_stored(hall, content, name, reason):
    draft = hall.begin()
    before = hall.objects
    response = hall.send(content, f"drafts/{draft}", name)
    assert response.status_code == 422
    translate = API_CATALOGUES[response.headers["content-language"]]
    assert response.json()["errors"] == [{"pointer": "/file", "detail": translate(f"rule.file.{reason}")}]
    assert not any(each["files"] for each in hall.listed({"draft": draft})["asked"])
    hall.work()
    assert hall.objects == before


def test_an_upload_for_a_document_that_the_item_does_not_list_gets_422(hall):
    assert hall.send(PDF, f"drafts/{hall.begin()}", document="tax-return").status_code == 422


@pytest.mark.bad_input("a file that is too large, or one too many")
def test_limits_of_number_and_size(hall, monkeypatch):
    draft = hall.begin()
    monkeypatch.setattr(domain, "MAX_FILES_PER_DOCUMENT", 2)
    for _ in range(2):
        assert hall.send(PDF, f"drafts/{draft}").status_code == 201
    assert hall.send(PDF, f"drafts/{draft}").status_code == 422
    assert hall.send(PDF, f"drafts/{draft}", document="photo").status_code == 201
    monkeypatch.setattr(domain, "MAX_FILES", 3)
    assert hall.send(PDF, f"drafts/{draft}", document="photo").status_code == 422
    monkeypatch.setattr(domain, "MAX_FILES", 30)
    monkeypatch.setattr(domain, "MAX_TOTAL_BYTES", 4 * len(PDF))
    assert hall.send(PDF, f"drafts/{draft}", document="photo").status_code == 422
    monkeypatch.setattr(domain, "MAX_TOTAL_BYTES", 10**9)
    monkeypatch.setattr(domain, "MAX_UNFILED_BYTES", 4 * len(PDF))
    assert hall.send(PDF, f"drafts/{hall.begin()}").status_code == 422
    assert hall.create(MAX_BYTES + 1, filename="a.pdf", document="photo", draft=draft).status_code == 413


def test_several_large_photos_can_be_uploaded_concurrently(hall):
    draft = hall.begin()
    begun = [hall.create(MAX_SENT, filename=f"{each}.jpg", document="identity", draft=draft) for each in range(4)]
    assert [each.status_code for each in begun] == [201] * 4, "photos are made smaller before they are kept"


def test_an_upload_is_resumed_where_it_stopped(hall):
    draft = hall.begin()
    made = hall.create(len(PDF), filename="scan.pdf", document="identity", draft=draft)
    assert made.status_code == 201
    assert "GMT" in made.headers["upload-expires"]
    url = made.headers["location"]
    first = hall.patch(url, 0, PDF[:20])
    assert (first.status_code, first.headers["upload-offset"]) == (204, "20")
    assert hall.patch(url, 0, PDF[:20]).status_code == 409
    found = hall.tus("HEAD", url).headers
    assert (found["upload-offset"], found["upload-length"]) == ("20", str(len(PDF)))
    assert hall.patch(url, 20, PDF[20:] + b"more").status_code == 422
    assert hall.patch(url, 20, PDF[20:]).headers["upload-offset"] == str(len(PDF))
    hall.now += commands.CHECK_LEASE + timedelta(seconds=1)
    hall.work()
    file = url.rpartition("/")[2]
    assert hall.get(file).content == PDF
    assert hall.patch(url, len(PDF), b"x").status_code == 409


@pytest.mark.slow
def test_the_api_refuses_a_too_small_photo_for_a_certificate(hall):
    small, draft = picture("JPEG", (60, 80)), hall.begin()
    assert hall.send(small, f"drafts/{draft}", "me.jpg", "photo").status_code == 422
    url = hall.create(len(small), filename="me.jpg", document="photo", draft=draft).headers["location"]
    hall.patch(url, 0, small)
    hall.now += commands.CHECK_LEASE + timedelta(seconds=1)
    hall.work()
    assert hall.call("get_upload", url.rpartition("/")[2])["fault"] == "small-photo"


@pytest.mark.slow
def test_a_picture_in_another_format_is_converted_to_one_that_officers_can_open(hall):
    """Pictures in a form are converted at once, and those of a resumable upload after the check. The original is not
    stored."""
    bitmap, draft = picture("BMP", (64, 64)), hall.begin()
    file = hall.send(bitmap, f"drafts/{draft}", "scan.bmp").json()
    made = hall.create(len(bitmap), filename="scan.bmp", document="identity", draft=draft)
    url = made.headers["location"]
    assert hall.patch(url, 0, bitmap).headers["upload-offset"] == str(len(bitmap))
    hall.now += commands.CHECK_LEASE + timedelta(seconds=1)
    hall.work()
    for listed_file in hall.listed({"draft": draft})["asked"][0]["files"]:
        content = hall.get(listed_file["id"]).content
        assert (listed_file["status"], listed_file["media_type"], listed_file["length"]) == (
            "clean",
            "image/png",
            len(content),
        )
        assert listed_file["sha256"] == hashlib.sha256(content).hexdigest() == file["sha256"]
        assert len(hall.files.store._system.ls(hall.files.store._folder(listed_file["id"]))) == 1
    assert hall.tus("HEAD", url).headers["upload-offset"] == str(file["length"])


@pytest.mark.slow
def test_a_picture_may_become_larger_than_it_was_sent(hall):
    """WebP needs far fewer bytes than JPEG for the same picture."""
    sent = io.BytesIO()
    Image.effect_noise((600, 400), 60).convert("RGB").save(sent, "WEBP", quality=20)
    response = hall.send(sent.getvalue(), f"drafts/{hall.begin()}", "photo.webp")
    assert response.status_code == 201, response.text
    file = response.json()
    assert (file["status"], file["length"]) == ("clean", len(hall.get(file["id"]).content))
    assert file["length"] > 2 * len(sent.getvalue())


@pytest.mark.slow
def test_a_photo_that_a_certificate_shows_must_be_whole(hall):
    """Of other pictures, people can still read what is there."""
    damaged, draft = damaged_photo(), hall.begin()
    response = hall.send(damaged, f"drafts/{draft}", "me.jpg", document="photo")
    assert (response.status_code, [each["pointer"] for each in response.json().get("errors", ())]) == (422, ["/file"])
    assert hall.send(photo(), f"drafts/{draft}", "me.jpg", document="photo").json()["status"] == "clean"
    assert hall.send(damaged, f"drafts/{draft}", "card.jpg").status_code == 201


def test_head_returns_the_upload_metadata_as_it_was_sent(hall):
    """The response has the client's metadata in its order and with its blanks, even the part that we do not use."""
    pairs = [
        f"{key} {base64.b64encode(value.encode()).decode()}" for key, value in (("filename", "租约.pdf"), ("a", "b"))
    ]
    pairs += [f"draft {base64.b64encode(hall.begin().encode()).decode()}", "is_signed", "document aWRlbnRpdHk="]
    begun = hall.tus("POST", "/api/v1/uploads", Upload_Length="9", Upload_Metadata=" ,".join(pairs))
    found = hall.tus("HEAD", begun.headers["location"])
    assert found.headers["upload-metadata"] == " ,".join(pairs)


def test_bytes_received_before_a_disconnect_are_stored(hall):
    url = hall.create(len(PDF), filename="a.pdf", document="identity", draft=hall.begin()).headers["location"]

    async def breaking():
        yield PDF[:10]
        yield PDF[10:30]
        # this is what the server sees if a client disconnects
        raise ClientDisconnect

    upload = hall.call("get_upload", url.rpartition("/")[2])
    part = part_name(0)
    received = asyncio.run(receive(breaking(), hall.files.store, upload["id"], part, upload["length"]))
    hall.call("receive_part", upload["id"], 0, part, received)
    assert hall.tus("HEAD", url).headers["upload-offset"] == "30"


def test_of_two_parts_at_the_same_offset_only_one_is_stored(hall):
    """Both senders asked for the offset before either part was saved. `cases` decides which one counts, whatever the
    gateway reports."""
    file = hall.create(len(PDF), filename="a.pdf", document="identity", draft=hall.begin()).headers["location"][-36:]
    one, other = part_name(0), part_name(0)
    hall.call("receive_part", file, 0, one, 10)
    with pytest.raises(UploadMoved) as moved:
        hall.call("receive_part", file, 0, other, 10)
    assert moved.value.args == (10,)
    with pytest.raises(InvalidInput):
        hall.call("receive_part", file, 10, part_name(10), len(PDF))
    assert hall.call("get_upload", file)["parts"] == [(one, 10)]


def test_parts_per_upload_and_concurrent_uploads_are_limited(hall, monkeypatch):
    draft = hall.begin()
    monkeypatch.setattr(domain, "MAX_PARTS", 2)
    monkeypatch.setattr(domain, "MAX_CONCURRENT_UPLOADS", 1)
    made = hall.create(len(PDF), filename="a.pdf", document="identity", draft=draft)
    url = made.headers["location"]
    assert hall.create(len(PDF), filename="b.pdf", document="photo", draft=draft).status_code == 409
    assert [hall.patch(url, at, PDF[at : at + 1]).status_code for at in range(3)] == [204, 204, 422]
    assert hall.tus("HEAD", url).headers["upload-offset"] == "2"


def test_uploads_conform_to_the_tus_protocol(hall):
    options = hall.client.request("OPTIONS", "/api/v1/uploads")
    assert options.status_code == 204
    assert options.headers["tus-version"] == "1.0.0"
    assert set(options.headers["tus-extension"].split(",")) == {"creation", "checksum", "termination", "expiration"}
    assert "sha1" in options.headers["tus-checksum-algorithm"]
    url = hall.create(len(PDF), filename="a.pdf", document="identity", draft=hall.begin()).headers["location"]
    refused = hall.client.request("HEAD", url, headers=bearer(sub=hall.sub) | {"Tus-Resumable": "0.2.2"})
    assert (refused.status_code, refused.headers["tus-version"]) == (412, "1.0.0")
    assert hall.tus("PATCH", url, b"x", Upload_Offset="0").status_code == 415
    assert hall.patch(url, 0, b"x", Upload_Checksum="md4 eA==").status_code == 400
    wrong = base64.b64encode(hashlib.sha1(b"y", usedforsecurity=False).digest()).decode()
    assert hall.patch(url, 0, PDF[:5], Upload_Checksum=f"sha1 {wrong}").status_code == 460
    assert hall.tus("HEAD", url).headers["upload-offset"] == "0"
    right = base64.b64encode(hashlib.sha256(PDF[:5]).digest()).decode()
    assert hall.patch(url, 0, PDF[:5], Upload_Checksum=f"sha256 {right}").status_code == 204
    override = {"X_HTTP_Method_Override": "PATCH", "Upload_Offset": "5"}
    assert hall.tus("POST", url, PDF[5:9], **BYTES, **override).status_code == 204
    assert hall.tus("DELETE", url).status_code == 204
    assert hall.tus("HEAD", url).status_code == 404
    hall.work()
    assert url.rpartition("/")[2] not in hall.objects
    for metadata in ("filename ???", "filename YQ==,filename YQ=="):
        response = hall.tus("POST", "/api/v1/uploads", Upload_Length="5", Upload_Metadata=metadata)
        assert response.status_code == 400


def test_nobody_reads_a_file_before_it_was_scanned(hall):
    draft = hall.begin()
    hall.scanner.is_down = True
    file = hall.send(PDF, f"drafts/{draft}").json()
    assert file["status"] == "received"
    assert hall.get(file["id"]).status_code == 409
    hall.work()
    hall.now += commands.CHECK_LEASE + timedelta(seconds=1)
    hall.work()
    assert hall.get(file["id"]).status_code == 409
    hall.scanner.is_down = False
    hall.now += commands.CHECK_LEASE + timedelta(seconds=1)
    hall.work()
    assert hall.get(file["id"]).content == PDF


def test_unchecked_files_and_their_allowed_types_are_fetched_in_two_statements(hall):
    hall.scanner.is_down = True
    draft, number = hall.begin(), hall.file()
    files = {
        hall.send(PDF, target).json()["id"] for target in (f"drafts/{draft}", f"cases/{number}", f"cases/{number}")
    }
    hall.now += commands.CHECK_LEASE + timedelta(seconds=1)
    statements = []

    def note(_: Any, __: Any, statement: str, *___: Any) -> None:
        statements.append(statement)

    event.listen(Engine, "before_cursor_execute", note)
    try:
        taken = hall.call("take_unchecked", actor=SYSTEM)
    finally:
        event.remove(Engine, "before_cursor_execute", note)
    types = list(domain.documents_of(CATALOGUE.get(ITEM).description)["identity"].types)
    assert {file["id"]: file["types"] for file in taken if file["id"] in files} == dict.fromkeys(files, types)
    assert len(statements) == 2, "the number of statements does not depend on the number of files"


def test_a_virus_found_later_is_reported_and_the_content_is_deleted(hall):
    draft = hall.begin()
    hall.scanner.is_down = True
    file = hall.send(PDF[:-6] + EICAR + PDF[-6:], f"drafts/{draft}").json()["id"]
    hall.scanner.is_down = False
    hall.now += commands.CHECK_LEASE + timedelta(seconds=1)
    hall.work()
    hall.work()
    (listed_file,) = hall.listed({"draft": draft})["asked"][0]["files"]
    assert (listed_file["status"], listed_file["fault"]) == ("refused", "virus")
    assert file not in hall.objects
    assert "identity" in hall.listed({"draft": draft})["missing"]


def test_filing_takes_the_files_along_and_asks_for_those_that_lack(hall):
    draft = hall.begin(**EXAMPLE)
    with pytest.raises(InvalidInput) as refused:
        hall.call("submit_from_draft", draft)
    # the photograph may follow after a provisional acceptance, and the applicant need not bring documents that
    # departments have
    assert [each["pointer"] for each in refused.value.faults] == ["/documents/identity"]
    hall.send(PDF, f"drafts/{draft}")
    number = hall.call("submit_from_draft", draft)["case"]["number"]
    there = hall.listed({"number": number})
    assert (len(there["asked"][0]["files"]), there["missing"], there["may_follow"]) == (1, [], ["photo"])
    assert hall.call("submit_from_draft", draft)["case"]["number"] == number
    with pytest.raises(ActionNotAllowed):
        hall.call("delete_attachment", there["asked"][0]["files"][0]["id"])


def filed(hall: Hall, **body: Any) -> Any:
    headers = bearer(sub=hall.sub)
    if "key" in body:
        headers |= {"Idempotency-Key": body.pop("key")}
    return hall.client.post("/api/v1/cases", json={"item": ITEM, "form": EXAMPLE} | body, headers=headers)


def error_pointers(response: Any) -> list[str]:
    assert response.status_code == 422, response.text
    return [each["pointer"] for each in response.json()["errors"]]


def snapshot(hall: Hall) -> list[Any]:
    """Return the content of all tables that a filing may change, so that a test can compare it before and after. The
    order of the rows makes no difference."""
    tables = ("cases", "case_history", "attachments", "drafts", "outbox", "schedule")
    counts = " UNION ALL ".join(f"SELECT '{each}', count(*), max(CAST(t AS text)) FROM {each} t" for each in tables)  # noqa: S608
    with hall.database.transaction() as session:
        return sorted(map(str, session.execute(text(counts))))


@pytest.mark.bad_input("the same idempotency key for two filings whose answers or documents differ")
def test_a_filing_names_its_documents_and_takes_them_along(hall):
    draft = hall.begin()
    ids = [hall.send(PDF, f"drafts/{draft}").json()["id"] for _ in range(2)]
    response = filed(hall, documents=ids, key="k-1")
    assert response.status_code == 201, response.text
    number = response.json()["number"]
    there = hall.listed({"number": number})
    assert ({each["id"] for each in there["asked"][0]["files"]}, there["missing"]) == (set(ids), [])
    # the draft has no answers, so it stays, but its files now belong to the case
    assert not hall.listed({"draft": draft})["asked"][0]["files"]
    before = snapshot(hall)
    assert filed(hall, documents=ids[::-1], key="k-1").json()["number"] == number
    assert filed(hall, documents=ids[:1], key="k-1").status_code == 422
    assert filed(hall, key="k-1").status_code == 422
    assert snapshot(hall) == before


def test_filing_with_a_drafts_id_as_key_takes_its_files_and_deletes_it(hall):
    draft = hall.begin(**EXAMPLE)
    file = hall.send(PDF, f"drafts/{draft}").json()["id"]
    number = filed(hall, documents=[file], key=draft).json()["number"]
    assert len(hall.listed({"number": number})["asked"][0]["files"]) == 1
    with pytest.raises(NotFound):
        hall.listed({"draft": draft})


def test_files_that_come_while_their_draft_is_filed_wait_for_it(hall):
    draft = hall.begin(**EXAMPLE)
    hall.send(PDF, f"drafts/{draft}")
    under_way = hall.call("begin_attachment", {"draft": draft}, "identity", "b.pdf", 9)["id"]
    outcome = {"media_type": "application/pdf", "sha256": "00" * 32}
    waiting = text("SELECT count(*) FROM pg_locks WHERE NOT granted")
    with ThreadPoolExecutor(2) as pool:
        with hall.database.transaction() as session:
            drafts.lock_draft(transaction(session, hall.citizen), draft)
            whole = pool.submit(hall.call, "receive_part", under_way, 0, part_name(0), 9, True, outcome)
            late = pool.submit(hall.call, "begin_attachment", {"draft": draft}, "identity", "c.pdf", 9)
            wait_until("both wait", lambda: session.execute(waiting).scalar_one() == 2)
            case = submit_draft(transaction(session, hall.citizen, catalogue=CATALOGUE, now=hall.now), draft)
        assert whole.result()["status"] == "clean"
        with pytest.raises(NotFound):
            late.result()
    assert len(hall.listed({"number": case["number"]})["asked"][0]["files"]) == 2


@pytest.mark.bad_input("a required document is missing")
def test_a_filing_with_a_document_list_gets_an_error_for_each_missing_document(hall):
    hall.catalogue = with_documents(may_follow=False)
    draft = hall.begin()
    photo = hall.send(picture(), f"drafts/{draft}", "photo.png", "photo").json()["id"]
    before = snapshot(hall)
    assert error_pointers(filed(hall, documents=[])) == ["/documents/identity", "/documents/photo"]
    # the applicant is not asked for a document that the platform has
    assert error_pointers(filed(hall, documents=[photo])) == ["/documents/identity"]
    assert snapshot(hall) == before
    assert hall.listed({"draft": draft})["asked"][1]["files"][0]["id"] == photo


@pytest.mark.bad_input("a required document is missing")
def test_documents_needed_for_filing_are_required_even_without_a_document_list(hall):
    hall.catalogue = with_documents(may_follow=False, needed="filing")
    before = snapshot(hall)
    assert error_pointers(filed(hall)) == ["/documents/identity", "/documents/photo"]
    assert snapshot(hall) == before


def test_what_is_needed_by_the_acceptance_may_be_brought_until_then(hall):
    number = filed(hall).json()["number"]
    there = hall.listed({"number": number})
    assert (there["missing"], there["until_acceptance"]) == (["identity"], ["identity"])


@pytest.mark.bad_input("an upload that is unknown, incomplete, refused, somebody else's, or of another item or case")
def test_an_upload_that_cannot_be_handed_in_is_named_and_nothing_is_filed(hall):
    mine, other = hall.begin(), Hall(hall.database)
    theirs = other.send(PDF, f"drafts/{other.begin()}").json()["id"]
    elsewhere = hall.call("save_draft", str(uuid.uuid4()), "sole-trader", {}, 0)["id"]
    foreign = hall.send(PDF, f"drafts/{elsewhere}", document="premises").json()["id"]
    deleted = hall.send(PDF, f"drafts/{mine}").json()["id"]
    hall.call("delete_attachment", deleted)
    begun = hall.create(len(PDF), filename="a.pdf", document="identity", draft=mine).headers["location"]
    virus = hall.create(len(EICAR), filename="b.pdf", document="identity", draft=mine).headers["location"]
    refused = virus.rpartition("/")[2]
    hall.call("receive_part", refused, 0, part_name(0), len(EICAR), True, {"fault": "virus"})
    good = hall.send(PDF, f"drafts/{mine}").json()["id"]
    before = snapshot(hall)
    wrong = [str(uuid.uuid4()), "no-id", theirs, foreign, deleted, begun.rpartition("/")[2], refused]
    for one in wrong:
        response = filed(hall, documents=[good, one])
        assert error_pointers(response) == ["/documents/1"], one
    assert snapshot(hall) == before
    number = filed(hall, documents=[good]).json()["number"]
    # a file that belongs to a case cannot be used for another one
    assert error_pointers(filed(hall, documents=[good])) == ["/documents/0"]
    assert len(hall.listed({"number": number})["asked"][0]["files"]) == 1


def test_files_of_several_drafts_are_not_more_than_a_case_takes(hall, monkeypatch):
    ids = [hall.send(PDF, f"drafts/{hall.begin()}").json()["id"] for _ in range(3)]
    monkeypatch.setattr(domain, "MAX_FILES_PER_DOCUMENT", 2)
    before = snapshot(hall)
    assert error_pointers(filed(hall, documents=ids)) == ["/documents/identity"]
    assert error_pointers(filed(hall, documents=ids * 34)) == ["/documents"]
    assert snapshot(hall) == before


@pytest.mark.bad_input("a file that is too large, or one too many")
def test_the_maximum_file_size_of_a_document_is_enforced(hall):
    hall.catalogue = SHIPPED
    draft = hall.begin()
    large = PDF[:-6] + b" " * (10 * 2**20) + PDF[-6:]
    sent = hall.send(large, f"drafts/{draft}")
    assert (error_pointers(sent), "10 MB" in sent.json()["errors"][0]["detail"]) == (["/file"], True)
    metadata = {"filename": "a.pdf", "document": "identity", "draft": draft}
    refused = hall.create(len(large), **metadata)
    assert (refused.status_code, "10 MB" in refused.json()["detail"]) == (413, True)
    assert not hall.listed({"draft": draft})["asked"][0]["files"]
    assert hall.create(10 * 2**20, **metadata).status_code == 201


def test_a_draft_and_its_files_stay_when_another_item_is_filed_with_its_key(hall):
    draft = hall.begin()
    file = hall.send(PDF, f"drafts/{draft}").json()["id"]
    other = "residence-permit"
    example = CATALOGUE.get(other).description["example"]
    # the clerk has seen the documents, so no files are needed at the counter
    agent = replace(hall.citizen, act="bob", mandate=Mandate(item=other), acr=3, channel="hall")
    number = hall.call("submit_application", other, example, draft, actor=agent)["number"]
    assert hall.listed({"draft": draft})["asked"][0]["files"][0]["id"] == file
    with pytest.raises(NotFound):
        hall.call("get_attachment", file, actor=agent)
    assert not any(each["files"] for each in hall.listed({"number": number})["asked"])


def test_filing_at_the_counter_needs_no_uploads(hall):
    clerk = replace(hall.citizen, client="hall", channel="hall", act="clerk-1")
    assert hall.call("submit_from_draft", hall.begin(**EXAMPLE), actor=clerk)["case"]["number"]


def test_a_document_follows_after_filing_while_the_case_is_open(hall):
    number = hall.file()
    assert hall.listed({"number": number})["missing"] == ["identity"]
    assert hall.send(PDF, f"cases/{number}").status_code == 201
    assert hall.listed({"number": number})["missing"] == []
    with hall.database.transaction() as session:
        case_actions.act_on_case(
            transaction(session, hall.citizen, catalogue=CATALOGUE, now=hall.now), number, "withdraw"
        )
    assert hall.send(PDF, f"cases/{number}").status_code == 409


def test_what_a_case_was_accepted_without_is_supplied_with_its_files_or_at_the_counter(hall):
    first, second = hall.file(), hall.file()
    for number in (first, second):
        hall.act(number, "accept_provisionally", OFFICER, details={"missing": [{"document": "photo"}]})
    with pytest.raises(InvalidInput) as refused:
        hall.act(first, "supply", hall.citizen)
    assert [each["pointer"] for each in refused.value.faults] == ["/documents/photo"]
    assert hall.send(picture(), f"cases/{first}", "photo.png", "photo").status_code == 201
    assert hall.act(first, "supply", hall.citizen)["status"] == "accepted"
    at_counter = replace(hall.citizen, client="hall", channel="hall", act="clerk-1")
    with pytest.raises(InvalidInput, match="/documents/photo"):
        hall.act(second, "supply", at_counter)
    assert hall.act(second, "supply", at_counter, seen=["photo"])["status"] == "accepted"


def test_earlier_uploads_of_a_document_are_offered_across_items_for_a_year(hall):
    old, number = hall.file(), hall.file()
    for case, name in ((old, "old.pdf"), (number, "front.pdf"), (number, "back.pdf")):
        hall.send(PDF, f"cases/{case}", name, "photo").raise_for_status()
        hall.now += timedelta(seconds=1)
    form = SHIPPED.get("residence-permit").description["example"]
    permit = hall.call("save_draft", str(uuid.uuid4()), "residence-permit", form, 0)["id"]
    found = hall.call("list_earlier_files", {"draft": permit})
    assert {code: [each["name"] for each in files] for code, files in found.items()} == {
        "photo": ["front.pdf", "back.pdf"]
    }
    assert hall.call("list_earlier_files", {"number": number})["photo"][0]["name"] == "old.pdf"
    hall.now += timedelta(days=366)
    again = hall.begin()
    assert hall.call("list_earlier_files", {"draft": again}) == {}
    stranger = replace(hall.citizen, subject=str(uuid.uuid4()))
    with pytest.raises(NotFound):
        hall.call("list_earlier_files", {"draft": permit}, actor=stranger)


def test_what_is_fetched_need_not_be_supplied(cases_database):
    """If a department's document may follow, it is fetched from that department later. The applicant can still say
    after that whether it is used."""
    code, document = "sole-trader", "residence-permit"
    described = SHIPPED.get(code).description
    documents = [each | {"may_follow": each["code"] == document} for each in described["documents"]]
    open_to_it = described | {"documents": documents, "provisional_acceptance": {"open": True, "days": 5}}
    catalogue = Catalogue([*(each for each in SHIPPED.all() if each.code != code), ServiceItem(open_to_it)])
    hall = Hall(cases_database)
    hall.catalogue = catalogue
    citizen, officer = replace(hall.citizen, acr=3), replace(OFFICER, department=described["department"])
    number = hall.file(code, citizen)

    hall.act(number, "accept_provisionally", officer, details={"missing": [{"document": document}]})
    with pytest.raises(InvalidInput):
        hall.act(number, "supply", citizen)
    request_id = hall.do(consent.consent, number, document, actor=citizen)["id"]
    payload = {
        "number": number,
        "result": "provided",
        "fields": {"full_name": "刘建国", "current_address": "春熙路 1 号"},
    }
    source = Actor(subject="dept", client="dept", department="civil-affairs", scopes=("cases",))
    hall.do(evidence.answer, request_id, payload, actor=source)
    assert hall.act(number, "supply", citizen)["status"] == "accepted"
    assert hall.do(applicant_decisions.decide, number, document, "use", actor=citizen)["status"] == "used"


def test_who_may_read_a_file_and_that_access_is_logged(hall, cases_database):
    number = hall.file()
    file = hall.send(PDF, f"cases/{number}").json()["id"]
    strangers = [
        Actor(subject=str(uuid.uuid4()), client="web"),
        OTHER_OFFICER,
        replace(hall.citizen, act="bob", mandate=Mandate(item="sole-trader")),
    ]
    for stranger in strangers:
        for method, arguments in (
            ("get_attachment", (file,)),
            ("list_documents", ({"number": number},)),
            ("begin_attachment", ({"number": number}, "identity", "a.pdf", 5)),
            ("delete_attachment", (file,)),
            ("get_upload", (file,)),
        ):
            with pytest.raises(NotFound):
                hall.call(method, *arguments, actor=stranger)
    assert hall.call("get_attachment", file, actor=OFFICER)["id"] == file
    assert hall.call("get_attachment", file, "complaint", actor=OFFICER)["id"] == file
    for method, arguments in (
        ("begin_attachment", ({"number": number}, "identity", "a.pdf", 5)),
        ("get_upload", (file,)),
    ):
        with pytest.raises(NotFound):
            hall.call(method, *arguments, actor=OFFICER)
    agent = replace(hall.citizen, act="bob", mandate=Mandate(item=ITEM))
    assert hall.call("get_attachment", file, actor=agent)["id"] == file
    with cases_database.transaction() as session:
        rows = session.execute(text("SELECT body FROM outbox WHERE body LIKE :it"), {"it": f"%{hall.sub}%"})
        accesses = [Envelope.from_json(body).data for (body,) in rows if '"data.viewed"' in body]
    assert {(access.viewer, access.what, access.number, access.purpose) for access in accesses} == {
        ("dan", "document", number, "handling"),
        ("dan", "document", number, "complaint"),
        ("bob", "document", number, "on-behalf"),
    }


def test_only_the_system_saves_scan_results_and_cleans_up(hall):
    file = hall.send(PDF, f"drafts/{hall.begin()}").json()["id"]
    for actor in (hall.citizen, OFFICER, Actor(subject="", client="")):
        for method, arguments in (
            ("save_checked", (file, {"fault": "virus"})),
            ("take_unchecked", ()),
            ("take_unwanted", ()),
            ("forget_attachments", ([file],)),
        ):
            with pytest.raises(NotPermitted):
                hall.call(method, *arguments, actor=actor)
    assert hall.call("save_checked", file, {"fault": "virus"}, actor=SYSTEM)["status"] == "clean"


def test_orphaned_and_expired_uploads_are_deleted_with_their_content(hall, cases_database):
    deleted, remaining = hall.begin(), hall.begin()
    lost = hall.send(PDF, f"drafts/{deleted}").json()["id"]
    stays = hall.send(picture("JPEG"), f"drafts/{remaining}", "photo.jpg", "photo").json()["id"]
    expired = hall.create(len(PDF), filename="a.pdf", document="identity", draft=remaining).headers["location"]
    hall.patch(expired, 0, PDF[:5])
    hall.call("delete_draft", deleted)
    hall.work()
    assert lost not in hall.objects
    assert {stays, expired.rpartition("/")[2]} <= hall.objects
    hall.now += domain.RESUMABLE_FOR + timedelta(minutes=1)
    hall.work()
    assert expired.rpartition("/")[2] not in hall.objects
    assert stays in hall.objects
    with cases_database.transaction() as session:
        left = session.execute(text("SELECT id::text FROM attachments WHERE applicant = :it"), {"it": hall.sub})
        assert set(left.scalars()) == {stays}


def test_file_names_are_encrypted_in_the_database(hall, cases_database):
    file = hall.send(PDF, f"drafts/{hall.begin()}", "李桂芳.pdf").json()["id"]
    with cases_database.transaction() as session:
        name = session.execute(text("SELECT name FROM attachments WHERE id = :id"), {"id": file}).scalar_one()
    assert "李桂芳".encode() not in bytes(name)


@pytest.mark.parametrize("name", ["a" * 201 + ".pdf", "a\u202efdp.exe.pdf", " ", ""])
def test_invalid_file_names_are_refused(hall, name):
    with pytest.raises(InvalidInput):
        hall.call("begin_attachment", {"draft": hall.begin()}, "identity", name, 5)


def test_the_path_is_stripped_from_a_file_name(hall):
    begun = hall.call("begin_attachment", {"draft": hall.begin()}, "identity", "..\\../etc/a.pdf", 5)
    assert begun["name"] == "a.pdf"


def test_earlier_files_of_many_cases_take_as_many_statements_as_one(hall):
    made = []
    for more in (1, 3):
        for _ in range(more):
            hall.send(PDF, f"cases/{hall.file()}", "front.pdf", "photo").raise_for_status()
        draft = hall.begin()
        with counting(hall.database) as statements:
            assert hall.call("list_earlier_files", {"draft": draft})
        made.append(len(statements))
    assert made[0] == made[1]


def test_the_files_of_a_joint_case_are_found_without_reading_all_files(cases_database):
    many = """
        INSERT INTO attachments (id, applicant, document, name, length, channel, created_at, expires_at)
        SELECT gen_random_uuid(), n, 'photo', '', 1, 'web', now(), now() FROM generate_series(1, 10000) AS n
    """
    scans = text("SELECT seq_scan FROM pg_stat_xact_user_tables WHERE relname = 'attachments'")
    with cases_database.transaction() as session:
        session.execute(text(f"{many}; ANALYZE attachments"))
        before = session.execute(scans).scalar_one()
        assert store.list_of_joint(session, None, "202603010000000017") == []
        assert session.execute(scans).scalar_one() == before
        session.rollback()
