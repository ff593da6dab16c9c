"""The rules of declarations. They follow a document of the State Council's General Office (国办发〔2020〕42号).

This module uses no clock and no database.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any, Final

from onehall.contracts.errors import Fault, InvalidInput
from services.cases.documents.attachments.domain import declarable

CONFIRMED: Final = "confirmed"
UNTRUE: Final = "untrue"
OUTCOMES: Final = (CONFIRMED, UNTRUE)

CHECK_DAYS: Final = 20
"""The number of working days for the check after the decision, if the item gives none."""

BARRED_FOR: Final = timedelta(days=3 * 365)
"""How long a person has to prove everything after a false declaration.

The State Council's document says that they have to until their record is clean again, and that takes three years at
most.
"""

MAX_PER_REQUEST: Final = 30

DECLARATION_TEXTS: Final[Sequence[dict[str, str]]] = (
    {
        "zh-Hans": "我承诺：这份材料所要证明的情况属实。我已知晓：主管部门会在作出决定后核查；"
        "承诺不实的，办理结果将被撤销，三年内不能再以承诺代替材料。",
        "zh-Hant": "我承諾：這份材料所要證明的情況屬實。我已知悉：主管部門會在作出決定後核查；"
        "承諾不實的，辦理結果將被撤銷，三年內不能再以承諾代替材料。",
        "en": "I declare that what this document would prove is true. I know that the department checks it after its"
        " decision. If it is not true, the result is revoked, and for three years I cannot declare instead of proving.",
    },
)
"""The text of the declaration.

New texts are added at the end and none is changed, because each declaration keeps the text that the applicant read.
"""


@dataclass(frozen=True, slots=True)
class Declaration:
    """One declaration that replaces a document. `words` is the index in `DECLARATION_TEXTS` of the text that the
    applicant read.

    `demanded_at` is the time when staff asked for the document itself. From then on the declaration no longer replaces
    it.
    """

    document: str
    words: int
    declared_at: datetime
    role: str
    channel: str
    hall: str | None = None
    demanded_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class Check:
    """The check of an approved case's declarations, to be done by `due_on`. `outcome` is set after the check."""

    due_on: date
    outcome: str | None = None
    checked_at: datetime | None = None


def active_documents(declarations: Iterable[Declaration]) -> set[str]:
    """Return the documents that a declaration replaces now. Those that staff have demanded are not among them."""
    return {each.document for each in declarations if not each.demanded_at}


def described(item: dict[str, Any]) -> dict[str, Any]:
    """Return the item's description, with the text of the declaration if the item allows declarations. The applicant
    reads this text before declaring."""
    return item | {"declaration": DECLARATION_TEXTS[-1]} if declarable(item) else item


def check_days(item: Mapping[str, Any]) -> int:
    return int(item["commitment"].get("check_days", CHECK_DAYS))


def barred_errors(documents: Iterable[str], *, is_own: bool) -> list[Fault]:
    """Return the errors for a person who may not declare.

    Only that person learns the reason. Somebody who acts for them only learns that the documents are needed.
    """
    if is_own:
        return [Fault(pointer="/declarations", rule="declaration.barred", value=True)]
    return [Fault(pointer=f"/declarations/{code}", rule="declaration.closed", value=code) for code in documents]


def require_codes(documents: object) -> tuple[str, ...]:
    """Return the codes of documents that a filing declares, without duplicates."""
    if documents is None:
        return ()
    if not isinstance(documents, list | tuple):
        raise InvalidInput([Fault(pointer="/declarations", rule="type", value="array")])
    if len(documents) > MAX_PER_REQUEST:
        raise InvalidInput([Fault(pointer="/declarations", rule="maxItems", value=MAX_PER_REQUEST)])
    if not all(isinstance(code, str) for code in documents):
        raise InvalidInput([Fault(pointer="/declarations", rule="type", value="string")])
    return tuple(dict.fromkeys(documents))


def require_declarable(known: Sequence[str], documents: object) -> tuple[str, ...]:
    """Return the codes of documents that a filing declares, without duplicates.

    `known` are the documents that may be declared. Raise `InvalidInput` for every other document.
    """
    codes = require_codes(documents)
    errors = [
        Fault(pointer=f"/declarations/{n}", rule="declaration.closed", value=known)
        for n, code in enumerate(codes)
        if code not in known
    ]
    if errors:
        raise InvalidInput(errors)
    return codes
