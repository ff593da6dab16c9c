"""Asks for consent to a record before the questions that it prefills."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from chassis.domain.responses.evidence import OfferView
from gateway.pages.documents.evidence import describe_choices, titles_of
from gateway.pages.filing.document_offers import Offered
from gateway.pages.forms.fields import Field
from gateway.usecases.prefill import source_of
from gateway.web.page import Page


def list_prefill_offers(
    page: Page, item: dict[str, Any], offers: Iterable[OfferView], fields: Sequence[Field]
) -> list[tuple[Offered, str]]:
    """Return each record that can answer some of these fields, or has answered them, with their titles."""
    empty = {field.name for field in fields if field.is_asked and not field.has_answer}
    filled = {field.name for field in fields if field.has_answer and field.source == source_of(page, "register")}
    found = []
    for offer in offers:
        evidence: Mapping[str, Any] = offer["evidence"] or {}
        status = evidence.get("status", "")
        if status == "provided":
            # a record that has arrived since the last press fills them in with the next
            status = ""
        concerned = filled if status == "used" else empty
        for choice in offer["choices"]:
            if "record" not in choice:
                continue
            fills = [name for name in choice["record"]["fills"] if name in concerned]
            if fills:
                name = page.translate.pick(choice["paper_name"])
                offered = Offered(offer["document"], name, status, describe_choices([choice], item, page.translate))
                found.append((offered, titles_of(fills, item, page.translate)))
    return found
