"""The documents of an application as plain JSON."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from chassis.domain.responses.documents import DocumentsView, DocumentView
from onehall.contracts.questions import ApplicableDocument, Document, conditional_documents
from services.cases.documents.absences.domain import list_excusable
from services.cases.documents.attachments import domain
from services.cases.documents.attachments.domain import Attachment, declarable, printed_in
from services.cases.documents.attachments.views import attachment_view, listed_view
from services.cases.documents.declarations.domain import Declaration, active_documents
from services.cases.documents.declarations.views import declaration_view
from services.cases.rules.workflow.correction_history import documents_seen, requests_in


def documents_view(
    item: Mapping[str, Any],
    attachments: Sequence[Attachment],
    declared: Sequence[Declaration] = (),
    demanded: Collection[str] = (),
    seen: Collection[str] = (),
    fetched: Collection[str] = (),
    *,
    waived: Collection[str] = (),
    absent: Mapping[str, str] | None = None,
    member: str | None = None,
) -> DocumentsView:
    """Return the documents of an application: each one with its files, and the codes of those that are missing.

    `declared` are the declarations that replace documents. Those in `fetched` or `waived` are not missing. `member` is
    the reader, if they act for a company. Nor are those for which `absent` has a reason, until they are `demanded`.

    In the result, `declarable` has the documents that may still be declared. Documents that staff have `demanded`, or
    whose originals they have `seen`, are not among them.
    """
    present = {each.document for each in attachments if each.status in domain.HANDED_IN}
    # the photo that a certificate shows has to be a file
    originals = set(seen) - {printed_in(item)}
    provided = present.union(active_documents(declared), originals, fetched, waived)
    excusable = [code for code in list_excusable(item) if code not in provided and code not in demanded]
    reasons = {code: absent[code] for code in excusable if absent and code in absent}
    lacking = domain.missing(item, provided.union(reasons))
    settled = present.union(demanded, seen, fetched, waived, (each.document for each in declared))
    document_views: list[DocumentView] = [
        {
            "code": document.code,
            "types": list(document.types),
            "legacy_types": list(document.legacy_types),
            "most": document.max_files,
            "most_bytes": document.max_bytes,
            "files": [listed_view(each, member) for each in attachments if each.document == document.code],
        }
        for document in domain.documents_of(item).values()
    ]
    view: DocumentsView = {
        "asked": document_views,
        "missing": list(lacking.now),
        "may_follow": list(lacking.later),
        "until_acceptance": list(lacking.by_acceptance),
        "declared": [declaration_view(each) | {"is_handed_in": each.document in present} for each in declared],
        "declarable": [code for code in declarable(item) if code not in settled],
        "seen": sorted(seen),
        "fetched": sorted(fetched),
    }
    if waived or any(Document.of(document).is_own_id for document in item.get("documents", ())):
        view["waived"] = list(waived)
    if excusable:
        view["may_be_absent"] = excusable
        view["absent"] = reasons
    return view


def resolve_for_case(
    item: dict[str, Any],
    form: Mapping[str, Any],
    files: Sequence[Attachment],
    history: Sequence[Any],
    fetched: Collection[str],
) -> dict[str, Any]:
    """Return the item with the documents that a case needs, and any others that were requested or provided."""
    if not conditional_documents.has_conditions(item):
        return item
    requested = (code for each in requests_in(history) for code in each.documents)
    also = {*(each.document for each in files), *requested, *documents_seen(history), *fetched}
    resolved = conditional_documents.resolve(item, form, also)
    # a correction that is not sent yet may have files for rows that it will add
    unsent = {each.document for each in files if each.answers is not None} - domain.documents_of(resolved).keys()
    resolved["documents"] += [
        ApplicableDocument(Document.of(each), None).described
        | {"code": code, "required": False, "may_be_declared": False}
        for code in sorted(unsent)
        for each in item["documents"]
        if code.startswith(f"{each['code']}--")
    ]
    return resolved


def uploads_by_rule(rules: list[dict[str, Any]], files: Sequence[Attachment], member: str | None) -> list[DocumentView]:
    views = documents_view({"documents": rules}, files, member=member)["asked"]
    for view in views:
        view["files"] += [attachment_view(each) for each in files if each.document.startswith(f"{view['code']}--")]
    return views
