"""Asks members of companies for whom they apply."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any
from urllib.parse import urlencode

from starlette.responses import Response

from chassis.domain import for_whom
from gateway.web.page import Page
from onehall.contracts.credit_codes import credit_code


async def ask_for_whom(page: Page, code: str) -> Response | None:
    """Return the page with the question, or `None` if the visitor has no choice or has made it."""
    params = page.request.query_params
    if page.visitor is None or page.acting or not page.channel.is_own_device or {"myself", "anew"} & {*params}:
        return None
    companies = [each for each in page.visitor.memberships if not each["items"] or code in each["items"]]
    if not companies:
        return None
    item = await page.items.get(code)
    if item.get("audience", "individual") == "individual":
        return None
    myself = f"{page.request.url.path}?{urlencode([*params.multi_items(), ('myself', '1')])}"
    return page.render(
        "filing/for_whom.html", item=item, companies=companies, target=page.path_and_query, myself=myself
    )


def may_name_employee(page: Page, item: Mapping[str, Any]) -> bool:
    """Return whether a company's result would name another person whom the member enters instead of themselves."""
    if not page.actor.is_company or for_whom.CHOICE in item["form"]["properties"]:
        return False
    if "employee" not in item.get("relations", for_whom.ITEM_RELATIONS):
        return False
    facts = {field.get("x-known") for field in item["form"]["properties"].values()}
    asks_for_handler = item.get("audience") == "organisation" and "company-name" in facts
    return facts >= {"name", "id-number"} and not asks_for_handler


def find_stated_membership(page: Page, item: Mapping[str, Any], answers: Mapping[str, Any]) -> dict[str, Any] | None:
    """Return the company whose code somebody has typed into their own application, if they could apply for it."""
    if page.actor.is_for_another or item.get("audience", "individual") == "individual":
        return None
    questions = [name for name, field in item["form"]["properties"].items() if field.get("x-known") == "credit-code"]
    codes = [credit_code(str(answers.get(name))) for name in questions]
    for company in page.signed_in.memberships:
        if company["credit_code"] in codes and (not company["items"] or item["code"] in company["items"]):
            return company
    return None
