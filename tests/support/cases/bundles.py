"""Three services of three departments, and the bundle that files them."""

import yaml

from services.cases.catalogue.source.compiler import compile_source
from services.cases.catalogue.source.joint_proposal import complete

_PARTS = """
shop:
  name: 企业登记
  department: civil-affairs
  asks:
    企业:
      firm: {title: 企业名称, max: 50}
      holders: {title: 股东, rows: {name: 姓名, amount: {title: 出资额, kind: amount}}}
      capital: {title: 注册资本, sum: [holders.amount]}
  documents:
    lease: {name: 租赁合同, may_be_declared: true}
    plan: 经营计划
    holder-id: {name: 身份证件, for_each: holders}
food:
  name: 食品经营许可
  department: medical-insurance
  asks:
    门店:
      company: {title: 企业名称, max: 30}
      cooks: {title: 是否现场制售, kind: yes-no}
      capital: {title: 厨房面积, kind: decimal, if: {cooks: true}}
  documents:
    contract: {name: 租赁合同, may_be_declared: true}
    plan: {name: 厨房平面图, if: {cooks: true}}
sign:
  name: 招牌设置许可
  department: human-resources
  asks:
    招牌:
      owner: 单位全称
      holders: {title: 招牌, rows: {words: 文字}}
  documents:
    rent: {name: 租赁合同, may_be_declared: true}
    holder-id: {name: 效果图, for_each: holders}
"""
PARTS = [{"item": "shop"}, {"item": "food"}, {"item": "sign", "needs": ["shop"]}]


def part_sources() -> dict:
    common = {"region": "511602", "promised_days": 5, "statutory_days": 20}
    return {code: {"code": code} | common | each for code, each in yaml.safe_load(_PARTS).items()}


def compiled(sources: dict) -> dict:
    return {code: compile_source(each, online=True)[0] for code, each in sources.items()}


def bundle_source(parts=PARTS) -> dict:
    texts = {"name": "开餐馆一件事", "summary": "一张表办完。"}
    return {"code": "restaurant", "department": "civil-affairs", "region": "511602", "parts": parts} | texts


def bundle_of(items: dict, parts=PARTS) -> dict:
    return compile_source(complete(bundle_source(parts), items), online=True)[0]
