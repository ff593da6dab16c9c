"""The draft of a result as plain JSON, for whoever may approve its case."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from chassis.domain.responses import result_drafts as responses
from chassis.domain.responses.results import StatedField
from services.cases.catalogue.result_fields import NUMBER, VALID_UNTIL, label_of
from services.cases.core.grounds.domain import Grounds
from services.cases.core.holdings.queries import has_unnamed_grants
from services.cases.core.transaction import Transaction
from services.cases.documents.results import holder, stated_details, views
from services.cases.documents.results.access import issuer_in
from services.cases.documents.results.composition import Draft, find_grounds, without_edits
from services.cases.documents.results.domain import Content
from services.cases.documents.results.drafts import proposal, review, stated_values, subject
from services.cases.documents.results.edits import Edits
from services.cases.documents.results.licences.values import find_day_fields


def describe_draft(tx: Transaction, draft: Draft) -> responses.ResultDraft:
    basis, result = draft.basis, draft.result
    item, licence, payee = basis.item, basis.approval.licence, basis.payee
    # only a successor can have values that are marked as statements
    content = replace(draft.content, grounds=find_grounds(tx, draft, Grounds()) if licence else Grounds())
    issuer = issuer_in(tx, result, item)
    public = views.verified_view(result, _add_blanks(draft, content), item, result.issued_on, issuer, ())
    public_holder = holder.describe_publicly(tx, result, content, item, basis.found.form)
    asks = proposal.list_asked(tx, draft)
    notes = review.list_notes(tx, draft)
    editable = stated_values.list_editable(tx, draft)
    granted = basis.plan.granted
    edits = draft.entries.edits or Edits()
    default_until = without_edits(tx, draft).result.valid_until if edits.valid_until else result.valid_until
    described = responses.ResultDraft(
        digest=proposal.make_digest(draft),
        form=result.form,
        name=public["name"],
        item_name=public["item_name"],
        department_name=public["department_name"],
        situation=dict(stated_details.name_situation(item, basis.answers)),
        person=content.person,
        company_name=result.company["name"] if result.company and not holder.is_for_person(result.company) else None,
        fields=views.list_printed_fields(result, content, item),
        annex=views.annex_view(content),
        numbered=[
            label_of(item.description, name)
            for name, field in granted.items()
            if NUMBER in field and name not in basis.approval.kept
        ],
        has_validity=public["has_validity"],
        valid_from=public["valid_from"],
        valid_until=public["valid_until"],
        default_until=default_until.isoformat() if default_until else None,
        granted_until=basis.plan.granted_days.get("until"),
        granted_rows={
            name: row
            for name, row in stated_values.match_granted(draft).items()
            if name in basis.approval.kept and NUMBER not in granted[name]
        },
        before=_list_before(tx, draft),
        editable=_describe_editable(tx, draft, editable) if editable else [],
        unstated=stated_values.list_unstated(draft),
        notes=notes,
        describes_change=basis.describes_change,
        needs_check=review.needs_check(tx, draft, notes),
        asks=asks,
        has_unnamed_grants=basis.may_pay
        and asks["concerned"] in ("required", "named")
        and has_unnamed_grants(tx, item.code),
        proposed=_describe_proposed(edits),
        lacks_account=basis.may_pay and payee is None,
        account=responses.DraftAccount(entered_by=payee.entered_by, is_half_replaced=payee.is_half_replaced)
        if payee
        else None,
        public_holder=list(
            dict.fromkeys(str(value) for value in public_holder.values() if value and isinstance(value, str))
        ),
        public_titles=[field["title"] for field in public["fields"]],
    )
    if subject.is_required(tx, draft):
        described["subject"] = subject.describe_subject(draft)
    return described


def _add_blanks(draft: Draft, content: Content) -> Content:
    """What the officer has yet to enter may become public, too."""
    basis = draft.basis
    names = basis.plan.granted.keys() - {VALID_UNTIL, *basis.approval.kept}
    return replace(content, fields=dict.fromkeys(sorted(names), "") | dict(content.fields))


def _describe_proposed(edits: Edits) -> responses.ProposedEntries:
    proposed = responses.ProposedEntries(
        granted_line=edits.granted_line, payment=None, concerned=None, valid_until=None
    )
    if payment := edits.payment:
        proposed["payment"] = responses.DraftPayment(
            amount=payment.amount, period=payment.period, first_month=payment.first_month, last_month=payment.last_month
        )
    if person := edits.concerned:
        proposed["concerned"] = responses.DraftPerson(name=person.name, id_number=person.id_number)
    if edits.valid_until:
        proposed["valid_until"] = edits.valid_until.isoformat()
    return proposed


def _list_before(tx: Transaction, draft: Draft) -> list[StatedField]:
    licence = draft.basis.approval.licence
    if licence is None or not draft.basis.is_change:
        return []
    issuer = tx.item(licence.result.item, licence.result.item_version)
    days = find_day_fields(issuer).values()
    return [row for row in views.fields_with_holder(licence.result, licence.content, issuer) if row["name"] not in days]


def _describe_editable(tx: Transaction, draft: Draft, editable: dict[str, Any]) -> list[responses.EditableValue]:
    required = stated_values.list_required(tx, draft)
    return [
        responses.EditableValue(
            name=name, question=schema, value=draft.content.fields.get(name), is_required=name in required
        )
        for name, schema in editable.items()
    ]
