"""Lists a person's open applications and valid results for a service item. People are warned before they apply again,
because an office could otherwise issue the same thing twice."""

from __future__ import annotations

from typing import Any, Final

from sqlalchemy import Row

from chassis.db.prepared_statements import Prepared
from chassis.domain.responses.drafts import ExistingApplication
from chassis.util.timestamps import time_view
from onehall.contracts.authorization import Target, is_applicant
from services.cases.catalogue import district_selection
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.beneficiary_name import name_source, read_name
from services.cases.core.forms import loader as form_loader
from services.cases.core.renewal_period import is_renewable
from services.cases.core.transaction import Transaction
from services.cases.documents.results.licences.renewal_views import describe_wait
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.renewal import Term
from services.cases.rules.workflow.states import OPEN

MAX_LISTED: Final = 5

_LASTING: Final = ("certificate", "record")
"""The forms of results that people have for some time. A payment or a decision is over at once."""

_OPEN: Final = ", ".join(f"'{status}'" for status in OPEN)
_FORM: Final = f"coalesce({form_loader.of_case('listed')}, {form_loader.of_part('listed')})"
# the second part has the parts of joint cases that wait for another part, unless that has ended without an approval
_LIST: Final = Prepared(
    "existing",
    f"""
    WITH listed AS ((
        SELECT c.number, c.item, c.joint, c.joint_item, c.status, c.submitted_at, r.valid_until, c.applicant,
            r.paper, c.item_version, c.region, r.issued_on, c.for_whom
        FROM cases c
        LEFT JOIN LATERAL (SELECT * FROM results WHERE number = c.number AND status = 'valid' OFFSET 0) AS r ON true
        WHERE c.applicant = :applicant AND c.item = ANY (CAST(:items AS text[])) AND (
            c.status IN ({_OPEN}) OR c.decision = 'approved' AND c.item = ANY (CAST(:lasting AS text[]))
            AND r.number IS NOT NULL AND (r.valid_until IS NULL OR r.valid_until >= CAST(:today AS date))
        )
        ORDER BY c.number DESC LIMIT {MAX_LISTED}
    ) UNION ALL
        SELECT NULL, p.item, j.number, j.item, 'waiting', j.submitted_at, NULL, j.applicant,
            NULL, p.item_version, NULL, NULL, NULL
        FROM joint_cases j JOIN joint_parts p ON p.joint = j.number
        WHERE j.applicant = :applicant AND p.item = ANY (CAST(:items AS text[]))
            AND p.number IS NULL AND p.withdrawn_at IS NULL AND NOT EXISTS (
                SELECT FROM joint_parts need LEFT JOIN cases ON cases.number = need.number
                WHERE need.joint = p.joint AND need.item = ANY (p.needs)
                    AND (need.withdrawn_at IS NOT NULL
                        OR cases.status NOT IN ({_OPEN}) AND cases.decision IS DISTINCT FROM 'approved'
                        OR cases.decision = 'approved'
                        AND result_state_of_case(cases.number) IN ('revoked', 'cancelled'))
            )
        ORDER BY submitted_at DESC, number DESC NULLS LAST, joint DESC, item LIMIT {MAX_LISTED}
    )
    SELECT *, {name_source("listed", _FORM)} AS named FROM listed
    ORDER BY submitted_at DESC, number DESC NULLS LAST, joint DESC, item
    """,  # noqa: S608 - the names are our own
)


def list_existing(tx: Transaction, item: ServiceItem) -> list[ExistingApplication]:
    """List the applicant's open applications for an item, and their results that are valid, the newest first. For a
    joint item, these are the ones for its parts. A result that may be renewed is left out, since applying again is then
    right.

    An agent learns only of what their mandate covers.
    """
    own = [item.code, *(part.item for part in item.parts)] if item.is_joint else [item.code]
    items = [sibling for code in own for sibling in district_selection.codes_of(tx.catalogue, code)]
    lasting = [code for code in items if _is_lasting(tx, code)]
    today = filing_day(tx.now)
    params = {"applicant": tx.actor.subject, "items": items, "lasting": lasting, "today": today}
    listed = []
    for row in _LIST.execute(tx.session, params):
        target = Target(tx.actor.subject, row.item, row.number, row.joint, row.joint_item)
        if not is_applicant(tx.actor, target) or is_renewable(tx, _read_term(row)):
            continue
        existing = ExistingApplication(
            number=row.number,
            joint=row.joint,
            item_name=tx.catalogue.name_of(row.item),
            named=read_name(tx, row.named),
            is_open=row.status in (*OPEN, "waiting"),
            submitted_at=time_view(row.submitted_at),
            valid_until=row.valid_until.isoformat() if row.valid_until else None,
            too_early_until=describe_wait(tx, _read_term(row)),
        )
        if row.item not in own:
            existing["region_name"] = tx.places.name_of(tx.catalogue.get(row.item).region)
        listed.append(existing)
    return listed


def _read_term(row: Row[Any]) -> Term:
    return Term(row.paper, row.item, row.item_version, row.region, row.issued_on, row.valid_until)


def _is_lasting(tx: Transaction, code: str) -> bool:
    """Where people choose among their licences, having one is no reason for a warning."""
    result = tx.catalogue.get(code).result if code in tx.catalogue else None
    return result is not None and result.form in _LASTING and not result.acts_on_held
