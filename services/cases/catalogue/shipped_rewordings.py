"""Rewordings between published versions of the shipped items that their questions do not declare. Drafts and
certificates of those versions keep their answers by it."""

from typing import Final

SHIPPED_REWORDINGS: Final = {
    "telephone": {"手机号码": "联系电话", "申报人手机号码": "申报人联系电话"},
    "id_document": {"居民身份证、港澳台居民居住证": "身份证、港澳台居民居住证"},
    "id_number": {
        "公民身份号码": "证件号码",
        "参保人公民身份号码": "参保人证件号码",
        "经营者公民身份号码": "经营者证件号码",
    },
    "mother_id_number": {"母亲公民身份号码": "母亲证件号码"},
    "father_id_number": {"父亲公民身份号码": "父亲证件号码"},
    "guardian_id_number": {"监护人公民身份号码": "监护人证件号码"},
    "parent_name": {"父亲或者母亲姓名": "办理人（父亲或者母亲）姓名"},
    "parent_id_document": {"父亲或者母亲证件类型": "办理人证件类型"},
    "parent_id_number": {"父亲或者母亲公民身份号码": "办理人证件号码", "父亲或者母亲证件号码": "办理人证件号码"},
    "insured_name": {"参保人姓名": "孩子姓名"},
    "insured_birth_date": {"参保人出生日期": "孩子出生日期"},
    "holder_name": {"持卡人姓名": "孩子姓名"},
    "holder_birth_date": {"持卡人出生日期": "孩子出生日期"},
    "trade_name": {"名称": "个体工商户名称"},
    "registered_address": {"常住户口所在地": "户口本上的地址"},
    "current_address": {"现居住地址": "现在的住址"},
    "lived_here_since": {"来本地居住日期": "从哪天起住在这里"},
    "employer_or_school": {"工作单位或者就读学校": "单位或者学校的名称"},
    "ground": {
        "申领事由": "在这里的情况",
        "合法稳定就业": "我在这里上班",
        "合法稳定住所": "我在这里有稳定的住处",
        "连续就读": "我在这里上学",
    },
}
