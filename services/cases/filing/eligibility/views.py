"""The conditions that a person does not meet (`hindrances` in responses), as plain JSON for pages and API clients."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from chassis.domain.responses.drafts import Hindrance
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.documents.results.domain import Result
from services.cases.documents.results.licences.renewal_views import describe_wait
from services.cases.documents.results.queries import may_renew
from services.cases.filing.eligibility import domain
from services.cases.filing.eligibility.domain import UnmetCondition
from services.cases.rules import validation
from services.cases.rules.case_number import filing_day


def unmet_conditions_in(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> list[Hindrance]:
    """Return the conditions that are not met according to the dates in a form. Certificates do not count here, because
    they are checked before the form is opened."""
    conditions: Sequence[Mapping[str, Any]] = item.description.get("conditions", ())
    days = {
        name: date.fromisoformat(answers[name])
        for name in domain.condition_fields(conditions)
        if validation.is_day(answers.get(name))
    }
    return [
        unmet_condition_view(tx, each, None)
        for each in domain.unmet_conditions(conditions, days, {}, filing_day(tx.now))
    ]


def unmet_condition_view(tx: Transaction, unmet: UnmetCondition, newest: Result | None) -> Hindrance:
    """Return an unmet condition with a way to continue: the certificate that the person has, or the item that issues
    one."""
    issuer = tx.catalogue.issuer_of(unmet.certificate_type) if unmet.certificate_type else None
    return {
        "reason": unmet.reason,
        "otherwise": dict(unmet.otherwise),
        "field": unmet.field,
        "starts": unmet.starts.isoformat() if unmet.starts else None,
        "item": {"code": issuer.code, "name": issuer.name} if issuer and issuer.is_online else None,
        "certificate": {
            "number": newest.document_number,
            "case": newest.number,
            "valid_until": newest.valid_until.isoformat() if newest.valid_until else None,
            "may_renew": may_renew(tx, newest),
            "too_early_until": describe_wait(tx, newest.term),
        }
        if newest
        else None,
    }
