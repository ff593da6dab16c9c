"""The list of guardianships that wait for a second clerk, who confirms or ends them here."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Final

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.guardianships import PROOFS, Countersignature
from gateway.api.schemas import Cursor
from gateway.http.lazy_routes import Router
from gateway.pages.counter.guardianships import MAX_TYPED, ask_before_ending, describe_faults
from gateway.rpc.methods import identity
from gateway.web.dates import last_day
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import InvalidInput, TooManyAttempts

_URL: Final = "/hall/guardianships"

router = Router(prefix=_URL)


@router.get("")
async def list_waiting(page: ThisPage, cursor: Cursor = None) -> Response:
    done = page.request.query_params.get("done")
    return page.render(
        "counter/waiting_guardianships.html",
        waiting=await page.call(identity.list_waiting_guardianships, cursor),
        last_day=partial(last_day, zone=page.state.zone),
        done=done if done in ("countersigned", "ended") else "",
    )


@router.get("/{mandate:code}")
async def show_countersign_form(page: ThisPage, mandate: str) -> Response:
    return await _show_form(page, mandate, 200, {}, {})


@router.post("/{mandate:code}")
async def countersign(page: ThisPage, mandate: str) -> Response:
    posted = await page.form()
    read = Countersignature(
        ward_id_number=text_in(posted, "ward_id_number")[:MAX_TYPED],
        guardian_name=text_in(posted, "guardian_name")[:MAX_TYPED],
        proof=text_in(posted, "proof")[:MAX_TYPED],
    )
    try:
        await page.call(identity.countersign_guardianship, mandate, read)
    except InvalidInput as invalid:
        return await _show_form(page, mandate, 422, read, describe_faults(page, invalid))
    except TooManyAttempts:
        return await _show_form(page, mandate, 429, read, {"ward_id_number": page.translate("guardians.limited")})
    return RedirectResponse(f"{_URL}?done=countersigned", 303)


@router.get("/{mandate:code}/end")
async def confirm_end_of_waiting(page: ThisPage, mandate: str) -> Response:
    waiting = await page.call(identity.get_waiting_guardianship, mandate)
    title = page.translate("guardians.end-title", guardian=waiting["guardian"], ward=waiting["ward"])
    return ask_before_ending(page, title, _URL, mandate)


@router.post("/{mandate:code}/end")
async def end_waiting(page: ThisPage, mandate: str) -> Response:
    await page.form()
    await page.call(identity.end_guardianship_without_visit, mandate)
    return RedirectResponse(f"{_URL}?done=ended", 303)


async def _show_form(
    page: Page, mandate: str, status: int, filled: Mapping[str, object], errors: dict[str, str]
) -> Response:
    return page.render(
        "counter/countersign_guardianship.html",
        status,
        waiting=await page.call(identity.get_waiting_guardianship, mandate),
        proofs=[(proof, page.word("guardian-proof", proof)) for proof in PROOFS],
        last_day=partial(last_day, zone=page.state.zone),
        filled=filled,
        faults=errors,
    )
