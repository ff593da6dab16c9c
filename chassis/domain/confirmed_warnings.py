"""A warning stops an action until the caller confirms it by its code."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Final

from onehall.contracts.approval_warnings import POINTER
from onehall.contracts.errors import Fault, InvalidInput

_RULE: Final = "confirm"


def require_confirmed(warnings: Iterable[str], confirmed: Collection[str] | None) -> None:
    """Raise `InvalidInput` with every warning that is not confirmed."""
    unconfirmed = [warning for warning in warnings if warning not in (confirmed or ())]
    if unconfirmed:
        raise InvalidInput([Fault(pointer=POINTER, rule=_RULE, value=warning) for warning in unconfirmed])


def list_unconfirmed(error: InvalidInput) -> list[str]:
    return [fault["value"] for fault in error.faults if (fault["pointer"], fault["rule"]) == (POINTER, _RULE)]
