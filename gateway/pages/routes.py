"""The routers of all pages with their path prefixes. Some pages, such as those of items and cases, are the same in
every channel (`gateway.auth.channels`). Their paths begin with the channel's prefix."""

from fastapi import APIRouter

from gateway.auth.channels import APP_CHANNEL, HALL_CHANNEL, KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.pages.account import (
    access_log,
    account_management,
    contact_details,
    device_approval,
    dispute_change,
    external_login,
    inbox,
    mandate_requests,
    mandates,
    notification_preferences,
    overview,
    postal_address,
    push_notifications,
    registration,
    security,
    sessions,
    unsubscribe,
    wechat_link,
)
from gateway.pages.additions import many_services, one_service
from gateway.pages.admin import (
    audit_log,
    audit_search,
    clients,
    failed_deliveries,
    new_staff,
    notification_templates,
    staff_accounts,
    staff_corrections,
    staff_invitations,
)
from gateway.pages.app import home as app
from gateway.pages.app import manifest_and_service_worker, offline
from gateway.pages.archive import case_files
from gateway.pages.auth import otp_sign_in, passkeys, password_reset, sign_in, signed_out, two_factor
from gateway.pages.bulletins import editor, public
from gateway.pages.bulletins import uploads as bulletin_uploads
from gateway.pages.cases import (
    case_lists,
    corrections,
    detail,
    external_cases,
    joint_case,
    live_updates,
    move_or_delete_file,
    notification_status,
    progress_by_code,
    receipts,
    search,
    worklist,
)
from gateway.pages.casework import (
    applicant_calls,
    applicant_questions,
    appointments,
    case_actions,
    consultations,
    declaration_checks,
    erasures,
    proposal_page,
    second_officer_confirmation,
    sign_several,
    step_page,
    undo_entry,
)
from gateway.pages.city.routes import ROUTERS as CITY
from gateway.pages.companies import members, memberships, rights
from gateway.pages.counter import (
    account_recovery,
    application_form,
    booking_list,
    earlier_certificates,
    guardianships,
    identity_check,
    queue,
    receipt,
    sign_in_and_visits,
    visit,
    waiting_guardianships,
    written_authority,
)
from gateway.pages.counter import companies as counter_companies
from gateway.pages.counter import message_to_department as counter_message_form
from gateway.pages.department import (
    case_systems,
    document_links,
    families,
    item_opening,
    letters,
    monthly_findings,
    setup,
    signing_rule,
    staff_guide,
    standard_texts,
    statistics,
)
from gateway.pages.department import home as department
from gateway.pages.department.subscriptions import actions as subscription_actions
from gateway.pages.department.subscriptions import creation as new_subscription
from gateway.pages.department.subscriptions import details as subscription
from gateway.pages.developers import api_reference, demo_tokens, event_reference
from gateway.pages.developers import overview as developers
from gateway.pages.documents import (
    attachments,
    blank_forms,
    bulk_blank_forms,
    evidence,
    evidence_requests,
    form_prints,
    objections,
    phone_upload,
    preview,
    resumable_uploads,
)
from gateway.pages.feedback import (
    common_topics,
    message_form,
    message_threads,
    public_answers,
    public_statistics,
    published_venues,
    rated_venues,
    rectifications,
    venue_figures,
    venue_management,
    venue_settings,
    xlsx_exports,
)
from gateway.pages.filing import (
    autosave,
    begin,
    documents,
    draft_actions,
    questions,
    quick_filing,
    registry_prefill,
    review,
    row_import,
    second_attempt,
    task_list,
)
from gateway.pages.gallery import components
from gateway.pages.halls import board, bookings, kiosk_tickets, queue_statistics
from gateway.pages.halls import public as halls
from gateway.pages.home import about, hidden_recommendations, index, service_item, site_pictures
from gateway.pages.item_editor import basic_details as item_service
from gateway.pages.item_editor import bundle_agreement as item_agreement
from gateway.pages.item_editor import bundle_parts as item_parts
from gateway.pages.item_editor import documents as item_documents
from gateway.pages.item_editor import guide_import, new_item, source_file
from gateway.pages.item_editor import preview as item_preview
from gateway.pages.item_editor import procedure as item_procedure
from gateway.pages.item_editor import questions as item_questions
from gateway.pages.item_editor import review as item_review
from gateway.pages.item_editor import versions as item_versions
from gateway.pages.kiosk import progress as kiosk_progress
from gateway.pages.kiosk import session_timeout, sign_in_by_phone, sign_in_by_qr, start
from gateway.pages.kiosk.filing.routes import ROUTERS as KIOSK_FILING
from gateway.pages.offers import lists as offer_lists
from gateway.pages.offers import own as own_offers
from gateway.pages.offers import upload as offer_upload
from gateway.pages.online_forms import check as form_check
from gateway.pages.online_forms import file_list as form_list
from gateway.pages.online_forms import review as form_review
from gateway.pages.platform.routes import ROUTERS as PLATFORM
from gateway.pages.ratings import counter_qr_screen, pictures, rate_by_code, rate_own_case, rate_venue, read_answer
from gateway.pages.records import enquiries, oversight, proofs
from gateway.pages.report import leader_report
from gateway.pages.results import case_result, certificates, granted_cases, licence_changes, verify
from gateway.pages.tour import page as tour
from gateway.web import download_fallback
from gateway.web.page_jobs import pages as page_jobs

ROUTERS: list[tuple[APIRouter, str]] = []
"""The routers of all pages, each with the path prefix of its routes."""

# `external_cases` comes before `detail`, whose `{number}` would match the path of its list
OF_CASES = (external_cases, detail, case_actions, corrections, move_or_delete_file, step_page, applicant_questions)
FILING = (begin, quick_filing, task_list, autosave, questions, row_import, documents, review)


def _add(router: APIRouter, path: str = "") -> None:
    ROUTERS.append((router, path))


for part in (
    index,
    about,
    site_pictures,
    hidden_recommendations,
    service_item,
    case_lists,
    *OF_CASES,
    joint_case,
    draft_actions,
    *FILING,
    registry_prefill,
    attachments,
    resumable_uploads,
    rate_own_case,
    notification_status,
    notification_templates,
    failed_deliveries,
    push_notifications,
    inbox,
    overview,
    security,
    sessions,
    access_log,
    mandate_requests,
    mandates,
    setup,
    department,
    new_subscription,
    subscription,
    subscription_actions,
    sign_in,
    signed_out,
    external_login,
    otp_sign_in,
    two_factor,
    passkeys,
    password_reset,
    dispute_change,
    case_result,
    download_fallback,
    verify,
    contact_details,
    notification_preferences,
    unsubscribe,
    wechat_link,
):
    _add(part.router)
page_router: APIRouter
for page_router in (
    registration.router,
    password_reset.invitations,
    licence_changes.router,
    certificates.router,
    progress_by_code.router,
    progress_by_code.codes,
    declaration_checks.router,
    second_officer_confirmation.router,
    proposal_page.router,
    sign_several.router,
    consultations.router,
    erasures.router,
    appointments.router,
    undo_entry.router,
    applicant_calls.router,
    evidence.on_case,
    evidence.own,
    objections.router,
    rectifications.of_case,
    account_management.router,
    account_management.closed,
    security.well_known,
    identity_check.router,
    waiting_guardianships.router,
    queue.router,
    account_recovery.router,
):
    _add(page_router)
for prefix in ("", APP_CHANNEL.base, VISIT_CHANNEL.base):
    # not at a kiosk, since people do not stay there
    _add(live_updates.router, prefix)
    _add(receipts.router, prefix)
    _add(second_attempt.router, prefix)
    _add(form_prints.router, prefix)
    _add(bookings.router, prefix)
    _add(proofs.router, prefix)
_add(booking_list.router)
for prefix in ("", APP_CHANNEL.base):
    _add(preview.router, prefix)
    _add(memberships.router, prefix)
    _add(members.router, prefix)
    _add(rights.router, prefix)
    _add(postal_address.router, prefix + members.router.prefix)
_add(guardianships.router, VISIT_CHANNEL.base)
_add(counter_companies.router, VISIT_CHANNEL.base)
_add(earlier_certificates.router, VISIT_CHANNEL.base)
for prefix in ("", APP_CHANNEL.base, KIOSK_CHANNEL.base):
    _add(halls.router, prefix)
    _add(preview.pictures, prefix)
for prefix in ("", HALL_CHANNEL.base):
    _add(staff_guide.router, prefix)
for prefix in ("/account", VISIT_CHANNEL.base):
    _add(postal_address.router, prefix)
for part in (
    start,
    sign_in_by_phone,
    sign_in_by_qr,
    session_timeout,
    kiosk_progress,
    kiosk_tickets,
    board,
    queue_statistics,
):
    _add(part.router)
for part in (device_approval, sign_in_and_visits, app, manifest_and_service_worker, offline):
    _add(part.router)
for channel in (APP_CHANNEL, KIOSK_CHANNEL):
    for part in (
        service_item,
        case_lists,
        *OF_CASES,
        joint_case,
        draft_actions,
        attachments,
        rate_own_case,
        case_result,
    ):
        _add(part.router, channel.base)
for part in (*FILING, resumable_uploads):
    _add(part.router, APP_CHANNEL.base)
for page_router in KIOSK_FILING:
    _add(page_router, KIOSK_CHANNEL.base)
for part in (hidden_recommendations, push_notifications, inbox, device_approval, notification_status, pictures):
    _add(part.router, APP_CHANNEL.base)
_add(licence_changes.router, APP_CHANNEL.base)
_add(certificates.router, APP_CHANNEL.base)
for channel in (APP_CHANNEL, KIOSK_CHANNEL, VISIT_CHANNEL):
    _add(progress_by_code.codes, channel.base)
    _add(evidence.on_case, channel.base)
    _add(objections.router, channel.base)
    _add(registry_prefill.router, channel.base)
# without ratings, since nobody can rate for somebody else
for part in (
    service_item,
    case_lists,
    *OF_CASES,
    joint_case,
    draft_actions,
    *FILING,
    attachments,
    resumable_uploads,
    case_result,
):
    _add(part.router, VISIT_CHANNEL.base)
for part in (visit, application_form, receipt, counter_message_form, written_authority, counter_qr_screen):
    _add(part.router, VISIT_CHANNEL.base)
for part in (
    worklist,
    search,
    monthly_findings,
    statistics,
    leader_report,
    # these two come before `staff_accounts`, whose `{change}` would match their paths
    staff_corrections,
    staff_invitations,
    staff_accounts,
    clients,
    audit_log,
    audit_search,
    new_staff,
    evidence_requests,
    rectifications,
    common_topics,
):
    _add(part.router)
_add(components.router)
_add(tour.router)
for part in (developers, api_reference, demo_tokens, event_reference):
    _add(part.router)
_add(xlsx_exports.router)
_add(phone_upload.router)
_add(blank_forms.router)
_add(bulk_blank_forms.router)
_add(guide_import.router)
_add(venue_figures.router)
_add(venue_management.router)
_add(venue_settings.router)
_add(published_venues.router)
for prefix in ("", KIOSK_CHANNEL.base):
    _add(read_answer.router, prefix)
_add(rate_venue.router)
for part in (rated_venues, rate_by_code, pictures, public, editor, bulletin_uploads, letters, public_statistics):
    _add(part.router)
for page_router in (*CITY, *PLATFORM):
    _add(page_router)
_add(item_preview.router)
_add(item_opening.router)
_add(document_links.router)
_add(families.router)
_add(many_services.router)
_add(one_service.router)
_add(offer_upload.router)
_add(offer_lists.router)
_add(granted_cases.router)
_add(page_jobs.router)
for prefix in ("", APP_CHANNEL.base, KIOSK_CHANNEL.base, VISIT_CHANNEL.base):
    _add(own_offers.router, prefix)
    _add(enquiries.router, prefix)
    _add(proofs.listing, prefix)
_add(oversight.router)
_add(form_list.router)
_add(form_check.router)
_add(form_review.router)
_add(item_review.router)
_add(item_versions.router)
_add(new_item.router)
_add(source_file.router)
_add(item_service.router)
_add(item_procedure.router)
_add(item_questions.router)
_add(item_documents.router)
_add(item_parts.router)
_add(item_agreement.router)
_add(standard_texts.router)
_add(signing_rule.router)
_add(case_systems.router)
_add(case_files.router)
for page_router in (message_form.router, message_threads.own, message_threads.work, public_answers.router):
    _add(page_router)
