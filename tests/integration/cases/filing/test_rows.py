"""Rows from the draft to the correction and the renewal, over a real PostgreSQL."""

import json
import logging
import random
import uuid
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from gateway.api.item_schemas import Granted, ItemDocument
from onehall.contracts.actors import Actor
from onehall.contracts.errors import CorrectionAlreadyRequested, InvalidInput, NotFound
from services.cases import personal_data_export
from services.cases.casework import case_actions, case_file
from services.cases.casework.progress.standing import list_standing
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core import store
from services.cases.documents.attachments.begin_upload import begin_attachment
from services.cases.documents.attachments.commands import receive_part
from services.cases.documents.attachments.queries import get_attachment
from services.cases.documents.results.queries import get_result
from services.cases.filing.drafts.commands import save_draft
from services.cases.filing.drafts.queries import get_draft, list_documents, list_drafts
from services.cases.filing.drafts.renewal import renew_certificate
from services.cases.lists.partner_case_status import list_missing
from tests.support.cases.company_item import HOLDER_NUMBERS, company_answers, company_item
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import SHIPPED, opened

ITEM = company_item(counts_once=[{"answers": ["holders.name", "holders.capital"]}])
ITEM["result"] |= {"valid_months": 12}
CATALOGUE = Catalogue([*SHIPPED.all(), ServiceItem(ITEM)])
OFFICER = Actor(subject="dan", client="web", roles=("officer", "clerk"), department=ITEM["department"])
NOTIFY = Actor(subject="notify", client="notify", scopes=("contacts",))
LI, WANG = company_answers()["holders"]


class Founder:
    """An applicant with one draft, which becomes one case."""

    def __init__(self, database, **answers):
        self.database, self.now = database, datetime(2026, 3, 2, 2, tzinfo=UTC)
        self.actor = Actor(subject=str(uuid.uuid4()), client="web", acr=3)
        self.draft = self.do(save_draft, str(uuid.uuid4()), "company", company_answers(**answers), 0)["id"]
        self.target, self.number = {"draft": self.draft}, None

    def do(self, function, *args, by=None, **kwargs):
        self.now += timedelta(seconds=1)
        with opened(self.database, actor=by or self.actor, now=self.now, catalogue=CATALOGUE) as tx:
            return function(tx, *args, **kwargs)

    def upload(self, row_id):
        file = self.do(begin_attachment, self.target, f"holder-id--{row_id}", f"{row_id}.pdf", 9)["id"]
        outcome = {"media_type": "application/pdf", "sha256": uuid.uuid4().hex * 2}
        self.do(receive_part, file, 0, f"{0:012d}-{uuid.uuid4().hex[:16]}", 9, True, outcome)

    def files(self):
        asked = self.do(list_documents, self.target)["asked"]
        return {(each["code"], file["name"]) for each in asked for file in each["files"]}

    def file(self):
        for code in self.do(get_draft, self.draft)["documents"]["missing"]:
            self.upload(code.partition("--")[2])
        self.number = self.do(submit_draft, self.draft)["number"]
        self.target = {"number": self.number}
        return self

    def act(self, action, by=OFFICER, **kwargs):
        return self.do(case_actions.act_on_case, self.number, action, by=by, **kwargs)

    def request(self, *missing):
        self.act("request_correction", note="请核对", details={"missing": list(missing)})

    def correct(self, *holders):
        self.act("correct", self.actor, form=company_answers(holders=list(holders)))

    def case(self, by=None):
        return self.do(case_file.get_case, self.number, by=by)

    def select(self, query):
        return self.do(lambda tx: list(tx.session.scalars(text(query), {"number": self.number})))


def rows_in(form):
    return {row["id"]: {name: row[name] for name in LI} for row in form["holders"]}


def errors_of(function, *args):
    with pytest.raises(InvalidInput) as refused:
        function(*args)
    return [(each["pointer"], each["rule"]) for each in refused.value.faults]


class Device:
    """An open form. It sends its edits until it gets a response: one by one, or as the whole array."""

    def __init__(self, name, sends_arrays):
        self.name, self.sends_arrays = name, sends_arrays
        self.read({"revision": 1, "form": company_answers()})

    def read(self, saved):
        self.base, self.rows, self.edits = saved["revision"], rows_in(saved["form"]), {}

    def edit(self, dice, step):
        """Return the next save. Each typed value is the number of its step, so it can be traced."""
        row_id, action = dice.choice(list(self.rows)), dice.choice(["add", "remove", "name", "name", "capital"])
        if action == "add":
            row = self.rows[f"n{step}"] = LI | {"id": f"n{step}", "name": str(step), "capital": str(step)}
            self.edits |= {f"holders-n{step}-{name}": value for name, value in row.items() if name != "id"}
        elif action != "remove":
            self.rows[row_id] = self.rows[row_id] | {action: str(step)}
            self.edits[f"holders-{row_id}-{action}"] = str(step)
        elif row_id != LI["id"]:
            del self.rows[row_id]
            self.edits = {key: value for key, value in self.edits.items() if key.split("-")[1] != row_id}
            self.edits[f"holders-{row_id}"] = None
        changes = {"holders": list(self.rows.values())} if self.sends_arrays else dict(self.edits)
        return changes, self.base, f"{self.name}.{step}", dict(self.edits)


def cells_in(rows):
    return {f"holders-{key}-{name}": row[name] for key, row in rows.items() for name in ("name", "capital")}


@pytest.mark.no_retry
@pytest.mark.parametrize("seed", [0, 1, 2, 3, 23, 283])
def test_two_devices_and_a_correction_lose_no_answer_and_leave_no_file_of_a_removed_row(cases_database, seed):
    dice, founder = random.Random(seed), Founder(cases_database)
    devices = [Device("phone", seed & 1), Device("laptop", seed & 2)]
    rows, removed, sent, accounted = rows_in(company_answers()), set(), [], set()

    def deliver(changes, base, save, edits):
        nonlocal rows
        saved = founder.do(save_draft, founder.draft, None, changes, base, save=save)
        before, rows = rows, rows_in(saved["form"])
        changed = cells_in(rows).items() - cells_in(before).items()
        assert changed <= edits.items(), "a cell changes only to what this sender has typed into it"
        assert all(f"holders-{each}" in edits for each in before.keys() - rows.keys()), "and so does a row go"
        assert removed.isdisjoint(rows)
        assert [each for each in rows if each in before] == [each for each in before if each in rows]
        removed.update(before.keys() - rows.keys())
        accounted.update(cells_in(rows).items(), ((each["field"], each["refused"]) for each in saved["conflicts"]))
        for row_id in rows.keys() - before.keys():
            founder.upload(row_id)
        return saved

    for step in range(100, 130):
        device = dice.choice(devices)
        sent.append(device.edit(dice, step))
        fate = dice.choice(["answered", "answered", "response lost", "delayed"])
        saved = None if fate == "delayed" else deliver(*sent[-1])
        if fate == "answered":
            typed = {each for each in device.edits.items() if each[0].endswith(("name", "capital"))}
            assert typed <= accounted, "each answer was saved, or reported as a conflict"
            refused = {each["field"] for each in saved["conflicts"]}
            assert {f"holders-{each}" for each in rows} & device.edits.keys() <= refused, "and so was each removal"
            device.read(saved)
        if dice.random() < 0.4:
            deliver(*dice.choice(sent))

    assert list(rows_in(founder.file().case()["form"]).items()) == list(rows.items())
    filed = founder.select("SELECT document FROM attachments WHERE number = :number")
    assert sorted(filed) == sorted(f"holder-id--{each}" for each in rows)

    gone = dice.choice(list(rows))
    founder.request({"field": f"holders-{gone}-capital"}, {"document": f"holder-id--{gone}"})
    del rows[gone]
    rows = {"new": WANG | {"id": "new"}} | rows
    founder.upload("new")
    founder.correct(*rows.values())
    assert list(rows_in(founder.case()["form"]).items()) == list(rows.items())
    assert founder.files() == {(f"holder-id--{each}", f"{each}.pdf") for each in rows}


def test_a_requested_cell_has_its_label_everywhere_and_removing_its_row_satisfies_the_request(cases_database):
    founder = Founder(cases_database).file()
    assert errors_of(founder.request, {"field": "holders-zz-capital"}) == [("/missing/0/field", "enum")]
    founder.request({"field": "holders-p1-capital"}, {"field": "area"})
    for_partner = founder.do(lambda tx: list_missing(tx, store.load_case(tx.session, founder.number)))
    assert [each["name"]["zh-Hans"] for each in for_partner] == ["股东 2：出资额", "经营面积"]
    notified = founder.do(list_standing, [founder.number], by=NOTIFY)[founder.number]
    assert notified["missing"] == [each["name"] for each in for_partner]
    assert errors_of(founder.correct, LI, WANG | {"capital": None}) == [("/form/holders/1/capital", "required")]
    assert errors_of(founder.correct, LI | {"id": None}) == [("/form/holders/0/id", "required")]
    founder.correct(LI)
    file = founder.do(case_file.get_case_file, founder.number, by=OFFICER)
    assert (file["case"]["form"]["total"], [each["field"] for each in file["again"]]) == ("30", ["area", "holders"])
    assert file["history"][-2]["details"]["labels"]["holders-p1-capital"]["en"] == "Shareholder 2: Capital"


def test_the_submitted_files_of_a_removed_row_are_kept_but_no_longer_served(cases_database):
    founder = Founder(cases_database).file()
    [submitted] = founder.select("SELECT id::text FROM attachments WHERE number = :number AND document LIKE '%p1'")
    founder.request({"field": "holders"})
    founder.upload("p1")
    founder.correct(LI)
    for reader in (founder.actor, OFFICER):
        assert submitted not in str(founder.do(case_file.get_case_file, founder.number, by=reader))
        with pytest.raises(NotFound):
            founder.do(get_attachment, submitted, by=reader)
    founder.request({"field": "holders"})
    assert errors_of(founder.correct, LI, WANG) == [("/documents/holder-id--p1", "document")], "no file is inherited"
    founder.correct(LI)
    kept = "SELECT id::text FROM attachments WHERE number = :number AND document LIKE '%p1' AND status = 'clean'"
    assert founder.select(kept) == [submitted]


def test_after_a_request_for_a_group_staff_may_ask_for_its_cells_but_for_nothing_else(cases_database):
    founder = Founder(cases_database).file()
    founder.request({"field": "holders"})
    founder.correct(WANG, LI)
    with pytest.raises(CorrectionAlreadyRequested):
        founder.request({"field": "area"})
    founder.request({"field": "holders-k3-name"})
    assert founder.case()["status"] == "correction_requested"


def test_duplicates_are_found_row_by_row_whatever_the_ids_and_positions(cases_database):
    row = LI | {"name": uuid.uuid4().hex, "capital": "12.5"}
    first = Founder(cases_database, holders=[row]).file()
    second = Founder(cases_database, holders=[row | {"capital": "125"}, row | {"id": "b"}]).file()
    [found] = second.case(OFFICER)["repeats"]
    assert (found["number"], found["answers"]) == (first.number, ["holders-b-name", "holders-b-capital"])


def test_a_renewal_copies_rows_with_their_files_and_the_export_has_both_forms(cases_database):
    founder = Founder(cases_database).file()
    founder.act("accept")
    founder.do(act_as_staff, founder.number, "approve", by=OFFICER, details={"granted": {"months": 1}}, versions="*")
    founder.now += timedelta(days=350)
    renewal = founder.do(renew_certificate, f"{founder.number}-1", None)
    draft = founder.do(get_draft, renewal["draft"])["draft"]
    assert (draft["form"], draft["sources"]["holders-p1-name"]) == (founder.case()["form"], "case")
    assert sorted(each["document"] for each in renewal["files"]) == ["holder-id--k3", "holder-id--p1"]
    assert founder.do(personal_data_export.list_own_drafts)[0]["form"] == company_answers()
    assert founder.do(personal_data_export.list_own_cases, None, None)["items"][0]["form"] == draft["form"]


def test_the_id_numbers_of_rows_are_in_the_form_and_in_no_other_view_event_error_or_log(cases_database, caplog):
    caplog.set_level(logging.DEBUG)
    founder = Founder(cases_database, holders=[LI, WANG, LI | {"id": "twin", "name": "李二"}])
    shown = [founder.do(list_drafts)]
    founder.file().request({"field": "holders-p1-number"})
    shown += [founder.do(list_standing, [founder.number], by=NOTIFY), founder.case(OFFICER) | {"form": None}]
    with pytest.raises(InvalidInput) as refused:
        founder.correct(LI, LI, WANG | {"type": "firm"})
    founder.correct(LI, WANG)
    shown += [
        refused.value.faults,
        founder.act("accept"),
        founder.do(
            act_as_staff, founder.number, "approve", by=OFFICER, details={"granted": {"months": 1}}, versions="*"
        ),
    ]
    shown += [founder.do(case_file.get_history, founder.number), founder.do(get_result, founder.number, None)]
    events = founder.select("SELECT body FROM outbox WHERE strpos(body, :number) > 0")
    assert len(events) >= 5
    everything = json.dumps([shown, events, [vars(each) for each in caplog.records]], default=str)
    for number in HOLDER_NUMBERS:
        assert number in str(founder.case()["form"])
        assert number not in everything


def test_the_api_describes_every_key_of_documents_and_of_granted():
    for model, each in [(Granted, ITEM["result"]["granted"]), *((ItemDocument, each) for each in ITEM["documents"])]:
        assert model.model_validate(each).model_dump(by_alias=True, exclude_unset=True) == each


def test_an_edited_row_without_its_id_is_refused_if_it_would_lose_its_files(cases_database):
    founder = Founder(cases_database)
    founder.upload(LI["id"])

    def send(*rows):
        return founder.do(save_draft, founder.draft, None, {"holders": list(rows)}, None)

    def edit_without_id(row):
        return row | {"id": None, "name": "赵新"}

    with pytest.raises(InvalidInput) as refused:
        send(edit_without_id(LI), WANG)
    assert [(error["pointer"], error["rule"]) for error in refused.value.args[0]] == [
        ("/form/holders/0/id", "required")
    ]
    send(LI, edit_without_id(WANG))
    assert founder.files() == {(f"holder-id--{LI['id']}", f"{LI['id']}.pdf")}
