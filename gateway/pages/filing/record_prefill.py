"""Asks for consent to a record before the questions that it prefills."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from chassis.domain.responses.documents import OfferView
from gateway.pages.documents.evidence import describe_choices, titles_of
from gateway.pages.filing.document_offers import Offered
from gateway.pages.forms.fields import Field
from gateway.web.page import Page


def list_prefill_offers(
    page: Page, item: dict[str, Any], offers: Iterable[OfferView], fields: Iterable[Field]
) -> list[tuple[Offered, str]]:
    """Return each record that can answer some of these fields, with their titles."""
    empty = {field.name for field in fields if field.is_asked and not field.has_answer}
    found = []
    for offer in offers:
        evidence: Mapping[str, Any] = offer["evidence"] or {}
        status = evidence.get("status", "")
        if status == "used":
            continue
        for choice in offer["choices"]:
            fills = [name for name in choice["record"]["fills"] if name in empty] if "record" in choice else []
            if fills:
                # a record that has arrived since the last press fills them in with the next
                offered = Offered(
                    offer["document"],
                    page.translate.pick(choice["paper_name"]),
                    "" if status == "provided" else status,
                    describe_choices([choice], item, page.translate),
                )
                found.append((offered, titles_of(fills, item, page.translate)))
    return found
