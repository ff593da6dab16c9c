"""The proposals of a case with their opinions, also those that were never signed. Only staff may read them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Final

from sqlalchemy import text

from chassis.domain.case_record import InternalEntry, InternalKind, ProposedResult
from chassis.domain.responses.grounds import Person
from chassis.domain.responses.proposals import Ending
from chassis.domain.text_placeholders import ERASED, UNREADABLE
from chassis.util.timestamps import time_view
from services.cases.archive.history import load_people
from services.cases.archive.inventory import Inventory
from services.cases.core.proposal import Decision, Proposal
from services.cases.core.signing import proposal_store
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

_ENDINGS: Final[Mapping[Ending, InternalKind]] = {
    "signed": "proposal-signed",
    "returned": "proposal-returned",
    "withdrawn": "proposal-withdrawn",
}
_IS_ERASED: Final = text("SELECT content IS NULL FROM proposals WHERE id = CAST(:id AS uuid)")


def list_entries(tx: Transaction, case: Case, inventory: Inventory) -> list[InternalEntry]:
    proposals = proposal_store.list_of_case(tx, case.number)
    if not proposals:
        return []
    accounts: list[str | None] = []
    for proposal in proposals:
        accounts += proposal.list_accounts()
    people = load_people(tx, filter(None, accounts))
    entries: list[InternalEntry] = []
    for proposal in proposals:
        entries.append(_describe_beginning(tx, proposal, people, inventory))
        entries.extend(_describe_opinions(proposal, people))
    return entries


def _describe_beginning(
    tx: Transaction, proposal: Proposal, people: Mapping[str, Person], inventory: Inventory
) -> InternalEntry:
    entry = _make_entry("proposal", proposal.proposed_at, people.get(proposal.proposed_by), None)
    entry["about"] = proposal.action
    if proposal.content is not None:
        entry["text"] = proposal.content.request.note
        # the package has a signed proposal as its result
        if proposal.action == "approve" and proposal.outcome != "signed":
            entry["result"] = _describe_result(proposal.content.decision)
    elif tx.session.execute(_IS_ERASED, {"id": proposal.id}).scalar_one():
        entry["text"] = ERASED
    else:
        entry["text"] = UNREADABLE
        inventory.add_gap("key-lost", entry["at"])
    return entry


def _describe_result(decision: Decision) -> ProposedResult:
    printed = decision.printed
    return ProposedResult(
        name=printed["name"],
        valid_from=decision.term.first,
        valid_until=decision.term.last,
        fields=[{**field, "unit": field.get("unit")} for field in printed["fields"]],
        annex=[dict(table) for table in printed["annex"]],
    )


def _describe_opinions(proposal: Proposal, people: Mapping[str, Person]) -> Iterator[InternalEntry]:
    if proposal.reviewed_by and proposal.reviewed_at:
        reviewer = people.get(proposal.reviewed_by)
        yield _make_entry("proposal-passed", proposal.reviewed_at, reviewer, proposal.review_note)
    if proposal.outcome is None or proposal.ended_at is None:
        return
    if proposal.outcome == "void":
        # whoever has caused it, such as the applicant, has given no opinion
        entry = _make_entry("proposal-void", proposal.ended_at, None, None)
        entry["about"] = proposal.cause
        yield entry
    else:
        person = people.get(proposal.ended_by or "")
        yield _make_entry(_ENDINGS[proposal.outcome], proposal.ended_at, person, proposal.end_note)


def _make_entry(kind: InternalKind, at: datetime, by: Person | None, opinion: str | None) -> InternalEntry:
    return InternalEntry(kind=kind, at=time_view(at), by=by, about=None, text=opinion, answers=None)
