"""Parts of a joint case may have rows and conditional documents, and their own codes for documents."""

import uuid
from contextlib import nullcontext

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound
from services.cases import personal_data_export
from services.cases.archive.export import export_case
from services.cases.casework.case_file import get_case_file
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.joint_form.documents import own_code
from services.cases.core import store as case_store
from services.cases.documents.attachments.queries import get_attachment
from services.cases.documents.requirements.loaders import load_for_case
from services.cases.documents.requirements.queries import list_documents
from tests.support.cases.bundles import bundle_of, compiled, part_sources
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.joint import OFFICERS, Birth

ITEMS = compiled(part_sources())
JOINT = bundle_of(ITEMS)
KITCHEN, PICTURE = own_code("food", "plan"), own_code("sign", "holder-id") + "--r1"
ALL = ("lease", "plan", "holder-id--r1", KITCHEN, PICTURE)


class Restaurant(Birth):
    catalogue = Catalogue(map(ServiceItem, (JOINT, *ITEMS.values())))

    def submit(self, documents, declarations=(), **answers):
        draft = self.begin("restaurant", **JOINT["example"] | answers)
        files = {code: self.upload({"draft": draft}, code) for code in documents}
        self.number = self.do(submit_draft, draft, declarations=declarations)["number"]
        return files

    def files_of(self, item=None):
        shown = self.do(list_documents, {"number": self.parts()[item]["number"]} if item else {"joint": self.number})
        return {each["code"]: [file["id"] for file in each["files"]] for each in shown["asked"]}

    def lacking(self, item):
        number = self.parts()[item]["number"]
        return self.do(lambda tx: load_for_case(tx, case_store.load_case(tx.session, number))).lacking


@pytest.fixture
def restaurant(cases_database):
    return Restaurant(cases_database, Actor(subject=str(uuid.uuid4()), client="web"))


@pytest.mark.parametrize("cooks", [True, False])
def test_a_filing_needs_the_documents_of_its_answers_and_rows(restaurant, cooks):
    with pytest.raises(InvalidInput) as refused:
        restaurant.submit((), cooks=cooks)
    assert [each["value"] for each in refused.value.faults] == [each for each in ALL if cooks or each != KITCHEN]


def test_each_part_has_its_files_under_its_own_codes(restaurant):
    lease, plan, holder, kitchen, picture = restaurant.submit(ALL).values()
    assert restaurant.files_of("shop") == {"lease": [lease], "plan": [plan], "holder-id--r1": [holder]}
    assert restaurant.files_of("food") == {"contract": [lease], "plan": [kitchen]}
    restaurant.decide("shop")
    assert restaurant.files_of("sign") == {"rent": [lease], "holder-id--r1": [picture]}
    assert restaurant.lacking("food") == restaurant.lacking("sign") == []
    assert restaurant.files_of().keys() == set(ALL)


def test_a_department_cannot_read_another_document_that_has_the_same_code(restaurant):
    files = restaurant.submit(ALL, cooks=False)
    assert restaurant.files_of("food") == {"contract": [files["lease"]]}
    assert restaurant.do(get_attachment, files["lease"], actor=OFFICERS["medical-insurance"])
    assert restaurant.do(get_attachment, files["holder-id--r1"], actor=OFFICERS["civil-affairs"])
    for code, department in (("plan", "medical-insurance"), (PICTURE, "civil-affairs")):
        with pytest.raises(NotFound):
            restaurant.do(get_attachment, files[code], actor=OFFICERS[department])


@pytest.mark.parametrize("is_at_part", [True, False])
def test_a_requested_file_answers_the_request_and_reaches_the_other_parts(restaurant, is_at_part):
    first = restaurant.submit(ALL)["lease"]
    restaurant.act_on_part("food", "request_correction", details={"missing": [{"document": "contract"}]})
    part = restaurant.parts()["food"]["number"]
    second = restaurant.upload(
        *(({"number": part}, "contract") if is_at_part else ({"joint": restaurant.number}, "lease"))
    )
    restaurant.act_on_part(
        "food", "correct", restaurant.citizen, form=restaurant.do(lambda tx: case_store.load_form(tx, part))
    )
    assert set(restaurant.files_of("shop")["lease"]) == {first, second}


def test_one_declaration_counts_in_all_parts(restaurant):
    restaurant.submit(ALL[1:], ["lease"])
    restaurant.decide("shop")
    assert restaurant.lacking("food") == restaurant.lacking("sign") == []
    assert restaurant.do(list_documents, {"joint": restaurant.number})["missing"] == []


def test_a_correction_of_one_part_leaves_the_files_of_the_others(restaurant):
    files = restaurant.submit(ALL)
    restaurant.act_on_part("food", "request_correction")
    restaurant.act_on_part("food", "correct", restaurant.citizen)
    assert restaurant.files_of() == {code: [file] for code, file in files.items()}


def correct_waiting_sign(restaurant):
    restaurant.submit(ALL)
    [filed] = restaurant.do(personal_data_export.list_own_waiting)
    restaurant.whole("correct", "sign", filed["form"] | {"owner": "另一家公司"})
    return filed["form"]


def test_a_part_keeps_the_answers_that_were_changed_while_it_waited(restaurant):
    filed = correct_waiting_sign(restaurant)
    [change] = restaurant.do(personal_data_export.list_own_waiting)[0]["answer_changes"]
    assert (change["before"], change["unrequested"]) == (filed, ["owner"])
    restaurant.decide("shop")
    for item, department, changes in (("sign", "human-resources", [change]), ("shop", "civil-affairs", [])):
        file = restaurant.do(get_case_file, restaurant.parts()[item]["number"], actor=OFFICERS[department])
        assert file["answer_changes"] == changes


def test_a_part_that_is_withdrawn_while_it_waits_keeps_no_answers(restaurant):
    correct_waiting_sign(restaurant)
    kept = "SELECT count(*) FROM case_form_versions, joint_part_history h WHERE h.id = part_entry AND joint = :number"
    assert restaurant.count(kept) == 1
    restaurant.whole("withdraw", "sign")
    assert restaurant.count(kept) == 0


@pytest.fixture
def shared_plan(restaurant):
    """The shop always needs the floor plan, and the food licence needs it only if the restaurant cooks."""
    sources = part_sources()
    sources["shop"]["documents"]["plan"] = "厨房平面图"
    items = compiled(sources)
    restaurant.catalogue = Catalogue(map(ServiceItem, (bundle_of(items), *items.values())))
    return restaurant


@pytest.mark.parametrize(("cooks", "is_requested"), [(False, False), (False, True), (True, False)])
def test_a_part_gets_a_shared_file_only_if_its_answers_or_its_staff_call_for_it(shared_plan, cooks, is_requested):
    restaurant, officer = shared_plan, OFFICERS["medical-insurance"]
    plan = restaurant.submit(("lease", "plan", "holder-id--r1", PICTURE), cooks=cooks)["plan"]
    number = restaurant.parts()["food"]["number"]
    if is_requested:
        restaurant.act_on_part("food", "request_correction", details={"missing": [{"document": "plan"}]})
    is_needed = cooks or is_requested

    assert (plan in repr(restaurant.do(get_case_file, number, actor=officer))) == is_needed
    assert (plan in repr(restaurant.do(list_documents, {"number": number}, actor=officer))) == is_needed
    checklist = restaurant.do(lambda tx: load_for_case(tx, case_store.load_case(tx.session, number)))
    assert ("plan" in [line.code for line in checklist.lines]) == is_needed
    with nullcontext() if is_needed else pytest.raises(NotFound):
        restaurant.do(get_attachment, plan, actor=officer)
    restaurant.whole("withdraw", "food")
    assert (plan in repr(restaurant.do(export_case, number, actor=officer))) == is_needed

    assert restaurant.files_of("shop")["plan"] == restaurant.files_of()["plan"] == [plan]
    assert restaurant.do(get_attachment, plan, actor=OFFICERS["civil-affairs"])
