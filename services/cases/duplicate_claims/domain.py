"""The rules of duplicate detection: answers that count only once (`counts_once` of a service item). This module uses no
database."""

from __future__ import annotations

import hashlib
import json
import re
import unicodedata
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Final

_TEXT_VERSION: Final = 3
"""The version of `Counted.text`. Raise it whenever this module makes another text of the same answers: older cases are
then read again."""

_AROUND_NUMBER: Final = re.compile(
    r"^(?:[\u4e00-\u9fff]{0,6}?(?:编号|編號|号码|號碼|票号|票號|单号|單號))?(?:number|no|nr|第)?0*(?=[0-9])"
    r"|(?<=[0-9])[号號]$"
)
"""Matches what people put around a number or leave out: a label such as "No." or 第…号, and leading zeros."""


@dataclass(frozen=True, slots=True)
class Counted:
    """Answers that together count only once. `answers` are the names of their fields. `text` is the same for all
    spellings of the same answers, and for no others."""

    answers: tuple[str, ...]
    text: str


def counted_in(item: Mapping[str, Any], form: Mapping[str, Any]) -> Iterator[Counted]:
    """Yield the answers in a form that count only once. `item` is the description of the service item."""
    for each in item.get("counts_once", ()):
        values = [normalize_answer(form.get(name)) for name in each["answers"]]
        if any(values):
            # equal answers to different questions are not the same, unless the items say so
            what = each.get("shared_as") or "/".join((item["code"], *each["answers"]))
            yield Counted(tuple(each["answers"]), "\0".join((what, *values)))


def rule_of(item: Mapping[str, Any]) -> str:
    """Return a short hash of the item's `counts_once`. It changes when the item names other answers."""
    return hashlib.sha256(json.dumps([_TEXT_VERSION, item["counts_once"]], sort_keys=True).encode()).hexdigest()[:8]


def normalize_answer(answer: object) -> str:
    """Return an answer without what people write differently: upper and lower case, full-width characters, blanks,
    hyphens and other signs, a label before a number, and its leading zeros.

    A number keeps its sign and its point, since 12.5 is not 125."""
    if isinstance(answer, float) and answer.is_integer():
        answer = int(answer)
    if answer is not None and not isinstance(answer, str):
        return json.dumps(answer, sort_keys=True)
    # `casefold` may undo the first normalisation
    text = unicodedata.normalize("NFKC", unicodedata.normalize("NFKC", answer or "").casefold())
    return _AROUND_NUMBER.sub("", "".join(filter(str.isalnum, text)))


def pays_out(item: Mapping[str, Any]) -> bool:
    """Return whether an approval of this item leads to a payment, which stays made whatever becomes of the case."""
    form = item.get("result", {}).get("form")
    return bool(form == "payment" or (form == "decision" and item["kind"] in ("benefit", "award")))
