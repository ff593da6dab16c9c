"""The standard texts (text snippets) of a department. Its officers read them here, and its supervisors and editors
write them."""

from __future__ import annotations

import re
import uuid
from itertools import groupby
from operator import itemgetter
from typing import Annotated, Final
from uuid import UUID

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.casework import StandardText
from gateway.http.lazy_routes import Router
from gateway.i18n import LANGUAGES, choose_language
from gateway.rpc.catalogue_cache import ItemSearch
from gateway.rpc.methods import cases
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.edit_conflicts import CHECKSUMS_FIELD, MergeResult, checksums_of, merge, revision_read, show_unsaved
from gateway.web.item_choices import item_choices
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error, problem_of
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted, TextChanged

router = Router(prefix="/department/texts")

HERE: Final = "/department/texts"
USES: Final = ("correction", "approval", "refusal", "answer")
PARTS: Final = ("title", "text")
FIELDS: Final = (*(f"{part}-{language}" for language in LANGUAGES for part in PARTS), "item", "used_for")
MAX_WITHOUT_SEARCH: Final = 10
"""The page has a search field if the department has more texts than this."""
_EDITED: Final = re.compile(rf"{HERE}/([0-9a-f-]{{36}})")


@router.get("")
async def list_texts(
    page: ThisPage,
    q: Annotated[str, Query(max_length=100)] = "",
    done: Annotated[str, Query(max_length=10)] = "",
) -> Response:
    found = await page.call_as_oneself(cases.list_standard_texts, q or None)
    shown = [each | each["texts"][choose_language(each["texts"], page.translate)] for each in found["items"]]
    return page.render(
        "department/standard_texts.html",
        groups=[(item, list(texts)) for item, texts in groupby(shown, itemgetter("item"))],
        may_write=found["may_write"],
        q=q,
        has_search=bool(q) or len(shown) > MAX_WITHOUT_SEARCH,
        done=done if done in ("saved", "removed") else "",
    )


@router.get("/new")
async def show_new(page: ThisPage) -> Response:
    # idempotency: a form that is shown again with what was typed keeps its id. So sending it twice creates one text
    begun = _EDITED.fullmatch(page.unsent.sent_to) if page.unsent else None
    empty = dict.fromkeys(FIELDS, "")
    return await _form(page, begun[1] if begun else str(uuid.uuid4()), 0, MergeResult(empty), checksums_of(empty))


@router.get("/{text:uuid}")
async def show_text(page: ThisPage, text: UUID) -> Response:
    _require_writer(page)
    try:
        now = await page.call_as_oneself(cases.get_standard_text, str(text))
    except NotFound:
        if page.unsent is None:
            raise
        # the first attempt to save had an error, so the text does not exist yet
        return await _form(page, str(text), 0, MergeResult(dict.fromkeys(FIELDS, "")), "")
    typed = _typed_of(now)
    return await _form(page, str(text), now["revision"], MergeResult(typed), checksums_of(typed))


@router.post("/{text:uuid}")
async def save(page: ThisPage, text: UUID) -> Response:
    posted = await page.form()
    typed, revision = {name: text_in(posted, name) for name in FIELDS}, revision_read(posted)
    try:
        await _save(page, text, revision, typed)
    except InvalidInput as invalid:
        errors = _errors_by_field(invalid.faults, page)
        return await _form(page, str(text), revision, MergeResult(typed), text_in(posted, CHECKSUMS_FIELD), errors)
    except TextChanged:
        return await _resolve_conflict(page, text, typed, posted)
    except NotFound as error:
        texts = [(_label_of(name, page), typed[name]) for name in FIELDS[:-2]]
        return show_unsaved(page, problem_of(error).status, page.translate("standard-texts.gone"), texts, HERE)
    return RedirectResponse(f"{HERE}?done=saved", 303)


async def _resolve_conflict(page: Page, text: UUID, typed: dict[str, str], posted: FormData) -> Response:
    """Resolve an edit conflict: save a text that others have changed since its form was opened. If they have changed
    the same fields, do not save it, but show what was typed beside what they have saved."""
    now = await page.call_as_oneself(cases.get_standard_text, str(text))
    there = _typed_of(now)
    merged = merge(typed, there, posted)
    if merged.changed:
        return await _form(page, str(text), now["revision"], merged, checksums_of(there))
    await _save(page, text, now["revision"], typed)
    return RedirectResponse(f"{HERE}?done=saved", 303)


async def _save(page: Page, text: UUID, revision: int, typed: dict[str, str]) -> None:
    texts = {tag: {part: typed[f"{part}-{tag}"] for part in PARTS} for tag in LANGUAGES}
    fields = {"texts": texts, "item": typed["item"] or None, "used_for": typed["used_for"] or None}
    if revision:
        await page.call_as_oneself(cases.change_standard_text, str(text), [revision], fields)
    else:
        await page.call_as_oneself(cases.add_standard_text, str(text), fields)


@router.get("/{text:uuid}/remove")
async def ask_before_removing(page: ThisPage, text: UUID) -> Response:
    _require_writer(page)
    return _confirm_removal(page, await page.call_as_oneself(cases.get_standard_text, str(text)))


@router.post("/{text:uuid}/remove")
async def remove(page: ThisPage, text: UUID) -> Response:
    revision = revision_read(await page.form())
    try:
        await page.call_as_oneself(cases.remove_standard_text, str(text), [revision])
    except TextChanged:
        # show the changed text, and ask again
        return _confirm_removal(page, await page.call_as_oneself(cases.get_standard_text, str(text)))
    except NotFound:
        # the text is already gone, probably because the button was pressed twice
        pass
    return RedirectResponse(f"{HERE}?done=removed", 303)


def _confirm_removal(page: Page, text: StandardText) -> Response:
    translated = text["texts"][choose_language(text["texts"], page.translate)]
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("sure.remove-place", name=translated["title"]),
            readers=page.translate("standard-texts.reads"),
            reason=translated["text"],
            ends=[page.translate("standard-texts.remove-ends")],
            button=page.translate("sure.remove-place-button"),
            keep=page.translate("sure.go-back"),
            page=HERE,
            action_url=f"{HERE}/{text['id']}/remove",
            fields=[("revision", str(text["revision"]))],
        ),
    )


def _require_writer(page: Page) -> None:
    """Raise an error if the visitor may not write standard texts. This is called before the form is shown, so that
    nobody fills it in for nothing."""
    if not {"supervisor", "editor"}.intersection(page.signed_in.actor.roles):
        raise NotPermitted("standard_texts")


async def _form(
    page: Page, text: str, revision: int, merged: MergeResult, checksums: str, errors: dict[str, str] | None = None
) -> Response:
    """Respond with the form of a standard text. `checksums` are checksums of its fields as they are saved in this
    `revision`."""
    _require_writer(page)
    department = page.signed_in.actor.department
    choices = await item_choices(page, ItemSearch(department=department), merged.typed["item"])
    # most departments need only one language, so empty languages are collapsed
    written = [tag for tag in LANGUAGES if any(merged.typed[f"{part}-{tag}"] for part in PARTS)] or [
        page.translate.language
    ]
    if "item" in merged.theirs:
        merged.theirs["item"] = choices.labels.get(merged.theirs["item"], merged.theirs["item"])
    if merged.theirs.get("used_for"):
        merged.theirs["used_for"] = page.translate.word("text-use", merged.theirs["used_for"])
    return page.render(
        "department/standard_text.html",
        412 if merged.changed else 422 if errors else 200,
        text=text,
        revision=revision,
        typed=merged.typed,
        marks=checksums,
        faults=errors or {},
        changed=merged if merged.changed else None,
        labels={name: _label_of(name, page) for name in merged.changed},
        choices=choices,
        uses=USES,
        written=written,
    )


def _typed_of(text: StandardText) -> dict[str, str]:
    """Return a saved standard text as values for the fields of the form."""
    values = {f"{part}-{tag}": parts[part] for tag, parts in text["texts"].items() for part in PARTS}
    return dict.fromkeys(FIELDS, "") | values | {"item": text["item"] or "", "used_for": text["used_for"] or ""}


def _errors_by_field(errors: list[Fault], page: Page) -> dict[str, str]:
    """Return the validation error messages, by the ids of the form's fields."""
    at: dict[str, str] = {}
    for field_error in errors:
        _, name, *rest = field_error["pointer"].split("/")
        field = (
            f"{rest[1]}-{rest[0]}" if len(rest) > 1 else f"title-{page.translate.language}" if name == "texts" else name
        )
        at.setdefault(field, describe_error(field_error, page.translate))
    return at


def _label_of(name: str, page: Page) -> str:
    """Return the label that a field has in the form."""
    part, _, tag = name.partition("-")
    label = page.translate(f"standard-texts.field-{part}")
    return f"{label} ({LANGUAGES[tag]})" if tag else label
