"""Shows a signer the complete documents of several approvals, and signs those that they tick."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from typing import Final
from urllib.parse import urlencode

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.proposals import MAX_SIGNED_AT_ONCE, ChosenProposal, ProposalToSign
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.pages.cases.proposal_panel import Step, list_steps
from gateway.pages.casework.proposed_decision import ShownDecision, describe_decision
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage
from onehall.contracts import typed

router = Router(prefix="/work")

_OUTCOMES: Final = ("void", "single", "gone", "signed")
"""What was not issued comes first, because twenty numbers fill a phone's screen."""


@dataclass(frozen=True, slots=True)
class Sheet:
    case: CaseView
    proposal_id: str
    decision: ShownDecision
    steps: list[Step]


@router.get("/signing")
async def show_proposals_to_sign(page: ThisPage) -> Response:
    return await _render(page)


@router.post("/signing")
async def sign_ticked(page: ThisPage) -> Response:
    chosen = _read_ticked(await page.form())
    if not chosen:
        return await _render(page, 422, page.translate("signing-desk.tick-one"))
    outcomes = await page.call(cases.sign_proposals, chosen, page.signed_in.name)
    numbers: dict[str, list[str]] = defaultdict(list)
    for outcome in outcomes["items"]:
        numbers[outcome["outcome"]].append(outcome["number"])
    return RedirectResponse(f"/work/signing?{urlencode(numbers, doseq=True)}", 303)


def _read_ticked(posted: FormData) -> list[ChosenProposal]:
    chosen = []
    for value in posted.getlist("proposal"):
        number, _, proposal_id = str(value).partition(" ")
        if typed.is_case_number(number) and proposal_id:
            chosen.append(ChosenProposal(number=number, id=proposal_id[:64]))
    return chosen[:MAX_SIGNED_AT_ONCE]


async def _render(page: Page, status: int = 200, error: str = "") -> Response:
    waiting = await page.call(cases.list_proposals_to_sign)
    sheets = []
    single = list(waiting["single"])
    for entry in waiting["items"]:
        if sheet := _describe_sheet(entry, page.translate):
            sheets.append(sheet)
        else:
            single.append(entry)
    return page.render(
        "casework/sign_several.html",
        status,
        section="/work",
        sheets=sheets,
        single=single,
        has_more=waiting["has_more"],
        outcomes=_read_outcomes(page),
        error=error,
    )


def _describe_sheet(entry: ProposalToSign, translate: Catalogue) -> Sheet | None:
    """Nobody is offered a tick for a document that cannot be shown."""
    proposal = entry["proposal"]
    if proposal["decision"] is None:
        return None
    decision = describe_decision(proposal["decision"], translate)
    return Sheet(entry["case"], proposal["id"], decision, list_steps(proposal, translate))


def _read_outcomes(page: Page) -> dict[str, list[str]]:
    """Return the case numbers of the last press, by what became of them."""
    outcomes = {}
    for outcome in _OUTCOMES:
        numbers = [number for number in page.request.query_params.getlist(outcome) if typed.is_case_number(number)]
        if numbers:
            outcomes[outcome] = numbers[:MAX_SIGNED_AT_ONCE]
    return outcomes
