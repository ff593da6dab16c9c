"""The result of a decision, over a real PostgreSQL: there is one, made in the same transaction. Also how long it is
valid, and how it ends."""

import json
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import Engine, event, text

from chassis.util import request_context
from cli.upgrade.issuer_names import NameIssuers
from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted, TooManyAttempts
from services.cases.casework import case_file
from services.cases.casework.progress import rateable_encounters
from services.cases.core.store import load_history
from services.cases.documents.results import commands as result_commands
from services.cases.documents.results import domain, queries
from services.cases.documents.results.rate_limits import VERIFY_IP
from tests.support.cases.driver import CLERK, NOW, OFFICER, SUPERVISOR
from tests.support.cases.places import read_places
from tests.support.cases.results import CATALOGUE, KEYS, ResultDriver
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import transaction
from tests.support.servers.processes import wait_until

FOREIGNER = Actor(subject="eve", client="web", roles=("officer",), department="market-regulation")


@pytest.fixture
def office(cases_database):
    return ResultDriver(cases_database)


def test_an_approval_issues_a_certificate_with_the_fields_that_the_item_defines(office):
    number = office.decide()
    [(result, content)] = office.held()
    assert (result.number, result.paper, result.form) == (number, "residence-permit-card", "certificate")
    assert (result.issued_on, result.valid_until) == (date(2026, 3, 2), date(2027, 3, 2))
    description = CATALOGUE.get("residence-permit").description
    answered = [name for name in description["result"]["fields"] if name in description["example"]]
    assert list(content.fields) == answered
    assert content.named == "张晓兰"
    assert len(content.code.replace("-", "")) == 16


def test_a_certificate_names_the_document_of_who_has_no_citizen_number(office):
    number = office.decide(id_document="taiwan_permit", id_number="0713 9284 03(B)")
    [(_, content)] = office.held()
    assert (content.fields["id_document"], content.fields["id_number"]) == ("taiwan_permit", "07139284")
    printed = office.download(number)
    kinds = [field["labels"][field["value"]]["en"] for field in printed["fields"] if field["value"] == "taiwan_permit"]
    assert kinds == ["Mainland Travel Permit for Taiwan Residents"]


def test_name_and_code_are_in_plain_text_neither_in_the_database_nor_in_the_event(office, cases_database):
    number = office.decide()
    code = office.newest(number)[1].code
    with cases_database.transaction() as session:
        row = session.execute(text("SELECT * FROM results WHERE number = :number"), {"number": number}).one()
        [event] = session.execute(
            text("SELECT body FROM outbox WHERE subject = :result"), {"result": str(row.id)}
        ).scalars()
    for stored in (str(tuple(row)), event):
        assert code not in stored
        assert "张晓兰" not in stored
    assert json.loads(event)["type"] == "result.issued"


def test_a_certificate_is_good_through_its_last_day_in_the_region_and_not_before_it_was_issued(office):
    office.decide()
    last_moment = datetime(2027, 3, 2, 15, 59, tzinfo=UTC)
    assert office.held(at=last_moment)
    assert not office.held(at=last_moment + timedelta(minutes=2))
    assert not office.held(at=NOW - timedelta(seconds=1))


def test_of_somebody_else_or_of_another_kind_nothing_is_found(office, cases_database):
    office.decide()
    assert not office.held("business-licence")
    assert not ResultDriver(cases_database).held()


@pytest.mark.parametrize(("item", "action"), [("birth-registration", "approve"), ("residence-permit", "refuse")])
def test_a_refusal_and_what_is_only_there_on_paper_are_no_certificates(office, item, action):
    number = office.decide(item, action)
    result, content = office.newest(number)
    assert result.form == "decision"
    assert (result.valid_until, content.reason) == (None, "because")
    assert not office.held(result.paper)


def test_reopening_revokes_the_certificate_and_a_new_decision_supersedes_it(office):
    number = office.decide()
    office.act(number, "reopen", versions="*")
    assert office.rows(number) == [(1, "revoked", "reopened")]
    assert not office.held()
    office.approve_anyway(number)
    assert office.rows(number) == [(1, "superseded", "reopened"), (2, "valid", None)]
    [(result, _)] = office.held()
    assert result.document_number == f"{number}-2"


def test_of_two_certificates_issued_concurrently_one_is_valid(office):
    first, second = office.file(), office.file()
    for number in (first, second):
        office.act(number, "accept", CLERK)
        office.upload({"number": number}, "photo", media_type="image/jpeg")
    waiting = text("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted")

    def is_waiting():
        with office.database.transaction() as session:
            return session.execute(waiting).scalar_one()

    with ThreadPoolExecutor(1) as other:
        with office.database.transaction() as session:
            tx = transaction(session, OFFICER, NOW + timedelta(seconds=1))
            act_as_staff(tx, first, "approve", note="because", versions="*")
            decided = other.submit(office.approve_anyway, second)
            wait_until("the other decision waits", is_waiting)
        decided.result()
    assert office.rows(first) == [(1, "superseded", "renewed")]
    assert office.rows(second) == [(1, "valid", None)]


def test_an_action_that_is_refused_issues_nothing(office):
    number = office.file()
    with pytest.raises(Exception, match="approve"):
        office.act(number, "approve")
    assert office.rows(number) == []


@pytest.mark.parametrize(
    ("issued", "months", "until"),
    [
        (date(2026, 3, 2), 12, date(2027, 3, 2)),
        (date(2026, 1, 31), 1, date(2026, 2, 28)),
        (date(2027, 12, 31), 2, date(2028, 2, 29)),
        (date(2026, 3, 2), None, None),
    ],
)
def test_a_term_of_months_ends_with_the_same_day_or_the_last_one_of_its_month(issued, months, until):
    assert domain.last_day(issued, months) == until


def strangers(office):
    return [
        Actor(subject=str(uuid.uuid4()), client="web"),
        FOREIGNER,
        Actor(subject="dept-market-regulation", client="dept-market-regulation", department="market-regulation"),
        replace(office.citizen, act="bob", mandate=Mandate(item="sole-trader")),
    ]


@pytest.mark.attack("somebody else's result is read, downloaded or revoked")
def test_strangers_get_not_found_when_they_read_download_or_revoke_a_result(office):
    number = office.decide()
    for stranger in strangers(office):
        for attempt in (office.read, office.download, office.revoke):
            with pytest.raises(NotFound) as refused:
                attempt(number, stranger)
            assert refused.value.args == ("result", number)
    assert office.read(number)["downloads"] == []
    assert office.verify(office.read(number)["code"])["status"] == "valid"


def test_the_holders_first_download_delivers_the_result(office):
    number = office.decide()
    printed = office.download(number)
    assert [field["value"] for field in printed["fields"]][:1] == ["张晓兰"]
    office.download(number, language="zh-Hant")
    read = office.read(number)
    assert read["delivered_by"] == "download"
    assert [(each["actor"], each["channel"], each["language"]) for each in read["downloads"]] == [
        ("citizen", "web", "zh-Hant"),
        ("citizen", "web", "en"),
    ]
    assert not office.access_events()
    with office.database.transaction() as session:
        events = session.execute(
            text("SELECT event, details FROM case_history WHERE number = :number ORDER BY sequence"), {"number": number}
        ).all()
    assert [event for event, _ in events].count("case.delivered") == 1
    assert events[-1].details == {"way": "download"}


def test_a_clerk_who_prints_it_for_the_citizen_has_handed_it_over_at_the_counter(office):
    number = office.decide()
    office.download(number, replace(office.citizen, act="carol", channel="hall", client="hall", hall="civic-centre"))
    read = office.read(number)
    assert read["delivered_by"] == "counter"
    assert (read["downloads"][0]["actor"], read["downloads"][0]["hall"]) == ("clerk", "civic-centre")
    assert [(access["viewer"], access["role"], access["what"]) for access in office.access_events()] == [
        ("carol", "clerk", "result")
    ]


def test_the_tracking_number_is_shown_to_the_applicant_and_is_in_no_event(office):
    number = office.decide()
    for wrong, rule in (
        ({"way": "counter", "tracking": "SF12345678"}, "byPost"),
        ({"way": "post", "tracking": "?" * 8}, "pattern"),
    ):
        with pytest.raises(InvalidInput) as refused:
            office.act(number, "deliver", details=wrong)
        assert [(error["pointer"], error["rule"]) for error in refused.value.faults] == [("/tracking", rule)]
    office.act(number, "deliver", details={"way": "post", "tracking": "SF12345678"})
    with office.database.transaction() as session:
        last = case_file.get_history(transaction(session, office.citizen), number)["items"][-1]
        bodies = session.execute(text("SELECT body FROM outbox WHERE subject = :n"), {"n": number}).scalars().all()
        served = rateable_encounters.get_encounters(transaction(session, office.citizen), number)["encounters"]
    assert last["details"] == {"way": "post", "tracking": "SF12345678"}
    assert not any("SF12345678" in body for body in bodies)
    assert [each["event"] for each in served] == ["case.submitted", "case.closed"], (
        "sending a result by post is no encounter with the applicant"
    )
    office.download(number)
    assert office.read(number)["delivered_by"] == "post"


def test_an_officers_download_is_logged_and_is_no_delivery(office):
    number = office.decide()
    office.download(number, OFFICER)
    assert office.read(number)["delivered_by"] is None
    assert office.read(number)["downloads"][0]["actor"] == "officer"
    assert [(access["viewer"], access["what"]) for access in office.access_events()] == [("dan", "result")]


def test_downloads_of_a_result_are_rate_limited(office):
    number = office.decide()
    for _ in range(30):
        office.download(number)
    with pytest.raises(TooManyAttempts):
        office.download(number)
    office.download(number, OFFICER)
    office.download(number, at=NOW + timedelta(minutes=2))


@pytest.mark.attack("a result's verification code reveals its holder")
def test_verifying_a_code_shows_the_status_and_only_a_masked_name(office):
    number = office.decide()
    code = office.read(number)["code"]
    for typed in (code, code.upper(), code.replace("-", " ")):
        found = office.verify(typed)
        assert (found["status"], found["number"], found["holder"]) == ("valid", f"{number}-1", "张**")
        assert found["department"] == "civil-affairs"
        payload = json.dumps(found, ensure_ascii=False)
        assert "晓兰" not in payload
        assert "11010519491231002X" not in payload
        assert office.citizen.subject not in payload
    assert office.verify(code, at=datetime(2027, 3, 3, tzinfo=UTC))["status"] == "expired"


@pytest.mark.attack("the code of a document is guessed")
def test_wrong_codes_are_not_found_and_are_rate_limited_per_ip(office):
    code = office.read(office.decide())["code"]
    token = request_context.client_ip.set(f"198.51.100.{uuid.uuid4().int % 250}")
    try:
        for _ in range(VERIFY_IP.burst + 5):
            assert office.verify(code)["status"] == "valid"
        for wrong in ("", "x", "2" * 16, code[:-1], "\x00" * 16, "张" * 200):
            refused = office.verify(wrong)
            assert (type(refused), refused.args) == (NotFound, ("result",))
        for _ in range(VERIFY_IP.burst):
            office.verify("wrong")
        assert isinstance(office.verify(code), TooManyAttempts)
        assert office.verify(code, at=NOW + timedelta(seconds=11))["status"] == "valid"
    finally:
        request_context.client_ip.reset(token)


@pytest.mark.attack("a revoked certificate is shown as valid")
def test_a_revoked_result_verifies_as_revoked_and_cannot_be_downloaded_or_delivered(office):
    number = office.decide()
    code = office.read(number)["code"]
    office.revoke(number)
    assert office.read(number)["end_reason"] == "error"
    found = office.verify(code)
    assert found["status"] == "revoked"
    assert found["end_reason"] is None, "only the office and the holder are told the reason"
    assert "because" not in json.dumps(found)
    assert not office.held()
    with pytest.raises(ActionNotAllowed):
        office.download(number)
    with pytest.raises(ActionNotAllowed):
        office.revoke(number)
    with pytest.raises(ActionNotAllowed):
        office.act(number, "deliver", CLERK, details={"way": "counter"})
    with office.database.transaction() as session:
        assert "deliver" not in case_file.get_case_file(transaction(session, CLERK), number)["actions"]
    with office.database.transaction() as session:
        entry = load_history(transaction(session), number)[-1]
    assert (entry.event, entry.note, entry.details) == ("case.result-revoked", "because", {"reason": "error"})


def test_a_result_names_the_department_that_decided(office):
    number = office.file()
    office.given(places=read_places()).act(number, "transfer", versions="*", details={"to": "market-regulation"})
    office.act(number, "accept", CLERK)
    office.approve_anyway(number, replace(OFFICER, subject="eve", department="market-regulation"))
    for found in (office.read(number), office.verify(office.read(number)["code"])):
        # the name in the item belongs to another department
        assert (found["department"], found["department_name"]["zh-Hans"]) == ("market-regulation", "市场监督管理局")


def issuer_read(office, number, places):
    with office.database.transaction() as session:
        tx = transaction(session, office.citizen, NOW, places=places)
        return queries.get_result(tx, number, None)["department_name"]["zh-Hans"]


@pytest.mark.parametrize("is_of_previous_release", [False, True])
def test_a_result_keeps_the_name_of_its_authority_when_the_directory_changes(office, is_of_previous_release):
    number = office.file()
    office.act(number, "accept", CLERK)
    office.given(places=read_places()).approve_anyway(number)
    if is_of_previous_release:
        with office.database.transaction() as session:
            session.execute(text("UPDATE results SET issuer_name = NULL WHERE number = :number"), {"number": number})
            assert NameIssuers.convert(transaction(session, places=read_places()), "").converted == 1
    key = "public-security", "511602"
    renamed = replace(read_places().issuers[key], name={"zh-Hans": "公安局"})
    assert issuer_read(office, number, replace(read_places(), issuers={key: renamed})) == "四川省广安市公安局广安区分局"


@pytest.mark.parametrize(
    ("asked", "pointers"),
    [
        ({"reason": "spite"}, ["/reason"]),
        ({"note": " "}, ["/note"]),
        ({"reason": None, "note": None}, ["/note", "/reason"]),
    ],
)
def test_revoking_needs_a_valid_reason_and_a_note(office, asked, pointers):
    number = office.decide()
    with pytest.raises(InvalidInput) as refused:
        office.revoke(number, **asked)
    assert [error["pointer"] for error in refused.value.faults] == pointers
    assert office.rows(number) == [(1, "valid", None)]


@pytest.mark.attack("somebody else's result is read, downloaded or revoked")
def test_only_officers_of_the_department_revoke(office):
    number = office.decide()
    for actor in (office.citizen, CLERK):
        with pytest.raises(NotPermitted):
            office.revoke(number, actor)
    assert office.rows(number) == [(1, "valid", None)]


def test_my_certificates_are_listed_newest_first_and_decisions_are_not_among_them(office):
    numbers = [office.decide(at=NOW + timedelta(minutes=n)) for n in range(3)]
    office.decide(action="refuse")
    office.revoke(numbers[-1], SUPERVISOR, "misused")
    first = office.do(queries.list_certificates, None, 2)
    rest = office.do(queries.list_certificates, first["next"], 2)
    found = [*first["items"], *rest["items"]]
    assert [each["case"] for each in found] == numbers[::-1]
    # each certificate has replaced the one before it
    assert [each["status"] for each in found] == ["revoked", "superseded", "superseded"]
    assert rest["next"] is None
    with pytest.raises(NotPermitted):
        office.do(
            queries.list_certificates, None, 2, actor=replace(office.citizen, act="bob", mandate=Mandate(case="1"))
        )


def test_a_list_of_any_length_takes_as_many_queries(office):
    def count():
        queries_made = []
        listener = lambda *args: queries_made.append(args[2])  # noqa: E731
        event.listen(Engine, "before_cursor_execute", listener)
        try:
            office.do(queries.list_certificates, None, 50)
        finally:
            event.remove(Engine, "before_cursor_execute", listener)
        return len(queries_made)

    office.decide()
    one = count()
    for _ in range(3):
        office.decide()
    assert count() == one


def test_verification_lists_the_digests_of_downloaded_documents(office):
    number = office.decide()
    code = office.read(number)["code"]
    office.record_download(number, office.citizen, "en", "a" * 64)
    office.record_download(number, office.citizen, "en", "a" * 64)
    with pytest.raises(InvalidInput):
        office.record_download(number, office.citizen, "en", "b")
    with pytest.raises(NotFound):
        office.record_download(number, replace(office.citizen, subject="somebody"), "en", "b" * 64)
    assert office.verify(code)["documents"] == [{"language": "en", "sha256": "a" * 64}]


def test_a_document_of_a_superseded_result_is_not_recorded_for_the_new_one(office):
    number = office.decide()
    before = office.newest(number)[0].id
    office.act(number, "reopen", versions="*")
    office.approve_anyway(number)
    with pytest.raises(ActionNotAllowed):
        office.record_download(number, office.citizen, "en", "a" * 64, made_of=before)
    read = office.read(number)
    assert (read["downloads"], office.verify(read["code"])["documents"]) == ([], [])


def test_nothing_is_delivered_before_its_document_was_made(office):
    number = office.decide()
    with office.database.transaction() as session:
        result_commands.download_result(transaction(session, office.citizen, NOW), KEYS, number, "en", None)
    assert office.read(number)["downloads"] == []
    with office.database.transaction() as session:
        way = session.execute(text("SELECT delivered_by FROM cases WHERE number = :number"), {"number": number})
        assert way.scalar_one() is None


def test_a_revoked_result_stays_revoked_when_the_case_is_decided_again(office):
    number = office.decide()
    office.revoke(number, SUPERVISOR, "false-statement")
    office.act(number, "reopen", SUPERVISOR, at=NOW + timedelta(days=1), versions="*")
    office.approve_anyway(number, OFFICER, at=NOW + timedelta(days=90))
    assert office.rows(number) == [(1, "revoked", "false-statement"), (2, "valid", None)]
