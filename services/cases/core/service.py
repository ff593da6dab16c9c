"""The entrypoints for references, duplicate claims, holdings, companies, and the staff who can have cases."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain import staff_posts
from chassis.runtime.event_handlers import on_event
from chassis.runtime.timer import on_due, timer
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CompanyChanged, WardCasesHeld
from services.cases.catalogue import handovers
from services.cases.core.base import rpc_in_transaction
from services.cases.core.duplicate_claims.service import DuplicateClaimEntrypoints
from services.cases.core.external_cases.service import ExternalCaseEntrypoints
from services.cases.core.external_references.commands import add_reference
from services.cases.core.handling import assignable_officers, inherited_work, staff_departure, ward_holds
from services.cases.core.holdings.service import HoldingEntrypoints
from services.cases.core.key_entrypoints import KeyEntrypoints
from services.cases.core.parties import company_copies
from services.cases.core.signing import waiting_level


class CoreEntrypoints(DuplicateClaimEntrypoints, ExternalCaseEntrypoints, HoldingEntrypoints, KeyEntrypoints):
    save_own_name = rpc_in_transaction(assignable_officers.save_own_name)
    add_reference = rpc_in_transaction(add_reference)

    @on_event("staff.appointed", "staff.left", at_once=True)
    def on_staff_changed(self, session: Session, envelope: Envelope) -> None:
        account = staff_posts.take(session, envelope)
        tx = self.within(session)
        staff_departure.release_cases(tx, account)
        waiting_level.follow_post(tx, account)

    @on_due(staff_posts.GIVE_BACK)
    def on_left(self, session: Session, due: Due) -> None:
        staff_departure.release_cases(self.within(session), due.key)

    @timer(interval=300, wakes_on="catalogue_revision")
    def release_moved_cases(self) -> bool:
        # the change that has woken this timer may not be loaded yet
        self._newest_places()
        with self.database.transaction() as session:
            return staff_departure.release_moved(self.within(session))

    @on_due(handovers.CHANGED)
    def on_handovers_changed(self, session: Session, due: Due) -> None:
        inherited_work.notify_successors(session, due)

    @on_due(inherited_work.ANNOUNCE)
    def on_inherited_work_due(self, session: Session, due: Due) -> None:
        inherited_work.announce(session, due)

    @on_event("ward.cases-held", at_once=True)
    def on_ward_cases_held(self, session: Session, envelope: Envelope) -> None:
        assert isinstance(envelope.data, WardCasesHeld)  # noqa: S101 - on_event hands out by type
        ward_holds.hold_cases(session, envelope.data)

    @on_event("company.changed", at_once=True)
    def on_company_changed(self, session: Session, envelope: Envelope) -> None:
        assert isinstance(envelope.data, CompanyChanged)  # noqa: S101 - on_event hands out by type
        company_copies.save_announced(session, envelope.data)
