"""What an officer enters into the draft of a result: the member `result` of an approval."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from typing import Any, Final, get_args

from chassis.domain.responses.result_drafts import MAX_LINE, MAX_NAME
from onehall.contracts import typed
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.identity_documents import recognized
from services.cases.core.for_whom.domain import ConcernedPerson
from services.cases.documents.results.particulars import Payment, Period
from services.cases.rules import validation

POINTER: Final = "/result"
PAYS_NOTHING: Final = "paysNothing"

_FEN: Final = Decimal("0.01")
_MAX_AMOUNT: Final = Decimal("9999999999.99")
_FLAGS: Final = ("no_sum", "concerns_nobody", "checked")
_TEXT: Final = {"type": "string", "maxLength": MAX_NAME}


def _describe_object(**properties: Mapping[str, Any]) -> dict[str, Any]:
    return {"type": "object", "additionalProperties": False, "properties": properties}


_SHAPE: Final = validation.SchemaValidator(
    _describe_object(
        digest=_TEXT,
        shown_file=_TEXT,
        values={"type": "object"},
        emptied={"type": "array", "items": _TEXT},
        granted_line={"type": "string", "maxLength": MAX_LINE},
        payment=_describe_object(amount=_TEXT, period={"enum": get_args(Period)}, first_month=_TEXT, last_month=_TEXT),
        concerned=_describe_object(name=_TEXT, id_number=_TEXT),
        valid_until=_TEXT,
        **{name: {"type": "boolean"} for name in _FLAGS},
    )
)


@dataclass(frozen=True, slots=True)
class Edits:
    values: Mapping[str, Any] = field(default_factory=dict)
    """Stated values by the names of their rows. None removes a row."""
    emptied: tuple[str, ...] = ()
    """The granted fields whose values a successor is not to keep."""
    granted_line: str | None = None
    payment: Payment | None = None
    no_sum: bool = False
    concerned: ConcernedPerson | None = None
    concerns_nobody: bool = False
    valid_until: date | None = None
    checked: bool = False
    shown_file: str | None = None
    """The id of the result file that the officer's page has shown, or "" if it had none. A program sends nothing."""


def make_fault(path: str, rule: str, value: object = True) -> Fault:
    return Fault(pointer=f"{POINTER}/{path}", rule=rule, value=value)


def read_edits(sent: Mapping[str, Any], proposed: Edits) -> Edits:
    """A member that is left out keeps what the draft has `proposed`, and an empty text clears it."""
    faults = [
        make_fault("/".join(map(str, error.path)), str(error.validator), error.validator_value)
        for error in _SHAPE.iter_errors(sent)
    ]
    if faults:
        raise InvalidInput(faults)
    edits = replace(
        proposed,
        values={**proposed.values, **sent.get("values", {})},
        emptied=tuple(sent.get("emptied", ())),
        shown_file=sent.get("shown_file"),
        **{name: sent[name] for name in _FLAGS if name in sent},
    )
    if "granted_line" in sent:
        edits = replace(edits, granted_line=" ".join(typed.text(sent["granted_line"]).split()) or None)
    if "payment" in sent:
        edits = replace(edits, payment=_read_payment(sent["payment"], faults))
    if "concerned" in sent:
        edits = replace(edits, concerned=_read_person(sent["concerned"], faults))
    if "valid_until" in sent:
        edits = replace(edits, valid_until=_read_day(sent["valid_until"], faults))
    if faults:
        raise InvalidInput(faults)
    return edits


def _read_day(text: str, faults: list[Fault]) -> date | None:
    day = typed.day(text)
    if text and day is None:
        faults.append(make_fault("valid_until", "format", "date"))
    return date.fromisoformat(day) if day else None


def _read_payment(sent: Mapping[str, Any], faults: list[Fault]) -> Payment | None:
    if not any(sent.get(name) for name in ("amount", "first_month", "last_month")):
        return None
    figures = typed.amount(sent.get("amount", ""))
    amount = Decimal(figures or 0)
    if figures and amount == 0:
        faults.append(make_fault("payment/amount", PAYS_NOTHING))
    elif not _FEN <= amount <= _MAX_AMOUNT or amount % _FEN:
        faults.append(make_fault("payment/amount", "paymentAmount"))
    if "period" not in sent:
        faults.append(make_fault("payment/period", "paymentPeriod"))
    first, last = (_read_month(sent, name, faults) for name in ("first_month", "last_month"))
    if first and last and last < first:
        faults.append(make_fault("payment/last_month", "x-not-before", first))
    return None if faults else Payment(f"{amount:.2f}", sent["period"], first, last)


def _read_month(sent: Mapping[str, Any], name: str, faults: list[Fault]) -> str | None:
    month = typed.month(sent.get(name, ""))
    if sent.get(name) and month is None:
        faults.append(make_fault(f"payment/{name}", "format", "month"))
    return month


def _read_person(sent: Mapping[str, Any], faults: list[Fault]) -> ConcernedPerson | None:
    name, number = typed.text(sent.get("name", "")), typed.text(sent.get("id_number", ""))
    document = recognized(number)
    if number and document is None:
        faults.append(make_fault("concerned/id_number", "format", "identity-document"))
    if number and not name:
        faults.append(make_fault("concerned/name", "required"))
    return ConcernedPerson(name, document[1] if document else None) if name else None
