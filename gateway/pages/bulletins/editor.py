"""The bulletins of a department, for its officers: drafts, their preview, and the actions for each bulletin."""

from __future__ import annotations

import re
import uuid
from typing import Annotated, Any
from uuid import UUID

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway import city
from gateway.http.lazy_routes import Router
from gateway.i18n import LANGUAGES, choose_language
from gateway.pages.bulletins import form
from gateway.pages.bulletins.item_picker import ItemPicker, read_posted_names, read_saved_names, search_items
from gateway.pages.bulletins.public import KINDS, PAGE_SIZE
from gateway.pages.documents.attachments import size
from gateway.rpc.methods import notify
from gateway.usecases.bulletin_files import with_urls
from gateway.usecases.bulletin_regions import with_region_name, with_region_names
from gateway.web.confirm_page import Confirmation, fields_of, is_cancelled, is_confirmed, render_confirmation
from gateway.web.edit_conflicts import CHECKSUMS_FIELD, MergeResult, checksums_of, merge, revision_read, show_unsaved
from gateway.web.input_limits import MAX_TOTAL_UPLOAD_BYTES
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import problem_of
from onehall.contracts.errors import BulletinActionNotAllowed, BulletinChanged, InvalidInput, NotFound, ServiceError
from onehall.contracts.files import BULLETIN_TYPES, MAX_BYTES, PICTURES, accepted

router = Router(prefix="/department/bulletins")

HERE = "/department/bulletins"
_EDITED = re.compile(rf"{HERE}/([0-9a-f-]{{36}})/edit")
_OTHER_TYPES = tuple(kind.upper() for kind in BULLETIN_TYPES if kind not in PICTURES)
DESTRUCTIVE_ACTIONS = {
    "withdraw": ("sure.withdraw-bulletin", "sure.withdraw-bulletin-ends"),
    "discard": ("sure.discard-bulletin", "sure.discard-bulletin-ends"),
}
"""Actions after which the public can no longer read the text, or after which it no longer exists. Each has the keys of
its confirmation page."""
CHOSEN_KINDS = tuple(kind for kind in KINDS if kind != "change")


@router.get("")
async def show_list(page: ThisPage, cursor: Annotated[str | None, Query(max_length=200)] = None) -> Response:
    found = await page.call_as_oneself(notify.list_department_bulletins, cursor, PAGE_SIZE)
    return page.render("bulletins/department_bulletins.html", found=with_region_names(found))


@router.get("/new")
async def show_new(page: ThisPage) -> Response:
    # if a form is shown again with what was typed, it keeps the id of its draft
    begun = _EDITED.fullmatch(page.unsent.sent_to) if page.unsent else None
    # idempotency: the form contains the new bulletin's id, so that sending the form twice creates one bulletin
    return await _empty_page(page, begun[1] if begun else str(uuid.uuid4()))


async def _empty_page(page: Page, bulletin: str) -> Response:
    # this RPC also checks the permission: nobody should fill in a form that they may not send
    found = await page.call_as_oneself(notify.list_department_bulletins, None, 1)
    empty = form.empty()
    if hall := city.current().hall(page.signed_in.actor.hall):
        empty["region"] = hall.get("region") or ""
    return _form_page(
        page, bulletin, 0, MergeResult(empty), found["sites"], ItemPicker(), checksums=checksums_of(empty)
    )


@router.get("/{bulletin:uuid}")
async def show_draft(page: ThisPage, bulletin: UUID) -> Response:
    return await draft_page(page, bulletin)


@router.post("/{bulletin:uuid}")
async def act(page: ThisPage, bulletin: UUID) -> Response:
    posted = await page.form()
    action = text_in(posted, "action")
    # the public reads the reason for a withdrawal, so the reason for a return has a field of its own
    reason_field = "return_reason" if action == "return" else "reason"
    reason = text_in(posted, reason_field)
    if is_cancelled(posted):
        return await draft_page(page, bulletin, reason=reason)
    if action in DESTRUCTIVE_ACTIONS and not is_confirmed(posted):
        return await _confirm_destructive_action(page, bulletin, action, posted)
    try:
        await page.call_as_oneself(notify.act_on_bulletin, str(bulletin), action, revision_read(posted), reason)
    except InvalidInput as invalid:
        errors = form.errors_by_field(invalid.faults, {}, page.translate)
        return await draft_page(page, bulletin, errors, 422, **{reason_field: reason})
    except BulletinChanged:
        # the text has changed since the officer read it and decided
        error = page.translate("problem.bulletin-changed.detail")
        return await draft_page(page, bulletin, {"actions": error}, 412, **{reason_field: reason})
    suffix = {"discard": "", "correct": f"/{bulletin}/edit"}.get(action, f"/{bulletin}")
    return RedirectResponse(HERE + suffix, 303)


async def _confirm_destructive_action(page: Page, bulletin: UUID, action: str, posted: FormData) -> Response:
    reason = text_in(posted, "reason")
    if action == "withdraw" and not reason:
        return await draft_page(page, bulletin, {"reason": page.translate("refusal.reason-needed")})
    shown = await page.call_as_oneself(notify.get_department_bulletin, str(bulletin))
    title, ends = DESTRUCTIVE_ACTIONS[action]
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate(title, name=shown["texts"][choose_language(shown["texts"], page.translate)]["title"]),
            readers=page.translate("sure.withdraw-bulletin-told"),
            reason=reason,
            ends=[page.translate(ends)],
            button=page.translate(f"bulletins-staff.{action}"),
            keep=page.translate("sure.go-back"),
            action_url=f"{HERE}/{bulletin}",
            fields=fields_of(posted),
        ),
    )


@router.get("/{bulletin:uuid}/edit")
async def show_form(page: ThisPage, bulletin: UUID) -> Response:
    try:
        shown = await page.call_as_oneself(notify.get_department_bulletin, str(bulletin))
    except NotFound:
        if page.unsent is None:
            raise
        # the first attempt to save had an error, so there is no draft yet
        return await _empty_page(page, str(bulletin))
    if "save" not in shown["actions"]:
        return RedirectResponse(f"{HERE}/{bulletin}", 303)
    typed = form.typed_of(shown, page.state.zone)
    picker = ItemPicker(read_saved_names(page, shown))
    return _form_page(
        page,
        str(bulletin),
        shown["revision"],
        MergeResult(typed),
        shown["sites"],
        picker,
        checksums=checksums_of(typed),
    )


@router.post("/{bulletin:uuid}/edit")
async def save(page: ThisPage, bulletin: UUID) -> Response:
    posted = await page.form()
    typed, revision = form.typed_in(posted), revision_read(posted)
    # Enter in the search field presses the button that saves
    if "_search" in posted or text_in(posted, "find"):
        return await _show_again(page, bulletin, posted)
    fields = form.fields_of(typed, page.state.zone)
    try:
        await page.call_as_oneself(notify.save_bulletin, str(bulletin), revision, fields)
    except InvalidInput as invalid:
        return await _show_again(page, bulletin, posted, form.errors_by_field(invalid.faults, fields, page.translate))
    except BulletinChanged:
        return await _show_changed(page, bulletin, typed, posted)
    except (BulletinActionNotAllowed, NotFound) as error:
        # a colleague has submitted or deleted the draft
        return _show_unsaved(page, bulletin, typed, error)
    return RedirectResponse(f"{HERE}/{bulletin}", 303)


async def _show_again(page: Page, bulletin: UUID, posted: FormData, errors: dict[str, str] | None = None) -> Response:
    """Show the form as it was posted, with its `errors`, or else with the services that its search finds."""
    found = await page.call_as_oneself(notify.list_department_bulletins, None, 1)
    names = read_posted_names(posted.multi_items())
    picker = ItemPicker(names) if errors else await search_items(page, text_in(posted, "find"), names)
    merged = MergeResult(form.typed_in(posted))
    revision = revision_read(posted)
    checksums = text_in(posted, CHECKSUMS_FIELD)
    return _form_page(page, str(bulletin), revision, merged, found["sites"], picker, errors, checksums=checksums)


async def _show_changed(page: Page, bulletin: UUID, typed: dict[str, str], posted: FormData) -> Response:
    """Resolve an edit conflict: save a bulletin that others have changed since its form was opened. If they have
    changed texts, do not save it, but show what was typed beside what they have saved. If they have changed only files,
    save it."""
    shown = await page.call_as_oneself(notify.get_department_bulletin, str(bulletin))
    zone = page.state.zone
    now = form.typed_of(shown, zone)
    merged = merge(typed, now, posted)
    if merged.changed:
        if "kind" in merged.theirs:
            merged.theirs["kind"] = page.translate.word("bulletin-kind", now["kind"])
        saved_names = read_saved_names(page, shown)
        if "items" in merged.theirs:
            merged.theirs["items"] = page.translate("list.separator").join(saved_names.values())
        if "region" in merged.theirs:
            merged.theirs["region"] = _name_region(page, now["region"])
        picker = ItemPicker(read_posted_names(posted.multi_items()) | saved_names)
        return _form_page(
            page, str(bulletin), shown["revision"], merged, shown["sites"], picker, checksums=checksums_of(now)
        )
    fields = form.fields_of(typed, zone)
    await page.call_as_oneself(notify.save_bulletin, str(bulletin), shown["revision"], fields)
    return RedirectResponse(f"{HERE}/{bulletin}", 303)


def _show_unsaved(page: Page, bulletin: UUID, typed: dict[str, str], error: ServiceError) -> Response:
    names = [f"{part}-{language}" for language in LANGUAGES for part in ("title", "text")]
    texts = [(form.label_of(name, page.translate), typed[name]) for name in names]
    exists = isinstance(error, BulletinActionNotAllowed)
    why = page.translate("meanwhile.draft-gone")
    return show_unsaved(page, problem_of(error).status, why, texts, f"{HERE}/{bulletin}" if exists else HERE)


@router.post("/{bulletin:uuid}/posts/{post:uuid}")
async def act_on_post(page: ThisPage, bulletin: UUID, post: UUID) -> Response:
    action = text_in(await page.form(), "action")
    await page.call_as_oneself(notify.act_on_bulletin_post, str(bulletin), str(post), action)
    return RedirectResponse(f"{HERE}/{bulletin}#posts", 303)


async def draft_page(
    page: Page, bulletin: UUID, errors: dict[str, str] | None = None, status: int = 422, **typed: str
) -> Response:
    """Respond with the page of a bulletin for its department. `errors` has messages by the ids of their fields, and
    `typed` what was typed into the fields."""
    shown = await page.call_as_oneself(notify.get_department_bulletin, str(bulletin))
    values: dict[str, Any] = {
        "bulletin": with_urls(with_region_name(shown), HERE),
        "language": choose_language(shown["texts"], page.translate),
        "post_to": [page.translate.word("bulletin-site", site) for site in shown["post_to"]],
        "typed": {"reason": "", "return_reason": "", "description": ""} | typed,
        "accept": accepted(BULLETIN_TYPES),
        "types": ", ".join((page.translate("document.any-picture"), *_OTHER_TYPES)),
        "max_megabytes": MAX_BYTES // 2**20,
        "max_total_bytes": MAX_TOTAL_UPLOAD_BYTES,
    }
    return page.render(
        "bulletins/department_bulletin.html", status if errors else 200, faults=errors or {}, size=size, **values
    )


def _form_page(
    page: Page,
    bulletin: str,
    revision: int,
    merged: MergeResult,
    sites: list[str],
    picker: ItemPicker,
    errors: dict[str, str] | None = None,
    *,
    checksums: str,
) -> Response:
    """Respond with the form of a bulletin. `sites` are other sites where the bulletin can be posted. `checksums` are
    those of its fields as they are saved in this `revision`."""
    values: dict[str, Any] = {"bulletin": bulletin, "revision": revision, "typed": merged.typed, "faults": errors or {}}
    status = 412 if merged.changed else 422 if errors else 200
    labels = {name: form.label_of(name, page.translate) for name in merged.changed}
    values |= {"changed": merged if labels else None, "labels": labels, "marks": checksums}
    chosen = form.split_codes(merged.typed["items"])
    items = picker.list_choices(chosen)
    if page.unsent:
        # the page is filled in again after it was rendered, so it needs a box for each service that was ticked
        items = read_posted_names(page.unsent.typed) | items
    regions = [region["code"] for region in city.current().open_regions]
    if merged.typed["region"]:
        regions.append(merged.typed["region"])
    values |= {"picker": picker, "items": items, "chosen": chosen}
    values["regions"] = {code: _name_region(page, code) for code in regions}
    # officers at a hall write only for its region
    values["needs_region"] = page.signed_in.actor.hall is not None
    return page.render("bulletins/bulletin_form.html", status, kinds=CHOSEN_KINDS, sites=sites, **values)


def _name_region(page: Page, code: str) -> str:
    return page.translate.pick(city.current().region_name(code) or code)
