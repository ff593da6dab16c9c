"""A test driver for bulletins and their files."""

from __future__ import annotations

import uuid
from datetime import UTC, datetime

import pytest

from chassis.db import job_scheduler
from onehall.contracts.actors import Actor
from services.notify.bulletins import commands, files, queries, validation
from services.notify.bulletins.public_search import Filters

NOW = datetime(2026, 3, 4, 5, 6, 7, tzinfo=UTC)
NAMES = {"elderly-card": {"en": "Elderly concession card", "zh-Hans": "老年人优待证"}}


def officer(department, *roles):
    return Actor(str(uuid.uuid4()), "web", roles=("officer", *roles), department=department)


def fields(**changed):
    texts = {"en": {"title": "Free buses", "text": "From May on.\n\nShow your card."}}
    return {"kind": "policy", "texts": texts, "items": ["elderly-card"], "topics": ["transport"]} | changed


class Office:
    """The editors of a department that no other test uses. Its methods write and approve bulletins."""

    def __init__(self, database):
        self.database = database
        self.name = f"office-{uuid.uuid4().hex[:8]}"
        self.author, self.colleague = officer(self.name), officer(self.name, "supervisor")

    def write(self, bulletin=None, revision=0, actor=None, **changed):
        bulletin = bulletin or str(uuid.uuid4())
        with self.database.transaction() as session:
            content = validation.read(fields(**changed), NOW)
            commands.save(session, actor or self.author, bulletin, revision, content)
        return bulletin

    def act(self, bulletin, action, actor=None, revision=None, reason=None, now=NOW):
        actor = actor or self.author
        seen = revision or self.seen(bulletin)["revision"]
        with self.database.transaction() as session:
            commands.act(session, actor, bulletin, action, seen, reason, now)

    def seen(self, bulletin, actor=None):
        return queries.get_of_department(self.database, actor or self.author, bulletin, NAMES.get)

    def publish(self, bulletin, now=NOW):
        self.act(bulletin, "submit", now=now)
        self.act(bulletin, "approve", self.colleague, now=now)
        self.run_due(now)

    def run_due(self, now):
        handler = lambda session, due: commands.publish(session, due, now)  # noqa: E731
        job_scheduler.run_due(self.database, "notify", commands.PUBLISH, handler, now)

    def listed(self, **filters):
        found = Filters(**{"department": self.name} | filters)
        page = queries.list_bulletins(self.database, found, None, 20, lambda item: NAMES.get(item, {}), facets=False)
        return [each["id"] for each in page["items"]]

    def read(self, bulletin, version=None):
        return queries.get_bulletin(self.database, bulletin, version, lambda item: NAMES.get(item, {}))


@pytest.fixture
def office(notify_database):
    return Office(notify_database)


NAME = "关于减免公交费用的通知（第2稿）— “终稿” 🚌.pdf"


def received(media_type="application/pdf"):
    part = f"{0:012d}-{uuid.uuid4().hex[:16]}"
    return {"part": part, "length": 1234, "media_type": media_type, "sha256": "ab" * 32}


def upload(office: Office, bulletin, name=NAME, description="", media_type="application/pdf", actor=None):
    with office.database.transaction() as session:
        begun = files.begin(session, actor or office.author, bulletin, name, description)
    with office.database.transaction() as session:
        files.complete(session, actor or office.author, bulletin, begun["id"], received(media_type))
    return begun["id"]
