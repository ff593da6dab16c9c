"""Reads notices. Whoever may read the history of a case may read them."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any, Final

from chassis.domain.responses.notices import Notice, NoticeKind, NoticeSummary
from chassis.domain.working_days import day_of
from onehall.contracts import access, events
from onehall.contracts.errors import NotFound
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.notices import store
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles

KINDS: Final[Mapping[str, NoticeKind]] = {
    events.CaseAccepted.type: "acceptance",
    events.CaseProvisionallyAccepted.type: "provisional-acceptance",
    events.CaseNotAccepted.type: "non-acceptance",
    events.CorrectionRequested.type: "correction",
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
    """The caller checks and logs the access."""
    contents = store.load(tx.session, tx.ciphers.notices, number)
    summaries = summarize_notices(cases.load_history(tx, number), contents)
    return [{"case": number, **summary, **contents[summary["sequence"]]} for summary in summaries]


def summarize_notices(history: Sequence[Any], sequences: Collection[int]) -> list[NoticeSummary]:
    """Describe the notices of these entries, the oldest first."""
    summaries: list[NoticeSummary] = []
    for entry in history:
        day = day_of(entry.at).isoformat()
        if entry.sequence in sequences:
            summaries.append(
                NoticeSummary(sequence=entry.sequence, kind=KINDS[entry.event], issued_on=day, withdrawn_on=None)
            )
        elif entry.event == events.CaseReopened.type and summaries:
            last = summaries[-1]
            if last["kind"] == "non-acceptance" and last["withdrawn_on"] is None:
                last["withdrawn_on"] = day
    return summaries
