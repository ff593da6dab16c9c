"""Shows an officer the certificate of a later application, before an older one is approved."""

from __future__ import annotations

from dataclasses import replace

from chassis.domain.responses.results import NewerCertificate
from chassis.util.timestamps import time_view
from onehall.contracts import access
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import find_granted_days
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.second_officer.requirement import may_displace
from services.cases.core.transaction import Transaction
from services.cases.documents.results import (
    certificate_replacement_rules,
    domain,
    holder,
    succession,
    succession_store,
)
from services.cases.documents.results.composition import compose, load_basis
from services.cases.documents.results.drafts.proposal import propose
from services.cases.documents.results.licences.approval import Approval
from services.cases.documents.results.plan import ResultPlan
from services.cases.rules.case_number import filing_day, is_case_number
from services.cases.rules.workflow import renewal, roles, states


def get_newer(tx: Transaction, number: str) -> NewerCertificate | None:
    """Return the later application whose certificate is valid, if any. The officer who approves an older one reads it.

    Only staff who may see both cases get a result. The access is logged.
    """
    found = cases.load_to_show(tx, number) if is_case_number(number) else None
    if found is None or states.OFFICER not in roles.roles_of(tx.actor, found.case):
        return None
    case, form = found.case, found.form
    item = tx.item(case.item, case.item_version)
    declared = item.description.get("result", {})
    if not declared.get("replaces_by"):
        return None
    plan = ResultPlan.of(item)
    company = holder.find_at_decision(tx, plan, found)
    own_fields = domain.stated(declared, holder.to_compare(item, case.applicant, form, company))
    held = succession.list_held(tx, plan, case, form, company)
    same = [
        each
        for each in held
        if holder.is_replaced(item, case.applicant, each.content.fields, own_fields, each.result.company, company)
    ]
    since = succession_store.load_filing_time(tx.session, case.joint) if case.joint else case.submitted_at
    later = certificate_replacement_rules.newer_than(same, (since, case.number, 0), filing_day(tx.now))
    other = cases.load_case(tx.session, later.result.number) if later else None
    if later is None or other is None or not roles.roles_of(tx.actor, other):
        return None
    access_log.log_access(tx, other, access.RESULT)
    newer_fields = holder.to_compare(item, case.applicant, later.content.fields, company)
    properties = item.description["form"]["properties"]
    return {
        "number": other.number,
        "submitted_at": time_view(other.submitted_at),
        "may_replace": may_displace(tx, case),
        "replacing_until": _find_replacing_until(tx, item, found),
        "answers": [
            {
                "title": properties[name]["x-title"],
                "format": properties[name].get("format"),
                "labels": properties[name].get("x-labels", {}),
                "here": own_fields.get(name),
                "there": newer_fields.get(name),
            }
            for name in declared["fields"]
            if own_fields.get(name) != newer_fields.get(name)
        ],
    }


def _find_replacing_until(tx: Transaction, item: ServiceItem, found: cases.LoadedCase) -> str | None:
    """A certificate that replaces the later one takes over its days, which the draft has not shown."""
    if "until" in find_granted_days(item.description):
        return None
    shown = propose(tx, load_basis(tx, found, Approval(ResultPlan.of(item))))
    until = compose(tx, shown.basis, replace(shown.entries, newer=renewal.REPLACE)).result.valid_until
    return until.isoformat() if until and until != shown.result.valid_until else None
