"""Asks members of companies for whom they apply."""

from __future__ import annotations

from urllib.parse import urlencode

from starlette.responses import Response

from gateway.web.page import Page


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
