"""The list of all pages with their addresses. Some pages, such as those of items and cases, are the same at every place
(`gateway.places`). Their addresses begin with the path of the place."""

from fastapi import APIRouter

from gateway.pages import (
    about,
    access_log,
    account,
    addresses_of_account,
    answers,
    app,
    app_files,
    app_offline,
    appointments,
    auditor,
    bringing,
    browser_notices,
    bulletin_uploads,
    bulletins,
    calling,
    case_actions,
    case_lists,
    cases,
    certificates,
    changed_files,
    code_sign_in,
    corrections,
    counter_assurance,
    counter_recovery,
    declaration_checks,
    department,
    department_bulletins,
    device,
    documents,
    drafts,
    evidence,
    evidence_requests,
    family,
    fetching,
    figures,
    given_up,
    hall,
    home,
    inbox,
    items,
    joint,
    letters,
    mandates,
    mending,
    message_form,
    message_texts,
    message_threads,
    messages,
    news,
    not_me,
    offers,
    operator,
    opinion_workbooks,
    opinions,
    other_browser,
    own_account,
    papers,
    passkeys,
    person_cases,
    pictures,
    postal_address,
    preferences,
    progress,
    rate,
    rated_places,
    rating_screen,
    ratings,
    receipts,
    recovering,
    rectifications,
    registering,
    results,
    said,
    second_step,
    security,
    sessions,
    sign_in,
    signed_out,
    staff_guide,
    standard_texts,
    statistics,
    systems,
    taking_back,
    undoing,
    unsubscribing,
    uploads,
    upstreams,
    verify,
    webhooks,
    work,
)
from gateway.pages.counter import authority, form, message, receipt, visit
from gateway.pages.filing import begin, check, confirmation, handing_in, questions, saving, tasks
from gateway.pages.kiosk import by_phone, by_qr, idle, start
from gateway.pages.kiosk import progress as kiosk_progress
from gateway.pages.kiosk_filing.routes import ROUTERS as KIOSK_FILING
from gateway.places import APP_PLACE, HALL_PLACE, KIOSK_PLACE, VISIT_PLACE

ROUTERS: list[tuple[APIRouter, str]] = []
"""The routers of all pages. Each has the path that is put before the addresses of its routes."""

OF_CASES = (cases, case_actions, corrections, changed_files)
FILING = (begin, confirmation, tasks, saving, questions, handing_in, check)


def _add(router: APIRouter, path: str = "") -> None:
    ROUTERS.append((router, path))


for part in (
    home,
    about,
    offers,
    items,
    case_lists,
    *OF_CASES,
    joint,
    drafts,
    *FILING,
    fetching,
    documents,
    uploads,
    ratings,
    messages,
    message_texts,
    given_up,
    browser_notices,
    inbox,
    account,
    security,
    sessions,
    access_log,
    family,
    mandates,
    department,
    webhooks,
    sign_in,
    signed_out,
    upstreams,
    code_sign_in,
    second_step,
    passkeys,
    recovering,
    not_me,
    results,
    other_browser,
    verify,
    addresses_of_account,
    preferences,
    unsubscribing,
):
    _add(part.router)
for address in (
    registering.router,
    certificates.router,
    progress.router,
    progress.codes,
    declaration_checks.router,
    taking_back.router,
    opinions.router,
    appointments.router,
    undoing.router,
    calling.router,
    evidence.on_case,
    evidence.own,
    rectifications.of_case,
    own_account.router,
    own_account.closed,
    security.well_known,
    counter_assurance.router,
    counter_recovery.router,
):
    _add(address)
for before in ("", APP_PLACE.base, VISIT_PLACE.base):
    # not at a kiosk, since people do not stay there
    _add(news.router, before)
    _add(receipts.router, before)
for before in ("", APP_PLACE.base):
    _add(papers.router, before)
for before in ("", HALL_PLACE.base):
    _add(staff_guide.router, before)
for before in ("/account", VISIT_PLACE.base):
    _add(postal_address.router, before)
for part in (start, by_phone, by_qr, idle, kiosk_progress):
    _add(part.router)
for part in (device, hall, app, app_files, app_offline):
    _add(part.router)
for at in (APP_PLACE, KIOSK_PLACE):
    for part in (items, case_lists, *OF_CASES, joint, drafts, documents, ratings, results):
        _add(part.router, at.base)
for part in (*FILING, uploads):
    _add(part.router, APP_PLACE.base)
for address in KIOSK_FILING:
    _add(address, KIOSK_PLACE.base)
for part in (offers, browser_notices, inbox, device, messages, pictures):
    _add(part.router, APP_PLACE.base)
_add(certificates.router, APP_PLACE.base)
for at in (APP_PLACE, KIOSK_PLACE, VISIT_PLACE):
    _add(progress.codes, at.base)
    _add(evidence.on_case, at.base)
    _add(fetching.router, at.base)
# without ratings, since nobody can rate for somebody else
for part in (items, case_lists, *OF_CASES, joint, drafts, *FILING, documents, uploads, results):
    _add(part.router, VISIT_PLACE.base)
for part in (visit, form, receipt, message, authority, rating_screen):
    _add(part.router, VISIT_PLACE.base)
for part in (work, person_cases, mending, statistics, operator, auditor, evidence_requests, rectifications, said):
    _add(part.router)
_add(opinion_workbooks.router)
_add(bringing.router)
for part in (rated_places, rate, pictures, bulletins, department_bulletins, bulletin_uploads, letters, figures):
    _add(part.router)
_add(standard_texts.router)
_add(systems.router)
for address in (message_form.router, message_threads.own, message_threads.work, answers.router):
    _add(address)
