"""Returns the encounters of a case: the entries in which the applicant was served. They have no names and no text.

`rating` needs them, but services do not call each other. So the gateway asks this module, which checks who may see the
case, and sends the response to `rating`.
"""

from __future__ import annotations

from chassis.domain.responses.encounters import CaseEncounters, EncounterEntry
from chassis.util.timestamps import time_view
from onehall.contracts import access
from onehall.contracts.encounters import CLOSING, EXTERNAL_CHANNEL, EXTERNAL_SEQUENCE, is_encounter
from onehall.contracts.errors import NotFound, NotPermitted, ServiceError
from onehall.contracts.successors import HandoverHistory
from services.cases.casework.progress.codes import ProgressKeys
from services.cases.casework.progress.queries import find
from services.cases.casework.progress.views import encounters_view
from services.cases.catalogue import handovers
from services.cases.core import access_log, store
from services.cases.core.external_cases import queries as external_queries
from services.cases.core.external_cases import store as external_store
from services.cases.core.external_cases.domain import ExternalCase
from services.cases.core.responsibility import find_current, list_responsible
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import undone_in


def get_encounters(tx: Transaction, number: str) -> CaseEncounters:
    """Return the encounters of a case that the actor may see. The access is logged if the reader is not the
    applicant."""
    case = store.load_case(tx.session, number) if is_case_number(number) else None
    if case is None:
        external = external_queries.find_visible(tx, number, access.HISTORY)
        if external is None:
            raise NotFound("case", number)
        return _describe_external(tx, external, is_by_code=False)
    roles.require_visible(tx.actor, case)
    access_log.log_access(tx, case, access.HISTORY, None)
    return _encounters(tx, case, is_by_code=False)


def look_up_encounters(
    tx: Transaction, keys: ProgressKeys, number: object, code: object
) -> CaseEncounters | ServiceError:
    """Return the encounters of the case that the code opens, or an error.

    The caller raises the error after the commit, because the failed attempt must be counted.
    """
    found = find(tx, keys, number, code)
    return found if isinstance(found, ServiceError) else _encounters(tx, found, is_by_code=True)


def get_invited_encounters(tx: Transaction, number: str, applicant: str) -> CaseEncounters:
    """Return the encounters of an external case, whose applicant has replied to the invitation. Such a case has no
    code, so only the platform's own process may ask."""
    if not tx.actor.has_scope("contacts") or tx.actor.subject != tx.actor.client:
        raise NotPermitted("get_invited_encounters")
    case = external_store.load(tx, number) if is_case_number(number) else None
    if case is None or case.applicant != applicant:
        raise NotFound("case", number)
    return _describe_external(tx, case, is_by_code=True)


def _describe_external(tx: Transaction, case: ExternalCase, *, is_by_code: bool) -> CaseEncounters:
    """Return what `encounters_view` returns of other cases. Only the first closing can be rated."""
    encounters = []
    if case.closed_at is not None:
        closing = EncounterEntry(
            sequence=EXTERNAL_SEQUENCE,
            event=CLOSING,
            at=time_view(case.closed_at),
            channel=EXTERNAL_CHANNEL,
            hall=None,
            responsible=find_current(tx.session, case),
        )
        encounters.append(closing)
    return {
        "number": case.number,
        "item": case.item,
        "item_name": tx.catalogue.name_of(case.item),
        "department": case.department,
        "region": case.region,
        "kind": case.kind,
        "applicant": case.applicant,
        "is_by_code": is_by_code,
        "is_external": True,
        "encounters": encounters,
    }


def _encounters(tx: Transaction, case: Case, *, is_by_code: bool) -> CaseEncounters:
    name = tx.item(case.item, case.item_version).name
    history = store.load_history(tx, case.number)
    undone = undone_in(history)
    # what happened before the case was imported from another system counts there
    entries = [
        entry
        for entry in history
        if entry.sequence > 0 and entry.sequence not in undone and is_encounter(entry.event, entry.details)
    ]
    is_recorded = all(entry.responsible for entry in entries)
    periods = HandoverHistory() if is_recorded else handovers.load_history(tx.session)
    responsible = list_responsible(case, history, periods)
    return encounters_view(case, name, entries, responsible, is_by_code=is_by_code)
