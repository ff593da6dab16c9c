"""Finds columns with an unknown heading whose cells could be the payee or the amount, such as 患者 or 核减后.

The patterns list what is known to be something else. So a word that they lack costs a question, and never money.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from typing import Final

from chassis.formats.spreadsheets import amounts
from chassis.formats.spreadsheets.cells import word
from chassis.formats.spreadsheets.layouts import MAX_HEADING, SIMILAR, Match
from chassis.formats.spreadsheets.sheet_reader import SheetReader
from gateway.pages.offers.payee_columns import PERSON

_NO_AMOUNT: Final = re.compile(
    "(?:[号码龄岁级期间年月日组社村次率]|[人口户月天年周岁次亩只头间件个]数|数量|人口|电话[0-9]?|手机|方式|标准|单价|面积"
    "|比例|收入|投资|[年月]份|(?<![一二三四1-4本当上])[年季]度|年限|[别型族址]|邮编|网格|楼栋|单元|门牌)$"
    r"|^是否|^(?:序|no\.?|#|id|age)$"
)
_NO_NAME: Final = re.compile(
    "(?:[别族系型类级态况注址地区县镇乡村组社行位由因果见目历业务貌式种期]|街道|干部|签[字名章]|说明|信息"
    "|(?<![员生象人童工者]名)称|村居|委会|镇[街办]|学[校段]|机构|程度|能力|户籍|籍贯|性质|身份|来源"
    "|(?:复核|审批|录入|制表|责任)人|网格员)$|^是否"
)
_MAY_BE_PAID: Final = re.compile(
    "[本当上][期月年次]|[实应补]发[本当上全][期月年次]|.*后标准|.*[0-9一二三四五六七八九十]月份?|全年|[上下]?半年|每[月年]"
)
_LIKE_NAME: Final = re.compile("[\u4e00-\u9fff]{2,4}(?<![区县镇乡村组])|[\u4e00-\u9fff]+(?:[·•][\u4e00-\u9fff]+)+")
_MAX_AMOUNT: Final = 10**9
"""Longer numbers are those of telephones and accounts."""


def find_rivals(sheet: SheetReader) -> Iterator[Match]:
    """Read all lines of the sheet, because a column of corrections may have only one filled cell."""
    known = {match.at for match in sheet.headings.matches}
    spelled = (re.sub(r"\(.*\)", "", word(text[:MAX_HEADING])) for text in sheet.headings.texts)
    unknown = {at: text for at, text in enumerate(spelled) if text and at not in known}
    numeric = {at for at, text in unknown.items() if _MAY_BE_PAID.fullmatch(text) or not _NO_AMOUNT.search(text)}
    worded = {at for at, text in unknown.items() if not _NO_NAME.search(text)}
    with_amounts = set()
    names: Counter[int] = Counter()
    for line, cells in sheet.list_lines():
        if line <= sheet.headings.line:
            continue
        for at, cell in enumerate(cells):
            if cell and at in numeric and (amount := amounts.parse_amount(cell)) and abs(amount.number) < _MAX_AMOUNT:
                with_amounts.add(at)
                numeric.remove(at)
            if cell and at in worded:
                names[at] += 1 if _LIKE_NAME.fullmatch(word(cell[:MAX_HEADING])) else -1
    yield from (Match(SIMILAR, PERSON.name, at) for at, surplus in names.items() if surplus > 0)
    for column in sheet.layout.columns.values():
        if column.kind == "amount":
            yield from (Match(SIMILAR, column.key, at) for at in with_amounts)
