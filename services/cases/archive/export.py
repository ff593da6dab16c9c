"""Reads the whole record of an ended case. Unlike the case's page, it is the same for every reader."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.case_record import SCHEMA_VERSION, CaseRecord, Export, Licence, Offer, Office
from chassis.domain.responses.notices import Notice, format_notice_number
from chassis.domain.text_placeholders import UNREADABLE
from chassis.domain.working_days import start_of
from chassis.util.timestamps import time_view
from onehall.contracts import access
from onehall.contracts.collection import OUTCOMES
from onehall.contracts.errors import NotFound
from onehall.contracts.questions import held_licence
from services.cases.archive.access import require_exportable
from services.cases.archive.documents import collect_documents
from services.cases.archive.erasures import add_erasures
from services.cases.archive.forms import collect_forms
from services.cases.archive.history import DECISIONS, ENDINGS, list_history
from services.cases.archive.internal import collect_internal
from services.cases.archive.inventory import Inventory
from services.cases.archive.parties import list_parties
from services.cases.archive.results import collect_results
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.item_result import ACTS_ON_HELD
from services.cases.catalogue.store import load_versions
from services.cases.city.cross_region import issuing_authority
from services.cases.core import access_log, store
from services.cases.core.for_whom.views import describe_record
from services.cases.core.form_versions import queries as form_versions
from services.cases.core.holdings.subject import find_subject
from services.cases.core.texts import entries as entry_texts
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.queries import get_filed_by
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.domain import HANDED_IN, Attachment
from services.cases.documents.declarations import store as declarations
from services.cases.documents.notices.queries import load_notices
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.outcome import find_outcome

_OFFER: Final = text("SELECT title, line FROM offers JOIN offer_lists ON offer_lists.id = list WHERE number = :number")


def export_case(tx: Transaction, number: str, with_internal: bool = False) -> Export:
    """Every call enters the applicant's access log. The case is locked, so that nobody reopens it half way."""
    is_known = is_case_number(number) and store.lock_case(tx.session, number)
    found = store.load_to_show(tx, number) if is_known else None
    if found is None:
        raise NotFound("case", number)
    case = found.case
    require_exportable(tx, case)
    access_log.log_access(tx, case, access.CASE_FILE)
    attached = [
        file
        for file in attachments.list_of_case(tx.session, tx.ciphers.files, number)
        if file.status in HANDED_IN and not file.is_unsent
    ]
    inventory = Inventory()
    record = _collect_record(tx, found, inventory, attached)
    record["results"], printed = collect_results(tx, case, inventory, attached)
    if printed:
        # a successor may have decided, and the directory may have another name by now
        issuer = list(printed.values())[-1]["issuer"]
        record["authority"] = {"code": issuer["official_code"] or issuer["authority"], "name": issuer["name"] or {}}
    _add_known_gaps(found, record, inventory)
    of_staff = Inventory()
    internal = collect_internal(tx, case, of_staff, attached) if with_internal else None
    add_erasures(tx, record, internal)
    notices = _collect_notices(tx, found, inventory) if found.notices else []
    export: Export = {
        "record": record,
        "internal": internal,
        "service": _load_service(tx, case),
        "stored": inventory.stored | of_staff.stored,
        "printed": printed,
    }
    if forms := collect_forms(tx, case, record, inventory):
        export["forms"] = forms
    if notices:
        export["notices"] = notices
    if case.collection and case.collection in OUTCOMES:
        export["collection"] = case.collection
    return export


def _collect_notices(tx: Transaction, found: store.LoadedCase, inventory: Inventory) -> list[Notice]:
    notices = load_notices(tx, found.case.number)
    readable = {notice["sequence"] for notice in notices}
    for sequence in sorted(dict(found.notices).keys() - readable):
        inventory.add_gap("key-lost", f"notices/{sequence}.pdf")
    for notice in notices:
        if sealed := notice["sealed"]:
            issued_at = start_of(date.fromisoformat(notice["issued_on"]))
            inventory.add_sealed("notices", sealed, "sealed", format_notice_number(notice), issued_at)
        elif notice["seal"] == "awaited":
            inventory.add_gap("seal-awaited", format_notice_number(notice))
    return notices


def _collect_record(
    tx: Transaction, found: store.LoadedCase, inventory: Inventory, attached: list[Attachment]
) -> CaseRecord:
    case = found.case
    item = tx.item(case.item, case.item_version)
    rows = store.load_history(tx, case.number)
    filer = get_filed_by(tx, found)
    history = list_history(tx, case, item, rows, filer)
    for entry in history:
        if UNREADABLE in entry_texts.list_texts(entry["note"], entry["details"]).values():
            inventory.add_gap("key-lost", entry["at"])
    corrections = form_versions.list_for_case(tx, case, rows)
    forms = [found.form, *(change["before"] for change in corrections if change["before"])]
    check = declarations.load_check(tx.session, case.number)
    offer = tx.session.execute(_OFFER, {"number": case.number}).one_or_none()
    keeper = case.handed_over(tx.places.successors).department
    return {
        "schema_version": SCHEMA_VERSION,
        "exported_at": time_view(tx.now),
        "number": case.number,
        "joint_number": case.joint,
        "references": [{"owner": each["owner"], "reference": each["reference"]} for each in found.references],
        "service": {
            "code": item.code,
            "official_code": item.description.get("official_code"),
            "version": case.item_version,
            "name": item.name,
        },
        "region": case.region,
        "authority": _describe_authority(tx, case, item),
        "department": _describe_department(tx, case.department),
        "successor": None if keeper == case.department else _describe_department(tx, keeper),
        "retention": tx.catalogue.get(case.item).description.get("retention"),
        "channel": case.channel,
        "route": filer["route"],
        "partner": case.partner,
        "papers": case.papers,
        "submitted_at": time_view(case.submitted_at),
        "ended_at": next(entry["at"] for entry in reversed(history) if entry["event"] in ENDINGS),
        "outcome": str(find_outcome(case, tx.now)),
        "decision": next(entry for entry in reversed(history) if entry["event"] in DECISIONS),
        "licence": _describe_licence(item, found.form),
        "offer": Offer(title=offer.title, line=offer.line) if offer else None,
        "parties": list_parties(found, item, filer),
        "for_whom": describe_record(find_subject(tx, found).for_whom),
        "answers": found.form,
        "comparisons": dict(filer["comparisons"]),
        "corrections": corrections,
        "history": history,
        "documents": collect_documents(tx, case, inventory, forms=forms, history=rows, attached=attached),
        "declaration_check": (check.outcome or "pending") if check else None,
        "results": [],
        "files": inventory.files,
        "gaps": inventory.gaps,
    }


def _load_service(tx: Transaction, case: Case) -> dict[str, Any]:
    """After a reorganisation, the loaded catalogue names the successor."""
    if tx.catalogue.handovers.successors:
        return load_versions(tx.session, [(case.item, case.item_version)])[0]
    return tx.item(case.item, case.item_version).description


def _describe_authority(tx: Transaction, case: Case, item: ServiceItem) -> Office:
    office = (tx.places, tx.catalogue, item, case.region, case.department)
    issuer = issuing_authority.issuer_of(*office)
    return {"code": issuer.official_code or issuer.authority, "name": issuing_authority.name_on_results(*office)}


def _describe_department(tx: Transaction, code: str) -> Office:
    return {"code": code, "name": tx.catalogue.department_name(code) or {}}


def _describe_licence(item: ServiceItem, answers: Mapping[str, Any]) -> Licence | None:
    if item.result is None:
        return None
    effect = item.result.effect_for(answers)
    if effect is None:
        return None
    held = answers.get(held_licence.QUESTION) if effect in ACTS_ON_HELD else None
    return {"effect": effect, "name": dict(item.result.name), "held": held}


def _add_known_gaps(found: store.LoadedCase, record: CaseRecord, inventory: Inventory) -> None:
    if record["route"] is None:
        inventory.add_gap("filer-not-recorded")
    decider = record["decision"]["by"]
    if record["decision"]["role"] in states.STAFF and not (decider and decider["name"]):
        inventory.add_gap("decider-not-named")
    for correction in record["corrections"]:
        if correction["before"] is None:
            inventory.add_gap("answers-not-kept", correction["at"])
    systems = {entry["by"]["system"] for entry in record["history"] if entry["by"] and entry["by"]["system"]}
    if systems or found.case.system:
        inventory.add_gap("department-system", ", ".join(sorted(systems)) or found.case.system)
    for entry in record["history"]:
        if entry["event"] == "work.taken-over":
            inventory.add_gap("former-system", entry["details"].get("former_number"))
