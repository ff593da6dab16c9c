"""What follows from the words on a paper form: the kind of a question, and the code of a choice."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Collection
from typing import Any, Final

from chassis.domain.responses.item_editing import new_code
from onehall.contracts.questions.unit_conversion import MONEY_IN_TITLE

_COUNTED: Final = (*"人个台间天份户套辆张次岁月件页层座名级周胎床头只株艘", "个月", "周岁")
_UNIT: Final = re.compile(
    r"[(（](?:单位[:：] ?)?(平方米|㎡|m[²2]?|万?(?:立方米|m[³3])"
    r"|公顷|小时|[ck]m|kg|米|公里|亩|吨|千克|公斤|千瓦|[%％‰]|年|分"
    rf"|{'|'.join(_COUNTED)})[)）]$"
)
_KINDS: Final = {
    "^(是否|有无|能否)|是否|婚否$|吗[?？]?$": {"kind": "yes-no"},
    "身份证号码?$|身份号码$|^身份证$": {"kind": "id-number"},
    "信用代码$": {"kind": "credit-code"},
    "(?:电话|手机|固话|座机)(?:号码?)?$|联系方式$": {"kind": "phone"},
    "(?:邮箱|电子信箱|电子邮件|(?i:e-?mail))(?:地址)?$": {"kind": "email"},
    "邮编$|邮政编码$": {"kind": "postal-code"},
    "银行卡号码?$": {"kind": "bank-card"},
    "银行账号$|收款账号$": {"kind": "bank-account"},
    "开户银?行$": {"list": "banks"},
    "国籍|国家$": {"list": "countries"},
    "民族$": {"kind": "ethnicity"},
    "(?:营业|开放|服务|(?<!参加)工作|累计.*)时间$|参数$": {},
    "起止年月$": {"kind": "month-period"},
    "年月$|月份$": {"kind": "month"},
    "起止|期限$|租期$|(?:占[用道]|施工|[产休请]假|住院)时间$": {"kind": "period"},
    "日期$|年月日$|时间$|有效期至$": {"kind": "date"},
    "额度?$|利润$|产值$|资产$|资本$|资金$|收入$|费用$|租金$|预算$|工资$|总投资$|造价$|价格$|基数$": {"kind": "amount"},
    "[概估]算$|(?:中标|合同|成交|[总单])价$|(?:项目|工程|计划)投资$|价款$|经费$": {"kind": "amount"},
    "面积$|长度$|宽度$|重量$|[高深]度$|[系指]数$": {"kind": "decimal"},
    "数量?$|年龄$|人口$": {"kind": "number"},
    "说明$|[理事]由$|原因$|范围$|备注$|内容$|简历$|经历$|简介$|概[况述]$|经过$|简述$": {"kind": "long-text"},
}
"""The first pattern that a title matches gives its kind. A noun counts only at the end of the title, where Chinese
says what a thing is: 电话费 is no phone number."""


def choice_code(label: str, taken: Collection[str] = ()) -> str:
    """The code follows from the label, so that a line which is cut and pasted between two saves gets it back."""
    code = "c" + hashlib.sha256(label.encode()).hexdigest()[:12]
    return new_code("c") if code in taken else code


def guess_kind(title: str) -> dict[str, Any]:
    if (money := MONEY_IN_TITLE.search(title)) and money.end() == len(title):
        return {"title": title[: money.start()]} | guess_measure(money[1])
    if found := _UNIT.search(title):
        return {"title": title[: found.start()]} | guess_measure(found[1])
    return next((dict(keys) for pattern, keys in _KINDS.items() if re.search(pattern, title)), {})


def guess_measure(unit: str) -> dict[str, Any]:
    if unit == "元":
        return {"kind": "amount"}
    if MONEY_IN_TITLE.fullmatch(f"（{unit}）"):
        return {"kind": "amount", "unit": unit}
    return {"kind": "number" if unit in _COUNTED else "decimal", "unit": unit}
