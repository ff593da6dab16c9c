"""What the compiler needs of a form that an editor has checked. It names its layout, which stays in the database."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

Sections = dict[str, dict[str, Any]]
"""Questions by their codes, under the titles of their sections, as `asks` has them."""


@dataclass(frozen=True, slots=True)
class CheckedForm:
    asks: Sections
    layout: str
    statement: str = ""
    is_signed_on_paper: bool = False
    pasted_documents: Sequence[str] = ()


ItemForms = Mapping[str, CheckedForm]
"""The forms of one item, by the codes of their documents."""
