"""Queries about joint cases. The common progress and history are computed from the parts and never stored."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any, Final

from chassis.domain.case_outcome import GRANTED
from chassis.util.pagination import decode, page, require_limit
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
from services.cases.core.views import case_view, entry_view, promise_view, readable, unused_view
from services.cases.documents.evidence import joint_sharing
from services.cases.documents.requirements import joint as joint_documents
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import REQUESTS
from services.cases.rules.workflow.outcome import find_outcome
from services.cases.rules.workflow.tasks import list_tasks

_REASONED: Final = ("case.refused", "case.not-accepted")


def list_joint_cases(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """List the applicant's own joint cases with their progress, the newest first."""
    if not tx.actor.subject or roles.is_api_client(tx.actor):
        raise NotPermitted("list_joint_cases")
    size, before = require_limit(limit), decode(cursor, is_case_number)
    rows = store.list_of(tx.session, Scope.of(tx.actor), before, size + 1)
    parts = store.parts_of(tx.session, [joint.number for joint in rows[:size]])
    return page(
        rows,
        size,
        key=lambda joint: joint.number,
        view=lambda joint: joint_view(tx, joint, domain.progress(parts[joint.number])),
    )


def get_joint_case(tx: Transaction, number: str) -> dict[str, Any]:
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


def get_part(tx: Transaction, number: str, item: str) -> dict[str, Any]:
    """Return the form of a part that has not begun, for its applicant: `{"item", "form"}`.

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


def whole_view(tx: Transaction, joint: JointCase) -> dict[str, Any]:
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
    shown = [
        _part_view(tx, each, items[each.part.item])
        | {"before": [entry_view(entry) for entry in entries if _is_before(entry, each.part, before)]}
        | _seen_of(each.part, entries, seen)
        for each in progress
    ]
    is_own = roles == (states.CITIZEN,)
    open_items = {each.part.item: items[each.part.item] for each in progress if each.is_open}
    whole = tx.item(joint.item, joint.item_version)
    held = store.load_forms(tx, joint.number) if is_own else {}
    differing = differing_answers(whole, held, open_items) if is_own else []
    filed = {entry.number: entry.details or {} for entry in entries if entry.sequence == 1}
    unused = {number: details.get("unused_consents", {}) for number, details in filed.items()}
    return joint_view(tx, joint, progress) | {
        "parts": shown,
        "history": [
            entry_view(entry) | {"number": entry.number, "item": entry.item, "item_name": items[entry.item].name}
            for entry in entries
            if entry.number in seen or (entry.number is None and entry.item in before)
        ],
        "named": _named_in(whole, held),
        "differing": differing,
        "actions": domain.actions_of(parts) if is_own else [],
        "wish": whole.description.get("wishes", {}).get("sent"),
        **(unused_view(unused) if is_own else {}),
    }


def with_documents(tx: Transaction, whole: dict[str, Any]) -> dict[str, Any]:
    """Add the documents if the reader is the applicant, who hands them in for all parts together.

    Staff read them in the part that they work on.
    """
    if whole["applicant"] != tx.actor.subject:
        return whole
    number, parts = whole["number"], store.load_parts(tx.session, whole["number"])
    shown = joint_documents.list_documents(tx, number, parts)
    requested = _list_requested(parts, whole["history"])
    shown["asked_documents"] = [
        each | {"required": True} if each["code"] in requested else each for each in shown["asked_documents"]
    ]
    handed_in = {each["code"] for each in shown["documents"]["asked"] if each["files"]}
    unseen = joint_sharing.list_unseen(tx, number)
    unsettled = joint_sharing.list_unsettled(tx, number, parts, handed_in)
    return whole | shown | {"unseen_evidence": unseen, "unsettled_evidence": unsettled}


def _list_requested(parts: Sequence[Part], history: Sequence[Mapping[str, Any]]) -> set[str]:
    """Return the joint codes of the documents that staff wait for. Even an optional one has to be handed in then."""
    latest = {entry["number"]: entry for entry in history if entry["event"] in REQUESTS}
    requested: set[str] = set()
    for part in parts:
        if part.case is None or part.case.answer_by is None or part.case.number not in latest:
            continue
        missing = latest[part.case.number].get("details", {}).get("missing", ())
        requested.update(joint_code(part.documents, each["document"]) for each in missing if each.get("document"))
    return requested


def context_of(tx: Transaction, case: Case) -> dict[str, Any] | None:
    """Return the joint case that this case belongs to, with the state of every part but without forms.

    `before` is the history of this part from the time before it had a case.
    """
    joint = store.load(tx.session, case.joint) if case.joint else None
    if joint is None:
        return None
    before = [entry_view(entry) for entry in store.load_before(tx.session, joint.number, case.item)]
    whole = joint_view(tx, joint, domain.progress(store.load_parts(tx.session, joint.number)))
    return whole | {"before": before}


def brief_views(tx: Transaction, cases: Sequence[Case]) -> dict[str, dict[str, Any]]:
    """Map the number of each joint case that has one of these cases to `{"number", "item_name"}`."""
    items = store.items_of(tx.session, sorted({case.joint for case in cases if case.joint}))
    return {number: {"number": number, "item_name": tx.catalogue.name_of(item)} for number, item in items.items()}


def describe_endings(tx: Transaction, numbers: Collection[str]) -> dict[str, dict[str, Any]]:
    """Map the numbers of joint cases to their `outcome`, and the names of their parts that have `not_begun`."""
    views = {}
    for number, parts in store.parts_of(tx.session, sorted(numbers)).items():
        progress = domain.progress(parts)
        outcome = domain.find_joint_outcome(progress)
        not_begun = [tx.catalogue.name_of(each.part.item) for each in progress if each.state == domain.NOT_BEGUN]
        views[number] = {"outcome": outcome.value if outcome else None, "not_begun": not_begun}
    return views


def joint_view(tx: Transaction, joint: JointCase, progress: list[Progress]) -> dict[str, Any]:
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
        "parts": [_state_view(tx, each) for each in progress],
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


def _seen_of(part: Part, entries: Sequence[Any], seen: set[str]) -> dict[str, Any]:
    """Return whether the reader may open the part's case, and why the case was refused, if it was."""
    case = part.case if part.case and part.case.number in seen else None
    notes = [entry.note for entry in entries if case and entry.number == case.number and entry.event in _REASONED]
    has_ended_so = case is not None and (case.decision == "refused" or case.status == states.NOT_ACCEPTED)
    return {
        "can_open": case is not None,
        "reason": notes[-1] if notes and has_ended_so else None,
        "has_result": case is not None and case.decision is not None,
    }


def _is_before(entry: Any, part: Part, opened: set[str]) -> bool:
    return entry.number is None and entry.item == part.item and part.item in opened


def _describe_outcome(tx: Transaction, part: Part) -> str | None:
    outcome = find_outcome(part.case, tx.now) if part.case else None
    return outcome.value if outcome else None


def _state_view(tx: Transaction, each: Progress) -> dict[str, Any]:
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


def _part_view(tx: Transaction, each: Progress, item: ServiceItem) -> dict[str, Any]:
    case = each.part.case
    outcome = _describe_outcome(tx, each.part)
    facts: Final = ("answer_by", "delivered_by", "updated_at", "status", "decision")
    seen = case_view(tx, case) if case else dict.fromkeys(facts)
    return {
        "item": item.code,
        "item_name": item.name,
        "item_version": item.version,
        "department": case.handed_over(tx.places.successors).handled_by if case else item.department,
        "department_name": _name_office(tx, case, item),
        **({"collection": case.collection} if case and case.collection in OUTCOMES else {}),
        "awaits_applicant": case is not None and case.awaits_applicant,
        "tasks": list_tasks(case) if case else [],
        "number": case.number if case else None,
        "state": each.state,
        "outcome": outcome,
        "because": list(each.because),
        "needs": list(each.part.needs),
        "result": item.description["result"]["name"] if "result" in item.description else None,
        "wish": item.description.get("wishes", {}).get("granted") if outcome in GRANTED else None,
        "can_withdraw": domain.can_withdraw(each.part),
        "can_correct": each.can_correct,
        "due": promise_view(case, tx.calendars.of(case.region), tx.now) if case else None,
        **{name: seen[name] for name in facts},
    }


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
) -> list[dict[str, Any]]:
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
            differences.append({"field": field, "title": question.title, "parts": list(found)})
    return differences


def _asks(item: ServiceItem, field: str, answers: Mapping[str, Any]) -> bool:
    return field in item.form.questions and item.form.questions[field].asked_if.is_met(answers)
