"""The editor's card that makes a service automatic."""

from __future__ import annotations

from functools import partial
from typing import Final

from gateway.pages.item_editor.fields import Card, Editing, Field, chinese
from onehall.contracts.actors import IN_PERSON

_PATH: Final = ("automatic",)


def automatic_card(e: Editing) -> Card:
    is_on = e.get(_PATH) is not None
    fields = [Field(_PATH, e.t("automatic.switch"), "flag", value=is_on, write=partial(_switch, e), name="on")]
    if is_on:
        fields += _list_details(e)
    hint = f"{e.t('automatic.about')} {e.t('automatic.system-wins')}"
    return Card("automatic", e.t("automatic.title"), _PATH, fields, hint=hint)


def _list_details(e: Editing) -> list[Field]:
    levels = {IN_PERSON: e.t("automatic.level-3"), 2: e.t("automatic.level-2")}
    fields = [Field((*_PATH, "assurance"), e.t("automatic.level"), "radios", options=levels, default=IN_PERSON)]
    uploads = _list_uploads(e)
    if uploads or e.get((*_PATH, "unread")):
        fields.append(Field((*_PATH, "unread"), e.t("item-key.unread"), "checks", e.t("automatic.unread"), uploads))
    fields.append(Field((*_PATH, "listed"), e.t("item-key.listed"), "flag"))
    for field in fields:
        field.write = partial(_write_detail, e, str(field.path[-1]))
    return fields


def _list_uploads(e: Editing) -> dict[str, str]:
    return {
        code: chinese(e.get(("documents", code, "name")))
        for code in e.rest(("documents",), ())
        if e.get(("documents", code, "source"), "applicant") == "applicant"
    }


def _switch(e: Editing, is_on: bool) -> None:
    """The tick also proposes the uploads that nothing can prove, because hardly any imported guide is without one."""
    if not is_on:
        e.put(_PATH, None)
        return
    e.put(_PATH, {"assurance": IN_PERSON})
    _write_detail(e, "unread", [code for code in _list_uploads(e) if code in e.draft.get("unprovable", ())])


def _write_detail(e: Editing, key: str, value: object) -> None:
    """`put` would remove the mapping with its last key, and so switch automatic approval off."""
    details = e.rest(_PATH, [key])
    if value:
        details[key] = value
    e.put(_PATH, details)
