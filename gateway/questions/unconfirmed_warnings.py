"""Words the warnings about a payment that nobody has confirmed, for its case and for the office's sheets."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.domain.responses.granted_cases import PERSON_MISSING
from gateway.i18n import Catalogue


def describe_unconfirmed(warnings: Sequence[str], translate: Catalogue) -> str:
    lines = []
    for warning in warnings:
        kind, _, number = warning.partition(":")
        if kind == PERSON_MISSING:
            lines.append(translate("granted-cases.person-missing"))
        else:
            lines.append(f"{translate.word('grounds.warning', kind)} {number}".strip())
    return "\n".join(lines)
