"""`/operator/city/<kind>`: operators list, add, change, close, reopen and delete single entries of the directory."""

from __future__ import annotations

from contextlib import suppress
from typing import Any, Final, cast
from urllib.parse import quote, urlencode

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain import directory_errors
from gateway import city
from gateway.http.lazy_routes import Router
from gateway.pages.city.entry_directory import EditedDirectory
from gateway.pages.city.entry_fields import FIELDS, Entry, entry_of, shipped_of, texts_of
from gateway.rpc.methods import cases, identity
from gateway.web.confirm_page import Confirmation, fields_of, is_cancelled, is_confirmed, render_confirmation
from gateway.web.edit_conflicts import MergeResult, checksums_of, merge, revision_in, show_unsaved
from gateway.web.impact_report import describe_bookings, describe_impact
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.search_params import SearchText, matches
from onehall.contracts.city import KINDS, Directory, DirectoryChange, EntryError, InUse, Kind, empty_directory
from onehall.contracts.errors import NotFound, TextChanged

router = Router(prefix="/operator/city")

NEW: Final = "_new"
"""Stands for the code in the URL of a new entry. No code begins with an underscore."""
MAX_ROWS: Final = 500
DONE: Final = ("saved", "closed", "reopened", "deleted", "restored")
PREVIEWED: Final = {
    "close": ("entries.ask-closing", "closed"),
    "reopen": ("entries.ask-reopen", "reopened"),
    "move": ("entries.ask-move", "saved"),
}
"""The changes that can hand work over. Each has the key of its question, and its word in `DONE`."""


class Editor:
    """One request of an operator about the entries of one kind."""

    def __init__(self, page: Page, kind: Kind, directory: EditedDirectory) -> None:
        self.page, self.kind, self.directory = page, kind, directory
        self.entries = directory.entries[kind]
        self.url = f"{router.prefix}/{kind}"

    @classmethod
    async def load(cls, page: Page, kind: str) -> Editor:
        known = next((each for each in KINDS if each == kind), None)
        if known is None:
            raise NotFound("page", kind)
        return cls(page, known, EditedDirectory(await page.call_as_oneself(cases.get_city_source), page.translate))

    def find(self, code: str) -> Entry:
        if code != NEW and code not in self.entries:
            raise NotFound("entry", code)
        return self.entries.get(code, {})

    def url_of(self, code: str) -> str:
        return f"{self.url}/{quote(code, safe='')}"

    def render(self, template: str, status: int = 200, **values: Any) -> Response:
        from_file = directory_errors.message_of("places-file", None, self.page.translate.language)
        return self.page.render(
            template, status, editor=self, from_file=from_file if self.directory.is_read_only else "", **values
        )

    def render_form(
        self,
        entry: Entry,
        form: MergeResult | None = None,
        faults: dict[str, str] | None = None,
        understood: str = "",
        chosen: dict[str, str] | None = None,
    ) -> Response:
        saved = texts_of(self.kind, entry, self.page.translate.language)
        return self.render(
            "city/entry.html",
            412 if form and form.theirs else 422 if faults else 200,
            entry=entry,
            is_shipped=bool(shipped_of(self.kind, entry)),
            is_translated=any(
                len(entry.get(each.name, ())) > 1 for each in FIELDS[self.kind] if each.control == "text"
            ),
            fields=FIELDS[self.kind],
            form=form or MergeResult(saved),
            faults=faults or {},
            checksums=checksums_of(saved),
            understood=understood,
            chosen=chosen or {},
        )

    async def change(
        self, put: Entry | None = None, delete: str = "", dry_run: bool = False, revision: int | None = None
    ) -> dict[str, str]:
        """Save or delete an entry, and return the messages of the errors by their fields."""
        change = DirectoryChange(
            put=cast("Directory", {**empty_directory(), self.kind: [put] if put else []}),
            delete={self.kind: [delete]} if delete else {},
        )
        # what staff and clients use matters only for a deletion, and for the first save
        in_use = InUse(departments=[], halls=[])
        if delete or not (city.current().city["is_declared"] and city.current().city["source"] == "database"):
            in_use = await self.page.call_as_oneself(identity.get_in_use)
        if revision is None:
            revision = self.directory.revision
        result = await self.page.call_as_oneself(cases.change_directory, change, revision, in_use, dry_run)
        return {error["field"]: self._message_of(error) for error in result["errors"]}

    async def ask_about_bookings(self, hall: Entry, posted: FormData) -> Response | None:
        """Return the page that shows the bookings which saving this hall affects, unless there is nothing to ask."""
        if is_confirmed(posted) or not self.entries.get(hall["code"], {}).get("lines"):
            return None
        page = self.page
        change = DirectoryChange(put=cast("Directory", {**empty_directory(), "halls": [hall]}), delete={})
        nobody = InUse(departments=[], halls=[])
        result = await page.call_as_oneself(cases.change_directory, change, self.directory.revision, nobody, True)
        affected = describe_bookings(result, page.translate)
        if not affected:
            return None
        question = Confirmation(
            title=page.translate("booking.change-ask"),
            ends=[f"{about} — {text}" for about, text in affected],
            button=page.translate("booking.change-save"),
            keep=page.translate("booking.change-back"),
            action_url=page.request.url.path,
            fields=fields_of(posted),
        )
        return render_confirmation(page, question)

    async def change_after_preview(
        self, entry: Entry, action: str, change: DirectoryChange, posted: FormData
    ) -> Response:
        """Close or reopen an entry, or move a service to it. If something depends on that, show it first, and ask."""
        page = self.page
        in_use = await page.call_as_oneself(identity.get_in_use)
        # the offer to close what cannot be deleted posts no revision, and has shown no preview
        is_sure = is_confirmed(posted) and "revision" in posted
        arguments = (change, self.directory.revision, in_use)
        result = await page.call_as_oneself(cases.change_directory, *arguments, not is_sure)
        impact = describe_impact(result, page.translate, self.directory.source)
        if not (result["errors"] or impact or is_sure):
            result = await page.call_as_oneself(cases.change_directory, *arguments, False)
        chosen = {name: text_in(posted, name) for name in ("successor", "item") if name in posted}
        if result["errors"]:
            field = "item" if action == "move" else ""
            faults = {field or error["field"]: self._message_of(error) for error in result["errors"]}
            return self.render_form(entry, faults=faults, chosen=chosen)
        title, done = PREVIEWED[action]
        if is_sure or not impact:
            return await self.done(done, entry["code"])
        name = self.directory.name_of(self.kind, entry["code"])
        question = Confirmation(
            title=page.translate(title, name=name),
            ends=[f"{about} — {text}" for about, text in impact],
            button=page.translate(f"entries.{action}"),
            keep=page.translate("entries.keep"),
            action_url=f"{self.url_of(entry['code'])}/{action}",
            page=self.url_of(entry["code"]),
            fields=[*chosen.items(), ("revision", str(self.directory.revision))],
        )
        return render_confirmation(page, question)

    def _message_of(self, error: EntryError) -> str:
        values = {
            name: self.directory.name_of(self.kind, value) if name == "other" else value
            for name, value in error["values"].items()
        }
        return directory_errors.message_of(error["rule"], values, self.page.translate.language)

    async def done(self, what: str, code: str) -> Response:
        await city.refresh(self.page.rpc)
        return RedirectResponse(f"{self.url}?{urlencode({'done': what, 'entry': code})}", 303)


@router.get("/{kind}")
async def list_entries(
    page: ThisPage, kind: str, q: SearchText = "", done: SearchText = "", entry: SearchText = ""
) -> Response:
    editor = await Editor.load(page, kind)
    directory = editor.directory
    rows = [
        (each, directory.name_of(editor.kind, code), directory.details_of(editor.kind, each))
        for code, each in editor.entries.items()
    ]
    found = [row for row in rows if matches(q, row[0]["code"], row[1], *row[2])]
    return editor.render(
        "city/entries.html",
        rows=sorted(found, key=lambda row: row[0].get("closed", False))[:MAX_ROWS],
        total=len(found),
        q=q,
        done=done if done in DONE and (done == "deleted" or entry in editor.entries) else "",
        changed=editor.entries.get(entry),
    )


@router.get("/{kind}/{code}")
async def show_entry(page: ThisPage, kind: str, code: str) -> Response:
    editor = await Editor.load(page, kind)
    return editor.render_form(editor.find(code))


@router.post("/{kind}/{code}")
async def save_entry(page: ThisPage, kind: str, code: str) -> Response:
    posted = await page.form()
    # somebody may save the entry between our reading and our saving it. Then it is merged once more
    with suppress(TextChanged):
        return await _save(await Editor.load(page, kind), code, posted)
    return await _save(await Editor.load(page, kind), code, posted)


async def _save(editor: Editor, code: str, posted: FormData) -> Response:
    kind, translate = editor.kind, editor.page.translate
    if code != NEW and code not in editor.entries:
        text = "\n".join(filter(None, (text_in(posted, name) for name in texts_of(kind, {}, translate.language))))
        return show_unsaved(editor.page, 404, translate("entries.gone"), [("", text)], editor.url)
    before = editor.find(code)
    saved = texts_of(kind, before, translate.language)
    form = MergeResult({name: text_in(posted, name) for name in saved})
    if "departments" in saved:
        form.typed["departments"] = "\n".join(sorted(map(str, posted.getlist("departments"))))
    if before and revision_in(posted) != editor.directory.revision:
        form = merge(form.typed, saved, posted)
    entry, faults = entry_of(kind, before, form.typed, translate)
    understood = "" if faults else editor.directory.hours_of(entry)
    if not before:
        entry["code"] = editor.directory.code_for(kind, entry)
        if entry["code"] in editor.entries:
            field = "code" if form.typed.get("code") else "department" if kind == "offices" else "name"
            faults[field] = translate("entries.exists", name=editor.directory.name_of(kind, entry["code"]))
            return editor.render_form(before, form, faults, understood)
    is_checked_only = bool(faults or form.theirs) or text_in(posted, "action") == "check" or is_cancelled(posted)
    if not is_checked_only and (question := await editor.ask_about_bookings(entry, posted)):
        return question
    faults = await editor.change(entry, dry_run=is_checked_only) | faults
    if faults or is_checked_only:
        return editor.render_form(before, form, faults, understood)
    return await editor.done("saved", entry["code"])


@router.post("/{kind}/{code}/{change}")
async def change_entry(page: ThisPage, kind: str, code: str, change: str) -> Response:
    posted = await page.form()
    editor = await Editor.load(page, kind)
    if change == "delete" and code not in editor.entries:
        return await editor.done("deleted", code)
    entry = editor.find(code)
    if not entry or change not in ("close", "reopen", "delete", "move") or (change == "move" and kind != "departments"):
        raise NotFound("page", change)
    if change == "delete":
        return await _delete(editor, entry, is_confirmed(posted))
    if page.is_unseen:
        return editor.render_form(entry)
    return await editor.change_after_preview(entry, change, _read_change(editor.kind, entry, change, posted), posted)


def _read_change(kind: Kind, entry: Entry, action: str, posted: FormData) -> DirectoryChange:
    if action == "move":
        return DirectoryChange(put=empty_directory(), move={text_in(posted, "item"): entry["code"]})
    changed = entry | {"closed": action == "close"}
    if successor := text_in(posted, "successor"):
        changed["successor"] = successor
    elif "successor" in posted:
        changed.pop("successor", None)
    return DirectoryChange(put=cast("Directory", {**empty_directory(), kind: [changed]}), delete={})


async def _delete(editor: Editor, entry: Entry, is_sure: bool) -> Response:
    """Ask before an entry is deleted. If it is in use, say by what, and offer to close it. A shipped referral only
    loses the city's changes."""
    code, translate = entry["code"], editor.page.translate
    is_shipped = bool(shipped_of(editor.kind, entry))
    faults = await editor.change(delete=code, dry_run=not is_sure)
    if is_sure and not faults:
        return await editor.done("restored" if is_shipped else "deleted", code)
    # closing a hall that has bookings cancels them, so it is not offered in passing
    if faults and ("lines" in faults or entry.get("closed") or editor.directory.is_read_only):
        return editor.render_form(entry, faults={"": " ".join(faults.values())})
    action = "close" if faults else "restore" if is_shipped else "delete"
    question = Confirmation(
        title=translate(f"entries.ask-{action}", name=editor.directory.name_of(editor.kind, code)),
        ends=[*faults.values(), translate(f"entries.closing-{editor.kind}" if faults else f"entries.ends-{action}")],
        button=translate(f"entries.{action}"),
        keep=translate("entries.keep"),
        action_url=f"{editor.url_of(code)}/{'close' if faults else 'delete'}",
        page=editor.url_of(code),
    )
    return render_confirmation(editor.page, question)
