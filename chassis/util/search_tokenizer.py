"""Normalizes and tokenizes text for the search in services, published answers and bulletins: one script, lower case,
no punctuation; split into words or pairs of characters (bigrams)."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable
from functools import lru_cache

from chassis.util.chinese_scripts import to_pinyin, to_simplified

MAX_TEXT_LENGTH = 200
"""The search reads only this many characters of a text. More would not make it clearer."""
ENOUGH = 0.6
"""The share of a query's `grams` that a text must contain to match it."""

_PIECE = re.compile("[\u3400-\u9fff\U00020000-\U0003ffff]+|[0-9a-z]+")
_CHINESE = re.compile("[\u3400-\u9fff\U00020000-\U0003ffff]")
_MAY_HAVE_ACCENTS = re.compile("[^ -~、。《》\u3400-\u9fff]")
_QUESTION_WORDS = re.compile(
    "怎么办(?!理)|你好|您好|麻烦|帮我|告诉我|请问|(?:我?想)?(?:请教|问)一下|在这里|我是|现在"
    "|(?:什么|哪些|咩)(?:材料|资料|条件|手续|证件)|怎么样?|怎样|如何|点样|哪里|哪儿|在哪|边度|什么|需要|可以|我要|我想|想要"
    "|能不能|可不可以|要不要|办理|去办|要办|丢了|掉了|坏了|不见了|快?要?(?:过期|到期)了?|的?流程|的?手续|吗|呢|要|想"
)
_STOP_WORDS = frozenset(
    (
        "a",
        "an",
        "and",
        "apply",
        "application",
        "at",
        "broken",
        "by",
        "can",
        "do",
        "expired",
        "for",
        "get",
        "have",
        "how",
        "i",
        "in",
    )
) | frozenset(
    (
        "is",
        "it",
        "just",
        "lost",
        "my",
        "need",
        "new",
        "of",
        "on",
        "or",
        "renew",
        "s",
        "the",
        "to",
        "want",
        "we",
        "what",
        "where",
        "with",
    )
)


def fold(text: str) -> str:
    """Return the words in folded form, separated by spaces. Only the beginning of a long text is read."""
    plain = unicodedata.normalize("NFKC", text[:MAX_TEXT_LENGTH]).casefold()
    if not plain.isascii():
        plain = to_simplified(plain)
    if _MAY_HAVE_ACCENTS.search(plain):
        plain = "".join(char for char in unicodedata.normalize("NFKD", plain) if not unicodedata.combining(char))
    return " ".join(_PIECE.findall(plain))


def fold_code(code: str) -> str:
    """Return a code as one word, without its separators."""
    return fold(code).replace(" ", "")


def without_question_words(folded: str) -> str:
    """Remove question words, if anything remains: `怎么办理居住证` becomes `居住证`."""
    left = " ".join(_QUESTION_WORDS.sub(" ", folded).split())
    return without_stop_words(left) or folded


def without_stop_words(folded: str) -> str:
    return " ".join(word for word in folded.split() if word not in _STOP_WORDS)


def is_stop_word(word: str) -> bool:
    return word in _STOP_WORDS


def is_chinese(text: str) -> bool:
    return bool(_CHINESE.search(text))


def grams(folded: str) -> list[str]:
    """Return Latin words as they are, and Chinese text as pairs of characters. A single character stays alone."""
    found = []
    for piece in folded.split():
        if is_chinese(piece) and len(piece) > 1:
            found += [piece[offset : offset + 2] for offset in range(len(piece) - 1)]
        elif piece not in _STOP_WORDS:
            found.append(piece)
    return list(dict.fromkeys(found))


@lru_cache(maxsize=20_000)
def syllables(folded: str) -> tuple[str, ...]:
    """Return the pinyin syllables. Text that is not Chinese stays as it is."""
    return tuple(piece for part in to_pinyin(folded) for piece in part.split())


def initials(spoken: Iterable[str]) -> str:
    return "".join(syllable[0] for syllable in spoken)
