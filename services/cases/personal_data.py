"""The personal data in each table of `cases`, and what a merge, a closing, the export and time do with it."""

from __future__ import annotations

from datetime import timedelta
from typing import Final

from chassis.db.personal_data import (
    DELETE,
    MOVE,
    PUBLISHER_TABLES,
    SERVICE_TABLES,
    WITH_ACCOUNT,
    InClear,
    Keep,
    NotPersonal,
    PartOf,
    Personal,
    Tables,
    Unowned,
    Withheld,
)
from services.cases.documents.attachments.store import is_unsent

_RECORD: Final = Keep("the law requires the record of a case")
_INTERNAL: Final = Withheld("staff's own work on the case, which the applicant does not see on any page")
_DERIVED: Final = Withheld("bookkeeping that follows from what is exported")
_OF_OTHER: Final = Withheld("it belongs to the case of the person or company for whom they have acted")
_IS_UNSENT: Final = f"(document = '_answer' OR {is_unsent('attachments')})"
_DRAFT_DAYS: Final = timedelta(days=30)


def _record(owner: str, export: str | Withheld, mentions: str = "", rows: str = "true") -> Personal:
    return Personal(owner, merge=MOVE, closing=_RECORD, export=export, retention=_RECORD, mentions=mentions, rows=rows)


def _of_case(export: str | Withheld, mentions: str = "") -> PartOf:
    return PartOf("number", "cases.number", export=export, mentions=mentions)


TABLES: Final[Tables] = {
    **SERVICE_TABLES,
    **PUBLISHER_TABLES,
    # Before filing
    # A company's draft also has its members' personal answers, encrypted. They end with the draft.
    "drafts": Personal("applicant", merge=MOVE, closing=DELETE, export="drafts", retention=_DRAFT_DAYS),
    "draft_handovers": Personal(
        "applicant", merge=MOVE, closing=DELETE, export=Withheld("a secret"), retention=_DRAFT_DAYS
    ),
    "declined_offers": Personal(
        "subject", merge=DELETE, closing=DELETE, export="declined_offers", retention=WITH_ACCOUNT
    ),
    "offer_unread_cells": Unowned("the list is approved or cancelled, or its last day has passed"),
    # The list is the department's, so closing an account only clears the column.
    "offers": (
        Personal(
            "account",
            merge=MOVE,
            closing=DELETE,
            export="offers",
            retention=Keep("with its case, or else until 90 days after the list's last day"),
            mentions="cancelled_by",
        ),
        Unowned("90 days after the list's last day, unless a case has used the row"),
    ),
    "tickets": Personal(
        "account", merge=MOVE, closing=DELETE, export="tickets", retention=timedelta(days=30), mentions="agent"
    ),
    "schedule": (
        Personal(
            "key data",
            rows="name = 'remind-applying'",
            merge=MOVE,
            closing=DELETE,
            export="reminders",
            retention=Keep("until the day that the person has chosen"),
        ),
        Unowned("the job has run"),
    ),
    "attachments": (
        Personal(
            "applicant",
            rows="draft IS NOT NULL AND status <> 'abandoned'",
            merge=MOVE,
            closing=DELETE,
            export="drafts.files",
            retention=_DRAFT_DAYS,
        ),
        Personal(
            "applicant",
            rows=f"status <> 'abandoned' AND {_IS_UNSENT}",
            merge=MOVE,
            closing=DELETE,
            export="cases.items.files",
            retention=Keep("while the case is open, and up to 30 days longer (`unsent_files`)"),
        ),
        _record(
            "applicant",
            "cases.items.files cases.items.steps.files",
            mentions="added_by",
            rows=f"number IS NOT NULL AND status <> 'abandoned' AND NOT {_IS_UNSENT}",
        ),
        _record("uploaded_by", _OF_OTHER, rows="number IS NOT NULL"),
        Personal(
            "uploaded_by",
            rows="is_private AND draft IS NOT NULL AND status <> 'abandoned'",
            merge=MOVE,
            closing=DELETE,
            export=_OF_OTHER,
            retention=_DRAFT_DAYS,
        ),
        Unowned("the gateway has removed the bytes of a discarded file"),
    ),
    # Cases
    "cases": (
        _record("applicant", "cases.items", mentions="assignee advisers barred_officer"),
        _record("agents", _OF_OTHER),
    ),
    "absent_documents": (
        PartOf("draft", "drafts.id", export="drafts.absent_documents"),
        _of_case("cases.items.absent_documents"),
    ),
    "account_differences": _of_case(_DERIVED),
    "case_addresses": _of_case("cases.items.contact"),
    "closed_account_cases": _of_case(_DERIVED, mentions="account"),
    "case_filers": _of_case("cases.items.filed_as"),
    "case_forms": PartOf("key", "cases.number", export="cases.items.form"),
    "case_form_versions": _of_case("cases.items.answer_changes"),
    "form_confirmations": _of_case("cases.items.confirmations"),
    "case_holders": _of_case(_DERIVED),
    "case_history": _of_case("cases.items.history", mentions="actor_subject"),
    "case_notes": _of_case(_INTERNAL, mentions="author"),
    "case_notices": _of_case("cases.items.downloads.notices"),
    "case_references": _of_case(Withheld("the numbers under which other organisations know the case")),
    "case_reservations": _of_case(_INTERNAL, mentions="officer"),
    # Internal texts are withheld like the rows to which they belong.
    "case_texts": _of_case("cases.items.history"),
    "counted_answers": _of_case(_DERIVED),
    "document_outcomes": _of_case(_DERIVED),
    "erasures": _of_case(_INTERNAL, mentions="asked_by decided_by"),
    "findings": _of_case(_DERIVED),
    "opinions": _of_case(_INTERNAL, mentions="asked_by officer ended_by"),
    "progress_access": _of_case(Withheld("the state of a secret")),
    "case_file_changes": _of_case(_DERIVED),
    # An approval deletes the row. So does closing the account, if the case has ended.
    "looked_up_cases": _of_case(_INTERNAL, mentions="clerk"),
    "result_entries": _of_case(_INTERNAL),
    "proposals": _of_case(_INTERNAL, mentions="proposed_by reviewed_by ended_by excluded"),
    "second_officer_requests": _of_case(_INTERNAL, mentions="asked_by ended_by"),
    # Only staff's steps have a form. What applicants add to their own steps is in `attachments`.
    "step_records": _of_case(_INTERNAL, mentions="author"),
    "joint_cases": _record("applicant", "cases.items.joint"),
    "joint_parts": PartOf("joint", "joint_cases.number", export="waiting_parts cases.items.joint"),
    "joint_part_history": PartOf(
        "joint",
        "joint_cases.number",
        export=Withheld("only its corrections are, with the waiting part"),
        mentions="actor_subject",
    ),
    # The site keeps the record of its case, so this copy is only for the person's use.
    "external_cases": Personal(
        "applicant", merge=MOVE, closing=DELETE, export="external_cases.items", retention=WITH_ACCOUNT
    ),
    # Declarations and evidence
    "declarations": _of_case("cases.items.declarations", mentions="declared_by"),
    "joint_declarations": PartOf(
        "joint",
        "joint_cases.number",
        export=Withheld("each part gets a copy when it begins, which is exported"),
        mentions="declared_by",
    ),
    "declaration_checks": _record("applicant", Withheld("the outcome is in the history"), mentions="checked_by"),
    "evidence": _record("applicant", "evidence.items"),
    "evidence_consents": _record("applicant", "evidence.items", mentions="given_by"),
    "evidence_checks": PartOf("evidence", "evidence.id", export=_DERIVED),
    "evidence_to_recheck": _of_case(_DERIVED),
    "registry_questions": PartOf("evidence", "evidence.id", export=_DERIVED),
    # Results
    "results": _record("holder", "certificates.items cases.items.decision"),
    "decision_grounds": PartOf("result", "results.id", export="cases.items.grounds"),
    "result_documents": PartOf("result", "results.id", export=_DERIVED),
    "result_downloads": PartOf(
        "result", "results.id", export=Withheld("the office's proof of delivery"), mentions="actor_subject"
    ),
    "result_seals": PartOf("result", "results.id", export=_DERIVED),
    "results_to_review": PartOf("result", "results.id", export=_INTERNAL),
    "withdrawn_seals": PartOf("result", "results.id", export=_DERIVED),
    # Records
    "record_enquiries": Personal(
        "account",
        merge=DELETE,
        closing=DELETE,
        export=Withheld("a copy of the register's record, which the person is looking at"),
        retention=Keep("ten minutes"),
        mentions="clerk",
    ),
    "record_proofs": Personal(
        "holder", merge=MOVE, closing=DELETE, export="proofs.items", retention=Keep("until 30 days after its last day")
    ),
    "proof_seals": (
        PartOf("id", "record_proofs.id", export=_DERIVED),
        PartOf("id", "case_notices.id", export=_DERIVED),
    ),
    # Copies
    "companies": Personal(
        "members", merge=MOVE, closing=DELETE, export="memberships", retention=Keep("while the person is a member")
    ),
    "page_jobs": Unowned("four hours after the job has ended", mentions="started_by"),
    "searches_in_vain": Unowned("the next night masks the words"),
    "webhook_deliveries": Unowned("ONEHALL_WEBHOOK_RETENTION_DAYS have passed", mentions="subject body"),
    # Nothing about citizens
    "abandoned_seals": NotPersonal(),
    "agreements": NotPersonal(),
    "automatic_stops": NotPersonal(),
    "blank_forms": NotPersonal(staff="added_by"),
    "calendar_in_force": NotPersonal(),
    "case_figures": NotPersonal(),
    "case_figures_counted": NotPersonal(),
    "case_staff": NotPersonal(staff="subject"),
    "catalogue_revision": NotPersonal(),
    "city_announcement": NotPersonal(),
    "city_pictures": NotPersonal(),
    "city_versions": NotPersonal(staff="saved_by"),
    "counters": NotPersonal(staff="clerk"),
    "counting_position": NotPersonal(),
    "decision_counts": NotPersonal(),
    "document_figures": NotPersonal(),
    "document_figures_counted": NotPersonal(),
    "successors": NotPersonal(),
    "handover_periods": NotPersonal(),
    "document_links": NotPersonal(staff="confirmed_by"),
    "document_types": NotPersonal(),
    "checked_forms": NotPersonal(),
    "form_drafts": NotPersonal(staff="authors review"),
    "form_layouts": NotPersonal(),
    "form_links": NotPersonal(),
    "service_additions": NotPersonal(),
    "result_links": NotPersonal(staff="confirmed_by"),
    "event_counts": NotPersonal(),
    "event_totals": NotPersonal(),
    "decision_totals": NotPersonal(),
    "document_totals": NotPersonal(),
    "external_totals": NotPersonal(),
    "fairness_counted": NotPersonal(),
    "fairness_figures": NotPersonal(),
    "filing_agreements": NotPersonal(),
    "finding_figures": NotPersonal(),
    "findings_counted": NotPersonal(),
    "finished_releases": NotPersonal(),
    "converted_tables": NotPersonal(),
    "encryption_keys": NotPersonal(),
    "former_filters": NotPersonal(),
    "hall_days": NotPersonal(),
    "kiosks": NotPersonal(),
    "guide_imports": NotPersonal(staff="created_by"),
    "imported_guides": NotPersonal(),
    "import_withdrawals": NotPersonal(),
    "listed_items": NotPersonal(),
    "item_draft_history": NotPersonal(),
    "item_drafts": NotPersonal(staff="authors saved_by review"),
    "item_scheduled_changes": NotPersonal(staff="authors review"),
    "item_versions": NotPersonal(),
    "offer_lists": NotPersonal(staff="uploaded_by approved_by cancelled_by"),
    "open_figures": NotPersonal(),
    "open_figures_counted": NotPersonal(),
    "published_items": NotPersonal(),
    "clerk_enquiries": NotPersonal(staff="clerk"),
    "record_counts": NotPersonal(),
    "record_types": NotPersonal(),
    "removed_external_cases": NotPersonal(),
    "registries": NotPersonal(),
    "document_type_sources": NotPersonal(),
    "last_backup": NotPersonal(),
    "result_numbers": NotPersonal(),
    "shared_lists": NotPersonal(),
    "signing_rules": NotPersonal(staff="saved_by reviewers signers"),
    "source_agreements": NotPersonal(),
    "staff_posts": NotPersonal(staff="account"),
    "standard_texts": NotPersonal(staff="changed_by"),
    "subscriptions": NotPersonal(staff="created_by"),
    "system_choices": NotPersonal(),
    "unique_checks": NotPersonal(),
    "webhook_attempts": NotPersonal(),
    "webhooks": NotPersonal(),
}

IN_CLEAR: Final = {
    "case_references.found_by": InClear.FREE_TEXT,
    "case_references.reference": InClear.FREE_TEXT,
    "searches_in_vain.words": InClear.FREE_TEXT,
}
