"""Recognises a note that only says "approved". Whoever gives it as a refusal's reason has chosen the wrong action."""

from __future__ import annotations

import re
from typing import Final

READS_AS_APPROVAL: Final = "readsAsApproval"
"""The rule of the error for such a reason."""

_APPROVAL: Final = re.compile(
    r"(拟|擬|审核|審核|审查|審查|情况属实|情況屬實|材料齐全|材料齊全|符合条件|符合條件|予以)*"
    r"(同意|批准|核准|准予|准许|准許|通过|通過|受理|没问题|沒問題|可以|好的?|ok|okay|yes|fine|agreed?|accept(ed)?"
    r"|approved?|granted)"
    r"(办理|辦理|受理|批准|许可|許可|通过|通過|申请|申請|发证|發證|了)*",
    re.IGNORECASE,
)
_NO_LETTER: Final = re.compile(r"[\W_]+")


def reads_as_approval(note: str) -> bool:
    return _APPROVAL.fullmatch(_NO_LETTER.sub("", note)) is not None
