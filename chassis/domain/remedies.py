"""Legal remedies: how somebody can challenge a refusal, a non-acceptance or a revocation. Pages, PDFs, letters and
emails all take their wording from here."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Final

from chassis.domain.responses.remedy import Remedy
from chassis.domain.withholding import UNKNOWN
from chassis.util import yaml_files
from onehall.contracts.events import CaseNotAccepted, CaseRefused, CaseResultRevoked

ADVERSE_EVENTS: Final = (CaseRefused.type, CaseNotAccepted.type, CaseResultRevoked.type)
"""Their entries in the history have the `remedy` among their details, if one was recorded."""


@dataclass(frozen=True, slots=True)
class Way:
    period: str
    action: str


@dataclass(frozen=True, slots=True)
class RemedyText:
    """Documents and messages have the `paragraphs`. A page shows the other fields, which say the same more briefly."""

    paragraphs: list[str]
    introduction: str
    ways: list[Way]
    contact: str
    url: str


def describe_remedy(remedy: Remedy | None, language: str) -> RemedyText:
    """Without a remedy, the only paragraph is the general one. Sealed decisions have it, so its wording must stay."""
    remedy = remedy or Remedy()
    texts = _load_texts()[language]
    order = _find_order(remedy)
    to_authority = ""
    if "authority" in remedy:
        to_authority = texts["to-authority"].format(authority=remedy["authority"][language])
    contact = ""
    if "address" in remedy:
        contact = texts["address"].format(address=remedy["address"][language])
    elif "phone" in remedy:
        contact = texts["phone"].format(phone=remedy["phone"])
    paragraphs = [texts[order].format(to_authority=to_authority)]
    if remedy.get("names_silence"):
        paragraphs.append(texts["silence"])
    if contact:
        paragraphs.append(contact)
    if "url" in remedy:
        paragraphs.append(texts["url"].format(url=remedy["url"]))
    ways = [Way(texts["review-period"], texts["review"].format(to_authority=to_authority))]
    if order != "review-first":
        ways.append(Way(texts["either-suit-period"], texts[f"{order}-suit"]))
    if order != "either":
        ways.append(Way(texts["review-first-suit-period"], texts["review-first-suit"]))
    return RemedyText(paragraphs, texts[f"{order}-introduction"], ways, contact, remedy.get("url", ""))


def _find_order(remedy: Remedy) -> str:
    if remedy.get("review_first"):
        return "review-first"
    return "by-ground" if remedy.get("withholding") == UNKNOWN else "either"


@cache
def _load_texts() -> Mapping[str, Mapping[str, str]]:
    texts: Mapping[str, Mapping[str, str]] = yaml_files.read(Path(__file__).with_suffix(".yaml"))
    return texts
