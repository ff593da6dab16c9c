"""The page on which an editor checks the questions beside their blank. It saves as the item editor does."""

from __future__ import annotations

import json
from contextlib import suppress
from urllib.parse import urlencode

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.item_editing import Problem
from chassis.domain.responses.paper_forms import PaperFormView
from gateway.http.lazy_routes import Router
from gateway.pages.item_editor.form_binding import BoundForm, Outcome, apply_post
from gateway.pages.online_forms.cards import find_open_place, list_cards
from gateway.pages.online_forms.drawing import Drawing
from gateway.pages.online_forms.file_list import PATH
from gateway.pages.online_forms.form_editing import FormEditing
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import InvalidInput, NotPermitted, TextChanged

router = Router(prefix=PATH + "/{file:key}")


@router.get("")
async def show_online_form(page: ThisPage, file: str) -> Response:
    view = await page.call_as_oneself(cases.get_paper_form, file)
    if view["proposal"] is None or "save" not in view["actions"]:
        return RedirectResponse(f"{PATH}/{file}/review?{page.request.url.query}".rstrip("?"), 303)
    return _CheckPage(page, view).render()


@router.post("")
async def change_online_form(page: ThisPage, file: str) -> Response:
    posted = await page.form()

    async def attempt() -> Response:
        view = await page.call_as_oneself(cases.get_paper_form, file)
        if view["proposal"] is None:
            return RedirectResponse(f"{PATH}/{file}/review", 303)
        return await _CheckPage(page, view).change(posted)

    # a colleague may save between this read and this write
    with suppress(TextChanged):
        return await attempt()
    return await attempt()


class _CheckPage:
    def __init__(self, page: Page, view: PaperFormView) -> None:
        self.page = page
        self.view = view
        self.opened = page.request.query_params.get("open", "")
        self.outcome = Outcome()

    @property
    def url(self) -> str:
        query = f"?{urlencode({'open': self.opened})}" if self.opened else ""
        return f"{PATH}/{self.view['file']}{query}"

    async def change(self, posted: FormData) -> Response:
        e = FormEditing(self.view, self.page.translate, self.opened)
        outcome, pressed, opened = apply_post(e, lambda: list_cards(e), posted)
        self.outcome = outcome
        if refusal := await self._save(e, pressed):
            outcome.notice = refusal
            outcome.typed |= {name: list(map(str, posted.getlist(name))) for name in outcome.written}
            return self.render()
        outcome.typed.pop(pressed, None)
        if opened is not None:
            self.opened = opened
        if pressed == "submit" and e.has_unseen_marks:
            # without scripts, one post both chooses the signer and submits
            outcome.notice = e.t("online-forms.signer-known-unseen")
            return self.render()
        if pressed == "submit" and not self._has_errors:
            return RedirectResponse(f"{PATH}/{self.view['file']}/review", 303)
        if pressed == "submit":
            return self.render(is_refused=True)
        if outcome.typed or outcome.conflicts or outcome.notice or "x-requested-with" in self.page.request.headers:
            return self.render()
        return RedirectResponse(f"{self.url}#{(opened or pressed).partition(':')[0].partition(',')[0]}", 303)

    @property
    def _has_errors(self) -> bool:
        return any(not problem["is_warning"] for problem in self.view["problems"])

    async def _save(self, e: FormEditing, pressed: str) -> str:
        """Return why it was not saved, if so."""
        if self.view["state"] == "submitted":
            return e.t("editor.in-review")
        file = self.view["file"]
        revision = self.view["revision"]
        proposal = e.build_proposal().model_dump(mode="json")
        # unlike dictionaries, their JSON differs if only the order has changed
        is_changed = json.dumps(proposal) != json.dumps(e.proposal.model_dump(mode="json"))
        try:
            if pressed == "undo":
                self.view = await self.page.call_as_oneself(cases.review_paper_form, file, "undo", revision)
            elif is_changed and (self.outcome.written or ":" in pressed):
                self.view = await self.page.call_as_oneself(cases.save_paper_form, file, revision, proposal)
        except InvalidInput:
            return e.t("online-forms.not-saved")
        except NotPermitted:
            return e.t("editor.not-yours")
        return ""

    def render(self, *, is_refused: bool = False) -> Response:
        e = FormEditing(self.view, self.page.translate, self.opened)
        form = BoundForm(e, list_cards(e))
        problems = form.problems()
        doubts = list(e.list_doubts())
        for doubt in (doubt for doubt in doubts if doubt.question):
            message = {e.t.language: e.t.word("form-doubt", doubt.reason)}
            warning = Problem(keys=[], message=message, is_warning=True, circle=[])
            problems.setdefault(f"question-{doubt.question}", []).append(warning)
        status = 422 if is_refused or self.outcome.errors else 200
        return self.page.render(
            "online_forms/check.html",
            409 if self.outcome.conflicts else status,
            view=self.view,
            draft=e.draft,
            is_in_review=False,
            is_refused=is_refused,
            form=form,
            parts=e.parts.values(),
            drawing=Drawing(e),
            place=find_open_place(e),
            problems=problems,
            doubts=[doubt for doubt in doubts if not doubt.question],
            unsigned=sum(signature.signer is None for signature in e.list_signatures()),
            unsaved=self.outcome,
            url=self.url,
            done=self.page.request.query_params.get("done"),
        )
