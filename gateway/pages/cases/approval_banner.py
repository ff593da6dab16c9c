"""The banner with good wishes at the top of a case's page after a recent approval."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

from chassis.domain.case_outcome import GRANTED
from chassis.domain.responses.case_file import CaseFile
from chassis.util import clock
from gateway.i18n import Catalogue
from onehall.contracts.collection import UNANNOUNCED, WITHOUT_PAPER

_SHOWN_FOR: Final = timedelta(days=30)
"""How long after an approval the page shows good wishes. People who open the case later want to see its present
state."""

_NEUTRAL: Final = frozenset({"death", "illness", "health", "law", "marriage", "family"})
"""Themes of items for which good wishes may be wrong, because people may apply after something sad has happened. For
example, a divorce belongs to the theme `marriage`."""

_RULING: Final = "ruling"
"""The kind of service item in which one party wins and another one loses. Good wishes would be wrong there."""

_OCCASIONS: Final = (
    ("child-registration", {"child", "registration"}, "baby-carriage"),
    ("child", {"child"}, "baby-carriage"),
    ("business", {"business"}, "building-store"),
    ("moving", {"moving"}, "home-heart"),
    ("other", set[str](), "confetti"),
)
"""The kinds of banners. Each row has the name of its text (`good.<name>`), the themes that the service item must have,
and the picture. The first row that fits is used."""


@dataclass(frozen=True, slots=True)
class ApprovalBanner:
    title: str
    picture: str


def approval_banner_of(file: CaseFile, translate: Catalogue) -> ApprovalBanner | None:
    """Return good wishes for the page of a case, or `None` where they would be wrong, for example after a death, or if
    the result has ended."""
    item, themes = file["item"], frozenset(file["item"].get("themes", ()))
    events = [entry for entry in file["history"] if entry["event"] == "case.approved"]
    if file["case"].get("outcome") not in GRANTED or not events:
        return None
    if clock.now() - datetime.fromisoformat(events[-1]["at"]) > _SHOWN_FOR:
        return None
    if own := item.get("wishes", {}).get("granted"):
        # the department has a text of its own
        return ApprovalBanner(translate.pick(own), _picture_of(themes))
    # a theme about health is no bad news if it is about a child, such as insurance for a newborn
    is_sad = "death" in themes or (themes & _NEUTRAL and "child" not in themes)
    # nobody has chosen the occasion of these, and a funeral grant is a benefit like any other
    is_unknown = item.get("generated") or themes <= {"benefits", "others"}
    # the texts say that the result is ready
    is_unknown = is_unknown or file["case"].get("collection") in (UNANNOUNCED, *WITHOUT_PAPER)
    if is_sad or is_unknown or item["kind"] == _RULING or not item.get("result"):
        return None
    name = next(name for name, needed, _ in _OCCASIONS if needed <= themes)
    return ApprovalBanner(translate(f"good.{name}", result=translate.pick(item["result"]["name"])), _picture_of(themes))


def is_approved_automatically(file: CaseFile) -> bool:
    """Return whether the case was approved at its filing, and its result still counts."""
    return bool(file["case"].get("is_automatic")) and file["case"].get("outcome") in GRANTED


def _picture_of(themes: frozenset[str]) -> str:
    return next(drawn for _, needed, drawn in _OCCASIONS if needed <= themes)
