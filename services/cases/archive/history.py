"""The history of a case with the names of those who acted, whatever their department, and without ratings."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.case_record import Entry
from chassis.domain.responses.grounds import Person
from chassis.util.timestamps import time_view
from onehall.contracts.actors import SYSTEM_SUBJECT
from onehall.contracts.encounters import tells_opinion
from onehall.contracts.identity_verification import Filer
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.city.cross_region.offices import EntryOffices, list_entry_offices
from services.cases.core.second_officer import store as second_officer
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import correction_history, roles, states
from services.cases.rules.workflow.case import Case

_WITHOUT_DECISION: Final = ("case.not-accepted", "case.withdrawn", "case.lapsed")
ENDINGS: Final = ("case.closed", *_WITHOUT_DECISION)
DECISIONS: Final = ("case.approved", "case.refused", *_WITHOUT_DECISION)

_NAMES: Final = text("SELECT subject, name FROM case_staff WHERE subject = ANY (CAST(:subjects AS text[]))")


def load_people(tx: Transaction, subjects: Iterable[str]) -> dict[str, Person]:
    systems = {subject: roles.system_of(subject) for subject in subjects if subject != SYSTEM_SUBJECT}
    rows = tx.session.execute(_NAMES, {"subjects": [*systems, *systems.values()]})
    names = {row.subject: row.name for row in rows}
    return {
        subject: {"account": roles.post_of(subject), "name": names.get(subject), "system": names.get(system) or system}
        for subject, system in systems.items()
    }


def list_history(tx: Transaction, case: Case, item: ServiceItem, rows: Sequence[Any], filer: Filer) -> list[Entry]:
    requesters = second_officer.list_requesters(tx.session, case.number)
    people = load_people(tx, [*(row.actor_subject for row in rows), *requesters.values()])
    if filer["person"] and case.applicant in people:
        people[case.applicant]["name"] = filer["person"]["name"]
    if filer["agent"] and rows[0].actor == "agent":
        people[rows[0].actor_subject]["name"] = filer["agent"]["name"]
    if rows[0].actor == states.PARTNER and (partner := (rows[0].details or {}).get("partner")):
        people[rows[0].actor_subject]["name"] = partner.get("zh-Hans")
    undone = correction_history.undone_in(rows)
    offices = list_entry_offices(tx.places, tx.catalogue, item, case, rows)
    visits = [step.code for step in item.procedure.steps.values() if step.in_person]
    return [
        {
            "sequence": row.sequence,
            "at": time_view(row.at),
            "event": row.event,
            "role": row.actor,
            "by": people.get(row.actor_subject),
            "asked_by": people.get(requesters.get(row.at, "")),
            "channel": row.channel,
            "hall": row.hall,
            "note": row.note,
            "details": _describe_details(row, offices.get(row.sequence)),
            "is_undone": row.sequence in undone,
            "is_visit": row.event == "case.step-finished" and (row.details or {}).get("step") in visits,
            "is_automatic": row.event == "case.approved" and row.actor == states.SYSTEM,
        }
        for row in rows
        if not tells_opinion(row.event)
    ]


def _describe_details(row: Any, offices: EntryOffices | None) -> dict[str, Any]:
    details: dict[str, Any] = row.details or {}
    if offices is None or offices.giver is None:
        return details
    return details | {"giver_name": offices.giver["name"], "taker_name": offices.office["name"]}
