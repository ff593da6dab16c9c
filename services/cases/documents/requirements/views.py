"""A checklist as plain JSON."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from chassis.domain.responses.confirmations import OnlineFormView
from chassis.domain.responses.documents import DocumentsView, DocumentView
from services.cases.documents.absences.domain import is_excusable
from services.cases.documents.attachments.domain import Attachment, documents_of
from services.cases.documents.attachments.views import attachment_view, listed_view
from services.cases.documents.confirmations.record import find_confirmation
from services.cases.documents.declarations.views import declaration_view
from services.cases.documents.requirements.checklist import Checklist, Line, State
from services.cases.documents.requirements.ways import Category


def documents_view(checklist: Checklist, member: str | None = None) -> DocumentsView:
    """`member` is the reader, if they act for a company."""
    facts = checklist.facts
    lines = checklist.lines
    uploaded = {line.code for line in lines if line.has(Category.UPLOADED)}
    declared = {declaration.document for declaration in facts.declarations}
    view: DocumentsView = {
        "asked": _list_uploads(checklist.item, facts.files, member),
        "missing": checklist.missing,
        "may_follow": checklist.list_in(State.MAY_FOLLOW),
        "until_acceptance": checklist.list_in(State.DUE_BY_ACCEPTANCE),
        "declared": [
            declaration_view(declaration, is_handed_in=declaration.document in uploaded)
            for declaration in facts.declarations
        ],
        "declarable": [line.code for line in lines if line.may_declare and line.code not in declared],
        "seen": sorted(line.code for line in lines if any(way.category is Category.SEEN for way in line.recorded)),
        "fetched": sorted(line.code for line in lines if line.has(Category.FETCHED)),
    }
    waived = list(waivers_view(checklist))
    if waived or any(line.document.is_own_id for line in lines):
        view["waived"] = waived
    excusable = [
        line.code
        for line in lines
        if is_excusable(line.document) and line.code not in facts.demanded
        if line.state is State.STATED_ABSENT or not line.ways
    ]
    if excusable:
        view["may_be_absent"] = excusable
        view["absent"] = {code: facts.absent.get(code, "") for code in checklist.list_in(State.STATED_ABSENT)}
    if forms := [_describe_form(checklist, line) for line in lines if line.code in facts.fillable]:
        view["forms"] = forms
    return view


def _describe_form(checklist: Checklist, line: Line) -> OnlineFormView:
    confirmation = find_confirmation(checklist.facts.confirmations, line.code)
    return {
        "document": line.code,
        "statement": line.document.statement,
        "may_confirm": line.code in checklist.confirmable,
        "check_code": checklist.facts.check_code,
        "confirmation": confirmation.view() if confirmation and line.has(Category.CONFIRMED) else None,
    }


def waivers_view(checklist: Checklist) -> dict[str, str]:
    """Map the waived documents to the names of their ways, by which pages find their words."""
    return {
        line.code: way.name
        for line in checklist.lines
        for way in reversed(line.ways)
        if way.category is Category.WAIVED
    }


def uploads_by_rule(rules: list[dict[str, Any]], files: Sequence[Attachment], member: str | None) -> list[DocumentView]:
    views = _list_uploads({"documents": rules}, files, member)
    for view in views:
        view["files"] += [attachment_view(each) for each in files if each.document.startswith(f"{view['code']}--")]
    return views


def _list_uploads(item: Mapping[str, Any], files: Sequence[Attachment], member: str | None) -> list[DocumentView]:
    return [
        {
            "code": document.code,
            "types": list(document.types),
            "legacy_types": list(document.legacy_types),
            "takes_text": document.takes_text,
            "most": document.max_files,
            "most_bytes": document.max_bytes,
            "files": [listed_view(file, member) for file in files if file.document == document.code],
        }
        for document in documents_of(item).values()
    ]
