"""A service item with rows, sums, comparisons, situations and the other kinds of question that no shipped item has."""

from __future__ import annotations

from typing import Any

from chassis.util import yaml_files
from tests.support.repository import ROOT

HOLDER_NUMBERS = ("11010519491231002X", "440524188001010014")


def text(chinese: str, english: str) -> dict[str, str]:
    return {"zh-Hans": chinese, "zh-Hant": chinese, "en": english}


def field(chinese: str, english: str, schema: dict[str, Any] | None = None, **extensions: Any) -> dict[str, Any]:
    """Return a field. `show_if=…` becomes `x-show-if`."""
    whole = {"type": "string", "x-title": text(chinese, english)} | (schema or {})
    whole |= {f"x-{name.replace('_', '-')}": value for name, value in extensions.items()}
    whole |= {"readOnly": True} if "computed" in extensions else {}
    return {"maxLength": 40} | whole if whole["type"] == "string" else whole


def company_answers(**changes: Any) -> dict[str, Any]:
    """Return valid answers in their canonical spelling, without the computed ones."""
    return {
        "company": "广安好味餐饮有限公司",
        "situation": "new",
        "scope": ["food", "retail"],
        "area": "120.5",
        "open_from": "2027-01-05T08:30",
        "open_to": "2027-01-05T18:00",
        "card": "6222020200112233446",
        "holders": [
            {"id": "k3", "name": "李桂芳", "type": "person", "number": HOLDER_NUMBERS[0], "capital": "30"},
            {"id": "p1", "name": "王建国", "type": "person", "number": HOLDER_NUMBERS[1], "capital": "10"},
        ],
    } | changes


def company_item(**changes: Any) -> dict[str, Any]:
    """Return the description of the item `company`. It has the department, region and steps of `sole-trader`."""
    shipped = yaml_files.read_shipped(ROOT / "services/cases/catalogue/items/sole-trader.yaml")
    same = (
        "kind",
        "department",
        "region",
        "level",
        "audience",
        "promised_days",
        "statutory_days",
        "day_unit",
        "fee",
        "legal_basis",
        "steps",
    )
    fields = _fields()
    documents = [
        _document("charter", "公司章程", "Charter") | {"required_then": False},
        _document("old-licence", "原营业执照", "Old licence") | {"only_if": {"situation": ["change"]}},
        _document("fire-plan", "消防平面图", "Fire plan") | {"only_within": {"area": {"from": "500"}}},
        _document("holder-id", "身份证件", "ID card") | {"for_each": "holders", "only_if": {"type": ["person"]}},
    ]
    granted = {
        "months": field("补贴月数", "Months", {"type": "integer", "minimum": 1, "maximum": 36}),
        "subsidy": field("租金补贴", "Rent subsidy", kind="amount", computed={"product": ["months", "area", "12.5"]}),
    }
    return {
        **{key: shipped[key] for key in same},
        "code": "company",
        "version": 1,
        "online": True,
        "name": text("公司登记", "Company registration"),
        "summary": text("设立或者变更公司。", "Found or change a company."),
        "channels": ["hall", "web", "app", "kiosk"],
        "questions": [],
        "cross_region": {"scope": "city"},
        "provisional_acceptance": {"open": False},
        "commitment": {"open": False},
        "documents": documents,
        "papers": {each["code"]: {"name": each["name"]} for each in documents},
        "result": {
            "code": "company-licence",
            "name": text("公司登记证", "Company licence"),
            "form": "certificate",
            "electronic": True,
            "fields": ["company", "scope", "area", "total"],
            "granted": {"required": ["months"], "properties": granted, "x-order": list(granted)},
        },
        "form": {
            "$schema": "https://json-schema.org/draft/2020-12/schema",
            "type": "object",
            "additionalProperties": False,
            "required": ["company", "situation", "scope", "area", "holders"],
            "properties": fields,
        },
        "layout": [
            {"title": text("公司", "Company"), "fields": list(fields)[:-2]},
            {"title": text("股东", "Shareholders"), "fields": ["holders", "total"]},
        ],
        "example": company_answers(),
    } | changes


def _document(code: str, chinese: str, english: str) -> dict[str, Any]:
    described = {"code": code, "name": text(chinese, english), "source": "applicant", "proofs": [code]}
    return described | {"electronic": False, "required": False, "required_then": True}


def _labels(**chinese: str) -> dict[str, dict[str, str]]:
    return {value: text(label, value.title()) for value, label in chinese.items()}


def _fields() -> dict[str, Any]:
    wan: dict[str, Any] = {"kind": "amount", "decimals": 4, "unit": text("万元", "× 10,000 yuan")}
    columns = {
        "name": field("名称", "Name", {"minLength": 1}),
        "type": field("类型", "Type", {"enum": ["person", "firm"]}, labels=_labels(person="自然人", firm="企业")),
        "number": field(
            "身份证号码", "ID number", {"format": "citizen-id"}, show_if={"type": ["person"]}, required=True
        ),
        "code": field("信用代码", "Credit code", {"format": "credit-code"}, show_if={"type": ["firm"]}, required=True),
        "capital": field("出资额", "Capital", **wan, minimum="0.01"),
        "share": field(
            "出资比例", "Share", kind="decimal", unit=text("%", "%"), computed={"share": ["capital", "holders.capital"]}
        ),
    }
    row = {
        "type": "object",
        "additionalProperties": False,
        "required": ["name", "type", "capital"],
        "properties": {"id": {"type": "string"}, **columns},
        "x-order": list(columns),
    }
    several = {"type": "array", "uniqueItems": True, "items": {"enum": ["food", "retail", "other"]}}
    return {
        "company": field("公司名称", "Company name", {"minLength": 1}),
        "situation": field(
            "办理情形", "Situation", {"enum": ["new", "change"]}, labels=_labels(new="设立", change="变更")
        ),
        "scope": field("经营范围", "Business", several, labels=_labels(food="餐饮", retail="零售", other="其他")),
        "scope_other": field("其他经营范围", "Other business", show_if={"scope": ["other"]}, required=True),
        "area": field("经营面积", "Area", kind="decimal", unit=text("平方米", "m²"), minimum="1", maximum="99999"),
        "exits": field(
            "安全出口数量", "Exits", {"type": "integer"}, show_within={"area": {"from": "500"}}, required=True
        ),
        "open_from": field("开业活动开始", "Opening begins", kind="day-time", until="open_to"),
        "open_to": field("开业活动结束", "Opening ends", kind="day-time"),
        "rent": field("月租金", "Monthly rent", kind="amount", minimum="0"),
        "card": field("收款卡号", "Card number", {"format": "bank-card"}, known="somebody-else"),
        "holders": field(
            "股东",
            "Shareholders",
            {"type": "array", "minItems": 1, "items": row},
            kind="rows",
            row_title=text("股东", "Shareholder"),
        ),
        "total": field("注册资本", "Registered capital", **wan, computed={"sum": ["holders.capital"]}),
    }
