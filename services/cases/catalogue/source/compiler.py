"""Compiles a source to descriptions, one for each region (docs/editors/service-items.md).

The compiler trusts the shape of its input: `checks` validates what people have written. It changes no source, and its
output may share parts with the source and with the defaults.
"""

from __future__ import annotations

import re
from decimal import Decimal
from typing import Any, Final

from chassis.domain import department_codes
from services.cases.catalogue.additions.model import NO_ADDITIONS
from services.cases.catalogue.in_memory import LANGUAGES
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.item_result import ItemResult
from services.cases.catalogue.links.model import NO_LINKS, Links
from services.cases.catalogue.source.additions_compiler import merge_additions, takes_additions
from services.cases.catalogue.source.document_compiler import compile_documents, short_hash
from services.cases.catalogue.source.handling_compiler import compile_handling
from services.cases.catalogue.source.joint_form_compiler import with_proposal
from services.cases.catalogue.source.licence_question import add_licence_question
from services.cases.catalogue.source.merge_patch import merge_patch, restore_spelling
from services.cases.catalogue.source.paper_form_compiler import MergedForms, merge_forms
from services.cases.catalogue.source.payment_rule_compiler import add_payment_rule
from services.cases.catalogue.source.question_compiler import STATED_FACTS, compile_form, compile_questions, list_holder
from services.cases.catalogue.source.result_links import takes_family, waive_own_result, with_family
from services.cases.catalogue.source.step_compiler import compile_steps, is_plain
from services.cases.catalogue.source.subject_compiler import add_subject_question
from services.cases.catalogue.source.translations import in_all_languages, translated, with_all_languages
from services.cases.catalogue.validation.item_rules import item_schema

Source = dict[str, Any]
Description = dict[str, Any]

ONLY_IN_SOURCES: Final = (
    "applicant",
    "asks",
    "rules",
    "regions",
    "translations",
    "usual_steps",
    "lifted",
    "proposed",
    "situations_reworded",
    STATED_FACTS,
)
_ONLY_ONLINE: Final = ("form", "layout", "example", "parts")
_LEVELS: Final = ((10, "provincial"), (8, "municipal"), (6, "county"), (3, "township"))
"""The number of zeros at the end of a region's twelve digits, and its level."""
_DAYS_TO_FOLLOW: Final = 10


def compile_source(source: Source, *, online: bool) -> list[Description]:
    return [compile_item(source, code, online=online) for code in split_by_region(source)]


def missing_to_open(source: Source) -> list[str]:
    """Return the keys without which the service cannot be filed. The compiler never invents them."""
    own = [each for each in split_by_region(source).values() if "parts" not in each]
    return [key for key in ("promised_days", "statutory_days") if any(key not in each for each in own)]


def states_documents(item: Source) -> bool:
    """Return whether a source or a description lists materials, or says that there are none."""
    return bool(item.get("documents")) or "no_documents" in item.get("guide", ())


def begins_open(source: Source) -> bool:
    return "external" not in source and bool(source.get("online", "generated" not in source))


def split_by_region(source: Source) -> dict[str, Source]:
    """Return the source of each item with its region's overrides, by the item's code. The item of `region` has the
    source's own code, so that it stays the same item when `regions` are added."""
    if "regions" not in source:
        return {source["code"]: source}
    shared = {"service": source["code"]} | {key: value for key, value in source.items() if key != "regions"}
    first = str(source.get("region", ""))
    siblings = []
    for region, overrides in (({first: {}} if first else {}) | source["regions"]).items():
        # an official code names one region's item
        own = {} if region == first else {"code": f"{source['code']}-{region}", "region": region, "official_code": None}
        siblings.append(merge_patch(shared, own | (overrides or {})))
    return {each["code"]: each for each in siblings}


def list_regions(source: Source) -> list[str]:
    return [str(item["region"]) for item in split_by_region(source).values()]


def compile_item(source: Source, code: str, *, online: bool, links: Links = NO_LINKS) -> Description:
    """Return the description of one of the source's items."""
    listed = with_family(split_by_region(source)[code], links)
    forms = merge_forms(listed, links.forms.get(code, {}) if online else {})
    own = merge_additions(listed, links, forms) if online else listed
    region = str(own["region"])
    item: Description = {"version": 1, "kind": "public-service", "level": level_of(region), "audience": "individual"}
    item |= {key: value for key, value in own.items() if key not in ONLY_IN_SOURCES}
    item |= {"online": online, "region": region}
    if name := department_codes.name_of(own["department"]):
        item.setdefault("department_name", name)
    if "asks" in own or "form" in own:
        item.pop("generated", None)
    _expand_short_forms(item, own)
    has_procedure = "parts" not in own and (online or not missing_to_open(own))
    if has_procedure or "result" in own:
        item["result"] = _result(own, source["code"])
    if has_procedure:
        item = defaults()["item"] | {"steps": compile_steps([])} | item
    if "usual_steps" in own and "steps" in item:
        item["steps"] = [each | own["usual_steps"].get(each["code"], {}) for each in item["steps"]]
    item |= compile_handling(item)
    if "documents" in item:
        _expand_documents(item, listed, links, forms)
    if online:
        additions = links.additions.get(code, NO_ADDITIONS)
        if links.may_add and takes_additions(own):
            own = add_subject_question(own, item, additions, forms)
        item = (
            {"channels": defaults()["item"]["channels"]}
            | item
            | ({} if "form" in own else compile_form(own, forms.sections, forms.beside_situation))
        )
        item = with_proposal(item, own) if "parts" in own else add_licence_question(item)
        if additions.by_post:
            _offer_post(item)
    description: Description = with_all_languages(
        {key: value for key, value in item.items() if online or key not in _ONLY_ONLINE}, item_schema()
    )
    if "result" in description:
        _complete_payment_rule(description, split_by_region(source)[code], links)
    description = restore_spelling(description, own.get("lifted", {}))
    return _with_collection(description, own) if links.may_announce_collection else description


def _complete_payment_rule(item: Description, source: Source, links: Links) -> None:
    link = links.results.get(source["code"]) if takes_family(source) else None
    has_additions = links.may_add and "form" in item and takes_additions(source)
    form = links.additions.get(source["code"], NO_ADDITIONS).form if has_additions else None
    if link or form:
        add_payment_rule(item, link, form)
    _restrict_to_deceased(item)


def _restrict_to_deceased(item: Description) -> None:
    """What is paid once for each death can be checked only if every case names the deceased."""
    if item["result"].get("once_per") == "death":
        item["relations"] = ["deceased"]
        item["result"]["concerns"] = "other"


def _offer_post(item: Description) -> None:
    """A result that names no ways of delivery can be posted already."""
    ways = item.get("result", {}).get("delivery")
    if ways and "post" not in ways:
        item["result"] = item["result"] | {"delivery": [*ways, "post"]}


def _with_collection(description: Description, source: Source) -> Description:
    """If a source names no way of delivery, nobody knows whether there is a paper, or when it is ready."""
    result = description.get("result")
    written = source.get("result")
    if not result or "form" not in description or (isinstance(written, dict) and "delivery" in written):
        return description
    if result["electronic"] and result["form"] != "payment":
        return description
    return description | {"result": {"collection": "announced"} | result}


def level_of(region: str) -> str:
    return next((level for zeros, level in _LEVELS if region.ljust(12, "0").endswith("0" * zeros)), "village")


def _expand_short_forms(item: Description, source: Source) -> None:
    if keywords := item.pop("keywords", None):
        given = keywords if isinstance(keywords, dict) else {}
        words = [in_all_languages(each) for each in given.get("zh-Hans", next(iter(given.values()), keywords))]
        item["keywords"] = {tag: [each[tag] for each in words] for tag in LANGUAGES} | given
    if not isinstance(item.get("fee", {}), dict):
        amount = f"{Decimal(str(item['fee'])).normalize():f}"
        paid = {"amount": str(item["fee"]), "text": {"zh-Hans": f"{amount}元", "en": f"{amount} yuan"}}
        item["fee"] = {"amount": "0", "text": defaults()["texts"]["free"]} if amount == "0" else paid
    if isinstance(item.get("questions"), dict):
        item["questions"] = [
            {"question": translated(question, source), "answer": answer}
            for question, answer in item["questions"].items()
        ]
    if "steps" in item and is_plain(item["steps"]):
        item["steps"] = compile_steps(item["steps"])
    if "counts_once" in item and "service" in item:
        item["counts_once"] = [
            {"shared_as": f"service-{short_hash(item['service'], *each['answers'])}"} | each
            for each in item["counts_once"]
        ]


def _result(source: Source, code: str) -> dict[str, Any]:
    written = source.get("result", {})
    has_own_form = "form" in source or source.get("applicant") is False
    result = {
        "code": f"{code}-result" if re.fullmatch("[a-z0-9-]{2,57}", code) else f"result-{short_hash(code)}",
        "name": defaults()["texts"]["decision"],
        "form": "decision",
        "electronic": False,
        **({} if has_own_form else {"fields": list_holder(source)}),
        **({"name": written} if isinstance(written, str) else written),
    }
    result.pop("shared", None)
    if "asks" in result:
        granted = compile_questions(result.pop("asks"), *source.get("asks", {}).values())[0]
        result["granted"] = {key: granted[key] for key in ("required", "properties", "x-order")}
    is_plain = result["form"] == "decision" and not result["electronic"]
    return ({"delivery": ["download", "counter"]} if is_plain else {}) | result


def _expand_documents(item: Description, listed: Source, links: Links, forms: MergedForms) -> None:
    documents = item["documents"]
    if isinstance(documents, dict):
        # An added situation must not change whose documents the guide's materials are.
        as_listed = item | {key: listed[key] for key in listed.keys() & {"situations"}}
        documents, papers = compile_documents(as_listed, links, forms.documents)
        if "effect" in item.get("result", ()):
            documents = waive_own_result(documents, ItemResult.of(item["result"]))
        item["documents"] = documents
        item |= {"papers": papers | item.get("papers", {})} if papers else {}
    may_follow = any(each.get("may_follow") for each in documents)
    item.setdefault("provisional_acceptance", {"open": may_follow} | ({"days": _DAYS_TO_FOLLOW} if may_follow else {}))
    item.setdefault("commitment", {"open": any(each.get("may_be_declared") for each in documents)})
