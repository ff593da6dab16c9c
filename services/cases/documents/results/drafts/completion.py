"""Applies an approval's edits to the draft that its officer was shown, and checks that nothing is missing."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from decimal import Decimal
from typing import Any

from chassis.domain.responses.result_drafts import LICENCE_PARTICULARS, AskedEntries
from chassis.domain.withholding import NOT_APPLICABLE
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.catalogue.result_fields import AT_MOST, LICENCE_NUMBER, LIMITS_PAYMENT, VALID_UNTIL
from services.cases.core.holdings.scope import is_payment
from services.cases.core.second_officer.requirement import may_displace
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import result_file
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.domain import printed_in
from services.cases.documents.results import photos
from services.cases.documents.results.composition import Basis, Draft, Entries, compose, find_default_edits
from services.cases.documents.results.drafts import (
    payment_consistency,
    proposal,
    reopened,
    review,
    stated_values,
)
from services.cases.documents.results.drafts.licence_warnings import list_changed
from services.cases.documents.results.edits import PAYS_NOTHING, Edits, make_fault, read_edits
from services.cases.documents.results.granted_fields import require_granted
from services.cases.documents.results.money_format import find_paid_amounts, number_in
from services.cases.rules.workflow import renewal
from services.cases.rules.workflow.action_context import Details


def complete(tx: Transaction, basis: Basis, sent: Details, note: str | None) -> Draft:
    """Return the result of an approval, or raise `InvalidInput`. Leaving out `result` is the same as editing
    nothing."""
    shown = proposal.propose(tx, basis)
    entered = sent.result or {}
    _require_unchanged(tx, shown, sent.result)
    edits = _read_valid(tx, shown, entered)
    asked = proposal.list_asked(tx, shown)
    if basis.is_answer and sent.withholding == NOT_APPLICABLE and asked["concerned"] == "folded":
        # The draft took the enquiry for a request for government information, which anybody may read.
        asked["concerned"] = "required"
    if sent.result is None and edits.payment and asked["payment"] != "no":
        # The amount of a reopened case may be the very error, so only somebody who has read it repeats it.
        asked["payment"] = "required"
        edits = replace(edits, payment=None)
    faults = list(_list_entry_faults(tx, shown, asked, edits))
    try:
        granted = require_granted(tx, basis.case, basis.plan, sent.granted or {})
    except InvalidInput as error:
        raise InvalidInput([*error.faults, *faults]) from error
    is_named = _names_last_day(tx, basis, sent.granted or {}, edits)
    if VALID_UNTIL in granted or (is_named and "valid_until" not in entered):
        edits = replace(edits, valid_until=None)
    elif "until" in basis.plan.granted_days and not is_named:
        edits = replace(edits, valid_until=reopened.find_last_day(tx, shown))
        faults += _list_past_day(shown, edits, f"/granted/{basis.plan.granted_days['until']}")
    if edits.payment:
        payment = payment_consistency.add_missing_month(edits.payment, granted)
        faults += payment_consistency.list_contradictions(payment, granted)
        edits = replace(edits, payment=payment)
    draft = compose(tx, basis, Entries(granted, edits, note, sent.newer or renewal.ASK))
    if faults := [*_list_change_faults(tx, draft, edits), *faults, *_list_amount_faults(tx, draft)]:
        raise InvalidInput(faults)
    return draft


def complete_automatically(tx: Transaction, basis: Basis, sent: Details) -> Draft:
    """Nobody reads the draft, so nothing is asked. The checks in `filing.automatic` take the place of the entries."""
    granted = require_granted(tx, basis.case, basis.plan, sent.granted or {})
    draft = compose(tx, basis, Entries(granted, newer=renewal.ASK))
    if faults := list(_list_amount_faults(tx, draft)):
        raise InvalidInput(faults)
    return draft


def _require_unchanged(tx: Transaction, shown: Draft, entered: Mapping[str, Any] | None) -> None:
    digest = proposal.make_digest(shown)
    # A program may read a draft that has no photo yet, and approve when the photo has come.
    digests = [digest]
    if printed_in(shown.basis.item.description):
        handed_in = attachments.list_of_case(tx.session, tx.ciphers.files, shown.basis.case.number)
        if photo := photos.find_draft_photo(handed_in, shown.result, shown.basis.item):
            digests.append(proposal.add_photo(digest, photo))
            photos.prevent_replacement(tx, handed_in, photo)
    if tx.proposal and tx.proposal.saved:
        # This digest may have changed overnight. The proposal has one of the completed draft (`completed`).
        return
    if entered is not None and entered.get("digest") not in digests:
        raise InvalidInput([make_fault("digest", "draftChanged")])


def _names_last_day(tx: Transaction, basis: Basis, granted: Mapping[str, Any], edits: Edits) -> bool:
    """Return whether `granted` decides the last day. A null lifts an earlier one, and so does an officer who empties
    the prefilled field. Whoever leaves the day out has not decided anything."""
    if tx.actor.program is not None and VALID_UNTIL in granted:
        return True
    field = basis.plan.granted_days.get("until")
    return field in granted or field in edits.emptied


def _read_valid(tx: Transaction, shown: Draft, sent: Mapping[str, Any]) -> Edits:
    edits = read_edits(sent, shown.entries.edits or Edits())
    values = stated_values.require_valid(tx, shown, sent.get("values", {}))
    removed = stated_values.require_removable(tx, shown, edits.emptied)
    return replace(edits, values={**edits.values, **values, **removed})


def _list_entry_faults(tx: Transaction, shown: Draft, asked: AskedEntries, edits: Edits) -> Iterator[Fault]:
    for name, asking in asked.items():
        if asking == "no" and getattr(edits, name) != getattr(shown.entries.edits, name):
            yield make_fault(name, "notEditable")
    yield from _list_missing(asked, edits)
    if edits.payment and edits.payment.period != "once" and not edits.payment.first_month:
        yield make_fault("payment/first_month", "paymentStart")
    yield from _list_past_day(shown, edits, "/result/valid_until")
    if not edits.checked and review.needs_check(tx, shown, review.list_notes(tx, shown)):
        yield make_fault("checked", "draftChecked")


def _list_past_day(shown: Draft, edits: Edits, pointer: str) -> Iterator[Fault]:
    today = shown.result.issued_on
    earliest = max(today, shown.result.valid_from or today)
    if edits.valid_until and edits.valid_until < earliest:
        yield Fault(pointer=pointer, rule="formatMinimum", value=earliest.isoformat())


def _list_amount_faults(tx: Transaction, draft: Draft) -> Iterator[Fault]:
    amounts = draft.amounts
    if is_payment(tx.catalogue, draft.basis.item):
        yield from _list_zero_payment(draft)
    yield from payment_consistency.list_wrong_parts(list(amounts.values()), draft.entries.granted)
    # Of several amounts, one may be a total of costs, which is rightly above what was applied for.
    if amounts:
        pointer = min(amounts, key=amounts.__getitem__)
        yield from _list_excess(draft.basis, pointer, amounts[pointer])


def _list_zero_payment(draft: Draft) -> Iterator[Fault]:
    """To pay nothing is a refusal, which owes the applicant a reason and a remedy."""
    paid = find_paid_amounts(draft.basis.plan.granted, draft.entries.granted)
    if paid and not any(paid.values()):
        yield Fault(pointer=f"/granted/{next(iter(paid))}", rule=PAYS_NOTHING, value=True)


def _list_excess(basis: Basis, pointer: str, amount: Decimal) -> Iterator[Fault]:
    for name, question in basis.item.form.questions.items():
        if question.schema.get(LIMITS_PAYMENT):
            limit = number_in(basis.answers.get(name))
            if limit is not None and amount > limit:
                yield Fault(pointer=pointer, rule=AT_MOST, value=f"{limit:.2f}")


def _list_missing(asked: AskedEntries, edits: Edits) -> Iterator[Fault]:
    if asked["concerned"] == "named" and edits.concerned is None:
        yield make_fault("concerned/name", "required")
    if asked["concerned"] == "required" and bool(edits.concerned) == edits.concerns_nobody:
        yield make_fault("concerned/name", "personOrNobody")
    if asked["payment"] == "required" and bool(edits.payment) == edits.no_sum:
        yield make_fault("payment/amount", "amountOrNoSum")


def _list_change_faults(tx: Transaction, draft: Draft, edits: Edits) -> Iterator[Fault]:
    basis = draft.basis
    if not basis.is_change:
        return
    if basis.describes_change and not _states_change(tx, draft, edits):
        if LICENCE_PARTICULARS in basis.plan.granted:
            yield Fault(pointer=f"/granted/{LICENCE_PARTICULARS}", rule="statesChange", value=True)
        else:
            yield make_fault("granted_line", "statesChange")
    # one officer may reopen a refusal, and could otherwise rewrite a valid licence that way
    was_approved = bool(basis.earlier) and basis.earlier[-1][0].decision == "approved"
    if not was_approved and _rewrites_licence(basis, edits) and not may_displace(tx, basis.case):
        yield make_fault("values", "reopenedEdits")


def _states_change(tx: Transaction, draft: Draft, edits: Edits) -> bool:
    basis = draft.basis
    if edits.granted_line != find_default_edits(basis).granted_line:
        return True
    if basis.approval.licence:
        is_stated = bool(set(list_changed(tx, draft)) - {LICENCE_NUMBER})
    else:
        is_stated = bool(edits.values or draft.granted.get(LICENCE_PARTICULARS))
    if is_stated:
        return True
    return bool(result_file.pending_in(attachments.list_of_case(tx.session, tx.ciphers.files, basis.case.number)))


def _rewrites_licence(basis: Basis, edits: Edits) -> bool:
    licence = basis.approval.licence
    if licence is None:
        return False
    inherited = find_default_edits(basis)
    if (edits.granted_line, edits.concerned) != (inherited.granted_line, inherited.concerned):
        return True
    is_edited = any(value != licence.content.fields.get(name) for name, value in edits.values.items())
    return is_edited or edits.valid_until not in (None, licence.result.valid_until)
