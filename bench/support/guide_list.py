"""Generates a list of service guides with the proportions of a province's real one: 177 offices, a third of the guides
with materials, one row for each material, and long conditions."""

from __future__ import annotations

import random
from collections.abc import Iterator
from itertools import islice

from tests.support.factories.official_lists import as_csv

GUIDES = 2_262
_FIELDS = (
    "道路 水路 农业 林木 医疗 药品 食品 建筑 测绘 矿产 渔业 文物 体育 旅游 出版 广播 气象 消防 燃气 电力 计量 "
    "教师 律师 会计 残疾人 外国人 出口 税务 环境 水利 港口 民办 宗教 档案 科技 粮食 兽药 "
    "养老 工伤 失业 危险化学品 无线电 机动车 社会保险"
)
_THINGS = (
    "经营 生产 运输 机构 从业资格 建设项目 设备 场所 企业资质 执业证书 规划 检验 培训 专项资金 产品 安全评价 待遇 合同"
)
_VARIANTS = ("许可证核发", "变更登记", "注销", "延续", "补办", "备案", "信息查询", "补贴申领", "设立审批")
_MATERIALS = ("申请表", "情况说明", "批准文件", "验收报告", "承诺书", "平面图", "人员名册", "管理制度", "合同复印件")


def generate(count: int = GUIDES) -> bytes:
    rows = [row for guide in islice(_guides(random.Random(1)), count) for row in guide]
    return as_csv(rows, tuple(rows[0]))


def _guides(chance: random.Random) -> Iterator[list[dict[str, str]]]:
    fields, things = _FIELDS.split(), _THINGS.split()
    for number in range(GUIDES):
        subject, office = "".join((*chance.sample(fields, 2), *chance.sample(things, 2))), chance.randrange(177)
        for at, variant in enumerate(chance.sample(_VARIANTS, chance.choice((1, 1, 1, 2, 4)))):
            guide = {
                "实施编码": f"11511600{office:010}2{number:09}{at:03}",
                "事项名称": subject + variant,
                "主项名称": f"{subject}管理",
                "日常用语": subject[:4] + "证" if chance.random() < 1 / 4 else "无",
                "事项类型": chance.choice(("行政许可", "公共服务")),
                "实施主体": f"市{fields[office % len(fields)]}{things[office // len(fields)]}管理局",
                "行政区划代码": "511602",
                "服务对象": chance.choice(("自然人", "企业法人", "自然人,企业法人")),
                "法定办结时限": "20(工作日)",
                "承诺办结时限": f"{chance.randint(1, 20)}(工作日)",
                "受理条件": "；".join(
                    f"具备符合规定的{each}{chance.choice(things)}" for each in chance.sample(fields, 12)
                ),
                "办理地点": f"思源大道{office + 1}号政务服务大厅{chance.randint(1, 30)}号窗口",
                "咨询方式": f"0826-555{office:04}",
            }
            own = (subject + material for material in chance.sample(_MATERIALS, chance.randint(0, len(_MATERIALS))))
            yield [guide | {"材料名称": name} for name in (("居民身份证", *own) if chance.random() < 0.36 else ("无",))]
