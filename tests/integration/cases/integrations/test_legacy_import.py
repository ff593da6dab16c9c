"""`onehall case take-over`, the legacy data import: running cases of another system continue here, are imported once,
and their past triggers no notifications."""

from __future__ import annotations

import csv
import io
import secrets
import sys
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest
from PIL import Image
from sqlalchemy import text

import cli.commands.legacy_import
import cli.common.progress
from gateway.files.store import FileStore
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import InvalidInput
from services.cases.casework import case_file
from services.cases.casework.applicant_contact import commands as contact_commands
from services.cases.casework.applicant_contact.queries import list_postal_addresses
from services.cases.casework.progress.standing import list_standing
from services.cases.core import store as cases
from services.cases.core.external_references.store import find_cases
from services.cases.core.handling import assignable_officers, deadline_timers
from services.cases.core.texts import loader as text_loader
from services.cases.documents.attachments import commands as attachments
from services.cases.documents.requirements import outstanding_requests
from services.cases.lists import queries as lists
from tests.support.cases.driver import Driver
from tests.support.cases.erasures import erase, find_key
from tests.support.cases.places import read_places
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import SHIPPED, opened
from tests.support.factories.encryption_keys import CIPHERS, FILE_KEYS, FILES_KEY, KEY
from tests.support.factories.legacy_exports import TABLES, LegacySystem, as_csv, when
from tests.support.identity.oauth_driver import BASE, COOKIE_KEY
from tests.support.servers.command_line import call_command
from tests.support.servers.processes import wait_until

ACCEPT, STEPS, PAUSES, DOCUMENTS, RESULTS = TABLES
OFFICER = Actor("eve", "web", roles=("officer",), department="civil-affairs", scopes=("cases",))


@pytest.fixture
def system():
    """A legacy system whose case numbers are new."""
    return LegacySystem(now=datetime.now(UTC))


@pytest.fixture
def number():
    return f"GA-{secrets.token_hex(8)}"


@pytest.fixture
def run(seeded, cases_database, tmp_path):
    """A function that exports a system and takes over its cases. It returns the exit code, the new numbers by the
    legacy ones, and the report."""
    environment = {
        "ONEHALL_ENVIRONMENT": "local",
        "ONEHALL_BASE_URL": BASE,
        "ONEHALL_IDENTITY_DATABASE_URL": seeded.url,
        "ONEHALL_CASES_DATABASE_URL": cases_database.url,
        "ONEHALL_COOKIE_KEY": COOKIE_KEY,
        "ONEHALL_CASES_KEY": KEY,
        "ONEHALL_FILES_URL": (tmp_path / "store").as_uri(),
        "ONEHALL_FILES_KEY": FILES_KEY,
    }

    def run(system, *options):
        for name, content in system.files("gb18030").items():
            (tmp_path / name).write_bytes(content)
        files = [str(tmp_path / name) for name in system.files()]
        code, listed, output = call_command(environment, "case", "take-over", *files, *options)
        rows = csv.DictReader(io.StringIO(listed.removeprefix("\ufeff")))
        return code, {row["former_number"].strip(): row["number"].strip() for row in rows}, output

    return run


def list_notes(database, *numbers):
    """Return each note with the assignee of its case. All of them must be encrypted."""
    statement = (
        f"SELECT assignee, text, {text_loader.NOTE.select()} FROM cases JOIN case_notes USING (number)"  # noqa: S608
        " WHERE number = ANY (:n) ORDER BY id"
    )
    notes = rows(database, statement, n=list(numbers))
    assert {plain for _, plain, _ in notes} == {text_loader.MARKER}
    return [(assignee, text_loader.read(CIPHERS.texts, stored)) for assignee, _, stored in notes]


def rows(database, statement, **values):
    with database.transaction() as session:
        return session.execute(text(statement), values).all()


def count(database, table):
    return rows(database, f"SELECT count(*) FROM {table}")[0][0]  # noqa: S608 - a name of ours


def test_a_dry_run_reports_what_would_happen_and_changes_nothing(run, system, number, seeded, cases_database):
    system.add(number)
    system.add(f"{number}-2", apply_date="05/03/2026")
    before = count(seeded, "accounts"), count(cases_database, "cases")
    code, listed, output = run(system, "--dry-run")
    assert (code, listed) == (1, {})
    assert f"{ACCEPT}.csv:3: apply_date" in output
    assert "1 cases would be taken over" in output
    assert "1 of residence-permit lack the answer form.current_address" in output
    assert "1 of residence-permit lack the photo" in output
    assert "2 rows of cases were read" in output
    assert "1 rows have faults" in output
    assert (count(seeded, "accounts"), count(cases_database, "cases")) == before


def test_cases_are_imported_once_and_found_by_their_legacy_numbers(run, system, number, cases_database):
    for each in range(3):
        system.add(f"{number}-{each}", days=each * 20)
    code, first, output = run(system)
    assert (code, len(first)) == (0, 3), output
    system.add(f"{number}-3")
    code, second, output = run(system)
    assert code == 0
    assert "1 cases taken over, 3 were here before" in output
    assert {legacy_number: second[legacy_number] for legacy_number in first} == first
    with cases_database.transaction() as session:
        for legacy_number, here in second.items():
            assert find_cases(session, legacy_number.lower()) == [here]


def test_a_legacy_number_that_contains_a_case_number_pattern_is_found(run, system, cases_database):
    number = f"GA{secrets.token_hex(4)}-20261224-{secrets.randbelow(10**10):010}"
    system.add(number)
    listed = run(system)[1]
    with opened(cases_database, actor=OFFICER, places=read_places()) as tx:
        found = lists.list_cases(tx, None, None, {"q": number})["items"]
    assert [each["number"] for each in found] == [listed[number]]


def test_a_file_that_was_corrected_in_a_spreadsheet_names_the_same_cases(run, system, number):
    """Excel leaves out the seconds when it saves a text again."""
    system.add(number, apply_date=when(system.now - timedelta(days=4, seconds=1)))
    first = run(system)[1]
    (row,) = system.tables[ACCEPT]
    row["apply_date"] = row["apply_date"][:-3]
    code, second, output = run(system)
    assert (code, second) == (0, first), output


def test_an_interrupted_import_resumes(run, system, number, monkeypatch):
    for each in range(3):
        system.add(f"{number}-{each}")
    save, saved = cli.commands.legacy_import.commands.take_over, []

    def save_one(tx, *arguments):
        if saved:
            raise KeyboardInterrupt
        saved.append(1)
        return save(tx, *arguments)

    monkeypatch.setattr(cli.commands.legacy_import, "AT_ONCE", 1)
    monkeypatch.setattr(cli.commands.legacy_import.commands, "take_over", save_one)
    code, first, _ = run(system)
    assert (code, len(first)) == (2, 1)
    monkeypatch.setattr(cli.commands.legacy_import.commands, "take_over", save)
    code, second, _ = run(system)
    assert (code, len(second)) == (0, 3)
    assert second.items() >= first.items()


def test_past_deadline_stages_emit_no_events_and_later_ones_do(run, system, number, seeded, cases_database):
    accounts = count(seeded, "outbox")
    # nine days of ten have passed, so one stage was reached, and the others are still to come
    system.add(number, days=9)
    here = run(system)[1][number]
    events = rows(cases_database, "SELECT sequence, body::json ->> 'type' FROM outbox WHERE subject = :s", s=here)
    assert [tuple(event) for event in events] == [(1, "work.taken-over")]
    assert count(seeded, "outbox") == accounts
    ((due,),) = rows(cases_database, "SELECT due_at FROM schedule WHERE name = 'case-clock' AND key = :key", key=here)
    assert due > datetime.now(UTC)
    with opened(cases_database, now=datetime.now(UTC) + timedelta(days=60), places=read_places()) as tx:
        deadline_timers.pass_time(tx, deadline_timers.Due(here, due, {}))
        event_types = rows_in(
            tx.session, "SELECT body::json ->> 'type' FROM outbox WHERE subject = :s ORDER BY sequence", here
        )
    assert event_types[1] == "case.overdue"
    assert "case.due-soon" not in event_types
    assert "case.escalated" in event_types


def rows_in(session, statement, subject):
    return list(session.execute(text(statement), {"s": subject}).scalars())


def test_a_late_case_does_not_report_old_stages(run, system, number, cases_database):
    system.add(number, days=90)
    here = run(system)[1][number]
    assert rows(cases_database, "SELECT FROM schedule WHERE name = 'case-clock' AND key = :key", key=here) == []


def test_the_history_has_the_original_dates_and_the_legacy_number(run, system, number, cases_database):
    row = system.add(number, days=5)
    system.put(STEPS, {"project_no": number, "process_name": "现场核查", "event_end_time": when(system.now)})
    here = run(system)[1][number]
    with opened(cases_database, actor=OFFICER, places=read_places()) as tx:
        file = case_file.get_case_file(tx, here)
    history = file["history"]
    assert [(entry["sequence"], entry["event"]) for entry in history] == [
        *((-2, "case.submitted"), (-1, "case.accepted"), (0, "case.step-finished"), (1, "work.taken-over")),
    ]
    filed = datetime.strptime(row["apply_date"], "%Y-%m-%d %H:%M:%S")  # noqa: DTZ007 - China's time
    assert here.startswith(f"{filed:%Y%m%d}")
    assert history[-1]["details"] == {"former_number": number}
    assert file["case"]["sequence"] == 1
    assert file["unanswered"] == ["registered_address", "current_address", "lived_here_since"]


@pytest.mark.bad_input("an approval while the form lacks an answer that the certificate must show")
def test_a_case_without_needed_answers_is_approved_after_a_correction(run, system, number, cases_database):
    system.add(number)
    here = run(system)[1][number]
    act = partial(act_on, cases_database, here)
    with pytest.raises(InvalidInput) as refused:
        act(OFFICER, "approve")
    assert {"/form/current_address", "/form/lived_here_since"} < {error["pointer"] for error in refused.value.faults}
    act(OFFICER, "request_correction", missing=[{"field": "current_address"}])
    with opened(cases_database, actor=OFFICER, places=read_places()) as tx:
        case = case_file.get_case(tx, here)
    applicant = Actor(case["applicant"], "web", acr=2)
    with pytest.raises(InvalidInput) as refused:
        act(applicant, "correct")
    assert {"/form/registered_address", "/form/current_address"} < {error["pointer"] for error in refused.value.faults}
    example = SHIPPED.get("residence-permit").description["example"]
    act(applicant, "correct", form=example | case["form"])
    act(OFFICER, "approve")


SENDER = Actor("notify", "notify", scopes=("contacts",))


def as_one_list(system):
    """Let the system export a single list, with all columns that its rows have."""
    listed = system.tables[ACCEPT]
    columns = list(dict.fromkeys(name for row in listed for name in row))
    system.files = lambda encoding="utf-8": {"list.csv": as_csv(columns, listed).encode(encoding)}
    return system


def test_imported_phone_and_postal_address_belong_to_the_case_and_to_no_account(
    run, system, number, seeded, cases_database
):
    # the phone is a relative's, so the form does not get it
    system.add(number, state="accepted", contact_name="欧阳明", contact_mobile="138 0000 0123")
    system.add(f"{number}-2", state="accepted", contact_mobile="无", address="/")
    listed = run(as_one_list(system))[1]

    def read(here):
        with opened(cases_database, actor=SENDER, places=read_places()) as tx:
            printer = {"subject": OFFICER.subject, "department": OFFICER.department}
            return list_standing(tx, [here])[here]["phone"], list_postal_addresses(tx, [here], printer).get(here)

    assert read(listed[number]) == ("+8613800000123", "广安区思源大道2号")
    assert read(listed[f"{number}-2"]) == ("", None)
    ((account,),) = rows(cases_database, "SELECT applicant FROM cases WHERE number = :n", n=listed[number])
    assert rows(seeded, "SELECT FROM identifiers WHERE subject = :s AND kind = 'phone'", s=account) == []
    access_query = "SELECT FROM outbox WHERE body LIKE :account AND body LIKE '%\"eve\"%'"
    assert rows(cases_database, access_query, account=f"%{account}%"), "the access log names who prints the letter"
    system.tables[ACCEPT][0]["contact_mobile"] = "13800000456"
    run(system)
    assert read(listed[number])[0] == "+8613800000456"


def test_a_column_or_the_officer_names_what_is_missing_and_no_such_case_lapses(run, system, number, cases_database):
    system.add(number, state="correcting", missing="租房合同")
    system.add(f"{number}-2", state="correcting", missing="/")
    system.add(f"{number}-3", state="correcting")
    listed = run(as_one_list(system))[1]
    named, unnamed = listed[number], listed[f"{number}-2"]

    def read(here):
        with opened(cases_database, actor=OFFICER, places=read_places()) as tx:
            file = case_file.get_case_file(tx, here)
        request = [each for each in file["history"] if each["event"] == "case.correction-requested"][-1]
        return file["call"]["reach"], [each["text"] for each in request["details"]["missing"] if "text" in each]

    with opened(cases_database, now=datetime.now(UTC) + timedelta(days=60), places=read_places()) as tx:
        # a reminder that names nothing is no request
        contact_commands.record_delivery(tx, unnamed, is_reached=True)
        for here in (named, unnamed):
            assert deadline_timers.pass_time(tx, deadline_timers.Due(here, tx.now, {})).status == "correction_requested"
    assert (read(named), read(unnamed)) == (("unreached", ["租房合同"]), ("unnamed", []))
    with opened(cases_database, actor=OFFICER, places=read_places()) as tx:
        with pytest.raises(InvalidInput):
            contact_commands.name_missing(tx, unnamed, " \n ")
        contact_commands.name_missing(tx, unnamed, "居住证明\n\n照片")
        again = outstanding_requests.load_requestable(tx, cases.load_case(tx.session, unnamed))
    assert read(unnamed) == ("unreached", ["居住证明", "照片"])
    assert {"居住证明", "照片"} < {each.text for each in again}, "these may be requested again"
    for row in system.tables[ACCEPT]:
        row["missing"] = "户口簿"
    run(system)
    assert read(listed[f"{number}-3"]) == ("unreached", ["户口簿"]), "a corrected list adds it"
    assert read(named) == ("unreached", ["租房合同"]), "what the applicant may have heard stays"


def act_on(database, number, actor, action, *, form=None, **details):
    with opened(database, actor=actor, places=read_places()) as tx:
        act_as_staff(tx, number, action, note="because", form=form, details=details or None, versions="*")


def test_the_same_person_gets_all_cases_in_one_account(run, system, number, cases_database):
    first = system.add(f"{number}-1")
    system.add(f"{number}-2", applyer_page_code=first["applyer_page_code"])
    system.add(f"{number}-3", applyer_page_code=first["applyer_page_code"], applyer_name="张晓兰")
    code, listed, output = run(system)
    owners = rows(
        cases_database, "SELECT applicant FROM cases WHERE number = ANY (:numbers)", numbers=list(listed.values())
    )
    assert len(listed) == 3
    assert (code, len({owner for (owner,) in owners})) == (0, 2), output


@pytest.mark.bad_input("an imported case whose number belongs to another case")
def test_a_number_that_belongs_to_another_case_is_an_error(run, system, number):
    system.add(number, days=3)
    assert run(system)[0] == 0
    other = LegacySystem(now=system.now)
    other.add(number, days=8)
    code, listed, output = run(other)
    assert (code, listed) == (1, {})
    assert "belongs to another case here" in output
    assert f"applied for on {system.tables[ACCEPT][0]['apply_date'][:10]}" in output


def test_duplicates_are_detected_among_imported_cases(run, system, number, cases_database):
    first = system.add(f"{number}-1")
    system.add(f"{number}-2", applyer_page_code=first["applyer_page_code"])
    listed = run(system)[1]
    with opened(cases_database, actor=OFFICER, places=read_places()) as tx:
        repeats = case_file.get_case(tx, listed[f"{number}-1"])["repeats"]
    assert [each["number"] for each in repeats] == [listed[f"{number}-2"]]


@pytest.mark.parametrize("other", [{"applyer_page_code": "11010519491231002X"}, {"applyer_name": "张晓兰"}])
def test_a_known_number_with_another_applicant_is_an_error(run, system, number, other):
    system.add(number)
    assert run(system)[0] == 0
    system.tables[ACCEPT][0] |= other
    code, listed, report = run(system)
    assert (code, listed) == (1, {})
    assert "of a person with another name or ID number" in report


def test_a_case_that_was_stored_without_its_zeros_is_recognised(run, system):
    bare = str(10**11 + secrets.randbelow(10**11))
    system.add(bare)
    (row,) = system.tables[ACCEPT]
    here = run(system)[1][bare]
    row |= {"project_no": f"00{bare}", "apply_date": row["apply_date"][:10]}
    assert run(system)[:2] == (0, {f"00{bare}": here})
    row["applyer_name"] = "张晓兰"
    code, listed, report = run(system)
    assert (code, listed) == (1, {})
    assert f"belongs to another case here, {here}, of a person with another name" in report
    row["apply_date"] = when(system.now - timedelta(days=9))
    assert run(system)[1][f"00{bare}"] != here


def test_assignees_and_remarks_are_imported(run, system, number, cases_database, monkeypatch):
    monkeypatch.setitem(TABLES, ACCEPT, (*TABLES[ACCEPT], "承办人", "备注", "办件状态"))
    with opened(cases_database, actor=OFFICER, now=system.now, places=read_places()) as tx:
        assignable_officers.save_own_name(tx, "李敏")
    system.add(f"{number}-1", 承办人="李　敏", 备注="行动不便", 办件状态="在办")
    system.add(f"{number}-2", 承办人="赵六", 备注="无", 办件状态="在办")
    assert "在办 → accepted, 2" in run(system, "--dry-run")[2]
    code, listed, report = run(system)
    assert code == 0, report
    assert "1 of the assignee 赵六 stay unassigned" in report
    assert list_notes(cases_database, *listed.values()) == [
        *(("eve", "承办人：李敏"), ("eve", "备注：行动不便"), (None, "承办人：赵六")),
    ]


def test_a_repeated_run_adds_assignees_and_remarks_once(run, system, number, cases_database):
    for each in (1, 2, 3):
        system.add(f"{number}-{each}", state="accepted", assignee="赵六", remark="")
    listed = list(run(as_one_list(system))[1].values())
    with opened(cases_database, actor=OFFICER, now=system.now, places=read_places()) as tx:
        assignable_officers.save_own_name(tx, "李敏")
    colleague = Actor("bob", "web", roles=("officer",), department=OFFICER.department, scopes=("cases",))
    act_on(cases_database, listed[1], colleague, "claim")
    for row in system.tables[ACCEPT][:2]:
        row |= {"assignee": "李敏", "remark": "行动不便"}
    assert "1 would get their assignee and 2 a note" in run(system, "--dry-run")[2]
    report = run(system)[2]
    assert "1 got their assignee and 2 a note" in report
    assert "1 of the assignee 赵六 stay unassigned" in report
    assert "got their assignee" not in run(system)[2]
    notes = ("承办人：赵六", "承办人：李敏", "备注：行动不便")
    assert list_notes(cases_database, listed[0]) == [("eve", each) for each in notes]
    assert list_notes(cases_database, listed[1]) == [("bob", each) for each in notes]


def test_files_come_with_their_cases_once_and_wait_for_the_check(run, system, number, cases_database, tmp_path):
    folder = tmp_path / "scans"
    folder.mkdir()
    for each in (1, 2):
        system.add(f"{number}-{each}")
    Image.new("RGB", (400, 500)).save(folder / f"{number}-1.jpg")
    (folder / f"{number}-2.jpg").write_text("no picture")
    (folder / "unknown.jpg").touch()
    report = run(system, "--dry-run", "--files", str(folder))[2]
    assert "Files: 1 would be imported, 1 have faults, 1 skipped" in report
    assert "1 of residence-permit lack the photo" in report
    code, listed, report = run(system, "--files", str(folder))
    assert (code, len(listed)) == (1, 2)
    assert f"{number}-2.jpg: the file is refused" in report
    Image.new("RGB", (400, 500)).save(folder / f"{number}-2.jpg")
    code, _, report = run(system, "--files", str(folder))
    assert code == 0
    assert "Files: 1 were here before, 1 imported, 1 skipped" in report
    with opened(cases_database, actor=SYSTEM, now=system.now) as tx:
        first, second = attachments.take_unchecked(tx)
        attachments.save_checked(tx, second["id"], {"fault": "virus"})
    assert (first["document"], first["status"], first["is_printed"]) == ("photo", "received", True)
    stored = b"".join(FileStore((tmp_path / "store").as_uri(), keys=FILE_KEYS).chunks(first["id"], first["parts"]))
    assert stored == (folder / first["name"]).read_bytes()
    assert "has refused the file (virus)" in run(system, "--files", str(folder))[2]


def test_a_repeated_run_brings_back_nothing_that_was_erased(run, system, number, cases_database, tmp_path):
    folder = tmp_path / "scans"
    folder.mkdir()
    system.add(number, state="accepted", remark="行动不便")
    Image.new("RGB", (400, 500)).save(folder / f"{number}.jpg")
    (case,) = run(as_one_list(system), "--files", str(folder))[1].values()
    driver = Driver(cases_database).given(officer=OFFICER, now=system.now)
    (file,) = driver.sql("SELECT CAST(id AS text) FROM attachments WHERE number = :number", number=case)
    driver.do(attachments.save_checked, file, {"media_type": "image/jpeg", "sha256": "0" * 64}, actor=SYSTEM)
    erase(driver, case, f"file.{file}")
    erase(driver, case, find_key(driver, case, "备注：行动不便"))
    report = run(system, "--files", str(folder))[2]
    assert "Files: 1 were here before" in report
    assert f"{case} gets no note, because staff have erased" in report
    assert "行动不便" not in str(driver.read_case(case)["notes"])


def test_a_long_run_shows_its_progress_also_in_a_log(run, system, number, monkeypatch):
    system.add(number)
    prepare = cli.commands.legacy_import.commands.prepare

    def slowly(*arguments):
        wait_until("progress is shown", lambda: b"0 of 1 running cases done" in sys.stderr.buffer.getvalue())
        return prepare(*arguments)

    monkeypatch.setattr(cli.common.progress, "INTERVAL", 0.01)
    monkeypatch.setattr(cli.commands.legacy_import.commands, "prepare", slowly)
    assert run(system)[0] == 0


@pytest.mark.parametrize("limit", ["export_reader.MAX_ROWS", "table_reader.MAX_BYTES"])
def test_files_beyond_a_limit_are_refused(run, system, number, monkeypatch, limit):
    system.add(number)
    monkeypatch.setattr(f"cli.commands.legacy_import.{limit}", 0)
    code, listed, report = run(system)
    assert (code, listed) == (2, {})
    assert "Export the tables in parts" in report
