"""Returns the progress of a case to people with its code, and the code to people who may have it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Final

from chassis.db import rate_limits
from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.progress import ProgressView
from chassis.util.timestamps import time_view
from onehall.contracts import typed
from onehall.contracts.actors import OWN_CLIENTS, Actor, is_company
from onehall.contracts.errors import NotFound, ServiceError
from services.cases.casework.progress import store
from services.cases.casework.progress.codes import PROGRESS_ASSISTANT, PROGRESS_IP, Access, Decoded, ProgressKeys
from services.cases.casework.progress.views import progress_view
from services.cases.core import store as case_store
from services.cases.core.transaction import Transaction
from services.cases.documents.requirements.loaders import is_lacking
from services.cases.documents.results.rate_limits import too_many
from services.cases.rules.workflow.case import Case

_MAX_NUMBER_LENGTH: Final = 40


def look_up(tx: Transaction, keys: ProgressKeys, number: object, code: object) -> ProgressView | ServiceError:
    """Return the progress of the case that the code opens, or an error.

    The caller raises the error after the commit, because the failed attempt must be counted.
    """
    return _progress_or_error(tx, find(tx, keys, number, code))


def follow_link(tx: Transaction, keys: ProgressKeys, link: object) -> ProgressView | ServiceError:
    """Return the progress of the case that a link opens, or an error, as `look_up` does for a code.

    `link` is the secret part of the link. It cannot be used for anything else.
    """
    decoded = keys.decode_link(str(link), tx.now)
    return _progress_or_error(tx, _find_decoded(tx, keys, [decoded] if decoded else []))


def find(tx: Transaction, keys: ProgressKeys, number: object, code: object) -> Case | ServiceError:
    """Return the case that the code opens, or an error that the caller raises after the commit.

    Without a number, the case is found by the code alone; codes of twelve characters need the number. An unknown
    number, a wrong code and a withdrawn code give the same error after the same amount of work.
    """
    case_number, given = typed.case_number(str(number))[:_MAX_NUMBER_LENGTH].replace("\0", ""), str(code)
    if not case_number:
        return _find_decoded(tx, keys, keys.decode_code(given))
    return _find(
        tx, keys.buckets(case_number), [case_number], lambda _, renewals: keys.is_right(case_number, renewals, given)
    )


def _find_decoded(tx: Transaction, keys: ProgressKeys, decoded: Sequence[Decoded]) -> Case | ServiceError:
    renewals = {each.number: each.renewals for each in decoded}
    return _find(tx, keys.buckets(""), list(renewals), lambda number, valid: renewals[number] == valid)


def _find(
    tx: Transaction, buckets: list[rate_limits.Bucket], numbers: list[str], is_right: Callable[[str, int], bool]
) -> Case | ServiceError:
    """Return the first case for which `is_right(number, renewals)` is true, or an error if there is none.

    Wrong attempts count against the rate limits.
    """
    exceeded = rate_limits.take(tx.session, buckets, tx.now)
    if PROGRESS_IP in exceeded or PROGRESS_ASSISTANT in exceeded:
        return too_many(exceeded)
    for case, access in store.find(tx.session, numbers):
        if is_right(case.number, access.renewals) and access.is_open and not is_company(case.applicant):
            rate_limits.refund(tx.session, [bucket for bucket in buckets if bucket.rule not in exceeded])
            return case
    return too_many(exceeded) if exceeded else NotFound("progress")


def _progress_or_error(tx: Transaction, case: Case | ServiceError) -> ProgressView | ServiceError:
    if isinstance(case, ServiceError):
        return case
    return describe_progress(tx, case)


def describe_progress(tx: Transaction, case: Case) -> ProgressView:
    progress = progress_view(tx, case, case_store.load_history(tx, case.number))
    # not their names, because a document that only some people need would reveal an answer
    if is_lacking(tx, case):
        progress["lacks_documents"] = True
    return progress


def code_for(tx: Transaction, keys: ProgressKeys, case: CaseView, access: Access | None = None) -> str | None:
    """Return the code of a case to its applicant, or to the clerk who prints it for them. Others get None. `access` is
    the state of the code, if it was loaded with the case."""
    if not is_applicants(tx.actor, case["applicant"]):
        return None
    if access is None:
        # a case that was just filed has its first code
        is_new = case["submitted_at"] == time_view(tx.now)
        access = Access() if is_new else store.load_access(tx.session, case["number"])
    return keys.code_of(case["number"], access.renewals) if access.is_open else None


def link_for(tx: Transaction, keys: ProgressKeys, number: str) -> str | None:
    """Return the secret part of a link that only shows the progress of the case. Return None if the applicant has
    withdrawn the progress code."""
    access = store.load_access(tx.session, number)
    return keys.link_to(number, access.renewals, tx.now) if access.is_open else None


def is_applicants(actor: Actor, applicant: str) -> bool:
    """Return whether the actor is the applicant, directly or at a counter.

    An agent must not get the code, because it would still work after their mandate has ended. Third-party API clients
    and companies do not get it either.
    """
    if actor.is_company:
        return False
    at_counter = actor.act is None or actor.channel == "hall"
    return actor.subject == applicant and at_counter and actor.mandate is None and actor.client in OWN_CLIENTS
