"""Asks an officer to confirm the warnings that `cases` has about an approval."""

from __future__ import annotations

from typing import Final

from starlette.datastructures import FormData
from starlette.responses import Response

from gateway.web.confirm_page import Confirmation, fields_of, render_confirmation
from gateway.web.page import Page
from onehall.contracts.approval_warnings import NEGATIVE, NOT_RECORDED, POINTER, REPEAT, UNKNOWN_LIMIT, UNVERIFIED
from onehall.contracts.errors import InvalidInput

_FIELD: Final = "_confirmed"
_TEXTS: Final = {
    UNVERIFIED: "filed-by.confirm-risk",
    NOT_RECORDED: "filed-by.confirm-not-recorded",
    UNKNOWN_LIMIT: "approval-warning.unknown-limit",
    NEGATIVE: "approval-warning.negative",
    REPEAT: "approval-warning.repeat",
}


def read_confirmed(posted: FormData) -> dict[str, list[str]]:
    return {"confirmed": [str(warning) for warning in posted.getlist(_FIELD)]}


def list_warnings(error: InvalidInput) -> list[str]:
    return [fault["value"] for fault in error.faults if (fault["pointer"], fault["rule"]) == (POINTER, "confirm")]


def is_unsupported(error: InvalidInput) -> bool:
    return any((fault["pointer"], fault["rule"]) == (POINTER, "additionalProperties") for fault in error.faults)


def ask_to_confirm(page: Page, number: str, posted: FormData, warnings: list[str]) -> Response:
    translate = page.translate
    sentences = []
    for warning in warnings:
        kind, _, about = warning.partition(":")
        sentences.append(translate(_TEXTS[kind], number=about))
    is_about_identity = warnings in ([UNVERIFIED], [NOT_RECORDED])
    if is_about_identity:
        sentences.append(translate("filed-by.confirm-kept"))
    question = Confirmation(
        about=number,
        title=translate("filed-by.confirm-title" if is_about_identity else "approval-warning.title"),
        ends=list(dict.fromkeys(sentences)),
        button=translate("filed-by.confirm-button"),
        keep=translate("filed-by.confirm-back"),
        action_url=f"{page.channel.base}/cases/{number}/actions",
        fields=[*fields_of(posted), *((_FIELD, warning) for warning in warnings)],
    )
    return render_confirmation(page, question)
