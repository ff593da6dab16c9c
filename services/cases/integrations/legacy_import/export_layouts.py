"""The tables in which legacy systems report their cases, with the names that their columns have.

Many Chinese systems have tables that begin with `up_pro_`, and join them by the number of the case. Others have one
list. The Chinese titles are those of these tables and of GB/T 39046-2020.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

NUMBER: Final = "project_no"
CASES, STEPS, PAUSES, DOCUMENTS, RESULTS = "accept", "process", "special_procedure", "material", "result"
STATE: Final = "state"
END: Final = "result_date"
ASSIGNEE, REMARK = "assignee", "remark"
OUTCOMES: Final = ("result_type", "result_cetr_no")
ANSWER: Final = "form."
"""The beginning of the name of a column whose values are answers to a field of the item's form."""

_NUMBERS: Final = ("办件编号", "办件编码", "办件号", "业务流水号", "申办流水号")
_CHANGES: Final = {
    "row_guid": ("记录唯一标识", "唯一标识"),
    "cd_operation": ("同步类型",),
    "cd_time": ("同步时间",),
}
"""The columns with which such a table reports changes of a row: the row's id, whether it was added, updated or deleted,
and when."""

TABLES: Final[Mapping[str, Mapping[str, tuple[str, ...]]]] = {
    CASES: {
        "task_code": ("实施编码", "实施编号", "事项编码", "事项代码"),
        "local_task_code": ("地方实施编码",),
        "task_name": ("事项名称", "办理事项"),
        "applyer_name": ("申请人名称", "申请者名称", "申请人姓名", "申请人", "姓名"),
        "applyer_type": ("申请人类型", "申请者类型", "服务对象"),
        "applyer_page_type": ("申请人证件类型", "申请者证件类型代码", "申请者证件类型", "证件类型"),
        "applyer_page_code": ("申请人证件号码", "申请者证件号码", "证件号码", "身份证号码", "身份证号"),
        "contact_name": ("联系人/代理人姓名", "联系人姓名", "联系人"),
        "contact_mobile": ("联系人手机号码", "联系人手机号", "联系电话", "手机号码", "手机号"),
        "address": ("通讯地址", "联系地址"),
        "missing": ("补正内容", "补正材料", "需补正材料", "补正意见", "补正原因", "缺少材料", "所缺材料"),
        "apply_date": ("申请时间", "申请日期", "申报时间"),
        "apply_channel": ("申报来源代码", "申报来源", "申报途径"),
        "accept_date": ("受理时间", "受理日期"),
        "promise_date": ("承诺办结时间", "承诺办结日期", "承诺期限"),
        "handle_user_name": ("受理人员", "受理人"),
        "result_date": ("办结时间", "办结日期"),
        ASSIGNEE: ("承办人", "承办人员", "当前办理人", "当前处理人", "办理人", "办理人员"),
        REMARK: ("备注", "备注信息", "remarks"),
        STATE: ("办件状态", "办理状态", "状态"),
    },
    STEPS: {
        "event_name": ("业务动作",),
        "process_name": ("办理环节名称", "环节名称", "办理环节"),
        "handle_user_name": ("受理人员", "办理人姓名", "环节处理人", "办理人"),
        "handle_explain": ("办理意见", "审批意见", "环节处理意见"),
        "event_start_time": ("环节开始时间",),
        "event_end_time": ("环节结束时间",),
    },
    PAUSES: {
        "special_type": ("特别程序种类", "特别程序种类代码"),
        "special_name": ("特别程序种类名称",),
        "special_time": ("特别程序开始时间", "特别程序开始日期"),
        "end_time": ("特别程序结束时间", "特别程序结束日期"),
        "special_reason": ("特别程序启动理由或依据", "特别程序启动理由"),
        "result": ("特别程序结果",),
    },
    DOCUMENTS: {
        "material_name": ("材料名称",),
        "get_type": ("收取方式",),
        "get_num": ("收取数量", "get_name"),
        "get_time": ("收取时间",),
        "is_got": ("是否收取",),
    },
    RESULTS: {
        "result_date": ("办结时间", "办结日期"),
        "result_type": ("办结结果", "办理结果"),
        "result_cetr_name": ("结果证照名称",),
        "result_cetr_no": ("结果证照编号",),
        "result_explain": ("办件结果描述",),
    },
}
"""The columns that are read from each table, each with the other names that it may have. Every table also has the
number of the case."""

UNUSED: Final[Mapping[str, tuple[str, ...]]] = {
    CASES: ("applyer_page_type", "handle_user_name"),
    DOCUMENTS: ("get_type", "get_time"),
}
"""Columns that only help to recognise their table."""

NEEDED: Final[Mapping[str, tuple[str, ...]]] = {
    CASES: ("applyer_name", "applyer_page_code", "apply_date"),
    STEPS: ("process_name",),
    PAUSES: ("special_time",),
    DOCUMENTS: ("material_name",),
    RESULTS: ("result_date",),
}
"""The columns without which a table cannot be used, besides the number of the case."""


def names_of(table: str, column: str) -> tuple[str, ...]:
    """Return every name that a column may have in a file."""
    if column == NUMBER:
        return (NUMBER, *_NUMBERS)
    return (column, *{**TABLES[table], **_CHANGES}[column])


def columns_of(table: str) -> tuple[str, ...]:
    return (NUMBER, *TABLES[table], *_CHANGES)


KNOWN: Final = frozenset(column for table in TABLES for column in columns_of(table))
