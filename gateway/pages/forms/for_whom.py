"""Adds the question "for whom?" and the account to an item, so that all channels show them as ordinary
questions. `cases` says what to ask.

All choices are in one radio group. Selecting "Somebody else" reveals the further choices through CSS. A separate
question would need an extra page in browsers without scripts, and the two answers could contradict each other.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain import for_whom as fields
from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.drafts import DraftFile, SavedDraft
from chassis.domain.responses.for_whom import ForWhomQuestion
from gateway.auth.channels import KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.i18n import CATALOGUES
from gateway.pages.forms.field_names import CHANGED
from gateway.pages.forms.schema_form import ASKED, NOTES, TITLES, FilledForm, is_short
from gateway.web.page import Page, text_in
from onehall.contracts.errors import Fault
from onehall.contracts.questions import held_licence

SHOWN: Final = "_for_whom"
"""The key in an item, and the hidden field, that repeat the question. With it, a posted form is read without an RPC."""

_ACCOUNT: Final = "account"
_REQUIRED_ACCOUNT: Final = "required-account"
_RETITLED: Final = ("name", "identity-document", "id-number", "birth-date")
_ANY: Final[ForWhomQuestion] = {"choices": list(fields.CHOICES), "has_account": True}


def add_to_item(
    page: Page, item: dict[str, Any], question: ForWhomQuestion | None, *, is_required: bool = True
) -> dict[str, Any]:
    """The choice leads the first section. Only a form on one page gets a section for the account, because in a long
    one that would be a further page."""
    if question is None:
        return item
    choices = question["choices"]
    about_person = _build_choice(page, item, choices, is_required=is_required) if choices else {}
    requires_account = question.get("requires_account", False)
    about_account = _build_account(is_required=requires_account) if question["has_account"] else {}
    properties = dict(item["form"]["properties"])
    layout = [dict(section) for section in item["layout"]]
    _retitle(properties, layout, [code for code in choices if code in fields.OTHERS_IN_FORM])
    layout[0]["fields"] = [*about_person, *layout[0]["fields"]]
    if about_account and is_short(item):
        layout.append({"title": _translate("for-whom.payment"), "fields": list(about_account)})
    else:
        layout[0]["fields"] += about_account
    shown = list(choices)
    if about_account:
        shown.append(_ACCOUNT)
    if requires_account:
        shown.append(_REQUIRED_ACCOUNT)
    return item | {
        "form": item["form"] | {"properties": properties | about_person | about_account},
        "layout": layout,
        SHOWN: " ".join(shown),
    }


def add_as_posted(page: Page, item: dict[str, Any], posted: FormData) -> dict[str, Any]:
    """Return the item with what the posted page has asked. Scripts and kiosks post single answers."""
    if shown := text_in(posted, SHOWN).split():
        choices = [code for code in dict.fromkeys(shown) if code in fields.CHOICES]
        question = ForWhomQuestion(
            choices=choices, has_account=_ACCOUNT in shown, requires_account=_REQUIRED_ACCOUNT in shown
        )
        return add_to_item(page, item, question)
    if any(name in fields.FIELDS for name in (*posted, *posted.getlist(CHANGED))):
        return add_to_item(page, item, _ANY)
    return item


def add_to_draft(page: Page, found: DraftFile) -> DraftFile:
    asked = found.get("for_whom")
    if asked is None:
        return found
    return {
        **found,
        "item": add_to_item(page, found["item"], asked["question"]),
        "draft": {**found["draft"], "form": found["draft"]["form"] | asked["answers"]},
        "faults": [*asked["faults"], *found["faults"]],
    }


def add_to_correction(page: Page, file: CaseFile) -> CaseFile:
    """An applicant who was not asked at the filing need not answer now. What an API client has chosen stays offered."""
    question = file.get("for_whom_question")
    if question is None:
        return file
    answers = fields.to_answers(file["case"].get("for_whom", {}), question["choices"])
    chosen = answers.get(fields.CHOICE)
    if chosen and chosen not in question["choices"]:
        question = {**question, "choices": [*question["choices"], chosen]}
    return {
        **file,
        "item": add_to_item(page, file["item"], question, is_required=chosen is not None),
        "case": {**file["case"], "form": file["case"]["form"] | answers},
    }


def list_unanswered(posted: FormData, answers: Mapping[str, Any]) -> list[Fault]:
    """Return an error if the posted page has asked in vain. `cases` would file that as unknown."""
    is_asked = fields.CHOICE in posted.getlist(ASKED) and not held_licence.find_number(answers)
    if is_asked and answers.get(fields.CHOICE) not in fields.CHOICES:
        return [Fault(pointer="/for_whom/relation", rule="required", value=True)]
    return []


def with_empty_account_warning(form: FilledForm) -> FilledForm:
    """The last page folds unanswered questions away, unless they have a warning. This one needs no second press."""
    if form.content.get(fields.ACCOUNT) or any(field.name == fields.ACCOUNT for field in form.wrong_fields):
        return form
    return form.with_more_warnings({fields.ACCOUNT: (form.translate("for-whom.no-account"), "")})


def has_followed(saved: SavedDraft, sent: Mapping[str, Any]) -> bool:
    """Return whether this save has changed the choice, and with it the answers about the applicant."""
    changed = saved["changed"]
    if fields.CHOICE not in changed or changed[fields.CHOICE] != sent.get(fields.CHOICE):
        return False
    unseen = [name for name, value in changed.items() if value != sent.get(name)]
    return any(changed[name] is None or name in saved["sources"] for name in unseen)


def _build_choice(
    page: Page, item: Mapping[str, Any], choices: list[str], *, is_required: bool
) -> dict[str, dict[str, Any]]:
    labels = {code: _translate(f"for-whom.choice.{code.removeprefix('named-')}") for code in choices}
    is_company = page.actor.is_company or item.get("audience") == "organisation"
    if is_company:
        labels["deceased"] = _translate("for-whom.choice.dead-employee")
    hints = {}
    if page.acting:
        labels |= _label_by_name(page.acting.name, choices)
    elif page.visitor and page.visitor.actor.guardian_at_counter:
        labels |= _label_by_name(page.visitor.name, choices)
    elif is_company:
        labels[fields.SELF] = _translate("for-whom.choice.company")
    elif page.channel is VISIT_CHANNEL:
        labels[fields.SELF] = _translate("for-whom.relation.self")
    elif page.visitor and page.channel is not KIOSK_CHANNEL:
        # others can read a kiosk's screen
        hints[fields.SELF] = page.visitor.name
    question = "for-whom.question"
    if choices == ["deceased"]:
        question = "for-whom.who-has-died"
        labels["deceased"] = _translate("for-whom.choice.employee" if is_company else "for-whom.choice.relative")
    choice = {
        "type": "string",
        "enum": choices,
        "x-title": _translate(question),
        "x-labels": labels,
        "x-choice-hints": hints,
        "x-required": is_required,
    }
    choice[NOTES] = {
        code: _translate("for-whom.mandate") for code in choices if fields.CHOICES[code].relation == "adult"
    }
    named = [code for code in choices if code in fields.BESIDE_FORM]
    if not named:
        return {fields.CHOICE: choice}
    name = _build_person_field(fields.NAME, "for-whom.name", named)
    number = _build_person_field(fields.ID_NUMBER, "for-whom.id-number", named)
    return {fields.CHOICE: choice, fields.NAME: name | {"x-required": True}, fields.ID_NUMBER: number}


def _label_by_name(applicant: str, choices: list[str]) -> dict[str, dict[str, str]]:
    """A guardian who acts for their ward would take the usual "A child or ward" to mean the applicant."""
    their_child = {
        language: translate("for-whom.choice.their-child", name=applicant) for language, translate in CATALOGUES.items()
    }
    labels = {code: their_child for code in ("child", "named-child") if code in choices}
    return labels | {fields.SELF: dict.fromkeys(CATALOGUES, applicant)}


def _build_person_field(name: str, key: str, choices: list[str]) -> dict[str, Any]:
    title = _translate(key)
    texts = {"x-title": title, TITLES: _list_titles(title, choices)}
    return fields.SCHEMAS[name] | texts | {"x-show-if": {fields.CHOICE: choices}, "x-known": "somebody-else"}


def _build_account(*, is_required: bool) -> dict[str, dict[str, Any]]:
    built = {
        name: fields.SCHEMAS[name] | {"x-title": _translate(f"for-whom.account.{member}")}
        for member, name in fields.PARTS[_ACCOUNT].items()
    }
    built[fields.ACCOUNT]["x-hint"] = _translate("for-whom.transfer-hint" if is_required else "for-whom.account-hint")
    if is_required:
        built[fields.ACCOUNT]["x-required"] = True
        built[fields.HOLDER]["x-required"] = True
    return built


def _retitle(properties: dict[str, Any], layout: list[dict[str, Any]], choices: list[str]) -> None:
    if not choices:
        return
    for section in layout:
        for name in section["fields"]:
            schema = properties[name]
            if schema.get("x-known") in _RETITLED:
                properties[name] = schema | {TITLES: _list_titles(schema["x-title"], choices)}
            if schema.get("x-known") == "name":
                section[TITLES] = {code: _translate("for-whom.section") for code in choices}


def _list_titles(title: Mapping[str, str], choices: list[str]) -> dict[str, dict[str, str]]:
    return {
        code: {
            language: translate(f"for-whom.title.{fields.CHOICES[code].relation}", title=title[language])
            for language, translate in CATALOGUES.items()
            if language in title
        }
        for code in choices
    }


def _translate(key: str) -> dict[str, str]:
    return {language: translate(key) for language, translate in CATALOGUES.items()}
