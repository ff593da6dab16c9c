"""Forms that are filled in online: the checkboxes of their statements, and who has confirmed them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.confirmations import ConfirmationView
from chassis.domain.responses.documents import DocumentsView
from gateway.i18n import Catalogue
from onehall.contracts.questions import Document

CONFIRM: Final = "_confirm"
_MAX_FORMS: Final = 50


@dataclass(frozen=True, slots=True)
class OnlineForm:
    code: str
    name: str
    statement: str
    may_confirm: bool
    is_required: bool
    is_due: bool
    check_code: str
    confirmation: ConfirmationView | None
    fault: str


def has_online_forms(item: Mapping[str, Any]) -> bool:
    return any(document.get("filled_online") for document in item.get("documents", ()))


def describe_forms(
    item: Mapping[str, Any], found: DocumentsView, translate: Catalogue, errors: Mapping[str, str] | None = None
) -> list[OnlineForm]:
    """`errors` are those of documents, by their codes."""
    views = {form["document"]: form for form in found.get("forms", ())}
    forms = []
    for document in map(Document.of, item["documents"] if views else ()):
        if view := views.get(document.code):
            form = OnlineForm(
                code=document.code,
                name=translate.pick(document.name),
                statement=translate.pick(view["statement"]),
                may_confirm=view["may_confirm"],
                is_required=document.is_required,
                is_due=document.code in (*found["missing"], *found["may_follow"], *found.get("absent", ())),
                check_code=view["check_code"],
                confirmation=view["confirmation"],
                fault=translate("online-form.tick") if view["may_confirm"] and document.code in (errors or ()) else "",
            )
            forms.append(form)
    return forms


def list_without_upload(found: DocumentsView) -> set[str]:
    return {form["document"] for form in found.get("forms", ()) if form["may_confirm"] or form["confirmation"]}


def read_ticked(posted: FormData) -> list[str]:
    return list(dict.fromkeys(str(code)[:64] for code in posted.getlist(CONFIRM)))[:_MAX_FORMS]
