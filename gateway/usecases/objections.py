"""Stores an objection to a fetched document, and sends it to the document's source as a private message.

The message names no case, which would route it to the department that decides. It has no values of the document either,
because a front office may read it.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Literal

from chassis.domain.responses.evidence import Disputable
from chassis.domain.responses.objections import ObjectionView
from gateway import city
from gateway.i18n import Catalogue
from gateway.rpc.catalogue_cache import Items
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases, rating
from gateway.usecases.filing_context import account_of
from gateway.usecases.message_routing import find_department
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, TooManyAttempts

Unsent = Literal["represented", "rate-limit", "no-recipient"]


@dataclass(frozen=True, slots=True)
class SentMessage:
    id: str
    department: str
    due_on: str | None
    text: str


@dataclass(frozen=True, slots=True)
class Source:
    """Whom the applicant contacts if no message is sent."""

    name: str
    phone: str | None


@dataclass(frozen=True, slots=True)
class Objected:
    """The objection is stored in any case. `unsent` says why there is no `message`."""

    objection: ObjectionView
    source: Source
    message: SentMessage | None = None
    unsent: Unsent | None = None


@dataclass(frozen=True, slots=True)
class Objector:
    rpc: Rpc
    items: Items
    actor: Actor
    translate: Catalogue

    @property
    def is_at_counter(self) -> bool:
        return self.actor.act is not None and self.actor.channel == "hall"

    @property
    def can_write(self) -> bool:
        """Nobody writes a message in somebody else's name, except a clerk for the person who is there."""
        if self.actor.mandate or self.actor.subject == self.actor.client:
            return False
        return not self.actor.is_absent if self.is_at_counter else self.actor.speaks_for_applicant

    async def find_recipient(self, disputable: Disputable) -> dict[str, Any] | None:
        """Return the source, or else the front office that the operator has set. A guessed department would get a
        person's name and number without being able to correct anything."""
        if source := disputable["source_department"]:
            with suppress(InvalidInput):
                return await find_department(self.items, source)
        if front_office := disputable["front_office"]:
            return {"department": front_office, "is_front_office": True}
        return None

    def describe_source(self, disputable: Disputable) -> Source:
        evidence = disputable["evidence"]
        name = self.translate.pick(evidence["source_name"]) or self.translate.word("department", evidence["source"])
        for office in city.current().open_offices:
            if office["department"] == disputable["source_department"] and office.get("phone"):
                return Source(name, office["phone"])
        return Source(name, None)

    async def write_heading(self, disputable: Disputable) -> str:
        """Officers do not see who has written a message, so its text says whose document is meant."""
        account = await account_of(self.rpc, self.actor) or {}
        name = (account.get("company") or account).get("name")
        source = self.describe_source(disputable).name
        lines = [
            self.translate("objection.text-about", document=self.translate.pick(disputable["name"]), source=source)
        ]
        if name:
            lines.append(self.translate("objection.text-name", name=name))
        if disputable["number"]:
            lines.append(self.translate("objection.text-number", number=disputable["number"]))
        return "\n".join(lines)

    async def send(self, owner: Mapping[str, str], document: str, fields: Sequence[str], note: str | None) -> Objected:
        calls = self.rpc.by(self.actor)
        disputed = await calls.call(cases.object_to_evidence, owner, document, list(fields), note)
        objection: ObjectionView = disputed["evidence"]["objection"]
        source = self.describe_source(disputed)
        if not self.can_write:
            return Objected(objection, source, unsent="represented")
        recipient = await self.find_recipient(disputed)
        if recipient is None:
            return Objected(objection, source, unsent="no-recipient")
        text = "\n".join([await self.write_heading(disputed), *self._list_lines(objection)])
        # the same objection writes one message, however often it is sent
        key = hashlib.sha256(f"{disputed['evidence']['id']}\n{text}".encode()).hexdigest()
        message = {"kind": "help", "text": text, "is_objection": True, "is_restricted": disputed["is_restricted"]}
        write = rating.write_at_counter if self.is_at_counter else rating.write_message
        try:
            sent = await calls.call(write, message, recipient, None, key)
        except TooManyAttempts:
            return Objected(objection, source, unsent="rate-limit")
        # a repeated objection finds its first message, which its recipient may have passed on since
        return Objected(objection, source, SentMessage(sent["id"], recipient["department"], sent["due_on"], text))

    def _list_lines(self, objection: ObjectionView) -> list[str]:
        lines = []
        if objection["fields"]:
            lines.append(self.translate("objection.text-fields", fields=name_fields(objection, self.translate)))
        if objection["note"]:
            lines.append(self.translate("objection.text-note", note=objection["note"]))
        return lines


def name_fields(objection: ObjectionView, translate: Catalogue) -> str:
    return translate("list.comma").join(translate.pick(field["title"]) for field in objection["fields"])
