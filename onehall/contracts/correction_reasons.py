"""The reasons for a correction request: why staff ask for a document again. They choose a reason, and the applicant
reads it in their own language, also in an email. What staff write in their own words is shown on the page of the case
alone."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

UNREADABLE, INCOMPLETE, EXPIRED, OTHER = "unreadable", "incomplete", "expired", "other"

WORDS: Final[Mapping[str, Mapping[str, str]]] = {
    UNREADABLE: {"zh-Hans": "看不清", "zh-Hant": "看不清楚", "en": "we cannot read it"},
    INCOMPLETE: {
        "zh-Hans": "缺页，或者没有签名、盖章",
        "zh-Hant": "缺頁，或者沒有簽名、蓋章",
        "en": "a page or the signature is missing",
    },
    EXPIRED: {"zh-Hans": "已经过期", "zh-Hant": "已經過期", "en": "it has expired"},
    OTHER: {
        "zh-Hans": "原因见申请页面",
        "zh-Hant": "原因見申請頁面",
        "en": "the page of your application says why",
    },
}
"""What the applicant reads behind the name of the document, in each language."""


def with_reason(name: Mapping[str, str], reason: str | None) -> Mapping[str, str]:
    """Return the name of a document with the reason behind it, in each language. A reason that this release does not
    know is left out."""
    words = WORDS.get(reason or "")
    if words is None:
        return name
    return {
        language: f"{text} ({words[language]})" if language == "en" else f"{text}（{words[language]}）"
        for language, text in name.items()
        if language in words
    }
