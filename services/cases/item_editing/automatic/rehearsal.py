"""Replays a service's last cases against automatic approval, for the officer who reviews it.

The result is an upper bound. What cannot be told afterwards, such as the level of a sign-in, is taken as proved.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.domain.working_days import day_of
from onehall.contracts.actors import is_company
from onehall.contracts.automatic_approval import Rehearsal
from services.cases.catalogue.applicant_facts import IDENTIFYING, MARK
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.validation.automatic_rules import list_obstacles
from services.cases.core.forms import loader as form_loader
from services.cases.core.grounds.domain import DocumentProof, Ground, Source
from services.cases.core.holdings.store import WAS_REFUSED
from services.cases.core.transaction import Transaction
from services.cases.documents.requirements import ways
from services.cases.documents.requirements.loaders import Application, build_from_rows
from services.cases.documents.requirements.store import select_records
from services.cases.filing.automatic.requirements import check_application, list_proofs
from services.cases.filing.eligibility.domain import HOLDS, LACKS

MAX_CASES: Final = 200
WAS_OVERRULED: Final = f"({WAS_REFUSED} OR cases.asked_at IS NOT NULL)"

_LAST: Final = text(
    f"""
    WITH last AS (SELECT * FROM cases WHERE item = ANY (:codes) ORDER BY number DESC LIMIT :most)
    SELECT cases.number, item, {form_loader.of_case()} AS form, applicant, submitted_at, is_identified, records,
        is_by_representative,
        {WAS_OVERRULED} AS was_overruled,
        decision IS NOT NULL AND NOT is_automatic AS was_decided,
        coalesce(joint, partner, filed_hall) IS NULL AS is_direct, filing.actor, filing.details -> 'seen' AS seen,
        (SELECT fields FROM account_differences WHERE number = cases.number AND item = cases.item) AS differing
    FROM last AS cases LEFT JOIN (
        SELECT owner, json_agg(found) AS records FROM ({select_records("ARRAY(SELECT number FROM last)")}) AS found
        GROUP BY owner
    ) AS recorded ON owner = cases.number
    LEFT JOIN case_history AS filing ON filing.number = cases.number AND filing.sequence = 1
    """  # noqa: S608
)


def rehearse(tx: Transaction, items: Mapping[str, ServiceItem]) -> Rehearsal:
    """The caller checks that the actor may read the cases of these items."""
    rows = tx.session.execute(_LAST, {"codes": list(items), "most": MAX_CASES}).all()
    possible = {code for code, item in items.items() if item.automatic and not list_obstacles(item, item.automatic)}
    passed = [row for row in sliced(rows) if row.item in possible and _would_pass(tx, items[row.item], row)]
    return {
        "cases": len(rows),
        "passed": len(passed),
        "overruled": sum(row.was_overruled for row in passed),
        "undecided": sum(not (row.was_overruled or row.was_decided) for row in passed),
    }


def _would_pass(tx: Transaction, item: ServiceItem, row: Row[Any]) -> bool:
    is_by_agent = row.actor == "agent" and not is_company(row.applicant)
    if item.automatic is None or is_by_agent or not row.is_direct:
        return False
    differing = filter(None, map(item.form.question, row.differing or ()))
    if any(question.schema.get(MARK) in IDENTIFYING for question in differing):
        return False
    form = form_loader.read_or_none(tx.ciphers.forms, row.form)
    if form is None:
        return False
    answers = {name: answer for name, answer in form.items() if name in item.form.questions}
    # Originals that staff saw after the filing would have come too late.
    records = [record for record in row.records or () if record["way"] != ways.SEEN.name]
    facts = ways.Facts(
        is_identified=row.is_identified, is_by_representative=row.is_by_representative, seen=ways.always(row.seen or ())
    )
    checklist = build_from_rows(tx, Application(row.number, row.applicant, item.description, answers, facts), records)
    fetched = {line.code for line in checklist.lines if ways.FETCHED in line.ways}
    uploaded = [line for line in checklist.lines if line.has(ways.Category.UPLOADED)]
    conditions = item.description.get("conditions", ())
    proofs = list_proofs(checklist, item, tx.catalogue)
    proofs = replace(
        proofs,
        documents={**proofs.documents, **dict.fromkeys(fetched, DocumentProof.FETCHED)},
        uploads={line.code: True for line in uploaded if ways.ABSENT not in line.recorded},
        answers=dict.fromkeys(item.form.questions, Ground(Source.ACCOUNT)),
        certificates={rule[key]: key == HOLDS for rule in conditions for key in (HOLDS, LACKS) if key in rule},
    )
    verdicts = check_application(item, answers, item.automatic, proofs, day_of(row.submitted_at))
    return all(verdict.outcome for verdict in verdicts.values())
