"""Asks an officer which certificate is to be valid, if the applicant already has one from a later application,
or one that is valid for longer."""

from __future__ import annotations

from typing import Final

from starlette.datastructures import FormData
from starlette.responses import Response

from chassis.domain.responses.open_data import Answer
from chassis.domain.responses.results import DifferingAnswer
from gateway.questions.answer_text import answer_in_words
from gateway.rpc.methods import cases
from gateway.web.confirm_page import fields_of
from gateway.web.page import Page, text_in
from onehall.contracts.errors import InvalidInput

FIELD: Final = "newer"
"""The name of the field with the officer's choice. At first it is `ask`: then nothing is approved without a choice."""
CHOICES: Final = ("ask", "keep", "replace")


def choice_in(posted: FormData) -> str:
    """Return the officer's choice in the posted form, or an empty string if the page did not offer the choice yet."""
    chosen = text_in(posted, FIELD)
    return chosen if chosen in CHOICES else ""


def is_needed(error: InvalidInput) -> bool:
    return any(field_error["pointer"] == f"/{FIELD}" for field_error in error.faults)


def without_choice(posted: FormData) -> FormData:
    """Return the form as it was before the question. Without the field, `cases` would approve and not ask."""
    others = [(name, value) for name, value in posted.multi_items() if name != FIELD]
    return FormData([*others, (FIELD, "ask")])


async def ask(page: Page, number: str, posted: FormData, error: InvalidInput) -> Response:
    hidden_fields = [(name, value) for name, value in fields_of(posted) if name != FIELD]
    # the buttons for another language or text size post these, and must get the question again
    asking_fields = [*hidden_fields, (FIELD, "ask")]
    field_error = error.faults[0]
    if field_error["rule"] == "shorter":
        return page.render(
            "cases/shorter_certificate.html",
            422,
            posted=asking_fields,
            number=number,
            kept=hidden_fields,
            until=field_error["value"],
            section="/cases",
        )
    newer = await page.call(cases.get_newer_certificate, number)
    return page.render(
        "cases/newer_certificate.html",
        422,
        posted=asking_fields,
        number=number,
        newer=newer,
        kept=hidden_fields,
        may_replace=newer is None or newer["may_replace"],
        differing=[_compare(page, answer) for answer in newer["answers"]] if newer else [],
        section="/cases",
    )


def _compare(page: Page, answer: DifferingAnswer) -> tuple[str, str, str]:
    def in_words(value: Answer) -> str:
        if value is None:
            return "–"
        return answer_in_words({"value": value, "format": answer["format"], "labels": answer["labels"]}, page.translate)

    return page.translate.pick(answer["title"]), in_words(answer["here"]), in_words(answer["there"])
