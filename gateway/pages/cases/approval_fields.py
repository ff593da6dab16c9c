"""The fields that an officer fills in when approving a case: what its result says besides the applicant's answers."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain import shared_option_lists
from chassis.domain.responses.case_file import CaseFile
from gateway.i18n import Catalogue
from gateway.pages.forms.field_names import question_name
from gateway.pages.forms.fields import Field, Section, value_of
from gateway.pages.forms.schema_form import FilledForm
from gateway.questions.answer_text import granted_in_words
from gateway.rpc.methods import cases
from gateway.web.page import Page, text_in
from onehall.contracts import typed
from onehall.contracts.approval_warnings import NO_SUBJECT
from onehall.contracts.errors import Fault, NotFound, NotPermitted, ServiceUnavailable
from onehall.contracts.questions.form import FiledApplication, Form
from onehall.contracts.questions.question import questions_of

SENT: Final = "_granted"
"""The name of a hidden field. A page that has it asks for everything that the result needs. Its value is `1`, and then
the names of the fields whose answer is yes or no, `name[]` for several choices, and `name:code` for a shared list."""
CONFIRM: Final = "granted"
"""The query parameter that makes the page after an approval repeat what was granted. The values are not in the URL."""
PREFIX: Final = "granted."
_POINTER: Final = "/granted/"
_NUMBER: Final = "x-number"
_YES_OR_NO: Final = {"true": True, "false": False}


def form_of(file: CaseFile, posted: FormData, translate: Catalogue, errors: Iterable[Fault] = ()) -> FilledForm:
    """Return the fields with what was typed, and with the errors that `cases` has found in it. The form may be empty.
    In a reopened case it begins with what was granted before.

    All names begin with `granted.`, because the page has the fields of other actions, too.
    """
    described = file["item"].get("result", {}).get("granted", {})
    fields = {name: each.schema for name, each in questions_of(described).items() if _NUMBER not in each.schema}
    examples = {name: field["examples"][0] for name, field in fields.items() if field.get("examples")}
    schema = {"properties": fields, "required": described.get("required", ())}
    item = {"form": schema, "layout": [{"title": {}, "fields": list(fields)}], "example": examples}
    given = {name: value_of(field, posted.getlist(f"{PREFIX}{name}")) for name, field in fields.items()}
    if SENT not in posted:
        given |= {name.removeprefix(PREFIX): value for name, value in list_prefilled(file).items()}
    application = None
    if any("x-computed" in field for field in fields.values()):
        application = FiledApplication(Form.of(file["item"]), file["case"]["form"])
    entered = {name: value for name, value in given.items() if value is not None}
    form = FilledForm.filled(item, entered, translate, application)
    if application and not entered and SENT not in posted:
        form = _before_typing(form, item, application)
    section = Section("", tuple(map(_prefixed, form.sections[0].fields)))
    return replace(form, sections=(section,)).with_errors(
        [each | {"pointer": each["pointer"].replace(_POINTER, f"/{PREFIX}", 1)} for each in errors]
    )


def list_prefilled(file: CaseFile) -> dict[str, Any]:
    """Return the values of a list's row, of the predecessor, or of the last approval, by the names of their inputs."""
    offer = file.get("list_offer")
    values = {**(offer["granted"] if offer else {}), **(file.get("granted_before") or {})}
    fields = file["item"].get("result", {}).get("granted", {}).get("properties", {})
    return {PREFIX + name: value for name, value in values.items() if name in fields and _NUMBER not in fields[name]}


def _before_typing(form: FilledForm, item: dict[str, Any], application: FiledApplication) -> FilledForm:
    """Do not ask yet for a value that is unknown only because the officer's own optional fields are empty."""
    all_required = item["form"] | {"required": list(item["form"]["properties"])}
    waiting = FilledForm.filled(item | {"form": all_required}, {}, form.translate, application)
    fields = []
    for field, computed in zip(form.sections[0].fields, waiting.sections[0].fields, strict=True):
        fields.append(computed if computed.formula and not field.formula else field)
    return replace(form, sections=(Section("", tuple(fields)),))


def _prefixed(field: Field) -> Field:
    formula = field.formula
    if formula:
        operands = formula["operands"]
        formula = {
            **formula,
            "operands": [{**each, "name": PREFIX + question_name(each["name"])} for each in operands],
        }
    return replace(field, name=PREFIX + field.name, formula=formula)


def marker_value(item: Mapping[str, Any]) -> str:
    """Return the value of the hidden field `SENT`."""
    return " ".join(["1", *list_marks(item.get("result", {}).get("granted", {}))])


def list_marks(schema: Mapping[str, Any]) -> list[str]:
    """Name the fields that are no texts, so that a posted form can be read without an RPC."""
    marks = []
    for name, each in questions_of(schema).items():
        by_kind = {"yes-no": name, "choices": f"{name}[]", "list": f"{name}:{each.schema.get('x-list')}"}
        if each.kind in by_kind:
            marks.append(by_kind[each.kind])
    return marks


def granted_in(posted: FormData) -> dict[str, Any] | None:
    """Return what was typed into these fields, or `None` if the page has no draft of a result. `cases` checks it."""
    return read_values(posted, PREFIX, text_in(posted, SENT).split()) if SENT in posted else None


def read_values(posted: FormData, prefix: str, marks: list[str]) -> dict[str, Any]:
    lists = {name: code for name, _, code in (each.partition(":") for each in marks) if code}

    def value(name: str, text: str) -> Any:
        if f"{name}[]" in marks:
            return [*map(str, posted.getlist(prefix + name))]
        if name in lists:
            return shared_option_lists.get(lists[name]).with_other.find(text) or text
        return _YES_OR_NO.get(text, text) if name in marks else text

    typed = {name.removeprefix(prefix): text_in(posted, name) for name in posted if name.startswith(prefix)}
    return {name: value(name, text) for name, text in typed.items() if text}


def names_in(posted: FormData) -> list[str]:
    return [name for name in posted if name.startswith(PREFIX)]


def has_field_errors(errors: Iterable[Fault]) -> bool:
    """The draft also asks for a missing subject, although that is a warning."""
    return any(error["pointer"].startswith((_POINTER, "/result/")) or is_no_subject(error) for error in errors)


def is_no_subject(error: Fault) -> bool:
    return error["rule"] == "confirm" and error["value"] == NO_SUBJECT


async def just_granted(page: Page) -> tuple[str, list[tuple[str, str]]] | None:
    """Return the case that the officer has just approved, and what was granted as titles and texts. Only the page after
    such an approval makes this RPC."""
    query = page.request.query_params
    number = query.get("before", "")
    if CONFIRM not in query or not typed.is_case_number(number):
        return None
    try:
        result = await page.call(cases.get_result, number)
    except NotFound, NotPermitted, ServiceUnavailable:
        # the page is of use without it
        return None
    return (number, granted_in_words(result, page.translate)) if result["decision"] == "approved" else None
