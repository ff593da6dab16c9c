"""Shows on the page of a case which licence it acts on."""

from __future__ import annotations

from typing import Any, Final

from chassis.domain.responses.case_file import CaseFile, LicenceRemovals
from chassis.domain.responses.held_licences import HeldLicenceDetails, HeldLicenceView
from chassis.domain.responses.licences import CaseLicence
from onehall.contracts import access
from onehall.contracts.authorization import may_file
from onehall.contracts.questions import held_licence
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.item_result import ACTS_ON_HELD
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.holdings.domain import Holdings
from services.cases.core.transaction import Transaction
from services.cases.documents.results.composition import Entries, compose, load_basis
from services.cases.documents.results.domain import AT_REQUEST, DECISION, RENEWED, VALID, Licence
from services.cases.documents.results.drafts.differences import find_changes
from services.cases.documents.results.licences import approval, choices, on_paper
from services.cases.documents.results.licences.held import HeldLicences, load_newest_held
from services.cases.documents.results.plan import ResultPlan
from services.cases.documents.results.views import stated_fields
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

_MAX_SHOWN: Final = 5
_OF_DOCUMENT: Final = ("photo", "validity", "annex", "replaces_by")


def add_licence(
    tx: Transaction, file: CaseFile, item: ServiceItem, found: cases.LoadedCase, earlier: Holdings | None
) -> approval.Approval:
    """Add the `licence`, and fit the item's result and choices to this case. Return what an approval would do.

    `earlier` are the holder's other cases, if the page has read them. Without a grant among them, no licence is held.
    """
    case, answers = found.case, found.form
    paper = None
    if case.status in states.OPEN and (roles.is_officer(tx.actor, case) or tx.actor.is_case_system):
        paper = on_paper.load_paper_case(tx, item, case, answers, {})
        if paper:
            _add_held(tx, file, paper.held, paper.list_meant(paper.number))
        elif choices.find_effect(item, answers) == "issues" and (earlier is None or earlier.grants):
            _add_held(tx, file, load_newest_held(tx, ResultPlan.of(item), case, answers, earlier), [])
    declared = item.result
    if declared is None or declared.effect is None:
        return approval.Approval(ResultPlan.of(item), paper=paper)
    licence = choices.load_chosen(tx, item, case.applicant, answers)
    planned = approval.plan_approval(tx, item, answers, licence, found.prefilled)
    if paper:
        planned = approval.add_paper(planned, paper)
        file["granted_before"] = dict(planned.kept)
    file["item"] = file["item"] | {"result": _describe_result(planned.plan)}
    if held_licence.is_in(item.description):
        offered = [licence] if licence else []
        has_unlisted = False
        if case.status in states.AWAITING and tx.actor.subject == case.applicant and may_file(tx.actor, item.code):
            newest, has_unlisted = choices.list_held(tx, item, case.applicant)
            offered += [other for other in newest if other != licence]
        file["item"] = held_licence.with_choices(file["item"], choices.describe(tx, offered), has_unlisted=has_unlisted)
    if planned.effect not in ACTS_ON_HELD:
        return planned
    is_open = case.status in states.OPEN
    view = CaseLicence(
        effect=str(planned.effect),
        name=declared.name,
        number=choices.find_number(item, answers),
        fields=[],
        changes=[],
        changed_tables=[],
        valid_until=None,
        is_handed_back=declared.is_handed_back and (is_open or case.decision == "approved"),
        is_restored_by_reopening=licence is not None and _is_restored_by_reopening(file, case, licence),
        obstacle=choices.find_obstacle(tx, item, answers, licence, case) if is_open else None,
    )
    if licence and is_open and tx.actor.subject != case.applicant:
        result = licence.result
        view["fields"] = stated_fields(licence.content, tx.item(result.item, result.item_version))
        view["valid_until"] = result.valid_until.isoformat() if result.valid_until else None
        if planned.effect != "ends":
            changes = find_changes(tx, compose(tx, load_basis(tx, found, planned), Entries()), licence)
            view["changes"] = changes.fields
            view["changed_tables"] = changes.tables
            file["licence_removals"] = LicenceRemovals(fields=changes.removed_fields, tables=changes.removed_tables)
        file["granted_before"] = dict(planned.kept)
    file["licence"] = view
    return planned


def _describe_result(plan: ResultPlan) -> dict[str, Any]:
    """Return the item's `result` as it applies to this case. The page builds the officer's inputs from it."""
    described = dict(plan.item.description["result"])
    described.update(code=plan.document_type, form=plan.form, electronic=plan.is_electronic)
    if plan.document_type == DECISION:
        for key in _OF_DOCUMENT:
            described.pop(key, None)
    if plan.valid_months is None:
        described.pop("valid_months", None)
    described.pop("granted", None)
    if plan.granted:
        described["granted"] = {
            "required": list(plan.required),
            "properties": plan.granted,
            "x-order": list(plan.granted),
        }
    return described


def _add_held(tx: Transaction, file: CaseFile, held: HeldLicences, meant: list[Licence]) -> None:
    """Whoever is no officer of a licence's case learns only its number and whom to ask."""
    if not held.valid:
        return
    others = [found.licence for found in held.valid if found.licence not in meant]
    shown = [*meant, *others][:_MAX_SHOWN]
    issuing = cases.load_cases(tx.session, [licence.result.number for licence in shown])
    items = []
    for licence in shown:
        result = licence.result
        case = issuing[result.number]
        view = HeldLicenceView(
            case=case.number,
            department=case.handed_over(tx.places.successors).department,
            region=case.region,
            is_meant=licence in meant,
            details=None,
        )
        if roles.is_officer(tx.actor, case):
            access_log.log_access(tx, case, access.RESULT)
            view["details"] = HeldLicenceDetails(
                fields=stated_fields(licence.content, tx.item(result.item, result.item_version)),
                valid_until=result.valid_until.isoformat() if result.valid_until else None,
                may_revoke=roles.is_competent(tx.actor, case),
            )
        items.append(view)
    file["held_licences"] = {"items": items, "total": len(held.valid)}
    if held.is_truncated:
        file["held_licences"]["is_truncated"] = True


def _is_restored_by_reopening(file: CaseFile, case: Case, licence: Licence) -> bool:
    """Nothing comes back if the licence or the case's own result was revoked for another reason since."""
    own = file["result"]
    if own is None or (own["decision"], own["status"]) != ("approved", VALID):
        return False
    return licence.followed_by == case.number and licence.result.end_reason in (RENEWED, AT_REQUEST)
