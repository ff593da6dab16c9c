"""The editor's card that says what an approval does, and with which type of document."""

from __future__ import annotations

from functools import partial
from typing import Final

from chassis.domain.responses.families import EFFECTS, WITHOUT_DOCUMENT
from gateway.pages.item_editor.conditions import all_questions, choices_of
from gateway.pages.item_editor.fields import Card, Editing, Field, chinese
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION

KEYS: Final = ("effect", "situation_effects", "hand_back", "one_per_holder", "record_type")
EFFECT: Final = ("result", "effect")
_EXCEPTIONS: Final = ("result", "situation_effects")
_TYPE: Final = ("result", "code")


def effect_card(e: Editing) -> Card:
    choices = choices_of(all_questions(e).get(SITUATION, {}))
    effects = {effect: e.t.word("result-effect", effect) for effect in EFFECTS}
    unset = e.t("families.as-confirmed") if "family_type" in e.draft else "–"
    fields = []
    # the card of automatic approval asks this itself
    if e.get(("automatic",)) is None:
        fields.append(
            Field(
                EFFECT,
                e.t("families.effect"),
                "select",
                e.t("families.effect-hint"),
                {"": unset} | effects,
                write=partial(write_effect, e),
            )
        )
    if _is_about_licence(e):
        fields += _list_licence_fields(e)
    if e.get(EFFECT):
        situations = {code: chinese(name) for code, name in choices.items()}
        # the exception of a removed situation stays in sight, so that it can be removed as well
        situations |= {code: code for code in e.get(_EXCEPTIONS, {}) if code not in choices}
        options = {"": e.t("families.as-service")} | effects
        for code, name in situations.items():
            fields.append(
                Field((*_EXCEPTIONS, code), name, "select", options=options, write=partial(_write_exception, e, code))
            )
    hint = ""
    if e.draft.get("family_type") and not e.get(EFFECT):
        hint = e.t("families.linked")
    elif _is_about_licence(e) and not choices:
        hint = e.t("licence.editor-situations")
    return Card("effect", e.t("families.card"), fields=fields, hint=hint)


def _is_about_licence(e: Editing) -> bool:
    return bool(e.get(EFFECT)) and not WITHOUT_DOCUMENT.issuperset([e.get(EFFECT), *e.get(_EXCEPTIONS, {}).values()])


def _list_licence_fields(e: Editing) -> list[Field]:
    types = {"": e.t("families.own-type")}
    for code, name in e.draft.get("papers", {}).items():
        if code in e.draft.get("result_types", ()) or code == e.get(_TYPE):
            types[code] = e.t.pick(name)
    return [
        Field(_TYPE, e.t("families.type"), "select", options=types, write=partial(_write_type, e)),
        Field(("result", "hand_back"), e.t("families.hand-back"), "flag"),
        Field(("result", "one_per_holder"), e.t("families.one-per-holder"), "flag", is_rare=True),
    ]


def write_effect(e: Editing, effect: str | None) -> None:
    if not effect:
        for key in KEYS:
            e.put(("result", key), None)
        _leave_family(e)
        return
    was_about_licence = _is_about_licence(e)
    e.put(EFFECT, effect)
    if effect != "answers":
        e.put(("result", "record_type"), None)
    if was_about_licence and not _is_about_licence(e):
        _leave_family(e)
    elif _is_about_licence(e) and not was_about_licence:
        e.put(("result", "form"), "certificate")
        e.put(("result", "electronic"), True)
        if not e.get(_TYPE):
            _write_type(e, e.draft.get("family_type"))


def _leave_family(e: Editing) -> None:
    """A cancellation that kept its type without its effect would issue the licence."""
    if e.get(_TYPE) in e.draft.get("result_types", ()):
        for key in ("code", "name", "form", "electronic"):
            e.put(("result", key), None)


def _write_type(e: Editing, code: str | None) -> None:
    e.put(_TYPE, code or None)
    if code and code in e.draft.get("papers", {}):
        e.put(("result", "name"), e.draft["papers"][code])


def _write_exception(e: Editing, situation: str, effect: str | None) -> None:
    e.put((*_EXCEPTIONS, situation), effect or None)
    e.put(_EXCEPTIONS, e.get(_EXCEPTIONS) or None)
