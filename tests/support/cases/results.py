"""Actors, signing keys and a test driver for results and certificates."""

from __future__ import annotations

import json
import uuid
from datetime import UTC, datetime

from sqlalchemy import text

from onehall.contracts.actors import Actor
from services.cases.casework import case_actions
from services.cases.catalogue.yaml_loader import shipped
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION
from services.cases.documents.results import commands as result_commands
from services.cases.documents.results import queries, store
from services.cases.documents.results.rate_limits import ResultKeys
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from tests.support.cases.transactions import transaction
from tests.support.factories.encryption_keys import KEY, RESULTS

CATALOGUE = shipped()
NOW = datetime(2026, 3, 2, 2, 0, tzinfo=UTC)
CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
SUPERVISOR = Actor(subject="mei", client="web", roles=("officer", "supervisor"), department="civil-affairs")
KEYS = ResultKeys(KEY)


class Office:
    """A citizen whose cases are decided. Its methods also act for the officers."""

    def __init__(self, database):
        self.database = database
        self.citizen = Actor(subject=str(uuid.uuid4()), client="web", acr=3)

    def submit(self, item="residence-permit", **answers):
        form = CATALOGUE.get(item).description["example"] | answers
        filing = application_checks.prepare_filing(CATALOGUE, self.citizen, Application(item, form))
        with self.database.transaction() as session:
            return submission.submit_case(transaction(session, now=NOW), filing)["number"]

    def act(self, number, action, actor=OFFICER, at=NOW, places=EVERYWHERE_ONE_REGION, **options):
        with self.database.transaction() as session:
            tx = transaction(session, actor, at, places=places)
            return case_actions.act_on_case(tx, number, action, note="because", **options)

    def decide(self, item="residence-permit", action="approve", at=NOW, **answers):
        number = self.submit(item, **answers)
        self.act(number, "accept", CLERK)
        self.act(number, action, at=at)
        return number

    def held(self, certificate_kind="residence-permit-card", at=NOW):
        with self.database.transaction() as session:
            return queries.certificates_of(transaction(session), self.citizen.subject, certificate_kind, at)

    def newest(self, number):
        with self.database.transaction() as session:
            return store.load_newest(session, RESULTS, number)

    def ask(self, query, actor, *args, at=NOW):
        with self.database.transaction() as session:
            return query(transaction(session, actor, at), *args)

    def read(self, number, actor=None):
        return self.ask(queries.get_result, actor or self.citizen, number, None)

    def download(self, number, actor=None, at=NOW, language="en"):
        """Download a result as the gateway does: get its content, and then report that the document was made and given
        out."""
        taker = actor or self.citizen
        with self.database.transaction() as session:
            printed = result_commands.download_result(transaction(session, taker, at), KEYS, number, language, None)
        self.note(number, taker, language, "d" * 64, at, printed["result"])
        return printed

    def note(self, number, actor, language, sha256, at=NOW, made_of=None):
        made_of = made_of or self.newest(number)[0].id
        with self.database.transaction() as session:
            result_commands.record_download(transaction(session, actor, at), number, language, sha256, made_of)

    def verify(self, code, at=NOW):
        with self.database.transaction() as session:
            return queries.verify(transaction(session, now=at), KEYS, code)

    def revoke(self, number, actor=OFFICER, reason="error", note="because"):
        with self.database.transaction() as session:
            result_commands.revoke_result(transaction(session, actor, NOW), number, reason, note)

    def access_events(self):
        query = text("SELECT body FROM outbox WHERE routing_key LIKE 'data.viewed%' AND body LIKE :account")
        with self.database.transaction() as session:
            bodies = session.execute(query, {"account": f"%{self.citizen.subject}%"}).scalars()
            return [json.loads(body)["data"] for body in bodies]

    def rows(self, number):
        query = text("SELECT serial, status, end_reason FROM results WHERE number = :number ORDER BY serial")
        with self.database.transaction() as session:
            return [tuple(row) for row in session.execute(query, {"number": number})]
