"""The REST API, `/api/v1`. Each subject, such as cases or documents, has a package of its own. What they share, such as
authentication, is directly in this folder."""

from gateway.api.account import access_log, companies, inbox, mandates
from gateway.api.bulletins import bulletins
from gateway.api.cases import (
    actions,
    archive,
    assignments,
    cases,
    export,
    external_cases,
    notification_status,
    own_external_cases,
    person_search,
    progress,
    references,
)
from gateway.api.casework import answer_changes, applicant_questions, notes, second_officer_confirmation, step_records
from gateway.api.counter import identity_assurance, presence_proofs
from gateway.api.department import standard_texts, statistics, subscriptions, webhooks
from gateway.api.documents import declarations, documents, evidence, form_prints, objections, resumable_uploads
from gateway.api.feedback import messages, rectifications
from gateway.api.filing import drafts, service_items, shared_lists
from gateway.api.halls import halls, tickets
from gateway.api.internal import contacts, otp_delivery
from gateway.api.joint import joint_cases
from gateway.api.ratings import encounters, pictures, places, ratings
from gateway.api.records import records
from gateway.api.results import results

PREFIX = "/api/v1"

ROUTERS = tuple(
    part.router
    for part in (
        service_items,
        cases,
        own_external_cases,
        assignments,
        person_search,
        export,
        references,
        actions,
        notes,
        applicant_questions,
        step_records,
        answer_changes,
        archive,
        external_cases,
        progress,
        joint_cases,
        results,
        records,
        second_officer_confirmation,
        statistics,
        drafts,
        documents,
        form_prints,
        declarations,
        evidence,
        objections,
        resumable_uploads,
        ratings,
        places,
        encounters,
        rectifications,
        inbox,
        notification_status,
        contacts,
        otp_delivery,
        access_log,
        mandates,
        companies,
        presence_proofs,
        identity_assurance,
        subscriptions,
        webhooks,
        bulletins,
        messages,
        standard_texts,
        pictures,
        halls,
        tickets,
        shared_lists,
    )
)
