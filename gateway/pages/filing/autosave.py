"""Autosave: saves answers while somebody is typing. The script of a page with questions sends each change."""

from __future__ import annotations

import hashlib
from typing import Any

from starlette.datastructures import FormData
from starlette.responses import JSONResponse, Response

from chassis.domain.responses.drafts import SavedDraft
from gateway.http.lazy_routes import Router
from gateway.pages.filing.offline_copy import make_offline_copy
from gateway.pages.forms import for_whom
from gateway.pages.forms.chosen_situation import chosen_in
from gateway.pages.forms.field_names import CHANGED, html_name, question_name
from gateway.pages.forms.fields import as_posted
from gateway.pages.forms.repeating_groups import changes_in, row_of
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.usecases.prefill import begin_prefilled
from gateway.web import edit_conflicts
from gateway.web.form_recovery import OPENER
from gateway.web.page import FormReplaced, Page, ThisPage, text_in
from onehall.contracts.errors import NotFound, TooManyDrafts

router = Router(prefix="/drafts")

MAX_FIELDS = 200
_NONE = object()
BEFORE_DRAFT = "begun_offline"
"""The name of a field that a script sends if there was no draft when somebody began to type. This happens without a
network, and on the first page of an application."""


SAVE = "_save"
"""The name of the field with which a script names a save: an id of the page, a dot, and a number that rises."""
MAX_SAVE_ID_LENGTH = 80


@router.post("/{draft:code}")
async def save_changes(page: ThisPage, draft: str) -> Response:
    """Save the answers that were just changed. The page's script sends them and names them in the field `changed`."""
    if page.visitor is None:
        return _refuse_script(page, "unsent.signed-out", 401)
    posted = await page.form()
    item = await item_of(page, draft, posted)
    changes = changes_in(posted, item, [question_name(str(name)) for name in posted.getlist(CHANGED)[:MAX_FIELDS]])
    try:
        saved = await _save(page, draft, item["code"], changes, posted)
    except FormReplaced as replaced:
        # with the new revision, the old page could save under the new words without a conflict
        link = {"address": replaced.args[0], "name": page.translate("draft.renew")}
        return JSONResponse({"said": page.translate("draft.renewed-elsewhere"), "page": link}, 409)
    except TooManyDrafts:
        return _refuse_script(page, "draft.too-many", 409)
    except NotFound:
        return _refuse_script(page, "draft.gone-detail", 404)
    form = FilledForm.filled(item, saved["form"], page.translate)
    if {key for key in changes if row_of(key)} - {field.name for part in form.sections for field in part.fields}:
        return JSONResponse({"said": page.translate("rows.gone"), "page": None}, 409)
    payload = _autosave_payload(page, form, saved, changes) | await _hindrances(page, draft, item, changes)
    if offline_copy := make_offline_copy(page, item, saved):
        payload["copy"] = offline_copy
    return JSONResponse(payload)


async def _hindrances(page: Page, draft: str, item: dict[str, Any], changes: dict[str, Any]) -> dict[str, str]:
    """Return the HTML of a hint if the date that was just typed means that the person applies too early or too late. So
    they learn it at once, and not after they have filled in the rest."""
    field = next((each["field"] for each in item.get("conditions", ()) if each.get("field") in changes), None)
    if field is None:
        return {}
    found = (await page.call(cases.get_draft, draft)).get("hindrances", ())
    shown = page.render("filing/eligibility.html", start={"hindrances": found})
    return {"hindrances": bytes(shown.body).decode(), "hindered_by": html_name(field)}


async def _save(page: Page, draft: str, item: str, changes: dict[str, Any], posted: FormData) -> SavedDraft:
    if revision_in(posted) == 0 and BEFORE_DRAFT in posted:
        # begin with the typed answers, and add what is known. Typed answers take precedence
        answers = await chosen_in(page, item, posted) | changes
        typed = {name: value for name, value in answers.items() if value is not None}
        options = save_in(posted) | await earlier_version_in(page, item, posted)
        return await begin_prefilled(page.rpc, page.actor, draft, item, typed, **options)
    return await save_draft(page, draft, item, changes, posted)


async def save_draft(
    page: Page, draft: str, item: str, changes: dict[str, Any], posted: FormData, base: int | None = None
) -> SavedDraft:
    """Save answers of a posted form in a draft, and return the response of `cases`. `base` is the revision that the
    form showed, if the form itself cannot name it.

    Raise `FormReplaced` if the draft has other questions now. The answers to those that are the same are saved."""
    known = revision_in(posted) if base is None else base
    saved = await page.call(cases.save_draft, draft, item, changes, known, **save_in(posted))
    answered = edit_conflicts.revision_in(posted, "item_version") or 0
    if 0 < answered < saved["item_version"]:
        before = await page.items.get(item, answered)
        now = await page.items.get(item, saved["item_version"])
        if before.get("form") != now.get("form"):
            raise FormReplaced(f"{page.channel.base}/drafts/{draft}?renewed=1")
    return saved


def save_in(posted: FormData) -> dict[str, Any]:
    """Return the id of this save as an argument for `cases`. With the id, a save does not conflict with earlier saves
    from the same page.

    The page's script sends the id. Without a script, the id is a hash of the encrypted field that says who has opened
    the page, because this field is different on every page.
    """
    named = text_in(posted, SAVE)[:MAX_SAVE_ID_LENGTH]
    opener = str(posted.get(OPENER, ""))
    if not named and opener:
        named = hashlib.sha256(opener.encode()).hexdigest()[:32]
    return {"save": named} if named else {}


def _refuse_script(page: Page, key: str, status: int) -> Response:
    """Respond to a script whose changes could not be saved. It gets a text for the visitor, and a link to the page of
    cases, which has more about it. People who must first sign in get no link."""
    link = (
        None
        if status == 401
        else {"address": f"{page.channel.base}/cases", "name": page.translate("draft.to-the-cases")}
    )
    return JSONResponse({"said": page.translate(key), "page": link}, status)


async def item_of(page: Page, draft: str, posted: FormData) -> dict[str, Any]:
    """Return the service item in the version whose form was filled in. If the posted form does not name a version, use
    that of the draft."""
    return for_whom.add_as_posted(page, await _find_version(page, draft, posted), posted)


async def _find_version(page: Page, draft: str, posted: FormData) -> dict[str, Any]:
    if "item" not in posted:
        described: dict[str, Any] = (await page.call(cases.get_draft, draft))["item"]
        return described
    item = await page.items.get(text_in(posted, "item")[:64])
    if str(item.get("version", "")) == text_in(posted, "item_version"):
        return item
    try:
        older: dict[str, Any] = (await page.call(cases.get_draft, draft))["item"]
    except NotFound:
        earlier = await earlier_version_in(page, item["code"], posted)
        return await page.items.get(item["code"], earlier.get("item_version"))
    return older


async def earlier_version_in(page: Page, code: str, posted: FormData) -> dict[str, int]:
    """Return the version of a posted form as an argument for `cases`, if other questions were published since. A draft
    begins in the version whose words were answered."""
    version = edit_conflicts.revision_in(posted, "item_version") or 0
    if not version:
        return {}
    published = await page.items.get(code)
    if version >= published["version"]:
        return {}
    answered = await page.items.get(code, version)
    return {"item_version": version} if answered["online"] and answered["form"] != published.get("form") else {}


def revision_in(posted: FormData) -> int:
    return edit_conflicts.revision_in(posted, "base") or 0


def _autosave_payload(page: Page, form: FilledForm, saved: SavedDraft, changes: dict[str, Any]) -> dict[str, Any]:
    fields = {field.name: field for section in form.sections for field in section.fields}
    conflicts = [
        {
            "field": html_name(each["field"]),
            "value": as_posted(each["stands"]),
            "said": page.translate(
                "draft.conflict",
                label=fields[each["field"]].label,
                value=fields[each["field"]].shown(each["stands"]) or page.translate("draft.nothing"),
                channel=page.translate.word("channel", each["channel"]),
            ),
        }
        for each in saved["conflicts"]
        if each["field"] in fields
    ]
    # also tell the script if what it has sent was not saved, since somebody else has typed a newer answer
    changed = {
        html_name(name): as_posted(value)
        for name, value in saved["changed"].items()
        if changes.get(name, _NONE) != value
    }
    zone = page.state.zone
    message = page.translate("draft.saved-at", at=page.translate.moment(saved["updated_at"], zone=zone))
    return {"revision": saved["revision"], "said": message, "conflicts": conflicts, "changed": changed}
