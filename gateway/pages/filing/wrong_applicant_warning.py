"""Warns a clerk who is about to file somebody else's application in the account of the person at the counter."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain import for_whom
from chassis.domain.question_kinds import as_meant
from gateway.auth.channels import VISIT_CHANNEL
from gateway.pages.forms.plausibility import checksum_of
from gateway.web.page import Page
from onehall.contracts.identity_documents import recognized


def id_number_warnings(
    page: Page, item: Mapping[str, Any], answers: Mapping[str, Any], account: Mapping[str, Any] | None
) -> dict[str, tuple[str, str]]:
    """Return a plausibility warning, in the form of `warnings_in`, if the applicant's ID number in the form is not one
    of the `account`. The clerk may still file it: the visitor may have a document that the account does not know."""
    own = {number for _, number in (account or {}).get("documents", ())}
    if page.channel is not VISIT_CHANNEL or not own or answers.get(for_whom.CHOICE) in for_whom.OTHERS_IN_FORM:
        return {}
    warnings = {}
    for name, field in item["form"]["properties"].items():
        if field.get("x-known") != "id-number" or not isinstance(answers.get(name), str):
            continue
        # a text that is no document's number is refused at the field anyway
        document = recognized(as_meant(field, answers[name]))
        if document and document[1] not in own:
            warnings[name] = page.translate("authority.other-number"), checksum_of(name, "other-number", document[1])
    return warnings
