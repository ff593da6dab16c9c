"""A test driver for decisions that a second officer must confirm."""

from __future__ import annotations

import uuid
from datetime import timedelta

from onehall.contracts.actors import Actor
from services.cases.documents.results import commands as results
from services.cases.documents.results import queries as result_queries
from services.cases.documents.results.rate_limits import ResultKeys
from tests.support.cases.asked_approval import ROUTINE
from tests.support.cases.driver import CLERK, NOW, Driver
from tests.support.factories.encryption_keys import KEY

LATER = NOW + timedelta(minutes=11)
PERMIT = "residence-permit"


class Department(Driver):
    """A department whose officers decide the cases of one citizen."""

    supplies = (*ROUTINE, "confirm")
    now = LATER
    note = None

    def __init__(self, database, department="civil-affairs"):
        super().__init__(database)
        self.department = department
        self.approver, self.colleague, self.third = (self.appoint() for _ in range(3))
        self.supervisor = self.appoint("supervisor")
        self.officer = self.approver

    def appoint(self, *more, department=None):
        return Actor(str(uuid.uuid4()), "web", roles=("officer", *more), department=department or self.department)

    def approve(self, item=PERMIT, at=NOW, declares=()):
        number = self.file(item, at=NOW, declarations=declares)
        self.act(number, "accept", CLERK, at)
        self.approve_anyway(number, at=at)
        return number

    def download(self, number, at=LATER):
        printed = self.do(results.download_result, ResultKeys(KEY), number, "en", None, at=at)
        self.do(results.record_download, number, "en", "d" * 64, printed["result"], at=at)

    def status(self, number):
        return self.do(result_queries.get_result, number, None)["status"]

    def request_of(self, number, actor):
        return self.read_case(number, actor)["second_officer"]["request"]
