"""How each kind of question is typed, shown and edited. `chassis.domain.question_kinds` says what it means."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Final

from gateway.i18n import Catalogue

MAX_DIGITS: Final = 15


@dataclass(frozen=True, slots=True)
class Keys:
    """The on-screen keys with which people answer a question. `kind` is one of the keyboards in `kiosk/parts.html`.

    The answer is shown in groups, such as those of a phone number. `groups` has their lengths, and `between` the
    character between them: one for all gaps, or one for each.
    """

    kind: str
    length: int
    groups: str = ""
    between: str = " "


@dataclass(frozen=True, slots=True)
class Presentation:
    editor_keys: str = ""
    """The keys of a source that the editor has fields for."""
    control: str = ""
    """The macro that draws it, unless that follows from its choices and its length."""
    input_type: str = "text"
    input_mode: str = ""
    max_length: int | None = None
    """For a kind that people type longer than it is stored, such as 2025年12月."""
    hint: str = ""
    """The key of a text for questions without a hint of their own."""
    keypad: Keys | None = None
    kiosk_hint: str = ""
    display: Callable[[Catalogue, str], str] | None = None
    """Returns an answer as people read it. A draft may have any text."""
    may_be_unique: bool = False
    """Whether editors can let a granted value count only once. Amounts, dates and choices repeat by nature."""


_DAY: Final = "not_after not_past"

PRESENTATIONS: Final[Mapping[str, Presentation]] = {
    "text": Presentation("min max", may_be_unique=True),
    "long-text": Presentation("min max"),
    "yes-no": Presentation(),
    "choice": Presentation("choices other"),
    **dict.fromkeys(("several", "choices"), Presentation("choices other min max", control="checkboxes")),
    "rows": Presentation("rows row min max", control="rows"),
    "number": Presentation("unit min max", may_be_unique=True),
    **dict.fromkeys(("amount", "decimal"), Presentation("unit min max decimals", keypad=Keys("decimal", MAX_DIGITS))),
    "date": Presentation(_DAY, input_type="date", keypad=Keys("digits", 8, "4 2 2", "-"), display=Catalogue.typed_day),
    "period": Presentation(_DAY),
    "month": Presentation(
        _DAY, max_length=12, hint="form.month-hint", keypad=Keys("digits", 6, "4 2", "-"), display=Catalogue.typed_day
    ),
    "month-period": Presentation(_DAY),
    "day-time": Presentation(
        "not_past",
        input_type="datetime-local",
        keypad=Keys("digits", 12, "4 2 2 2 2", "-- :"),
        kiosk_hint="kiosk-filing.day-time-hint",
        display=Catalogue.typed_day,
    ),
    "time-period": Presentation("not_past"),
    "phone": Presentation(may_be_unique=True),
    "id-number": Presentation(keypad=Keys("document", 18, "6 8 4"), may_be_unique=True),
    "credit-code": Presentation(may_be_unique=True),
    "email": Presentation(input_type="email", may_be_unique=True),
    "postal-code": Presentation(),
    "bank-card": Presentation(input_mode="numeric", keypad=Keys("digits", 19, "4 4 4 4"), may_be_unique=True),
    "bank-account": Presentation(may_be_unique=True),
    "ethnicity": Presentation(),
    "code": Presentation("length letters", may_be_unique=True),
    "list": Presentation("list other"),
}
"""In the order in which the editor offers them."""


def get_presentation(kind: str | None) -> Presentation:
    return PRESENTATIONS.get(kind or "") or Presentation()
