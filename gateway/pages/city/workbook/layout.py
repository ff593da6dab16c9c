"""The sheets and columns of the workbook, with their notes and examples. They are in Chinese, for the offices that fill
them in."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from chassis.domain.responses.staff_import import MAX_ROWS

MAX_REGIONS: Final = 200
MAX_OFFICES: Final = 500
MAX_HALLS: Final = 300
MAX_BYTES: Final = 10 * 1024 * 1024

OPEN, CLOSED, YES, NO, NOTHING = "正常", "停用", "是", "否", "无"
ROLES: Final = {
    "clerk": ("窗口人员", "窗口", "窗口工作人员", "综窗人员", "受理", "受理员", "受理人员"),
    "officer": ("审批人员", "审批", "审批员", "审核", "审核员", "审核人员"),
    "supervisor": ("主管人员", "主管"),
    "editor": ("文书人员", "文书"),
    "leader": ("领导", "市领导", "区领导", "县领导", "区县领导"),
    # `identity` refuses these two, and says why
    "operator": ("运维人员", "运维", "管理员", "系统管理员"),
    "auditor": ("审计人员", "审计", "审计员"),
}
"""The words for each role. The first is that of our pages."""


@dataclass(frozen=True, slots=True)
class Column:
    """`headings` are separated by blanks. The first is the template's, and an earlier one wins if a sheet has several.

    `choices` are the values of its drop-down list, or the kind of sheet whose names it offers. An example that
    `is_invented` is never right in a real row.
    """

    key: str
    headings: str
    note: str
    example: str = ""
    width: int = 18
    is_required: bool = False
    is_invented: bool = True
    choices: tuple[str, ...] | str = ()

    @property
    def heading(self) -> str:
        return self.headings.split()[0]


@dataclass(frozen=True, slots=True)
class Layout:
    """A kind of sheet. `names` are separated by blanks, and the first is the template's."""

    kind: str
    names: str
    note: str
    max_rows: int
    columns: tuple[Column, ...]

    @property
    def name(self) -> str:
        return self.names.split()[0]


_EXAMPLE: Final = "灰色的示例行不会导入，可以保留、删除或改写。带 * 的列必填。"
_AGAIN: Final = f"再次导入时，留空的单元格不改变已有内容；要删除已有内容，请填“{NOTHING}”。"
_REGION, _DEPARTMENT, _HALL = "（示例）某某区", "（示例）民政局", "（示例）某某区政务服务中心"
_IN_REGION: Final = "所在区划 所属区划 区划 区划名称 行政区划 区县 所在区县 所属区县 地区 区划代码 行政区划代码"

_STATE: Final = Column(
    "closed", "状态 是否停用", f"不再使用时选“{CLOSED}”。删除一行不会停用它。", width=14, choices=(OPEN, CLOSED)
)
_CONTACT: Final = (
    Column("address", "地址 办公地址 详细地址 大厅地址 办理地点", "群众能按它找到的地址。", "某某路1号2楼", 28),
    Column("phone", "电话 咨询电话 联系电话 办公电话 电话号码", "一个对外公开的号码，带区号。", "0XXX-XXXXXXX"),
    Column(
        "opening",
        "办公时间 工作时间 开放时间 服务时间 办理时间",
        "按平时的写法填，不同的日子用分号隔开。“工作日”含调休上班日，不含法定节假日。",
        "工作日 9:00-12:00、13:30-17:00；周六 9:00-12:00",
        44,
        is_invented=False,
    ),
    Column("hours", "办公时间说明 时间说明", "显示在办公时间旁，如“周六需预约”。", width=22),
)

REGIONS: Final = Layout(
    "regions",
    "区划 行政区划 地区 区县 regions",
    f"每个区划一行：本市，以及下辖的区、县。{_EXAMPLE}",
    MAX_REGIONS,
    (
        Column("name", "区划名称 行政区划名称 区划 行政区划 区县 名称", "群众看到的名称。", _REGION, 36, True),
        Column(
            "code",
            "区划代码 行政区划代码 区划编码 代码 编码",
            "六位行政区划代码。留空时按名称查找。导入后不能更改。",
            "123456",
            36,
        ),
        _STATE,
    ),
)
DEPARTMENTS: Final = Layout(
    "departments",
    "部门 机构 单位 departments",
    f"一个部门在一个区划一行：民政局在五个区办事，就写五行，部门名称相同。{_EXAMPLE}{_AGAIN}",
    # a closed department has a row of its own beside those of its offices
    2 * MAX_OFFICES,
    (
        Column("name", "部门名称 部门 单位名称 机构名称 名称", "不带地名，如“民政局”。", _DEPARTMENT, 26, True),
        Column("region", _IN_REGION, "“区划”表中的名称或代码。", _REGION, choices="regions"),
        Column("aliases", "其他叫法 别名 简称 其他名称 部门简称", "简称或旧称，用顿号隔开。", "某某局、某局"),
        Column("full_name", "机构全称 全称 单位全称 部门全称", "印在证照和文书上。", "某某市某某区民政局", 30),
        Column("credit_code", "统一社会信用代码 信用代码 社会信用代码", "18 位。", "11123456XXXXXXXXXX", 24),
        *_CONTACT,
        Column("seal", "电子印章 电子印章名称 印章", "在电子印章系统中的标识（字母、数字）。没有则留空。"),
        Column("only_issues", "仅出具结果", f"由其他部门代办、只以它的名义出证时选“{YES}”。", choices=(YES, NO)),
        _STATE,
        Column("code", "部门代码 部门编码", "可留空，由平台生成，之后不变。给部门改名时必须填。", width=22),
        Column("successor", "承接部门 承接单位 并入部门", "停用时填写：由哪个部门接手它的事项和办件。", width=22),
        Column(
            "reviewer", "行政复议机关 复议机关", "印在不予办理等文书上。一般是本级人民政府，请向司法局核实。", width=26
        ),
        Column("reviewer_address", "复议申请地址 复议机关地址", "当面或邮寄申请行政复议的地址。", width=28),
        Column("reviewer_url", "复议申请网址 复议网址", "网上申请行政复议的网址，以 https:// 开头。", width=28),
    ),
)
HALLS: Final = Layout(
    "halls",
    "大厅 政务大厅 办事大厅 halls",
    f"每个办事大厅一行。{_EXAMPLE}{_AGAIN}",
    MAX_HALLS,
    (
        Column("name", "大厅名称 大厅 政务大厅 办事大厅 名称", "群众看到的名称。", _HALL, 32, True),
        Column("region", _IN_REGION, "“区划”表中的名称或代码。", _REGION, 18, True, choices="regions"),
        *_CONTACT,
        Column("departments", "入驻部门 进驻部门 部门", "用顿号隔开。不填表示该区划的所有部门。", width=28),
        _STATE,
        Column("code", "大厅代码 大厅编码", "可留空，由平台生成，之后不变。给大厅改名时必须填。", width=22),
    ),
)
STAFF: Final = Layout(
    "staff",
    "人员 工作人员 员工 人员名单 staff",
    f"每人一行。导入后每人得到一份邀请，自己设置密码。运维人员和审计人员不能从表格导入。{_EXAMPLE}",
    MAX_ROWS,
    (
        Column("name", "姓名 人员姓名 名字", "与同事同名时，请再填工号或手机号。", "（示例）张三", 18, True),
        Column(
            "roles",
            "角色 人员角色 岗位 权限 role",
            "窗口人员接件，审批人员办理。主管人员、文书人员须同时是审批人员。多个角色用顿号隔开。领导只看报告，不兼其他角色。",
            "审批人员",
            32,
            is_required=True,
            is_invented=False,
            choices=("窗口人员", "审批人员", "窗口人员、审批人员", "审批人员、主管人员", "审批人员、文书人员", "领导"),
        ),
        Column(
            "department",
            "部门 所在部门 所属部门 部门名称 单位 工作单位 部门代码",
            "“部门”表中的名称。审批人员必填。",
            _DEPARTMENT,
            26,
            choices="departments",
        ),
        Column(
            "hall",
            "大厅 所在大厅 所属大厅 大厅名称 政务大厅 大厅代码",
            "“大厅”表中的名称。审批人员填了大厅，就只看该区划的办件；不填则看所有区划的。",
            _HALL,
            32,
            choices="halls",
        ),
        Column(
            "phone",
            "手机号 手机号码 手机 移动电话 联系电话 电话 mobile",
            "用于接收邀请。留空不改变已有的。",
            "138XXXXXXXX",
        ),
        Column(
            "email",
            "邮箱 电子邮箱 电子邮件 邮件 邮箱地址 e-mail",
            "没有邮箱和手机号的，可打印邀请。",
            "XXX@example.com",
            26,
        ),
        Column("staff_number", "工号 员工编号 人员编号", "可留空。", width=14),
        Column("username", "用户名 登录名 账号 登录账号", "可留空，由工号或姓名拼音生成。", width=20),
        # not 区划 alone, which many lists of staff have for everybody
        Column("region", "负责区划 分管区划", "只有领导填写：看哪个市或区县的报告。", width=22, choices="regions"),
    ),
)
LAYOUTS: Final = (REGIONS, DEPARTMENTS, HALLS, STAFF)
