"""A site that reports its cases to `cases`, and the person whose cases they are."""

import json
import uuid
from dataclasses import replace
from datetime import timedelta

from onehall.contracts.actors import REPORT_SCOPE, Actor
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from tests.support.cases.driver import NOW, Driver
from tests.support.cases.transactions import SHIPPED
from tests.support.factories.encryption_keys import CIPHERS

ITEM = "tax-certificate"
SITE = Actor("tax-site", "tax-site", department="tax", scopes=(REPORT_SCOPE,))
EXTERNAL = {"url": "https://tax.example/apply", "name": {"zh-Hans": "电子税务局"}, "client": SITE.client}


def build_item(code=ITEM, **changes):
    description = {**SHIPPED.get("elderly-card").description, "code": code, "department": "tax", "online": False}
    for key in ("official_code", "offered", "service"):
        description.pop(key, None)
    return ServiceItem(description | {"name": {"zh-Hans": code}, "external": EXTERNAL} | changes)


def build_catalogue(*items):
    return Catalogue([SHIPPED.get("residence-permit"), *items])


def list_steps(*statuses, at=NOW):
    """Return steps a minute apart that end at this time. `approved` and `refused` stand for a closing."""
    steps = []
    for index, status in enumerate(statuses, 1):
        step = {"status": status, "at": (at - timedelta(minutes=len(statuses) - index)).isoformat()}
        if status in ("approved", "refused"):
            step |= {"status": "closed", "decision": status}
        steps.append(step)
    return steps


class SiteDriver(Driver):
    """`reference` is the case that calls are about, unless they name another."""

    catalogue = build_catalogue(build_item(), build_item("tax-refund"))
    site = SITE
    has_consented = True
    ciphers = CIPHERS

    def __init__(self, database, citizen=None):
        super().__init__(database, citizen)
        self.reference = f"T-{uuid.uuid4()}"
        self.sub = uuid.uuid4().hex

    def context(self, at):
        return super().context(at) | {"ciphers": self.ciphers}

    def report(self, version=1, *statuses, reference=None, at=None, **changes):
        report = {
            "item": ITEM,
            "sub": self.sub,
            "version": version,
            "url": "https://tax.example/cases/81",
            "steps": list_steps(*(statuses or ("submitted",)), at=at or self.now),
            "notified": False,
            "rated": False,
        }
        account = self.citizen.subject if self.has_consented else None
        reference = reference or self.reference
        return self.call("report_external_case", reference, report | changes, account, actor=self.site, at=at)

    def report_new(self, *statuses, **changes):
        """Report another case, and return its number."""
        return self.report(1, *statuses, reference=f"T-{uuid.uuid4()}", **changes)["number"]

    def delete(self):
        self.call("delete_external_case", self.reference, actor=self.site)

    def read(self, number, actor=None):
        return self.call("get_external_case", number, actor=actor)

    def list_numbers(self, actor=None):
        return [row["number"] for row in self.call("list_external_cases", None, 100, actor=actor)["items"]]

    def acting(self, **fields):
        return replace(self.citizen, **fields)

    def list_events(self, number):
        bodies = self.sql("SELECT body FROM outbox WHERE subject = :number ORDER BY id", number=number)
        return [json.loads(body) for body in bodies]

    def list_event_types(self, number):
        return [event["type"].removeprefix("external-case.") for event in self.list_events(number)]
