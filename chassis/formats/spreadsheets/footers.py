"""Recognises footers, the lines that offices and their programs put below a list, or below each of its pages: totals,
signatures and remarks."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from itertools import dropwhile, islice
from typing import Final

from chassis.util.chinese_scripts import to_simplified

_DATE: Final = r"[0-9]{4} ?[-/.年] ?[0-9]{1,2} ?[-/.月] ?[0-9]{1,2} ?日?(?: ?[0-9:]+)?"
_OFFICE: Final = rf"(?:\S+(?:局|厅|委|委员会|办|办公室|办事处|中心|政府|科|处|所)(?: ?\(.*\))?)? ?(?:{_DATE})?"
_LABELS: Final = (
    "(?:制表|填表|填报|报送|导出|打印|统计|审核|复核|审批|批准|核对|校对|经办|负责|联系|移交|接收|监交|操作|生成|截止|数据"
    "|录入|编制|审定|承办|主管)"
    "(?:人员?|员|单位|部门|时间|日期|电话|来源)?|(?:单位|部门|科室)?(?:负责人|领导)|(?:分管|主管)领导"
    "|备注|注|说明|单位|日期|签字|签名|盖章|公章"
)
_TOTAL: Final = (
    "(?:本页|本表|以上|总)?(?:合 *计|总 *计|小 *计|共 *计|累计|汇总|总数|总?记录总?数|总条数)(?![\u4e00-\u9fff]{3})"
)
_SIGNATURE: Final = re.compile(rf"(?:{_LABELS})(?:\(?(?:签字|签名|盖章|签章)\)?)?(?::|(?<=[人员字名章)])$)")
# as in 单位（项目）基本信息变更
_REST_OF_NAME: Final = r"\([^()签章]+\)[\u4e00-\u9fff]"
_BEGINNING: Final = re.compile(
    f"{_TOTAL}"
    r"|(?:以上|本页|总)?(?:共有?|已选择|查询到|导出) ?(?:查询到|导出|记录)?:? ?[0-9,]+ ?[条件项行页个笔人]"
    "|第 ?[0-9]+ ?页"
    r"|\(?[0-9,]+ ?(?:rows?\b|行受影响|行记录|条记录)|(?:grand |sub)?total\b|page [0-9]"
    rf"|\(?(?:{_LABELS})(?:签字|签名|盖章|签章)?(?!{_REST_OF_NAME})(?:[ :()]|$)|\(?以下空白",
    re.IGNORECASE,
)
# a rule, a sentence, or the name of an office with the day
_WHOLE: Final = re.compile(f"[-=+_| ]+|[^0-9]{{2,12}}:.*|.*。|{_OFFICE}")
_MAY_BE_TOTAL: Final = re.compile("[共计計总總写寫]|total", re.IGNORECASE)
_TOTAL_LABEL: Final = re.compile(
    r"(?:[\u4e00-\u9fff]{0,10}(?:合计|总计|小计|共计)|累计|汇总|总(?=金?额))(?:金?额|人数|人民币)?(?![\u4e00-\u9fff])"
    r"|(?:以上|本页)?共有?[0-9,]+[人户家条项笔](?![\u4e00-\u9fff])|(?:grand|sub)?total(?![a-z])",
    re.IGNORECASE,
)
_NOTE: Final = re.compile(rf"(?:{_LABELS}|金额单位|填表说明)(?:\(.{{2}}\))?:")
_SUM_IN_TEXT: Final = re.compile("(?:[合总]计|总金?额|大写|共(?=[计有发0-9]|补[贴助])).*")
_NO_TOTAL: Final = re.compile("(?:每[人户家月]|[人户]均|标准)[^,;。)共合总]*|[0-9.]+万?元/[人户家]|其中[^;。)]*")
_MAX_LENGTH: Final = 500


def is_footer(cells: Sequence[str]) -> bool:
    """Return whether a row reads like such a line. Ask this only about rows that lack what the list's rows have,
    because a service may be named like a label."""
    # a merged range has its text in each of its cells
    texts = dict.fromkeys(_normalized(cell) for cell in cells if cell.strip())
    line = " ".join(texts)[:_MAX_LENGTH]
    return bool(_BEGINNING.match(line) or (len(texts) <= 2 and _WHOLE.fullmatch(line))) or is_labelled(cells)


def is_labelled(cells: Sequence[str]) -> bool:
    """Return whether a row begins with the label of a total or a signature, perhaps after an office or a day. The
    names, numbers and dates that follow such a label may stand in any column."""
    texts = (_normalized(cell) for cell in cells if cell.strip())
    first, *rest = [text.replace(" ", "") for text in dropwhile(re.compile(_OFFICE).fullmatch, texts)] or [""]
    if re.match(_TOTAL, first):
        # a total has a date only if it is signed
        return any(map(_SIGNATURE.match, rest)) or not any(re.match(_DATE, text) for text in rest)
    return bool(_SIGNATURE.match(first))


def is_total(cells: Sequence[str]) -> bool:
    """Return whether a row states a total or a subtotal. Its label may follow a serial number or a place."""
    first = islice((cell for cell in cells if cell.strip()), 2)
    return any(_TOTAL_LABEL.match(_normalized(cell).replace(" ", "")) for cell in first if _MAY_BE_TOTAL.search(cell))


def find_summary(cell: str) -> str:
    """Return the part of a title or a remark that states totals, such as 共3人，合计1800元."""
    found = _SUM_IN_TEXT.search(_normalized(cell).replace(" ", "")) if _MAY_BE_TOTAL.search(cell) else None
    return found[0] if found else ""


def drop_details(cell: str) -> str:
    """Return a cell without the rates and parts that it states, such as 每人600元 or 其中县级800元."""
    text = _normalized(cell)
    return _NO_TOTAL.sub("", text) if _NO_TOTAL.search(text) else cell


def is_note(cells: Sequence[str]) -> bool:
    """Return whether a row has only one text, which begins with a label and a colon, as in 注：金额以万元计."""
    texts = {cell for cell in cells if cell.strip()}
    return len(texts) == 1 and _NOTE.match(_normalized(texts.pop()).replace(" ", "")) is not None


def is_subtotal(cells: Sequence[str]) -> bool:
    return any(re.search("小 *计|本页|subtotal", _normalized(cell), re.IGNORECASE) for cell in cells)


def _normalized(cell: str) -> str:
    return to_simplified(unicodedata.normalize("NFKC", " ".join(cell[:_MAX_LENGTH].split())))
