"""Finds what a service is about in the names of its situations.

Official lists often call a service only 期满换证, and name the licence in each situation.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Final

from chassis.util.search_tokenizer import grams, is_chinese

_MIN_LENGTH: Final = 3
"""Shorter words, such as 申请 and 企业, are in the situations of any service."""


def find_subjects(situations: Sequence[str]) -> list[str]:
    """Return the words that most of these folded names share."""
    if len(situations) < 2:
        return []
    counts = Counter(gram for name in situations for gram in grams(name) if is_chinese(gram))
    shared = {gram for gram, count in counts.items() if count > len(situations) / 2}
    words = (word for name in situations for word in _join_pairs(name, shared))
    return [word for word in dict.fromkeys(words) if len(word) >= _MIN_LENGTH]


def _join_pairs(name: str, pairs: set[str]) -> list[str]:
    """Return the longest parts of the name that consist of these overlapping pairs of characters."""
    words = [""]
    for at in range(len(name) - 1):
        if name[at : at + 2] in pairs:
            words[-1] = (words[-1] or name[at]) + name[at + 1]
        elif words[-1]:
            words.append("")
    return words
