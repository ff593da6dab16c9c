"""Recognises a note that only says "approved" or "refused". Whoever sends it with the opposite decision has chosen the
wrong action."""

from __future__ import annotations

import re
from typing import Final

READS_AS_APPROVAL: Final = "readsAsApproval"
"""The rule of the error for such a reason."""
READS_AS_REFUSAL: Final = "readsAsRefusal"

_APPROVAL: Final = re.compile(
    r"(拟|擬|审核|審核|审查|審查|情况属实|情況屬實|材料齐全|材料齊全|符合条件|符合條件|予以)*"
    r"(同意|批准|核准|准予|准许|准許|通过|通過|受理|没问题|沒問題|可以|好的?|ok|okay|yes|fine|agreed?|accept(ed)?"
    r"|approved?|granted)"
    r"(办理|辦理|受理|批准|许可|許可|通过|通過|申请|申請|发证|發證|了)*",
    re.IGNORECASE,
)
_NEGATION: Final = re.compile(r"(拟|擬|审核|審核|审查|審查)?(不予|不能|不|未|not|dis)", re.IGNORECASE)
_REFUSAL: Final = re.compile(r"(予以)?(驳回|駁回|拒绝|拒絕)(申请|申請)?|no|refused?|reject(ed)?|denied", re.IGNORECASE)
_NO_LETTER: Final = re.compile(r"[\W_]+")


def reads_as_approval(note: str) -> bool:
    return _APPROVAL.fullmatch(_NO_LETTER.sub("", note)) is not None


def reads_as_refusal(note: str) -> bool:
    letters = _NO_LETTER.sub("", note)
    if negation := _NEGATION.match(letters):
        return reads_as_approval(letters[negation.end() :])
    return _REFUSAL.fullmatch(letters) is not None
