"""Property-based test of the life cycle of evidence: consents, answers of sources that are late, refuse or find
nothing, corrections of the answers by which they search, withdrawals and submissions. After each step two questions are
asked. Does each document that is there fit the form as it is now? Can the applicant always go on?"""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from typing import Any, NamedTuple

import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from chassis.domain.working_days import WEEKDAYS, add_days, day_of
from onehall.contracts.errors import ActionNotAllowed, CorrectionAlreadyRequested, InvalidInput, NotFound, NotPermitted
from services.cases.documents.evidence import applicant_decisions, domain
from services.cases.documents.evidence import queries as evidence_queries
from services.cases.documents.evidence.requests_without_agreement import release_uncovered
from services.cases.rules.workflow import states
from services.cases.rules.workflow.permissions import ANY_VERSION
from tests.support.cases.driver import CLERK, NOW
from tests.support.cases.family_evidence import BROTHER, ELDER, POLICE, REGISTER, SISTER, YOUNGER, Family
from tests.support.cases.shared_evidence import CATALOGUE, OFFICERS, REGISTRATION, SOURCE
from tests.support.cases.shared_evidence import DOCUMENT as CERTIFICATE
from tests.support.cases.transactions import opened, transaction

pytestmark = pytest.mark.slow

# a few in the usual run, and many when somebody looks for new ones (the profile `search`)
EXAMPLES = settings().max_examples // 12

HOSPITAL = {ELDER: BROTHER, YOUNGER: SISTER}
HOUSEHOLD = {"household_number": "510000001", "head_name": "陈小梅", "address": "春熙路 1 号"}
DOCUMENTS = {CERTIFICATE: SOURCE, REGISTER: POLICE}
REFUSALS = (ActionNotAllowed, CorrectionAlreadyRequested, InvalidInput, NotFound, NotPermitted)


class Request(NamedTuple):
    """A request as its source has read it. It may answer much later."""

    document: str
    id: str
    keys: dict[str, str]
    asked_at: str


class Life:
    """A mother who registers one of her two children, the clerk, and the two sources."""

    def __init__(self, family: Family) -> None:
        self.family, self.now, self.read, self.required = family, NOW, list[Request](), set[str]()
        family.begin()

    def try_to(self, act: Any, *about: Any, **more: Any) -> bool:
        try:
            act(*about, **more)
        except REFUSALS:
            return False
        return True

    def consent(self, document: str) -> None:
        self.try_to(self.family.ask, document, self.now)

    def read_request(self, document: str) -> None:
        """Let the source read its request."""
        shown = self.family.document(document=document)
        if shown["status"] in domain.WAITING:
            with self.family.database.transaction() as session:
                tx = transaction(session, DOCUMENTS[document], self.now, CATALOGUE)
                found = evidence_queries.get_request(tx, shown["id"])
            self.read.append(Request(document, found["id"], found["keys"], found["asked_at"]))

    def answer(self, result: str, *, sends_asked_at: bool, is_first: bool) -> None:
        """Let a source answer a request that it has read some time ago."""
        if not self.read:
            return
        request = self.read.pop(0 if is_first else -1)
        payload: dict[str, Any] = {"asked_at": request.asked_at} if sends_asked_at else {}
        if result == domain.PROVIDED and request.keys:
            number = request.keys.get("certificate_number")
            payload["fields"] = HOSPITAL[number] if number else HOUSEHOLD
        if result == domain.NEEDS_CITIZEN:
            payload["reason"] = "Please come to us"
        reply = partial(self.family.reply, result, payload.pop("fields", None), request.document, self.now)
        self.try_to(reply, DOCUMENTS[request.document], **payload)

    def decide(self, document: str, act: str) -> None:
        self.try_to(self.family.decide_on_evidence, act, document, self.now)

    def take_over(self, document: str) -> None:
        """Correct the form with the document."""

        def correct() -> None:
            with self.family.database.transaction() as session:
                tx = transaction(session, self.family.citizen, self.now, CATALOGUE)
                applicant_decisions.correct_form(tx, self.family.case, document, None, ANY_VERSION)

        self.try_to(correct)

    def request_correction(self, *things: str) -> None:
        """Let staff ask for a document or for the right number, until the next working day. They may ask again for what
        they have named in their first request."""
        until = add_days(WEEKDAYS, day_of(self.now), 1).isoformat()
        named = [{"document": each} if each in DOCUMENTS else {"text": each} for each in things]
        details = {"missing": named, "until": until}
        if self.try_to(self.family.act_on, "request_correction", CLERK, self.now, details=details):
            self.required = DOCUMENTS.keys() & set(things)

    def correct(self, number: str | None) -> None:
        answers = {"birth_certificate_number": number} if number else {}
        form = self.family.form() | answers
        self.try_to(self.family.act_on, "correct", self.family.citizen, self.now, form=form)

    def wait(self, hours: int) -> None:
        was_relied_on = self.is_relied_on()
        self.now += timedelta(hours=hours)
        self.family.pass_time(self.now)
        self.family.pass_clock(self.now)
        if hours <= 24 and was_relied_on:
            assert self.status != states.LAPSED, "the applicant had no day for what the source does not have"

    @property
    def status(self) -> str:
        return str(self.family.file_of()["case"]["status"])

    def is_relied_on(self) -> bool:
        """Return whether staff wait for a document that its source still has time to give."""
        return self.status == states.CORRECTION_REQUESTED and any(
            each["status"] == domain.ASKED and each["document"] in self.required for each in self.family.shown()
        )

    def check(self) -> None:
        form, file = self.family.form(), self.family.file_of()
        is_open = file["case"]["status"] in states.OPEN
        for reader in (self.family.citizen, OFFICERS[REGISTRATION]):
            for evidence in self.family.shown(reader):
                number = evidence["fields"].get("certificate_number")
                assert number in (None, form["birth_certificate_number"]), "somebody else's document is there"
        listed = {each["code"] for each in file["documents"]["asked"]}
        for evidence in file["evidence"] if is_open else ():
            can_go_on = evidence["status"] in domain.FETCHED or evidence["may"] or evidence["document"] in listed
            assert can_go_on, f"nothing can be done about {evidence['document']}"
        if file["case"]["status"] == states.CORRECTION_REQUESTED:
            fetched = {each["document"] for each in file["evidence"] if each["status"] in domain.FETCHED}
            assert not fetched & set(file["outstanding"]), "the page says that it comes, and the submission refuses it"


ACTS = st.one_of(
    st.tuples(st.just("consent"), st.sampled_from(sorted(DOCUMENTS))),
    st.tuples(st.just("read_request"), st.sampled_from(sorted(DOCUMENTS))),
    st.tuples(st.just("answer"), st.sampled_from(domain.RESULTS), st.booleans(), st.booleans()),
    st.tuples(st.just("decide"), st.sampled_from(sorted(DOCUMENTS)), st.sampled_from(["use", "decline", "withdraw"])),
    st.tuples(st.just("take_over"), st.sampled_from(sorted(DOCUMENTS))),
    st.sampled_from([("request_correction", "the number", REGISTER), ("request_correction", "the number")]),
    st.tuples(st.just("correct"), st.sampled_from([None, ELDER, YOUNGER])),
    st.tuples(st.just("wait"), st.sampled_from([1, 24, 100])),
)


def do(life: Life, act: str, *about: Any) -> None:
    # a source names a request by its time, and nobody corrects a form and asks again within a millisecond
    life.now += timedelta(seconds=1)
    if act == "answer":
        result, sends_asked_at, is_first = about
        life.answer(result, sends_asked_at=sends_asked_at, is_first=is_first)
    else:
        getattr(life, act)(*about)


@pytest.fixture
def family(cases_database):
    family = Family(cases_database)
    family.agree()
    yield family
    family.end()
    release_uncovered(partial(opened, cases_database, now=NOW))


@settings(max_examples=EXAMPLES, suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow])
@given(acts=st.lists(ACTS, min_size=6, max_size=16))
@example(acts=[("request_correction", "the number"), ("correct", None), ("request_correction", "the number", REGISTER)])
@example(
    acts=[
        ("request_correction", "the number"),
        ("correct", YOUNGER),
        ("consent", CERTIFICATE),
        ("answer", domain.PROVIDED, True, False),
    ]
)
def test_each_document_fits_the_form_and_the_applicant_can_always_go_on(family, acts):
    life = Life(family)
    for act in (("consent", CERTIFICATE), ("read_request", CERTIFICATE), *acts):
        do(life, *act)
        life.check()
