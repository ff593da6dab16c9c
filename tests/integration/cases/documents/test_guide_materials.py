"""The materials of a service guide: blanks and samples of its forms, and the ID card that level 3 replaces."""

from __future__ import annotations

import uuid
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from onehall.contracts.identity_documents import ID_NUMBER as CARD
from services.cases.casework import case_file
from services.cases.catalogue import cache
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_source
from services.cases.core import store
from services.cases.core.for_whom.domain import ForWhom, Relation
from services.cases.core.holdings.subject import Subject
from services.cases.documents.attachments import blank_forms
from services.cases.documents.attachments.commands import forget_attachments, take_unwanted
from services.cases.documents.prefilling.commands import update_identified
from services.cases.documents.prefilling.id_card_waiver import is_identified
from services.cases.documents.requirements.loaders import load_for_case
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts.commands import begin_draft, save_draft
from services.cases.filing.drafts.queries import get_draft
from services.cases.item_editing import commands as item_drafts
from services.cases.item_editing import new_items
from services.cases.item_editing.domain import Draft
from tests.support.cases.driver import Driver
from tests.support.cases.transactions import opened
from tests.support.checks.sql_counter import counting
from tests.support.repository import ROOT

SOURCE = {
    "code": "dog-licence",
    "name": "养犬登记",
    "kind": "licence",
    "department": "civil-affairs",
    "region": "511602",
    "promised_days": 3,
    "statutory_days": 10,
    "documents": {"card": {"name": "身份证"}, "form": {"name": "登记表", "optional": True}},
}
ITEM = ServiceItem(compile_source(SOURCE, online=True)[0] | {"version": 1})
FORM = ITEM.description["example"]
ACCOUNT = {"name": FORM["full_name"], "is_name_confirmed": True, "documents": [[CARD, FORM["id_number"]]]}
EDITOR = Actor("dan", "web", roles=("officer", "editor"), department="civil-affairs")
SLOT = (ITEM.code, "form", "blank")
STORED = {"part": f"{0:012}-{0:016}", "length": 9, "media_type": "application/msword", "sha256": "0" * 64}


@pytest.fixture
def call(cases_database):
    def in_transaction(actor, function, *args, **fields):
        with opened(cases_database, actor=actor, catalogue=Catalogue([ITEM]), **fields) as tx:
            tx.catalogue.blank_forms = cache.load(tx.session).blank_forms
            return function(tx, *args)

    return in_transaction


def citizen(level=3):
    return Actor(str(uuid.uuid4()), "web", acr=level)


def submit(tx, form):
    filing = application_checks.prepare_filing(tx.catalogue, tx.actor, Application(ITEM.code, form, None))
    return store.load_case(tx.session, submission.submit_case(tx, filing, is_whole=True)["number"])


def needed_in_backup(tx):
    statements = tx.session.execute(text((ROOT / "cli/local/named_files.sql").read_text())).scalars().all()
    return [file for each in statements for file, is_needed, _ in tx.session.execute(text(each)) if is_needed]


def test_only_the_newest_blank_is_offered_and_kept(call):
    person, draft, later = citizen(), str(uuid.uuid4()), datetime.now(UTC) + timedelta(days=1)
    call(person, begin_draft, draft, ITEM.code, ACCOUNT)
    old, new, unfinished = (call(EDITOR, blank_forms.begin_blank_form, *SLOT, f"{n}.doc")["id"] for n in range(3))
    for file in (old, new):
        call(EDITOR, blank_forms.attach_blank_form, *SLOT, file, STORED)
    found = call(person, get_draft, draft)
    assert found["item"]["documents"][1]["blank"]["name"] == "1.doc"
    assert not found["draft"]["newer"]

    assert call(SYSTEM, take_unwanted) == []
    assert set(call(SYSTEM, take_unwanted, now=later)) == {old, unfinished}
    call(SYSTEM, forget_attachments, [old, new, unfinished])
    assert call(person, blank_forms.get_blank_form, *SLOT)["id"] == new
    assert call(SYSTEM, needed_in_backup) == [new]

    call(EDITOR, blank_forms.remove_blank_form, *SLOT)
    with pytest.raises(NotFound):
        call(person, blank_forms.get_blank_form, *SLOT)
    assert call(SYSTEM, take_unwanted, now=later) == [new]


def test_forms_and_a_drafts_documents_need_no_statement_for_each_material(cases_database):
    counts = []
    for size in (1, 20):
        source = SOURCE | {"documents": {f"form-{n}": {"name": f"第{n}号登记表"} for n in range(size)}}
        catalogue = Catalogue([ServiceItem(compile_source(source, online=True)[0] | {"version": 1})])
        draft = str(uuid.uuid4())
        with opened(cases_database, actor=citizen(), catalogue=catalogue, account=ACCOUNT) as tx:
            begin_draft(tx, draft, ITEM.code, ACCOUNT)
            get_draft(tx, draft)
            with counting(cases_database) as statements:
                assert len(get_draft(tx, draft)["documents"]["asked"]) == size
                assert len(blank_forms.list_blank_forms(replace(tx, actor=EDITOR), ITEM.code)["documents"]) == size
        counts.append(len(statements))
    assert counts[0] == counts[1] > 0


@pytest.mark.no_retry
@pytest.mark.parametrize("other", [{"roles": ("officer",)}, {"department": "health"}, {"region": "510100"}])
def test_only_the_offices_editors_and_supervisors_change_blanks(call, other):
    for function, *args in (
        (blank_forms.begin_blank_form, "a.doc"),
        (blank_forms.attach_blank_form, str(uuid.uuid4()), STORED),
        (blank_forms.remove_blank_form,),
    ):
        with pytest.raises(NotPermitted):
            call(replace(EDITOR, **other), function, *SLOT, *args)


def test_level_3_needs_no_id_card_until_the_form_names_somebody_else(call):
    person = citizen()
    case = call(person, submit, FORM, account=ACCOUNT)
    documents = call(EDITOR, case_file.get_case_file, case.number)["documents"]
    assert (documents["missing"], documents["waived"]) == ([], ["card"])
    assert call(EDITOR, load_for_case, case).lacking == []
    call(person, update_identified, case, ITEM, FORM | {"full_name": "王小二"}, account=ACCOUNT)
    assert call(EDITOR, case_file.get_case_file, case.number)["documents"]["missing"] == ["card"]


@pytest.mark.parametrize(
    ("level", "differs"),
    [(2, {}), (3, {"name": "王小二"}), (3, {"documents": [[CARD, "1" * 18]]}), (3, {"documents": []})],
)
def test_everybody_else_hands_in_the_id_card(call, level, differs):
    with pytest.raises(InvalidInput, match="/documents/card"):
        call(citizen(level), submit, FORM, account=ACCOUNT | differs)


def test_a_draft_asks_for_the_id_card_when_its_applicant_changes(call):
    person, draft = citizen(), str(uuid.uuid4())
    call(person, begin_draft, draft, ITEM.code, ACCOUNT)
    assert call(person, get_draft, draft)["documents"]["missing"] == []
    call(person, save_draft, draft, None, {"full_name": "王小二"}, None)
    assert call(person, get_draft, draft)["documents"]["missing"] == ["card"]


def test_a_copied_service_keeps_its_blank_when_the_original_removes_it(call, cases_database):
    later = datetime.now(UTC) + timedelta(days=1)
    file = call(EDITOR, blank_forms.begin_blank_form, *SLOT, "form.doc")["id"]
    call(EDITOR, blank_forms.attach_blank_form, *SLOT, file, STORED)
    call(EDITOR, item_drafts.store_revision, Draft(ITEM.code, SOURCE, None, {}), SOURCE)
    code = call(EDITOR, new_items.begin_draft, "养猫登记", "511602", "", ITEM.code)
    call(EDITOR, blank_forms.remove_blank_form, *SLOT)

    published = Catalogue([ServiceItem(ITEM.description | {"code": code})])
    with opened(cases_database, actor=citizen(), catalogue=published) as tx:
        assert blank_forms.get_blank_form(tx, code, "form", "blank")["id"] == file
    assert file not in call(SYSTEM, take_unwanted, now=later)
    assert call(SYSTEM, needed_in_backup) == [file]

    call(EDITOR, item_drafts.discard, code, 1)
    call(SYSTEM, forget_attachments, call(SYSTEM, take_unwanted, now=later))
    assert call(SYSTEM, take_unwanted, now=later) == [file]


@pytest.mark.parametrize(
    ("relation", "answers", "is_waived"),
    [("self", FORM, True), ("self", FORM | {"full_name": "王小二"}, False), ("child", {}, False)],
)
def test_saying_for_whom_can_end_the_waiver_of_the_id_card_but_never_earns_it(
    cases_database, relation, answers, is_waived
):
    subject = Subject(ITEM, answers, ForWhom(Relation(relation)))
    assert Driver(cases_database).given(account=ACCOUNT).do(is_identified, subject) == is_waived
