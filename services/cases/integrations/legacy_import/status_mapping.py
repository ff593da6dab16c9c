"""Maps the words that legacy systems have for the status of a case to our statuses."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import Final

from chassis.formats.spreadsheets.cells import word
from services.cases.integrations.legacy_import.value_parsers import ACCEPTED, CORRECTING, ENDED, SUBMITTED, SUSPENDED

STATES: Final = (SUBMITTED, ACCEPTED, CORRECTING, SUSPENDED, ENDED)

NEGATED: Final[Mapping[str, tuple[str, ...]]] = {
    SUBMITTED: ("未受理", "尚未受理"),
    ACCEPTED: (
        "未办结",
        "尚未办结",
        "已受理未办结",
        "受理未办结",
        "超期未办结",
        "逾期未办结",
        "未办毕",
        "未完成",
        "未结束",
    ),
    CORRECTING: ("未补正", "未完成补正"),
    ENDED: (
        *("不受理", "不予受理", "拒绝受理", "受理不通过", "审查不通过", "审批不通过", "审核不通过退件"),
        *("不予许可", "不予批准", "不予办理", "不予登记", "未领取"),
    ),
}
"""The words with a negation that are known. Any other is unknown, because a part of it says nothing: 不受理 contains
受理, and 解除挂起 contains 挂起."""

_TO_CORRECT: Final = "(?:补正|补齐|补件|补充材料)"
_PAUSE: Final = "(?:挂起|暂停|中止|特别程序|特殊环节)"
_ENDING: Final = "(?:终止|退件|作废|撤|删除)"
_CLOSING: Final = f"(?:办结|办毕|{_ENDING})"
_REVIEW: Final = "(?:[初预复]审|复核|审[核查])"
_STAFF: Final = "(?:领导|承办|经办|办理人|审[批核]人|科室)"
_UNCLEAR: Final = re.compile(
    "[不未无没非否免拒驳]|解除|解挂|恢复|取消|失败|停止|暂缓|放弃|失效"
    # an end that is only planned or requested. Such a case may go on, in any state
    f"|^(?!.*已办结).*(?:待{_ENDING}|(?:将要?|快要?|[临接]近|准备|预计?|拟|[申提]请|提交|[需应]要?|(?<!许)可以?){_CLOSING}"
    f"|(?:{_CLOSING}|发证|领取).*(?:中$|(?:审[核批查]|复核|确认)(?!通过)|待(?![领取发送评]|归档|[出制]证))"
    "|办结(?:前|申请|提醒|预警|[期时]限|超[期时]|临期))"
    # what ends or is taken back is a single step
    f"|(?:{_REVIEW}|受理|环节|节点|部分)已?办[结毕]|任务|{_STAFF}.*(?:撤回|退回)|撤[回销](?:受理|审|提交)|撤销办结"
    # a case is also sent back within an office, or to be submitted again
    f"|^(?!(?:已|予以)?退回(?:申请人?|办结)?$|已办结|.*(?:{_TO_CORRECT}|退回(?:申请人)?修改)).*退回|退回.*{_STAFF}"
    # the end of a pause is no end of the case
    f"|(?:撤销|撤回|终止|结束)(?:{_PAUSE}|{_TO_CORRECT})|{_PAUSE}已?(?:撤销|终止|结束|完成)"
)
_PATTERNS: Final[Mapping[str, re.Pattern[str]]] = {
    # a single step may have ended, too: 预审完成. A withdrawal may only be requested: 撤回待审核
    ENDED: re.compile(
        f"(?!.*{_TO_CORRECT}退回$)(?:"
        "(?!.*待办理)(?:.*(?:办理|办件|流程|业务|事项))?(?:已|已经)?(?:完成|结束)"
        "|.*(?:(?<!待)(?:办结|办毕)|终止|退件|退回(?!.*(?:补|修改))|作废|撤(?!.*(?:待|中$))|删除|已出证|发证|领取).*)"
    ),
    # what was corrected waits for an officer, and the word does not say for which one
    CORRECTING: re.compile(
        f"(?!.*(?:已{_TO_CORRECT}|{_TO_CORRECT}(?:材料)?(?:已|完|结束|通过|后|逾期|超期)))"
        f".*(?:{_TO_CORRECT}|退回(?:申请人)?修改).*"
    ),
    SUSPENDED: re.compile(f".*{_PAUSE}.*"),
    SUBMITTED: re.compile(".*(?:待受理|待预审|预审|收件|已提交|已申报|待审核材料).*"),
    ACCEPTED: re.compile(".*(?:受理|在办|办理中|审批中|审核中|承办|审查|待(?:办结|办毕|完成|结束)).*"),
}
_EXACT: Final = {each: state for state, words in NEGATED.items() for each in (state, *words)} | {SUSPENDED: SUSPENDED}
_ENDED_WITH: Final = re.compile(r"已?办结[-(,/](.+?)\)?")


@lru_cache(maxsize=1_000)
def state(written: str) -> str | None:
    """Return the state of a case, or None for an unknown word."""
    text = word(written)
    outcome = _ENDED_WITH.fullmatch(text)
    if outcome and _EXACT.get(outcome[1]) == ENDED:
        return ENDED
    if text in _EXACT or _UNCLEAR.search(text):
        return _EXACT.get(text)
    return next((state for state, pattern in _PATTERNS.items() if pattern.fullmatch(text)), None)


def is_running(written: str) -> bool:
    return state(written) not in (None, ENDED)
