"""A catalogue and a test driver for evidence requests."""

from __future__ import annotations

from sqlalchemy import text

from onehall.contracts.actors import Actor
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.evidence import applicant_decisions, consent, queries
from services.cases.documents.evidence import commands as evidence
from services.cases.documents.evidence.source_requests_and_history import LIMIT
from tests.support.cases.driver import NOW, Driver
from tests.support.cases.transactions import ID_NUMBER, transaction

CATALOGUE = shipped()
HANDLER = Actor(subject="olive", client="web", roles=("officer",), department="market-regulation")
SOURCE = Actor(subject="dept-civil-affairs", client="dept-civil-affairs", department="civil-affairs", scopes=("cases",))
DOCUMENT = "residence-permit"
FIELDS = {"full_name": "刘建国", "current_address": "春熙路 1 号"}


class Hall(Driver):
    """The people of these tests: a citizen who opens a business, the department that decides about it, and the
    department that has the citizen's permit."""

    item = "sole-trader"
    note = "so"
    timers = ((LIMIT, "on_evidence_limit"),)

    def consent(self, number, document=DOCUMENT, actor=None, at=NOW, id_number=ID_NUMBER):
        with self.database.transaction() as session:
            tx = transaction(session, actor or self.citizen, at, CATALOGUE, id_number)
            return consent.consent(tx, number, document)

    def consent_with_filing(self, number, id_number=ID_NUMBER, at=NOW):
        with self.database.transaction() as session:
            consent.consent_with_filing(
                transaction(session, self.citizen, at, id_number=id_number), number, [DOCUMENT, DOCUMENT]
            )

    def decide(self, number, action, at=NOW):
        with self.database.transaction() as session:
            return applicant_decisions.decide(transaction(session, self.citizen, at), number, DOCUMENT, action)

    def answer(self, known, number, result="provided", actor=SOURCE, at=NOW, **more):
        payload = {"number": number, "result": result} | more
        if result == "provided" and "fields" not in more:
            payload["fields"] = FIELDS
        with self.database.transaction() as session:
            return evidence.answer(transaction(session, actor, at), known, payload)

    def seen(self, number, actor=None):
        with self.database.transaction() as session:
            [only] = queries.list_of_case(transaction(session, actor or self.citizen), number)
        return only

    def requests(self, actor=SOURCE):
        found, cursor = [], None
        with self.database.transaction() as session:
            while True:
                page = queries.list_requests(transaction(session, actor), cursor, 5)
                found, cursor = found + page["items"], page["next"]
                if cursor is None:
                    return found

    def request(self, known, actor=SOURCE):
        with self.database.transaction() as session:
            return queries.get_request(transaction(session, actor, NOW), known)

    def events(self, subject):
        """Return the events about a subject. Each is a tuple: its type, the department in its routing key, and its
        number."""
        query = text("SELECT routing_key, sequence FROM outbox WHERE subject = :subject ORDER BY id")
        with self.database.transaction() as session:
            rows = session.execute(query, {"subject": subject}).all()
        return [(".".join(key.split(".")[:2]), key.split(".")[2], sequence) for key, sequence in rows]

    def access_events(self, number):
        query = text("SELECT body FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :number")
        with self.database.transaction() as session:
            return [row.body for row in session.execute(query, {"number": f"%{number}%"})]

    def asked(self):
        number = self.file()
        return number, self.consent(number)["id"]
