"""Reads the score in a person's reply to an invitation to rate.

A wrong score starts a rectification or hides one. So a score counts only if it stands apart from the words after it
and they do not contradict it, or if they say the same. In doubt there is no score, and an officer reads the reply.
"""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass
from typing import Final

from gateway.web.input_limits import MAX_COMMENT

_NEUTRAL: Final = 3
_PUNCTUATION: Final = " \t\r\n.,!;:~。、\u3000．，！；：～"

_SCORE_OF_LABEL: Final = {
    "非常满意": 5,
    "满意": 4,
    "基本满意": 3,
    "不满意": 2,
    "非常不满意": 1,
    "very satisfied": 5,
    "satisfied": 4,
    "fairly satisfied": 3,
    "dissatisfied": 2,
    "very dissatisfied": 1,
}
_TO_SIMPLIFIED: Final = str.maketrans("滿謝讚爛個號週時鐘點樓訂", "满谢赞烂个号周时钟点楼订")

_TO_DIGITS: Final = str.maketrans("一二三四五", "12345")

_SCORE: Final = re.compile(
    r"""
    (回[复覆復]\W*)?  # people copy it from the invitation
    (?P<digit>[1-5１-５]|[一二三四五](?=[分星]|\W*$))  # not the 一 of 一般, or of a list
    \s*(?P<unit>分(?![钟鐘])|星(?!期)|stars?\b|points?\b)?
    """,
    re.VERBOSE | re.IGNORECASE,
)
_COUNTED: Final = re.compile(
    r"[.:/~-]?\d|[天个号日月年周次点楼位人件遍趟元块]|小时|分钟|星期|(day|week|month|hour|minute|time)s?\b"
)
"""What follows a digit that counts something else, as in 3天了."""
_NEXT_OF_LIST: Final = re.compile(r"(?<!\d)2\s*[.、,)]")

_DISSATISFIED: Final = re.compile(r"不.?满意?|dissatisfied|not (very )?satisfied")
_BLAME: Final = re.compile(
    r"[不没].?[好快行]|差(?!不多)|慢|糟|烂|投诉|👎|not (very )?good|\b(bad|poor|slow|rude|terrible)\b"
)
_PRAISE: Final = re.compile(r"满意|不错|(很|挺|真|非常)[好快]|^好|赞|棒|👍|\b(satisfied|good|great|excellent)\b")
_THANKS: Final = re.compile(r"谢|\bthanks?\b")
_VERDICT: Final = re.compile(
    rf"(非常|很|太)?({_DISSATISFIED.pattern}|{_BLAME.pattern}|{_PRAISE.pattern}|{_THANKS.pattern})|基本满意|一般|还行"
)
_BREAK: Final = re.compile(r"[,!;。，！；～~\n]|\s(?![a-zA-Z])")
"""Ends a label. A space between English words does not."""
_LIST_MARKS: Final = (".", "、", ")")

_OPT_OUTS: Final = ("td", "t", "n", "r", "qx", "0000", "stop", "unsubscribe")


@dataclass(frozen=True, slots=True)
class ScoredReply:
    score: int
    comment: str | None = None


def read_score(text: str) -> ScoredReply | None:
    """Read a reply such as `5`, `２分。`, `不满意` or `1分，态度太差`. Return None if it has no certain score."""
    typed = make_storable(text).lstrip(_PUNCTUATION)
    return _read_label(typed) or _read_digit(typed)


def _read_label(typed: str) -> ScoredReply | None:
    label = _BREAK.split(typed, maxsplit=1)[0]
    score = _SCORE_OF_LABEL.get(_normalize(label))
    if score is None:
        return None
    comment = typed[len(label) :].lstrip(_PUNCTUATION).rstrip()
    words = _normalize(comment)
    if _has_another_score(words) or not _do_words_agree(score, words, stands_apart=True):
        return None
    return ScoredReply(score, comment or None)


def _read_digit(typed: str) -> ScoredReply | None:
    found = _SCORE.match(typed)
    if found is None:
        return None
    score = int(found["digit"].translate(_TO_DIGITS))
    rest = typed[found.end() :]
    words = _normalize(rest)
    if not words:
        return ScoredReply(score)
    is_joined = found[0][-1].isalnum() and rest[0].isalnum()
    if not found["unit"] and _is_another_number(_fold(rest), is_joined=is_joined):
        return None
    # 分 may begin a word, as in 1分钱没花, so it is a unit only if a break follows
    stands_apart = not is_joined
    if not found["unit"] and (_fold(rest).startswith(_LIST_MARKS) or _has_another_score(words)):
        stands_apart = False
    if not _do_words_agree(score, words, stands_apart=stands_apart):
        return None
    return ScoredReply(score, rest.lstrip(_PUNCTUATION).rstrip())


def is_opt_out(text: str) -> bool:
    """Whether the person asks for no more messages. The provider handles this, and any answer would be unwanted."""
    plain = _normalize(text)
    return plain in _OPT_OUTS or "退订" in plain or "拒收" in plain or plain.startswith("td")


def has_words(text: str) -> bool:
    """Whether the reply has more than digits and punctuation."""
    return any(unicodedata.category(letter)[0] in "LS" for letter in make_storable(text))


def _has_another_score(words: str) -> bool:
    return any(not _COUNTED.match(words, number.end()) for number in re.finditer(r"(?<!\d)[1-5](?!\d)", words))


def _normalize(text: str) -> str:
    return _fold(text).strip(_PUNCTUATION)


def _fold(text: str) -> str:
    return unicodedata.normalize("NFKC", text[:MAX_COMMENT]).translate(_TO_SIMPLIFIED).lower()


def _is_another_number(words: str, *, is_joined: bool) -> bool:
    """Whether the digit before these words is a quantity, or numbers the first point of a list."""
    if is_joined and not _VERDICT.match(words):
        # any word may be what the digit counts, as in 5岁 and 2张
        return True
    return bool(_COUNTED.match(words) or _NEXT_OF_LIST.search(words))


def _do_words_agree(score: int, words: str, *, stands_apart: bool) -> bool:
    """After a score that stands apart, words agree unless they say the opposite. Otherwise they must say the same."""
    is_dissatisfied = bool(_DISSATISFIED.search(words))
    if score == _NEUTRAL:
        is_neutral = words.startswith(("基本满意", "一般", "还行", "fairly"))
        return not is_dissatisfied and (stands_apart or is_neutral)
    blames = is_dissatisfied or bool(_BLAME.search(words))
    # 不满意 contains 满意
    without_blame = _BLAME.sub("", _DISSATISFIED.sub("", words))
    praises = bool(_PRAISE.search(without_blame))
    thanks = bool(_THANKS.search(words))
    if score < _NEUTRAL:
        # people end a complaint with thanks, but whoever only thanks may take 1 for the best score
        return not praises and (blames or (stands_apart and not thanks))
    return not blames and (stands_apart or praises or thanks)


def make_storable(text: str) -> str:
    return "".join(each for each in text[:MAX_COMMENT] if unicodedata.category(each) != "Cs" and each != "\0")
