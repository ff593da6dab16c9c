"""Actors, signing keys and a test driver for results and certificates."""

from __future__ import annotations

import json

from sqlalchemy import text

from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents import verification
from services.cases.documents.results import commands as result_commands
from services.cases.documents.results import queries, store
from services.cases.documents.results.rate_limits import ResultKeys
from tests.support.cases.driver import CLERK, NOW, OFFICER, Driver
from tests.support.cases.transactions import transaction
from tests.support.factories.encryption_keys import KEY, RESULTS

CATALOGUE = shipped()
KEYS = ResultKeys(KEY)


class ResultDriver(Driver):
    """A citizen whose cases are decided. Its methods also act for the officers."""

    def decide(self, item="residence-permit", action="approve", at=NOW, **answers):
        number = self.file(item, **answers)
        self.act(number, "accept", CLERK)
        if action == "approve":
            self.approve_anyway(number, at=at)
        else:
            self.act(number, action, at=at)
        return number

    def held(self, certificate_kind="residence-permit-card", at=NOW):
        with self.database.transaction() as session:
            return list(queries.certificates_of(transaction(session), self.citizen.subject, certificate_kind, at))

    def newest(self, number):
        with self.database.transaction() as session:
            return store.load_newest(session, RESULTS, number)

    def read(self, number, actor=None):
        return self.do(queries.get_result, number, None, actor=actor or self.citizen)

    def download(self, number, actor=None, at=NOW, language="en"):
        """Download a result as the gateway does: get its content, and then report that the document was made and given
        out."""
        taker = actor or self.citizen
        with self.database.transaction() as session:
            printed = result_commands.download_result(transaction(session, taker, at), KEYS, number, language, None)
        self.record_download(number, taker, language, "d" * 64, at, printed["result"])
        return printed

    def record_download(self, number, actor, language, sha256, at=NOW, made_of=None):
        made_of = made_of or self.newest(number)[0].id
        with self.database.transaction() as session:
            result_commands.record_download(transaction(session, actor, at), number, language, sha256, made_of)

    def verify(self, code, at=NOW):
        with self.database.transaction() as session:
            return verification.verify(transaction(session, now=at), KEYS, code)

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
