"""The page on which an editor submits a draft, and a colleague reads what it changes and publishes it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Annotated, Any

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.item_review import MAX_REASON, Comparison, Names
from gateway.http.lazy_routes import Router
from gateway.pages.item_editor.diff import Change, list_changes, list_dropped_checks, list_new_data
from gateway.pages.item_editor.router_factory import url_of_field
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import InvalidInput, TextChanged

router = Router(prefix="/department/items/{code:code}/review")

Number = Annotated[int, Query(ge=0, lt=2**31)]


@router.get("")
async def show_item_review(page: ThisPage, code: str, published: bool = False) -> Response:
    return await _show(page, code, FormData(), is_published=published)


@router.post("")
async def review_item(page: ThisPage, code: str, revision: Number = 0) -> Response:
    posted, here = await page.form(), f"/department/items/{code}/review"
    if seen := text_in(posted, "seen"):
        await page.call_as_oneself(cases.mark_item_guide_seen, code, seen)
        return RedirectResponse(here, 303)
    action, day, reason = (text_in(posted, name) for name in ("do", "publish_on", "reason"))
    try:
        status = await page.call_as_oneself(cases.review_item_draft, code, action, revision, day, reason)
    except TextChanged:
        return await _show(page, code, posted, 409, ("#changes", page.translate("review.changed")))
    except InvalidInput as invalid:
        fault = invalid.faults[0]
        key = "review.day-range" if fault["rule"] == "range" else "review.reason-needed"
        message = page.translate(key, most=MAX_REASON)
        return await _show(page, code, posted, 422, (fault["pointer"].replace("/", "#"), message))
    return RedirectResponse(here + ("?published=1" if (action, status) == ("approve", "unchanged") else ""), 303)


async def _show(
    page: Page,
    code: str,
    typed: FormData,
    status: int = 200,
    fault: tuple[str, str] | None = None,
    *,
    is_published: bool = False,
) -> Response:
    review = await page.call_as_oneself(cases.get_item_review, code)
    pairs, pick = [(each["before"], each["after"]) for each in review["items"]], page.translate.pick
    levels = {(before.get("assurance", 1), after.get("assurance", 1)) for before, after in pairs}
    return page.render(
        "item_editor/review.html",
        status,
        review=review,
        draft=review["draft"],
        code=review["draft"]["code"],
        changes=_by_regions(page, review["items"], review["names"]),
        scheduled=[
            (change, _by_regions(page, change["items"], review["names"])) for change in review.get("scheduled", ())
        ],
        meanwhile=_by_regions(page, review["meanwhile"], review["names"]),
        guide=_by_regions(page, [review["guide"]] if review["guide"] else [], review["names"]),
        new_data={pick(name): identifies for pair in pairs for name, identifies in list_new_data(*pair)},
        dropped_checks=dict.fromkeys(pick(name) for pair in pairs for name in list_dropped_checks(*pair)),
        lower_levels=sorted((before, after) for before, after in levels if after < before),
        weakens_identity=any(_identity_rank(after) < _identity_rank(before) for before, after in pairs),
        trusts_register=any(after.get("automatic", {}).get("assurance") == 2 for _, after in pairs),
        automatic_effects=dict.fromkeys(effect for _, after in pairs for effect in _list_automatic_effects(after)),
        leads_elsewhere=any("external" in after for _, after in pairs),
        stays_closed=bool(pairs) and not any(after["online"] for _, after in pairs),
        is_published=is_published,
        url_of_field=url_of_field,
        typed=typed,
        fault=fault,
        max_reason=MAX_REASON,
    )


def _list_automatic_effects(item: Mapping[str, Any]) -> list[str]:
    """The reviewer reads the editor's answer also if it has not changed."""
    result = item.get("result", {})
    if "automatic" not in item:
        return []
    if result.get("form") == "payment":
        return ["pays"]
    return [result["effect"], *result.get("situation_effects", {}).values()] if "effect" in result else []


def _identity_rank(item: Mapping[str, Any]) -> int:
    """Without the key the city's choice counts, which may be either."""
    return ("optional", None, "required").index(item.get("verified_identity"))


def _by_regions(page: Page, items: Sequence[Comparison], names: Names) -> dict[tuple[str, ...], list[Change]]:
    """Name each change once, under the regions that it concerns. What concerns all of them has none."""
    regions: dict[Change, list[str]] = {}
    for each in items:
        for change in dict.fromkeys(list_changes(each["before"], each["after"], names, page.translate)):
            regions.setdefault(change, []).append(each["after"]["region"])
    groups: dict[tuple[str, ...], list[Change]] = {}
    for change, concerned in regions.items():
        groups.setdefault(tuple(concerned) if len(concerned) < len(items) else (), []).append(change)
    return dict(sorted(groups.items()))
