"""Asks a supervisor by how many days a time limit is extended, and under which rule if the service states none."""

from __future__ import annotations

import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from gateway.i18n import Catalogue
from gateway.web.page import text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import Fault

DAYS: Final = "extend_limit.days"
RULE: Final = "extend_limit.rule"
POINTERS: Final = ("/days", "/rule")
_MAX_DIGITS: Final = 9


@dataclass(frozen=True, slots=True)
class ExtensionFields:
    days: str
    max_days: int
    rule: str
    asks_rule: bool
    days_error: str
    rule_error: str


def read(posted: FormData) -> dict[str, Any]:
    """Days that are no number stay a text, which `cases` refuses."""
    days = unicodedata.normalize("NFKC", text_in(posted, DAYS))
    details: dict[str, Any] = {}
    if days.isdecimal() and len(days) <= _MAX_DIGITS:
        details["days"] = int(days)
    elif days:
        details["days"] = days
    if rule := text_in(posted, RULE):
        details["rule"] = rule
    return details


def fill(file: CaseFile, posted: FormData, translate: Catalogue, faults: Sequence[Fault]) -> ExtensionFields | None:
    terms = file.get("extension")
    if terms is None:
        return None
    days = ""
    rule = translate.pick(terms["rule"])
    if rule:
        days = str(terms["max_days"])
    if DAYS in posted:
        days = text_in(posted, DAYS)
    if RULE in posted and not terms["is_settled"]:
        rule = text_in(posted, RULE)
    errors = {}
    for fault in faults:
        errors[fault["pointer"]] = describe_error(fault, translate)
    days_error = ""
    if "/days" in errors:
        days_error = translate("extension.days-needed", days=terms["max_days"])
    return ExtensionFields(days, terms["max_days"], rule, not terms["is_settled"], days_error, errors.get("/rule", ""))
