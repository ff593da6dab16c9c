"""An officer chooses a file or text of a case and asks for its erasure. A colleague confirms it on the same page."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final
from urllib.parse import quote

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.erasures import REASONS, Erasures, TargetView
from gateway.http.lazy_routes import Router
from gateway.pages.cases.case_lists import OPEN
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from onehall.contracts.files import MEDIA_TYPES, PDF, PICTURES

router = Router(prefix="/cases")

_STATED: Final = ("answer", "person", "result")
_PREVIEWED: Final = tuple(MEDIA_TYPES[kind] for kind in (PDF, *PICTURES))


@router.get("/{number:code}/erasures")
async def show_erasures(page: ThisPage, number: str) -> Response:
    return await _show(page, number, page.request.query_params.get("target", ""))


@router.post("/{number:code}/erasures")
async def change_erasure(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    does = text_in(posted, "does")
    key = text_in(posted, "_target")[:200]
    request = text_in(posted, "request")[:64]
    url = f"/cases/{number}/erasures"
    try:
        if does == "confirm":
            await page.call(cases.confirm_erasure, number, request, page.signed_in.name)
            url += "?confirmed=" + quote(request)
        elif does == "keep":
            await page.call(cases.drop_erasure, number, request)
            url += "?kept=1"
        else:
            await page.call(cases.request_erasure, number, key, text_in(posted, "reason")[:64], page.signed_in.name)
    except InvalidInput:
        return await _show(page, number, key, 422)
    except ActionNotAllowed:
        return await _show(page, number, "", 409)
    return RedirectResponse(url, 303)


async def _show(page: Page, number: str, key: str, status: int = 200) -> Response:
    """Ask for the reason if `key` names something that can be erased. Otherwise show the overview."""
    found = await page.call(cases.get_erasures, number, page.signed_in.name)
    choices = _list_choices(found)
    chosen = choices.get(key)
    if chosen and not chosen["is_printed"]:
        return page.render(
            "casework/erasure_request.html",
            status,
            case=found["case"],
            target=chosen,
            reasons=[(reason, page.translate(f"erasure.reason-{reason}")) for reason in REASONS],
            faults={"reason": page.translate("erasure.reason-needed")} if status == 422 else {},
            previewed=_PREVIEWED,
            open_statuses=OPEN,
            section="/work",
        )
    query = page.request.query_params
    erased = [erasure for erasure in found["erasures"] if erasure["status"] == "erased"]
    return page.render(
        "casework/erasures.html",
        status,
        case=found["case"],
        targets={target["key"]: target for target in found["targets"]},
        choices=_group_by_heading(choices.values()),
        waiting=[erasure for erasure in found["erasures"] if erasure["status"] != "erased"],
        erased=erased,
        has_just_erased=any(erasure["id"] == query.get("confirmed") for erasure in erased),
        has_just_kept="kept" in query,
        has_changed=status != 200,
        previewed=_PREVIEWED,
        open_statuses=OPEN,
        section="/work",
    )


def _list_choices(found: Erasures) -> dict[str, TargetView]:
    requested = {erasure["target"] for erasure in found["erasures"]}
    return {target["key"]: target for target in found["targets"] if target["key"] not in requested}


def _group_by_heading(targets: Iterable[TargetView]) -> dict[str, list[TargetView]]:
    groups: dict[str, list[TargetView]] = {"erasure.files": [], "erasure.texts": [], "erasure.answers": []}
    for target in targets:
        if target["file"]:
            groups["erasure.files"].append(target)
        elif target["places"][0]["kind"] in _STATED:
            groups["erasure.answers"].append(target)
        else:
            groups["erasure.texts"].append(target)
    return groups
