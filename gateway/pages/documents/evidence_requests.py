"""Requests to a department for evidence that other departments' cases need: a worklist, the page of a request, and the
form for its answer."""

from __future__ import annotations

from dataclasses import replace
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.evidence import EvidenceRequest
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.pages.documents.evidence import due_on, key_label
from gateway.pages.forms.fields import Choice, Field, Section
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotPermitted

router = Router(prefix="/work/evidence")

PAGE = "/work/evidence"
PAGE_SIZE = 20
WAITING: Final = ("asked", "overdue")
RESULTS: Final = ("provided", "not-found", "needs-citizen")
_CONTENT_PREFIX = "field-"
"""The prefix of form fields for the contents of the evidence, such as a name or a date. It keeps them apart from the
other fields of the answer, because their names come from the catalogue."""
_MAX_REASON = 500


# the query parameter `told` selects the flash message after a redirect
@router.get("")
async def list_requests(
    page: ThisPage,
    cursor: Annotated[str | None, Query(max_length=200)] = None,
    told: Annotated[str, Query(max_length=20)] = "",
) -> Response:
    """Show the requests that the officer's department has not answered, the most urgent first. The list has no personal
    data."""
    found = await page.call(cases.list_evidence_requests, cursor, PAGE_SIZE)
    rows = [each | {"due_on": due_on(each, page)} for each in found["items"]]
    return page.render(
        "documents/evidence_requests.html", rows=rows, next=found["next"], is_answered=told == "answered"
    )


@router.get("/{request:code}")
async def show_request(page: ThisPage, request: str) -> Response:
    found = await page.call(cases.get_evidence_request, request)
    return _page(page, found, _form(found, None, page.translate))


@router.post("/{request:code}")
async def answer_request(page: ThisPage, request: str) -> Response:
    posted = await page.form()
    # the request defines the type of each field. Reading it again so soon does not add an entry to the access log
    found = await page.call(cases.get_evidence_request, request)
    form = _form(found, posted, page.translate)
    try:
        await page.call(cases.answer_evidence, request, _answer_in(posted, form))
    except InvalidInput as error:
        return _page(page, found, form.with_errors(_at_fields(error.faults, form)), 422)
    except ActionNotAllowed, NotPermitted:
        # a colleague has answered it, it was withdrawn or has ended, or the consent has expired
        return _page(page, found, form, 409)
    return RedirectResponse(f"{PAGE}?told=answered", 303)


def _page(page: Page, found: EvidenceRequest, form: FilledForm, status: int = 200) -> Response:
    labels = found["labels"]
    return page.render(
        "documents/evidence_request.html",
        status,
        {"Cache-Control": "no-store"},
        request={**found, "due_on": due_on(found, page)},
        found_by=[(key_label(name, labels, page.translate), value) for name, value in found["keys"].items()],
        form=form,
        is_waiting=status != 409 and found["status"] in WAITING,
        is_too_late=status == 409,
        has_content=bool(found["form"]),
    )


def _form(found: EvidenceRequest, posted: FormData | None, translate: Catalogue) -> FilledForm:
    """Return the form with which an officer answers a request for evidence. If the catalogue describes the contents of
    the document, the form has a field for each."""
    typed: FormData | dict[str, str] = posted if posted is not None else {}
    content_schema = found["form"]
    results = RESULTS if content_schema else RESULTS[1:]
    choices = tuple(Choice(result, translate(f"evidence.answer-{result}")) for result in results)
    answer = (
        _field("result", translate("evidence.answer-result"), "radios", typed, choices=choices, is_required=True),
        _only_if(
            RESULTS[-1],
            _field("reason", translate("evidence.answer-reason"), "textarea", typed, max_length=_MAX_REASON),
        ),
    )
    sections = [Section(translate("evidence.answer"), answer)]
    content: dict[str, Any] = {}
    if content_schema:
        filled = _content(content_schema, posted, translate)
        content = filled.content
        valid_until = _field("valid_until", translate("evidence.answer-valid-until"), "text", typed, kind="date")
        fields = [_only_if(RESULTS[0], each) for each in (*filled.sections[0].fields, valid_until)]
        sections.append(Section(translate("evidence.answer-fields"), tuple(fields)))
    return FilledForm(tuple(sections), content, translate)


def _only_if(result: str, field: Field) -> Field:
    """Return the field so that the page shows it only if the officer has chosen this `result`. Without scripts, the
    field is always shown."""
    return replace(field, show_if={"result": [result]}, is_asked=True)


def _content(content_schema: dict[str, Any], posted: FormData | None, translate: Catalogue) -> FilledForm:
    """Return the part of the form for the contents of the evidence. It is made like the form of a service item, so that
    each field has a suitable control and its value keeps its type."""
    properties = {f"{_CONTENT_PREFIX}{name}": schema for name, schema in content_schema["properties"].items()}
    required = [f"{_CONTENT_PREFIX}{name}" for name in content_schema["required"]]
    item = {
        "form": {"properties": properties, "required": required},
        "layout": [{"title": {}, "fields": list(properties)}],
    }
    return FilledForm.empty(item, translate) if posted is None else FilledForm.posted(item, posted, translate)


def _field(
    name: str,
    label: str,
    control: str,
    posted: FormData | dict[str, str],
    *,
    kind: str = "text",
    choices: tuple[Choice, ...] = (),
    is_required: bool = False,
    max_length: int | None = None,
) -> Field:
    value = str(posted.get(name, ""))
    return Field(name, label, "", control, kind, is_required, max_length, choices, value)


def _answer_in(posted: FormData, form: FilledForm) -> dict[str, Any]:
    """Return the officer's answer as it was typed. It may contradict itself: `cases` says what is wrong."""
    fields = {name.removeprefix(_CONTENT_PREFIX): value for name, value in form.content.items()}
    values: dict[str, Any] = {
        name: text_in(posted, name) for name in ("number", "asked_at", "result", "valid_until", "reason")
    }
    return {name: value for name, value in values.items() if value} | (
        {"fields": fields} if fields or values["result"] == RESULTS[0] else {}
    )


def _at_fields(errors: list[Fault], form: FilledForm) -> list[Fault]:
    """Return the errors, each with the name of the field at which the page shows it. An error of the evidence as a
    whole is shown at the first field for its contents."""
    names = [each.name for section in form.sections for each in section.fields]
    first = next((name for name in names if name.startswith(_CONTENT_PREFIX)), "result")
    return [_at_field(field_error, first) for field_error in errors]


def _at_field(field_error: Fault, first: str) -> Fault:
    pointer = field_error["pointer"]
    if pointer == "/result":
        return Fault(pointer=pointer, rule="required", value=True)
    if pointer == "/asked_at":
        return Fault(pointer="/result", rule=field_error["rule"], value=field_error["value"])
    if pointer == "/fields":
        # no field was filled in, or there are fields although nothing was found
        is_empty = field_error["rule"] == "minProperties"
        rule = "required" if is_empty else field_error["rule"]
        return Fault(pointer=f"/{first if is_empty else 'result'}", rule=rule, value=field_error["value"])
    at_field = pointer.replace("/fields/", f"/{_CONTENT_PREFIX}", 1)
    return Fault(pointer=at_field, rule=field_error["rule"], value=field_error["value"])
