"""A site reports a case. Each report has the whole case and a version, so neither repeats nor their order matter."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Final

from chassis.db import rate_limits
from chassis.domain.external_sites import ExternalSite
from chassis.domain.responses.external_cases import ExternalReceipt, ExternalReport, ReportOutcome
from onehall.contracts.actors import is_company
from onehall.contracts.errors import (
    OTHER_SITE,
    ConsentNeeded,
    ExternalCaseRemoved,
    Fault,
    InvalidInput,
    NotPermitted,
    ReportConflict,
    TooManyExternalCases,
    TooManyStatusChanges,
)
from onehall.contracts.external_cases import MAX_NEW_CASES, MAX_STATUS_CHANGES, REFILL
from services.cases.catalogue.service_item import ServiceItem
from services.cases.core.external_cases import access, events, store, validation
from services.cases.core.external_cases.domain import Content, ExternalCase, Progress, hash_for_client
from services.cases.core.external_references.domain import require_reference
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.states import CLOSED

NEW_CASES: Final = rate_limits.Rule("external-case", MAX_NEW_CASES, REFILL)
STATUS_CHANGES: Final = rate_limits.Rule("external-status", MAX_STATUS_CHANGES, REFILL)


@dataclass(frozen=True, slots=True)
class _Report:
    key: bytes
    item: ServiceItem
    sub_hash: bytes
    account: str | None
    progress: Progress
    content: Content


def report_case(tx: Transaction, reference: str, report: ExternalReport, account: str | None) -> ExternalReceipt:
    """Store the case, unless this or a newer version is stored.

    `account` is the person whom `identity` has found for the report's `sub`, if they have consented. Only a new case
    needs it.
    """
    access.require_site(tx.actor)
    reference = require_reference(reference, filing_day(tx.now))
    checked = _Report(
        key=hash_for_client(tx.actor.client, reference),
        item=tx.catalogue.get(report["item"]),
        sub_hash=hash_for_client(tx.actor.client, report["sub"]),
        account=account,
        progress=validation.read_progress(report, tx.now),
        content=Content(reference, report["url"]),
    )
    stored = store.lock_by_key(tx, checked.key)
    if stored is None:
        return _create(tx, checked)
    return _update(tx, stored, checked)


def _create(tx: Transaction, report: _Report) -> ExternalReceipt:
    if store.is_removed(tx.session, report.key):
        raise ExternalCaseRemoved
    item = report.item
    site = access.find_own_site(tx.actor, item)
    if site is None or item.is_withdrawn:
        raise NotPermitted("report_external_case", OTHER_SITE)
    if not site.has_same_origin(report.content.url):
        raise validation.describe_wrong_url(report.content.url, site)
    # The person is checked last, so that no other error depends on who has an account.
    if report.account is None or is_company(report.account):
        raise ConsentNeeded
    if _is_past_limit(tx, NEW_CASES, report.account):
        raise TooManyExternalCases(MAX_NEW_CASES)
    case = ExternalCase(
        number=store.take_number(tx.session, filing_day(report.progress.steps[0].at)),
        client=tx.actor.client,
        applicant=report.account,
        sub_hash=report.sub_hash,
        item=item.code,
        site=site,
        department=item.department,
        region=item.region,
        kind=item.kind,
        progress=report.progress,
        content=report.content,
    )
    store.save(tx, report.key, _announce_status(tx, case))
    return _describe(case, "created")


def _update(tx: Transaction, stored: ExternalCase, report: _Report) -> ExternalReceipt:
    is_same_person = report.sub_hash == stored.sub_hash or report.account == stored.applicant
    if report.item.code != tx.catalogue.get(stored.item).code or not is_same_person:
        raise InvalidInput([Fault(pointer="/reference", rule="unique", value="reference")])
    if report.progress.version < stored.progress.version:
        return _describe(stored, "unchanged")
    if report.progress.version == stored.progress.version:
        if report.progress != stored.progress or stored.content not in (None, report.content):
            raise ReportConflict(stored.progress.version)
        return _describe(stored, "unchanged")
    site = _choose_site(tx, stored, report)
    case = replace(stored, site=site, progress=report.progress, content=report.content)
    if not report.progress.has_same_status(stored.progress):
        case = _announce_status(tx, case)
    store.save(tx, report.key, case)
    return _describe(case, "updated")


def _choose_site(tx: Transaction, stored: ExternalCase, report: _Report) -> ExternalSite:
    """Return the site to which the reported URL leads. A running case continues at its own site, even after the service
    has been withdrawn or has moved to another one."""
    if not tx.actor.works_for(stored.department, stored.region, stored.item):
        raise NotPermitted("report_external_case", OTHER_SITE)
    current = access.find_own_site(tx.actor, report.item) or stored.site
    for site in (current, stored.site):
        if site.has_same_origin(report.content.url):
            return site
    raise validation.describe_wrong_url(report.content.url, current)


def _announce_status(tx: Transaction, case: ExternalCase) -> ExternalCase:
    last = case.progress.last
    if events.is_recent(tx, last):
        if _is_past_limit(tx, STATUS_CHANGES, case.number):
            raise TooManyStatusChanges(MAX_STATUS_CHANGES)
        case = events.emit_changed(tx, case)
    if last.status == CLOSED and case.closed_at is None:
        case = events.emit_closed(tx, replace(case, closed_at=last.at))
    return case


def _is_past_limit(tx: Transaction, rule: rate_limits.Rule, counted: str) -> bool:
    bucket = rate_limits.Bucket(rule, hash_for_client(tx.actor.client, counted).hex())
    return bool(rate_limits.take(tx.session, [bucket], tx.now))


def _describe(case: ExternalCase, outcome: ReportOutcome) -> ExternalReceipt:
    progress = case.progress
    return ExternalReceipt(number=case.number, version=progress.version, status=progress.last.status, outcome=outcome)
