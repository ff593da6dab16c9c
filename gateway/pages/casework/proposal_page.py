"""The one screen on which a reviewer or a signer reads a proposed decision, and passes, signs or returns it."""

from __future__ import annotations

from typing import Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.proposals import ProposalOutcome
from gateway.http.lazy_routes import Router
from gateway.pages.cases import just_decided, proposal_panel, worklist
from gateway.pages.cases.detail import read_file, show_page
from gateway.pages.cases.warning_details import describe_confirmed
from gateway.pages.casework.proposed_decision import describe_decision
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, NotPermitted

router = Router(prefix="/cases")

PASS: Final = "pass"  # noqa: S105
SIGN: Final = "sign"
SEND_BACK: Final = "send-back"
WITHDRAW: Final = "withdraw"


@router.get("/{number:code}/proposal")
async def show_proposal(page: ThisPage, number: str) -> Response:
    """A notification may be opened after a colleague has acted, and then leads to the case."""
    return _render(page, await read_file(page, number)) or _redirect_to_case(number)


@router.post("/{number:code}/proposal")
async def act_on_proposal(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    does = text_in(posted, "does")
    if does not in (PASS, SIGN, SEND_BACK, WITHDRAW):
        return RedirectResponse(f"/cases/{number}/proposal", 303)
    try:
        outcome = await _do(page, number, does, posted)
    except InvalidInput as error:
        return await _ask_for_note(page, number, posted, error)
    except (ActionNotAllowed, CaseChanged, NotPermitted) as error:
        file = await read_file(page, number)
        if "signing" not in file and isinstance(error, NotPermitted):
            raise
        if does == WITHDRAW and _is_withdrawn(file, _read_id(posted)):
            # the button was pressed twice
            return _redirect_after(page, number, does, posted)
        if isinstance(error, NotPermitted):
            return await _show_error(page, file, posted, 403, page.translate("signing-desk.not-yours"))
        return await _show_error(page, file, posted, 409, page.translate("signing-desk.too-late"))
    if outcome and outcome["outcome"] == "void":
        cause = page.translate.word("proposal-cause", outcome["cause"])
        error_text = page.translate("signing-desk.not-issued", cause=cause)
        return await show_page(page, number, 409, error_text, proposal_panel.ANCHOR)
    return _redirect_after(page, number, does, posted)


def _read_id(posted: FormData) -> str:
    """Every button names the proposal that its page has shown, so nobody signs one that has replaced it."""
    return text_in(posted, "proposal")[:64]


async def _do(page: Page, number: str, does: str, posted: FormData) -> ProposalOutcome | None:
    proposal = _read_id(posted)
    note = text_in(posted, "opinion") or None
    name = page.signed_in.name
    if does == PASS:
        return await page.call(cases.pass_proposal, number, proposal, note, name)
    if does == SIGN:
        return await page.call(cases.sign_proposal, number, proposal, note, name)
    if does == SEND_BACK:
        await page.call(cases.return_proposal, number, proposal, note, name)
    else:
        await page.call(cases.withdraw_proposal, number, proposal)
    return None


async def _ask_for_note(page: Page, number: str, posted: FormData, error: InvalidInput) -> Response:
    file = await read_file(page, number)
    fault = error.faults[0]
    if fault["pointer"] != "/note" or not _is_open(file, _read_id(posted)):
        return await _show_error(page, file, posted, 409, page.translate("signing-desk.too-late"))
    message = describe_error(fault, page.translate)
    if fault["rule"] == "required":
        message = page.translate("signing-desk.opinion-needed")
    return _render(page, file, 422, text_in(posted, "opinion"), {"opinion": message}) or _redirect_to_case(number)


def _is_open(file: CaseFile, proposal_id: str) -> bool:
    if "signing" not in file:
        return False
    proposal = file["signing"]["proposal"]
    return proposal is not None and proposal["id"] == proposal_id


def _is_withdrawn(file: CaseFile, proposal_id: str) -> bool:
    if "signing" not in file:
        return False
    for proposal in file["signing"]["earlier"]:
        if proposal["id"] == proposal_id:
            return proposal["outcome"] == "withdrawn"
    return False


async def _show_error(page: Page, file: CaseFile, posted: FormData, status: int, error: str) -> Response:
    """Show the proposal that is open now, or else the case. The opinion stays on the screen in both."""
    opinion = text_in(posted, "opinion")
    if response := _render(page, file, status, opinion, {"proposal": error}):
        return response
    as_internal_note = FormData({"text": opinion} if opinion else {})
    return await show_page(page, file["case"]["number"], status, error, "history", posted=as_internal_note, file=file)


def _render(
    page: Page, file: CaseFile, status: int = 200, opinion: str = "", errors: dict[str, str] | None = None
) -> Response | None:
    """Return `None` if no proposal is open."""
    proposal = proposal_panel.describe_open(file, page.translate)
    if proposal is None:
        return None
    decision = proposal.sent["decision"]
    return page.render(
        "casework/proposal.html",
        status,
        section="/work",
        case=file["case"],
        day_unit=file["item"].get("day_unit"),
        applicant_label=file.get("applicant_label"),
        applicant_field=just_decided.APPLICANT_FIELD,
        proposal=proposal,
        decision=decision and describe_decision(decision, page.translate),
        warnings=decision and describe_confirmed(decision["warnings"], file, page.translate),
        returns=proposal_panel.list_returns(file["signing"], page.translate),
        opinion=opinion,
        errors=errors or {},
    )


def _redirect_after(page: Page, number: str, does: str, posted: FormData) -> Response:
    """An officer gets the draft back. Reviewers and signers get the list of what else waits for them."""
    if does == WITHDRAW:
        return RedirectResponse(f"/cases/{number}?did={does}&before={number}", 303)
    response = RedirectResponse(worklist.url_of({"shown": "to-confirm", "did": does, "before": number}), 303)
    just_decided.remember_applicant(page, response, number, posted)
    return response


def _redirect_to_case(number: str) -> Response:
    return RedirectResponse(f"/cases/{number}", 303)
