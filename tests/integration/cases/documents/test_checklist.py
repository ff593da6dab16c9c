"""All readers say the same about the documents of an application."""

import uuid
from dataclasses import replace
from datetime import datetime

import pytest

from chassis.db.prepared_statements import Prepared
from chassis.domain.places import Hall
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput
from onehall.contracts.identity_documents import ID_NUMBER
from services.cases.casework.case_actions import act_on_case
from services.cases.casework.case_file import get_case_file
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_source
from services.cases.catalogue.yaml_loader import shipped
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION
from services.cases.core.store import load_case
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.begin_upload import begin_attachment
from services.cases.documents.attachments.commands import receive_part
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.requirements import checklist, store, ways
from services.cases.documents.requirements.loaders import load_for_case
from services.cases.documents.requirements.queries import get_checklist
from services.cases.filing.drafts.commands import begin_draft, save_draft
from services.cases.filing.drafts.queries import get_draft, list_documents
from services.cases.hall_queue import bookings
from services.cases.hall_queue.booking_notices import get_booking_notices
from services.cases.hall_queue.booking_queries import get_booking
from services.cases.lists.worklist import list_work
from services.cases.rules.workflow.permissions import ANY_VERSION
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.transactions import opened
from tests.support.repository import ROOT

NOW = datetime.fromisoformat("2026-03-02T09:00:00+08:00")
OPENING = {"periods": [{"days": "working", "times": [["09:00", "12:00"]]}]}
LINE = {"letter": "A", "name": {}, "minutes": 10, "places": 50, "bookable": 30, "opening": OPENING}
PLACES = replace(EVERYWHERE_ONE_REGION, halls={"a": Hall("a", "511602", {}, lines={"A": LINE})})
OFFICER = Actor("dan", "web", roles=("officer",), department="civil-affairs")
NOTIFY = Actor("notify", "notify", scopes=("contacts",))


def make_item(code, **keys):
    source = {"code": code, "name": code, "department": "civil-affairs", "region": "511602"}
    source |= {"promised_days": 3, "statutory_days": 10}
    return ServiceItem(compile_source(source | keys, online=True)[0] | {"version": 1})


DOCUMENTS = {"card": {"name": "身份证"}, "deed": {"name": "结婚证"}, "plan": {"name": "平面图", "optional": True}}
ONLINE = make_item("online", documents=DOCUMENTS)
VISIT = make_item("visit", documents=DOCUMENTS, handling="visit")
PERMIT = make_item(
    "permit", documents={"photo": {"name": "照片"}}, result={"name": "许可证", "electronic": True, "photo": "photo"}
)
IF_ILL = {"if": {"ill": True}}
ASKS = {"情况": {"ill": {"title": "是否患病", "kind": "yes-no"}}}
DISCREET = make_item(
    "discreet", handling="visit", asks=ASKS, documents=DOCUMENTS | {"deed": {"name": "诊断证明"} | IF_ILL}
)
VISIT_IF_ILL = make_item(
    "visit-if-ill",
    documents=DOCUMENTS,
    handling="visit",
    asks=ASKS,
    steps=[{"name": "到场", "by": "applicant", "in_person": True} | IF_ILL, "审批"],
)
CATALOGUE = Catalogue([ONLINE, VISIT, PERMIT, DISCREET, VISIT_IF_ILL, *shipped().all()])
FORM = ONLINE.description["example"]
ACCOUNT = {"name": FORM["full_name"], "is_name_confirmed": True, "documents": [[ID_NUMBER, FORM["id_number"]]]}


@pytest.fixture
def call(cases_database):
    def in_transaction(actor, function, *args, account=None, catalogue=CATALOGUE, **named):
        fields = {"actor": actor, "now": NOW, "catalogue": catalogue, "places": PLACES, "account": account}
        with opened(cases_database, **fields) as tx:
            return function(tx, *args, **named)

    return in_transaction


@pytest.fixture
def citizen():
    return Actor(str(uuid.uuid4()), "web", acr=3)


def begin(tx, item, **answers):
    draft = str(uuid.uuid4())
    begin_draft(replace(tx, account=ACCOUNT), draft, item.code, ACCOUNT)
    begun = get_draft(tx, draft)["draft"]
    save_draft(tx, draft, item.code, item.description["example"] | begun["form"] | answers, begun["revision"])
    return draft


def upload(tx, draft, document):
    file = (str(uuid.uuid4()), tx.actor.subject, draft, None, document, "a.pdf", 1, 1, (), "clean")
    attachments.insert(tx.session, tx.ciphers.files, Attachment(*file, None, None, None, "web", tx.now, tx.now))


def count_lacking(tx, number):
    rows = list_work(tx, None, None, 100, None)["items"]
    return next(row["lacking"] for row in rows if row["number"] == number)


def test_a_drafts_page_and_its_list_of_documents_both_waive_the_id_card(call, citizen):
    draft = call(citizen, begin, ONLINE)
    listed = call(citizen, list_documents, {"draft": draft})
    assert (listed["waived"], listed["missing"]) == (["card"], ["deed"])
    assert listed == call(citizen, get_draft, draft)["documents"]


def test_a_certificates_photo_that_was_only_seen_stays_missing_but_need_not_be_seen_again(call, citizen):
    at_counter = replace(citizen, client="hall", channel="hall", act="carol")
    number = call(at_counter, submit_draft, call(citizen, begin, PERMIT), seen=["photo"])["number"]
    assert call(OFFICER, count_lacking, number) == 1
    file = call(OFFICER, get_case_file, number)
    assert (file["documents"]["missing"], file["unseen"]) == (["photo"], [])
    assert call(OFFICER, act_on_case, number, "accept", details={"seen": []})["status"] == "accepted"
    assert call(OFFICER, count_lacking, number) == 1


def test_page_and_acceptance_both_ask_for_a_photo_that_nobody_has_seen(call, citizen):
    at_counter = replace(citizen, client="hall", channel="hall", act="carol")
    number = call(at_counter, submit_draft, call(citizen, begin, PERMIT))["number"]
    assert call(OFFICER, get_case_file, number)["unseen"] == ["photo"]
    with pytest.raises(InvalidInput, match="/seen/photo"):
        call(OFFICER, act_on_case, number, "accept", details={"seen": []})


def test_a_photo_that_was_only_seen_does_not_count_as_having_come(call, citizen):
    at_counter = replace(citizen, client="hall", channel="hall", act="carol")
    number = call(at_counter, submit_draft, call(citizen, begin, PERMIT))["number"]
    call(OFFICER, act_on_case, number, "request_correction", details={"missing": [{"document": "photo"}]})
    call(at_counter, act_on_case, number, "correct", details={"seen": ["photo"]})
    file = call(OFFICER, get_case_file, number)
    assert (file["documents"]["missing"], file["again"][0]["has_come"]) == (["photo"], False)


def book_for_case(call, citizen, item, **answers):
    draft = call(citizen, begin, item, **answers)
    call(citizen, upload, draft, "deed")
    number = call(citizen, submit_draft, draft, account=ACCOUNT)["number"]
    return number, call(citizen, bookings.book, item.code, "a", "2026-03-04T09:00:00+08:00", case=number)


def read_booking(call, citizen, booking):
    """Return the statuses of the documents, which the booking and its mail share."""
    documents = call(citizen, get_booking, booking)["documents"]
    assert call(NOTIFY, get_booking_notices, [booking])[booking]["notice"]["documents"] == documents
    return [document["status"] for document in documents]


def test_the_case_its_booking_and_the_mail_ask_for_the_originals_of_a_visit(call, citizen):
    number, booking = book_for_case(call, citizen, VISIT)
    call(OFFICER, act_on_case, number, "accept")
    assert read_booking(call, citizen, booking) == ["spared", "bring", "if-needed"]
    assert call(citizen, get_case_file, number)["to_bring"] == ["deed"]


def list_statuses(found):
    return [document["status"] for document in found["documents"]]


def test_after_the_visit_no_originals_are_brought(call, citizen):
    number, booking = book_for_case(call, citizen, VISIT)
    for action in ("accept", "finish_step"):
        call(OFFICER, act_on_case, number, action, versions=ANY_VERSION)
    assert read_booking(call, citizen, booking) == ["spared", "provided", "if-needed"]
    call(OFFICER, act_on_case, number, "approve", versions="*")
    assert read_booking(call, citizen, booking) == ["spared", "provided", "if-needed"]


@pytest.mark.parametrize(("is_ill", "status"), [(True, "bring"), (False, "provided")])
def test_originals_are_brought_only_if_the_answers_call_for_the_visit(call, citizen, is_ill, status):
    number, booking = book_for_case(call, citizen, VISIT_IF_ILL, ill=is_ill)
    call(OFFICER, act_on_case, number, "accept")
    assert list_statuses(call(citizen, get_booking, booking)) == ["spared", status, "if-needed"]
    notice = call(NOTIFY, get_booking_notices, [booking])[booking]["notice"]
    assert list_statuses(notice) == ["spared", "if-needed", "if-needed"], "the mail does not reveal the answer"


def test_a_mail_reveals_neither_answers_nor_optional_uploads(call, citizen):
    draft = call(citizen, begin, DISCREET, ill=True)
    for document in ("deed", "plan"):
        call(citizen, upload, draft, document)
    number = call(citizen, submit_draft, draft, account=ACCOUNT)["number"]
    booking = call(citizen, bookings.book, DISCREET.code, "a", "2026-03-04T09:00:00+08:00", case=number)
    assert list_statuses(call(citizen, get_booking, booking)) == ["spared", "bring", "bring"]
    notice = call(NOTIFY, get_booking_notices, [booking])[booking]["notice"]
    assert list_statuses(notice) == ["spared", "if-needed", "if-needed"]


@pytest.mark.parametrize(("item", "status"), [(ONLINE, "provided"), (DISCREET, "bring")], ids=["online", "visit"])
def test_a_booking_follows_its_draft_into_the_case(call, citizen, item, status):
    draft = call(citizen, begin, item, **({"ill": True} if item is DISCREET else {}))
    call(citizen, upload, draft, "deed")
    booking = call(citizen, bookings.book, item.code, "a", "2026-03-04T09:00:00+08:00", draft=draft)
    number = call(citizen, submit_draft, draft, account=ACCOUNT)["number"]
    found = call(citizen, get_booking, booking)
    assert (found["case"], list_statuses(found)) == (number, ["spared", status, "if-needed"])


def test_a_booking_from_the_services_page_is_for_the_case_that_waits_for_a_visit(call, citizen):
    number, first = book_for_case(call, citizen, VISIT)
    call(citizen, bookings.cancel, first)
    booking = call(citizen, bookings.book, VISIT.code, "a", "2026-03-04T09:00:00+08:00")
    assert call(citizen, get_booking, booking)["case"] == number
    assert read_booking(call, citizen, booking) == ["spared", "bring", "if-needed"]
    call(citizen, act_on_case, number, "withdraw")
    assert call(citizen, get_booking, booking)["case"] is None


def test_a_bundle_with_a_visit_in_one_part_asks_for_originals(call, citizen):
    birth = CATALOGUE.get("birth")
    part = CATALOGUE.get(birth.parts[0].item)
    others = [item for item in CATALOGUE.all() if item is not part]
    catalogue = Catalogue([ServiceItem(part.description | {"handling": "visit"}), *others])
    draft = call(citizen, begin, birth)
    for document in call(citizen, get_draft, draft)["documents"]["missing"]:
        call(citizen, upload, draft, document)
    booking = call(citizen, bookings.book, "birth", "a", "2026-03-04T09:00:00+08:00", draft=draft)
    assert "provided" in list_statuses(call(citizen, get_booking, booking))
    assert "provided" not in list_statuses(call(citizen, get_booking, booking, catalogue=catalogue))


def test_a_bundles_booking_lists_documents_without_a_draft(call, citizen):
    booking = call(citizen, bookings.book, "birth", "a", "2026-03-04T09:00:00+08:00")
    assert "bring" in read_booking(call, citizen, booking)


def test_without_a_visit_an_uploaded_document_is_brought_only_if_staff_request_it_again(call, citizen):
    number, booking = book_for_case(call, citizen, ONLINE)
    assert read_booking(call, citizen, booking) == ["spared", "provided", "if-needed"]
    later = NOW.replace(hour=10)
    details = {"missing": [{"document": "deed", "text": "看不清"}]}
    call(OFFICER, lambda tx: act_on_case(replace(tx, now=later), number, "request_correction", details=details))
    assert read_booking(call, citizen, booking) == ["spared", "bring", "if-needed"]


def test_a_page_and_a_list_have_the_same_lines_after_each_step(call, citizen):
    number, _ = book_for_case(call, citizen, ONLINE)

    def read(tx):
        on_page = get_checklist(tx, number)
        in_list = load_for_case(tx, load_case(tx.session, number), is_for_applicant=tx.actor == citizen)
        assert (on_page.lines, on_page.requested) == (in_list.lines, in_list.requested)
        return on_page.requested

    def read_by_both():
        return call(citizen, read), call(OFFICER, read)

    def later(hour, actor, function, *args, **named):
        return call(actor, lambda tx: function(replace(tx, now=NOW.replace(hour=hour)), *args, **named))

    assert read_by_both() == ((), ())
    later(10, OFFICER, act_on_case, number, "request_correction", details={"missing": [{"document": "deed"}]})
    assert read_by_both() == (("deed",), ("deed",))
    file = later(11, citizen, begin_attachment, {"number": number}, "deed", "scan.pdf", 9)["id"]
    outcome = {"media_type": "application/pdf", "sha256": "0" * 64}
    later(11, citizen, receive_part, file, 0, f"{0:012}-{0:016}", 9, True, outcome)
    assert read_by_both() == ((), ("deed",)), "staff do not see what is not sent"
    later(12, citizen, act_on_case, number, "correct")
    assert read_by_both() == ((), ())


@pytest.fixture
def new_way(monkeypatch):
    """Add the recipe's example, for another document."""
    recipe = (ROOT / "docs/develop/recipes/documents.md").read_text()
    names = vars(ways).copy()
    exec(recipe.split("```")[1].removeprefix("python").replace('"lease"', '"deed"'), names)  # noqa: S102
    for module in (ways, checklist, store):
        monkeypatch.setattr(module, "WAYS", (*module.WAYS, names["APPROVED_BEFORE"]))
    monkeypatch.setattr(store, "RECORDS", Prepared("with_new_way", store.select_records("CAST(:numbers AS text[])")))


def test_a_way_that_is_added_by_the_recipe_holds_for_drafts_filings_cases_and_bookings(call, citizen, new_way):
    earlier, booking = book_for_case(call, citizen, ONLINE)
    call(citizen, bookings.cancel, booking)
    draft = call(citizen, begin, ONLINE)
    assert call(citizen, list_documents, {"draft": draft})["missing"] == ["deed"]
    for action in ("accept", "approve"):
        call(OFFICER, act_on_case, earlier, action, versions="*")

    assert call(citizen, get_draft, draft)["waivers"] == {"card": "own-id", "deed": "approved-before"}
    filed = call(citizen, lambda tx: submit_draft(replace(tx, now=NOW.replace(hour=10)), draft), account=ACCOUNT)
    number = filed["number"]
    assert call(OFFICER, get_case_file, number)["documents"]["waived"] == ["card", "deed"]
    booking = call(citizen, bookings.book, ONLINE.code, "a", "2026-03-04T09:00:00+08:00", case=number)
    assert read_booking(call, citizen, booking) == ["spared", "spared", "if-needed"]
    assert call(OFFICER, act_on_case, number, "accept", details={"seen": []})["status"] == "accepted"
