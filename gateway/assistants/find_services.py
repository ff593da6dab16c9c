"""The tool `find_services`: the search of the home page."""

from __future__ import annotations

from typing import Any, Final

from gateway.assistants.districts import read_district
from gateway.assistants.schemas import Filing, FindArguments, FoundService, FoundServices, Referral
from gateway.assistants.tool_call import ToolCall
from gateway.pages.home.service_guide import name_department
from gateway.usecases.service_search import find_referral_page, search_services

MAX_SERVICES: Final = 5
_AUDIENCES: Final = {"any": "", "person": "individual", "company": "organisation"}


async def find_services(call: ToolCall, given: FindArguments) -> FoundServices:
    district = read_district(call, given.district)
    found = await search_services(
        call.items, given.words, limit=MAX_SERVICES, district=district, audience=_AUDIENCES[given.applicant]
    )
    services = [_describe_card(call, card, district) for card in found["items"]]
    referrals = [_describe_referral(call, referral) for referral in found["elsewhere"]]
    notes = []
    if found["did_you_mean"]:
        notes.append(f"{call.translate('home.did-you-mean')} {call.quote(found['did_you_mean'])}")
    if not services and not referrals:
        notes += [call.translate("home.nothing-found"), call.translate("home.ask-instead")]
        url = call.link("/messages/new")
    else:
        url = call.link("/", q="")
        if found["uncertain"]:
            notes.append(call.translate("search.uncertain"))
    return FoundServices(services=services, total=found["total"], referrals=referrals, notes=notes, url=url)


def link_service(call: ToolCall, code: str, district: str = "") -> str:
    """Without a district, the page asks for it where it matters."""
    return call.link(f"/items/{code}", district=district) if district else call.link(f"/items/{code}")


def find_filing(handling: str | None, is_online: bool) -> Filing:
    if handling == "counter":
        return "counter_only"
    return "online" if is_online else "not_online"


def _describe_card(call: ToolCall, card: dict[str, Any], district: str) -> FoundService:
    region = call.quote(card.get("region_name"))
    if "districts" in card:
        region = call.translate("district.count", count=card["districts"])
    return FoundService(
        code=card["code"],
        name=call.quote(card["name"]),
        summary=call.quote(card.get("summary")),
        department=name_department(card, call.translate),
        region=region,
        filing=find_filing(card.get("handling"), card.get("online", True) or "external" in card),
        url=link_service(call, card["code"], district),
    )


def _describe_referral(call: ToolCall, referral: dict[str, Any]) -> Referral:
    return Referral(
        name=call.quote(referral["name"]),
        office=call.quote(referral["office"]),
        how=call.quote(referral["how"]),
        phone=referral["phone"] or call.hotline,
        hours=call.quote(referral["hours"]),
        address=call.quote(referral["address"]),
        url=_link_referral(call, referral),
    )


def _link_referral(call: ToolCall, referral: dict[str, Any]) -> str:
    page = find_referral_page(referral)
    return call.link(page.path, **page.query) if page else str(referral["site"])
