"""Parses the details of an action from JSON. Every error names its field by a JSON pointer."""

from __future__ import annotations

import re
from datetime import date
from typing import Any, Final

from onehall.contracts import typed
from onehall.contracts.correction_reasons import WORDS
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.rules import validation
from services.cases.rules.workflow.action_context import NO_DETAILS, Appointment, Details, Missing, Paper
from services.cases.rules.workflow.extension_terms import MAX_RULE
from services.cases.rules.workflow.renewal import NEWER
from services.cases.rules.workflow.states import PAPER_FORMS

MAX_MISSING: Final = 50
MAX_TEXT: Final = 500
MAX_CODE: Final = 64
MAX_FIELD: Final = 128
"""The key of a cell has two names and an id."""
MAX_COPIES: Final = 99
MAX_VENUE: Final = 200

_CODES: Final = ("reason", "to", "way", "region", "tracking")
_OTHERS: Final = (
    "missing",
    "papers",
    "until",
    "for_whom",
    "seen",
    "newer",
    "confirmed",
    "confirmed_reason",
    "granted",
    "result",
    "appointment",
    "on_paper",
    "confirmations",
    "withholding",
    "days",
    "rule",
    "dry_run",
)
_NAMED: Final = ("document", "field", "text")
_OF_APPOINTMENT: Final = ("on", "time", "place", "who")
_TIME: Final = re.compile("([01][0-9]|2[0-3]):[0-5][0-9]")


def read(raw: object) -> Details:
    """Read the details of an action from `{"missing": [{"document" | "field" | "text", "reason"}, ...], "until",
    "reason", "to", "way", ...}`.

    All parts are optional.
    """
    if raw is None:
        return NO_DETAILS
    if not isinstance(raw, dict):
        raise InvalidInput([validation.field_error("", "type", "object")])
    unknown = [name for name in raw if name not in (*_OTHERS, *_CODES)]
    if unknown:
        raise InvalidInput([validation.field_error(f"/{name}", "additionalProperties", False) for name in unknown[:10]])
    codes = {name: validation.require_text(raw.get(name), f"/{name}", MAX_CODE) for name in _CODES}
    papers, seen = _papers(raw.get("papers")), _document_codes(raw.get("seen"), "/seen")
    return Details(
        missing=_missing(raw.get("missing")),
        until=_day(raw.get("until")),
        papers=papers,
        for_whom=raw.get("for_whom"),
        seen=seen,
        newer=_newer(raw.get("newer")),
        confirmed=_confirmed(raw.get("confirmed")),
        confirmed_reason=validation.require_text(raw.get("confirmed_reason"), "/confirmed_reason", validation.MAX_NOTE),
        granted=_object(raw.get("granted"), "/granted"),
        result=_object(raw.get("result"), "/result"),
        appointment=appointment(raw.get("appointment")),
        on_paper=raw.get("on_paper") is True,
        confirmations=_document_codes(raw.get("confirmations"), "/confirmations"),
        withholding=_withholding(raw.get("withholding")),
        days=_days(raw.get("days")),
        rule=validation.require_text(raw.get("rule"), "/rule", MAX_RULE),
        is_dry_run=raw.get("dry_run") is True,
        **codes,
    )


def _object(raw: object, pointer: str) -> dict[str, Any] | None:
    if raw is None:
        return None
    if not isinstance(raw, dict):
        raise InvalidInput([validation.field_error(pointer, "type", "object")])
    validation.require_storable(raw, pointer)
    return raw


def appointment(raw: object) -> Appointment | None:
    """Read an appointment from `{"on", "time", "place", "who"}`. `time` and `who` are optional."""
    if raw is None:
        return None
    if not isinstance(raw, dict) or any(name not in _OF_APPOINTMENT for name in raw):
        raise InvalidInput([validation.field_error("/appointment", "type", "object")])
    values = {
        name: validation.require_text(raw.get(name), f"/appointment/{name}", MAX_VENUE) for name in _OF_APPOINTMENT
    }
    errors = [
        validation.field_error(f"/appointment/{name}", "required", True) for name in ("on", "place") if not values[name]
    ]
    if values["on"] and typed.day(values["on"]) is None:
        errors.append(validation.field_error("/appointment/on", "format", "date"))
    if values["time"] and not _TIME.fullmatch(values["time"]):
        errors.append(validation.field_error("/appointment/time", "format", "time"))
    if errors:
        raise InvalidInput(errors)
    on = date.fromisoformat(str(typed.day(str(values["on"]))))
    return Appointment(on, str(values["place"]), values["time"], values["who"])


def _confirmed(raw: object) -> tuple[str, ...] | None:
    if raw is None:
        return None
    if not isinstance(raw, list) or not all(isinstance(warning, str) for warning in raw):
        raise InvalidInput([validation.field_error("/confirmed", "type", "array")])
    return tuple(raw)


def _withholding(raw: object) -> str | None:
    if raw is not None and not isinstance(raw, str):
        raise InvalidInput([validation.field_error("/withholding", "type", "string")])
    return raw


def _days(raw: object) -> int | None:
    if raw is None or type(raw) is int:
        return raw
    raise InvalidInput([validation.field_error("/days", "type", "integer")])


def _newer(raw: object) -> str | None:
    if raw is not None and raw not in NEWER:
        raise InvalidInput([validation.field_error("/newer", "enum", list(NEWER))])
    return str(raw) if raw else None


def _missing(raw: object) -> tuple[Missing, ...]:
    if raw is None:
        return ()
    if not isinstance(raw, list):
        raise InvalidInput([validation.field_error("/missing", "type", "array")])
    if len(raw) > MAX_MISSING:
        raise InvalidInput([validation.field_error("/missing", "maxItems", MAX_MISSING)])
    return tuple(_one_missing(each, f"/missing/{n}") for n, each in enumerate(raw))


def _one_missing(raw: Any, pointer: str) -> Missing:
    if not isinstance(raw, dict) or any(name not in (*_NAMED, "reason") for name in raw):
        raise InvalidInput([validation.field_error(pointer, "type", "object")])
    reason = raw.get("reason")
    if reason is not None and reason not in WORDS:
        raise InvalidInput([validation.field_error(f"{pointer}/reason", "enum", list(WORDS))])
    limits = {"document": MAX_CODE, "field": MAX_FIELD, "text": MAX_TEXT}
    named = {name: validation.require_text(raw.get(name), f"{pointer}/{name}", limits[name]) for name in _NAMED}
    if not any(named.values()):
        raise InvalidInput([validation.field_error(pointer, "required", True)])
    if reason and not named["document"]:
        raise InvalidInput([validation.field_error(f"{pointer}/document", "required", True)])
    return Missing(**named, reason=reason)


def _document_codes(raw: object, pointer: str) -> tuple[str, ...] | None:
    """Return document codes without duplicates, or None if the list is not given."""
    if raw is None:
        return None
    if not isinstance(raw, list) or not all(isinstance(code, str) for code in raw):
        raise InvalidInput([validation.field_error(pointer, "type", "array")])
    if len(raw) > MAX_MISSING:
        raise InvalidInput([validation.field_error(pointer, "maxItems", MAX_MISSING)])
    return tuple(dict.fromkeys(raw))


def _papers(raw: object) -> tuple[Paper, ...]:
    """Read which paper documents are passed on, from a list of `{"document", "form", "copies"}`.

    The defaults are an original and one copy.
    """
    if raw is None:
        return ()
    if not isinstance(raw, list):
        raise InvalidInput([validation.field_error("/papers", "type", "array")])
    if len(raw) > MAX_MISSING:
        raise InvalidInput([validation.field_error("/papers", "maxItems", MAX_MISSING)])
    return tuple(_paper(each, f"/papers/{n}") for n, each in enumerate(raw))


def _paper(raw: Any, pointer: str) -> Paper:
    if not isinstance(raw, dict) or any(name not in ("document", "form", "copies") for name in raw):
        raise InvalidInput([validation.field_error(pointer, "type", "object")])
    document = validation.require_text(raw.get("document"), f"{pointer}/document", MAX_CODE)
    if document is None:
        raise InvalidInput([validation.field_error(f"{pointer}/document", "required", True)])
    form, copies = raw.get("form", PAPER_FORMS[0]), raw.get("copies", 1)
    if form not in PAPER_FORMS:
        raise InvalidInput([validation.field_error(f"{pointer}/form", "enum", list(PAPER_FORMS))])
    if type(copies) is not int or not 1 <= copies <= MAX_COPIES:
        raise InvalidInput([validation.field_error(f"{pointer}/copies", "maximum", MAX_COPIES)])
    return Paper(document, form, copies)


def _day(raw: object) -> date | None:
    """Return a date that exists; 30 February is refused."""
    if raw is None:
        return None
    day = typed.day(raw) if isinstance(raw, str) else None
    if day is None:
        raise InvalidInput([Fault(pointer="/until", rule="format", value="date")])
    return date.fromisoformat(day)
