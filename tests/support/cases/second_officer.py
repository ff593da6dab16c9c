"""A test driver for decisions that a second officer must confirm."""

from __future__ import annotations

import uuid
from datetime import UTC, datetime, timedelta

from onehall.contracts.actors import Actor
from services.cases.casework import case_actions, case_file
from services.cases.documents.results import commands as results
from services.cases.documents.results import queries as result_queries
from services.cases.documents.results.rate_limits import ResultKeys
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from tests.support.cases.transactions import SHIPPED, transaction
from tests.support.factories.encryption_keys import KEY

NOW = datetime(2026, 3, 2, 2, 0, tzinfo=UTC)
LATER = NOW + timedelta(minutes=11)
CLERK = Actor("carol", "hall", "hall", roles=("clerk",))
PERMIT = "residence-permit"


class Office:
    """A department whose officers decide the cases of one citizen."""

    def __init__(self, database, department="civil-affairs"):
        self.database, self.department = database, department
        self.citizen = Actor(str(uuid.uuid4()), "web", acr=3)
        self.approver, self.colleague, self.third = (self.officer() for _ in range(3))
        self.supervisor = self.officer("supervisor")

    def officer(self, *more, department=None):
        return Actor(str(uuid.uuid4()), "web", roles=("officer", *more), department=department or self.department)

    def do(self, actor, command, *arguments, at=LATER, **more):
        with self.database.transaction() as session:
            return command(transaction(session, actor, at), *arguments, **more)

    def file(self, item=PERMIT, declares=()):
        form = SHIPPED.get(item).description["example"]
        filing = application_checks.prepare_filing(
            SHIPPED, self.citizen, Application(item, form, declarations=declares)
        )
        return self.do(self.citizen, submission.submit_case, filing, at=NOW)["number"]

    def approve(self, item=PERMIT, at=NOW, **more):
        number = self.file(item, **more)
        self.do(CLERK, case_actions.act_on_case, number, "accept", at=at)
        self.do(self.approver, case_actions.act_on_case, number, "approve", at=at)
        return number

    def download(self, number, at=LATER):
        printed = self.do(self.citizen, results.download_result, ResultKeys(KEY), number, "en", None, at=at)
        self.do(self.citizen, results.record_download, number, "en", "d" * 64, printed["result"], at=at)

    def status(self, number):
        return self.do(self.citizen, result_queries.get_result, number, None)["status"]

    def file_of(self, number, actor, at=LATER):
        return self.do(actor, case_file.get_case_file, number, at=at)

    def request_of(self, number, actor):
        return self.file_of(number, actor)["second_officer"]["request"]
