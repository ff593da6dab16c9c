"""Queries about joint cases. The common progress and history are computed from the parts and never stored."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from chassis.domain.case_outcome import GRANTED
from chassis.domain.responses.cases import JointName, PartEntry
from chassis.domain.responses.joint_cases import (
    DifferingField,
    JointContext,
    JointHistoryEntry,
    JointList,
    JointPart,
    JointRow,
    JointSummary,
    PartState,
    WaitingPart,
    WholeJoint,
)
from chassis.util.pagination import cursor_after, decode, require_limit
from chassis.util.timestamps import time_view
from onehall.contracts import access
from onehall.contracts.actors import Actor
from onehall.contracts.collection import OUTCOMES
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.joint_parts import joint_code
from services.cases.city.cross_region.offices import describe_offices
from services.cases.core import access_log, handler_id_masking, protected_answers
from services.cases.core.authorization_sql import Scope
from services.cases.core.joint_parts import domain, store
from services.cases.core.joint_parts.domain import JointCase, Part, Progress
from services.cases.core.transaction import Transaction
from services.cases.core.views import entry_view, list_unused_consents, promise_view, readable
from services.cases.documents.evidence import joint_sharing
from services.cases.documents.requirements import joint as joint_documents
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import REQUESTS
from services.cases.rules.workflow.event_details import iso
from services.cases.rules.workflow.outcome import find_outcome
from services.cases.rules.workflow.tasks import list_tasks

_REASONED: Final = ("case.refused", "case.not-accepted")


def list_joint_cases(tx: Transaction, cursor: str | None, limit: int | None) -> JointList:
    """List the applicant's own joint cases with their progress, the newest first."""
    if not tx.actor.subject or roles.is_api_client(tx.actor):
        raise NotPermitted("list_joint_cases")
    size, before = require_limit(limit), decode(cursor, is_case_number)
    rows = store.list_of(tx.session, Scope.of(tx.actor), before, size + 1)
    parts = store.parts_of(tx.session, [joint.number for joint in rows[:size]])
    items = [_joint_row(tx, joint, domain.progress(parts[joint.number])) for joint in rows[:size]]
    return JointList(items=items, next=cursor_after(rows, size, lambda joint: joint.number))


def get_joint_case(tx: Transaction, number: str) -> WholeJoint:
    """Return everything that a page about the joint case shows.

    For readers other than the applicant, the access to each part with a visible history is logged.
    """
    joint = store.load(tx.session, number) if is_case_number(number) else None
    if joint is None:
        raise NotFound("joint case", number)
    return whole_view(tx, joint)


def is_visible(tx: Transaction, number: str) -> bool:
    """Return whether this is the number of a joint case that the actor may open."""
    joint = store.load(tx.session, number) if is_case_number(number) else None
    return joint is not None and bool(domain.roles_of(tx.actor, joint, store.load_parts(tx.session, number)))


def get_part(tx: Transaction, number: str, item: str) -> WaitingPart:
    """Return the form of a part that has not begun, for its applicant.

    The access is logged if somebody acts for the applicant.
    """
    joint = store.load(tx.session, number) if is_case_number(number) else None
    parts = store.load_parts(tx.session, number) if joint else []
    part = next((each for each in parts if each.item == item), None)
    if joint is None or part is None or domain.roles_of(tx.actor, joint, parts) != (states.CITIZEN,):
        raise NotFound("joint case", number)
    if not part.is_held:
        raise NotFound("part", item)
    access_log.log_personal_data_access(tx, joint.applicant, access.CASE)
    offered = tx.item(part.item, part.item_version)
    form, _ = store.load_held(tx, number, item)
    masked = handler_id_masking.masked_fields(tx, offered)
    return {
        "item": offered.description,
        "form": handler_id_masking.mask(masked, protected_answers.withhold(tx, offered, form)),
    }


def whole_view(tx: Transaction, joint: JointCase) -> WholeJoint:
    """Return the progress and the history of all parts, and the answers that differ between parts."""
    parts = store.load_parts(tx.session, joint.number)
    roles = domain.roles_of(tx.actor, joint, parts)
    if not roles:
        raise NotFound("joint case", joint.number)
    seen = {part.case.number for part in parts if part.case and _may_read_part(tx.actor, part.case)}
    for part in parts:
        if part.case is not None and part.case.number in seen:
            access_log.log_access(tx, part.case, access.HISTORY)
    progress = domain.progress(parts)
    before = _open_before(tx.actor, roles, parts, seen)
    items = {part.item: tx.item(part.item, part.item_version) for part in parts}
    entries = readable(store.load_history(tx, joint.number), tx.actor)
    shown = []
    for each in progress:
        earlier = [entry for entry in entries if _is_before(entry, each.part, before)]
        part_view = _part_view(tx, each, items[each.part.item], earlier)
        if each.part.case and each.part.case.number in seen:
            _open_part(part_view, each.part.case, entries)
        shown.append(part_view)
    history: list[JointHistoryEntry] = []
    for entry in entries:
        if entry.number in seen or (entry.number is None and entry.item in before):
            name = items[entry.item].name
            history.append({**entry_view(entry), "number": entry.number, "item": entry.item, "item_name": name})
    whole = tx.item(joint.item, joint.item_version)
    view: WholeJoint = {
        **_summarize(tx, joint, progress),
        "parts": shown,
        "history": history,
        "named": None,
        "differing": [],
        "actions": [],
        "wish": whole.description.get("wishes", {}).get("sent"),
    }
    if roles != (states.CITIZEN,):
        return view
    held = store.load_forms(tx, joint.number)
    open_items = {each.part.item: items[each.part.item] for each in progress if each.is_open}
    view["named"] = _named_in(whole, held)
    view["differing"] = differing_answers(whole, held, open_items)
    view["actions"] = domain.actions_of(parts)
    filed = {entry.number: entry.details or {} for entry in entries if entry.sequence == 1}
    if unused := list_unused_consents(
        {number: details.get("unused_consents", {}) for number, details in filed.items()}
    ):
        view["unused_consents"] = unused
    return view


def with_documents(tx: Transaction, whole: WholeJoint) -> WholeJoint:
    """Add the documents if the reader is the applicant, who hands them in for all parts together.

    Staff read them in the part that they work on.
    """
    if whole["applicant"] != tx.actor.subject:
        return whole
    number, parts = whole["number"], store.load_parts(tx.session, whole["number"])
    documents, descriptions = joint_documents.list_documents(tx, number, parts)
    requested = _list_requested(parts, whole["history"])
    handed_in = {document["code"] for document in documents["asked"] if document["files"]}
    return {
        **whole,
        "documents": documents,
        "asked_documents": [each | {"required": True} if each["code"] in requested else each for each in descriptions],
        "unseen_evidence": joint_sharing.list_unseen(tx, number),
        "unsettled_evidence": joint_sharing.list_unsettled(tx, number, parts, handed_in),
    }


def _list_requested(parts: Sequence[Part], history: Sequence[JointHistoryEntry]) -> set[str]:
    """Return the joint codes of the documents that staff wait for. Even an optional one has to be handed in then."""
    latest = {entry["number"]: entry for entry in history if entry["event"] in REQUESTS}
    requested: set[str] = set()
    for part in parts:
        if part.case is None or part.case.answer_by is None or part.case.number not in latest:
            continue
        missing = latest[part.case.number].get("details", {}).get("missing", ())
        requested.update(joint_code(part.documents, each["document"]) for each in missing if each.get("document"))
    return requested


def context_of(tx: Transaction, case: Case) -> JointContext | None:
    """Return the joint case that this case belongs to, with the state of every part but without forms."""
    joint = store.load(tx.session, case.joint) if case.joint else None
    if joint is None:
        return None
    before: list[PartEntry] = [entry_view(entry) for entry in store.load_before(tx.session, joint.number, case.item)]
    return {**_joint_row(tx, joint, domain.progress(store.load_parts(tx.session, joint.number))), "before": before}


def brief_views(tx: Transaction, cases: Sequence[Case]) -> dict[str, JointName]:
    """Map the number of each joint case that has one of these cases to its name."""
    items = store.items_of(tx.session, sorted({case.joint for case in cases if case.joint}))
    return {number: {"number": number, "item_name": tx.catalogue.name_of(item)} for number, item in items.items()}


def add_endings(tx: Transaction, joints: Mapping[str, JointName]) -> None:
    """Give these joint cases, by their numbers, their `outcome` and the names of their parts that have `not_begun`."""
    for number, parts in store.parts_of(tx.session, sorted(joints)).items():
        progress = domain.progress(parts)
        outcome = domain.find_joint_outcome(progress)
        not_begun = [tx.catalogue.name_of(each.part.item) for each in progress if each.state == domain.NOT_BEGUN]
        joints[number]["outcome"] = outcome.value if outcome else None
        joints[number]["not_begun"] = not_begun


def _joint_row(tx: Transaction, joint: JointCase, progress: list[Progress]) -> JointRow:
    return {**_summarize(tx, joint, progress), "parts": [_state_view(tx, each) for each in progress]}


def _summarize(tx: Transaction, joint: JointCase, progress: list[Progress]) -> JointSummary:
    outcome = domain.find_joint_outcome(progress)
    return {
        "number": joint.number,
        "item": joint.item,
        "item_name": tx.catalogue.name_of(joint.item),
        "item_version": joint.item_version,
        "applicant": joint.applicant,
        "channel": joint.channel,
        "submitted_at": time_view(joint.submitted_at),
        "is_open": outcome is None,
        "outcome": outcome.value if outcome else None,
    }


def _may_read_part(actor: Actor, case: Case) -> bool:
    """Return whether the actor may read the history of this part. Officers may do so for parts of their own
    department."""
    return bool(roles.roles_of(actor, case))


def _open_before(actor: Actor, roles: Sequence[str], parts: Sequence[Part], seen: set[str]) -> set[str]:
    """Return the parts for which the actor may read the history from before the part had a case.

    These are the parts whose case they may read. The applicant and clerks may also read it for parts without a case.
    """
    reads_all = actor.has_role(states.CLERK) or states.CITIZEN in roles
    return {part.item for part in parts if (part.case.number in seen if part.case else reads_all)}


def _open_part(view: JointPart, case: Case, entries: Sequence[Any]) -> None:
    """Add what only those learn who may open the part's case, such as why it was refused."""
    view["can_open"] = True
    view["has_result"] = case.decision is not None
    if case.decision == "refused" or case.status == states.NOT_ACCEPTED:
        for entry in entries:
            if entry.number == case.number and entry.event in _REASONED:
                view["reason"] = entry.note


def _is_before(entry: Any, part: Part, opened: set[str]) -> bool:
    return entry.number is None and entry.item == part.item and part.item in opened


def _describe_outcome(tx: Transaction, part: Part) -> str | None:
    outcome = find_outcome(part.case, tx.now) if part.case else None
    return outcome.value if outcome else None


def _state_view(tx: Transaction, each: Progress) -> PartState:
    catalogue = tx.catalogue
    case = each.part.case
    return {
        "item": each.part.item,
        "item_name": catalogue.name_of(each.part.item),
        "state": each.state,
        "outcome": _describe_outcome(tx, each.part),
        "because": [{"item": item, "item_name": catalogue.name_of(item)} for item in each.because],
        "number": case.number if case else None,
        "department": case.handed_over(catalogue.handovers.successors).handled_by if case else None,
    }


def _name_office(tx: Transaction, case: Case | None, item: ServiceItem) -> dict[str, str] | None:
    if case is None:
        return tx.catalogue.authority_name(item)
    offices = describe_offices(tx.places, tx.catalogue, item, case)
    return (offices["helping"] or offices["competent"])["name"]


def _part_view(tx: Transaction, each: Progress, item: ServiceItem, before: Sequence[Any]) -> JointPart:
    """Return what every reader of the joint case may know of a part. `before` are its entries from before it began."""
    case = each.part.case
    outcome = _describe_outcome(tx, each.part)
    view = JointPart(
        item=item.code,
        item_name=item.name,
        item_version=item.version,
        department=item.department,
        department_name=_name_office(tx, case, item),
        state=each.state,
        outcome=outcome,
        because=list(each.because),
        needs=list(each.part.needs),
        result=item.description.get("result", {}).get("name"),
        wish=item.description.get("wishes", {}).get("granted") if outcome in GRANTED else None,
        can_withdraw=domain.can_withdraw(each.part),
        can_correct=each.can_correct,
        before=[entry_view(entry) for entry in before],
        number=None,
        status=None,
        decision=None,
        due=None,
        answer_by=None,
        tasks=[],
        awaits_applicant=False,
        delivered_by=None,
        updated_at=None,
        can_open=False,
        has_result=False,
        reason=None,
    )
    if case is None:
        return view
    view["number"] = case.number
    view["department"] = case.handed_over(tx.places.successors).handled_by
    view["status"] = case.status
    view["decision"] = case.decision
    view["due"] = promise_view(case, tx.calendars.of(case.region), tx.now)
    view["answer_by"] = iso(case.answer_by)
    view["tasks"] = list_tasks(case)
    view["awaits_applicant"] = case.awaits_applicant
    view["delivered_by"] = case.delivered_by
    view["updated_at"] = time_view(case.updated_at)
    if case.collection and case.collection in OUTCOMES:
        view["collection"] = case.collection
    return view


def _named_in(whole: ServiceItem, held: Mapping[str, dict[str, Any]]) -> str | None:
    """Return whom a joint case is about, from the form of the first part that has this answer."""
    answers = (
        held[part.item].get(own)
        for part in whole.parts
        for own, source in part.fields.items()
        if source == whole.named_by and part.item in held
    )
    return next((answer for answer in answers if isinstance(answer, str)), None)


def differing_answers(
    whole: ServiceItem, held: Mapping[str, dict[str, Any]], items: Mapping[str, ServiceItem]
) -> list[DifferingField]:
    """List fields of the joint form that now have different answers in open parts, because one part was corrected.

    `held` has the form of each part, and `items` has the service items of the open parts. Parts that do not ask the
    question are not compared.
    """
    differences = []
    for field, question in whole.form.questions.items():
        found = {
            part.item: held[part.item].get(own)
            for part in whole.parts
            if part.item in held and part.item in items
            for own, source in part.fields.items()
            if source == field and _asks(items[part.item], own, held[part.item])
        }
        if len({str(value) for value in found.values()}) > 1:
            differences.append(DifferingField(field=field, title=dict(question.title), parts=list(found)))
    return differences


def _asks(item: ServiceItem, field: str, answers: Mapping[str, Any]) -> bool:
    return field in item.form.questions and item.form.questions[field].asked_if.is_met(answers)
