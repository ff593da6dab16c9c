"""What the people in the demo write to each other. The texts are Chinese, or English if the terminal's language is
English."""

from __future__ import annotations

import os
from typing import Final

_LANGUAGE: Final = next((os.environ[name] for name in ("LC_ALL", "LC_MESSAGES", "LANG") if os.environ.get(name)), "")


def _localized(chinese: str, english: str) -> str:
    return english if _LANGUAGE.startswith("en") else chinese


UNREADABLE: Final = _localized(
    "租赁合同的照片看不清，请重新拍一张上传。", "The photo of the lease cannot be read. Please take another one."
)
PERMIT_READY: Final = _localized("居住证已经做好。", "The residence permit is ready.")
NO_QUEUE: Final = _localized("不用排队，几分钟就办好了！", "No queue, and done in a few minutes!")

REGISTERED: Final = _localized("孩子的户口已经登记，恭喜！", "Your child is registered. Congratulations!")
CARD_MADE: Final = _localized("孩子的社保卡已经做好。", "The social security card is ready.")
INSURED_ALREADY: Final = _localized(
    "孩子已经在父亲的参保地参加居民医保，不能重复参保。", "The child is already insured where the father is."
)

BY_COURIER: Final = _localized("材料已用快递寄出。", "Sent by courier.")

SENT_AROUND: Final = _localized(
    "跑了三个窗口，没人知道该由谁办。", "I was sent to three counters, and nobody knew who was responsible."
)
SORRY: Final = _localized(
    "非常抱歉。入口的指示牌还写着原来的窗口。", "We are sorry. The sign at the entrance still named the old counter."
)
PUT_RIGHT: Final = _localized(
    "指示牌已经更正，每个窗口都有一份办事分工表。",
    "The sign is correct now, and every counter has a list of who does what.",
)
