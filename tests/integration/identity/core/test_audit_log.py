"""The audit log (access log) has one entry for each access to a person's data. The database refuses to change the log,
and the hash chain detects tampering."""

import uuid
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text
from sqlalchemy.exc import IntegrityError

from onehall.contracts import access
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import InvalidInput, NotPermitted
from onehall.contracts.events import DataViewed
from services.identity.core.audit_log import commands, hash_chain, prune_records, queries, retention, store
from services.identity.core.audit_log.domain import Cut, DataAccess, Entry, Link, retention_cutoff
from services.identity.core.encryption import Cipher
from services.identity.people.persons import contacts
from tests.support.identity.oauth_driver import COOKIE_KEY

CIPHER = Cipher(COOKIE_KEY, hash_chain.PURPOSE)
OTHER_CIPHER = Cipher(COOKIE_KEY.replace("a", "b"), hash_chain.PURPOSE)
OFFICER = "an-officer"
NUMBER = "202611240000012"
SWAPPED = """
UPDATE access_log SET position = :last + 9 WHERE position = :last - 3;
UPDATE access_log SET position = :last - 3 WHERE position = :last - 2;
UPDATE access_log SET position = :last - 2 WHERE position = :last + 9
"""
ADDED = """
INSERT INTO access_log SELECT gen_random_uuid(), at, account, viewer, client, role, department, channel, what, number,
    purpose, :last + 1, hash FROM access_log WHERE position = :last
"""


def access_to(account, **changes):
    data_access = DataAccess(
        account, OFFICER, "web", "officer", "civil-affairs", "web", access.CASE, NUMBER, access.HANDLING
    )
    return replace(data_access, **changes)


@pytest.fixture
def account(driver):
    return driver.register().subject


@pytest.fixture
def entries(driver, account):
    def list_entries(actor=None, subject=None, **more):
        params = {"number": None, "cursor": None, "limit": None} | more
        with driver.database.transaction() as session:
            citizen = Actor(account, "web")
            return queries.list_entries(driver.tx(session, actor or citizen), subject, **params)

    return list_entries


class SingleTransaction:
    """Takes the place of the database, but does everything within one transaction. That is rolled back, so no other
    test sees the damaged log."""

    def __init__(self, session):
        self.session = session

    @contextmanager
    def transaction(self):
        with self.session.begin_nested():
            yield self.session


@pytest.fixture
def chain(driver, account):
    """A transaction in which the access log has five more hash-chained entries. The triggers that protect the log are
    switched off, so that a test can damage it."""
    with driver.database.transaction() as session:
        for minute in range(5):
            entry = Entry(str(uuid.uuid4()), driver.now + timedelta(minutes=minute), access_to(account))
            store.append(session, [entry])
        hash_chain.chain_new_entries(SingleTransaction(session), CIPHER)
        session.execute(text("ALTER TABLE access_log DISABLE TRIGGER USER"))
        session.execute(text("ALTER TABLE access_log_head DISABLE TRIGGER USER"))
        yield session
        session.rollback()


def verify(session, known=None, cipher=CIPHER):
    return hash_chain.verify(SingleTransaction(session), cipher, known)


def last_position(session):
    return session.execute(text("SELECT max(position) FROM access_log")).scalar_one()


# Which accesses get an entry


def test_an_access_event_of_another_service_is_recorded_idempotently(driver, account, entries):
    viewed = DataViewed(
        str(uuid.uuid4()), account, OFFICER, "web", "officer", "civil-affairs", access.CASE, NUMBER, access.HANDLING
    )
    envelope = Envelope(str(uuid.uuid4()), 1, driver.now, "web", "officer", viewed)
    for _ in range(2):
        with driver.database.transaction() as session:
            commands.record_from_event(session, envelope)
    [entry] = entries()["items"]
    expected = {
        "role": "officer",
        "department": "civil-affairs",
        "channel": "web",
        "what": "case",
        "purpose": "handling",
    }
    assert {name: entry[name] for name in expected} == expected
    assert (entry["number"], entry["client"]) == (NUMBER, "政务服务网")
    assert "viewer" not in entry


def test_a_repeated_access_within_ten_minutes_is_deduplicated(driver, account, entries):
    for minutes in (0, 5, 6):
        driver.after(minutes=minutes)
        with driver.database.transaction() as session:
            commands.record_access(driver.tx(session), access_to(account))
    assert len(entries()["items"]) == 2


def test_one_viewers_accesses_to_a_case_and_its_documents_are_grouped(driver, account, entries):
    accesses = [access_to(account), access_to(account, what=access.DOCUMENT), access_to(account, viewer="another")]
    for minutes, data_access in enumerate(accesses):
        with driver.database.transaction() as session:
            commands.record_access(driver.tx(session, now=driver.now + timedelta(minutes=minutes)), data_access)
    another, document, case = entries()["items"]
    assert (another["same_look"], document["same_look"], case["same_look"]) == (None, None, document["id"])


def test_another_viewer_or_resource_is_a_separate_entry(driver, account, entries):
    accesses = [access_to(account), access_to(account, viewer="another"), access_to(account, what=access.HISTORY)]
    with driver.database.transaction() as session:
        commands.record_accesses(driver.tx(session), accesses)
    assert len(entries()["items"]) == 3


def test_a_rolled_back_access_leaves_no_entry_and_can_be_recorded_again(driver, account, entries):
    def fail() -> None:
        with driver.database.transaction() as session:
            commands.record_access(driver.tx(session), access_to(account))
            raise LookupError

    with pytest.raises(LookupError):
        fail()
    assert entries()["items"] == []
    with driver.database.transaction() as session:
        commands.record_access(driver.tx(session), access_to(account))
    assert len(entries()["items"]) == 1


def test_contact_lookups_for_delivery_are_one_entry_a_day(driver, account, entries):
    notify = Actor("notify", "notify", scopes=("contacts",))
    for hours in (0, 1, 24):
        driver.after(hours=hours)
        with driver.database.transaction() as session:
            contacts.get_contacts(driver.tx(session, notify), [account, "unknown"])
    assert [(entry["role"], entry["what"], entry["purpose"]) for entry in entries()["items"]] == [
        ("program", "contact", "delivery")
    ] * 2


def test_profile_reads_are_logged_for_third_party_clients_only(signed_in):
    for client in ("rp-test", "web", "rp-test"):
        assert signed_in.userinfo(signed_in.tokens(client)["access_token"]).status == 200
    with signed_in.database.transaction() as session:
        [row] = store.list_of(session, signed_in.account.subject, None, None, 10)
    assert (row.viewer, row.role, row.what, row.client_name) == (
        "rp-test",
        "client",
        "profile",
        "示例应用",
    )


# Who can read the log


def test_the_log_is_paginated_and_filtered_by_case(driver, account, entries):
    with driver.database.transaction() as session:
        for minute in range(5):
            commands.record_action(driver.tx(session, now=driver.now + timedelta(minutes=minute)), access_to(account))
        commands.record_action(driver.tx(session), access_to(account, number="202611240000020"))
    seen, cursor = [], None
    while True:
        page = entries(limit=2, cursor=cursor)
        seen += page["items"]
        if (cursor := page["next"]) is None:
            break
    assert len({entry["id"] for entry in seen}) == 6
    assert [entry["at"] for entry in seen] == sorted((entry["at"] for entry in seen), reverse=True)
    assert len(entries(number="202611240000020")["items"]) == 1


@pytest.mark.parametrize("cursor", ["", "x", "W10=", "WzEsMl0=", "ü", "W" * 200])
def test_an_invalid_cursor_is_refused(entries, cursor):
    with pytest.raises(InvalidInput):
        entries(cursor=cursor)


def test_an_auditor_reads_anybodys_and_that_is_an_entry_too(driver, account, entries):
    auditor = Actor("an-auditor", "web", roles=("auditor",))
    with driver.database.transaction() as session:
        commands.record_action(driver.tx(session), access_to(account))
    assert OFFICER in {entry["viewer"] for entry in entries(auditor, account)["items"]}
    mine = entries()["items"]
    assert ("auditor", "access-log", "audit") in {(entry["role"], entry["what"], entry["purpose"]) for entry in mine}


@pytest.mark.parametrize(
    "actor",
    [
        Actor("", ""),
        Actor("another", "web"),
        Actor("an-officer", "web", roles=("officer",), department="civil-affairs"),
        Actor("an-operator", "web", roles=("operator",)),
        Actor("dept", "dept", scopes=("cases",), roles=("auditor",)),
    ],
    ids=["nobody", "citizen", "officer", "operator", "program"],
)
def test_nobody_else_reads_anothers_log(entries, account, actor):
    with pytest.raises(NotPermitted):
        entries(actor, account)


# Changes of the log are refused or found


@pytest.mark.parametrize(
    "change",
    [
        "UPDATE access_log SET viewer = 'nobody'",
        "UPDATE access_log SET hash = NULL, position = NULL",
        "DELETE FROM access_log",
        "TRUNCATE access_log",
        "DELETE FROM access_log_head",
        "TRUNCATE access_log_head",
    ],
)
def test_the_database_refuses_to_change_the_log(driver, account, change):
    with driver.database.transaction() as session:
        commands.record_action(driver.tx(session), access_to(account))
    hash_chain.chain_new_entries(driver.database, CIPHER)
    with pytest.raises(IntegrityError), driver.database.transaction() as session:
        session.execute(text(change))


def test_an_intact_chain_verifies_also_against_its_known_end(chain):
    report = verify(chain)
    assert (report.problem, report.unchained, report.end.position) == (None, 0, last_position(chain))
    assert verify(chain, Link.parse(str(report.end))).problem is None


def test_many_batches_are_one_chain(driver, account, monkeypatch):
    monkeypatch.setattr(hash_chain, "BATCH", 3)
    monkeypatch.setattr(hash_chain, "VERIFY_BATCH", 3)
    with driver.database.transaction() as session:
        for _ in range(8):
            commands.record_action(driver.tx(session), access_to(account))
        assert hash_chain.chain_new_entries(SingleTransaction(session), CIPHER) >= 8
        assert (verify(session).problem, verify(session).end.position) == (None, last_position(session))
        session.rollback()


def test_a_check_reports_how_far_it_has_come(chain, monkeypatch):
    monkeypatch.setattr(hash_chain, "VERIFY_BATCH", 1)
    reported = []
    hash_chain.verify(SingleTransaction(chain), CIPHER, on_progress=reported.append)
    last = last_position(chain)
    assert reported[-2:] == [last - 1, last]


def test_concurrent_chaining_makes_one_chain(driver, account):
    with driver.database.transaction() as session:
        commands.record_action(driver.tx(session), access_to(account))
    with driver.database.transaction() as one:
        assert store.try_lock(one)
        assert hash_chain.chain_new_entries(driver.database, CIPHER) == 0
    assert hash_chain.chain_new_entries(driver.database, CIPHER) >= 1
    assert hash_chain.verify(driver.database, CIPHER).problem is None


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ("UPDATE access_log SET viewer = 'nobody' WHERE position = :last - 3", "entry {third} was altered"),
        ("UPDATE access_log SET at = at - interval '1 day' WHERE position = :last - 3", "entry {third} was altered"),
        ("DELETE FROM access_log WHERE position = :last - 3", "entry {third} is missing"),
        (SWAPPED, "entry {third} was altered"),
        ("DELETE FROM access_log WHERE position = :last", "entries {last} to {last} are missing at the end"),
        ("DELETE FROM access_log WHERE position > :last - 4", "entries {third} to {last} are missing at the end"),
        (ADDED, "entry {next} was not added by OneHall"),
        ("DELETE FROM access_log_head", "the sealed record of the last entry is missing"),
        ("UPDATE access_log_head SET sealed = set_byte(sealed, 20, get_byte(sealed, 20) # 1)", "open"),
    ],
    ids=["altered", "redated", "removed", "swapped", "last", "tail", "added", "end-removed", "end-altered"],
)
def test_verification_names_the_first_tampered_position(chain, change, expected):
    last = last_position(chain)
    for statement in change.split(";"):
        chain.execute(text(statement), {"last": last} if ":last" in statement else {})
    error = verify(chain).problem
    assert error is not None
    assert expected.format(third=last - 3, last=last, next=last + 1) in error


def test_a_chain_rebuilt_without_the_key_fails_verification(chain):
    last = last_position(chain)
    chain.execute(text("UPDATE access_log SET viewer = 'nobody' WHERE position = :last"), {"last": last})
    (stored, entry), before = store.load_chained(chain, last - 1, 1)[0], store.load_chained(chain, last - 2, 1)[0][0]
    forged = before.followed_by(entry)
    assert forged.hash != stored.hash
    chain.execute(
        text("UPDATE access_log SET hash = :hash WHERE position = :last"), {"last": last, "hash": forged.hash}
    )
    assert verify(chain).problem == f"entry {last} is not the one that was sealed as the end"


def test_a_rolled_back_log_is_detected_by_a_saved_end(chain, driver, account):
    older, encrypted_head = last_position(chain), store.load_head(chain)[0]
    commands.record_action(driver.tx(chain), access_to(account))
    hash_chain.chain_new_entries(SingleTransaction(chain), CIPHER)
    kept = verify(chain).end
    chain.execute(text("DELETE FROM access_log WHERE position > :older"), {"older": older})
    store.save_head(chain, encrypted_head)
    assert verify(chain).problem is None
    assert verify(chain, kept).problem == (
        f"entries {kept.position} to {kept.position}, which were there before, are missing at the end"
    )


def test_nothing_is_chained_while_the_head_is_missing(chain, driver, account):
    chain.execute(text("DELETE FROM access_log_head"))
    commands.record_action(driver.tx(chain), access_to(account))
    assert hash_chain.chain_new_entries(SingleTransaction(chain), CIPHER) == 0
    assert store.count_unchained(chain) == 1


# Retention


YEARS = 5


@pytest.fixture
def old_chain(chain, driver, account):
    """The access log at a later time, when all entries except the last two are too old to be kept. The fixture returns
    the transaction and that time."""
    now = driver.now.replace(year=driver.now.year + YEARS + 1, day=28)
    for _ in range(2):
        store.append(chain, [Entry(str(uuid.uuid4()), now, access_to(account))])
        hash_chain.chain_new_entries(SingleTransaction(chain), CIPHER)
    chain.execute(text("ALTER TABLE access_log ENABLE TRIGGER USER"))
    return chain, now


def test_old_entries_are_pruned_and_the_rest_verifies(old_chain, account):
    session, now = old_chain
    end = verify(session).end
    first = session.execute(text("SELECT min(position) FROM access_log")).scalar_one()
    assert retention.prune(SingleTransaction(session), CIPHER, YEARS, now) == end.position - 2 - first + 1
    report = verify(session, end)
    assert (report.problem, report.end, report.unchained) == (None, end, 0)
    assert (report.cut.last.position, report.cut.before) == (end.position - 2, retention_cutoff(now, YEARS))
    assert session.execute(text("SELECT count(*) FROM access_log")).scalar_one() == 2
    assert retention.prune(SingleTransaction(session), CIPHER, YEARS, now) == 0


def test_pruning_runs_in_batches_until_nothing_is_left(old_chain, account, driver, monkeypatch):
    session, now = old_chain
    monkeypatch.setattr(retention, "SEGMENT", 3)
    monkeypatch.setattr(retention, "BATCH", 2)
    end = verify(session).end
    retention.prune(SingleTransaction(session), CIPHER, YEARS, now.replace(year=now.year + 1 + YEARS, day=28))
    assert session.execute(text("SELECT count(*) FROM access_log")).scalar_one() == 0
    assert (verify(session).problem, verify(session).end) == (None, end)
    commands.record_action(driver.tx(session, now=now), access_to(account))
    hash_chain.chain_new_entries(SingleTransaction(session), CIPHER)
    assert (verify(session).problem, verify(session).end.position) == (None, end.position + 1)


def test_entries_are_kept_for_the_whole_retention_period(old_chain, driver):
    session, _ = old_chain
    count = text("SELECT count(*) FROM access_log")
    before = session.execute(count).scalar_one()
    last_moment = driver.now.replace(year=driver.now.year + YEARS, day=28)
    retention.prune(SingleTransaction(session), CIPHER, YEARS, last_moment)
    assert session.execute(count).scalar_one() >= min(before, 7)


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ("DELETE FROM access_log_cuts WHERE last = :last - 2", "is missing"),
        ("UPDATE access_log_cuts SET before = before + interval '1 day' WHERE last = :last - 2", "was altered"),
        ("UPDATE access_log_cuts SET hash = digest WHERE last = :last - 2", "was altered"),
        ("DELETE FROM access_log WHERE position = :last - 1", "entry {next} is missing"),
        ("UPDATE access_log SET viewer = 'nobody' WHERE position = :last - 1", "entry {next} was altered"),
    ],
    ids=["cut-removed", "cut-altered", "anchor-altered", "first-removed", "first-altered"],
)
def test_tampering_with_a_prune_record_or_later_entries_is_detected(old_chain, change, expected):
    session, now = old_chain
    retention.prune(SingleTransaction(session), CIPHER, YEARS, now)
    last = last_position(session)
    for table in ("access_log", "access_log_cuts"):
        session.execute(text(f"ALTER TABLE {table} DISABLE TRIGGER USER"))
    session.execute(text(change), {"last": last})
    error = verify(session).problem
    assert error is not None
    assert expected.format(next=last - 1) in error


def test_a_prune_record_forged_without_the_key_is_detected(old_chain):
    session, now = old_chain
    stored = store.load_chained(session, last_position(session) - 3, 1)[0][0]
    previous = prune_records.load_last(session, CIPHER)
    forged = Cut.after(previous, stored, retention_cutoff(now, YEARS), now)
    prune_records.save(session, OTHER_CIPHER, forged)
    assert f"removal {forged.number} was not made by OneHall" in str(verify(session).problem)
    assert retention.prune(SingleTransaction(session), CIPHER, YEARS, now) == 0


def test_tampered_entries_are_not_pruned(chain, driver):
    now, last = driver.now.replace(year=driver.now.year + YEARS + 1, day=28), last_position(chain)
    chain.execute(text("UPDATE access_log SET viewer = 'nobody' WHERE position = :p"), {"p": last - 3})
    assert retention.prune(SingleTransaction(chain), CIPHER, YEARS, now) == 0
    assert f"entry {last - 3} was altered" in verify(chain).problem


def test_pruning_is_skipped_while_another_process_holds_the_lock(driver):
    now = driver.now.replace(year=driver.now.year + 20, day=28)
    with driver.database.transaction() as one:
        assert store.try_lock_cuts(one)
        assert retention.prune(driver.database, CIPHER, YEARS, now) == 0


@pytest.mark.parametrize("change", ["DELETE FROM access_log_cuts", "UPDATE access_log_cuts SET last = last + 1"])
def test_the_database_refuses_to_change_a_prune_record(old_chain, change):
    session, now = old_chain
    retention.prune(SingleTransaction(session), CIPHER, YEARS, now)
    with pytest.raises(IntegrityError), session.begin_nested():
        session.execute(text(change))
