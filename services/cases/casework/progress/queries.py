"""Returns the progress of a case to people with its code, and the code to people who may have it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, Final

from chassis.db import rate_limits
from chassis.domain.case_outcome import RESULT_ENDS
from chassis.domain.responses.cases import CaseView
from chassis.util.timestamps import time_view
from onehall.contracts import typed
from onehall.contracts.actors import OWN_CLIENTS, Actor, is_company
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted, ServiceError
from services.cases.casework.progress import store
from services.cases.casework.progress.codes import PROGRESS_ASSISTANT, PROGRESS_IP, Access, Decoded, ProgressKeys
from services.cases.casework.progress.external_standing import list_external_standing
from services.cases.casework.progress.views import lateness_view, progress_view, status_view
from services.cases.city.cross_region.result_paper import describe_paper
from services.cases.core import contact_details
from services.cases.core import store as case_store
from services.cases.core.beneficiary_name import list_masked_names
from services.cases.core.joint_parts import store as joint_cases
from services.cases.core.remedies import load_remedies
from services.cases.core.transaction import Transaction
from services.cases.core.views import promise_view
from services.cases.documents.requirements.loaders import is_lacking
from services.cases.documents.results.rate_limits import too_many
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deadlines import OVERDUE, answer_day
from services.cases.rules.workflow.outcome import find_outcome
from services.cases.rules.workflow.states import CLOSED, SUSPENDED

_MAX_NUMBER_LENGTH: Final = 40

MAX_CASES: Final = 500


def look_up(tx: Transaction, keys: ProgressKeys, number: object, code: object) -> dict[str, Any] | ServiceError:
    """Return the progress of the case that the code opens, or an error.

    The caller raises the error after the commit, because the failed attempt must be counted.
    """
    return _progress_or_error(tx, find(tx, keys, number, code))


def follow_link(tx: Transaction, keys: ProgressKeys, link: object) -> dict[str, Any] | ServiceError:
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


def list_for_messages(tx: Transaction, keys: ProgressKeys, numbers: Sequence[str]) -> dict[str, dict[str, Any]]:
    """Return `list_standing` with codes. A joint case has the facts of its first part, and an external case
    only its status."""
    found = with_codes(tx, keys, list_standing(tx, numbers))
    unknown = [number for number in numbers if number not in found and is_case_number(number)]
    if first_parts := joint_cases.map_first_parts(tx.session, unknown):
        of_parts = with_codes(tx, keys, list_standing(tx, list(first_parts.values())))
        found |= {joint: of_parts[number] for joint, number in first_parts.items()}
    if others := [number for number in unknown if number not in found]:
        for number, standing in list_external_standing(tx, others).items():
            found[number] = dict(standing)
    return found


def list_standing(tx: Transaction, numbers: Sequence[str]) -> dict[str, dict[str, Any]]:
    """Map case numbers to their current status: the facts that messages about the cases need. Unknown numbers are left
    out.

    Raise `NotPermitted` for everybody but the platform's own process that sends messages.
    """
    actor = tx.actor
    if not actor.has_scope("contacts") or actor.subject != actor.client:
        raise NotPermitted("list_standing")
    if len(numbers) > MAX_CASES:
        raise InvalidInput([Fault(pointer="/numbers", rule="maxItems", value=MAX_CASES)])
    known = case_store.load_cases(tx.session, [number for number in numbers if is_case_number(number)])
    cases = list(known.values())
    correction_requests = store.list_requests(tx.session, [case.number for case in cases if case.answer_by])
    appointments = store.list_appointments(tx, [case.number for case in cases if case.status == SUSPENDED])
    late = {case.number: case for case in cases if case.clock_from and case.due_stage >= OVERDUE}
    officers = store.list_officers(tx.session, {case.assignee for case in late.values() if case.assignee})
    # an applicant's lists have the whole name; who reads an email or a letter over their shoulder learns a part of it
    named = list_masked_names(tx, cases)
    helpers = store.list_helpers(tx.session, [case.number for case in cases])
    own = contact_details.load(tx, cases)
    remedies = load_remedies(tx.session, cases)
    conditional = [case.number for case in cases if tx.item(case.item, case.item_version).procedure.has_conditions]
    forms = case_store.load_readable_forms(tx, conditional)
    return {
        case.number: status_view(
            tx.places,
            tx.catalogue,
            case,
            tx.item(case.item, case.item_version),
            correction_requests.get(case.number, ()),
            case.valid_until,
            answer_day(case, tx.calendars.of(case.region), tx.now),
            appointments.get(case.number),
            forms.get(case.number),
        )
        # nobody is asked to collect a result that has ended
        | ({"delivery": []} if find_outcome(case, tx.now) in RESULT_ENDS else {})
        | {"result_paper": describe_paper(tx.places, tx.catalogue, tx.item(case.item, case.item_version), case, tx.now)}
        | {"named": named.get(case.number), "helpers": helpers.get(case.number, {})}
        # the postal address itself is only for the officer who prints a letter
        | {"phone": own[case.number].mobile, "has_postal_address": bool(own[case.number].postal)}
        | ({"remedy": remedies[case.number]} if case.number in remedies else {})
        | {"halls": {hall.code: hall.name for hall in tx.places.halls_for(case.region)}}
        | (lateness_view(case, tx.calendars.of(case.region), tx.now, officers) if case.number in late else {})
        for case in cases
    }


def with_codes(tx: Transaction, keys: ProgressKeys, statuses: dict[str, dict[str, Any]]) -> dict[str, dict[str, Any]]:
    """Add the links and codes by which an email shows the progress, and lets people rate a closed case, without signing
    in.

    `progress_link` only shows the progress, because emails are forwarded. Only a closed case has its code.
    """
    access = store.list_access(tx.session, list(statuses))
    for number, case in statuses.items():
        found = access.get(number, Access())
        case["progress_link"] = keys.link_to(number, found.renewals, tx.now) if found.is_open else None
        if case["status"] == CLOSED:
            case["progress_code"] = keys.code_of(number, found.renewals) if found.is_open else None
    return statuses


def _progress_or_error(tx: Transaction, case: Case | ServiceError) -> dict[str, Any] | ServiceError:
    if isinstance(case, ServiceError):
        return case
    return describe_progress(tx, case)


def describe_progress(tx: Transaction, case: Case) -> dict[str, Any]:
    item = tx.item(case.item, case.item_version)
    promised = promise_view(case, tx.calendars.of(case.region), tx.now)
    progress = progress_view(tx.places, tx.catalogue, case, item, case_store.load_history(tx, case.number), promised)
    if outcome := find_outcome(case, tx.now):
        progress["outcome"] = outcome.value
    progress["result_paper"] = describe_paper(tx.places, tx.catalogue, item, case, tx.now)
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
