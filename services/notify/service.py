"""The entrypoints of the service `notify`: events that cause messages, the inbox, people's preferences, and whether
messages were sent."""

from __future__ import annotations

from contextlib import suppress
from datetime import datetime
from typing import Any

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.diagnostics import table_checks
from chassis.domain.calendars import MAINLAND, published
from chassis.domain.city_replica_sync import CityFollower
from chassis.domain.responses.case_trace import CaseMessages
from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.diagnostics import FindingList
from chassis.runtime.event_handlers import on_event
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import on_due, timer
from chassis.util import clock
from onehall.contracts.envelope import Envelope
from services.notify import (
    agent_notices,
    applicant_reached_reports,
    booking_times,
    commands,
    delivery_receipts,
    delivery_tracking,
    inbox_threads,
    metrics,
    queries,
    rating_invitation_lookup,
    receipt_callbacks,
    recipients,
    ticket_notices,
)
from services.notify.bulletins.service import BulletinEntrypoints
from services.notify.contact_and_case_client import directory_of
from services.notify.custom_templates.service import TextEntrypoints
from services.notify.escalations import commands as escalations
from services.notify.escalations import digests as escalation_digests
from services.notify.escalations import unstaffed_offices
from services.notify.escalations.digests import Mornings
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.handlers import accounts, applicants, citizens, external_cases, staff
from services.notify.kinds import table as kinds
from services.notify.kinds import topics
from services.notify.letters import queries as letters
from services.notify.letters.service import LetterEntrypoints
from services.notify.preferences import commands as preference_commands
from services.notify.preferences import digests
from services.notify.rendering import known_locale
from services.notify.sender.store import count_pending


class NotifyService(BulletinEntrypoints, LetterEntrypoints, TextEntrypoints, CityFollower):
    name = "notify"

    @rpc
    def list_findings(self) -> FindingList:
        inspection = table_checks.Inspection(self.database, self.actor)
        return FindingList(findings=inspection.run(table_checks.list_common(self.name)))

    @on_event(*kinds.OF_CASES)
    def on_case_event(self, session: Session, envelope: Envelope) -> None:
        applicants.notify_applicant(session, envelope)

    @on_event("external-case.changed")
    def on_external_case_changed(self, session: Session, envelope: Envelope) -> None:
        external_cases.notify_of_change(session, envelope)

    @on_event("external-case.deleted")
    def on_external_case_deleted(self, session: Session, envelope: Envelope) -> None:
        external_cases.delete_notifications(session, envelope)

    @on_event(*kinds.OF_RATINGS)
    def on_rectification(self, session: Session, envelope: Envelope) -> None:
        citizens.notify_rater(session, envelope)

    @on_event("rectification.waiting")
    def on_rectification_waiting(self, session: Session, envelope: Envelope) -> None:
        escalations.save_of_waiting_rating(session, envelope)

    @on_event("rectification.escalated")
    def on_rectification_escalated(self, session: Session, envelope: Envelope) -> None:
        escalations.save_of_rating(session, envelope)

    @on_event("case.escalated")
    def on_case_escalated(self, session: Session, envelope: Envelope) -> None:
        escalations.save_of_case(session, envelope)

    @on_event("message.escalated")
    def on_message_escalated(self, session: Session, envelope: Envelope) -> None:
        escalations.save_of_message(session, envelope)

    @on_event("message.waiting")
    def on_message_waiting(self, session: Session, envelope: Envelope) -> None:
        escalations.save_of_waiting_message(session, envelope)

    @on_event("message.dissatisfied")
    def on_message_dissatisfied(self, session: Session, envelope: Envelope) -> None:
        escalations.notify_of_dissatisfied_writer(session, envelope)

    @on_event(*kinds.OF_MESSAGES)
    def on_message_event(self, session: Session, envelope: Envelope) -> None:
        citizens.notify_writer(session, envelope)

    @on_event(
        *("work.given", "work.basis-lost", "work.escalating", "work.escalated"),
        *("work.opinion-wanted", "work.opinion-given", "work.opinion-missed", "work.opinion-ended"),
        *("work.appointment-off", "work.call-wanted", "work.seal-refused"),
        *("work.review-wanted", "work.signature-wanted", "work.confirmation-wanted"),
        *("work.proposal-urgent", "work.proposal-returned", "work.proposal-void"),
    )
    def on_work_notice(self, session: Session, envelope: Envelope) -> None:
        escalations.notify_of_work(session, envelope, self._mornings)

    @on_event("work.seals-refused")
    def on_seals_refused(self, session: Session, envelope: Envelope) -> None:
        escalations.save_for_operators(session, envelope)

    @on_event("work.renewal-due")
    def on_renewal_due(self, session: Session, envelope: Envelope) -> None:
        escalations.warn_of_deemed_renewal(session, envelope, self._mornings)

    @on_event("work.payment-unconfirmed")
    def on_payment_unconfirmed(self, session: Session, envelope: Envelope) -> None:
        escalations.save_for_supervisors(session, envelope)

    @on_event("work.item-review-wanted")
    def on_item_review_wanted(self, session: Session, envelope: Envelope) -> None:
        staff.notify_reviewer(session, envelope)

    @on_event("work.item-review-ended")
    def on_item_review_ended(self, session: Session, envelope: Envelope) -> None:
        staff.notify_of_review(session, envelope)

    @on_event("work.staff-added")
    def on_staff_added(self, session: Session, envelope: Envelope) -> None:
        escalations.save_of_new_staff(session, envelope)

    @on_event("work.guardianship-to-check")
    def on_guardianship_to_check(self, session: Session, envelope: Envelope) -> None:
        staff.notify_second_clerk(session, envelope)

    @on_event("work.copies-remain")
    def on_copies_remain(self, session: Session, envelope: Envelope) -> None:
        escalations.save_for_supervisors(session, envelope)

    @on_event("work.signer-lacking")
    def on_signer_lacking(self, session: Session, envelope: Envelope) -> None:
        escalations.save_for_supervisors(session, envelope)

    @on_event("work.webhook-failed")
    def on_webhook_failed(self, session: Session, envelope: Envelope) -> None:
        escalations.save_of_webhook(session, envelope)

    @on_event("work.inherited")
    def on_work_inherited(self, session: Session, envelope: Envelope) -> None:
        escalations.save_of_inherited_work(session, envelope)

    @on_event("work.offer-list-to-sign")
    def on_offer_list_to_sign(self, session: Session, envelope: Envelope) -> None:
        staff.notify_of_offer_list(session, envelope)

    @on_event("work.signing-rule-eased")
    def on_signing_rule_eased(self, session: Session, envelope: Envelope) -> None:
        staff.notify_signer(session, envelope)

    @on_event("work.shared")
    def on_work_shared(self, session: Session, envelope: Envelope) -> None:
        staff.notify_of_shared(session, envelope)

    @timer(interval=30, wakes_on="escalations")
    def tell_of_escalations(self) -> None:
        """Notify staff of the escalations that are due."""
        escalations.notify_due(self.database, directory_of(self.settings).staff_of, self._mornings)

    @timer(interval=unstaffed_offices.POLL_SECONDS)
    def report_unstaffed_offices(self) -> None:
        # while the API is down, the metric keeps its value, and other alerts report the outage
        with suppress(ApiUnavailable):
            offices = directory_of(self.settings).list_unstaffed()
            with self.database.transaction() as session:
                unstaffed_offices.report(session, offices, clock.now())

    @on_due(topics.WORK_DIGEST)
    def on_work_digest_due(self, session: Session, due: Due) -> None:
        escalation_digests.send(session, due)

    @property
    def _mornings(self) -> Mornings:
        return Mornings(published(self.settings.calendar_file), self.settings.time_zone)

    @on_event(*kinds.REMINDERS)
    def on_reminder(self, session: Session, envelope: Envelope) -> None:
        citizens.remind(session, envelope)

    @timer(interval=2)
    def copy_to_agents(self) -> bool:
        return agent_notices.copy_to_agents(self.database, directory_of(self.settings))

    @timer(interval=15)
    def report_reached(self) -> bool:
        directory = directory_of(self.settings)
        has_more = applicant_reached_reports.report_changes(self.database, directory.report_reached)
        return applicant_reached_reports.report_call_tasks(self.database, directory) or has_more

    @on_event("ticket.changed")
    def on_ticket_changed(self, session: Session, envelope: Envelope) -> None:
        ticket_notices.notify_of_ticket(session, envelope)

    @on_due(ticket_notices.AGENT_NOTICE)
    def on_agent_notice_due(self, session: Session, due: Due) -> None:
        ticket_notices.notify_agent(session, due, directory_of(self.settings))

    @on_event(*kinds.OF_ITEMS)
    def on_item_event(self, session: Session, envelope: Envelope) -> None:
        citizens.notify_of_item(session, envelope)

    @on_event("record.read-at-counter")
    def on_record_read_at_counter(self, session: Session, envelope: Envelope) -> None:
        citizens.notify_of_record(session, envelope)

    @on_event("mandate.offered")
    def on_mandate_offered(self, session: Session, envelope: Envelope) -> None:
        citizens.notify_of_mandate(session, envelope)

    @on_event("mandate.agreed")
    def on_mandate_agreed(self, session: Session, envelope: Envelope) -> None:
        citizens.notify_of_agreement(session, envelope)

    @on_event("company.stated")
    def on_company_stated(self, session: Session, envelope: Envelope) -> None:
        citizens.notify_stated_company(session, envelope)

    @on_event(*kinds.OF_DRAFTS)
    def on_draft_event(self, session: Session, envelope: Envelope) -> None:
        citizens.notify_of_draft(session, envelope)

    @on_event("account.registered")
    def on_account_registered(self, session: Session, envelope: Envelope) -> None:
        accounts.welcome(session, envelope)

    @on_event(*kinds.OF_ACCOUNTS)
    def on_account_event(self, session: Session, envelope: Envelope) -> None:
        accounts.notify_account(session, envelope)

    @on_event("account.security-changed")
    def on_security_changed(self, session: Session, envelope: Envelope) -> None:
        accounts.notify_owner(session, envelope)

    # `at_once`, because this locks rows that other events change for the same person
    @on_event("account.closed", at_once=True)
    def on_account_closed(self, session: Session, envelope: Envelope) -> None:
        accounts.forget_recipient(session, envelope)

    # `applicant.joined` is handled after all other events of the case, so no notification for the previous applicant
    # comes later
    @on_event("accounts.joined", "applicant.joined", at_once=True)
    def on_joined(self, session: Session, envelope: Envelope) -> None:
        accounts.join_recipient(session, envelope)

    @on_event("company.changed", at_once=True)
    def on_company_changed(self, session: Session, envelope: Envelope) -> None:
        recipients.follow_name(session, envelope)

    @on_event("company.members-changed", at_once=True)
    def on_company_members_changed(self, session: Session, envelope: Envelope) -> None:
        recipients.follow_members(session, envelope)

    @on_event("code.issued", at_once=True)
    def on_code_issued(self, session: Session, envelope: Envelope) -> None:
        accounts.send_code(session, envelope)

    @rpc
    def list_inbox(self, cursor: str | None = None, limit: int = 20) -> dict[str, Any]:
        recipient = commands.require_subject(self.actor, "read_inbox")
        with self.database.transaction() as session:
            page = queries.list_inbox(session, recipient, cursor, limit)
        directory = directory_of(self.settings)
        return queries.present_inbox(page, directory.item_names, self.settings.base_url, directory.helpers_of)

    @rpc
    def open_inbox(
        self, limit: int = 20, cursor: str | None = None, seen: dict[str, float] | None = None
    ) -> dict[str, Any]:
        """Return a page of the inbox, with messages about the same case or subject in one thread. Mark the messages on
        it as read. The news of the `seen` cases is not shown as new (`mark_cases_read`)."""
        recipient = commands.require_subject(self.actor, "read_inbox")
        with self.database.transaction() as session:
            page = inbox_threads.open_inbox(session, recipient, cursor, limit, seen)
        directory = directory_of(self.settings)
        return inbox_threads.present_threads(page, directory.item_names, self.settings.base_url, directory.helpers_of)

    @rpc
    def get_unread(self) -> int:
        recipient = commands.require_subject(self.actor, "read_inbox")
        with self.database.transaction() as session:
            return inbox_threads.count_unread(session, recipient)

    @rpc
    def mark_cases_read(self, seen: dict[str, float]) -> int:
        """Return what `get_unread` returns afterwards."""
        recipient = commands.require_subject(self.actor, "read_inbox")
        with self.database.transaction() as session:
            inbox_threads.mark_cases_read(session, recipient, seen)
            return inbox_threads.count_unread(session, recipient)

    @rpc
    def mark_all_read(self) -> None:
        recipient = commands.require_subject(self.actor, "read_inbox")
        with self.database.transaction() as session:
            inbox_threads.mark_all_read(session, recipient)

    @rpc
    def mark_read(self, id: str) -> None:  # noqa: A002 - the name on the wire
        with self.database.transaction() as session:
            commands.mark_read(session, self.actor, id)

    @rpc
    def list_deliveries(self, number: str, case: CaseView | None = None) -> dict[str, Any]:
        with self.database.transaction() as session:
            return delivery_tracking.list_of_case(session, self.actor, number, case)

    @rpc
    def get_case_messages(self, number: str) -> CaseMessages:
        with self.database.transaction() as session:
            return delivery_tracking.get_case_messages(session, self.actor, number)

    @rpc
    def settle_receipts(self, provider: str, secret: str, reported: list[dict[str, Any]]) -> bool:
        """Save receipts that a provider has posted to the gateway. Return True if the gateway should send them once
        more, because the sender has not saved yet which messages they are about."""
        receipt_callbacks.require_secret(secret, receipt_callbacks.secret_of(provider, self.settings))
        received = receipt_callbacks.parse_receipts(provider, reported)
        with self.database.transaction() as session:
            changed = delivery_receipts.settle(session, received)
            early = delivery_receipts.find_early(session, received)
        delivery_receipts.report(changed)
        return bool(early)

    @rpc
    def find_invitation(self, recipient: str, provider: str, replied_at: str) -> str | None:
        """Return the number of the case that a person was last invited to rate by SMS, so that their reply rates this
        case. Return None if there was no such invitation."""
        days = self.settings.rating_reply_days
        with self.database.transaction() as session:
            return rating_invitation_lookup.find_invitation(session, self.actor, recipient, provider, replied_at, days)

    @rpc
    def answer_reply(self, recipient: str, provider: str, replied_at: str, is_digit: bool) -> None:
        days = self.settings.rating_reply_days
        with self.database.transaction() as session:
            rating_invitation_lookup.answer_reply(
                session, self.actor, recipient, provider, replied_at, days, is_digit=is_digit
            )

    @rpc
    def list_given_up(self) -> dict[str, Any]:
        with self.database.transaction() as session:
            return delivery_tracking.list_failed(session, self.actor) | {
                "letters": letters.list_late(session, self._late())
            }

    @rpc
    def retry_deliveries(self, ids: list[str]) -> int:
        with self.database.transaction() as session:
            return delivery_tracking.retry_failed(session, self.actor, ids)

    @timer(interval=3600, ends_things=True)
    def prune_deliveries(self) -> None:
        delivery_tracking.prune(self.database, self.settings.delivery_days)
        with self.database.transaction() as session:
            booking_times.prune(session)

    def measure_waiting(self, session: Session) -> None:
        super().measure_waiting(session)
        _, oldest_seconds = count_pending(session)
        metrics.deliveries_oldest_seconds.set(oldest_seconds)
        metrics.deliveries_given_up.set(delivery_tracking.count_failed(session))

    @timer(interval=600)
    def measure_letters(self) -> None:
        with self.database.transaction() as session:
            metrics.letters_late.set(sum(each["letters"] for each in letters.list_late(session, self._late())))

    def _late(self) -> datetime:
        """Return the time before which a letter must have been written to count as late. Such a letter should have been
        posted by now."""
        calendar = published(self.settings.calendar_file).of(MAINLAND)
        return letters.late_since(clock.now(), self.settings.letter_days, calendar)

    @rpc
    def get_preferences(self) -> dict[str, Any]:
        subject = commands.require_subject(self.actor, "get_preferences")
        contact = directory_of(self.settings).find_contact(subject)
        with self.database.transaction() as session:
            preferences = preference_commands.get(session, subject, self.settings.time_zone, contact)
        return preferences | {"locale": known_locale(preferences["locale"], contact.locale if contact else None)}

    @rpc
    def set_preferences(self, preferences: dict[str, Any]) -> dict[str, Any]:
        contact = directory_of(self.settings).find_contact(commands.require_subject(self.actor, "set_preferences"))
        with self.database.transaction() as session:
            return commands.set_preferences(session, self.actor, preferences, self.settings.time_zone, contact)

    @rpc
    def choose_language(self, locale: str) -> None:
        with self.database.transaction() as session:
            commands.choose_language(session, self.actor, locale)

    @rpc
    def get_unsubscribing(self, token: str) -> dict[str, Any]:
        """Return which topic a link in a mail switches off. The token in the link says whose preferences these are, so
        the person does not have to sign in."""
        with self.database.transaction() as session:
            return {"topic": preference_commands.get_topic(session, token)}

    @rpc
    def unsubscribe(self, token: str) -> dict[str, Any]:
        with self.database.transaction() as session:
            return {"topic": preference_commands.unsubscribe(session, token)}

    @on_due(topics.DIGEST)
    def on_digest_due(self, session: Session, due: Due) -> None:
        digests.send(session, due.key)
