"""Guardians at the counter: the clerk records a guardian, acts for the ward, or ends a record."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Final

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.guardianships import PROOFS, CounterGuardianships, GuardianshipEntry
from gateway.auth.sessions import MESSENGER, VISIT
from gateway.http.lazy_routes import Router
from gateway.pages.counter import queue
from gateway.pages.counter.act_as_clerk import clerk_of
from gateway.pages.counter.visit import START
from gateway.pages.counter.written_authority import messenger_of
from gateway.rpc.methods import identity
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.dates import last_day
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import Fault, InvalidInput, NotFound, TooManyAttempts

router = Router(prefix="/guardianships")

_URL: Final = f"{START}guardianships"
MAX_TYPED: Final = 200
"""More than any field allows, so that a value that was cut off is still refused."""
_ERROR_TEXTS: Final = {
    ("/ward_id_number", "not"): "guardian-error.own",
    ("/ward_name", "maxLength"): "guardian-error.name",
    ("/ward_name", "same"): "guardian-error.other-name",
    ("/ward_birth_date", "required"): "guardian-error.birth-date",
    ("/ward_birth_date", "same"): "guardian-error.other-birth-date",
    ("/guardian_birth_date", "required"): "guardian-error.birth-date",
    ("/guardian_birth_date", "minimumAge"): "guardian-error.minor",
    ("/proof", "required"): "guardian-error.proof",
    ("/proof", "enum"): "guardian-error.adult-proof",
    ("/until", "required"): "guardian-error.until",
}


@router.get("")
async def show_guardianships(page: ThisPage) -> Response:
    return await _show(page, 200, {}, {})


@router.post("")
async def record_guardianship(page: ThisPage) -> Response:
    posted = await page.form()
    clerk = await clerk_of(page)
    entry = GuardianshipEntry(
        ward_id_number=text_in(posted, "ward_id_number")[:MAX_TYPED],
        ward_name=text_in(posted, "ward_name")[:MAX_TYPED],
        proof=text_in(posted, "proof")[:MAX_TYPED],
        ward_birth_date=text_in(posted, "ward_birth_date")[:MAX_TYPED],
        guardian_birth_date=text_in(posted, "guardian_birth_date")[:MAX_TYPED],
        until=text_in(posted, "until")[:MAX_TYPED],
    )
    try:
        recorded = await page.rpc.by(clerk.actor).call(identity.record_guardianship, page.signed_in.secret, entry)
    except InvalidInput as invalid:
        return await _show(page, 422, entry, describe_faults(page, invalid))
    except TooManyAttempts:
        return await _show(page, 429, entry, {"ward_id_number": page.translate("guardians.limited")})
    return RedirectResponse(f"{_URL}?done={recorded['status']}", 303)


@router.post("/{mandate:code}/serve")
async def serve_ward(page: ThisPage, mandate: str) -> Response:
    await page.form()
    clerk = await clerk_of(page)
    own_visit = page.signed_in.secret
    secret = await page.rpc.by(clerk.actor).call(identity.open_ward_visit, own_visit, mandate)
    response = RedirectResponse(await queue.begin_serving(page, secret) or START, 303)
    page.cookies.set(response, VISIT, secret)
    # so that both visits end together
    page.cookies.set(response, MESSENGER, own_visit)
    return response


@router.post("/return")
async def return_to_guardian(page: ThisPage) -> Response:
    await page.form()
    return await _leave_ward_visit(page, START)


@router.get("/{mandate:code}/end")
async def confirm_end(page: ThisPage, mandate: str) -> Response:
    return ask_before_ending(page, _title_of_end(page, await _list(page), mandate), _URL, mandate)


def ask_before_ending(page: Page, title: str, list_url: str, mandate: str) -> Response:
    t = page.translate
    question = Confirmation(
        title=title,
        ends=[t("guardians.end-when"), t("guardians.end-effect"), t("guardians.end-told")],
        button=t("guardians.end"),
        keep=t("guardians.keep"),
        action_url=f"{list_url}/{mandate}/end",
        page=list_url,
    )
    return render_confirmation(page, question)


@router.post("/{mandate:code}/end")
async def end_guardianship(page: ThisPage, mandate: str) -> Response:
    await page.form()
    clerk = await clerk_of(page)
    await page.rpc.by(clerk.actor).call(identity.end_guardianship, page.signed_in.secret, mandate)
    # the ward's visit may have depended on this guardianship
    return await _leave_ward_visit(page, f"{_URL}?done=ended")


async def _leave_ward_visit(page: Page, url: str) -> Response:
    """Redirect to the URL in the visit of the person who stands at the counter."""
    response = RedirectResponse(url, 303)
    if page.signed_in.actor.guardian_at_counter:
        await page.state.visits.end(page.signed_in.secret)
        page.cookies.set(response, VISIT, messenger_of(page))
        page.cookies.delete(response, MESSENGER)
    return response


def _title_of_end(page: Page, listed: CounterGuardianships, mandate: str) -> str:
    for ward in listed["wards"]:
        if ward["id"] == mandate:
            return page.translate("guardians.end-title", guardian=page.signed_in.name, ward=ward["name"])
    for guardian in listed["guardians"]:
        if guardian["id"] == mandate:
            return page.translate("guardians.end-title", guardian=guardian["name"], ward=page.signed_in.name)
    raise NotFound("mandate")


def describe_faults(page: Page, invalid: InvalidInput) -> dict[str, str]:
    return {error["pointer"].removeprefix("/"): _describe(page, error) for error in invalid.faults}


def _describe(page: Page, error: Fault) -> str:
    key = _ERROR_TEXTS.get((error["pointer"], error["rule"]))
    return page.translate(key) if key else describe_error(error, page.translate)


async def _list(page: Page) -> CounterGuardianships:
    clerk = await clerk_of(page)
    return await page.rpc.by(clerk.actor).call(identity.list_guardianships, page.signed_in.secret)


async def _show(page: Page, status: int, filled: Mapping[str, object], errors: dict[str, str]) -> Response:
    done = page.request.query_params.get("done")
    return page.render(
        "counter/guardianships.html",
        status,
        listed=await _list(page),
        proofs=[(proof, page.word("guardian-proof", proof)) for proof in PROOFS],
        last_day=partial(last_day, zone=page.state.zone),
        filled=filled,
        faults=errors,
        done=done if done in ("live", "waiting", "ended") else "",
    )
