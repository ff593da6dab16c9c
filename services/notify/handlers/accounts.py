"""Notifies the owner of an account of changes to it, sends one-time codes, and follows joined and closed accounts."""

from __future__ import annotations

from chassis.db.database import Session
from onehall.contracts import security
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import AccountEvent, AccountsJoined, ApplicantJoined, CodeIssued, SecurityChanged
from services.notify import store
from services.notify.domain import DEFAULT_CHANNELS, INBOX
from services.notify.handlers.events import require_event
from services.notify.locales import LOCALES
from services.notify.store import Notice


def welcome(session: Session, envelope: Envelope) -> None:
    """Put a first message into the inbox of a new account.

    No mail is sent, because its address is not confirmed yet.
    """
    store.add_notification(session, _make_notice(envelope), [INBOX])


def notify_account(session: Session, envelope: Envelope) -> None:
    """Notify the owner of an account by inbox and mail that somebody else has claimed to have their personal details,
    that their report about this was answered, or that a guardianship has changed."""
    store.add_notification(session, _make_notice(envelope), DEFAULT_CHANNELS)


def notify_owner(session: Session, envelope: Envelope) -> None:
    """Send a security notice to the owner of an account, by inbox, mail and text message. Preferences do not count
    here, because an attacker may have changed them.

    The address and the code are read from the API when the notice is sent. If the owner has recovered the account in
    another language, their messages are in this language from now on.
    """
    event = require_event(envelope, SecurityChanged)
    if event.language in LOCALES:
        store.set_language(session, event.account, event.language)
    sends = [_route_notice(way, event.alert) for way in event.ways.split() if way in security.WAYS]
    store.add_notice(session, _make_notice(envelope), event.change, event.alert, sends)


def _route_notice(way: str, alert: str) -> tuple[str, str]:
    """Return the channel and the recipient for one of `security.WAYS`, such as the mail to the previous address."""
    kind, _, which_address = way.partition("-")
    channel = {security.MAIL: store.NOTICE_MAIL, security.SMS: store.NOTICE_SMS}[kind]
    return channel, f"{alert} {which_address}".strip()


def send_code(session: Session, envelope: Envelope) -> None:
    """Send a one-time code by mail or text message. The code and its address are read from the API when it is sent."""
    event = require_event(envelope, CodeIssued)
    channel = {"mail": store.CODE_MAIL, "sms": store.CODE_SMS}[event.address_kind]
    store.add_code(session, envelope.id, envelope.type, event.challenge, channel)


def forget_recipient(session: Session, envelope: Envelope) -> None:
    """Delete all messages and pending deliveries of a closed account, because nobody can read them any more."""
    store.forget(session, require_event(envelope, AccountEvent).account)


def join_recipient(session: Session, envelope: Envelope) -> None:
    """Move the messages of a previous account to the account that the same person has now."""
    event = envelope.data
    if isinstance(event, AccountsJoined):
        store.move(session, event.former, event.account)
    elif isinstance(event, ApplicantJoined):
        store.move(session, event.former, event.applicant)
    else:
        raise TypeError(f"{envelope.type} joins nobody")


def _make_notice(envelope: Envelope) -> Notice:
    event = require_event(envelope, AccountEvent)
    return Notice(envelope.id, envelope.type, event.account, envelope.time)
