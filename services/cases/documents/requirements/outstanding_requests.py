"""Finds documents and answers that staff have requested and that are still missing.

A document that was there before the request does not count as an answer, because staff had seen it or found it
insufficient.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any, Final

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.events import CaseTakenOver
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store
from services.cases.core.transaction import Transaction
from services.cases.documents.absences import store as absences
from services.cases.documents.attachments import domain as attachment_rules
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.waivers import list_waived
from services.cases.documents.declarations import domain as declaration_rules
from services.cases.documents.declarations import store as declarations
from services.cases.documents.evidence import store as evidence
from services.cases.documents.evidence.domain import FETCHED, USED
from services.cases.documents.requirements import correction_effects, from_registries
from services.cases.rules import validation
from services.cases.rules.workflow.action_context import Details, Missing
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import Request, empty_fields, requestable_again, requests_in


def load_requestable(session: Session, case: Case) -> tuple[Missing, ...]:
    """Return what staff may name in another request for a correction. Before the first, the history is not read."""
    return () if case.asked_at is None else requestable_again(store.load_history(session, case.number))


def list_outstanding(
    session: Session, number: str, requests: Sequence[Request], *, with_unsent: bool = False
) -> list[str]:
    """Return the documents that staff named in their last request and that were not provided since then.

    `with_unsent` is for the applicant: files count that they have uploaded and not submitted yet. So does a document
    for which its source is asked, because they can do no more about it.
    """
    if not requests or not requests[-1].documents:
        return []
    request = requests[-1]
    provided = attachments.list_handed_in_since(session, number, request.at, with_unsent=with_unsent)
    provided |= store.list_seen(session, number, request.at)
    statuses = FETCHED if with_unsent else (USED,)
    provided |= {each.document for each in evidence.list_states(session, number) if each.status in statuses}
    provided |= declaration_rules.active_documents(declarations.list_of_case(session, number))
    return [code for code in request.documents if code not in provided]


def answer_errors(session: Session, number: str, item: ServiceItem, form: object, seen: Collection[str]) -> list[Fault]:
    """Return an error for every document and answer of the last request that is still missing.

    `form` is the form that comes with the answer, if any. `seen` are documents that the counter has on paper. If the
    case was imported from a legacy system, its certificate may need answers that nobody has asked for. Staff could not
    ask for them later, so they count as asked for, too.
    """
    history = store.load_history(session, number)
    requests = requests_in(history)
    if not requests:
        return []
    outstanding = list_outstanding(session, number, requests, with_unsent=True)
    if isinstance(form, dict) and conditional_documents.has_conditions(item.description) and _has_row_ids(item, form):
        before = store.load_resolved(session, number, item.description)
        after = conditional_documents.resolve(item.description, validation.as_filed(form, item.validator))
        present = attachments.list_handed_in_since(session, number, requests[-1].at, with_unsent=True)
        present |= attachments.list_handed_in(session, number) | store.list_seen(session, number)
        if case := store.load_case(session, number):
            # not the ID card, because the corrected form may name somebody else
            present.update(list_waived(after, case.applicant))
        outstanding = correction_effects.list_due(before, after, outstanding, present)
    lacking = [code for code in outstanding if code not in seen]
    errors = _document_errors(session, number, lacking) if lacking else []
    named = requests[-1].named
    is_imported = any(entry.event == CaseTakenOver.type for entry in history)
    if not is_imported and not any(each.field for each in named):
        return errors
    answers = form if isinstance(form, dict) else store.load_form(session, number)
    if is_imported:
        named = (*named, *(Missing(field=name) for name in item.list_unanswered(answers)))
    return errors + empty_fields(named, item.validator, answers)


def _has_row_ids(item: ServiceItem, form: Mapping[str, Any]) -> bool:
    """A row without an id is an error of the form, and its documents have no codes."""
    return all(
        form[group.name][row.index].get("id") for group in item.form.groups for row in item.form.rows(group.name, form)
    )


def _document_errors(session: Session, number: str, lacking: Sequence[str]) -> list[Fault]:
    """Return an error for each missing document. It says whether to finish an upload, to replace a file, or to add
    one."""
    uploading, handed_in = attachments.list_uploading(session, number), attachments.list_handed_in(session, number)
    errors = []
    for code in lacking:
        rule, value = ("document", "anew") if code in handed_in else ("document", code)
        rule, value = ("upload", "incomplete") if code in uploading else (rule, value)
        errors.append(Fault(pointer=f"/documents/{code}", rule=rule, value=value))
    return errors


PROVIDED_DOCUMENTS: Final = Prepared(
    "papers_there",
    f"""
    WITH asked AS (SELECT number, joint FROM cases WHERE number = ANY (CAST(:numbers AS text[])))
    SELECT asked.number, file.document, false AS is_seen FROM asked JOIN attachments AS file USING (number)
    WHERE file.joint IS NULL AND file.status = ANY (CAST(:handed_in AS text[]))
        AND NOT {attachments.is_unsent("file")}
    UNION SELECT asked.number, code_in_part(asked.number, file.document), false
    FROM asked JOIN attachments AS file ON file.joint = asked.joint
    WHERE file.status = ANY (CAST(:handed_in AS text[])) AND NOT {attachments.is_unsent("file")}
    UNION SELECT number, document, false FROM asked JOIN declarations USING (number) WHERE demanded_at IS NULL
    UNION SELECT number, document, false FROM asked JOIN evidence USING (number) WHERE status = :used
    UNION SELECT number, document, false FROM ({absences.STANDING}) AS standing
    UNION SELECT number, jsonb_array_elements_text(entry.details -> 'seen'), true
    FROM asked JOIN case_history AS entry USING (number)
    WHERE entry.details ? 'seen' AND NOT {store.is_undone("entry")}
    """,  # noqa: S608
)


def values_of(listed: Iterable[Case]) -> dict[str, Any]:
    """Return the values for `PROVIDED_DOCUMENTS`."""
    numbers = [case.number for case in listed]
    return {"numbers": numbers, "handed_in": list(attachment_rules.HANDED_IN), "used": USED}


def list_lacking(tx: Transaction, listed: Sequence[Case]) -> dict[str, list[str]]:
    """Return for each case the documents that the applicant still has to provide (`lacking`)."""
    rows = PROVIDED_DOCUMENTS.execute(tx.session, values_of(listed)) if listed else ()
    return lacking(tx, listed, (row._asdict() for row in rows))


def lacking(tx: Transaction, listed: Sequence[Case], rows: Iterable[Mapping[str, Any]]) -> dict[str, list[str]]:
    """Return for each case the documents that the applicant still has to provide. `rows` come from
    `PROVIDED_DOCUMENTS`.

    For these, staff have neither a file, an original, a declaration nor evidence. The photo that a certificate shows
    has to be a file.
    """
    items = {case.number: tx.item(case.item, case.item_version).description for case in listed}
    forms = store.load_forms(
        tx.session, [number for number, item in items.items() if conditional_documents.has_conditions(item)]
    )
    items |= {number: conditional_documents.resolve(items[number], form) for number, form in forms.items()}
    provided = {case.number: waived_in(case, items[case.number]) for case in listed}
    for row in rows:
        number, document = row["number"], row["document"]
        if not (row["is_seen"] and document == attachment_rules.printed_in(items[number])):
            provided[number].add(document)
    # most cases of a list have the same item, and lack the same
    known: dict[tuple[int, frozenset[str]], list[str]] = {}
    found = {}
    for number, item in items.items():
        key = id(item), frozenset(provided[number])
        if key not in known:
            absent = attachment_rules.missing(item, provided[number])
            known[key] = [*absent.now, *absent.later]
        found[number] = known[key]
    return found


def require_seen(session: Session, case: Case, item: Mapping[str, Any], details: Details) -> None:
    """Check that a clerk who says which originals they have seen has not forgotten any document without a file.

    Each such document must be in `details.seen`, or in `details.missing` if it follows later. Raise `InvalidInput` for
    each document that is in neither list.
    """
    if details.seen is None:
        return
    known = {*details.seen, *(each.document for each in details.missing if each.document)}
    lacking = [code for code in list_unseen(session, case, item) if code not in known]
    if lacking:
        raise InvalidInput([Fault(pointer=f"/seen/{code}", rule="original", value=code) for code in lacking])


def waived_in(case: Case, item: Mapping[str, Any]) -> set[str]:
    return set(list_waived(item, case.applicant, is_identified=case.is_identified))


def list_unseen(session: Session, case: Case, item: Mapping[str, Any]) -> list[str]:
    """Return the documents of one case that the applicant still has to provide.

    For these, there is neither a file, an original that staff have seen, nor a declaration, and they are not fetched.
    """
    number = case.number
    provided = attachments.list_handed_in(session, number) | store.list_seen(session, number) | waived_in(case, item)
    provided |= declaration_rules.active_documents(declarations.list_of_case(session, number))
    provided |= absences.list_standing(session, number, item)
    provided |= from_registries.of_case(session, number, item["documents"])
    lacking = attachment_rules.missing(store.load_resolved(session, number, dict(item)), provided)
    return [*lacking.now, *lacking.later]


def require_reason(session: Session, case: Case, requested: Sequence[Missing], note: str | None) -> None:
    """Raise `InvalidInput` if staff ask for a document again that was provided, without saying what is wrong with
    it."""
    if case.asked_at is None or note:
        return
    outstanding = list_outstanding(session, case.number, requests_in(store.load_history(session, case.number)))
    errors = [
        Fault(pointer=f"/missing/{n}/text", rule="reason", value=True)
        for n, each in enumerate(requested)
        if each.document and each.document not in outstanding and not (each.text or each.reason)
    ]
    if errors:
        raise InvalidInput(errors)
