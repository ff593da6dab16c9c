"""The applicant's consent to fetch a document: from a certificate, from earlier evidence, or from its source."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from chassis.domain.responses.evidence import EvidenceState
from chassis.domain.working_days import day_of
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput
from services.cases.catalogue.evidence_kinds import CREDIT_CODE, ID_NUMBER, names_holders
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core.locking_and_history import require_own
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import (
    domain,
    invalidation_on_form_change,
    joint_sharing,
    linked_consent,
    source_answers,
    store,
)
from services.cases.documents.evidence.choices import ChoiceFinder
from services.cases.documents.evidence.domain import Content, Evidence, Source
from services.cases.documents.evidence.form_comparison import save_check
from services.cases.documents.evidence.linked_consent import Ask
from services.cases.documents.evidence.source_lookup import form_of
from services.cases.documents.evidence.source_requests_and_history import (
    ask_source,
    enter_fetched,
    new_of,
    require_source,
)
from services.cases.documents.evidence.views import state_view
from services.cases.documents.evidence_sources.agreements import Allowed
from services.cases.documents.results import queries as results
from services.cases.rules.workflow import states

NO_AGREEMENT: Final = "no-agreement"
"""The reason why an organisation cannot be asked: no agreement covers the request."""


def consent(tx: Transaction, number: str, document: object, choice: str | None = None) -> EvidenceState:
    """Record the applicant's consent for one document, and fetch it or ask its source.

    A repeated consent changes nothing, unless nothing was found, or the document belongs to previous answers: then the
    source is asked again. A consent for a part of a joint case counts for all parts that need the same document.
    `choice` says how a linked document is provided; the default is the best way.
    """
    case, form = require_own(tx, number)
    if case.status not in states.OPEN:
        raise ActionNotAllowed(domain.CONSENT, case.status)
    source = require_source(tx, case, document)
    there = store.list_of_case(tx.session, tx.ciphers.evidence, number, for_update=True)
    found = {each.document: (each, content) for each, content in there}
    evidence, content = found.get(source.document) or (new_of(case, source), Content())
    if invalidation_on_form_change.is_outdated(source, form, content):
        # a decided case keeps the evidence that its decision rests on, and may have been reopened since
        evidence = invalidation_on_form_change.end(tx, case, evidence)
    if evidence.status in domain.FETCHED:
        return state_view(evidence)
    is_for_all = joint_sharing.acts_for_all(tx.session, tx.actor, case)

    def ask(requested: Evidence, keys: Mapping[str, str]) -> Evidence:
        return ask_source(tx, case, requested, source, keys, tx.actor)

    if source.is_linked:
        choices = ChoiceFinder(tx, case.applicant, [source]).find(source, case.item, form)
        chosen = linked_consent.require_choice(choices, choice, "/choice")
        begun = linked_consent.find_content(tx, chosen, source, form)
        evidence, content = linked_consent.fetch(tx, evidence, chosen, begun, ask, is_for_all=is_for_all)
    else:
        evidence, content = fetch(tx, evidence, source, form, ask, is_for_all=is_for_all)
    enter_fetched(tx, case, evidence, tx.actor)
    if evidence.status == domain.USED:
        item = tx.item(case.item, case.item_version).description
        save_check(tx, item, form, evidence, content, None)
    if is_for_all:
        joint_sharing.share(tx, case.joint, tx.actor, evidence.id)
    return state_view(evidence)


def fetch(
    tx: Transaction, evidence: Evidence, source: Source, form: Mapping[str, Any], ask: Ask, *, is_for_all: bool
) -> tuple[Evidence, Content]:
    """Save the consent, and fetch the document or `ask` for it. The case or draft of the evidence must be locked.

    `form` has the answers for the item that needs the document. `is_for_all` makes the consent count for all parts of a
    joint case.
    """
    allowed = source_answers.allowed_to(tx, evidence)
    if allowed is None:
        # without an agreement the organisation may not be asked, so the applicant has to bring the document
        raise ActionNotAllowed(domain.CONSENT, NO_AGREEMENT)
    if not is_own(tx, evidence.applicant, source, form):
        raise InvalidInput([Fault(pointer="/consent", rule="evidence.own", value=True)])
    evidence = domain.consented(evidence, tx.now)
    store.insert(tx.session, evidence)
    store.end_consent(tx.session, evidence.id, store.ASKED_AGAIN, tx.now)
    needed = _needed_of(source.paper, tx.catalogue, allowed)
    evidence, content = _fetch(tx, evidence, source, form, needed, ask)
    # the organisation may be allowed to say less for this item than for the item of the earlier case, so drop other
    # fields
    content = replace(content, fields=allowed.narrow(content.fields))
    store.save(tx.session, evidence)
    store.save_content(tx.session, tx.ciphers.evidence, evidence.id, content)
    store.add_consent(tx.session, evidence, tx.actor.hand, tx.actor.channel, is_for_all=is_for_all)
    return evidence, content


def consent_with_filing(tx: Transaction, number: str, documents: Sequence[str]) -> None:
    """Record the consents that came with a filing and can be used.

    If the filing is repeated, nothing is recorded again. So a consent that was withdrawn since then stays withdrawn.
    """
    case, _ = require_own(tx, number)
    if case.submitted_at != tx.now:
        # the case was filed by an earlier call
        return
    # leave out documents whose evidence was taken over from the draft
    settled = {each.document for each in store.list_states(tx.session, number) if not each.may(domain.CONSENT)}
    for document in documents:
        if document not in settled:
            consent(tx, number, document)


def _fetch(
    tx: Transaction, evidence: Evidence, source: Source, form: Mapping[str, Any], needed: Collection[str], ask: Ask
) -> tuple[Evidence, Content]:
    """Take the document from the applicant's certificates, else from earlier evidence, else ask its source.

    If the applicant has refused what was there, it may be outdated, so the source is asked. `needed` are the fields
    that earlier evidence must have. It may lack some, because the source may have been allowed to say less for the
    earlier item.
    """
    keys = source.keys_in(form)
    is_refused = evidence.was_refused and _is_about_applicant(tx, source, form)
    if not is_refused and (certificate := _certificate(tx, evidence.applicant, source, keys)):
        origin_id, valid_until, fields = certificate
        taken = domain.taken_from(evidence, domain.CERTIFICATE, origin_id, valid_until, tx.now)
        return taken, Content(keys, fields)
    for earlier, content in (
        () if is_refused else store.list_earlier(tx.session, tx.ciphers.evidence, evidence, day_of(tx.now))
    ):
        # the account may have been confirmed for another person then
        is_theirs = content.asked_by in (None, tx.id_number)
        if (
            is_theirs
            and not content.is_for_one_case
            and invalidation_on_form_change.fits(source, form, content)
            and content.fields.keys() >= set(needed)
        ):
            taken = domain.taken_from(evidence, domain.EARLIER, earlier.id, earlier.valid_until, tx.now)
            return taken, replace(content, reason=None)
    asked_by = tx.id_number if names_holders(source.paper) else None
    return ask(evidence, keys), Content(keys, asked_by=asked_by)


def _needed_of(document_kind: str, catalogue: Catalogue, allowed: Allowed) -> Collection[str]:
    form = form_of(document_kind, catalogue, allowed.fields)
    return form["required"] if form else ()


def is_own(tx: Transaction, applicant: str, source: Source, form: Mapping[str, Any]) -> bool:
    """Return whether this document may be fetched for the applicant. Without this check, people could type the ID
    number of somebody else and read that person's documents.

    A certificate that was issued to the applicant is always allowed, whoever it is about. If the document names its
    holder, the answer is checked instead (`commands.take_answer`).
    """
    return _is_about_applicant(tx, source, form) or (
        _certificate(tx, applicant, source, source.keys_in(form)) is not None
    )


def _is_about_applicant(tx: Transaction, source: Source, form: Mapping[str, Any]) -> bool:
    """Return whether the source may be asked: it searches by the applicant's own ID number, or its answer has to name
    the applicant."""
    if tx.id_number is None:
        return False
    if tx.actor.is_company:
        # a company's number is its credit code
        is_by_code = CREDIT_CODE in source.keys and ID_NUMBER not in source.keys
        return is_by_code and form.get(source.keys[CREDIT_CODE]) == tx.id_number
    if ID_NUMBER in source.keys:
        return bool(form.get(source.keys[ID_NUMBER]) == tx.id_number)
    return names_holders(source.paper)


def _certificate(
    tx: Transaction, applicant: str, source: Source, keys: Mapping[str, str]
) -> tuple[str, Any, dict[str, Any]] | None:
    """Return a valid certificate that the applicant holds and that matches the search keys."""
    if not source.is_issued_here:
        return None
    for result, content in results.certificates_of(tx, applicant, source.paper, tx.now):
        stated = content.fields
        if all(str(stated[key]) == value for key, value in keys.items() if key in stated):
            return result.id, result.valid_until, results.select_proved(tx, result, content)
    return None
