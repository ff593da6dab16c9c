"""An office with a department, a service and people of its own, so that its lists have nothing from other tests."""

import json
import uuid

from onehall.contracts.actors import Actor
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core.signing.rule import Level
from tests.support.cases import proposals
from tests.support.cases.result_drafts import service
from tests.support.cases.second_officer import Department
from tests.support.cases.signing_rules import set_rule
from tests.support.factories.id_numbers import new_id_number

PLACE = "北街5号"
_CERTIFICATE = {
    "code": "stall-to-sign",
    "name": "摊点证",
    "form": "certificate",
    "electronic": True,
    "valid_months": 12,
}
_NOTICES = ("work.review-wanted", "work.signature-wanted", "work.signer-lacking", "work.proposal-")


class SigningOffice(Department):
    """People's accounts begin with their role, and are also their names."""

    def __init__(self, database):
        super().__init__(database, f"stalls-{uuid.uuid4().hex[:8]}")
        self.item = f"permit-of-{self.department}"
        stall = service(
            self.item,
            kind="licence",
            department=self.department,
            promised_days=3,
            asks={"摊点": {"place": "经营地点"}},
            result=_CERTIFICATE | {"fields": ["full_name", "id_number", "place"]},
        )
        self.catalogue = Catalogue([stall])
        self.officer, self.reviewer, self.signer, self.deputy = map(
            self._hire, ("officer", "reviewer", "signer", "deputy")
        )

    def _hire(self, role):
        return Actor(f"{role}-{uuid.uuid4().hex[:8]}", "web", roles=("officer",), department=self.department)

    def choose(self, level=Level.SIGNED, signers=None):
        signers = signers or [self.signer, self.deputy]
        set_rule(self.database, level, reviewers=[self.reviewer], signers=signers, department=self.department)

    def example(self, item=None, **answers):
        return {"full_name": "陈大山", "id_number": new_id_number(), "place": PLACE}

    def approve_alone(self):
        number = self.file()
        self.approve_anyway(number, action="accept_and_approve")
        return number

    def propose_new(self, action="accept_and_approve"):
        """File a case and propose its decision. Return the case's number and the proposal's id."""
        number = self.file()
        return number, proposals.propose(self, number, action)

    def list_work(self, actor, shown="to-confirm", cursor=None, limit=None):
        return self.call("list_work", shown, cursor, limit, actor.subject, actor=actor)

    def list_notices(self, number):
        """Return the type of each notice about the case's proposals, with its recipient's role or `-`."""
        bodies = self.sql("SELECT body FROM outbox WHERE body LIKE :number ORDER BY id", number=f"%{number}%")
        events = [event for event in map(json.loads, bodies) if event["type"].startswith(_NOTICES)]
        return [(event["type"], event["data"]["account"].partition("-")[0] or "-") for event in events]
