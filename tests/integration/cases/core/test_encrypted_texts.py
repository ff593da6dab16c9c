"""What people type about a case is encrypted at rest, older texts are converted, and a lost one stops nothing."""
# ruff: noqa: S608 - the names are our own

import json
import random
import string
from dataclasses import replace
from itertools import islice

import pytest
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from bench.support.seed_cases import convert_all
from chassis.crypto.encryption import DataCipher
from chassis.db.key_rotation import reencrypt
from chassis.domain.for_whom import ACCOUNT_REQUEST
from chassis.domain.text_placeholders import UNREADABLE
from cli.upgrade.encrypt_texts import EncryptTexts
from cli.upgrade.encrypting_conversion import ReadBackFailed
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed
from services.cases.casework.progress.standing import list_standing
from services.cases.core.encryption import ciphers_of
from services.cases.core.store import load_history
from services.cases.core.texts import entries, note_index
from services.cases.encrypted_columns import OF_CASES_KEY
from services.cases.lists.queries import list_cases
from tests.support.cases.driver import OFFICER, CaseDriver
from tests.support.cases.joint import REGISTRATION, Birth
from tests.support.cases.plaintext import KEYS, encrypt_plaintext, store_plain_texts
from tests.support.factories.encryption_keys import CIPHERS, KEY

COLLEAGUE = replace(OFFICER, subject="texts-colleague")
NOTIFY = Actor("notify", "notify", scopes=("contacts",))
NEW_KEY = "B" * 43


class Office(CaseDriver):
    item = "elderly-card"
    versions = "*"
    note = None
    ciphers = CIPHERS

    def __init__(self, database):
        super().__init__(database)
        self.number = self.file()
        self.typed = []

    def context(self, at):
        return super().context(at) | {"ciphers": self.ciphers}

    def word(self):
        self.typed.append("".join(random.choices(string.ascii_lowercase, k=16)))
        return self.typed[-1]

    def work(self, entrypoint, *arguments, actor=OFFICER):
        return self.call(entrypoint, self.number, *arguments, actor=actor)

    def add_note(self):
        self.work("add_note", f"行动不便 {self.word()}")
        return self.typed[-1]

    def type_everywhere(self):
        """Go through a case with each kind of text, and pause wherever one of them waits for somebody."""
        self.add_note()
        self.act("request_correction", note=self.word(), missing=[{"text": self.word()}])
        yield
        self.act("correct", self.citizen, note=self.word())
        self.act("accept")
        self.work("ask_applicant", self.word())
        self.do(list_cases, None, 1, None, "王芳", actor=COLLEAGUE)
        opinion = self.work("ask_for_opinion", COLLEAGUE.subject, self.word(), "2026-03-03")
        yield
        self.work("answer_question", self.word(), actor=self.citizen)
        self.work("give_opinion", opinion, self.word(), actor=COLLEAGUE)
        visit = {"on": "2026-03-04", "place": self.word(), "who": self.word()}
        self.act("suspend", reason="inspection", appointment=visit)
        yield
        self.act("resume")
        self.approve_anyway()
        self.act("deliver", way="post", tracking=self.word())
        request = self.work("ask_second_officer", "revoke", "error", self.word(), "*")["id"]
        yield
        self.work("confirm_for_colleague", request, actor=COLLEAGUE)

    def convert(self):
        encrypt_plaintext(self.database)

    def count_plain(self):
        return self.do(lambda tx: EncryptTexts(self.database, KEYS).count_remaining(tx.session, ""))

    def list_in_dump(self):
        tables = self.sql("SELECT tablename FROM pg_tables WHERE schemaname = current_schema()")
        rows = " UNION ALL ".join(f"SELECT CAST(saved AS text) AS line FROM {table} AS saved" for table in tables)
        dump = "".join(self.sql(f"SELECT line FROM ({rows}) AS dump WHERE strpos(line, :n) > 0", n=self.number))
        return [word for word in self.typed if word in dump or word.encode().hex() in dump]

    def finds(self, word):
        found = self.do(list_cases, None, None, {"q": word}, actor=OFFICER)["items"]
        return [case["number"] for case in found] == [self.number]


@pytest.fixture
def office(cases_database):
    office = Office(cases_database)
    office.convert()
    return office


def test_no_typed_text_is_in_a_dump_and_all_are_on_the_page_and_in_the_case_file(office):
    for _ in office.type_everywhere():
        page = str(office.read_case())
        assert [word for word in office.typed if word not in page] == []
    assert (office.list_in_dump(), office.count_plain()) == ([], 0)
    export = str(office.work("export_case", True))
    assert [word for word in office.typed if word not in export] == []
    assert "key-lost" not in export


def test_the_applicants_data_export_has_the_texts_of_the_history(office):
    office.act("request_correction", note=office.word(), missing=[{"text": office.word()}])
    export = str(office.call("list_own_cases", None, None, actor=office.citizen))
    assert [word for word in office.typed if word not in export] == []


def test_a_conversion_that_is_interrupted_in_every_batch_changes_no_text(office, monkeypatch):
    monkeypatch.setattr("cli.upgrade.encrypting_conversion.BATCH_SIZE", 3)
    list(office.type_everywhere())
    shown = office.read_case(), office.work("export_case", True)
    store_plain_texts(office.database, office.number)
    assert office.list_in_dump() == office.typed
    conversion, cursor = EncryptTexts(office.database, KEYS), ""
    while left := office.count_plain():
        with pytest.raises(InterruptedError), office.transaction() as tx:  # noqa: PT012
            conversion.convert_batch(tx.session, cursor)
            raise InterruptedError
        with office.transaction() as tx:
            assert conversion.count_remaining(tx.session, cursor) == left
            cursor = conversion.convert_batch(tx.session, cursor).cursor
    assert (office.read_case(), office.work("export_case", True)) == shown
    assert office.finds(office.typed[0])
    assert office.list_in_dump() == []


@pytest.mark.parametrize("entrypoint", ["add_note", "ask_applicant"])
def test_a_text_that_reads_back_differently_stays_plain(office, monkeypatch, entrypoint):
    office.work(entrypoint, office.word())
    store_plain_texts(office.database, office.number)
    encrypt = DataCipher.encrypt
    with monkeypatch.context() as patch:
        patch.setattr(DataCipher, "encrypt", lambda cipher, plain, key: encrypt(cipher, plain.upper(), key))
        with pytest.raises(ReadBackFailed):
            convert_all(EncryptTexts(office.database, KEYS))
    assert office.list_in_dump() == office.typed
    office.convert()


@pytest.mark.parametrize(
    "damage",
    [
        "DELETE FROM case_texts",
        "UPDATE case_texts SET content = (SELECT content FROM case_texts WHERE number <> :n AND content <> '' LIMIT 1)",
    ],
)
def test_unreadable_texts_are_shown_as_such_and_stop_nothing(office, damage):
    Office(office.database).add_note()
    try:
        for _ in islice(office.type_everywhere(), 4):
            office.sql(f"{damage} WHERE number = :n", n=office.number)
            assert UNREADABLE in str(office.read_case(office.citizen))
            assert "[encrypted]" not in str(office.read_case())
            assert UNREADABLE not in str(office.do(list_standing, [office.number], actor=NOTIFY))
        request = office.read_case(COLLEAGUE)["second_officer"]["request"]
        with pytest.raises(ActionNotAllowed):
            office.work("confirm_for_colleague", request["id"], actor=COLLEAGUE)
        assert not request["may_confirm"], "a revocation needs its reason"
        request = office.work("ask_second_officer", "revoke", "error", "证号有误", "*")
        office.work("confirm_for_colleague", request["id"], actor=COLLEAGUE)
        export = office.work("export_case", True)
    finally:
        office.sql("DELETE FROM case_texts WHERE number = :n", n=office.number)
    assert sorted(entry["text"] for entry in export["internal"]["entries"]) == [UNREADABLE] * 4 + ["证号有误"]
    assert [gap["kind"] for gap in export["internal"]["gaps"]] == ["key-lost"] * 4
    assert [gap["kind"] for gap in export["record"]["gaps"]].count("key-lost") == 6


def test_notes_are_found_at_each_stage_of_a_key_rotation(office):
    (column,) = (column for column in OF_CASES_KEY if column.name == "case_texts.content")

    def reseal(ciphers):
        reencrypt(office.database, column, ciphers.texts)
        return note_index.rehash(office.database, ciphers)

    behind, ahead = office.given(ciphers=ciphers_of(KEY, NEW_KEY)), office.given(ciphers=ciphers_of(NEW_KEY, KEY))
    after = office.given(ciphers=replace(ciphers_of(NEW_KEY), forms=CIPHERS.forms))
    try:
        words = [replica.add_note() for replica in (office, behind, ahead)]
        assert all(replica.finds(f"行动 {word}") for replica in (behind, ahead) for word in words)
        assert not after.finds(words[1])
        assert reseal(ahead.ciphers) > 0
        assert reseal(ahead.ciphers) == 0
        assert all(after.finds(word) and word in str(after.work("list_notes")) for word in words)
    finally:
        reseal(behind.ciphers)


def test_a_bundle_shows_the_reason_of_its_part(cases_database):
    birth = Birth(cases_database)
    birth.number = birth.file()["number"]
    part = birth.parts()[REGISTRATION]
    officer = replace(OFFICER, department=birth.catalogue.get(REGISTRATION).department)
    birth.act(part["number"], "request_correction", officer, note="出生证明不清晰")
    assert "出生证明不清晰" in str(birth.call("get_joint_case", birth.number))


@pytest.mark.parametrize(
    ("note", "details", "paths"),
    [
        ("", None, []),
        (None, {"appointment": "2026-03-04", "missing": [{"text": ACCOUNT_REQUEST}, {"text": None}]}, []),
        (None, {"missing": None, "tracking": ""}, []),
        (None, {"missing": [{"field": "a"}, {"document": "b", "text": '"\\\n𠮷'}]}, ["missing/1/text"]),
        (None, {"appointment": {"on": "2026-03-04", "place": "家"}}, ["appointment/place"]),
        (None, {"appointment": {"who": "李敏"}}, ["appointment/who"]),
        (None, {"tracking": "EMS1"}, ["tracking"]),
        (None, {"former_step": "上门核实"}, ["former_step"]),
        ("原因", {}, ["note"]),
    ],
)
def test_the_database_and_the_service_agree_on_what_is_typed(cases_database, note, details, paths):
    statement = text(
        "SELECT mask_text(:note), mask_details(:details), has_plain_text(:note, :details),"
        " has_plain_text(mask_text(:note), mask_details(:details))"
    )
    with cases_database.transaction() as session:
        row = session.execute(statement, {"note": note, "details": None if details is None else json.dumps(details)})
        assert row.one() == (*entries.mask(note, details), bool(paths), False)
    assert list(entries.list_texts(note, details)) == paths


@pytest.mark.parametrize(
    ("is_encrypted", "change"),
    [(False, "note = mask_text(note)"), (True, "note = NULL"), (True, "actor = 'x'"), (True, "details = '{}'")],
)
def test_the_history_allows_no_other_change_than_the_conversion(office, is_encrypted, change):
    office.work("ask_applicant", office.word())
    if not is_encrypted:
        store_plain_texts(office.database, office.number)
    with pytest.raises(DBAPIError, match="append-only"):
        office.sql(f"UPDATE case_history SET {change} WHERE number = :n AND note IS NOT NULL", n=office.number)
    office.convert()
    assert office.do(load_history, office.number)[-1].note == office.typed[0]
