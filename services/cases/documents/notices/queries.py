"""Reads notices. Whoever may read the history of a case may read them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from chassis.domain.responses.notices import Notice, NoticeKind, NoticeSummary, VerifiedNotice, format_notice_number
from chassis.domain.responses.records import SealState
from chassis.domain.working_days import day_of
from onehall.contracts import access, events
from onehall.contracts.errors import NotFound
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.notices import store
from services.cases.documents.notices.store import StoredNotice
from services.cases.documents.results.holder import mask
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles

KINDS: Final[Mapping[str, NoticeKind]] = {
    events.CaseAccepted.type: "acceptance",
    events.CaseProvisionallyAccepted.type: "provisional-acceptance",
    events.CaseNotAccepted.type: "non-acceptance",
    events.CorrectionRequested.type: "correction",
    # of all actions only an extension has this event, and other changes get no notice
    events.CaseLimitMoved.type: "extension",
}


def get_notice(tx: Transaction, number: str, sequence: int, purpose: str | None = None) -> Notice:
    """The access is logged if the reader is not the applicant."""
    case = cases.load_case(tx.session, number) if is_case_number(number) else None
    if case is None:
        raise NotFound("case", number)
    roles.require_visible(tx.actor, case)
    for notice in load_notices(tx, number):
        if notice["sequence"] == sequence:
            access_log.log_access(tx, case, access.CASE, purpose)
            return notice
    raise NotFound("notice", number)


def load_notices(tx: Transaction, number: str) -> list[Notice]:
    """Return those whose key is not lost. The caller checks and logs the access."""
    return _describe(tx, number, store.load(tx.session, tx.ciphers.notices, number))


def describe_notice(tx: Transaction, stored: StoredNotice) -> Notice | None:
    described = _describe(tx, stored.number, {stored.sequence: stored})
    return described[0] if described else None


def _describe(tx: Transaction, number: str, stored: Mapping[int, StoredNotice]) -> list[Notice]:
    seals = {sequence: notice.seal for sequence, notice in stored.items()}
    notices: list[Notice] = []
    for summary in summarize_notices(tx, cases.load_history(tx, number), seals):
        notice = stored[summary["sequence"]]
        if notice.content is not None:
            notices.append({"case": number, "sealed": notice.sealed, **summary, **notice.content})
    return notices


def find_verification(tx: Transaction, code_hash: bytes) -> VerifiedNotice | None:
    stored = store.find_by_code(tx.session, tx.ciphers.notices, code_hash)
    notice = describe_notice(tx, stored) if stored else None
    if notice is None:
        return None
    return VerifiedNotice(
        sequence=notice["sequence"],
        kind=notice["kind"],
        issued_on=notice["issued_on"],
        withdrawn_on=notice["withdrawn_on"],
        seal=notice["seal"],
        number=format_notice_number(notice),
        item_name=notice["item_name"],
        department=notice["department"],
        issuer=notice["issuer"],
        applicant=mask(notice["applicant"]),
        sha256=notice["sealed"]["sha256"] if notice["sealed"] else None,
    )


def summarize_notices(tx: Transaction, history: Sequence[Any], seals: Mapping[int, SealState]) -> list[NoticeSummary]:
    """Describe the notices, the oldest first. `seals` has the state of each one's seal, by its entry in the history."""
    summaries: list[NoticeSummary] = []
    for entry in history:
        day = day_of(entry.at).isoformat()
        if entry.sequence in seals:
            seal = seals[entry.sequence]
            if seal == "awaited" and not tx.has_seals:
                seal = "none"
            summaries.append(
                NoticeSummary(
                    sequence=entry.sequence, kind=KINDS[entry.event], issued_on=day, withdrawn_on=None, seal=seal
                )
            )
        elif entry.event == events.CaseReopened.type and summaries:
            last = summaries[-1]
            if last["kind"] == "non-acceptance" and last["withdrawn_on"] is None:
                last["withdrawn_on"] = day
    return summaries
