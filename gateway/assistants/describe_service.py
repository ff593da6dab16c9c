"""The tool `describe_service`: the page of a service, with the documents for the answers so far."""

from __future__ import annotations

from typing import Any

from gateway.assistants.answers import Needs, find_needs, format_choice
from gateway.assistants.districts import read_district
from gateway.assistants.find_services import find_filing, link_service
from gateway.assistants.schemas import (
    Choice,
    DescribeArguments,
    NeededDocument,
    OpenQuestion,
    Place,
    RelatedService,
    ServiceDescription,
)
from gateway.assistants.tool_call import ToolCall, ToolError
from gateway.pages.home.service_guide import DocumentLists, ServiceGuide
from gateway.questions.condition_text import describe_condition, label_choice
from gateway.web.fee_text import fee_in_words
from onehall.contracts.errors import NotFound
from onehall.contracts.questions import Question, decimals
from onehall.contracts.regions import nearest


async def describe_service(call: ToolCall, given: DescribeArguments) -> ServiceDescription:
    district = read_district(call, given.district)
    item = await _load_item(call, given.code, district)
    if item.get("withdrawn"):
        return _describe_withdrawn(call, item)
    guide = await ServiceGuide.load(call.items, item, call.translate)
    needs = find_needs(item, given.answers, call.translate)
    lists = guide.split_documents(needs.documents)
    conditions = (guide.audience, guide.texts.get("conditions"))
    limits = (guide.time_limit, guide.time_note, guide.texts.get("time_limits"))
    fees = (guide.fee if item.get("fee") else "", call.quote(guide.texts.get("fee")))
    return ServiceDescription(
        code=item["code"],
        name=call.quote(item["name"]),
        filing=find_filing(guide.handling, guide.is_online or guide.site is not None),
        notes=[
            *_list_district_notes(call, item, district),
            *_list_filing_notes(guide),
            *_list_document_notes(guide, needs, lists),
            call.translate("assistant.advice"),
        ],
        url=link_service(call, item["code"], district),
        summary=call.quote(item.get("summary")),
        department=guide.department,
        region=call.quote(item.get("region_name")),
        conditions=[call.quote(text) for text in conditions if text],
        fee="\n".join(filter(None, fees)) or guide.fee,
        time_limit=[call.quote(text) for text in limits if text],
        places=_list_places(call, guide),
        phone=call.quote(guide.contacts.phone) or call.hotline,
        open_questions=[_describe_question(call, question) for question in needs.open_questions],
        documents=[
            _describe_document(call, document, guide.list_document_facts(document)) for document in lists.brought
        ],
        fetched_documents=[_describe_document(call, document, []) for document in lists.fetched],
        parts=_list_parts(call, guide),
        districts=[] if _is_of_district(item, district) else _list_districts(call, item),
    )


async def _load_item(call: ToolCall, code: str, district: str) -> dict[str, Any]:
    """Return the item, or the district's own item of the same service."""
    try:
        item = await call.items.get(code)
    except NotFound:
        raise ToolError(call.translate("assistant.unknown-service")) from None
    codes = {sibling["region"]: sibling["code"] for sibling in item.get("siblings", ())}
    own = nearest(codes, district)
    return item if own in (None, item["region"]) else await call.items.get(codes[own])


def _is_of_district(item: dict[str, Any], district: str) -> bool:
    return nearest([item["region"]], district) is not None


def _describe_withdrawn(call: ToolCall, item: dict[str, Any]) -> ServiceDescription:
    description = ServiceDescription(
        code=item["code"],
        name=call.quote(item["name"]),
        filing="withdrawn",
        notes=[call.translate("item.withdrawn")],
        url=link_service(call, item["code"]),
        districts=_list_districts(call, item),
    )
    if description.districts:
        description.notes.append(call.translate("district.withdrawn", name=call.quote(item["region_name"])))
    if successor := item["withdrawn"]["successor"]:
        code, name = successor["item"], call.quote(successor["item_name"])
        description.successor = RelatedService(code=code, name=name, url=link_service(call, code))
        description.notes.append(call.translate("item.withdrawn-successor", name=name))
    else:
        description.notes.append(call.translate("item.withdrawn-ask"))
    return description


def _list_district_notes(call: ToolCall, item: dict[str, Any], district: str) -> list[str]:
    if _is_of_district(item, district):
        return []
    name = call.quote(item.get("region_name"))
    if item.get("siblings"):
        return [call.translate("district.guide-of", name=name)]
    return [call.translate("district.only", name=name)] if district else []


def _list_filing_notes(guide: ServiceGuide) -> list[str]:
    notes, keys = [], []
    if site := guide.site:
        notes.append(guide.translate("other-site.about", name=guide.translate.pick(site.name), host=site.host))
    elif guide.handling != "counter" and not guide.is_online:
        keys.append("item.not-online")
    elif guide.handling:
        keys.append(f"item-handling.{guide.handling}")
    if not guide.allows_agents:
        keys.append("item.no-agents")
    if guide.item.get("needs_verified_identity"):
        keys.append("verify-first.guide")
    return notes + [guide.translate(key) for key in keys]


def _list_document_notes(guide: ServiceGuide, needs: Needs, lists: DocumentLists) -> list[str]:
    translate, notes = guide.translate, []
    if needs.open_questions:
        notes.append(translate("situation.more-later"))
    elif not lists.brought and not lists.unprovided:
        notes.append(guide.describe_no_documents(lists))
    if lists.unprovided:
        names = translate("list.separator").join(translate.pick(document["name"]) for document in lists.unprovided)
        notes.append(translate("item.may-be-requested", names=names))
    return notes


def _list_places(call: ToolCall, guide: ServiceGuide) -> list[Place]:
    contacts = guide.contacts
    hours = call.quote(contacts.hours)
    places = [
        Place(
            name=call.quote(hall["name"]), address=call.quote(hall["address"]), hours=hours or call.quote(hall["hours"])
        )
        for hall in contacts.halls
    ]
    if contacts.place or not places:
        address = call.quote(contacts.place) or call.translate("item.place-unknown")
        places.insert(0, Place(name=guide.department, address=address, hours=hours))
    return places


def _describe_question(call: ToolCall, question: Question) -> OpenQuestion:
    return OpenQuestion(
        name=question.name,
        title=call.translate.pick(question.title),
        kind=question.kind,
        choices=[
            Choice(value=format_choice(value), label=call.quote(label_choice(question, value, call.translate)))
            for value in question.choices
        ],
        unit=call.quote(decimals.units_of(question.schema)),
    )


def _describe_document(call: ToolCall, document: dict[str, Any], facts: list[str]) -> NeededDocument:
    hint = call.quote(document.get("hint"))
    return NeededDocument(
        code=document.get("code", ""),
        name=call.quote(document["name"]),
        is_required=document["required"],
        conditions=describe_condition(document, call.translate),
        notes=[hint, *facts] if hint else facts,
    )


def _list_parts(call: ToolCall, guide: ServiceGuide) -> list[RelatedService]:
    translate, parts = call.translate, []
    for part, entry in zip(guide.parts, guide.item.get("parts", ()), strict=True):
        note = fee_in_words(part["fee"], translate) if part.get("fee") else translate("costs.unknown")
        if "only_if" in entry:
            note = f"{translate('joint.if-you-want')} · {note}"
        url = link_service(call, part["code"])
        parts.append(RelatedService(code=part["code"], name=call.quote(part["name"]), note=note, url=url))
    return parts


def _list_districts(call: ToolCall, item: dict[str, Any]) -> list[RelatedService]:
    return [
        RelatedService(
            code=sibling["code"],
            name=call.quote(sibling["region_name"]),
            url=link_service(call, sibling["code"], sibling["region"]),
        )
        for sibling in item.get("siblings", ())
    ]
