"""The draft that an officer is shown: what it prefills, what it asks of them, and its digest."""

from __future__ import annotations

import hashlib
import json
from dataclasses import replace

from chassis.domain.responses.result_drafts import LICENCE_PARTICULARS, AskedEntries, Asking
from services.cases.catalogue.result_fields import select_amounts
from services.cases.core.for_whom.domain import Relation
from services.cases.core.information_requests import may_be_information_request
from services.cases.core.offers.matching import is_listed
from services.cases.core.transaction import Transaction
from services.cases.documents.results import domain, views
from services.cases.documents.results.composition import Basis, Draft, Entries, compose, find_default_edits
from services.cases.documents.results.drafts import reopened, stated_values, subject
from services.cases.documents.results.licences.on_paper import ENDED_NUMBER


def propose(tx: Transaction, basis: Basis) -> Draft:
    defaults = find_default_edits(basis)
    draft = compose(tx, basis, Entries(edits=defaults))
    edits = reopened.repeat_edits(tx, draft) or replace(defaults, values=stated_values.keep_unchanged(tx, draft))
    return draft if edits == defaults else compose(tx, basis, Entries(edits=edits))


def make_digest(draft: Draft) -> str:
    """It covers what the officer reads, without the day of issue and what they enter themselves."""
    result, content, basis = draft.result, draft.content, draft.basis
    rows = [row for row in views.list_printed_fields(result, content, basis.item) if row["name"] != ENDED_NUMBER]
    shown: list[object] = [rows, content.annex, result.form, result.issuer_name, result.valid_from, result.valid_until]
    shown += [content.person, content.situation, content.line, basis.found.form]
    return hashlib.sha256(json.dumps(shown, sort_keys=True, default=str).encode()).hexdigest()


def add_photo(digest: str, photo: str) -> str:
    """An upload does not change the case's version, so only the digest tells which photo the officer has seen."""
    return hashlib.sha256(f"{digest} {photo}".encode()).hexdigest()


def list_asked(tx: Transaction, draft: Draft) -> AskedEntries:
    return AskedEntries(
        concerned=_ask_concerned(tx, draft.basis),
        granted_line=_ask_line(tx, draft),
        payment=_ask_payment(tx, draft),
        valid_until=_ask_last_day(draft),
    )


def _ask_line(tx: Transaction, draft: Draft) -> Asking:
    basis = draft.basis
    granted = basis.plan.granted
    if basis.is_answer or (draft.entries.edits and draft.entries.edits.granted_line):
        return "open"
    if LICENCE_PARTICULARS in granted:
        return "no"
    if subject.is_required(tx, draft):
        return "open"
    is_bare = basis.item.is_generated and not (granted or subject.is_payment_only(basis) or basis.approval.licence)
    return "open" if is_bare or basis.describes_change else "folded"


def _ask_payment(tx: Transaction, draft: Draft) -> Asking:
    if draft.basis.may_pay:
        return "no" if select_amounts(draft.basis.plan.granted) else "required"
    # a reopened case repeats its amount, whatever an editor has said since
    if draft.entries.edits and draft.entries.edits.payment:
        return "folded"
    if may_be_information_request(tx, draft.basis.case):
        return "no"
    return "folded" if draft.basis.compares_payments and draft.result.form == domain.DECISION else "no"


def _ask_concerned(tx: Transaction, basis: Basis) -> Asking:
    """A relative who claims a funeral benefit may well have answered "for myself", or apply for an orphan, so that
    settles nothing. Neither does another person's ID number in the form, which may be the payee's."""
    if basis.for_whom.person:
        return "named"
    if basis.for_whom.relation is Relation.DECEASED:
        return "folded"
    today = tx.catalogue.get(basis.case.item) if basis.case.item in tx.catalogue else basis.item
    concerns = today.result.concerns if today.result else None
    if concerns == "other":
        # the child or employee in the form may be that other person
        return "required" if basis.for_whom.relation in (Relation.CHILD, Relation.EMPLOYEE) else "named"
    if basis.is_answer and not may_be_information_request(tx, basis.case):
        # Only the officer sees another person's name in an upload or in free text, and access depends on it.
        return "required"
    is_settled = concerns == "applicant" or is_listed(tx.catalogue, basis.item)
    return "required" if basis.may_pay and not is_settled else "folded"


def _ask_last_day(draft: Draft) -> Asking:
    basis = draft.basis
    is_applied_for = basis.plan.validity.get("until") in basis.answers
    is_fixed = is_applied_for or basis.plan.valid_months is not None or "until" in basis.plan.granted_days
    if is_fixed or basis.approval.effect in ("ends", "pays", "acknowledges"):
        return "no"
    # the officer should see that a certificate with a date of its own would still be unlimited
    has_date = any(field.get("format") == "date" for field in basis.plan.granted.values())
    return "open" if has_date or basis.approval.effect == "renews" else "folded"
