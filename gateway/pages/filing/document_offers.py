"""Offers the documents of a draft that need no upload, in every channel.

The buttons belong to the form of the page that shows them, so that nothing typed or ticked is lost.
"""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.documents import DocumentsView
from chassis.domain.responses.drafts import DraftFile
from chassis.domain.responses.evidence import BY_UPLOAD, OfferView
from chassis.domain.responses.objections import ObjectionView
from gateway.pages.documents import online_forms
from gateway.pages.documents.attachments import HANDED_IN
from gateway.pages.documents.evidence import ShownChoice, describe_choices, is_disputable, list_contents, source_of
from gateway.pages.documents.records import ShownRecord, describe_copy
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.web.page import Page, text_in
from onehall.contracts.errors import InvalidInput
from onehall.contracts.questions import Document

OFFER: Final = "_offer"
"""The name of the buttons. A value has `document:choice` pairs between blanks. An empty choice only polls."""
POLL_DELAYS: Final = (0.2, 0.4, 0.8, 1.6)
"""Seconds. If a register takes longer, the page says so and offers the upload."""
_MAX_VALUE: Final = 5_000


@dataclass(frozen=True, slots=True)
class Spared:
    """A document that needs no upload. `undo` is the value of the button that withdraws the consent."""

    code: str
    name: str
    reason: str
    facts: list[tuple[str, str]] = field(default_factory=list)
    undo: str = ""
    record: ShownRecord | None = None
    objection: ObjectionView | None = None
    is_disputable: bool = False

    @property
    def summary(self) -> tuple[str, str] | None:
        """The label and the value by which its holder recognises it."""
        if self.record and self.record.record and self.record.text:
            key = self.record.text.fields.get(self.record.record["key_field"] or "")
            return (key.title, key.text) if key else None
        return self.facts[0] if self.facts else None


@dataclass(frozen=True, slots=True)
class Offered:
    """`status` is that of an attempt that has brought nothing so far, or empty."""

    code: str
    name: str
    status: str
    choices: list[ShownChoice]
    is_extra: bool = False
    """It is a record that replaces no upload."""
    entries: list[ShownChoice] = field(default_factory=list)
    """A library's list, from which the applicant has yet to pick."""

    @property
    def has_failed(self) -> bool:
        return bool(self.status) and not self.entries

    @property
    def best(self) -> ShownChoice | None:
        return next((choice for choice in self.choices if choice.is_best and not self.status), None)


@dataclass(frozen=True, slots=True)
class Tally:
    """Counts documents as the page lists them, so each part of a compound material is one."""

    spared: int = 0
    provided: int = 0
    """Those that the applicant has uploaded."""
    left: int = 0
    fetchable: int = 0
    """Those of the `left` that one consent would spare."""

    @property
    def total(self) -> int:
        return self.spared + self.provided + self.left


@dataclass(slots=True)
class DocumentOffers:
    spared: list[Spared] = field(default_factory=list)
    offered: dict[str, Offered] = field(default_factory=dict)
    needs_identity: bool = False
    tally: Tally = field(default_factory=Tally)

    @property
    def to_pick(self) -> list[Offered]:
        return [offer for offer in self.offered.values() if offer.entries]

    @property
    def together(self) -> dict[str, Offered]:
        """What one consent covers, by the parts of its button's value."""
        return {f"{offer.code}:{offer.best.id}": offer for offer in self.offered.values() if offer.best}


async def choose_documents(page: Page, draft: str, posted: FormData) -> str:
    """Do what the pressed button says, if it is one of these. Return the text of an error, or an empty one."""
    pairs = [pair.partition(":") for pair in text_in(posted, OFFER)[:_MAX_VALUE].split()]
    choices: dict[str, str | None] = {document: choice for document, _, choice in pairs if choice}
    if not pairs:
        return ""
    try:
        waiting = await page.call(cases.choose_documents, draft, choices, await account_of(page.rpc, page.actor))
    except InvalidInput as error:
        fault = error.faults[0]
        rule = fault["rule"] if fault["pointer"] == "/consent" else "evidence.choice"
        return page.translate(f"rule.{rule}", value=fault["value"])
    for delay in POLL_DELAYS:
        if not any(document in waiting for document, _, _ in pairs):
            break
        await asyncio.sleep(delay)
        waiting = await page.call(cases.choose_documents, draft, {})
    return ""


def describe_offers(page: Page, found: DraftFile, errors: Mapping[str, str] | None = None) -> DocumentOffers:
    """A document with one of the `errors` is not waived after all: only the filing reads the account."""
    item = found["item"]
    view = found["documents"]
    offers = {offer["document"]: offer for offer in view.get("offers", ())}
    with_files = {asked["code"] for asked in view["asked"] if asked["files"]}
    waived = set(view.get("waived", ())).difference(with_files, errors or ())
    shown = DocumentOffers()
    for document in map(Document.of, item.get("documents", ())):
        name = page.translate.pick(document.name)
        offer = offers.get(document.code)
        if document.code in waived:
            reason = f"waiver.{found['waivers'][document.code]}"
            shown.spared.append(Spared(document.code, name, page.translate(reason)))
        elif offer and offer["is_settled"]:
            shown.spared.append(_add_objection(_describe_settled(page, item, name, offer), offer))
        elif offer:
            choices = describe_choices(offer["choices"], item, page.translate)
            entries = [choice for choice in choices if choice.is_listed]
            choices = [choice for choice in choices if not choice.is_listed]
            if (page.acting or page.signed_in).is_verified is False and not page.actor.is_company:
                shown.needs_identity |= any(choice.way != "certificate" for choice in choices)
                choices = [choice for choice in choices if choice.way == "certificate"]
            status = offer["evidence"]["status"] if offer["evidence"] else ""
            if choices or status:
                is_extra = document.source != "applicant"
                shown.offered[document.code] = Offered(document.code, name, status, choices, is_extra, entries)
    if shown.spared or shown.offered:
        shown.tally = _count(view, shown)
    return shown


def _add_objection(spared: Spared, offer: OfferView) -> Spared:
    evidence = offer["evidence"]
    if evidence is None:
        return spared
    return replace(spared, objection=evidence.get("objection"), is_disputable=is_disputable(evidence))


def _count(view: DocumentsView, shown: DocumentOffers) -> Tally:
    spared = {document.code for document in shown.spared}
    fetchable = {offer.code for offer in shown.together.values()}
    left = {*view["missing"], *view["may_follow"], *fetchable} - set(online_forms.list_without_upload(view))
    uploaded = {asked["code"] for asked in view["asked"] if any(file["status"] in HANDED_IN for file in asked["files"])}
    return Tally(
        spared=len(spared - left), provided=len(uploaded - spared - left), left=len(left), fetchable=len(fetchable)
    )


def _describe_settled(page: Page, item: Mapping[str, Any], name: str, offer: OfferView) -> Spared:
    evidence = offer["evidence"]
    assert evidence is not None  # noqa: S101 - only evidence settles an offer
    if record := describe_copy(evidence, page.translate):
        reason = page.translate("record-copy.settled", source=source_of(evidence, page.translate))
        return Spared(offer["document"], name, reason, undo=f"{offer['document']}:{BY_UPLOAD}", record=record)
    facts = list_contents(evidence, item, page.translate)
    wording = "record-copy.settled" if evidence.get("is_from_list") else f"offer.settled-{evidence['status']}"
    reason = page.translate(wording, source=source_of(evidence, page.translate))
    return Spared(offer["document"], name, reason, facts, f"{offer['document']}:{BY_UPLOAD}")
