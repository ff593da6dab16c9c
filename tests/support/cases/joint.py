"""A catalogue, actors and a test driver for joint cases."""

from __future__ import annotations

from datetime import UTC, datetime

from sqlalchemy import text

from onehall.contracts.actors import Actor
from services.cases.casework import case_actions, joint_case_file
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.attachments import commands as attachments
from services.cases.documents.attachments.begin_upload import begin_attachment
from services.cases.filing.application_payload import Application
from services.cases.filing.joint import application_checks
from services.cases.filing.joint import commands as joint_commands
from tests.support.cases.transactions import transaction

CATALOGUE = shipped()
NOW = datetime(2026, 3, 2, 2, 0, tzinfo=UTC)
GOOD = {"media_type": "application/pdf", "sha256": "00" * 32}
REGISTRATION, INSURANCE, CARD = "birth-registration", "newborn-insurance", "newborn-social-card"
OFFICERS = {
    "civil-affairs": Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs"),
    "medical-insurance": Actor(subject="eve", client="web", roles=("officer",), department="medical-insurance"),
    "human-resources": Actor(subject="fay", client="web", roles=("officer",), department="human-resources"),
}


class Birth:
    """A joint case that a citizen files after a birth. Its methods also act for the departments that work on its
    parts."""

    catalogue = CATALOGUE

    def __init__(self, database, citizen):
        self.database, self.citizen = database, citizen
        self.number = None

    def file(self, key=None, actor=None, account=None, **answers):
        form = dict(self.catalogue.get("birth").description["example"]) | answers
        form = {name: value for name, value in form.items() if value is not None}
        prepared = application_checks.prepare(self.catalogue, actor or self.citizen, Application("birth", form, key))
        with self.database.transaction() as session:
            tx = transaction(session, catalogue=self.catalogue, now=NOW, account=account)
            filed = joint_commands.submit_joint_case(tx, prepared)
        self.number = filed["number"]
        return filed

    def read(self, actor=None):
        with self.database.transaction() as session:
            return joint_case_file.get_joint_case(
                transaction(session, actor or self.citizen, catalogue=self.catalogue), self.number
            )

    def parts(self):
        return {part["item"]: part for part in self.read()["parts"]}

    def states(self):
        return {item: part["state"] for item, part in self.parts().items()}

    def act(self, item, action, actor=None, **options):
        part = self.parts()[item]
        officer = actor or OFFICERS[part["department"]]
        with self.database.transaction() as session:
            case_actions.act_on_case(
                transaction(session, officer, catalogue=self.catalogue, now=NOW),
                part["number"],
                action,
                note="because",
                **options,
            )

    def decide(self, item, action="approve"):
        self.act(item, "accept")
        self.act(item, action)

    def whole(self, action, part=None, form=None, actor=None):
        with self.database.transaction() as session:
            return joint_commands.act_on_joint_case(
                transaction(session, actor or self.citizen, catalogue=self.catalogue, now=NOW),
                self.number,
                action,
                part=part,
                form=form,
            )

    def add(self, target, document, *, actor=None, length=1000):
        """Hand in a good file, and return its id."""
        by = actor or self.citizen
        with self.database.transaction() as session:
            begun = begin_attachment(
                transaction(session, by, catalogue=self.catalogue, now=NOW), target, document, f"{document}.pdf", length
            )
            attachments.receive_part(
                transaction(session, by, catalogue=self.catalogue, now=NOW),
                begun["id"],
                0,
                f"{0:012}-{0:016x}",
                length,
                outcome=GOOD,
            )
        return begun["id"]

    def count(self, query):
        with self.database.transaction() as session:
            return session.execute(text(query), {"number": self.number}).scalar_one()
