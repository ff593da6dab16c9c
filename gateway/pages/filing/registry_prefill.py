"""Prefills a draft from registers. The applicant consents, waits a moment, checks the answers, and copies them to the
form."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import Annotated, Any, Final
from urllib.parse import urlencode

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.drafts import DraftFile
from chassis.domain.responses.evidence import DraftEvidence
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.pages.documents import evidence_comparison
from gateway.pages.documents.evidence import CONSENT, contents_of, names_of, source_of, titles_of
from gateway.pages.forms.field_names import posted_answers
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import id_number_of
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput

router = Router(prefix="/drafts")

POLL_SECONDS: Final = 2
"""After how many seconds the page reloads itself while it waits for a register's response."""
MAX_POLLS: Final = 15
"""How often the page reloads itself while it waits for a register. After that, it tells the applicant to continue
without waiting."""

OWN: Final = "_own"
"""The name of the checkboxes for using the applicant's own ID number. No field of an item's form can have this name."""

MAX_TYPED: Final = 500

PollCount = Annotated[int, Query(ge=0, le=MAX_POLLS)]
"""The query parameter `looks`: how often the page has polled so far."""
Document = Annotated[str, Query(max_length=64)]


@router.get("/{draft:code}/registers")
async def show_registers(
    page: ThisPage, draft: str, document: Document = "", looks: PollCount = 0, late: bool = False
) -> Response:
    found = await page.call(cases.get_draft, draft)
    if any(offer["document"] == document for offer in found["documents"].get("offers", ())):
        # the list of a person's consents links here for every document of a draft
        return RedirectResponse(f"{page.channel.base}/drafts/{draft}/documents", 303)
    return _page(page, found, document, looks=looks, flash="late" if late else "")


@router.post("/{draft:code}/registers/{document:code}")
async def act_on_register(page: ThisPage, draft: str, document: str) -> Response:
    posted = await page.form()
    act = text_in(posted, "act")[:20]
    try:
        if act == CONSENT:
            return await _request_from_register(page, draft, document, posted)
        await page.call(cases.decide_for_draft, draft, document, act)
    except ActionNotAllowed:
        # while the page was open, the response has arrived, or the applicant has already decided about it
        return RedirectResponse(_url(page, draft, document, late=1), 303)
    url = f"{page.channel.base}/drafts/{draft}" if act == "use" else _url(page, draft, document)
    return RedirectResponse(url, 303)


@router.get("/{draft:code}/registers/{document:code}")
async def return_to_registers(page: ThisPage, draft: str, document: str) -> Response:
    return RedirectResponse(_url(page, draft, document), 303)


async def _request_from_register(page: Page, draft: str, document: str, posted: FormData) -> Response:
    """Send a request to a register, with the answers that were typed on the page. If the answers have errors, show the
    page again with each error at its field."""
    id_number = await id_number_of(page.rpc, page.actor)
    answers = posted_answers(posted)
    typed = {name: text_in(answers, name)[:MAX_TYPED] or None for name in answers}
    typed |= {str(name): id_number for name in posted.getlist(OWN)}
    try:
        await page.call(cases.consent_for_draft, draft, document, typed, id_number)
    except InvalidInput as error:
        found = await page.call(cases.get_draft, draft)
        return _page(page, found, document, typed=typed, errors=error.faults, status=422)
    return RedirectResponse(_url(page, draft, document), 303)


def _page(
    page: Page,
    found: DraftFile,
    document: str,
    *,
    looks: int = 0,
    flash: str = "",
    typed: Mapping[str, str | None] = MappingProxyType({}),
    errors: Sequence[Fault] = (),
    status: int = 200,
) -> Response:
    """Respond with the page for one document that a register can supply. The page links to the other documents, so that
    no question is there twice."""
    registers = found["registers"]
    first = next((each for each in registers if each["status"] != "used"), registers[0] if registers else None)
    shown = next((each for each in registers if each["document"] == document), first)
    draft = found["draft"]["id"]
    if shown is None:
        # no register can fill in this form, or none can any more
        return RedirectResponse(f"{page.channel.base}/drafts/{draft}", 303)
    is_waiting = shown["status"] == "asked" and looks < MAX_POLLS
    again = _url(page, draft, shown["document"], looks=looks + 1)
    return page.render(
        "filing/registries.html",
        status=status,
        headers={"Refresh": f"{POLL_SECONDS}; url={again}"} if is_waiting else None,
        item=found["item"],
        draft=found["draft"],
        register=_described(found, shown, page, typed, errors),
        others=[
            {"name": page.translate.pick(each["name"]), "status": each["status"], "code": each["document"]}
            for each in registers
            if each is not shown
        ],
        is_waiting=is_waiting,
        flash=flash,
    )


def _described(
    found: DraftFile,
    register: DraftEvidence,
    page: Page,
    typed: Mapping[str, str | None],
    errors: Sequence[Fault],
) -> dict[str, Any]:
    item, translate = found["item"], page.translate
    answers = found["draft"]["form"] | {name: value for name, value in typed.items() if name in register["asked"]}
    form = FilledForm.filled(item, answers, translate).with_errors(list(errors))
    fields = [each for section in form.sections for each in section.fields if each.name in register["asked"]]
    return {
        "code": register["document"],
        "name": translate.pick(register["name"]),
        "source": source_of(register, translate),
        "status": register["status"],
        "is_changed": register["is_changed"],
        "may": register["may"],
        "fields": fields,
        "own": register["own"],
        "given": titles_of(register["keys"], item, translate),
        "items": names_of(register["items"], translate) if len(register["items"]) > 1 else "",
        "filled": [
            each.label for section in form.sections for each in section.fields if each.name in register["filled"]
        ],
        "says": contents_of(register, item, translate, masked=True),
        "differing": _differing(register, item, translate),
        "reason": register["reason"],
        "is_lost": register["is_lost"],
        "faults": [
            (f"#{each.html_name}", translate("form.fault", label=each.label, fault=each.fault))
            for each in fields
            if each.fault
        ]
        + [("", error) for error in form.other_faults],
    }


def _differing(register: DraftEvidence, item: Mapping[str, Any], translate: Catalogue) -> list[dict[str, Any]]:
    """Return those of the register's answers that differ from what the applicant has typed. If the applicant uses the
    register's answers, these replace the typed ones."""
    check = evidence_comparison.described(register, item, translate, masked=True)
    return [each for each in check["fields"] if each["outcome"] == "differs"] if check else []


def _url(page: Page, draft: str, document: str, **more: Any) -> str:
    """Return the URL of the page for one document. It only contains codes, and never personal data."""
    return f"{page.channel.base}/drafts/{draft}/registers?{urlencode({'document': document} | more)}"
