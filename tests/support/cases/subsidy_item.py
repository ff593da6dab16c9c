"""A subsidy whose amounts are computed from answers in several units, some of which may be missing."""

from __future__ import annotations

from typing import Any

import yaml

from services.cases.catalogue.source.compiler import compile_item

_SOURCE = """
code: subsidy
name: 费用补助
department: market-regulation
region: '511602'
promised_days: 5
statutory_days: 20
applicant: false
asks:
  费用:
    cost: {title: 费用总额, kind: amount, unit: 万元, example: 1}
    has_refund: {title: 是否已经报销, kind: yes-no}
    refund: {title: 已报销金额, kind: amount, if: {has_refund: true}}
    own: {title: 自付金额, difference: [cost, refund], unit: 元, decimals: 2, convert_units: true, max: 50000}
    half_refund: {title: 报销的一半, kind: amount, product: [refund, 0.5], max: 9000}
    rate: {title: 补助比例, kind: number, unit: '%', optional: true}
    aid: {title: 申请补助, kind: amount, product: [own, rate], convert_units: true}
    audit_cost: {title: 审计费, kind: amount, if: {aid: {from: 10000}}}
    claim: {title: 费用合计, sum: [own, audit_cost]}
documents:
  audit: {name: 审计报告, optional: true, if: {aid: {from: 10000}}}
  receipt: {name: 审计费发票, optional: true, if: {audit_cost: {from: 1}}}
  statement: {name: 报销单, optional: true, if: {half_refund: {from: 1}}}
result:
  name: 补助核定书
  form: payment
  once_per: period
  fields: [own]
  asks:
    pay: {title: 补助金额, kind: amount, product: [own, rate], convert_units: true, max: 20000}
    first: {title: 首期金额, kind: amount, product: [pay, 0.5]}
"""


def subsidy_source(**questions: Any) -> dict[str, Any]:
    source: dict[str, Any] = yaml.safe_load(_SOURCE)
    source["asks"]["费用"] |= questions
    return source


def subsidy_item(**questions: Any) -> dict[str, Any]:
    return compile_item(subsidy_source(**questions), "subsidy", online=True) | {"version": 1, "online": True}
