"""Describes external cases. Every description names the site, because the platform has not checked its report."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from chassis.domain.external_sites import ExternalSite
from chassis.domain.responses.external_cases import (
    ExternalCaseRow,
    ExternalCaseView,
    ExternalStep,
    FirstExternalCases,
    ReportingSite,
)
from chassis.util.timestamps import time_view
from onehall.contracts.authorization import is_applicant
from services.cases.core.external_cases import access
from services.cases.core.external_cases.domain import ExternalCase
from services.cases.core.external_cases.store import ListedRow
from services.cases.core.responsibility import find_current
from services.cases.core.transaction import Transaction


def _describe_site(site: ExternalSite) -> ReportingSite:
    return ReportingSite(name=site.name, host=site.host, url=site.url, client=site.client or "")


def describe_row(tx: Transaction, row: ListedRow) -> ExternalCaseRow:
    return ExternalCaseRow(
        number=row["number"],
        item=row["item"],
        item_name=tx.catalogue.name_of(row["item"]),
        site=_describe_site(ExternalSite(**row["site"])),
        status=row["status"],
        decision=row["decision"],
        submitted_at=time_view(datetime.fromisoformat(row["submitted_at"])),
        updated_at=time_view(datetime.fromisoformat(row["updated_at"])),
    )


def describe_first(tx: Transaction, rows: Sequence[ListedRow], limit: int) -> FirstExternalCases:
    return FirstExternalCases(items=[describe_row(tx, row) for row in rows[:limit]], has_more=len(rows) > limit)


def describe_case(tx: Transaction, case: ExternalCase) -> ExternalCaseView:
    progress = case.progress
    department = find_current(tx.session, case)
    steps = [ExternalStep(status=step.status, at=time_view(step.at), decision=step.decision) for step in progress.steps]
    view = ExternalCaseView(
        number=case.number,
        item=case.item,
        item_name=tx.catalogue.name_of(case.item),
        site=_describe_site(case.site),
        status=progress.last.status,
        decision=progress.last.decision,
        submitted_at=steps[0]["at"],
        updated_at=steps[-1]["at"],
        department=department,
        department_name=tx.catalogue.department_name(department),
        reference=None,
        steps=steps,
        url=None,
        is_applicant=is_applicant(tx.actor, case.target),
        can_remove=access.can_remove(tx.actor, case),
    )
    if case.content is not None:
        view["reference"] = case.content.reference
        if access.can_see_url(tx.actor, case):
            view["url"] = case.content.url
    return view
