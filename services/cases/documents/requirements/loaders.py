"""Collects the facts for checklists. What an item cannot have costs no statement."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from onehall.contracts.actors import is_company
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.validation.automatic_rules import is_generated
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.absences import store as absences
from services.cases.documents.attachments import joint_documents
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.access import is_visible
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.confirmations import store as confirmations
from services.cases.documents.confirmations.record import find_capacity, make_check_code
from services.cases.documents.declarations import store as declarations
from services.cases.documents.evidence import store as evidence_store
from services.cases.documents.evidence.source_lookup import list_linked_types
from services.cases.documents.requirements import store, ways
from services.cases.documents.requirements.checklist import Checklist, build, can_all_wait, list_documents
from services.cases.documents.requirements.ways import Category, Facts, Visit
from services.cases.rules import online_forms
from services.cases.rules.workflow import correction_history
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import AWAITING, ENDED, OPEN, SUBMITTED

_KEEP_LINES: Final = (Category.UPLOADED, Category.SEEN, Category.FETCHED)


@dataclass(frozen=True, slots=True)
class Application:
    """A draft, case or joint case. `owner` is its id or number, and `facts` are what the caller knows already."""

    owner: str
    applicant: str
    item: dict[str, Any]
    answers: Mapping[str, Any]
    facts: Facts = Facts()  # noqa: RUF009 - it is immutable

    def add(self, **facts: Any) -> Application:
        return replace(self, facts=replace(self.facts, **facts))


def load_for_item(tx: Transaction, item: dict[str, Any], applicant: str, obtainable: Collection[str]) -> Checklist:
    """Return what somebody needs who has not begun an application."""
    return build(item, None, _add_known(tx, item, applicant, Facts(obtainable=obtainable, is_filed=False)))


def load_for_draft(tx: Transaction, draft: Application) -> Checklist:
    files = attachments.list_of_draft(tx.session, tx.ciphers.files, draft.owner, tx.actor.member)
    return complete(
        tx, store.DRAFTS, draft.add(files=files, absent=absences.load_of_draft(tx, draft.owner, draft.item))
    )


def load_for_drafts(tx: Transaction, drafts: Sequence[Application]) -> dict[str, Checklist]:
    ids = [draft.owner for draft in drafts]
    files = attachments.list_of_many(tx.session, tx.ciphers.files, drafts=ids)
    absent = absences.load_of_drafts(tx, ids)
    loaded = []
    for draft in drafts:
        own = [file for file in files[draft.owner] if not file.is_withheld_from(tx.actor.member)]
        loaded.append(draft.add(files=own, absent=absent[draft.owner]))
    return _complete_all(tx, store.DRAFTS, loaded)


def list_due_at_filing(tx: Transaction, new: Application, *, is_joint: bool, is_whole: bool) -> list[str]:
    """Return what a new case or joint case must have and lacks. Most items need no document before the acceptance, so
    evidence and files are read only while something is due."""

    def is_anything_due() -> bool:
        return bool(build_from_rows(tx, new, ()).list_due_at_filing(is_whole=is_whole))

    if not is_whole and can_all_wait(new.item):
        return []
    if _list_fetchable(new.item) and is_anything_due():
        stored = load_evidence_of_joint(tx, new.owner, new.item) if is_joint else load_evidence(tx, new.owner)
        new = new.add(evidence={**stored, **new.facts.evidence})
    if not is_anything_due():
        return []
    if not is_joint:
        return load_for_new_case(tx, new).list_due_at_filing(is_whole=is_whole)
    new = new.add(files=attachments.list_of_joint(tx.session, tx.ciphers.files, new.owner))
    return complete(tx, store.JOINT_CASES, new).list_due_at_filing(is_whole=is_whole)


def load_for_new_case(tx: Transaction, new: Application) -> Checklist:
    """Add the files to what a filing says."""
    return complete(tx, store.CASES, new.add(files=attachments.list_of_case(tx.session, tx.ciphers.files, new.owner)))


def load_evidence(tx: Transaction, number: str) -> dict[str, str]:
    return {evidence.document: evidence.status for evidence in evidence_store.list_states(tx.session, number)}


def load_evidence_of_joint(tx: Transaction, joint: str, item: Mapping[str, Any]) -> dict[str, str]:
    """A document that is fetched for one part counts for all, because the others get it from that part."""
    fetchable = _list_fetchable(item)
    return evidence_store.list_fetched_of_joint(tx.session, joint, fetchable) if fetchable else {}


def load_for_page(
    tx: Transaction,
    found: cases.LoadedCase,
    item: dict[str, Any],
    *,
    history: Sequence[Any],
    files: Sequence[Attachment],
    evidence: Mapping[str, str],
) -> Checklist:
    """Return a case's checklist for the actor, from the records that a page shows anyway."""
    case = found.case
    requests = correction_history.requests_in(history)
    facts = Facts(
        is_identified=case.is_identified,
        is_by_representative=case.is_by_representative,
        is_for_applicant=tx.actor.subject == case.applicant,
        files=[file for file in files if is_visible(tx, file)],
        seen=correction_history.documents_seen(history),
        declarations=declarations.list_of_case(tx.session, case.number) if found.has_declarations else [],
        evidence=evidence,
        absent=absences.load_of_case(tx, case.number, item),
        demanded=correction_history.documents_demanded(history),
        request=requests[-1] if requests else None,
        is_answer_awaited=case.status in AWAITING,
        visit=_find_visit(tx.item(case.item, case.item_version), case, has_answers=True),
    )
    facts = add_online_forms(tx, case, found.form, facts)
    if case.joint:
        facts = _without_files_of_other_parts(item, found.form, facts)
    return complete(tx, store.CASES, Application(case.number, case.applicant, item, found.form, _keep_lines(facts)))


def add_online_forms(tx: Transaction, case: Case, answers: Mapping[str, Any], facts: Facts) -> Facts:
    item = tx.item(case.item, case.item_version)
    if case.joint or not item.online_forms:
        return facts
    given = confirmations.list_for_case(tx, case)
    confirmed = {confirmation.document for confirmation in given}
    fillable = [
        document.code
        for document in item.online_forms
        if document.code in confirmed or not online_forms.is_left_blank(document, item.form, answers)
    ]
    is_own = tx.actor.subject == case.applicant and case.status in OPEN
    may_confirm = is_own and find_capacity(tx.actor, tx.confirmation_assurance) is not None
    check_code = make_check_code(item, case.applicant, answers)
    return replace(facts, confirmations=given, check_code=check_code, fillable=fillable, may_confirm=may_confirm)


def load_for_case(tx: Transaction, case: Case, *, is_for_applicant: bool = False) -> Checklist:
    """Actions are checked against this, so unlike a list it fails if it needs a form that is unreadable."""
    rows = _load_records(tx, [case])
    return build_for_cases(tx, [case], rows, is_for_applicant=is_for_applicant, is_strict=True)[case.number]


def load_for_cases(tx: Transaction, listed: Sequence[Case], *, is_for_applicant: bool = False) -> dict[str, Checklist]:
    """Return the checklists by the numbers of their cases, as staff see them or as the applicants do. They say how
    documents are provided, but have no files, declarations or reasons to show."""
    return build_for_cases(tx, listed, _load_records(tx, listed), is_for_applicant=is_for_applicant)


def count_missing(tx: Transaction, listed: Sequence[Case], rows: Iterable[store.Row]) -> dict[str, int]:
    """Return how many documents the applicants still have to hand in, by the numbers of the cases that lack any.

    Only cases that staff have not answered yet count. Afterwards, staff say what they need.
    """
    submitted = [case for case in listed if case.status == SUBMITTED]
    if not submitted:
        return {}
    checklists = build_for_cases(tx, submitted, rows, is_for_applicant=True)
    return {number: len(checklist.missing) for number, checklist in checklists.items() if checklist.missing}


def is_lacking(tx: Transaction, case: Case) -> bool:
    """Whether `count_missing` counts the case."""
    return case.status == SUBMITTED and bool(count_missing(tx, [case], _load_records(tx, [case])))


def _load_records(tx: Transaction, listed: Sequence[Case]) -> list[store.Row]:
    rows = store.RECORDS.execute(tx.session, {"numbers": [case.number for case in listed]}) if listed else ()
    return [row._asdict() for row in rows]


def build_for_cases(
    tx: Transaction,
    listed: Sequence[Case],
    rows: Iterable[store.Row],
    *,
    is_for_applicant: bool = False,
    is_strict: bool = False,
) -> dict[str, Checklist]:
    """`rows` come from `store.RECORDS`, which a list can send together with its other statements."""
    items = tx.find_items(listed)
    conditional = {item for item in set(items.values()) if conditional_documents.has_conditions(item.description)}
    load_forms = cases.load_forms if is_strict else cases.load_readable_forms
    forms = load_forms(tx, [number for number, item in items.items() if item in conditional])
    by_case = _group(rows)
    # Most cases of a list have the same item, and lack the same.
    built: dict[object, Checklist] = {}
    checklists = {}
    for case in listed:
        item = items[case.number]
        own = by_case[case.number]
        visit = _find_visit(item, case, has_answers=False)
        key: object = case.number
        if case.number not in forms and all(row["way"] != store.DEMANDED for row in own):
            provided = frozenset((row["way"], row["document"]) for row in own)
            key = item, is_company(case.applicant), case.is_identified, case.is_by_representative, visit, provided
        if key not in built:
            facts = Facts(
                is_identified=case.is_identified,
                is_by_representative=case.is_by_representative,
                is_for_applicant=is_for_applicant,
                is_answer_awaited=case.status in AWAITING,
                visit=visit,
            )
            application = Application(case.number, case.applicant, item.description, forms.get(case.number, {}), facts)
            built[key] = build_from_rows(tx, application, own, is_part=case.joint is not None)
        checklists[case.number] = built[key]
    return checklists


def build_from_rows(
    tx: Transaction, case: Application, rows: Sequence[store.Row], *, is_part: bool = False
) -> Checklist:
    facts = store.add_records(_add_known(tx, case.item, case.applicant, case.facts), rows)
    if is_part:
        facts = _without_files_of_other_parts(case.item, case.answers, facts)
    return build(case.item, case.answers, _keep_lines(facts))


def _find_visit(item: ServiceItem, case: Case, *, has_answers: bool) -> Visit | None:
    """A batch loads no forms for this. In a procedure with branches, a visit may be ahead until the case has ended."""
    if item.handling != "visit" or case.status in ENDED:
        return Visit.NONE
    if not has_answers and any(step.in_person and step.needed_if for step in item.procedure.steps.values()):
        return Visit.DEPENDS_ON_ANSWERS
    line = item.procedure.line
    current = item.procedure.step(case.step, case.status)
    is_over = current in line and not any(step.in_person for step in line[line.index(current) :])
    return Visit.NONE if is_over else None


def _list_fetchable(item: Mapping[str, Any]) -> set[str]:
    """Return the documents that a source can give although the applicant could also hand them in."""
    return {
        document.code
        for document in list_documents(item)
        if "record" in document.described
        or (document.source == "applicant" and (document.keys or list_linked_types(document)))
    }


def _add_known(tx: Transaction, item: Mapping[str, Any], applicant: str, facts: Facts) -> Facts:
    """Add the facts that need no statement."""
    generated = [document.code for document in list_documents(item) if is_generated(document, tx.catalogue)]
    return replace(facts, is_company=is_company(applicant), generated=generated)


def complete(tx: Transaction, asked: str, application: Application) -> Checklist:
    """Run the SQL of the ways that cannot `find` their records in the facts. `asked` is one of `store`'s selections."""
    return _complete_all(tx, asked, [application])[application.owner]


def _complete_all(tx: Transaction, asked: str, applications: Sequence[Application]) -> dict[str, Checklist]:
    known = [
        replace(application, facts=_add_known(tx, application.item, application.applicant, application.facts))
        for application in applications
    ]
    unread = [way for way in ways.WAYS if way.sql and not way.find and _may_provide(way, known)]
    owners = [application.owner for application in known]
    rows = _group(store.list_records(tx.session, asked, owners, unread) if unread else ())
    return {
        application.owner: build(
            application.item, application.answers, store.add_records(application.facts, rows[application.owner])
        )
        for application in known
    }


def _may_provide(way: ways.Way, applications: Sequence[Application]) -> bool:
    return any(
        way.rule(document, application.facts)
        for application in applications
        for document in list_documents(application.item)
    )


def _without_files_of_other_parts(item: dict[str, Any], answers: Mapping[str, Any], facts: Facts) -> Facts:
    """Unsent files stay, because the answers that call for them are not saved yet."""
    if not conditional_documents.has_conditions(item):
        return facts
    needed = joint_documents.list_needed(item, answers, facts.demanded)
    files = [file for file in facts.files if file.joint is None or file.is_unsent or file.document in needed]
    records = dict(facts.records)
    for way in records.keys() & {ways.UPLOADED, ways.REUSED}:
        records[way] = {code: at for code, at in records[way].items() if code in needed}
    return replace(facts, files=files, records=records)


def _keep_lines(facts: Facts) -> Facts:
    """A case keeps the documents that were requested or handed in, whatever a correction does to its answers."""
    kept = {*facts.demanded, *(file.document for file in facts.files)}
    for way in ways.WAYS:
        if way.find and way.category in _KEEP_LINES and (way is not ways.UNSENT or facts.is_for_applicant):
            kept.update(way.list_records(facts) or ())
    return replace(facts, kept=kept)


def _group(rows: Iterable[store.Row]) -> defaultdict[str, list[store.Row]]:
    grouped = defaultdict[str, list[store.Row]](list)
    for row in rows:
        grouped[row["owner"]].append(row)
    return grouped
