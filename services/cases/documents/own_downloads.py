"""Lists what applicants may download of their own cases. Each download checks the access again."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from chassis.domain.responses.own_downloads import OwnForm, OwnResult, OwnUpload
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import access, step_files
from services.cases.documents.attachments.domain import CLEAN, Attachment
from services.cases.documents.results.answer_access import find_answer_refusal
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.views import name_result
from services.cases.rules.workflow.case import Case


def list_uploads(tx: Transaction, case: Case, attached: Sequence[Attachment]) -> list[OwnUpload]:
    """An office's result file is left out, because applicants get it with the result."""
    item = tx.item(case.item, case.item_version)
    names = _name_documents(item)
    uploads = []
    for file in attached:
        if file.status != CLEAN or file.is_result or not access.is_visible(tx, file):
            continue
        if file.is_of_step:
            _, step = step_files.key_of(file)
            if not step_files.may_read(tx.actor, case, item.procedure.steps[step]):
                continue
        document, _, _row = file.document.partition("--")
        uploads.append(OwnUpload(id=file.id, name=file.name, document_name=names.get(document)))
    return uploads


def list_forms(tx: Transaction, case: Case, answers: Mapping[str, Any]) -> list[OwnForm]:
    """List the forms that were filled in online. The parts of a joint case have no prints."""
    item = tx.item(case.item, case.item_version)
    if case.joint or not item.online_forms:
        return []
    names = _name_documents(item)
    return [
        OwnForm(document=applicable.code, name=names[applicable.document.code])
        for applicable in item.form.documents_for(answers)
        if applicable.document.is_filled_online
    ]


def describe_result(tx: Transaction, case: Case, issued: Sequence[tuple[Result, Content]]) -> OwnResult | None:
    """Describe the newest of a case's results, unless it is withheld from the caller."""
    if not issued:
        return None
    result, content = issued[-1]
    if find_answer_refusal(tx, case, content):
        return None
    item = tx.item(result.item, result.item_version)
    return OwnResult(name=name_result(result, content, item), issued_on=result.issued_on.isoformat())


def _name_documents(item: ServiceItem) -> dict[str, dict[str, str]]:
    return {document["code"]: document["name"] for document in item.description.get("documents", ())}
