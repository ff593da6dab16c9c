"""Finds the text and the address of each delivery. Both are looked up when it is sent, and never stored here.

There are several kinds of deliveries, such as notifications about events, one-time codes and security notices. They
differ only in where the text and the address come from, and in their retry policy.
"""

from __future__ import annotations

import asyncio
from collections.abc import Collection, Mapping, Sequence, Set
from dataclasses import asdict, dataclass, replace
from typing import Protocol

from chassis.domain.responses.bookings import BookingNotice
from onehall.contracts import security
from services.notify.account_rendering import (
    render_closed,
    render_code,
    render_invitation,
    render_offer,
    render_request,
    render_security_mail,
    render_short_code,
    render_short_security,
    render_taken,
)
from services.notify.channels.base import Desk, Message, NobodyThere, Refused
from services.notify.contact_and_case_client import Contact, Matter
from services.notify.custom_templates.cache import TemplateCache
from services.notify.custom_templates.store import Text as OwnText
from services.notify.custom_templates.validation import EXAMPLE, EXAMPLE_NAMES, EXAMPLE_NUMBER, EXAMPLE_TICKET
from services.notify.domain import CHANNELS, LETTER, MAIL, SMS, Form
from services.notify.escalation_rendering import render_work
from services.notify.kinds.table import TURN_LIFETIME, YOUR_TURN, kind_of
from services.notify.kinds.topics import DIGESTS, WORK_DIGEST
from services.notify.locales import DEFAULT_LOCALE
from services.notify.otp_client import AddressTaken, Announcement, Code
from services.notify.rating_invitation_lookup import INVITATIONS
from services.notify.rendering import (
    CLOSED,
    CODE,
    INVITATION,
    NOTICE,
    OFFER_TO_NUMBER,
    RECOVERY,
    REQUEST,
    TAKEN,
    CaseState,
    ItemNames,
    Text,
    Topic,
    how_to_rate,
    known_locale,
    render_as,
    shipped_short,
    with_preferences_link,
)
from services.notify.security_notice_client import SecurityNotice
from services.notify.sender.delivery_attempt_types import Claim
from services.notify.sender.lookup_batching import Batcher
from services.notify.sender.night_hours import Night
from services.notify.sender.quiet_hours import require_awake
from services.notify.sender.staleness import is_still_for, is_still_with


class NotWanted(Exception):
    """Raised when a message is not needed any more: a code has expired, a notice was answered, or the applicant has
    sent a correction."""


class NoAddress(Exception):
    """Raised when the recipient has no address on this channel."""


@dataclass(frozen=True, slots=True)
class RetryPolicy:
    """The retry policy of a message. `pauses` are the backoff in seconds before the second and each further attempt. If
    `ends` is true, the delivery fails after the last of them. Otherwise, the last pause repeats until the message is
    not needed any more."""

    pauses: tuple[int, ...]
    ends: bool

    def after(self, attempts: int) -> int | None:
        if self.ends and attempts > len(self.pauses):
            return None
        return self.pauses[min(attempts, len(self.pauses)) - 1]


class Contents(Protocol):
    """Finds the text and the address for one kind of delivery. `is_urgent` means that somebody is waiting for the
    message, such as a one-time code."""

    retry_policy: RetryPolicy
    is_urgent: bool

    async def find(self, claim: Claim) -> Message:
        """Return the message for a delivery. Raise `NotWanted`, `NoAddress`, `Refused`, `Quiet`, or `ApiUnavailable` if
        there is none to send now."""

    async def sent(self, claim: Claim) -> None:
        """Do what is needed after the message was sent. The sender calls this."""


class Contacts(Protocol):
    def contacts(self, subjects: Collection[str]) -> Mapping[str, Contact]: ...

    def case_states(self, numbers: Collection[str]) -> Mapping[str, CaseState]: ...

    def bookings(self, ids: Collection[str]) -> Mapping[str, BookingNotice]: ...

    def agents(self, matters: Collection[Matter]) -> Mapping[Matter, Sequence[str]]: ...

    def item_names(self, item: str) -> ItemNames: ...


@dataclass(frozen=True, slots=True)
class Piece:
    """What is known about one event when a message about it is written. `own` is the text that operators have published
    for it, or None."""

    topic: Topic
    names: ItemNames
    own: OwnText | None


def _address_of_case(case_state: CaseState | None, channel: str) -> str:
    """Return the address on this channel that belongs to the case, in the form of `Contact.address_of`."""
    if case_state is None:
        return ""
    return {SMS: case_state.phone, LETTER: "yes" if case_state.has_postal_address else ""}.get(channel, "")


class Notifications:
    """Finds the text and the address for notifications about events, which are sent to people with an account.

    The event says what has happened. What the person has to do, until when and where, is read from the API when the
    message is sent.
    """

    # ten more attempts within a day
    retry_policy = RetryPolicy((5, 30, 120, 600, 1800, 3600, 7200, 14400, 28800, 28800), ends=True)
    is_urgent = False

    def __init__(
        self, directory: Contacts, base_url: str, texts: TemplateCache | None = None, night: Night | None = None
    ) -> None:
        self._contacts = Batcher(directory.contacts)
        self._case_states = Batcher(directory.case_states)
        # fetched separately, because another service provides the messages, and notifications about cases must not wait
        # for it
        self._messages = Batcher(directory.case_states)
        self._names = Batcher(lambda items: {item: directory.item_names(item) for item in items})
        self._bookings = Batcher(directory.bookings)
        self._agents = Batcher(directory.agents)
        self._base_url = base_url
        self._texts = texts
        self._night = night

    async def find(self, claim: Claim) -> Message:
        if claim.is_over:
            raise NotWanted
        kind = kind_of(claim.event)
        # a request does not wait for the morning without an address, so that an officer is asked to call at once
        if not kind.is_request:
            require_awake(claim, self._night)
        # requested before the rest, because each of them waits for another service
        pending = self._contacts.submit(claim.recipient)
        pieces = await self._pieces(claim)
        contact = await pending
        channel = CHANNELS[claim.delivery_type.channel]
        address = contact.address_of(channel) if contact else ""
        is_applicants = kind.is_by_letter and not pieces[0].topic.is_for_agent
        if contact and not address and not contact.has_address and is_applicants:
            (piece,) = pieces
            address = _address_of_case(piece.topic.case_state, channel.name)
            pieces = [replace(piece, topic=replace(piece.topic, is_without_sign_in=True))]
        if contact is None or not address:
            raise NobodyThere("nobody") if channel.is_extra else NoAddress
        require_awake(claim, self._night)
        pieces = [piece for piece in pieces if is_still_for(piece.topic, contact)]
        if not pieces:
            raise NotWanted
        locale = known_locale(claim.locale, contact.locale)
        message = self._compose(claim, address, locale, contact.name, pieces)
        if claim.token is None:
            return message
        text = with_preferences_link(message.text, locale, self._base_url)
        return replace(message, text=text, unsubscribe=f"{self._base_url}/unsubscribe/{claim.token}")

    async def _pieces(self, claim: Claim) -> list[Piece]:
        """Return what is known about the event of a delivery, or about each event that a digest lists. Events that are
        not true any more are left out. Raise `NotWanted` if none is left."""
        if claim.event not in DIGESTS:
            return [await self._piece(claim)]
        claims = [replace(claim, **asdict(each)) for each in claim.listed]
        found = await asyncio.gather(*map(self._piece_if_true, claims))
        pieces = [piece for piece in found if piece is not None]
        if not pieces:
            raise NotWanted
        return pieces

    async def _piece_if_true(self, claim: Claim) -> Piece | None:
        try:
            return await self._piece(claim)
        except NotWanted:
            return None

    async def _piece(self, claim: Claim) -> Piece:
        pending = self._names.submit(claim.item) if claim.item else None
        topic, own = await self._topic(claim), await self._text(claim)
        return Piece(topic, self._known_names(await pending if pending else None), own)

    def _compose(self, claim: Claim, address: str, locale: str, name: str, pieces: list[Piece]) -> Message:
        channel = CHANNELS[claim.delivery_type.channel]
        if claim.event == WORK_DIGEST:
            entries = [(piece.topic, piece.names) for piece in pieces]
            text = render_work(entries, locale, self._base_url, name, channel.form)
            return Message(claim.id, address, locale, text, claim.created_at, claim.event)
        (piece,) = pieces
        topic, own, case_state = piece.topic, piece.own, piece.topic.case_state
        custom_text, approved = (own.texts[locale], own.approved.get(locale, {})) if own else (None, {})
        if channel.max_characters and not own:
            custom_text = shipped_short(topic.event, locale)
        is_whole = own is not None and own.channel == channel.name
        text = render_as(channel.form, topic, locale, piece.names, self._base_url, name, custom_text, is_whole)
        version = own.version if own else None
        values = (claim.number,) if claim.number and channel.has_number and topic.kind.reference.is_quotable else ()
        desk = Desk(case_state.department, tuple(case_state.halls)) if case_state and case_state.department else None
        about = (text, claim.created_at, claim.event, values, approved, version)
        may_reply = channel.name == SMS and claim.event in INVITATIONS and not is_whole
        last = case_state.answer_by if case_state and topic.kind.is_request else None
        return Message(
            claim.id,
            address,
            locale,
            *about,
            desk=desk,
            how_to_reply=how_to_rate(locale) if may_reply else "",
            day=last,
            number=topic.case_number,
            expires_at=claim.created_at + TURN_LIFETIME if claim.event in YOUR_TURN else None,
        )

    def _known_names(self, found: ItemNames | None) -> ItemNames:
        return found or {}

    async def _topic(self, claim: Claim) -> Topic:
        topic = Topic(
            claim.event,
            claim.number,
            claim.item,
            claim.department,
            ticket=claim.ticket,
            booking=await self._booking(claim),
            company_name=claim.company_name,
            on_behalf_of=claim.on_behalf_of,
            answer_by=claim.answer_by,
        )
        if topic.successor:
            topic = replace(topic, successor_names=await self._names.get(topic.successor) or {})
        case_state = None
        if topic.case_number:
            case_state = await self._case_states.get(topic.case_number)
        elif topic.message_id and topic.kind.is_in_work_digest:
            case_state = await self._messages.get(topic.message_id)
        if case_state is not None and not topic.kind.is_still_true(case_state.status, case_state.decision):
            raise NotWanted
        if topic.is_for_agent:
            await self._require_mandate(claim)
            # the progress link and the code would still work after the mandate has ended
            case_state = case_state and replace(case_state, code=None, progress_link=None, helpers={})
        topic = replace(topic, case_state=case_state)
        if not is_still_with(topic, claim.recipient):
            raise NotWanted
        return topic

    async def _require_mandate(self, claim: Claim) -> None:
        """Raise `NotWanted` if the recipient's mandate has ended while the message waited."""
        agents = await self._agents.get(Matter(claim.on_behalf_of or "", claim.item or "", claim.number))
        if claim.recipient not in (agents or ()):
            raise NotWanted

    async def _booking(self, claim: Claim) -> BookingNotice | None:
        """Raise `NotWanted` if an agent's mandate has ended while the message waited."""
        if claim.ticket is None:
            return None
        is_for_agent = claim.ticket.get("is_for_agent")
        if not is_for_agent and claim.delivery_type.channel != MAIL:
            return None
        booking = await self._bookings.get(claim.ticket["id"])
        if is_for_agent and (booking is None or booking["agent"] != claim.recipient):
            raise NotWanted
        return booking

    async def _text(self, claim: Claim) -> OwnText | None:
        """Return the text that operators have published for this event and channel, or None if the text of this release
        is used."""
        if self._texts is None:
            return None
        if not self._texts.is_fresh():
            await asyncio.to_thread(self._texts.refresh)
        return self._texts.of(claim.event, claim.delivery_type.channel)

    async def sent(self, claim: Claim) -> None:
        """Do nothing, because a notification needs no further step after it was sent."""


class TemplateTests(Notifications):
    """Finds the text and the address for test messages. Operators send these to themselves before they publish a
    text."""

    retry_policy = RetryPolicy((5, 30), ends=True)

    async def _topic(self, claim: Claim) -> Topic:
        """Return the case that a test message is about: the one that the operator has named, whatever its status, or an
        invented one."""
        case_state = await self._case_states.get(claim.number) if claim.number else None
        state = case_state or EXAMPLE
        return Topic(
            claim.event,
            claim.number or EXAMPLE_NUMBER,
            claim.item or "-",
            state.department or "-",
            state,
            ticket=EXAMPLE_TICKET,
        )

    def _known_names(self, found: ItemNames | None) -> ItemNames:
        return found or EXAMPLE_NAMES

    async def _text(self, claim: Claim) -> OwnText | None:
        if self._texts is None or claim.text_version is None:
            return None
        return await asyncio.to_thread(self._texts.version, claim.event, claim.text_version)


class ForStaff(Notifications):
    """Finds the text and the address for messages to the group chat of a department's staff. `robots` has the webhook
    URL of each department's robot, which writes into the chat."""

    retry_policy = RetryPolicy((5, 60, 600, 3600), ends=True)

    def __init__(
        self, robots: Mapping[str, str], directory: Contacts, base_url: str, night: Night | None = None
    ) -> None:
        super().__init__(directory, base_url, night=night)
        self._robots = robots

    async def find(self, claim: Claim) -> Message:
        url = self._robots.get(claim.recipient)
        if url is None:
            raise NotWanted
        require_awake(claim, self._night)
        entries = [(piece.topic, piece.names) for piece in await self._pieces(claim)]
        if claim.event == WORK_DIGEST:
            text = render_work(entries, DEFAULT_LOCALE, self._base_url, "", Form.CHAT)
        else:
            ((topic, names),) = entries
            text = render_as(Form.CHAT, topic, DEFAULT_LOCALE, names, self._base_url, "")
        return Message(claim.id, url, DEFAULT_LOCALE, text, claim.created_at, claim.event)

    async def _topic(self, claim: Claim) -> Topic:
        return await super()._topic(replace(claim, department=claim.recipient))


class CodeSource(Protocol):
    def find(self, challenges: Set[str]) -> Mapping[str, Code | AddressTaken | Announcement]: ...

    def confirm_sent(self, challenges: Collection[str]) -> None: ...


class Codes:
    """Finds the code and the address for one-time codes. In these deliveries, `recipient` is the id of the sign-in
    challenge that the code belongs to, and not a person."""

    retry_policy = RetryPolicy((1, 2, 5, 10, 20, 40, 60), ends=False)
    is_urgent = True

    def __init__(self, source: CodeSource, base_url: str) -> None:
        self._base_url = base_url

        def confirm(challenges: Collection[str]) -> dict[str, None]:
            source.confirm_sent(challenges)
            return {}

        self._codes = Batcher(source.find)
        self._confirming = Batcher(confirm)

    async def find(self, claim: Claim) -> Message:
        code = await self._codes.get(claim.recipient)
        if code is None:
            raise NotWanted
        if isinstance(code, AddressTaken):
            text = render_taken(code.locale, is_short=claim.delivery_type.channel == SMS)
            return Message(claim.id, code.address, code.locale, text, claim.created_at, TAKEN)
        if isinstance(code, Announcement):
            template, text = self._announce(code, is_short=claim.delivery_type.channel == SMS)
            return Message(claim.id, code.address, code.locale, text, claim.created_at, template)
        write = render_short_code if claim.delivery_type.channel == SMS else render_code
        text = write(code.locale, code.code, code.minutes)
        values = (code.code, str(code.minutes))
        return Message(claim.id, code.address, code.locale, text, claim.created_at, CODE, values)

    def _announce(self, announcement: Announcement, *, is_short: bool) -> tuple[str, Text]:
        """Return the name of the approved template, and the text."""
        if announcement.purpose == "account-closed":
            return CLOSED, render_closed(announcement.locale, is_short=is_short)
        if announcement.purpose == "mandate-offer":
            return OFFER_TO_NUMBER, render_offer(announcement.locale, self._base_url)
        return REQUEST, render_request(announcement.locale, self._base_url)

    async def is_waiting_for(self, address: str, challenges: Collection[str]) -> bool:
        """Whether the code of one of these challenges is still to be sent to this address."""
        codes = await asyncio.gather(*map(self._codes.get, challenges))
        return any(code is not None and code.address == address for code in codes)

    async def sent(self, claim: Claim) -> None:
        await self._confirming.get(claim.recipient)


class NoticeSource(Protocol):
    def find(self, recipients: Collection[str]) -> Mapping[str, SecurityNotice]: ...


class Notices:
    """Finds the text and the address for security notices. In these deliveries, `recipient` is the id of the notice,
    and not a person. `sources` has an object for each channel that reads the notices."""

    retry_policy = RetryPolicy((2, 10, 40, 120, 600, 1800, 3600), ends=False)
    is_urgent = False

    def __init__(self, sources: Mapping[str, NoticeSource], base_url: str) -> None:
        self._notices = {channel: Batcher(source.find) for channel, source in sources.items()}
        self._base_url = base_url

    async def find(self, claim: Claim) -> Message:
        notice = await self._notices[claim.delivery_type.channel].get(claim.recipient)
        if notice is None:
            raise NotWanted
        is_short = claim.delivery_type.channel == SMS
        change = notice.change
        if notice.invited_as and notice.code is not None:
            change = INVITATION
            about = (notice.locale, notice.code, self._base_url, notice.name, notice.invited_as)
            text = render_invitation(*about, is_short=is_short)
        elif not is_short:
            text = render_security_mail(notice.locale, notice.change, notice.code, self._base_url, notice.name)
        elif notice.code is not None:
            text = render_short_security(notice.locale, notice.change, notice.code, self._base_url)
        else:
            # the approved text of a text message contains a code
            raise Refused("NothingToSay")
        template = RECOVERY if notice.change == security.RECOVERY_LINK else NOTICE
        values = tuple((notice.code or "").split("-"))
        return Message(claim.id, notice.address, notice.locale, text, claim.created_at, template, values, change=change)

    async def sent(self, claim: Claim) -> None:
        """Do nothing. One-time codes are deleted once they are sent, but a notice stays valid."""
