"""A citizen reports an entry of their log, an auditor answers it, and the citizen reads the answer."""

import uuid
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts import access
from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    ActionNotAllowed,
    InvalidInput,
    NotFound,
    NotPermitted,
    ServiceUnavailable,
    TooManyAttempts,
)
from services.identity.core.audit_log import hash_chain, integrity_check, retention, store
from services.identity.core.audit_log import queries as log_queries
from services.identity.core.audit_log.domain import DataAccess, Entry, administrative_access
from services.identity.core.encryption import Cipher
from services.identity.core.rate_limits.domain import ACCESS_DISPUTE
from services.identity.people.access_disputes import commands, queries
from services.identity.people.access_disputes.domain import MAX_REASON
from services.identity.people.persons import account_closure
from tests.support.identity.oauth_driver import COOKIE_KEY, PASSWORD

LOG_CIPHER = Cipher(COOKIE_KEY, hash_chain.PURPOSE)
WITHIN = timedelta(days=15)
REASON = "I know nobody at this department. 张三 would not have asked."
ANSWER = "It was a clerk who read another number aloud; the look was of nobody else's doing."
AUDITOR = Actor("an-auditor", "web", roles=("auditor",))


@pytest.fixture
def citizen(driver):
    return Actor(driver.register().subject, "web")


@pytest.fixture
def entry(driver, citizen):
    """The id of an entry in the access log. It says that somebody has read the citizen's data."""
    return record_access(driver, citizen.subject)


def record_access(driver, account, viewer="an-officer"):
    entry = str(uuid.uuid4())
    data_access = DataAccess(
        account, viewer, "web", "officer", "civil-affairs", "web", access.CASE, "OH-1", access.HANDLING
    )
    with driver.database.transaction() as session:
        store.append(session, [Entry(entry, driver.now, data_access)])
    return entry


def report(driver, actor, entry, reason=REASON):
    with driver.database.transaction() as session:
        commands.report_look(driver.tx(session, actor), entry, reason)


def answer(driver, report_id, actor=AUDITOR, answer_text=ANSWER):
    with driver.database.transaction() as session:
        commands.answer_report(driver.tx(session, actor), report_id, answer_text)


def own_entry(driver, citizen, entry):
    with driver.database.transaction() as session:
        tx = driver.tx(session, citizen)
        page = queries.add_reports(tx, log_queries.list_entries(tx, None, number=None, cursor=None, limit=100))
    return next(each for each in page["items"] if each["id"] == entry)


def listed(driver, state="open", actor=AUDITOR):
    with driver.database.transaction() as session:
        return queries.list_reports(driver.tx(session, actor), state, None, 100)["items"]


def report_of(driver, entry):
    with driver.database.transaction() as session:
        return str(session.execute(text("SELECT id FROM look_reports WHERE entry = :e"), {"e": entry}).scalar_one())


def events_of(driver, account):
    statement = text("SELECT split_part(routing_key, '.-', 1) FROM outbox WHERE subject = :s ORDER BY sequence")
    with driver.database.transaction() as session:
        return [row[0] for row in session.execute(statement, {"s": account})]


def test_a_report_is_answered_and_the_citizen_reads_it_and_is_notified(driver, citizen, entry):
    report(driver, citizen, entry)
    waiting = own_entry(driver, citizen, entry)["report"]
    assert (waiting["state"], waiting["reason"], waiting["answer"]) == ("open", REASON, None)
    report_id = report_of(driver, entry)
    assert report_id in {each["id"] for each in listed(driver)}
    answer(driver, report_id)
    answered = own_entry(driver, citizen, entry)["report"]
    assert (answered["state"], answered["answer"]) == ("answered", ANSWER)
    assert events_of(driver, citizen.subject)[-2:] == ["account.look-reported", "account.look-answered"]
    assert report_id not in {each["id"] for each in listed(driver)}
    assert report_id in {each["id"] for each in listed(driver, "answered")}


def test_report_texts_are_in_no_event_or_column_in_plaintext(driver, citizen, entry):
    report(driver, citizen, entry)
    answer(driver, report_of(driver, entry))
    with driver.database.transaction() as session:
        rows = session.execute(text("SELECT t::text FROM outbox t UNION ALL SELECT t::text FROM look_reports t"))
        assert not any("张三" in row or "read another number" in row for row in rows.scalars())


def test_an_auditor_who_reads_it_is_in_the_citizens_log(driver, citizen, entry):
    report(driver, citizen, entry)
    with driver.database.transaction() as session:
        shown = queries.get_report(driver.tx(session, AUDITOR), report_of(driver, entry))
    assert (shown["viewer"], shown["reason"], shown["may_answer"]) == ("an-officer", REASON, True)
    with driver.database.transaction() as session:
        rows = store.list_of(session, citizen.subject, None, None, 10)
    assert ("auditor", "access-log", "complaint") in {(row.role, row.what, row.purpose) for row in rows}


def test_reporting_an_entry_again_keeps_the_first_reason(driver, citizen, entry):
    report(driver, citizen, entry)
    report(driver, citizen, entry, "Something else altogether.")
    assert own_entry(driver, citizen, entry)["report"]["reason"] == REASON
    assert events_of(driver, citizen.subject).count("account.look-reported") == 1


def test_a_report_is_answered_once(driver, citizen, entry):
    report(driver, citizen, entry)
    report_id = report_of(driver, entry)
    answer(driver, report_id)
    with pytest.raises(ActionNotAllowed):
        answer(driver, report_id, answer_text="Another answer altogether.")
    assert own_entry(driver, citizen, entry)["report"]["answer"] == ANSWER


@pytest.mark.parametrize("reason", ["", "  short  ", "x" * (MAX_REASON + 1), "with a \x00 in it, and more"])
def test_an_invalid_reason_is_refused(driver, citizen, entry, reason):
    with pytest.raises(InvalidInput):
        report(driver, citizen, entry, reason)
    assert own_entry(driver, citizen, entry)["report"] is None


@pytest.mark.parametrize("which", ["another's", "none", "no id"])
def test_nobody_reports_what_is_not_theirs(driver, citizen, entry, which):
    other = Actor(driver.register().subject, "web")
    named = {"another's": entry, "none": str(uuid.uuid4()), "no id": "x' --"}[which]
    with pytest.raises(NotFound):
        report(driver, other, named)


@pytest.mark.parametrize("more", [{"act": "somebody"}, {"client": None}], ids=["agent", "program"])
def test_a_person_reports_for_themselves_only(driver, citizen, entry, more):
    actor = Actor(citizen.subject, more.pop("client", "web") or citizen.subject, **more)
    with pytest.raises(NotPermitted):
        report(driver, actor, entry)


@pytest.mark.parametrize("role", ["clerk", "officer", "operator"])
def test_only_auditors_see_and_answer(driver, citizen, entry, role):
    report(driver, citizen, entry)
    other, report_id = Actor("somebody", "web", roles=(role,)), report_of(driver, entry)
    with pytest.raises(NotPermitted):
        listed(driver, actor=other)
    with pytest.raises(NotPermitted), driver.database.transaction() as session:
        queries.get_report(driver.tx(session, other), report_id)
    with pytest.raises(NotPermitted):
        answer(driver, report_id, other)


@pytest.mark.parametrize("which", ["own look", "own report"])
def test_nobody_answers_what_is_about_them(driver, citizen, which):
    auditor = Actor("an-auditor" if which == "own look" else citizen.subject, "web", roles=("auditor",))
    entry = record_access(driver, citizen.subject, viewer="an-auditor")
    report(driver, citizen, entry)
    with pytest.raises(NotPermitted):
        answer(driver, report_of(driver, entry), auditor)


def test_reports_are_rate_limited_and_a_refused_one_is_not_stored(driver, citizen):
    for _ in range(ACCESS_DISPUTE.burst):
        report(driver, citizen, record_access(driver, citizen.subject))
    last = record_access(driver, citizen.subject)
    with pytest.raises(TooManyAttempts):
        report(driver, citizen, last)
    assert own_entry(driver, citizen, last)["report"] is None


def test_a_report_that_nobody_answers_is_late(driver, citizen, entry):
    report(driver, citizen, entry)
    report_id = report_of(driver, entry)
    assert not next(each for each in listed(driver) if each["id"] == report_id)["is_late"]
    driver.now += WITHIN + timedelta(seconds=1)
    assert next(each for each in listed(driver) if each["id"] == report_id)["is_late"]


def test_a_report_is_deleted_with_its_entry(driver, citizen, entry):
    report(driver, citizen, entry)
    hash_chain.chain_new_entries(driver.database, LOG_CIPHER)
    retention.prune(driver.database, LOG_CIPHER, 3, driver.now.replace(year=driver.now.year + 5, day=1))
    with driver.database.transaction() as session:
        found = text("SELECT count(*) FROM look_reports WHERE entry = :e")
        assert session.execute(found, {"e": entry}).scalar_one() == 0


# What else auditors see


def test_an_auditor_sees_who_changed_whom(driver):
    member, operator = driver.register(), driver.register(roles=("operator",))
    by = Actor(operator.subject, "web")
    fields = {"role": "operator", "purpose": access.ADMINISTRATION, "detail": "disabled"}
    data_access = administrative_access(by, member.subject, access.STAFF, **fields)
    with driver.database.transaction() as session:
        store.append(session, [Entry(str(uuid.uuid4()), driver.now, data_access)])
        page = log_queries.list_staff_changes(driver.tx(session, AUDITOR), None, 100)
    mine = [each for each in page["items"] if each["account"] == member.username]
    assert [(each["by"], each["detail"]) for each in mine] == [(operator.username, "disabled")]
    with pytest.raises(NotPermitted), driver.database.transaction() as session:
        log_queries.list_staff_changes(driver.tx(session, Actor(operator.subject, "web", roles=("operator",))), None, 5)


def test_the_hash_chain_is_verified_daily_and_auditors_read_the_result(driver, entry):
    hash_chain.chain_new_entries(driver.database, LOG_CIPHER)
    driver.after(days=2)
    found = integrity_check.check_daily(driver.database, LOG_CIPHER, driver.now)
    assert found is not None
    assert found.problem is None
    assert integrity_check.check_daily(driver.database, LOG_CIPHER, driver.now) is None
    with driver.database.transaction() as session:
        chain = integrity_check.get_chain(session, LOG_CIPHER)
    assert (chain["fault"], chain["end"]) == (None, str(found.end))
    assert (chain["checked"]["position"], chain["checked"]["fault"]) == (found.end.position, None)


def test_an_interrupted_verification_is_retried_after_an_hour(driver, entry, monkeypatch):
    driver.after(days=5)
    with monkeypatch.context() as patch:
        patch.setattr(integrity_check, "verify", _unavailable)
        with pytest.raises(ServiceUnavailable):
            integrity_check.check_daily(driver.database, LOG_CIPHER, driver.now)
    assert integrity_check.check_daily(driver.database, LOG_CIPHER, driver.now) is None, (
        "another process may be checking the log"
    )
    driver.after(hours=1)
    assert integrity_check.check_daily(driver.database, LOG_CIPHER, driver.now) is not None


def _unavailable(*_):
    raise ServiceUnavailable


def test_reports_are_in_the_data_export_and_deleted_with_the_account(driver, citizen, entry):
    report(driver, citizen, entry)
    with driver.database.transaction() as session:
        [mine] = queries.list_own(driver.tx(session), citizen.subject)
    assert (mine["entry"], mine["reason"], mine["answer"]) == (entry, REASON, None)
    account_closure.close_account(driver.as_call(citizen, offload=lambda call, *given: call(*given)), PASSWORD)
    with driver.database.transaction() as session:
        assert queries.list_own(driver.tx(session), citizen.subject) == []
