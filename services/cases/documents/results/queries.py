"""Queries about results."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any, Final

from chassis.db.database import Session
from chassis.domain.responses.case_file import ResultSummary
from chassis.domain.responses.my_cases import HeldCertificate
from chassis.domain.responses.renewals import RenewalState
from chassis.domain.responses.result_paper import READY
from chassis.domain.responses.results import (
    CertificateList,
    OwnCertificate,
    ResultDetails,
    ResultToFetch,
    ResultView,
)
from chassis.util.pagination import cursor_after, decode, require_limit
from onehall.contracts import access
from services.cases.catalogue.amendment_services import amendments_of
from services.cases.catalogue.item_result import ACTS_ON_HELD
from services.cases.city.cross_region.contacts import contacts_of_case
from services.cases.city.cross_region.result_paper import describe_paper
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.beneficiary_name import list_named
from services.cases.core.draft_access import parse_id
from services.cases.core.handling import notes
from services.cases.core.renewal_period import find_renewal_period, is_renewable
from services.cases.core.second_officer.domain import REVOKE
from services.cases.core.second_officer.requirement import needs_second_officer
from services.cases.core.transaction import Transaction
from services.cases.documents.results import (
    domain,
    download_store,
    grounds_view,
    official_seals,
    store,
    value_grounds,
)
from services.cases.documents.results.access import issuer_in, require_holder, require_own, require_result_of, withhold
from services.cases.documents.results.answer_access import find_answer_refusal, is_clerks_lookup
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.licences import family, renewal_views
from services.cases.documents.results.licences.outdated import list_outdated
from services.cases.documents.results.photos import shown_photo
from services.cases.documents.results.views import (
    annex_view,
    download_view,
    granted_fields,
    result_view,
    title_view,
)
from services.cases.rules.case_number import filing_day, is_case_number
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

MAX_HELD: Final = 20
MAX_SHOWN: Final = 50
_BATCH_SIZE: Final = 500


def certificates_of(
    tx: Transaction, holder: str, certificate_type: str, at: datetime
) -> Iterator[tuple[Result, Content]]:
    """Yield all certificates of one kind that a person holds and that are valid at that time, the newest first.

    `certificate_type` is the code of the kind, as in the `proofs` of documents. This function logs no access. A caller
    that shows the content to anybody but the holder has to do that (`services.cases.core.access_log`).
    """
    day = filing_day(at)
    after: str | None = None
    # most callers stop at one of the first
    size = MAX_HELD
    while True:
        batch = store.list_held(tx.session, tx.ciphers.results, holder, [certificate_type], at, day, size, after)
        yield from batch
        if len(batch) < size:
            return
        last, _ = batch[-1]
        at = last.issued_at
        after = last.id
        size = _BATCH_SIZE


def select_proved(tx: Transaction, result: Result, content: Content) -> dict[str, Any]:
    """Return what a certificate proves as evidence. What its holder has only stated would look verified there."""
    return value_grounds.select_grounded(
        value_grounds.Issued(result, content, tx.item(result.item, result.item_version))
    )


def list_proved_fields(tx: Transaction, ids: Sequence[str]) -> dict[str, set[str]]:
    """Return by their ids which fields these results prove. One that was revoked or replaced is left out."""
    found = store.load_by_id(tx.session, tx.ciphers.results, ids).values() if ids else ()
    return {
        result.id: set(select_proved(tx, result, content)) for result, content in found if result.status == domain.VALID
    }


def list_few_certificates(tx: Transaction, holder: str, types: list[str]) -> list[tuple[Result, Content]] | None:
    """Return what `certificates_of` yields now for several types, with one query, or None if there are many."""
    held = store.list_held(tx.session, tx.ciphers.results, holder, types, tx.now, filing_day(tx.now), MAX_HELD + 1)
    return held if len(held) <= MAX_HELD else None


def list_ended(session: Session, ids: Sequence[str]) -> set[str]:
    """Return the ids of results that were revoked or replaced."""
    return store.list_ended(session, ids) if ids else set()


def summary(tx: Transaction, case: Case) -> ResultSummary | None:
    """Return for the page of the case the kind and the status of its result, the decision, and what was granted. Return
    None if there is no result."""
    found = store.load_newest(tx.session, tx.ciphers.results, case.number)
    if found is None:
        return None
    result, content = found
    item = tx.item(result.item, result.item_version)
    granted = granted_fields(withhold(tx, result, content), item)
    shown = ResultSummary(form=result.form, decision=result.decision, status=result.status, granted=[])
    if refusal := find_answer_refusal(tx, case, content):
        shown["withheld"] = refusal
        return shown
    if is_clerks_lookup(tx.actor, case, content):
        # A clerk may open the case for other reasons, so only the result's own page shows the answer, and counts.
        return shown
    shown["granted"] = granted
    if notes.may_read(tx.actor, case):
        grounds_view.add_for_staff(tx, shown, result, content, item)
    if result.valid_until and _is_renewal_offered(tx, result, content):
        shown["renewal"] = {
            "item": family.find_renewal_item(tx.catalogue, result),
            "number": result.document_number,
            "valid_until": result.valid_until.isoformat(),
            **renewal_views.describe_deadline(tx, result.term),
            **renewal_views.describe_state(tx, result),
        }
    if result.file_sha256 and result.status == domain.VALID:
        shown["has_file"] = True
    return shown


def _is_renewal_offered(tx: Transaction, result: Result, content: Content) -> bool:
    """The reminder leads to the case. A short permit gets none, and its holder first wants the permit itself."""
    period = find_renewal_period(tx, result.term)
    today = filing_day(tx.now)
    if period is None or (period.is_open(result.issued_on) and not content.line):
        return False
    is_due = period.is_open(today) and result.issued_on < today and result.status_on(today) == domain.VALID
    is_holder = tx.actor.subject == result.holder and tx.actor.mandate is None
    return is_due and is_holder and family.can_be_renewed(tx.catalogue, result)


def get_result(tx: Transaction, number: str, purpose: str | None = None) -> ResultDetails:
    """Return the result of a case that the reader may see, with its content and its downloads. The access is logged."""
    filed = cases.load_case(tx.session, number) if is_case_number(number) else None
    case, result, content = require_result_of(tx, filed, number)
    access_log.log_access(tx, case, access.RESULT, purpose)
    item = tx.item(case.item, case.item_version)
    is_competent = roles.is_competent(tx.actor, case)
    is_revocable = result.is_revocable and is_competent
    needs_colleague = is_revocable and needs_second_officer(tx, case, REVOKE, is_mistake=True)
    details: ResultDetails = {
        **_view(tx, result, content, renewal_views.describe_state(tx, result)),
        "annex": annex_view(content),
        "rare_characters": domain.find_rare_characters(result, content),
        "photo": shown_photo(tx, result, item),
        "delivered_by": case.delivered_by,
        "seal": official_seals.seal_view(tx, result, for_staff=is_competent),
        "downloads": [download_view(row) for row in download_store.list_downloads(tx.session, result.id, MAX_SHOWN)],
        "may_revoke": is_revocable and not needs_colleague,
        "may_ask_to_revoke": needs_colleague,
        "reasons": list(domain.REVOCATION_REASONS),
    }
    if content.remedy:
        details["remedy"] = content.remedy
    if tx.actor.subject != case.applicant and is_clerks_lookup(tx.actor, case, content):
        # No visit has identified whoever collects this answer, so the clerk has to compare their card with it.
        details["may_concern_another"] = True
    if case is not filed:
        details["is_without_case"] = True
    return details


def list_certificates(
    tx: Transaction, cursor: str | None, limit: int | None, account: dict[str, Any] | None = None
) -> CertificateList:
    """List all the reader's own certificates with any status, the newest first.

    The first page also has `to_fetch`: results on paper that can be collected at a hall. Agents with a mandate have no
    such list. With the `account`, `outdated` has the changed facts of each licence that states any.
    """
    require_holder(tx.actor)
    size, before = require_limit(limit), decode(cursor, lambda key: parse_id(key) is not None)
    access_log.log_personal_data_access(tx, tx.actor.subject, access.RESULT)
    rows = store.list_certificates(tx.session, tx.ciphers.results, tx.actor.subject, before, size + 1)
    states = renewal_views.describe_states(tx, [result for result, _ in rows])
    shown = CertificateList(
        items=[_view(tx, result, content, states[result.id]) for result, content in rows[:size]],
        next=cursor_after(rows, size, lambda row: row[0].id),
        to_fetch=[],
    )
    if outdated := list_outdated(tx, account):
        shown["outdated"] = [[change["fact"] for change in found.facts] for found in outdated]
    if before is None:
        uncollected = store.list_to_fetch(tx.session, tx.actor.subject, MAX_HELD + 1)
        shown["to_fetch"] = _to_fetch(tx, uncollected[:MAX_HELD])
        if len(uncollected) > MAX_HELD:
            shown["has_more_to_fetch"] = True
    return shown


def list_valid_certificates(tx: Transaction) -> list[HeldCertificate]:
    """Return what the reader would lose sight of by closing their account."""
    require_holder(tx.actor)
    held = store.list_valid(tx.session, tx.ciphers.results, tx.actor.subject, filing_day(tx.now), MAX_SHOWN)
    return [describe_held(tx, result, content) for result, content in held]


def describe_held(tx: Transaction, result: Result, content: Content) -> HeldCertificate:
    return HeldCertificate(
        case=result.number,
        number=result.document_number,
        name=title_view(result, content, tx.item(result.item, result.item_version))["name"],
        valid_until=result.valid_until.isoformat() if result.valid_until else None,
    )


def _view(tx: Transaction, result: Result, content: Content, renewal: RenewalState) -> ResultView:
    item = tx.item(result.item, result.item_version)
    today = filing_day(tx.now)
    view = result_view(result, withhold(tx, result, content), item, today, issuer_in(tx, result, item), renewal)
    period = find_renewal_period(tx, result.term)
    if period is None or result.status != domain.VALID or not family.can_be_renewed(tx.catalogue, result):
        return view
    deadline = renewal_views.describe_deadline(tx, result.term)
    return {**view, **deadline, "renewable_from": period.opens_on.isoformat(), "may_renew": period.is_open(today)}


def _to_fetch(tx: Transaction, numbers: list[str]) -> list[ResultToFetch]:
    if not numbers:
        return []
    waiting = cases.load_cases(tx.session, numbers).values()
    newest = sorted(waiting, key=lambda case: case.number, reverse=True)
    named = list_named(tx, [case.number for case in newest])
    ready = []
    for case in newest:
        item = tx.item(case.item, case.item_version)
        paper = describe_paper(tx.places, tx.catalogue, item, case, tx.now)
        if paper and paper["state"] == READY:
            ready.append(
                ResultToFetch(
                    case=case.number,
                    name=item.description.get("result", {}).get("name", item.name),
                    item_name=item.name,
                    named=named.get(case.number),
                    halls=contacts_of_case(tx.places, case)["halls"],
                    place=paper["place"],
                )
            )
    return ready


def get_certificate(tx: Transaction, number: str) -> OwnCertificate:
    """Return one certificate of the reader, by its own number. Raise `NotFound`."""
    result, content = require_own(tx, number)
    access_log.log_personal_data_access(tx, result.holder, access.RESULT)
    item = tx.item(result.item, result.item_version)
    services = family.list_services(tx.catalogue, result)
    status = result.status_on(filing_day(tx.now))
    possible = {domain.VALID: ACTS_ON_HELD, domain.EXPIRED: {"renews", "ends"}}.get(status, ())
    has_change = any(service["effect"] == "replaces" for service in services)
    return {
        **_view(tx, result, content, renewal_views.describe_state(tx, result)),
        "photo": shown_photo(tx, result, item),
        "services": [service for service in services if service["effect"] in possible],
        "amendments": [] if has_change else amendments_of(tx.catalogue, item),
    }


def may_renew(tx: Transaction, result: Result) -> bool:
    """Return whether the holder may renew the certificate today."""
    is_due = result.status == domain.VALID and is_renewable(tx, result.term)
    return is_due and family.find_renewal_item(tx.catalogue, result) is not None
