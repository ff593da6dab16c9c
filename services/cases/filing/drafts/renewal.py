"""Renews a certificate: begins a draft of the same item with the earlier answers, so that only changes have to be
typed."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from itertools import count
from typing import Any, Final

from chassis.domain.case_outcome import GRANTED
from chassis.domain.responses.licences import LicenceDraft
from chassis.domain.working_days import day_of
from onehall.contracts import access
from onehall.contracts.errors import ActionNotAllowed
from onehall.contracts.questions import Form
from services.cases.catalogue import applicant_facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.requirement import require_verified
from services.cases.documents.attachments import copied_files
from services.cases.documents.prefilling.form_fill import Answers, fill
from services.cases.documents.prefilling.queries import identify_subject
from services.cases.documents.results.access import require_own
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.holder import has_beneficiary
from services.cases.documents.results.licences import family
from services.cases.documents.results.queries import may_renew
from services.cases.filing.drafts import for_licence
from services.cases.filing.drafts import store as draft_store
from services.cases.filing.drafts.carry_over import find_dropped, keep_fitting
from services.cases.filing.drafts.commands import require_draft, save_draft
from services.cases.rules.workflow import renewal
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.outcome import find_outcome
from services.cases.rules.workflow.states import ENDED

_OFTEN_CHANGED: Final = (applicant_facts.NAME, applicant_facts.PHONE, applicant_facts.MAIL, applicant_facts.AGE)
"""Facts about a person that often change. For these facts, the account is more up to date than an old certificate."""


def renew_certificate(tx: Transaction, number: str, account: Mapping[str, Any] | None) -> LicenceDraft:
    """Begin a draft that renews a certificate of the actor, and return `{"draft", "case", "files"}`.

    `files` are the files of the earlier case. The gateway attaches them to the new draft. A repeated request returns
    the same draft. If that draft was filed, `case` is the number of its case, and no new draft begins unless the case
    has ended without an approval, or its certificate was revoked.

    `account` is the response of `identity.get_known_facts`. Raise `NotFound`, `ActionNotAllowed` if the certificate may
    not be renewed today, `ItemNotOnline`, `TooManyDrafts`, or the errors of `require_verified`.
    """
    result, content = require_own(tx, number)
    _require_renewable(tx, result)
    if service := family.find_renewal(tx.catalogue, result):
        if service["effect"] == "renews":
            return for_licence.begin_for_licence(tx, number, service["code"], account, service["situation"])
        if service["code"] != result.item or service["situation"]:
            return for_licence.begin_anew(tx, (result, content), service["code"], account, service["situation"])
    offered = tx.catalogue.get_online(result.item)
    access_log.log_personal_data_access(tx, result.holder, access.RESULT)
    draft_store.lock_applicant(tx.session, result.holder)
    draft, filed = _draft_of(tx, result)
    if filed is not None:
        return {"draft": None, "case": filed.number, "files": []}
    require_verified(tx, offered.code, account)
    if draft_store.load(tx.session, tx.ciphers.drafts, draft, result.holder) is not None:
        return {"draft": draft, "case": None, "files": []}
    # whoever has got only the certificate of a closed account gets nothing else from its case
    has_case = cases.load_cases(tx.session, [result.number])[result.number].applicant == result.holder
    answered = (cases.find_form(tx, result.number) or {}) if has_case else dict(content.fields)
    before = tx.item(result.item, result.item_version).form
    found = _answers(tx, offered, before, answered, result, content, account or {})
    answers, sources = ({name: answer[part] for name, answer in found.items()} for part in (0, 1))
    if same := for_licence.find_same_application(tx, offered, answers):
        _fill_gaps(tx, same, found)
        return {"draft": same, "case": None, "files": []}
    about = identify_subject(tx.actor, account, offered, answers)
    save_draft(tx, draft, offered.code, answers, 0, sources=sources, about=about)
    if dropped := find_dropped(before, answered, offered.form, answers):
        versions = dict.fromkeys(dropped, result.item_version)
        begun = replace(require_draft(tx, draft), left_over=dropped, left_over_versions=versions)
        draft_store.update(tx.session, tx.ciphers.drafts, begun)
    copies = copied_files.list_copyable(tx, result.number, offered, answers) if has_case else []
    return {"draft": draft, "case": None, "files": [copy.describe_for_gateway() for copy in copies]}


def _fill_gaps(tx: Transaction, draft_id: str, earlier: Answers) -> None:
    """Add the earlier answers to a draft that was begun at the service. What it has, or has had, stays."""
    draft = require_draft(tx, draft_id)
    if draft.item_version != tx.catalogue.get(draft.item).version:
        return
    touched = {key.partition("-")[0] for key in draft.entries}
    answers = {name: value for name, (value, _) in earlier.items() if name not in touched}
    save_draft(tx, draft_id, None, answers, None, sources={name: earlier[name][1] for name in answers})


def _require_renewable(tx: Transaction, result: Result) -> None:
    if not may_renew(tx, result):
        raise ActionNotAllowed("renew_certificate", result.status)


def _draft_of(tx: Transaction, result: Result) -> tuple[str, Case | None]:
    """Return the id of the draft that renews this certificate, and the case that was filed with it.

    The id is derived from the certificate, so that pressing the button twice begins only one draft. After a renewal
    that ended without an approval, or whose certificate was revoked, the next renewal gets another id.
    """
    for attempt in count():
        draft = renewal.draft_of(result.id, attempt)
        found = cases.load_filed(tx, result.holder, draft)
        filed = found[0] if found else None
        if filed is None or filed.status not in ENDED:
            return draft, filed
        if find_outcome(filed, tx.now) in GRANTED:
            return draft, filed
    raise AssertionError


def _answers(
    tx: Transaction,
    offered: ServiceItem,
    before: Form,
    answered: Mapping[str, Any],
    result: Result,
    content: Content,
    account: Mapping[str, Any],
) -> Answers:
    """Return the earlier answers that today's form still asks for. Newer facts from the account replace them."""
    form: dict[str, Any] = offered.description["form"]
    found: Answers = {
        name: (value, applicant_facts.CERTIFICATE if name in content.fields else applicant_facts.CASE)
        for name, value in keep_fitting(answered, offered.form.questions, before.questions).items()
        if form["properties"][name].get(applicant_facts.MARK) != applicant_facts.AGE
    }
    own = list(applicant_facts.of_account(account))
    if tx.actor.is_company and not has_beneficiary(result.company):
        # another handler may have filled in the earlier form
        marks = {name: field.get(applicant_facts.MARK) for name, field in form["properties"].items()}
        found = {name: each for name, each in found.items() if marks[name] in (None, applicant_facts.SOMEBODY_ELSE)}
        found |= fill(offered, own, {}, None, today=day_of(tx.now))
    elif applicant_facts.is_about(applicant_facts.of_answers(applicant_facts.CERTIFICATE, form, content.fields), own):
        found |= fill(offered, own, {}, _OFTEN_CHANGED, today=day_of(tx.now))
    asked = offered.form.asked({name: value for name, (value, _) in found.items()})
    return {name: (asked[name], source) for name, (_, source) in found.items() if name in asked}
