"""The four-eyes principle, over a real PostgreSQL: what an applicant has is taken back by two officers, or by the
supervisor. One exception is for somebody who has just approved by mistake."""

from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import SECOND_OFFICER, ActionNotAllowed, CaseChanged, InvalidInput, NotFound, NotPermitted
from services.cases.casework import case_file
from services.cases.casework.second_officer_confirmation import commands as confirmation_commands
from services.cases.documents.declarations import verification
from services.cases.documents.results import commands as results
from services.cases.documents.results import store as result_store
from services.cases.documents.results.newer_certificate import get_newer
from services.cases.documents.results.rate_limits import ResultKeys
from services.cases.documents.verification import verify
from services.cases.lists import worklist
from tests.support.cases.driver import CLERK, NOW
from tests.support.cases.second_officer import LATER, PERMIT, Department
from tests.support.cases.transactions import SHIPPED
from tests.support.factories.encryption_keys import CIPHERS, KEY
from tests.support.servers.old_schemas import migrate_again


@pytest.fixture
def office(cases_database):
    return Department(cases_database)


def reopen(office, number, actor, at=LATER):
    office.act(number, "reopen", actor, note="because", versions="*", at=at)


def revoke(office, number, actor, at=LATER, reason="error"):
    office.do(results.revoke_result, number, reason, "because", actor=actor, at=at)


TAKES_BACK = [(reopen, "reopen"), (revoke, "revoke")]


@pytest.mark.attack("an officer voids the permit of somebody they do not like")
@pytest.mark.parametrize(("take_back", "act"), TAKES_BACK)
def test_one_officer_alone_takes_back_no_certificate(office, take_back, act):
    number = office.approve()
    for officer in (office.colleague, office.approver):
        with pytest.raises(NotPermitted) as refused:
            take_back(office, number, officer)
        assert refused.value.args == (act, SECOND_OFFICER)
    assert office.status(number) == "valid"


@pytest.mark.parametrize(("take_back", "act"), TAKES_BACK)
def test_the_supervisor_of_the_department_takes_back_alone(office, take_back, act):
    number = office.approve()
    with pytest.raises((NotPermitted, NotFound)):
        take_back(office, number, office.appoint("supervisor", department="market-regulation"))
    take_back(office, number, office.supervisor)
    assert office.status(number) == "revoked"


@pytest.mark.parametrize(("take_back", "act"), TAKES_BACK)
def test_who_has_approved_by_mistake_takes_it_back_alone_for_ten_minutes(office, take_back, act):
    number = office.approve()
    with pytest.raises(NotPermitted):
        take_back(office, number, office.colleague, at=NOW)
    take_back(office, number, office.approver, at=NOW + timedelta(minutes=10))
    assert office.status(number) == "revoked"


@pytest.mark.parametrize(("take_back", "act"), TAKES_BACK)
def test_the_approver_cannot_take_back_a_downloaded_result_alone(office, take_back, act):
    number = office.approve()
    office.download(number, at=NOW)
    with pytest.raises(NotPermitted):
        take_back(office, number, office.approver, at=NOW)


def test_the_approver_cannot_take_back_a_collected_result_alone(office):
    number = office.approve("birth-registration")
    office.act(number, "deliver", CLERK, details={"way": "counter"}, at=NOW)
    with pytest.raises(NotPermitted):
        reopen(office, number, office.approver, at=NOW)


def test_another_reason_than_a_mistake_needs_two_at_any_time(office):
    with pytest.raises(NotPermitted):
        revoke(office, office.approve(), office.approver, at=NOW, reason="misused")


def test_one_officer_reopens_a_refusal_because_it_takes_nothing_back(office):
    number = office.file(at=NOW)
    office.act(number, "accept", CLERK, at=NOW)
    office.act(number, "refuse", office.approver, note="no", at=NOW)
    reopen(office, number, office.colleague)


@pytest.mark.attack("an officer voids the permit of somebody they do not like")
def test_an_api_client_with_the_departments_token_takes_nothing_back(office):
    number = office.approve()
    api_client = Actor("dept", "dept", department="civil-affairs", scopes=("cases",), roles=("officer", "supervisor"))
    for take_back, _ in TAKES_BACK:
        with pytest.raises(NotPermitted):
            take_back(office, number, api_client, at=NOW)
    with pytest.raises(NotPermitted):
        office.do(confirmation_commands.ask, number, "revoke", actor=api_client, reason="error", note="because")


@pytest.mark.parametrize(
    ("act", "reason", "event"), [("reopen", None, "case.reopened"), ("revoke", "misused", "case.result-revoked")]
)
def test_a_colleague_confirms_what_an_officer_asks_for(office, act, reason, event):
    number = office.approve()
    request = office.do(
        confirmation_commands.ask, number, act, actor=office.approver, reason=reason, note="wrong person", versions="*"
    )
    assert office.status(number) == "valid"
    pending = office.request_of(number, office.colleague)
    assert (pending["act"], pending["note"], pending["may_confirm"]) == (act, "wrong person", True)
    with pytest.raises(NotPermitted):
        office.do(confirmation_commands.confirm, number, request, actor=office.approver)
    office.do(confirmation_commands.confirm, number, request, actor=office.colleague)
    assert office.status(number) == "revoked"
    last = office.do(case_file.get_history, number)["items"][-1]
    assert (last["event"], last["note"], last["actor"]) == (event, "wrong person", "officer")


def test_colleagues_read_who_asked_and_who_confirmed(office):
    number = office.approve()
    for officer, name in ((office.approver, "Dan"), (office.colleague, "Eve")):
        office.do(worklist.list_work, actor=officer, shown=None, cursor=None, limit=None, name=name)
    request = office.do(confirmation_commands.ask, number, "reopen", actor=office.approver, note="wrong", versions="*")
    office.do(confirmation_commands.confirm, number, request, actor=office.colleague)
    last = office.read_case(number, office.third)["history"][-1]
    assert (last["actor_name"], last["asked_by_name"]) == ("Eve", "Dan")
    assert "asked_by_name" not in office.read_case(number, office.citizen)["history"][-1]


def test_the_departments_worklist_shows_a_request_with_its_reason(office):
    number = office.approve()
    request = office.do(
        confirmation_commands.ask, number, "reopen", actor=office.approver, note="wrong person", versions="*"
    )
    page = office.do(worklist.list_work, actor=office.colleague, shown="to-confirm", cursor=None, limit=None, name=None)
    listed = {each["number"]: each["request"] for each in page["items"]}
    assert listed[number]["note"] == "wrong person"
    assert page["counts"]["to-confirm"] >= 1
    stranger = office.appoint(department="market-regulation")
    for reader in (stranger, replace(office.colleague, represents=(office.citizen.subject,))):
        page = office.do(worklist.list_work, actor=reader, shown="to-confirm", cursor=None, limit=None, name=None)
        assert number not in [each["number"] for each in page["items"]]
    office.do(confirmation_commands.end, number, request, actor=office.approver)


def test_the_asker_withdraws_and_a_colleague_declines(office):
    number = office.approve()
    for who in (office.approver, office.colleague):
        request = office.do(
            confirmation_commands.ask, number, "reopen", actor=office.approver, note="wrong", versions="*"
        )
        office.do(confirmation_commands.end, number, request, actor=who)
        assert office.request_of(number, office.colleague) is None
        with pytest.raises(ActionNotAllowed):
            office.do(confirmation_commands.confirm, number, request, actor=office.colleague)
    assert office.status(number) == "valid"


@pytest.mark.parametrize("act", ["reopen", "revoke"])
def test_a_request_ends_when_the_case_is_reopened(office, act):
    number = office.approve()
    request = office.do(
        confirmation_commands.ask, number, act, actor=office.approver, reason="error", note="wrong", versions="*"
    )
    reopen(office, number, office.supervisor)
    with pytest.raises(ActionNotAllowed):
        office.do(confirmation_commands.confirm, number, request, actor=office.colleague)


def test_a_request_stays_when_the_applicant_collects_the_result(office):
    number = office.approve("birth-registration")
    request = office.do(confirmation_commands.ask, number, "reopen", actor=office.approver, note="wrong", versions="*")
    office.act(number, "deliver", CLERK, details={"way": "counter"})
    office.do(confirmation_commands.confirm, number, request, actor=office.colleague)
    assert office.status(number) == "revoked"


def test_a_request_to_revoke_stays_when_a_colleague_confirms_the_declarations(cases_database):
    office, documents = (
        Department(cases_database, "market-regulation"),
        SHIPPED.get("sole-trader").description["documents"],
    )
    declared = next(each["code"] for each in documents if each.get("may_be_declared"))
    number = office.approve("sole-trader", declares=(declared,))
    request = office.do(
        confirmation_commands.ask, number, "revoke", actor=office.approver, reason="misused", note="because"
    )
    office.do(verification.record, number, "confirmed", None, actor=office.third)
    office.do(confirmation_commands.confirm, number, request, actor=office.colleague)
    assert office.status(number) == "revoked"


def test_confirming_with_a_stale_version_is_a_conflict(office):
    number = office.approve()
    request = office.do(confirmation_commands.ask, number, "reopen", actor=office.approver, note="wrong", versions="*")
    version = office.read_case(number, office.colleague)["case"]["sequence"]
    office.download(number)
    with pytest.raises(CaseChanged):
        office.do(confirmation_commands.confirm, number, request, [version], actor=office.colleague)
    office.do(confirmation_commands.confirm, number, request, [version + 1], actor=office.colleague)


def test_invalid_and_unauthorized_requests_are_refused(office):
    number = office.approve()
    with pytest.raises(InvalidInput):
        office.do(confirmation_commands.ask, number, "reopen", actor=office.approver, note="", versions="*")
    with pytest.raises(InvalidInput):
        office.do(confirmation_commands.ask, number, "revoke", actor=office.approver, reason="x", note="because")
    with pytest.raises(ActionNotAllowed):
        office.do(confirmation_commands.ask, number, "untrue", actor=office.approver, note="because")
    with pytest.raises(ActionNotAllowed):
        office.do(confirmation_commands.ask, number, "reopen", actor=office.supervisor, note="because", versions="*")
    with pytest.raises(NotFound):
        office.do(
            confirmation_commands.ask, number, "reopen", actor=replace(office.citizen, subject="x"), note="because"
        )
    with pytest.raises(NotPermitted):
        office.do(confirmation_commands.ask, number, "reopen", note="because")


@pytest.mark.attack("an officer voids the permit of somebody they do not like")
def test_two_officers_find_a_declaration_untrue(cases_database):
    office, documents = (
        Department(cases_database, "market-regulation"),
        SHIPPED.get("sole-trader").description["documents"],
    )
    declared = next(each["code"] for each in documents if each.get("may_be_declared"))
    number = office.approve("sole-trader", declares=(declared,))
    with pytest.raises(NotPermitted) as refused:
        office.do(verification.record, number, "untrue", "because", actor=office.approver, at=NOW)
    assert refused.value.args == ("untrue", SECOND_OFFICER)
    request = office.do(confirmation_commands.ask, number, "untrue", actor=office.approver, note="no such room")
    office.do(confirmation_commands.confirm, number, request, actor=office.colleague)
    assert office.status(number) == "revoked"


@pytest.mark.parametrize(("take_back", "act"), TAKES_BACK)
def test_an_earlier_certificate_is_valid_again_when_its_renewal_was_a_mistake(office, take_back, act):
    first, second = office.approve(), office.approve(at=NOW + timedelta(minutes=1))
    assert office.status(first) == "superseded"
    take_back(office, second, office.approver, at=NOW + timedelta(minutes=2))
    assert (office.status(first), office.status(second)) == ("valid", "revoked")


def test_a_revoked_result_leaves_nothing_to_take_back(office):
    number = office.approve()
    revoke(office, number, office.supervisor)
    reopen(office, number, office.colleague)
    with office.database.transaction() as session:
        status = session.execute(text("SELECT status FROM cases WHERE number = :number"), {"number": number}).scalar()
    assert status == "accepted"


def by_two(office, number, act, reason=None):
    request = office.do(
        confirmation_commands.ask, number, act, actor=office.approver, reason=reason, note="because", versions="*"
    )
    office.do(confirmation_commands.confirm, number, request, actor=office.colleague)


def decide(office, number, actor, action="approve", **details):
    office.act(number, action, actor, note="because", details=details or None, versions="*")


def execute(office, statement, number):
    with office.database.transaction() as session:
        session.execute(text(statement), {"number": number})


def declared_permit(office, **more):
    documents = SHIPPED.get(PERMIT).description["documents"]
    return office.approve(declares=[each["code"] for each in documents if each.get("may_be_declared")], **more)


@pytest.mark.attack("an officer voids the permit of somebody they do not like")
@pytest.mark.parametrize(("take_back", "act"), TAKES_BACK)
def test_a_replaced_certificate_is_taken_back_by_two_and_for_good(office, take_back, act):
    first, middle, last = (office.approve(at=NOW + timedelta(seconds=n)) for n in range(3))
    with pytest.raises(NotPermitted) as refused:
        take_back(office, middle, office.colleague)
    assert refused.value.args == (act, SECOND_OFFICER)
    by_two(office, middle, act, "error")
    assert [office.status(each) for each in (first, middle, last)] == ["superseded", "revoked", "valid"]
    reopen(office, last, office.supervisor)
    assert [office.status(each) for each in (first, middle, last)] == ["valid", "revoked", "revoked"]


@pytest.mark.attack("an officer voids the permit of somebody they do not like")
def test_who_reopens_a_refusal_alone_cannot_replace_a_newer_permit_with_it(office):
    older = office.file(at=NOW)
    office.act(older, "accept", CLERK, at=NOW)
    decide(office, older, office.approver, "refuse")
    newer = office.approve()
    reopen(office, older, office.colleague)
    with pytest.raises(InvalidInput) as refused:
        decide(office, older, office.colleague, newer="replace")
    assert refused.value.faults == [{"pointer": "/newer", "rule": "reopenedAlone", "value": newer}]
    assert office.status(newer) == "valid"
    readers = (office.colleague, office.third)
    assert [office.do(get_newer, older, actor=each)["may_replace"] for each in readers] == [False, True]
    decide(office, older, office.third, newer="replace")
    assert (office.status(older), office.status(newer)) == ("valid", "superseded")


def test_after_two_have_reopened_a_case_either_may_replace_the_newer_permit(office):
    older, newer = office.approve(), office.approve()
    by_two(office, older, "reopen")
    decide(office, older, office.colleague, newer="replace")
    assert (office.status(older), office.status(newer)) == ("valid", "superseded")


@pytest.mark.parametrize(("act", "reason"), [("untrue", None), ("revoke", "misused")])
def test_one_officer_does_not_cancel_what_two_have_found(office, act, reason):
    # the approver's ten minutes have not passed
    number = declared_permit(office, at=LATER)
    by_two(office, number, act, reason)
    for officer in (office.approver, office.third):
        with pytest.raises(NotPermitted):
            reopen(office, number, officer)
    assert office.read_case(number, office.third)["second_officer"]["needed_for"][0] == "reopen"
    by_two(office, number, "reopen")
    assert office.read_case(number, office.third)["case"]["status"] == "accepted"


@pytest.mark.parametrize("is_stored_by_previous_release", [False, True])
def test_a_replaced_permit_with_a_false_declaration_is_never_valid_again(office, is_stored_by_previous_release):
    old, new = declared_permit(office), office.approve()
    if is_stored_by_previous_release:
        execute(
            office,
            "UPDATE declaration_checks SET outcome = 'untrue', checked_at = now(),"
            " checked_by = 'x' WHERE number = :number",
            old,
        )
        with pytest.raises(NotPermitted):
            reopen(office, old, office.approver, at=NOW)
    else:
        by_two(office, old, "untrue")
        assert (office.status(old), office.status(new)) == ("revoked", "valid")
    reopen(office, new, office.supervisor)
    assert "valid" not in (office.status(old), office.status(new))


def test_events_name_the_revoked_and_restored_certificates(office):
    def data(number, event):
        query = text("SELECT body::json FROM outbox WHERE subject = :number AND routing_key ^@ :event ORDER BY id DESC")
        with office.database.transaction() as session:
            return session.execute(query, {"number": number, "event": event}).scalar()["data"]

    def reopened(number):
        reopen(office, number, office.supervisor)
        return tuple(data(number, "case.reopened")[name] for name in ("revoked", "restored"))

    first, second, third, fourth = (office.approve() for _ in range(4))
    assert reopened(third) == ("-", "-")
    revoke(office, fourth, office.supervisor)
    assert data(fourth, "case.result-revoked")["restored"] == second
    assert reopened(second) == ("residence-permit-card", first)
    assert reopened(first) == ("residence-permit-card", "-")
    decide(office, first, office.approver, "refuse")
    assert reopened(first) == ("-", "-")


def test_a_certificate_stays_revoked_if_the_review_ends_in_a_refusal(office):
    def statuses():
        with office.database.transaction() as session:
            codes = [content.code for _, content in result_store.list_of_case(session, CIPHERS.results, number)]
        return [office.do(verify, ResultKeys(KEY), code)["status"] for code in codes]

    number = office.approve()
    reopen(office, number, office.supervisor)
    decide(office, number, office.approver, "refuse")
    assert statuses() == ["revoked", "valid"]
    # as releases up to 0.4 stored it
    execute(office, "UPDATE results SET status = 'superseded' WHERE number = :number AND serial = 1", number)
    with office.database.transaction() as session:
        migrate_again(session, "cases", "ends_of_results")
    assert statuses() == ["revoked", "valid"]
    reopen(office, number, office.supervisor)
    decide(office, number, office.approver)
    assert statuses() == ["superseded", "superseded", "valid"]
