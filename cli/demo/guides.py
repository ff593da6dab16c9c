"""Imports and opens the demo's service guides, as a city does with its own. They are made up."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any, Final

from chassis.db.database import Database
from chassis.util import clock, yaml_files
from cli.demo import library_card, offers, records, signing
from cli.demo.ready_forms import confirm_forms
from services.cases.catalogue import store
from services.cases.catalogue.data_import.importer import ListReader
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.source import publishing, templates
from services.cases.catalogue.source.document_compiler import in_long_form
from services.cases.item_editing.linking import commands as linking
from services.cases.item_editing.linking import family_commands, family_rows

LIST: Final = Path(__file__).with_suffix(".csv")
_ENGLISH: Final = LIST.with_suffix(".en.yaml")
_LEFT_CLOSED: Final = "社会团体登记"
"""So that `supervisor` has something to open."""
_AUTOMATIC: Final = "志愿者登记备案"
AUTOMATIC_CODE: Final = "volunteer"
_ONLINE_FORM: Final = "社区助餐服务申请"
ONLINE_FORM_CODE: Final = "community-meals"
_FORM_TRANSLATIONS: Final = {
    "申请人情况": {"en": "More about you"},
    "助餐需求": {"en": "Your meals"},
    "紧急联系人": {"en": "Emergency contact"},
    "本人承诺以上所填内容真实，情况变化时及时告知。": {
        "en": "My answers are true, and I will report any change promptly."
    },
}
_FAMILY: Final = "食品经营许可证"
_TEMPLATES: Final = {
    "limited-company": {"department": "market-regulation"},
    "restaurant-licence": {"department": "market-regulation"},
    "road-occupation": {"department": "market-regulation", "authority": "public-security"},
    "veteran-allowance": {"department": "civil-affairs"},
}
"""The short templates, each for a department in which the demo has an officer."""
_RELATIONS: Final = {
    "临时救助金给付": ["self", "child", "adult"],
    "特困人员认定": ["self", "child", "adult"],
    "孤儿基本生活费给付": ["self", "child", "newborn"],
    "地名信息查询": ["self"],
    "食品经营许可核发": ["self", "adult"],
    "食品经营许可变更": ["self", "adult"],
    "食品经营许可延续": ["self", "adult"],
    "食品经营许可注销": ["self", "adult", "deceased"],
    "特种设备使用登记": ["self"],
    "职业培训补贴申领": ["self", "adult", "employee"],
    "工伤认定申请": ["self", "adult", "employee", "deceased"],
    "流动人员人事档案接收": ["self", "adult", "employee"],
    "门诊慢特病待遇认定": ["self", "child", "adult"],
    "专业技术职称申报": ["self", "employee"],
    _AUTOMATIC: ["self", "child"],
    _ONLINE_FORM: ["self", "adult"],
}
_PAYMENTS: Final = {
    "临时救助金给付": {"once_per": "period", "benefit": "temporary-relief"},
    "孤儿基本生活费给付": {"once_per": "period", "benefit": "orphan-allowance"},
    "职业培训补贴申领": {"once_per": "period", "benefit": "training-subsidy"},
}
"""These concern only the people whom the application names."""


def seed_guides(database: Database) -> bool:
    """Publish the guides and the short templates, and return True. A demo that has run before keeps its catalogue."""
    with database.transaction() as session:
        if store.has_items(session):
            return False
    sources = ListReader().read([(LIST.name, LIST.read_bytes())], []).sources
    for source in sources:
        _settle_for_whom(source)
    volunteer = next(source for source in sources if source["name"] == _AUTOMATIC)
    volunteer["code"] = AUTOMATIC_CODE
    # the demo's citizens are verified by a register only
    volunteer["automatic"] = {"assurance": 2}
    volunteer["result"] = in_long_form(volunteer.get("result", {})) | {"effect": "decides"}
    meals = next(source for source in sources if source["name"] == _ONLINE_FORM)
    meals["code"] = ONLINE_FORM_CODE
    meals["translations"] = _FORM_TRANSLATIONS
    confirm_forms(database, [*sources, records.WITHDRAWAL])
    _apply(database, publishing.plan_import(database, add_english(sources)))
    _confirm_family(database)
    linking.confirm_all_sure(database, "demo")
    codes = [each["code"] for each in sources if each.get("documents") and each.get("main_item") != _LEFT_CLOSED]
    _apply(database, publishing.plan_opening(database, [*codes, AUTOMATIC_CODE], online=True))
    copies = (templates.copy(code, {"code": code, "region": "511602"} | own) for code, own in _TEMPLATES.items())
    files = [*copies, offers.FILE, signing.FILE, *records.list_item_files(), *library_card.list_item_files()]
    _apply(database, replace(publishing.plan_files(database, files), max_bulletins=0))
    return True


def _settle_for_whom(source: dict[str, Any]) -> None:
    if source["name"] in _RELATIONS:
        source["relations"] = _RELATIONS[source["name"]]
    if source["name"] in _PAYMENTS:
        source["result"] = in_long_form(source.get("result", {})) | {
            "concerns": "applicant",
            **_PAYMENTS[source["name"]],
        }


def add_english(value: Any) -> Any:
    return _add_english(value, yaml_files.read_shipped(_ENGLISH))


def _confirm_family(database: Database) -> None:
    with database.transaction() as session:
        links = link_store.load(session)
        rows = family_rows.list_family_rows(family_rows.load_services(session), links)
        family_commands.save_families(session, family_commands.accept_proposed(rows, links, _FAMILY), "demo")


def _add_english(value: Any, english: dict[str, str]) -> Any:
    """Return sources, or a part of one, with the English of each text that has one."""
    if isinstance(value, list):
        return [_add_english(part, english) for part in value]
    if isinstance(value, dict):
        return {key: _add_english(part, english) for key, part in value.items()}
    if value in english:
        return {"zh-Hans": value, "en": english[value]}
    return value


def _apply(database: Database, plan: publishing.Plan) -> None:
    with database.transaction() as session:
        publishing.apply(session, plan, clock.now())
