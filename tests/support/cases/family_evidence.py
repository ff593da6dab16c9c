"""A catalogue and a test driver for evidence about several members of a family."""

from __future__ import annotations

from functools import partial

from sqlalchemy import text

from cli.upgrade.outdated_evidence import RecheckEvidence
from onehall.contracts.actors import Actor
from services.cases.core import store as cases
from services.cases.documents.evidence import applicant_decisions, consent
from services.cases.documents.evidence import commands as evidence
from services.cases.documents.evidence import queries as evidence_queries
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.driver import CLERK, NOW, Driver
from tests.support.cases.shared_evidence import (
    CATALOGUE,
    CERTIFICATE_FIELDS,
    DOCUMENT,
    REGISTRATION,
    SOURCE,
    Birth,
)
from tests.support.cases.transactions import ID_NUMBER, opened, transaction
from tests.support.conversions import convert_all

ELDER, YOUNGER = "Z510000001", "Z510000002"
BROTHER = CERTIFICATE_FIELDS | {"certificate_number": ELDER, "child_name": "陈平平", "child_birth_date": "2022-01-05"}
SISTER = CERTIFICATE_FIELDS | {"certificate_number": YOUNGER}
REGISTER = "household-register"
POLICE = Actor(subject="dept-ps", client="dept-ps", department="public-security", scopes=("cases",))


class Family(Birth):
    """A mother with two children. She registers the younger one, and first types the number of the elder one's
    certificate of birth."""

    item = REGISTRATION

    def begin(self, item=REGISTRATION, **answers):
        own = {"applicant_id_number": ID_NUMBER} if item == REGISTRATION else {}
        self.item = item
        self.case = self.submit_form(**{"birth_certificate_number": ELDER} | own | answers)["number"]
        return self.case

    def numbers(self):
        return {self.item: self.case}

    def ask(self, document=DOCUMENT, at=NOW):
        with self.database.transaction() as session:
            tx = transaction(session, self.citizen, at, CATALOGUE)
            return consent.consent(tx, self.case, document)["status"]

    def decide_on_evidence(self, act, document=DOCUMENT, at=NOW, reason=None):
        with self.database.transaction() as session:
            tx = transaction(session, self.citizen, at, CATALOGUE)
            return applicant_decisions.decide(tx, self.case, document, act, reason)["status"]

    def reply(self, result="provided", fields=None, document=DOCUMENT, at=NOW, source=SOURCE, **more):
        known = next(each["id"] for each in self.shown() if each["document"] == document)
        payload = {"number": self.case, "result": result} | ({"fields": fields} if fields else {}) | more
        with self.database.transaction() as session:
            return evidence.answer(transaction(session, source, at, CATALOGUE), known, payload)

    def shown(self, actor=None, number=None):
        with self.database.transaction() as session:
            return evidence_queries.list_of_case(
                transaction(session, actor or self.citizen, catalogue=CATALOGUE), number or self.case
            )

    def document(self, actor=None, number=None, document=DOCUMENT):
        return next(each for each in self.shown(actor, number) if each["document"] == document)

    def form(self, number=None):
        with self.database.transaction() as session:
            return cases.load_form(transaction(session), number or self.case)

    def act_on(self, action, actor, at=NOW, number=None, **options):
        return self.given(supplies=EVERYTHING).act(number or self.case, action, actor, at, **options)

    def correct(self, number=None, at=NOW, **answers):
        """Let staff ask for a correction, and let the applicant make it."""
        self.act_on("request_correction", CLERK, at, number)
        return self.act_on("correct", self.citizen, at, number, form=self.form(number) | answers)

    def file_of(self, actor=None):
        return self.read_case(self.case, actor or self.citizen)

    def is_asked(self, number):
        """Return whether the hospital was asked for this part."""
        with self.database.transaction() as session:
            tx = transaction(session, SOURCE, catalogue=CATALOGUE)
            return number in {each["number"] for each in evidence_queries.list_requests(tx, None, 100)["items"]}

    def pass_clock(self, at):
        self.given(timers=Driver.timers).pass_time(at)

    def recheck(self, number):
        """Upgrade a case that the migration has listed, because its form was corrected."""
        with self.database.transaction() as session:
            session.execute(text("INSERT INTO evidence_to_recheck (number) VALUES (:number)"), {"number": number})
        convert_all(RecheckEvidence.convert, partial(opened, self.database, now=NOW, catalogue=CATALOGUE))
