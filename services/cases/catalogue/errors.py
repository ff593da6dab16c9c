"""Validation errors of a catalogue, and their text."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

MAX_SHOWN = 5


@dataclass(frozen=True, slots=True, order=True)
class ItemError:
    """One validation error: the item's code, the location in the item (JSONPath, or empty for the whole item) and the
    reason.

    `reason` is in English. `translations` has the reason in every language of the catalogue if the sentence is ours
    (`error_messages`). It is empty if a library wrote the reason.
    """

    item: str
    json_path: str
    reason: str
    translations: Mapping[str, str] = field(default_factory=dict, compare=False)

    def __str__(self) -> str:
        return self.text_in("en")

    def text_in(self, language: str) -> str:
        reason = self.translations.get(language, self.reason)
        return ": ".join(part for part in (self.item, self.json_path, reason) if part)


class BrokenCatalogue(ValueError):
    """The catalogue has errors, so nothing was published. `errors` has all of them."""

    def __init__(self, errors: Sequence[ItemError]) -> None:
        self.errors = list(errors)
        shown = "; ".join(str(error) for error in self.errors[:MAX_SHOWN])
        more = len(self.errors) - MAX_SHOWN
        super().__init__(f"{shown}; and {more} more" if more > 0 else shown)
