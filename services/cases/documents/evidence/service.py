"""The entrypoints of evidence."""

from __future__ import annotations

from typing import Any

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain.responses.evidence import EvidenceList, EvidenceRequest, EvidenceState
from chassis.runtime.event_handlers import on_event
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import on_due, timer
from chassis.util import clock
from chassis.util.poll_intervals import scaled
from onehall.contracts.envelope import Envelope
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.documents.evidence import (
    applicant_decisions,
    bus_answers,
    consent,
    joint_sharing,
    listed_documents,
    metrics,
    objections,
)
from services.cases.documents.evidence import commands as evidence_commands
from services.cases.documents.evidence import queries as evidence_queries
from services.cases.documents.evidence import store as evidence_store
from services.cases.documents.evidence.bus_encryption_keys import AnswerKeys
from services.cases.documents.evidence.requests_without_agreement import release_uncovered
from services.cases.documents.evidence.source_requests_and_history import LEFT, LIMIT


class EvidenceEntrypoints(CasesBase):
    @rpc
    def list_evidence(self, number: str, purpose: str | None = None) -> EvidenceList:
        with self.transaction() as tx:
            found = evidence_queries.list_of_case(tx, number, purpose)
            return {"items": found, "next": None}

    @rpc
    def consent_to_evidence(
        self, number: str, document: str, id_number: str | None = None, choice: str | None = None
    ) -> EvidenceState:
        """Record a consent. `id_number` is the applicant's ID number as `identity` has confirmed it."""
        with self.transaction(id_number) as tx, evidence_queries.with_allowed_actions(tx, number, document):
            return consent.consent(tx, number, document, choice)

    @rpc
    def decide_on_evidence(self, number: str, document: str, action: str, reason: str | None = None) -> EvidenceState:
        """Record the applicant's decision about evidence.

        `action` is `use`, `decline` or `withdraw`. `reason` explains differences from the form.
        """
        with self.transaction() as tx, evidence_queries.with_allowed_actions(tx, number, document):
            return applicant_decisions.decide(tx, number, document, action, reason)

    @rpc
    def correct_by_evidence(
        self,
        number: str,
        document: str,
        fields: list[str] | None = None,
        versions: list[int] | str | None = None,
        account: dict[str, Any] | None = None,
    ) -> EvidenceState:
        """Correct the applicant's form with the evidence: only the named `fields`, or all that differ.

        `versions` are the versions of the case that the caller has read. The corrected form is compared with the
        `account`, the response of `identity.get_known_facts` for the applicant.
        """
        with self.transaction(account=account) as tx, evidence_queries.with_allowed_actions(tx, number, document):
            return applicant_decisions.correct_form(tx, number, document, fields, versions)

    list_own_evidence = rpc_in_transaction(evidence_queries.list_own_evidence)
    list_own_objections = rpc_in_transaction(objections.list_own)
    list_evidence_requests = rpc_in_transaction(evidence_queries.list_requests)

    @rpc
    def get_evidence_request(self, id: str) -> EvidenceRequest:  # noqa: A002 - the name on the wire
        with self.transaction() as tx:
            request = evidence_queries.get_request(tx, id)
        return {**request, "answer_key": self._answer_keys().public_key(request["id"])}

    answer_evidence = rpc_in_transaction(evidence_commands.answer)

    # `at_once` handles each event in a transaction of its own. These events are sorted by their request, but the
    # handler locks the case, so several events in one transaction could cause a deadlock.
    @on_event("evidence.answered", at_once=True)
    def on_evidence_answered(self, session: Session, envelope: Envelope) -> None:
        bus_answers.receive_answer(self.within(session), self._answer_keys(), envelope)

    def _answer_keys(self) -> AnswerKeys:
        return AnswerKeys(*self._cases_keys)

    @on_due(LIMIT)
    def on_evidence_limit(self, session: Session, due: Due) -> None:
        evidence_commands.pass_limit(self.within(session), due)

    @on_due(listed_documents.EXPIRY)
    def on_evidence_list_expiry(self, session: Session, due: Due) -> None:
        listed_documents.delete_expired(self.within(session), due)

    @on_due(LEFT)
    def on_evidence_left(self, session: Session, due: Due) -> None:
        joint_sharing.ask_for_next(self.within(session), due)

    @timer(interval=scaled(5), ends_things=True)
    def release_uncovered_evidence(self) -> None:
        """Release requests that no agreement covers any more. Every replica does this, and finds only what the others
        have left."""
        release_uncovered(self.transaction)

    @timer(interval=60)
    def measure_evidence(self) -> None:
        with self.transaction() as tx:
            rows = evidence_store.measure(tx.session)
        metrics.show(rows, clock.now())
