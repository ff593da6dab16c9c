"""Blanks that are drawn as text, and made-up forms of several offices."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import count, groupby

from chassis.formats.word.blank import Blank, Cell, Paragraph, Table


def draw_blank(drawing: str) -> Blank:
    """`#` centres a line, and `|` begins a cell. A cell `<` joins its left neighbour, and `^` the one above. The last
    cell fills its row, and `¶` divides a cell's paragraphs."""
    ids = count()
    blocks: list[Paragraph | Table] = []
    for is_table, lines in groupby(drawing.strip("\n").splitlines(), key=lambda line: line.startswith("|")):
        if is_table:
            blocks.append(_draw_table([line.split("|")[1:] for line in lines], ids))
            continue
        for line in lines:
            align = "center" if line.startswith("#") else "left"
            blocks.append(Paragraph(id=next(ids), text=line.removeprefix("#"), align=align))
    return Blank(blocks=tuple(blocks))


def _draw_table(rows: list[list[str]], ids: Iterator[int]) -> Table:
    width = max(map(len, rows))
    padded = [[*row, *"<" * (width - len(row)), ""] for row in rows] + [[""] * width]
    cells = [
        Cell(
            row=row,
            column=column,
            row_span=next(span for span in count(1) if padded[row + span][column] != "^"),
            column_span=next(span for span in count(1) if padded[row][column + span] != "<"),
            blocks=tuple(Paragraph(id=next(ids), text=line) for line in text.split("¶")),
        )
        for row, texts in enumerate(rows)
        for column, text in enumerate(texts)
        if text not in ("<", "^")
    ]
    return Table(widths=(480 / width,) * width, heights=(24,) * len(rows), cells=tuple(cells))


FORMS = {
    "housing": """
#公共租赁住房申请表
编号：            填表日期：    年  月  日
|姓  名||性 别||出 生¶年 月||一寸¶照片
|身份证号||<|<|联系电话||^
|婚姻状况|未婚（ ） 已婚（ ） 离异（ ）|<|<|户口性质|1.城镇 2.农村
|工作单位||<|<|单位电话|
|配偶姓名||身份证号||联系电话|
|现住址|    区    街道    路    号
|家庭¶成员|姓名|与申请人关系|身份证号|<|月收入（元）|备注
|^||||<||
|^||||<||
|住房情况|□自有  □租住  □其他______¶建筑面积：    平方米，家庭人口    人
|本人承诺以上内容真实有效。¶申请人签名：        配偶签名：¶   年  月  日       年  月  日
|所在单位意见|该同志月收入____元。¶经办人：      （盖章）¶   年  月  日
|备注|
""",
    "unemployment": """
#失业保险金申领表
|申请人基本信息
|姓名||社会保障号码|
|原工作单位||参加工作时间|  年  月
|缴费年限|   年   个月|是否有求职意愿|是□ 否□
|开户银行||银行卡号|
|代办人信息（本人办理的不填）
|姓名||联系电话|
|申请人签字||日期|
|以下由经办机构填写
|领取期限||月标准|   元
经办人：        复核人：
""",
    "school": """
#转学申请表
|姓名||性别|男  女|学籍号|
|转出学校||年级|    年级    班|联系电话|
|称谓|姓名|工作单位|<|联系电话
|父亲|||<|
|母亲|||<|
|转学理由：¶¶¶家长签字：      年  月  日
|转出学校意见|<|<|转入学校意见
|¶（公章）¶  年  月  日|<|<|¶（公章）¶  年  月  日
注：1.本表一式三份。
2.学籍号格式：
""",
    "birth": """
#生育登记表
|项目|女方|男方
|姓名||
|出生日期|  年  月  日|  年  月  日
|身份证号码||
|婚姻状况|□初婚 □再婚|□初婚 □再婚
|结婚日期|
|现有子女数|男   个，女   个
|村（居）委会|经办人：    电话：¶（盖章）
""",
    "road": """
#占用城市道路申请表
申请单位（盖章）：
|建设单位||联系人||电话|
|施工单位||联系人||电话|
|项目经理||手机|
|占用范围|长   米，宽   米，面积   平方米
|占用时间|自  年  月  日  时至  年  月  日  时
|序号|车牌号|车辆类型|核定载质量（吨）|<|审核结果
|1||||<|
|2||||<|
|合计|<|<||<|
|申请理由
|
|提交材料|□平面图 □施工方案
""",
    "letter": """
#提取住房公积金申请书
______住房公积金管理中心：
本人______，性别____，身份证号码____________，于____年__月__日退休，现申请提取______元。
一、收款账户
户名：        开户行：        账号：
二、提取方式
□部分提取   □销户提取
本人保证以上情况属实，如有虚假愿承担法律责任。
                申请人：
                    年   月   日
""",
    "funeral": """
#丧葬补助金申请表
|死者¶情况|姓名||身份证号|
|^|死亡时间||火化地点|
|申¶请¶人|姓名||身份证号|
|^|与死者关系||电话|
|申请金额|人民币（大写）        ￥      元
|申请人¶签  名|¶    年  月  日|<|单位¶盖章|¶    年  月  日
""",
}
