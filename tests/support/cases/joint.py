"""A catalogue, actors and a test driver for joint cases."""

from __future__ import annotations

from sqlalchemy import text

from onehall.contracts.actors import Actor
from services.cases.casework import joint_case_file
from services.cases.catalogue.yaml_loader import shipped
from services.cases.filing.joint import commands as joint_commands
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.driver import NOW, Driver
from tests.support.cases.transactions import transaction

CATALOGUE = shipped()
REGISTRATION, INSURANCE, CARD = "birth-registration", "newborn-insurance", "newborn-social-card"
OFFICERS = {
    "civil-affairs": Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs"),
    "medical-insurance": Actor(subject="eve", client="web", roles=("officer",), department="medical-insurance"),
    "human-resources": Actor(subject="fay", client="web", roles=("officer",), department="human-resources"),
}


class Birth(Driver):
    """A joint case that a citizen files after a birth. Its methods also act for the departments that work on its
    parts."""

    item = "birth"
    number = None

    def file(self, actor=None, **application):
        filed = self.submit_form(actor=actor, **application)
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

    def act_on_part(self, item, action, actor=None, **options):
        part = self.parts()[item]
        self.given(supplies=EVERYTHING).act(part["number"], action, actor or OFFICERS[part["department"]], **options)

    def decide(self, item, action="approve"):
        self.act_on_part(item, "accept")
        self.act_on_part(item, action)

    def whole(self, action, part=None, form=None, actor=None):
        with self.database.transaction() as session:
            return joint_commands.act_on_joint_case(
                transaction(session, actor or self.citizen, catalogue=self.catalogue, now=NOW),
                self.number,
                action,
                part=part,
                form=form,
            )

    def count(self, query):
        with self.database.transaction() as session:
            return session.execute(text(query), {"number": self.number}).scalar_one()
