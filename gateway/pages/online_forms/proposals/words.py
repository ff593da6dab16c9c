"""The vocabulary of Chinese forms, and how a printed label becomes a title."""

from __future__ import annotations

import re
from typing import Final

MAX_LABEL: Final = 60
UNIT: Final = (
    "(?:万元/万股|[万亿]?美?元(?:/[月年人天]){0,2}|平方米|立方米|㎡|万?(?:[kcm]?m[²2³3]?|M[²2]|[kKM][WwVg]A?|吨|立方米)(?:/[adhs日天年])?"
    "|公顷|公里|公斤|千克|千瓦|厘米|小时|个月|周岁"
    "|[米亩吨级%％人个台间天份户套辆张次岁件页层座名年周胎床头只株艘])"
)
NOTE: Final = re.compile(r"[(（]([^()（）]{0,150})[)）]")
NUMBERING: Final = re.compile(
    r"^(?:[(（][\d一二三四五六七八九十]{1,2}[)）]|[\d一二三四五六七八九十]{1,2}[.．、](?!\d)|[①-⑳])"
)
ANNEX: Final = re.compile(r"^附[件表][\d一二三四五六七八九十]{1,2}+(?=\w{4})")
SITUATION: Final = re.compile(
    "设立|开业|新办|新增|首次|初次|变更|延续|延期|注销|撤销|补[办发领证]|换[发领证]|迁移|调整|备案"
)
OPTIONAL: Final = re.compile("选填|不填|非必填|如有|若有|[无不]需填|免填|^仅|(?:的|时|者|司|业|位|户|员)填写?$")
PASTED: Final = re.compile(r"[粘张]?贴[处栏页]|粘贴|^[(（]?\w{0,10}(?:[照相]片|[彩寸冠]照)处?[)）]?(?:[(（].{0,20})?$")
OFFICE_FILLS: Final = re.compile(
    r"(?:机关|部门|经办机构|受理\w{0,2}|审[核批]\w{0,2}|工作人员|窗口|中心|民警|医[师生院]|银行|局)(?:填写|专用|使用)"
)
CHECKLIST: Final = re.compile(
    "(?:[材资]料|文件|附件)(?:清单|目录|核对表?)$|^附件(?:名称)?$|(?:证明|申[请报])[材资]料(?:情况)?$"
)
PARTY: Final = re.compile(
    "法定代表人|法人代表|负责人|联[系络][人员]|代[理办表领]人|指定代表|经办人|[受委]托人|监护人|配偶|父亲|母亲|子女|家长|[男女甲乙]方"
    "|丈夫|妻子|成员|股东|董事|监事|经理|户主|房[东主]|死者|逝者|亲属|儿童|新生儿|[租让][方人]|共同申请人|被申请人|[母子分总]公司|学生|幼儿|患者"
    "|(?:权利|义务|所有|共有|权|担保|保证|出质|抵押|继承|投资|合伙|收款|填表|证明|养|驾驶)人|驾驶员|经营者|管理人?员|技术人员"
    "|(?:建设|施工|设计|监理|勘察|用人|工作|代理|转[入出]|接收)(?:单位|机构)"
)
"""Somebody who need not be the applicant."""

_OPINION: Final = re.compile(
    "(?:意见|批示|(?:^|[门关构位局镇道区会心导级联办处科所）])(?:审[核批查]|初审|复[审核]|[调核]查情况)"
    "|(?:单位|学校|委会|社区|机构|机关|部门|医院)(?:证明|确认|核定|核准)|(?:鉴定|评[定议]|公示|勘[查验察])结[论果])"
    "(?:栏|及?[签盖][字名章])?$"
)
_OFFICE_LABEL: Final = re.compile(
    r"^(?:受理|收件|审[核批查]|初审|复核|核[查验定实]|归档|承办|录入|打印|领[照证]|发照|调查)"
    r"(?:人员?|日期|时间|编?号|情况|结[果论]|记录|金额)?(?:签[字名章])?$|(?:部门|机关)经办人"
    "|(?:入户调查|评议|勘[查验察]|现场[核检]查)(?:情况|记录)$"
    "|^考[试核]记录$|[证照][书件]?(?:发放|核发)(?:情况|记录)?$|^发[证照](?:情况|记录)$"
    "|^档案编?号|^(?:经办|受理|审核)(?:机构|单位|部门)$"
)
_INSTRUCTION: Final = re.compile("^章$|[填请√]|[多单勾]选|[盖公签]章|附后|如有|若有|^如|^[可限仅]|.{13}")


def compact(text: str) -> str:
    return "".join(text.split()).replace("︵", "（").replace("︶", "）")


def make_title(label: str) -> str:
    """Remove numbering, punctuation and instructions. A short note such as （万元） stays."""
    text = NUMBERING.sub("", compact(label).replace("_", "").lstrip("□*＊★"))
    text = ANNEX.sub("", text)
    text = NOTE.sub(lambda note: "" if _INSTRUCTION.search(note[1]) or not note[1] else note[0], text)
    text = re.sub("请在.{0,12}[打划画].{0,3}$", "", text)
    return text.strip(":：,，;；。.、*＊/").lstrip(")）").rstrip("(（")


def list_instructions(label: str) -> list[str]:
    return [note for note in NOTE.findall(compact(label)) if _INSTRUCTION.search(note)]


def split_choices(note: str) -> tuple[str, ...]:
    """Return the choices in a note such as 未婚、已婚, unless it gives examples or the parts of one answer."""
    is_list = re.fullmatch(r"\w{1,6}(?:[、/]\w{1,6}){1,12}", note)
    if not is_list or re.search("^[如含请填注包省年]|等$|名称|姓名|电话|时间|地[点址]|数量|[签盖][字名章]", note):
        return ()
    return tuple(re.split("[、/]", note))


def strip_notes(label: str) -> str:
    return NOTE.sub("", make_title(label))


def make_subject(heading: str) -> str:
    """Return whom or what a heading is about: 配偶 for 配偶基本情况."""
    return re.sub(
        "^以下由|(?:的?基本|有关|相关)?(?:信息|情况|资料|填写)(?:登记)?[表栏]?$|(?<=[人者员）])登记表$",
        "",
        make_title(heading),
    )


def is_opinion(label: str) -> bool:
    title = strip_notes(label)
    return bool(_OPINION.search(title)) and not re.match(
        "申[请报](?:人|单位|企业)意见|[本个]人|.{0,20}(?:是否|签署)", title
    )


def is_for_office(label: str) -> bool:
    """Return whether an office or a third party fills in what has this label."""
    return is_opinion(label) or bool(_OFFICE_LABEL.search(strip_notes(label)) or OFFICE_FILLS.search(compact(label)))
