"""The offers of a person or a company, in every channel. The page that shows an offer also files it."""

from __future__ import annotations

import uuid
from typing import Any

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.responses.offer_page import OfferForm, OfferPage
from gateway.auth.channels import KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.filing.decision import FINGERPRINT, TO_OFFICER, changed_offer_url, deciding, with_account_warnings
from gateway.pages.filing.draft_context import draft_url
from gateway.pages.filing.questions import autocomplete_for
from gateway.pages.filing.review import filed_url, where_to_go
from gateway.pages.forms import for_whom
from gateway.pages.forms.fields import as_posted
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.usecases.prefill import source_of
from gateway.web import edit_conflicts
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import (
    IdempotencyKeyReused,
    InvalidInput,
    ItemVersionOutdated,
    NotFiledHere,
    NotFound,
    TooManyDrafts,
)

router = Router(prefix="/offers")


@router.get("")
async def show_own_offers(page: ThisPage, item: str = "", changed: str = "") -> Response:
    found = await _load(page, item[:200])
    if not changed:
        return _render(page, found)
    is_offered = any(offer["item"] == item for offer in found["offers"])
    return _render(page, found, fault=page.translate("list-offer.changed" if is_offered else "list-offer.gone"))


@router.post("")
async def open_offer(page: ThisPage) -> Response:
    """Lead to the pages of an application, for an offer that needs more than answers."""
    item = text_in(await page.form(), "item")[:200]
    try:
        begun = await page.call(cases.begin_for_offer, item, await account_of(page.rpc, page.actor))
    except NotFound:
        return _render(page, await _load(page, item), 409, page.translate("list-offer.gone"))
    except TooManyDrafts:
        return _render(page, await _load(page, item), 409, page.translate("draft.too-many"))
    url = draft_url(page, begun["draft"])
    if page.channel is VISIT_CHANNEL:
        url += "/form"
    elif begun["is_complete"]:
        url += "/check"
    return RedirectResponse(url, 303)


@router.post("/confirm")
@router.post(f"/confirm{TO_OFFICER}")
async def confirm_offer(page: ThisPage) -> Response:
    """File the answers that are on the page, whatever a draft says by now."""
    posted = await page.form()
    account = await account_of(page.rpc, page.actor)
    version = edit_conflicts.revision_in(posted, "item_version")
    item = await page.items.get(text_in(posted, "item")[:64], version)
    if not text_in(posted, FINGERPRINT):
        return RedirectResponse(changed_offer_url(page, item["code"]), 303)
    if for_whom_fields.ACCOUNT in posted:
        item = for_whom.add_to_item(page, item, {"choices": [], "has_account": True})
    form = FilledForm.posted(item, posted, page.translate)
    if more := form.newly_asked(posted):
        return await _show_again(page, posted, more)
    form = form.with_unseen_warnings(posted)
    if form.has_faults or "_look" in posted:
        return await _show_again(page, posted, form)
    key = text_in(posted, "idempotency_key")[:64] or str(uuid.uuid4())
    try:
        with deciding(page, posted) as options:
            options["item_version"] = version
            if beside_form := for_whom_fields.to_request(form.content):
                options["for_whom"] = beside_form
            answers = for_whom_fields.without_fields(form.content)
            case = await page.call(
                cases.submit_application, item["code"], answers, key, options=options, account=account
            )
    except InvalidInput as error:
        return await _show_again(page, posted, form.with_errors(error.faults))
    except NotFiledHere as error:
        return await _show_again(page, posted, form, where_to_go(page, error))
    except IdempotencyKeyReused, ItemVersionOutdated:
        return RedirectResponse(changed_offer_url(page, item["code"]), 303)
    if page.channel is VISIT_CHANNEL:
        return RedirectResponse(f"{page.channel.base}/cases/{case['number']}/receipt", 303)
    return RedirectResponse(filed_url(page, case["number"]), 303)


@router.get("/confirm")
@router.get(f"/confirm{TO_OFFICER}")
async def return_to_offers(page: ThisPage) -> Response:
    """Browsers come here if somebody reads the response to a POST in another language."""
    return RedirectResponse(f"{page.channel.base}/offers", 303)


async def _load(page: Page, item: str) -> OfferPage:
    account = await account_of(page.rpc, page.actor)
    return await page.call(cases.get_offer_page, account, item)


async def _show_again(page: Page, posted: FormData, typed: FilledForm, fault: str = "") -> Response:
    """The page must not come back with another offer under the typed answers, where nobody would look at it again."""
    item = text_in(posted, "item")[:64]
    found = await _load(page, item)
    if found["form"] is None or found["form"]["fingerprint"] != text_in(posted, FINGERPRINT):
        return RedirectResponse(changed_offer_url(page, item), 303)
    return _render(page, found, 422 if fault or typed.has_faults else 200, fault, typed)


def _render(
    page: Page, found: OfferPage, status: int = 200, fault: str = "", typed: FilledForm | None = None
) -> Response:
    values: dict[str, Any] = {"found": found, "fault": fault, "form": None}
    if offered := found["form"]:
        form = _fill(page, offered, typed)
        is_complete = not offered.get("for_whom") and all(
            field.has_answer
            for section in form.sections
            for field in section.fields
            if field.is_asked and field.is_required
        )
        # a kiosk has its keys on the pages of single questions
        if page.channel is not KIOSK_CHANNEL or is_complete:
            values |= {"form": form, "key": offered["draft"] or str(uuid.uuid4()), "as_posted": as_posted}
            values["settled"] = _list_settled(form, offered)
            values["beside_form"] = for_whom_fields.FIELDS
    return page.render("offers/own.html", status, **values)


def _list_settled(form: FilledForm, offered: OfferForm) -> list[str]:
    """Return the answers that need no second look, because they are the account's."""
    return [
        field.name
        for field in form.answered
        if field.source and offered["sources"][field.name] == "account" and not (field.fault or field.doubt)
    ]


def _fill(page: Page, offered: OfferForm, typed: FilledForm | None) -> FilledForm:
    item = for_whom.add_to_item(page, offered["item"], offered.get("for_whom"))
    form = typed or FilledForm.filled(item, offered["answers"], page.translate)
    unchanged = {name for name, value in offered["answers"].items() if form.content.get(name) == value}
    sources = {name: source_of(page, source) for name, source in offered["sources"].items() if name in unchanged}
    form = with_account_warnings(page, form, unchanged.intersection(offered["foreign_accounts"]))
    return form.with_sources(sources).for_browser(autocomplete_for(page))
