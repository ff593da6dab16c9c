"""The progress of a case without signing in: who sees what, and that nobody can guess codes or lock others out."""

import secrets
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from sqlalchemy import text

from chassis.db import rate_limits
from chassis.util import readable_codes, request_context
from onehall.contracts import typed
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound, NotPermitted, TooManyAttempts
from services.cases.casework.progress import commands as progress_commands
from services.cases.casework.progress import queries, rateable_encounters, tool_calls
from services.cases.casework.progress import standing as case_standing
from services.cases.casework.progress.codes import (
    LINK_DAYS,
    PROGRESS_ASSISTANT,
    PROGRESS_CASE,
    PROGRESS_IP,
    Decoded,
    ProgressKeys,
)
from services.cases.catalogue.yaml_loader import shipped
from tests.support.cases.driver import OFFICER, CaseDriver
from tests.support.cases.transactions import transaction
from tests.support.checks.sql_counter import counting

CATALOGUE = shipped()
NOW = datetime(2100, 3, 2, 1, 30, tzinfo=UTC)
KEYS = ProgressKeys("A" * 43)
WRONG = "2222-2222-2222"


@contextmanager
def calling_from(client_ip):
    token = request_context.client_ip.set(client_ip)
    yield
    request_context.client_ip.reset(token)


@pytest.fixture(autouse=True)
def client_ip():
    """Let each test call from another network. The rate limits for wrong codes count by IP address, so tests would
    otherwise lock each other out."""
    with calling_from(f"2001:db8:{secrets.randbelow(65536):x}:{secrets.randbelow(65536):x}::1"):
        yield


class Progress(CaseDriver):
    now = NOW
    item = "elderly-card"
    assurance = 0
    note = None

    def __init__(self, database):
        super().__init__(database)
        self.case = self.submit_form()
        self.number = self.case["number"]

    def code(self, actor=None):
        with self.database.transaction() as session:
            return queries.code_for(transaction(session, actor or self.citizen), KEYS, self.case)

    def look_up(self, code, number=None, keys=KEYS):
        """Look up the progress of a case by its code, as the entrypoint does. A wrong code counts as an attempt,
        although this raises an error."""
        with self.database.transaction() as session:
            found = queries.look_up(
                transaction(session, now=self.now), keys, self.number if number is None else number, code
            )
        if isinstance(found, Exception):
            raise found
        return found

    def refused(self, code, number=None, keys=KEYS):
        with pytest.raises((NotFound, TooManyAttempts)) as refusal:
            self.look_up(code, number, keys)
        return refusal.value

    def renew(self, actor=None):
        with self.database.transaction() as session:
            return progress_commands.renew_code(transaction(session, actor or self.citizen), KEYS, self.number)

    def withdraw(self, actor=None):
        with self.database.transaction() as session:
            progress_commands.withdraw_code(transaction(session, actor or self.citizen), self.number)


@pytest.fixture
def progress(cases_database):
    return Progress(cases_database)


def test_number_and_code_show_states_and_days_and_nothing_of_the_person(progress):
    missing = [{"document": "id-photo"}, {"text": "the telephone of Mrs Zhang, 13800000000"}]
    known = [each["code"] for each in CATALOGUE.get("elderly-card").description["documents"]]
    missing[0]["document"] = known[0]
    progress.act("claim", OFFICER)
    progress.act("request_correction", OFFICER, note="Zhang San, call me", details={"missing": missing})
    shown = progress.look_up(progress.code())
    assert shown["status"] == "correction_requested"
    assert shown["awaited"] == "applicant"
    assert shown["answer_by"] is not None
    assert len(shown["missing"]) == 1, "what staff wrote in their own words is shown only on the case's own page"
    assert [entry["event"] for entry in shown["history"]] == ["case.submitted", "case.correction-requested"]
    dumped = str(shown)
    for private in (progress.citizen.subject, "dan", "Zhang", "13800000000", "full_name", "officer"):
        assert private not in dumped


def test_the_code_may_be_typed_as_people_type(progress):
    code = progress.code()
    assert len(typed.code(code)) == 10
    assert set(typed.code(code)) <= set(readable_codes.ALPHABET), (
        "the alphabet leaves out characters that are easily mistaken, such as 0 and o"
    )
    copied = f"申请编号 {progress.number}，查询码 {code}。"
    spellings = (code.upper(), code.replace("-", " "), code.replace("-", "—"), f"  {typed.code(code)}\u200b", copied)
    for spelling in spellings:
        for number in (progress.number, ""):
            assert progress.look_up(spelling, number)["number"] == progress.number


def test_a_code_of_a_previous_release_opens_its_case_with_the_number():
    """People still have receipts with codes of previous releases."""
    number, codes = "202612220000000030", ("tqnz-n56b-pdk8", "3t4y-r9e3-njzu")
    assert [KEYS.is_right(number, renewals, code) for renewals, code in enumerate(codes)] == [True, True]
    assert not KEYS.is_right(number, 1, codes[0])
    assert KEYS.decode_code(codes[0]) == [], "without its number, the code opens no case"


def test_a_case_has_a_new_code_each_time_however_often(progress):
    codes = [progress.code(), *(progress.renew() for _ in range(30))]
    assert len(set(codes)) == len(codes)
    assert [progress.refused(code).args for code in codes[:3]] == [("progress",)] * 3
    assert progress.look_up(codes[-1])["number"] == progress.number


def test_a_link_can_be_made_after_any_number_of_code_renewals():
    """The links in many people's emails are made in one batch, which must not fail."""
    now, number = datetime(2026, 12, 22, tzinfo=UTC), "202612220000000030"
    assert KEYS.decode_link(KEYS.link_to(number, 2**31 - 1, now), now) == Decoded(number, 2**31 - 1)


def link_of(progress, status="accepted"):
    with progress.database.transaction() as session:
        tx = transaction(session, progress.citizen, progress.now)
        return case_standing.with_codes(tx, KEYS, {progress.number: {"status": status}})[progress.number][
            "progress_link"
        ]


def follow(progress, link):
    with progress.database.transaction() as session:
        return queries.follow_link(transaction(session, now=progress.now), KEYS, link)


@pytest.mark.attack("somebody uses the progress link in a forwarded email")
def test_the_link_of_a_mail_shows_what_the_code_shows_and_opens_nothing_else(progress):
    link = link_of(progress)
    assert follow(progress, link) == progress.look_up(progress.code())
    for number in (progress.number, ""):
        progress.refused(link, number)
        with progress.database.transaction() as session:
            rating = rateable_encounters.look_up_encounters(transaction(session, now=progress.now), KEYS, number, link)
        assert isinstance(rating, NotFound), "a link that somebody has passed on allows no rating"
    assert isinstance(follow(progress, progress.code()), NotFound)
    assert isinstance(follow(progress, link[:-2]), NotFound)


@pytest.mark.attack("somebody uses the progress link in a forwarded email")
def test_a_link_expires_and_is_revoked_with_the_code(progress):
    link = link_of(progress)
    progress.renew()
    assert isinstance(follow(progress, link), NotFound)
    newer = link_of(progress)
    progress.now += timedelta(days=LINK_DAYS)
    assert follow(progress, newer)["number"] == progress.number
    progress.now += timedelta(days=1)
    assert isinstance(follow(progress, newer), NotFound)
    newest = link_of(progress)
    progress.withdraw()
    assert isinstance(follow(progress, newest), NotFound)
    assert link_of(progress) is None


def test_only_the_applicant_and_the_counter_get_the_code(progress):
    at_counter = Actor(subject=progress.citizen.subject, client="hall", channel="hall", act="carol")
    assert progress.code() == progress.code(at_counter) is not None
    for other in (
        OFFICER,
        Actor(subject="bob", client="web"),
        Actor(subject=progress.citizen.subject, client="web", act="agent"),
        Actor(subject=progress.citizen.subject, client="rp-test"),
    ):
        assert progress.code(other) is None
        for act, word in ((progress.renew, "renew_progress_code"), (progress.withdraw, "withdraw_progress_code")):
            with pytest.raises((NotFound, NotPermitted)) as refused:
                act(other)
            assert refused.type is NotFound or refused.value.args == (word,)


@pytest.mark.attack("somebody finds out which case numbers exist")
def test_wrong_numbers_and_wrong_or_withdrawn_codes_get_the_same_error_and_queries(progress, cases_database):
    code = progress.code()
    refusals, work = [], []
    with counting(cases_database) as statements:
        for number, wrong in (("202603029999999999", code), ("x", code), (progress.number, WRONG), (None, None)):
            if number is None:
                progress.withdraw()
            statements.clear()
            refusals.append(progress.refused(wrong or code, number))
            work.append(list(statements))
    assert {(type(each), each.args) for each in refusals} == {(NotFound, ("progress",))}
    assert all(each == work[0] for each in work)


def test_a_new_code_ends_the_one_before_and_a_withdrawn_one_never_comes_back(progress):
    first = progress.code()
    second = progress.renew()
    assert progress.refused(first).args == ("progress",)
    assert progress.look_up(second)
    progress.withdraw()
    assert progress.code() is None
    third = progress.renew()
    assert len({first, second, third}) == 3
    assert progress.look_up(third)


def test_a_code_under_the_previous_key_is_valid_while_that_key_is_set(progress):
    code = progress.code()
    assert progress.look_up(code, keys=ProgressKeys("B" * 43, "A" * 43))
    with pytest.raises(NotFound):
        progress.look_up(code, keys=ProgressKeys("B" * 43))


@pytest.mark.attack("the code that shows a case's progress is guessed")
def test_guesses_are_rate_limited_per_case_without_locking_out_the_applicant(progress):
    for guess in range(PROGRESS_CASE.burst):
        with calling_from(f"198.51.100.{guess}"):
            assert isinstance(progress.refused(WRONG), NotFound)
    with calling_from("198.51.100.200"):
        assert progress.refused(WRONG).args == (PROGRESS_CASE.seconds,)
    assert progress.look_up(progress.code())["number"] == progress.number
    progress.now += PROGRESS_CASE.refill
    assert isinstance(progress.refused(WRONG), NotFound)


@pytest.mark.attack("the code that shows a case's progress is guessed")
def test_guesses_without_a_case_number_are_rate_limited_per_ip(progress):
    for _ in range(PROGRESS_IP.burst):
        assert isinstance(progress.refused("22222-22222", ""), NotFound)
    assert progress.refused(progress.code(), "").args == (PROGRESS_IP.seconds,)


@pytest.mark.attack("the code that shows a case's progress is guessed")
def test_the_rate_limit_per_ip_spans_cases_and_counts_only_wrong_codes(progress):
    code = progress.code()
    for _ in range(PROGRESS_IP.burst - 1):
        progress.refused(WRONG, number=str(secrets.randbelow(10**17)))
    for _ in range(3):
        progress.look_up(code)
    progress.refused(WRONG)
    assert progress.refused(code).args == (PROGRESS_IP.seconds,), "codes from this address are no longer looked up"
    with calling_from("203.0.113.9"):
        assert progress.look_up(code)
    progress.now += timedelta(minutes=2)
    assert progress.look_up(code)


def test_an_assistant_has_a_larger_limit_for_its_ip_and_the_same_for_a_case(progress):
    keys = ProgressKeys("A" * 43, assistant_networks="198.51.100.0/28")
    with calling_from("198.51.100.3"):
        refusals = [progress.refused(WRONG, keys=keys) for _ in range(PROGRESS_IP.burst + 1)]
        assert sum(isinstance(refusal, NotFound) for refusal in refusals) == PROGRESS_CASE.burst
        assert progress.look_up(progress.code(), keys=keys)
        with progress.database.transaction() as session:
            for _ in range(PROGRESS_ASSISTANT.burst):
                rate_limits.take(session, keys.buckets(""), progress.now)
        assert progress.refused(progress.code(), "", keys).args == (PROGRESS_ASSISTANT.seconds,)
    for other in ("198.51.100.16", "wechat somebody"):
        with calling_from(other):
            assert keys.buckets("")[0].rule == PROGRESS_IP


def test_codes_are_not_stored_in_plain_text(progress, cases_database):
    code = progress.renew()
    progress.refused(WRONG)
    with cases_database.transaction() as session:
        stored = [*session.execute(text("SELECT * FROM progress_access")), *session.execute(text("TABLE rate_limits"))]
    assert stored
    assert typed.code(code) not in str(stored).replace("-", "")
    assert progress.number not in str([row for row in stored if len(row) == 3 and row[0].startswith("progress-")])


def test_a_mail_gets_the_code_of_a_closed_case_only(cases_database):
    progress = Progress(cases_database)

    def code(status):
        with cases_database.transaction() as session:
            tx = transaction(session, progress.citizen)
            return case_standing.with_codes(tx, KEYS, {progress.number: {"status": status}})[progress.number]

    assert code("accepted").keys() == {"status", "progress_link"}
    assert code("closed")["progress_code"] == progress.code()
    progress.renew()
    assert code("closed")["progress_code"] == progress.code()
    progress.withdraw()
    assert code("closed")["progress_code"] is None


def test_the_code_shows_encounters_without_personal_data(cases_database):
    progress = Progress(cases_database)
    with cases_database.transaction() as session:
        shown = rateable_encounters.look_up_encounters(
            transaction(session, now=NOW), KEYS, progress.number, progress.code()
        )
        own = rateable_encounters.get_encounters(transaction(session, progress.citizen), progress.number)
        wrong = rateable_encounters.look_up_encounters(transaction(session, now=NOW), KEYS, progress.number, WRONG)
        with pytest.raises(NotFound):
            rateable_encounters.get_encounters(transaction(session, Actor("bob", "web")), progress.number)
    assert isinstance(wrong, NotFound)
    assert [(each["sequence"], each["event"]) for each in shown["encounters"]] == [(1, "case.submitted")]
    assert shown | {"is_by_code": False} == own


def test_calls_of_tools_are_limited_by_ip_and_an_assistant_has_more(progress):
    keys = ProgressKeys("A" * 43, assistant_networks="203.0.113.0/28")

    def exceed_usual_limit(ip):
        with calling_from(ip), progress.database.transaction() as session:
            for _ in range(tool_calls.TOOLS_IP.burst + 1):
                tool_calls.count_call(SimpleNamespace(session=session, now=progress.now), keys)

    exceed_usual_limit("203.0.113.3")
    with pytest.raises(TooManyAttempts):
        exceed_usual_limit("203.0.113.16")
