"""Personal data export: a person's forms and histories of cases, drafts, and waiting parts of joint cases, in full."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final

from sqlalchemy import JSON, Text, literal_column, select

from chassis.domain.responses.grounds import Grounds
from chassis.domain.responses.offers import OfferView
from chassis.domain.responses.own_downloads import OwnDownloads
from chassis.domain.responses.personal_data import OwnReminder
from chassis.domain.responses.queue_tickets import OwnTicket
from chassis.domain.silent_sign_in import require_usual_sign_in
from chassis.util.pagination import decode, page, require_limit
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from services.cases.casework.offer_views import describe_offer
from services.cases.casework.reminders import store as reminders
from services.cases.casework.step_records.queries import records_for
from services.cases.core import contact_details, store
from services.cases.core.external_cases import store as external_cases
from services.cases.core.external_cases.views import describe_case
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.views import describe_record
from services.cases.core.form_versions import queries as form_versions
from services.cases.core.form_versions.store import load_for_parts
from services.cases.core.forms import loader as form_loader
from services.cases.core.joint_parts import store as joint
from services.cases.core.offers import store as offers
from services.cases.core.offers.domain import can_see
from services.cases.core.store import NOTICES_OF_CASE
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view, entry_view
from services.cases.documents import own_downloads
from services.cases.documents.absences import store as absences
from services.cases.documents.applicant_identity.store import list_filers
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.views import attachment_view
from services.cases.documents.confirmations import store as confirmations
from services.cases.documents.declarations import store as declarations
from services.cases.documents.notices.queries import summarize_notices
from services.cases.documents.records import retention as records
from services.cases.documents.results import store as results
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.grounds_view import describe_grounds
from services.cases.filing.drafts import store as draft_store
from services.cases.filing.drafts.domain import MAX_DRAFTS
from services.cases.filing.drafts.views import listed_view
from services.cases.hall_queue import retention as tickets
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

MAX_WAITING: Final = 500


def list_own_drafts(tx: Transaction) -> list[dict[str, Any]]:
    """List all drafts of the caller with their answers.

    There is no pagination, because there are at most `MAX_DRAFTS`. Raise `NotPermitted` for API clients and for
    anybody who acts for somebody else.
    """
    _require_themselves(tx.actor)
    drafts = draft_store.list_whole(tx.session, tx.ciphers.drafts, tx.actor.subject, MAX_DRAFTS)
    files = attachments.list_of_many(tx.session, tx.ciphers.files, drafts=[draft.id for draft in drafts])
    absent = absences.load_of_drafts(tx, [draft.id for draft in drafts])
    return [
        {
            **listed_view(draft, tx),
            "form": draft.form | draft.for_whom,
            "left_over": dict(draft.left_over),
            "is_lost": draft.is_lost,
            "absent_documents": absent[draft.id],
            "files": [attachment_view(file) for file in files[draft.id]],
        }
        for draft in drafts
    ]


def list_own_waiting(tx: Transaction) -> list[dict[str, Any]]:
    """List the parts of the caller's joint cases that have not begun, with their forms.

    Raise `NotPermitted` for API clients and for anybody who acts for somebody else.
    """
    _require_themselves(tx.actor)
    rows = joint.list_held(tx.session, tx.actor.subject, MAX_WAITING)
    corrections = load_for_parts(tx.session, tx.ciphers.form_versions, {row.joint for row in rows})
    parts = []
    for row in rows:
        own = corrections.get((row.joint, row.item))
        changes = form_versions.describe_for_part(tx, tx.item(row.item, row.item_version), own) if own else []
        form = form_loader.read_or_none(tx.ciphers.forms, row.form)
        parts.append(dict(row._mapping, form=form, item_name=tx.catalogue.name_of(row.item), answer_changes=changes))
    return parts


def get_own_tickets(tx: Transaction) -> list[OwnTicket]:
    """Return the caller's bookings, and their tickets of the last 30 days."""
    _require_themselves(tx.actor)
    return tickets.export(tx.session, tx.actor.subject)


def get_own_reminders(tx: Transaction) -> list[OwnReminder]:
    _require_themselves(tx.actor)
    return [OwnReminder(item=item, at=time_view(at)) for item, at in reminders.list_all(tx.session, tx.actor.subject)]


def get_own_offers(tx: Transaction) -> list[OfferView] | None:
    """Return the caller's rows of approved lists, used or not. Below level 3, None says nothing either way."""
    _require_themselves(tx.actor)
    if not can_see(tx.actor):
        return None
    return [describe_offer(tx, offer) for offer in offers.list_for_account(tx, tx.actor.subject)]


def list_own_proofs(tx: Transaction, cursor: str | None) -> dict[str, Any] | None:
    _require_themselves(tx.actor)
    return records.export_proofs(tx, cursor)


def list_own_external_cases(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """List the cases that other sites have reported for the caller, the newest first."""
    _require_themselves(tx.actor)
    size = require_limit(limit)
    cases = external_cases.list_own(tx, decode(cursor, is_case_number), size + 1)
    return page(cases, size, key=lambda case: case.number, view=lambda case: describe_case(tx, case))


def _require_themselves(actor: Actor) -> None:
    require_usual_sign_in(actor)
    if not actor.subject or roles.is_api_client(actor) or actor.act is not None:
        raise NotPermitted("list_own_cases")


def list_own_cases(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """List the caller's own applications, the newest first. Staff also get only their own.

    An unreadable `form` is None. Raise `NotPermitted` for API clients and for anybody who acts for somebody else.
    """
    _require_themselves(tx.actor)
    size, before = require_limit(limit), decode(cursor, is_case_number)
    rows = store.list_cases(tx.session, {"applicant": tx.actor.subject}, before=before, limit=size + 1)
    numbers = [case.number for case in rows[:size]]
    cases = store.cases.c
    form = literal_column(form_loader.of_case(), Text).label("form")
    with_notice = literal_column(NOTICES_OF_CASE, JSON).label("notices")
    columns = select(cases.number, form, cases.for_whom, with_notice)
    stored = {row.number: row for row in tx.session.execute(columns.where(cases.number.in_(numbers)))}
    entries = store.load_histories(tx, numbers)
    changes = form_versions.list_for_cases(tx, rows[:size], entries)
    files = attachments.list_of_many(tx.session, tx.ciphers.files, numbers=numbers)
    declared = declarations.list_of_cases(tx.session, numbers)
    absent = absences.load_of_cases(tx, numbers)
    confirmed = confirmations.list_for_cases(tx, rows[:size])
    contacts = contact_details.load(tx, rows[:size])
    grounds: dict[str, dict[str, Grounds | None]] = {number: {} for number in numbers}
    issued: dict[str, list[tuple[Result, Content]]] = {number: [] for number in numbers}
    for result, content in results.list_of_cases(tx.session, tx.ciphers.results, numbers):
        issued[result.number].append((result, content))
        item = tx.item(result.item, result.item_version)
        grounds[result.number][result.document_number] = describe_grounds(result, content, item, {})
    filers = list_filers(tx, [case.joint or case.number for case in rows[:size]])

    def view(case: Case) -> dict[str, Any]:
        procedure = tx.item(case.item, case.item_version).procedure
        attached = files[case.number]
        for_whom = for_whom_store.decrypt(tx.ciphers.for_whom, case.number, stored[case.number].for_whom)
        answers = form_loader.read_or_none(tx.ciphers.forms, stored[case.number].form)
        filer = filers.get(case.joint or case.number)
        return {
            **case_view(tx, case),
            "form": answers,
            "for_whom": describe_record(for_whom),
            "answer_changes": changes[case.number],
            "history": [entry_view(entry) for entry in entries[case.number]],
            "files": [attachment_view(file) for file in attached if not (file.is_of_step or file.is_result)],
            "downloads": OwnDownloads(
                result=own_downloads.describe_result(tx, case, issued[case.number]),
                notices=summarize_notices(tx, entries[case.number], dict(stored[case.number].notices or ())),
                forms=[] if answers is None else own_downloads.list_forms(tx, case, answers),
                uploads=own_downloads.list_uploads(tx, case, attached),
            ),
            "steps": records_for(tx, case, procedure, attached, entries[case.number]),
            "declarations": [
                {"document": declaration.document, "declared_at": time_view(declaration.declared_at)}
                for declaration in declared[case.number]
            ],
            "absent_documents": absent[case.number],
            "grounds": grounds[case.number],
            "contact": contacts[case.number]._asdict(),
            # What is recorded of an agent is the agent's data.
            "filed_as": filer["person"] if filer else None,
            "confirmations": [
                (given if given.capacity == "applicant" else replace(given, name=None)).view()
                for given in confirmed[case.number]
            ],
        }

    return page(rows, size, key=lambda case: case.number, view=view)
