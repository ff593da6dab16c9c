"""The routes of a page of the editor. Each post reads the draft, applies its input and its button, and saves."""

from __future__ import annotations

import json
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any, Final
from urllib.parse import urlencode

from fastapi import APIRouter
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.item_editing import ItemDraft
from gateway.http.lazy_routes import Router
from gateway.pages.item_editor.fields import Card, Editing, chinese
from gateway.pages.item_editor.form_binding import BoundForm, Outcome, apply_post
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import InvalidInput, NotPermitted, TextChanged

Cards = Callable[[Editing], Sequence[Card]]

KEYS_OF_TABS: Final = {
    "parts": "parts proposed",
    "questions": "asks applicant situations situations_reworded rules form layout example",
    "documents": "documents papers",
    "procedure": "steps usual_steps promised_days statutory_days day_unit fee result automatic"
    " extension_days extension_rule information_request",
}
"""Which page is named for a problem with a key. All other keys are on the page `service`."""
_MAX_DEPTH: Final = 12
_PREVIEWS: Final = {"questions": "form", "parts": "form"}


def router_of(tab: str, cards: Cards) -> APIRouter:
    router = Router()
    path = f"/department/items/{{code:code}}/{tab}"
    with_papers = tab in ("service", "documents", "procedure")

    @router.get(path, name=f"show_item_{tab}")
    async def show(page: ThisPage, code: str) -> Response:
        draft = await page.call_as_oneself(cases.get_item_draft, code, with_papers=with_papers)
        editor, keys = _EditorPage(page, tab, cards, draft), page.request.query_params.getlist("at")
        return editor.redirect_to_field(keys[:_MAX_DEPTH]) if keys else editor.render()

    @router.post(path, name=f"change_item_{tab}")
    async def change(page: ThisPage, code: str) -> Response:
        posted = await page.form()

        async def attempt() -> Response:
            draft = await page.call_as_oneself(cases.get_item_draft, code, check=False, with_papers=with_papers)
            return await _EditorPage(page, tab, cards, draft).change(posted)

        # a colleague may save between this read and this write
        with suppress(TextChanged):
            return await attempt()
        return await attempt()

    return router


def context(page: Page, draft: ItemDraft, tab: str) -> dict[str, Any]:
    """Return the values of `item_editor/frame.html`."""
    names = _tabs(draft, tab)
    errors = [_tab_of(each["keys"], names) for each in draft["problems"] if not each["is_warning"]]
    return {
        "draft": draft,
        "code": draft["code"],
        "item_name": chinese(draft["source"].get("name")) or page.translate("editor.unnamed"),
        "is_in_review": draft["status"] in ("submitted", "approved"),
        "tab": tab,
        "tabs": {name: errors.count(name) for name in names},
        "preview": _PREVIEWS.get(tab, "service"),
    }


def url_of_field(draft: ItemDraft, keys: Sequence[str | int]) -> str:
    return f"/department/items/{draft['code']}/{_tab_of(keys, _tabs(draft))}?{urlencode({'at': keys}, doseq=True)}"


def _tabs(draft: ItemDraft, tab: str = "") -> tuple[str, ...]:
    is_bundle = "parts" in draft["source"] or tab == "parts"
    own = ("questions",) if "asks" in draft["source"] else ()
    return ("service", "parts", *own) if is_bundle else ("service", "questions", "documents", "procedure")


def _tab_of(keys: Sequence[str | int], tabs: Sequence[str]) -> str:
    return next((tab for tab in tabs if keys and keys[0] in KEYS_OF_TABS.get(tab, "").split()), "service")


class _EditorPage:
    def __init__(self, page: Page, tab: str, cards: Cards, draft: ItemDraft) -> None:
        self.page, self.tab, self.cards, self.draft = page, tab, cards, draft
        self.opened = page.request.query_params.get("open", "")
        self.outcome = Outcome()

    @property
    def url(self) -> str:
        query = f"?{urlencode({'open': self.opened})}" if self.opened else ""
        return f"/department/items/{self.draft['code']}/{self.tab}{query}"

    def redirect_to_field(self, keys: Sequence[str]) -> Response:
        """Open one folded card after the other on the way to a path of the source."""
        for _ in range(_MAX_DEPTH):
            editing = Editing(self.draft, self.page.translate, self.opened)
            form = BoundForm(editing, self.cards(editing))
            place = form.nearest_to(keys)
            if place not in form.by_id or place in form.controls:
                break
            self.opened = place
        return RedirectResponse(f"{self.url}#{place}", 303)

    async def change(self, posted: FormData) -> Response:
        editing = Editing(self.draft, self.page.translate, self.opened)
        outcome, pressed, opened = apply_post(editing, lambda: self.cards(editing), posted)
        self.outcome = outcome
        try:
            await self._save(editing, pressed)
        except (InvalidInput, NotPermitted) as error:
            rule = error.faults[0]["rule"] if isinstance(error, InvalidInput) else ""
            outcome.notice = editing.t.word("item-refused", rule) if rule else editing.t("editor.not-yours")
            outcome.typed |= {name: [str(each) for each in posted.getlist(name)] for name in outcome.written}
            return self.render()
        outcome.typed.pop(pressed, None)
        self.opened = self.opened if opened is None else opened
        if pressed == "submit":
            return RedirectResponse(f"/department/items/{self.draft['code']}/review", 303)
        if outcome.typed or outcome.conflicts or outcome.notice or "x-requested-with" in self.page.request.headers:
            return self.render()
        return RedirectResponse(f"{self.url}#{(opened or pressed).partition(':')[0].partition(',')[0]}", 303)

    async def _save(self, editing: Editing, pressed: str) -> None:
        code, revision, call = self.draft["code"], self.draft["revision"], self.page.call_as_oneself
        # unlike dictionaries, their JSON differs if only the order has changed
        is_changed = json.dumps(editing.source) != json.dumps(self.draft["source"])
        if pressed == "undo" and not is_changed:
            saved = await call(cases.undo_item_draft, code, revision)
        elif is_changed and pressed != "undo":
            step = self.outcome.written[0] if len(self.outcome.written) == 1 and not pressed else ""
            saved = await call(cases.save_item_draft, code, editing.source, revision, step)
        else:
            saved = await call(cases.get_item_draft, code)
        # the papers come only with the first read
        self.draft = {**self.draft, **saved}

    def render(self) -> Response:
        editing = Editing(self.draft, self.page.translate, self.opened)
        form = BoundForm(editing, self.cards(editing))
        values, problems = context(self.page, self.draft, self.tab), form.problems()
        problems[""] = [each for each in problems.get("", ()) if _tab_of(each["keys"], values["tabs"]) == self.tab]
        status = 409 if self.outcome.conflicts else 422 if self.outcome.errors else 200
        return self.page.render(
            "item_editor/page.html", status, form=form, problems=problems, unsaved=self.outcome, url=self.url, **values
        )
