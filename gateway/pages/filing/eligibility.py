"""Eligibility check: tells people before they begin a form whether they can already apply, and what to do if not.

This is only advice. `cases` checks the conditions with known data and with the dates that this page asks for, but the
department decides.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from chassis.domain.responses.drafts import ConditionQuestion, DraftRow, ExistingApplication, Hindrance, KnownAnswers
from chassis.domain.responses.evidence import FetchableDocument, OfferView
from gateway.pages.forms import for_whom
from gateway.pages.forms.fields import Field, build_field
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.usecases.prefill import source_of
from gateway.web.page import Page
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput
from onehall.contracts.identity_documents import ID_NUMBER

DESPITE: Final = "despite"
"""The name of the button with which people begin a form although they do not meet a condition."""


@dataclass(frozen=True, slots=True)
class Start:
    """The data for the page that comes before a form. `answers` are the dates that were typed on this page. They are
    copied to the draft."""

    item: dict[str, Any]
    drafts: list[DraftRow]
    questions: tuple[Field, ...]
    hindrances: tuple[Hindrance, ...]
    answers: dict[str, str]
    known: KnownAnswers
    registers: tuple[FetchableDocument, ...] = ()
    """The documents from registers that can fill in the whole form (`gateway.pages.filing.quick_filing`)."""
    existing: tuple[ExistingApplication, ...] = ()
    """What the person has of this service already: open applications and valid results."""
    has_id_number: bool = False
    """Whether the account has a confirmed ID number. Without it, registers return nothing."""
    record_offers: tuple[OfferView, ...] = ()
    """The person's records that can fill in answers."""

    @property
    def faults(self) -> list[tuple[str, str]]:
        """Return the errors in the typed dates, each with a link to its field."""
        return [(f"#{field.html_name}", field.fault) for field in self.questions if field.fault]

    @property
    def has_faults(self) -> bool:
        return bool(self.faults)


async def get_start(page: Page, code: str, posted: Mapping[str, Any] | None = None) -> Start:
    """Return the data for the page before a form. It says which conditions the person does not meet. This is the
    visitor, or the person for whom they act. `posted` are the dates that were typed on the page."""
    _ = page.signed_in
    account = await account_of(page.rpc, page.actor)
    typed = {name: str(value).strip() for name, value in (posted or {}).items()}
    try:
        found = await page.call(cases.get_start, code, account, typed, with_known=True)
    except InvalidInput as error:
        # ask again without the invalid dates, so that the rest of the page is complete
        errors = {
            field_error["pointer"].removeprefix("/form/"): describe_error(field_error, page.translate)
            for field_error in error.faults
        }
        start = await get_start(page, code, {name: day for name, day in typed.items() if name not in errors})
        return replace(start, questions=tuple(_with_error(each, typed, errors) for each in start.questions))
    names = [question["field"] for question in found["questions"]]
    return Start(
        item=for_whom.add_to_item(page, found["item"], found.get("for_whom")),
        drafts=found["drafts"],
        questions=tuple(_field(page, found["item"], each) for each in found["questions"]),
        hindrances=tuple(found["hindrances"]),
        answers={name: typed[name] for name in names if typed.get(name)},
        registers=tuple(found["registers"]),
        existing=tuple(found["existing"]),
        has_id_number=any(kind == ID_NUMBER for kind, _ in (account or {}).get("documents", ())),
        known=found["known"],
        record_offers=tuple(found.get("record_offers", ())),
    )


def _field(page: Page, item: dict[str, Any], question: ConditionQuestion) -> Field:
    field = build_field(item, question["field"], question["value"], page.translate, is_asked=True, is_required=True)
    return replace(
        field, show_if={}, show_within={}, source=source_of(page, question["source"]) if question["source"] else ""
    )


def _with_error(field: Field, typed: Mapping[str, str], errors: Mapping[str, str]) -> Field:
    return replace(field, value=typed[field.name], fault=errors[field.name]) if field.name in errors else field
