"""Certificates that replace each other, over a real PostgreSQL: which of them is valid, and until when."""

from contextlib import suppress
from datetime import UTC, date, datetime, timedelta
from pathlib import Path

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from services.cases.casework.progress import standing as case_standing
from services.cases.diagnostics import manual_repairs
from services.cases.documents.results import account_merge, queries
from services.cases.documents.results import commands as results
from services.cases.documents.results.newer_certificate import get_newer
from services.cases.documents.results.rate_limits import ResultKeys
from tests.support.cases.certificate_succession import Holder, at
from tests.support.cases.driver import CLERK, SUPERVISOR
from tests.support.cases.transactions import opened
from tests.support.diagnostics import find_in
from tests.support.factories.encryption_keys import KEY
from tests.support.servers.old_schemas import migrate_again

FIRST, ENDS = date(2026, 3, 31), date(2027, 3, 31)
"""The day of the first permit, and its last day."""
IN_TIME = date(2027, 3, 1)
"""The first day on which it may be renewed."""


@pytest.fixture
def holder(cases_database):
    return Holder(cases_database)


def test_a_renewal_begins_where_the_old_permit_ends(holder):
    holder.granted(FIRST)
    renewed = holder.granted(IN_TIME)
    assert holder.valid(IN_TIME) == [(renewed, date(2028, 3, 31))]


def test_a_permit_for_a_new_home_begins_at_once_and_a_late_renewal_too(holder):
    holder.granted(FIRST)
    moved = holder.granted(IN_TIME - timedelta(days=1))
    assert holder.valid(IN_TIME) == [(moved, date(2028, 2, 28))]
    late = holder.granted(date(2028, 5, 2))
    assert holder.valid(date(2028, 5, 2)) == [(late, date(2029, 5, 2))]


@pytest.mark.parametrize("by", ["revoking", "reopening"])
def test_the_old_permit_is_valid_again_when_its_renewal_was_a_mistake(holder, by):
    numbers = [holder.granted(FIRST), holder.granted(date(2026, 6, 1)), holder.granted(date(2026, 9, 1))]
    for last in (2, 1):
        if by == "revoking":
            holder.revoke(numbers[last], date(2026, 9, 2))
        else:
            holder.act_on_day(numbers[last], "reopen", date(2026, 9, 2))
        assert [number for number, _ in holder.valid(date(2026, 9, 2))] == [numbers[last - 1]]


def test_a_renewal_that_was_obtained_by_fraud_brings_nothing_back(holder):
    holder.granted(FIRST)
    renewed = holder.granted(IN_TIME)
    holder.revoke(renewed, IN_TIME, "false-statement")
    assert holder.valid(IN_TIME) == []


def test_who_was_accused_wrongly_loses_no_day(holder):
    old, renewed = holder.granted(FIRST), holder.granted(IN_TIME)
    holder.revoke(renewed, IN_TIME, "false-statement")
    holder.act_on_day(renewed, "reopen", IN_TIME + timedelta(days=1))
    holder.act_on_day(renewed, "approve", IN_TIME + timedelta(days=2))
    assert holder.valid(IN_TIME + timedelta(days=2)) == [(renewed, date(2028, 3, 31))]
    holder.revoke(renewed, IN_TIME + timedelta(days=3))
    assert holder.valid(IN_TIME + timedelta(days=3)) == [(old, ENDS)]


def test_an_old_permit_that_expired_before_its_renewal_was_revoked_may_be_renewed(holder):
    old, renewed = holder.granted(FIRST), holder.granted(IN_TIME)
    later = ENDS + timedelta(days=5)
    holder.revoke(renewed, later)
    assert holder.valid(later) == []
    with opened(holder.database, actor=holder.citizen, now=at(later, 5)) as tx:
        shown = queries.get_certificate(tx, f"{old}-1")
    assert (shown["status"], shown["may_renew"]) == ("expired", True)


def test_a_reopened_middle_permit_is_skipped_when_the_last_one_is_revoked(holder):
    first, middle, last = (holder.granted(FIRST + timedelta(days=days)) for days in (0, 60, 120))
    day = FIRST + timedelta(days=130)
    holder.act_on_day(middle, "reopen", day)
    assert [number for number, _ in holder.valid(day)] == [last]
    holder.revoke(last, day)
    assert holder.valid(day) == [(first, ENDS)]
    holder.act_on_day(middle, "approve", day + timedelta(days=1), newer="keep")
    assert [number for number, _ in holder.valid(day + timedelta(days=1))] == [middle]


def test_a_late_approval_of_an_older_application_does_not_replace_the_newer_permit(holder):
    older = holder.accepted(FIRST, current_address="四川省广安市广安区旧街1号")
    newer = holder.granted(FIRST + timedelta(days=3), current_address="四川省广安市广安区新街1号")
    day = FIRST + timedelta(days=9)
    holder.act_on_day(older, "approve", day, newer="keep")
    assert holder.valid(day) == [(newer, ENDS + timedelta(days=3))], "the printed last day stays"
    with opened(holder.database, actor=holder.citizen, now=at(day, 5)) as tx, pytest.raises(ActionNotAllowed):
        results.download_result(tx, ResultKeys(KEY), older, "en", None)
    holder.revoke(newer, day)
    assert [number for number, _ in holder.valid(day)] == [older]


@pytest.mark.parametrize(("choice", "counts"), [("keep", 1), ("replace", 0)])
def test_the_officer_is_asked_which_of_the_two_counts(holder, choice, counts):
    numbers = [holder.accepted(FIRST), holder.granted(FIRST + timedelta(days=3))]
    day = FIRST + timedelta(days=9)
    with pytest.raises(InvalidInput) as refused:
        holder.act_on_day(numbers[0], "approve", day, newer="ask")
    assert refused.value.faults == [{"pointer": "/newer", "rule": "choose", "value": numbers[1]}]
    holder.act_on_day(numbers[0], "approve", day, newer=choice)
    assert [number for number, _ in holder.valid(day)] == [numbers[counts]]
    # what the officer has decided counts later, too
    third = holder.granted(day + timedelta(days=1))
    holder.revoke(third, day + timedelta(days=1))
    assert [number for number, _ in holder.valid(day + timedelta(days=1))] == [numbers[counts]]


def test_what_the_officer_has_decided_is_not_about_a_still_later_application(holder):
    older, newer = holder.accepted(FIRST), holder.granted(FIRST + timedelta(days=3))
    latest = holder.accepted(FIRST + timedelta(days=5))
    day = FIRST + timedelta(days=9)
    holder.act_on_day(older, "approve", day, newer="replace")
    holder.act_on_day(latest, "approve", day + timedelta(days=1), newer="ask")
    assert [number for number, _ in holder.valid(day + timedelta(days=1))] == [latest]
    holder.revoke(latest, day + timedelta(days=2))
    assert [number for number, _ in holder.valid(day + timedelta(days=2))] == [older], newer


def test_nobody_is_asked_if_there_is_no_newer_permit(holder):
    first = holder.granted(FIRST)
    second = holder.accepted(FIRST + timedelta(days=3))
    holder.act_on_day(second, "approve", FIRST + timedelta(days=3), newer="ask")
    assert [number for number, _ in holder.valid(FIRST + timedelta(days=3))] == [second]
    assert first != second


def test_an_unknown_choice_is_refused(holder):
    number = holder.accepted(FIRST)
    with pytest.raises(InvalidInput) as refused:
        holder.act_on_day(number, "approve", FIRST, newer="both")
    assert [error["pointer"] for error in refused.value.faults] == ["/newer"]


def test_a_permit_superseded_by_release_0_3_is_restored_too(holder):
    old, renewed = holder.granted(FIRST), holder.granted(IN_TIME)
    with holder.database.transaction() as session:
        session.execute(text("UPDATE results SET replaced_by = NULL WHERE number = :number"), {"number": old})
        migrate_again(session, "cases", "ends_of_results")
    holder.revoke(renewed, IN_TIME)
    assert holder.valid(IN_TIME) == [(old, ENDS)]


REPAIR_SQL = Path("services/cases/migrations/versions/0055_mended_certificates.sql")


class Rollback(Exception):
    """Raised to roll back a transaction."""


def repaired(holder, statement, *numbers):
    """Bring certificates into the state in which a previous release has left them, and run the migration. Return them
    in the order of their cases. Nothing of this stays, because other tests use the same database."""
    who = {"who": holder.citizen.subject}
    with suppress(Rollback), holder.database.transaction() as session:
        session.execute(text("UPDATE results SET replaced_by = NULL WHERE holder = :who"), who)
        session.execute(text(statement), dict(zip("abcd", numbers, strict=False)))
        session.connection.cursor().execute(REPAIR_SQL.read_text())
        query = text("SELECT status, valid_until FROM results WHERE holder = :who ORDER BY number, serial")
        found = [tuple(row) for row in session.execute(query, who)]
        raise Rollback
    return found


def test_the_upgrade_gives_back_the_lost_month_of_each_year(holder):
    numbers = [holder.granted(day) for day in (FIRST, IN_TIME, date(2028, 2, 20))]
    lost = """
        UPDATE results SET valid_until = issued_on + interval '12 months' WHERE number IN (:a, :b, :c)
    """
    untils = [until for _, until in repaired(holder, lost, *numbers)]
    assert untils == [ENDS, date(2028, 3, 31), date(2029, 3, 31)]


@pytest.mark.parametrize(
    ("reason", "status"), [("error", "valid"), ("reopened", "valid"), ("false-statement", "superseded")]
)
def test_the_upgrade_gives_back_the_permit_whose_renewal_was_taken_back(holder, reason, status):
    today = datetime.now(UTC).date()
    numbers = [holder.granted(today - timedelta(days=days)) for days in (90, 60, 30)]
    taken_back = "UPDATE results SET status = 'revoked', ended_at = now(), end_reason = :d WHERE number = :c"
    assert [each for each, _ in repaired(holder, taken_back, *numbers, reason)] == ["superseded", status, "revoked"]


def test_the_upgrade_gives_nothing_back_if_there_may_be_a_newer_permit(holder):
    today = datetime.now(UTC).date()
    old, renewed = (holder.granted(today - timedelta(days=days)) for days in (90, 60))
    holder.revoke(renewed, today - timedelta(days=50), "misused")
    holder.granted(today - timedelta(days=40))
    by_mistake = "UPDATE results SET end_reason = 'error' WHERE number = :b"
    assert [each for each, _ in repaired(holder, by_mistake, old, renewed)] == ["superseded", "revoked", "valid"]


def test_the_officer_reads_what_differs_and_nobody_else_does(holder):
    older = holder.accepted(FIRST, current_address="四川省广安市广安区旧街1号")
    newer = holder.granted(FIRST + timedelta(days=3), current_address="四川省广安市广安区新街1号")

    def read(actor):
        with opened(holder.database, actor=actor, now=at(FIRST + timedelta(days=4))) as tx:
            return get_newer(tx, older)

    found = read(SUPERVISOR)
    assert found["number"] == newer
    assert [(each["here"][-4:], each["there"][-4:]) for each in found["answers"]] == [("旧街1号", "新街1号")]
    assert [read(actor) for actor in (holder.citizen, CLERK)] == [None, None]


@pytest.mark.parametrize("is_of_release_0_3", [False, True])
def test_doctor_lists_the_certificates_that_an_officer_must_review(holder, monkeypatch, is_of_release_0_3):
    today = datetime.now(UTC).date()
    older = holder.accepted(today - timedelta(days=90))
    newer = holder.granted(today - timedelta(days=60))
    holder.act_on_day(older, "approve", today - timedelta(days=50), newer="replace")
    monkeypatch.setattr(manual_repairs, "MAX_NAMED", 1_000)

    def found(statement):
        with holder.database.transaction() as session:
            session.execute(text(statement), {"number": older})
            if is_of_release_0_3:
                session.execute(text("UPDATE results SET replaced_by = NULL WHERE number = :number"), {"number": newer})
                migrate_again(session, "cases", "ends_of_results")
        return [
            each.code
            for each in find_in(holder.database, manual_repairs.find)
            if f"{newer} / {older}" in each.values["cases"]
        ]

    assert found("SELECT :number") == []
    # as in previous releases, which asked nobody
    assert found("UPDATE results SET preferred_at = NULL WHERE number = :number") == ["certificates-replaced-late"]
    by_mistake = "UPDATE results SET status = 'revoked', ended_at = now(), end_reason = 'error' WHERE number = :number"
    assert found(by_mistake) == ["certificates-not-restored"]


def test_nobody_is_asked_to_collect_a_permit_that_does_not_count(holder):
    older, newer = holder.accepted(FIRST), holder.granted(FIRST + timedelta(days=3))
    holder.act_on_day(older, "approve", FIRST + timedelta(days=9), newer="keep")
    with opened(holder.database, actor=Actor("notify", "notify", scopes=("contacts",))) as tx:
        statuses = case_standing.list_standing(tx, [older, newer])
    assert [bool(statuses[number]["delivery"]) for number in (older, newer)] == [False, True]
    assert [statuses[number]["valid_until"] is None for number in (older, newer)] == [True, False]


def test_merging_two_accounts_leaves_the_latest_permit_valid(holder, cases_database):
    other = Holder(cases_database)
    newer, older = other.granted(FIRST + timedelta(days=9)), holder.granted(FIRST)
    with opened(cases_database) as tx:
        both = {"account": holder.citizen.subject, "former": other.citizen.subject}
        for statement in (
            "UPDATE cases SET applicant = :account WHERE applicant = :former",
            "UPDATE results SET holder = :account WHERE holder = :former",
        ):
            tx.session.execute(text(statement), both)
        account_merge.reconcile_certificates(tx, holder.citizen.subject)
    day = FIRST + timedelta(days=10)
    assert [number for number, _ in holder.valid(day)] == [newer]
    holder.revoke(newer, day)
    assert [number for number, _ in holder.valid(day)] == [older]
