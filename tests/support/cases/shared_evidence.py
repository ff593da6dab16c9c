"""A catalogue and a test driver for evidence that the parts of a joint case share."""

from __future__ import annotations

import copy
import uuid
from datetime import timedelta

from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.evidence import ANSWER_SCOPE
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.yaml_loader import read_folder
from services.cases.core.joint_parts import store as joint_cases
from services.cases.documents.evidence import applicant_decisions, consent, joint_sharing, queries
from services.cases.documents.evidence import commands as evidence
from services.cases.documents.evidence.source_requests_and_history import LEFT, LIMIT
from services.cases.documents.evidence_sources import agreement_commands
from services.cases.documents.evidence_sources.agreements import Terms
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.driver import NOW, Driver
from tests.support.cases.transactions import ID_NUMBER, transaction

REGISTRATION, INSURANCE, CARD = PARTS = "birth-registration", "newborn-insurance", "newborn-social-card"
DOCUMENT, CERTIFICATE_KIND, HOSPITAL = "birth-certificate", "birth-medical-certificate", "city-hospital"
SOURCE = Actor(subject="org-h", client="org-h", organisation=HOSPITAL, scopes=(ANSWER_SCOPE,))
OFFICERS = {
    REGISTRATION: Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs"),
    INSURANCE: Actor(subject="eve", client="web", roles=("officer",), department="medical-insurance"),
    CARD: Actor(subject="fay", client="web", roles=("officer",), department="human-resources"),
}
CERTIFICATE_FIELDS = {
    "certificate_number": "Z510000001",
    "child_name": "陈安安",
    "child_sex": "female",
    "child_birth_date": "2026-10-20",
    "mother_name": "陈小梅",
    "mother_id_number": "11010519491231002X",
    "hospital": "广安市人民医院",
}


def _catalogue():
    """Return the shipped catalogue with one change: the card, which begins last, also needs the certificate of
    birth."""
    items = {each["code"]: copy.deepcopy(each) for each in read_folder()}
    card, insurance, birth = items[CARD], items[INSURANCE], items["birth"]
    certificate = next(each for each in insurance["documents"] if each["code"] == DOCUMENT)
    card["documents"].append({name: value for name, value in certificate.items() if name != "compare"})
    for field in ("birth_certificate_number", "mother_id_number"):
        card["form"]["properties"][field] = insurance["form"]["properties"][field]
        birth["parts"][2]["fields"][field] = field
    return Catalogue(map(ServiceItem, items.values()))


CATALOGUE = _catalogue()


class Birth(Driver):
    """A joint case whose three parts all need the birth certificate. Its methods also act for the hospital that has the
    certificate."""

    catalogue = CATALOGUE
    assurance = 0
    note = "so"
    versions = "*"
    timers = ((LEFT, "on_evidence_left"), (LIMIT, "on_evidence_limit"))

    def __init__(self, database):
        super().__init__(database)
        self.agreements = []

    def agree(self, items=PARTS, fields=None):
        """Make an agreement with the hospital, and return its reference. The hospital has only the agreements of this
        test."""
        terms, reference = (
            Terms({CERTIFICATE_KIND: fields}, items, NOW, NOW + timedelta(days=90_000)),
            str(uuid.uuid4()),
        )
        with self.database.transaction() as session:
            agreement_commands.add_agreement(
                session, agreement_commands.known_in(CATALOGUE), HOSPITAL, reference, terms, NOW
            )
        self.agreements.append(reference)
        return reference

    def end(self, *references):
        """End these agreements, or all of them."""
        with self.database.transaction() as session:
            for reference in references or list(self.agreements):
                agreement_commands.end_agreement(session, HOSPITAL, reference, NOW)
                self.agreements.remove(reference)

    def file(self, consents=(DOCUMENT,), id_number=ID_NUMBER, **answers):
        whole = self.given(id_number=id_number).submit_form("birth", consents=list(consents), **answers)
        self.number = whole["number"]
        return whole

    def numbers(self):
        query = text("SELECT item, number FROM cases WHERE joint = :joint")
        with self.database.transaction() as session:
            return {row.item: row.number for row in session.execute(query, {"joint": self.number})}

    def seen(self, item, actor=None):
        with self.database.transaction() as session:
            found = queries.list_of_case(
                transaction(session, actor or self.citizen, catalogue=CATALOGUE), self.numbers()[item]
            )
        return next((each for each in found if each["document"] == DOCUMENT), None)

    def statuses(self):
        return {item: self.seen(item)["status"] for item in sorted(self.numbers())}

    def requests(self):
        """Return the requests for evidence that the hospital has got for this joint case."""
        with self.database.transaction() as session:
            found = queries.list_requests(transaction(session, SOURCE, catalogue=CATALOGUE), None, 100)["items"]
        return [each for each in found if each["number"] in self.numbers().values()]

    def request_events(self):
        """Return the types of the events about the hospital's requests for this joint case, in their order."""
        query = text(
            "SELECT split_part(o.routing_key, '.', 2) FROM outbox o JOIN evidence e ON CAST(e.id AS text) = o.subject"
            " WHERE e.number = ANY(:numbers) ORDER BY o.id"
        )
        with self.database.transaction() as session:
            return list(session.execute(query, {"numbers": list(self.numbers().values())}).scalars())

    def unsettled(self, *there):
        with self.database.transaction() as session:
            parts = joint_cases.load_parts(session, self.number)
            left = joint_sharing.list_unsettled(transaction(session, catalogue=CATALOGUE), self.number, parts, there)
        return [each["document"] for each in left]

    def unseen(self):
        with self.database.transaction() as session:
            return joint_sharing.list_unseen(transaction(session, catalogue=CATALOGUE), self.number)

    def count_review_requests(self):
        """Return how often the applicant was asked to check evidence that has arrived."""
        query = text(
            "SELECT count(*) FROM outbox WHERE subject = ANY(:numbers) AND routing_key LIKE 'case.evidence-answered.%'"
            " AND CAST(body AS json) #>> '{data,joint}' = '-'"
        )
        with self.database.transaction() as session:
            return session.execute(query, {"numbers": list(self.numbers().values())}).scalar_one()

    def answer(self, result="provided", **more):
        [request] = self.requests()
        payload = {"number": request["number"], "result": result} | (
            {"fields": CERTIFICATE_FIELDS} if result == "provided" else {}
        )
        with self.database.transaction() as session:
            evidence.answer(transaction(session, SOURCE, catalogue=CATALOGUE, now=NOW), request["id"], payload | more)

    def consent(self, item, actor=None):
        with self.database.transaction() as session:
            tx = transaction(session, actor or self.citizen, NOW, CATALOGUE)
            consent.consent(tx, self.numbers()[item], DOCUMENT)

    def decide(self, item, action, actor=None):
        with self.database.transaction() as session:
            tx = transaction(session, actor or self.citizen, NOW, CATALOGUE)
            applicant_decisions.decide(tx, self.numbers()[item], DOCUMENT, action)

    def act_on_part(self, item, *actions, actor=None, at=NOW):
        for action in actions:
            self.given(supplies=EVERYTHING).act(self.numbers()[item], action, actor or OFFICERS[item], at)

    def history(self, item):
        query = text("SELECT event FROM case_history WHERE number = :number AND event LIKE 'case.evidence%' ORDER BY 1")
        with self.database.transaction() as session:
            return list(session.execute(query, {"number": self.numbers()[item]}).scalars())
