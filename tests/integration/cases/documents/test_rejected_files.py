"""A file for whose document staff have asked again counts against no limit, stays visible, and is never printed."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta

import pytest

from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.attachments import domain
from services.cases.lists.my_cases.at_counter import get_counter
from tests.support.cases.attachments import CATALOGUE, ITEM, Hall
from tests.support.cases.driver import OFFICER
from tests.support.factories.id_numbers import new_id_number
from tests.support.factories.sample_files import picture

PHOTO = picture("JPEG", (300, 400))


class Card(Hall):
    """An application for a card that takes one photo, and two sides of an ID card."""

    catalogue = shipped()

    def __init__(self, database):
        super().__init__(database)
        self.number = self.file()

    def add(self, document):
        self.now += timedelta(minutes=1)
        return self.upload({"number": self.number}, document, name="a.jpg", media_type="image/jpeg")

    def reject(self, *documents):
        self.now += timedelta(minutes=1)
        missing = [{"document": document, "reason": "unreadable"} for document in documents]
        self.act(self.number, "request_correction", missing=missing)
        self.now += timedelta(minutes=1)

    def correct(self, **details):
        self.act(self.number, "correct", self.citizen, **details)

    def list_for_officer(self, document):
        asked = self.listed({"number": self.number}, OFFICER)["asked"]
        files = next(entry["files"] for entry in asked if entry["code"] == document)
        return {file["id"]: file.get("is_rejected", False) for file in files}

    def approve(self):
        self.act(self.number, "accept")
        self.act(self.number, "approve", confirmed=["unverified"], confirmed_reason="已当面核对原件。")
        return self.call("get_result", self.number, None)


@pytest.fixture
def card(cases_database):
    return Card(cases_database)


def test_each_round_has_the_documents_whole_limit(card):
    first = card.add("photo")
    card.reject("photo")
    second = card.add("photo")
    with pytest.raises(InvalidInput) as refused:
        card.add("photo")
    assert [(fault["rule"], fault["value"]) for fault in refused.value.faults] == [("file.count", 1)]
    card.correct()
    card.reject("photo")
    third = card.add("photo")
    card.correct()
    assert card.list_for_officer("photo") == {first: True, second: True, third: False}
    assert card.approve()["photo"] == third


@pytest.mark.parametrize(("has_scan", "next_step"), [(True, "correct"), (False, "take")])
def test_the_counter_reads_what_was_wrong_and_replaces_a_scan(card, has_scan, next_step):
    if has_scan:
        card.add("identity")
    missing = [{"document": "identity", "reason": "expired", "text": "The back, too."}]
    card.act(card.number, "request_correction", missing=missing, note="Bring the new card.")
    visit = replace(card.citizen, act="carol", client="hall", channel="hall")
    [entry] = card.do(get_counter, actor=visit)
    assert (entry["next"], entry["note"]) == (next_step, "Bring the new card.")
    assert [(paper["reason"], paper["text"]) for paper in entry["papers"]] == [("expired", "The back, too.")]


def test_a_request_frees_only_the_documents_that_it_names(card):
    card.add("photo")
    card.reject("identity")
    with pytest.raises(InvalidInput):
        card.add("photo")


def test_a_rejected_file_stays_in_the_case(card):
    rejected = card.send(PHOTO, f"cases/{card.number}", "old.jpg", "photo").json()["id"]
    card.reject("photo")
    with pytest.raises(ActionNotAllowed):
        card.call("delete_attachment", rejected)
    assert card.call("get_attachment", rejected, actor=OFFICER)["is_rejected"]


def test_the_api_takes_the_new_file_whole_and_in_parts(card):
    card.add("photo")
    card.reject("photo")
    whole = card.send(PHOTO, f"cases/{card.number}", "new.jpg", "photo")
    assert whole.status_code == 201
    card.call("delete_attachment", whole.json()["id"])
    begun = card.create(len(PHOTO), case=card.number, document="photo", filename="new.jpg")
    assert card.patch(begun.headers["location"], 0, PHOTO).status_code == 204


@pytest.mark.parametrize(("limit", "value"), [("MAX_FILES", 2), ("MAX_TOTAL_BYTES", 2000)])
def test_a_full_case_takes_the_answer_to_a_request(card, monkeypatch, limit, value):
    monkeypatch.setattr(domain, limit, value)
    card.add("identity")
    card.add("identity")
    with pytest.raises(InvalidInput):
        card.add("photo")
    card.reject("photo")
    new = card.add("photo")
    card.correct()
    assert card.list_for_officer("photo") == {new: False}


def test_a_card_does_not_fall_back_on_the_rejected_photo(card):
    card.add("photo")
    card.reject("photo")
    damaged = card.add("photo")
    card.correct()
    card.call("save_checked", damaged, {"fault": "broken"}, actor=SYSTEM)
    card.act(card.number, "accept")
    assert "photo" not in card.call("get_result_draft", card.number, actor=OFFICER)
    with pytest.raises(InvalidInput) as refused:
        card.given(supplies=()).act(card.number, "approve")
    assert [fault["rule"] for fault in refused.value.faults] == ["printed"]
    card.call("ask_for_photo", card.number, actor=OFFICER)
    new = card.add("photo")
    assert card.call("get_result_draft", card.number, actor=OFFICER)["photo"] == new


def test_a_joint_case_takes_a_new_file_for_what_one_part_has_rejected(cases_database):
    hall = Card(cases_database)
    joint = hall.file("birth")
    document = hall.listed({"joint": joint})["asked"][0]
    for _ in range(document["most"]):
        hall.upload({"joint": joint}, document["code"])
    for number in hall.sql("SELECT number FROM cases WHERE joint = :joint ORDER BY number", joint=joint):
        if any(entry["files"] for entry in hall.listed({"number": number})["asked"]):
            hall.number = number
    own_code = next(entry["code"] for entry in hall.listed({"number": hall.number})["asked"] if entry["files"])
    department = hall.describe(hall.read_case(hall.number, hall.citizen)["case"]["item"])["department"]
    hall.officer = replace(OFFICER, department=department)
    hall.reject(own_code)
    hall.upload({"joint": joint}, document["code"])
    files = hall.listed({"joint": joint})["asked"][0]["files"]
    assert [file.get("is_rejected", False) for file in files] == [True] * document["most"] + [False]


def build_bundle_of_cards():
    """Return a catalogue whose bundle `cards` has two cards, which share a document for up to ten photos."""
    card = CATALOGUE.get(ITEM).description
    names = {name: name for name in card["form"]["properties"]}
    parts = [{"item": code, "fields": names, "documents": {"photo": "photo"}} for code in (ITEM, "second-card")]
    bundle = CATALOGUE.get("birth").description | {name: card[name] for name in ("form", "layout", "example")}
    added = [card | {"code": "second-card"}, bundle | {"code": "cards", "parts": parts}]
    return Catalogue([*CATALOGUE.all(), *map(ServiceItem, added)])


def test_a_correction_of_another_part_does_not_change_an_issued_card(card):
    card.catalogue = build_bundle_of_cards()
    joint = card.file("cards", id_number=new_id_number(date(1949, 12, 31)))
    approved, corrected = card.sql("SELECT number FROM cases WHERE joint = :joint ORDER BY number", joint=joint)
    card.number = corrected
    seen = card.add("photo")
    card.reject("identity")
    card.add("identity")
    card.add("photo")
    card.act(approved, "accept")
    card.approve_anyway(approved)
    assert card.call("get_result", approved, None)["photo"] == seen
    card.correct()
    assert card.call("get_result", approved, None)["photo"] == seen
