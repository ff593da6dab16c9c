"""The page on which an applicant says what is wrong in a fetched document or record, in every channel."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from starlette.responses import Response

from chassis.domain.responses.evidence import Disputable
from chassis.domain.responses.objections import MAX_NOTE
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.pages.documents.evidence import format_value
from gateway.questions.record_text import describe_record
from gateway.rpc.methods import cases
from gateway.usecases.objections import Objector
from gateway.web.masking import is_identifier, mask
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput

router = Router()

_DRAFT_PAGES: Final = ("documents", "check", "form", "registers")
"""The pages of a draft that show fetched documents. The query's `from` names one, so it leads nowhere else."""
_MAX_FIELDS: Final = 100


@dataclass(frozen=True, slots=True)
class _Target:
    owner: Mapping[str, str]
    document: str
    back: str


@router.get("/drafts/{draft:code}/evidence/{document:code}/objection")
async def show_in_draft(page: ThisPage, draft: str, document: str) -> Response:
    return await _show(page, _find_in_draft(page, draft, document))


@router.post("/drafts/{draft:code}/evidence/{document:code}/objection")
async def object_in_draft(page: ThisPage, draft: str, document: str) -> Response:
    return await _send(page, _find_in_draft(page, draft, document))


@router.get("/cases/{number:code}/evidence/{document:code}/objection")
async def show_in_case(page: ThisPage, number: str, document: str) -> Response:
    return await _show(page, _find_in_case(page, number, document))


@router.post("/cases/{number:code}/evidence/{document:code}/objection")
async def object_in_case(page: ThisPage, number: str, document: str) -> Response:
    return await _send(page, _find_in_case(page, number, document))


def _find_in_draft(page: Page, draft: str, document: str) -> _Target:
    back = f"{page.channel.base}/drafts/{draft}"
    origin = page.request.query_params.get("from")
    if origin in _DRAFT_PAGES:
        back += f"/{origin}"
    if origin == "registers":
        back += f"?document={document}"
    return _Target({"draft": draft}, document, back)


def _find_in_case(page: Page, number: str, document: str) -> _Target:
    return _Target({"number": number}, document, f"{page.channel.base}/cases/{number}#evidence-{document}")


async def _show(
    page: Page, target: _Target, ticked: Sequence[str] = (), note: str = "", errors: Mapping[str, str] | None = None
) -> Response:
    disputable = await page.call(cases.get_disputable, target.owner, target.document)
    objector = Objector(page.rpc, page.items, page.actor, page.translate)
    earlier = disputable["evidence"].get("objection")
    if earlier and not errors:
        ticked = [field["name"] for field in earlier["fields"]]
        note = earlier["note"]
    recipient = await objector.find_recipient(disputable) if objector.can_write else None
    return page.render(
        "documents/objection.html",
        422 if errors else 200,
        target=target,
        disputable=disputable,
        source=objector.describe_source(disputable),
        values=_format_values(disputable, page.translate),
        recipient=recipient,
        is_for_company=page.actor.is_company,
        heading=await objector.write_heading(disputable) if recipient else "",
        ticked=ticked,
        note=note,
        max_note=MAX_NOTE,
        faults=errors or {},
        action=f"{page.request.url.path}?{page.request.url.query}".rstrip("?"),
    )


async def _send(page: Page, target: _Target) -> Response:
    """The receipt is the response to the post, because a clerk may not open the message later."""
    posted = await page.form()
    ticked = [str(name) for name in posted.getlist("fields")][:_MAX_FIELDS]
    note = text_in(posted, "note")
    objector = Objector(page.rpc, page.items, page.actor, page.translate)
    try:
        objected = await objector.send(target.owner, target.document, ticked, note)
    except InvalidInput as error:
        fault = error.faults[0]
        if fault["pointer"] == "/note":
            return await _show(page, target, ticked, note, {"note": describe_error(fault, page.translate)})
        return await _show(page, target, ticked, note, {"fields": page.translate("objection.empty")})
    return page.render(
        "documents/objection_sent.html", is_for_company=page.actor.is_company, target=target, objected=objected
    )


def _format_values(disputable: Disputable, translate: Catalogue) -> dict[str, str]:
    evidence = disputable["evidence"]
    if "record" in evidence:
        return {name: field.text for name, field in describe_record(evidence["record"], translate).fields.items()}
    values = {}
    for name, value in evidence["fields"].items():
        text = format_value(name, value, evidence["labels"], translate)
        values[name] = mask(text) if name.endswith("id_number") or is_identifier(name, {}) else text
    return values
