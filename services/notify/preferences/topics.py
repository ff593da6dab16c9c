"""Lists the events about which people get messages, and gives each event a topic. People choose by topic which messages
they get.

`services.notify.service` subscribes to all events in this module. Only those of `TO_STAFF` are listed there one by one.
A new event needs one line here, and its texts in `templates`.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import timedelta
from typing import Final

from services.notify.domain import BY_HAND

ACTION: Final = "action"
PROGRESS: Final = "progress"
DRAFTS: Final = "drafts"
RATING: Final = "rating"
WORK: Final = "work"

TOPICS: Final = (ACTION, PROGRESS, DRAFTS, RATING, WORK)

OPTIONAL: Final = tuple(topic for topic in TOPICS if topic != ACTION)
"""The topics that people may switch off. They may also get them in a digest, or after their quiet hours. Only
notifications that demand action are not among them."""

DIGEST: Final = "digest"
"""The event type of a digest. A digest may contain notifications about all topics of `OPTIONAL`."""

WORK_DIGEST: Final = "work.digest"
"""The event type of the message that staff get once a working day. It lists what has happened since the last one
(`IN_WORK_DIGEST`)."""

DIGESTS: Final = (DIGEST, WORK_DIGEST)

# An event demands action if something ends, lapses or is deleted unless the person does something. Notifications for
# officers may wait, because they find their work in the worklist, and what is overdue there is escalated

OF_CASES: Final = {
    "case.submitted": PROGRESS,
    "case.accepted": PROGRESS,
    "case.correction-requested": ACTION,
    # without the photo there is no certificate, so everybody is notified, although the case cannot end over it
    "case.photo-requested": ACTION,
    "question.asked": ACTION,
    # staff may have entered the answer, so the applicant should see what was saved
    "question.answered": PROGRESS,
    "case.corrected": PROGRESS,
    # a decision demands action, because a result has to be collected, and the time for an objection begins on the day
    # of this message. So `case.closed`, which follows it, causes no notification. The end of a decision goes the same
    # way, so that whoever has read the decision also reads that it no longer counts
    "case.approved": ACTION,
    "case.refused": ACTION,
    "case.not-accepted": ACTION,
    "case.result-revoked": ACTION,
    "case.withdrawn": PROGRESS,
    "case.provisionally-accepted": ACTION,
    "case.supplied": PROGRESS,
    "case.suspended": PROGRESS,
    "case.resumed": PROGRESS,
    "case.delegated": PROGRESS,
    "case.passed-on": PROGRESS,
    "case.papers-returned": PROGRESS,
    "case.transferred": PROGRESS,
    "collection.announced": ACTION,
    "case.delivered": PROGRESS,
    # somebody was told that they have the result, so they would not come to collect it
    "work.delivery-undone": ACTION,
    # a new limit never gives people less time than they were told before
    "case.limit-moved": PROGRESS,
    "case.lapsed": ACTION,
    "case.reopened": ACTION,
    "case.evidence-answered": ACTION,
    "case.evidence-overdue": ACTION,
    "rating.invited": RATING,
    "rating.reminded": RATING,
}
"""The events of a case about which the applicant gets a message, with their topics. There is no message about steps of
staff, assignees, and time limits that do not change: these are only shown on the page of the case."""

APPOINTMENT_MADE: Final = "case.appointment-made"
APPOINTMENT_MOVED: Final = "case.appointment-moved"
APPOINTMENT_OFF: Final = "case.appointment-off"
OF_APPOINTMENTS: Final = {APPOINTMENT_MADE: ACTION, APPOINTMENT_MOVED: ACTION, APPOINTMENT_OFF: ACTION}
"""The names of the texts about the appointment for which a case is suspended. `case.suspended` and `case.resumed` say
what has happened to it."""

OF_OUTCOMES: Final = {"case.answered": ACTION, "case.acknowledged": ACTION}
"""The names of the texts that replace that of `case.approved` for an enquiry and for a report."""

REOPENED_REVOKED: Final = "case.reopened-revoked"
REOPENED_RESTORED: Final = "case.reopened-restored"
REVOKED_RESTORED: Final = "case.result-revoked-restored"
OF_REVOCATIONS: Final = {REOPENED_REVOKED: ACTION, REOPENED_RESTORED: ACTION, REVOKED_RESTORED: ACTION}
"""The names of the texts that replace those of `case.reopened` and `case.result-revoked` if a review has ended a valid
approval, or an earlier certificate is valid again."""
_REVOKED: Final = ("case.result-revoked", REVOKED_RESTORED)

APPOINTMENT_NEAR: Final = "reminder.appointment"
STEP_DUE: Final = "reminder.step-due"
REMINDERS: Final = {
    STEP_DUE: ACTION,
    "reminder.answer-due": ACTION,
    APPOINTMENT_NEAR: ACTION,
    "reminder.result-waiting": ACTION,
    "reminder.certificate-ending": ACTION,
}

OFFER_MADE: Final = "offer.made"
OF_ITEMS: Final = {"reminder.apply-now": ACTION, OFFER_MADE: ACTION}
"""Events about a service item, for people who wait for it or are listed for it. There need not be an application."""

YOUR_TURN: Final = ("ticket.near", "ticket.called")
"""The texts for somebody who waits in a hall. They go by push and WeChat only, and expire after `TURN_LIFETIME`."""
TURN_LIFETIME: Final = timedelta(minutes=5)

PLEASE_COME: Final = ("ticket.booked", "ticket.moved", "ticket.tomorrow", "ticket.relocated")
"""The texts that are only true while their time is booked."""

CALLED_OFF: Final = ("ticket.hall-closed", "ticket.unavailable", "ticket.withdrawn")
"""The texts for a booking that the hall has cancelled."""

OF_TICKETS: Final = {
    **dict.fromkeys(("ticket.booked", "ticket.moved", "ticket.cancelled"), PROGRESS),
    **dict.fromkeys(("ticket.tomorrow", "ticket.relocated", *CALLED_OFF, *YOUR_TURN), ACTION),
}
"""The names of the texts for `ticket.changed`, with their topics."""

REQUESTS: Final = ("case.correction-requested", "case.provisionally-accepted", "reminder.answer-due")
"""Events that ask an applicant for something by a certain day. An applicant who misses that day has to apply again."""

ITEM_WITHDRAWN: Final = "draft.item-withdrawn"
OF_DRAFTS: Final = {"draft.expiring": ACTION, "draft.expired": DRAFTS, ITEM_WITHDRAWN: ACTION}

OF_RATINGS: Final = {
    "rectification.answered": RATING,
    "rectification.settled": ACTION,
    "rectification.closed": RATING,
    "rater.answered": RATING,
    # this does not count as `ACTION`, although the ticket ends if nobody answers. It goes to everybody who was served
    # around that time, and most of them need not answer
    "rater.asked": RATING,
}
"""Events about which people who have given a rating get a message, with their topics."""

OF_MESSAGES: Final = {
    "message.received": PROGRESS,
    "message.handed-on": PROGRESS,
    "message.prolonged": PROGRESS,
    "message.merged": PROGRESS,
    "message.answered": ACTION,
    "message.referred": ACTION,
    "message.closed": PROGRESS,
    "message.published": PROGRESS,
    "message.publication-refused": PROGRESS,
}
"""Events about which people who have written to a department get a message, with their topics."""

OF_GUARDIANSHIPS: Final = {
    "account.guardian-added": ACTION,
    "account.co-guardian-added": ACTION,
    "account.guardianship-ended": ACTION,
}
OF_ACCOUNTS: Final = {
    "account.details-claimed": ACTION,
    "account.look-answered": ACTION,
    "account.renamed": ACTION,
    **OF_GUARDIANSHIPS,
}

COMPANY_INVITED: Final = "company.invited"
NEW_REPRESENTATIVE: Final = "company.representative-changed"
REPRESENTATIVE_REPLACED: Final = "company.representative-replaced"
MEMBER_REMOVED: Final = "company.member-removed"
OF_COMPANIES: Final = {
    COMPANY_INVITED: ACTION,
    NEW_REPRESENTATIVE: ACTION,
    REPRESENTATIVE_REPLACED: ACTION,
    MEMBER_REMOVED: ACTION,
}
"""The names of the texts of `company.members-changed`."""

COMPANY_STATED: Final = "company.stated"
RECORD_READ: Final = "record.read-at-counter"

WELCOME: Final = "account.registered"

STAFF_ADDED: Final = "work.staff-added"
UNSTAFFED: Final = "work.unstaffed"
WEBHOOK_FAILED: Final = "work.webhook-failed"
"""In this text, `number` is the name of the subscription."""

TO_STAFF: Final = {
    "case.escalated": ACTION,
    "case.escalated-further": ACTION,
    "case.escalated-unattended": ACTION,
    "message.escalated": ACTION,
    "message.escalated-further": ACTION,
    "message.escalated-unattended": ACTION,
    "rectification.escalated": ACTION,
    "rectification.escalated-further": ACTION,
    "rectification.escalated-unattended": ACTION,
    "work.escalating": ACTION,
    "work.escalating-department": ACTION,
    "work.escalated": ACTION,
    "work.given": WORK,
    "work.given-department": WORK,
    "work.basis-lost": WORK,
    "work.basis-lost-department": WORK,
    "work.shared": WORK,
    "work.item-review-wanted": WORK,
    WEBHOOK_FAILED: ACTION,
    STAFF_ADDED: ACTION,
    UNSTAFFED: ACTION,
    "work.unstaffed-further": ACTION,
    "work.item-published": WORK,
    "work.item-returned": WORK,
    "work.item-failed": ACTION,
    "work.opinion-wanted": WORK,
    "work.opinion-wanted-department": WORK,
    "work.opinion-given": WORK,
    "work.opinion-missed": WORK,
    "work.opinion-ended": WORK,
    "work.opinion-ended-department": WORK,
    "work.appointment-off": WORK,
    "work.appointment-off-department": WORK,
    "work.call-wanted": WORK,
    "work.call-wanted-department": WORK,
    "work.renewal-due": ACTION,
    "work.renewal-due-department": ACTION,
}
"""The names of the texts for staff, with their topics. Some events have several texts: `services.notify.escalations`
chooses one by the role of the recipient."""

IN_WORK_DIGEST: Final = tuple(event for event in TO_STAFF if ".escalat" in event)
"""The texts for staff about escalations. There may be many, so only the inbox shows each one at once. On other
channels, staff get them together in one message each working day."""

OF_NOBODY: Final = "work.escalating-department"
"""The text for staff about a late case that is assigned to nobody. It is only listed in the daily message, and not in
the inbox, because only one of the officers will take the case."""

OWN_ACTS: Final = ("case.submitted", "case.corrected", "case.supplied", "case.withdrawn", "message.received")
"""Events that confirm what a person has just done. Messages about them are sent at night, too, because the person is
awake."""

AUTOMATIC: Final = (
    *REMINDERS,
    *OF_ITEMS,
    *OF_DRAFTS,
    *("case.lapsed", "case.evidence-answered", "case.evidence-overdue", "rating.reminded", "rater.asked"),
    *("message.closed", *DIGESTS),
    *IN_WORK_DIGEST,
    WEBHOOK_FAILED,
    STAFF_ADDED,
)
"""Events that a timer or an automatic process causes, often at midnight. Messages about them wait until the morning,
because the recipients may be asleep, and no office is open."""

URGENT: Final = ("account.details-claimed", *YOUR_TURN)
"""Events about which messages are sent at night, too, whoever has caused them: somebody may be trying to take over the
recipient's account, or the recipient is waiting in a hall."""

TO_APPLICANTS: Final = OF_CASES | OF_APPOINTMENTS | OF_OUTCOMES | OF_REVOCATIONS | REMINDERS
TOPIC_OF_EVENT: Final = (
    TO_APPLICANTS
    | OF_TICKETS
    | OF_ITEMS
    | {COMPANY_STATED: ACTION, RECORD_READ: ACTION}
    | OF_DRAFTS
    | OF_RATINGS
    | OF_MESSAGES
    | OF_ACCOUNTS
    | OF_COMPANIES
    | {WELCOME: ACTION}
    | TO_STAFF
)

ABOUT_OWN_MATTERS: Final = frozenset(
    (*TO_APPLICANTS, *OF_DRAFTS, *OF_RATINGS, *OF_MESSAGES, *CALLED_OFF, *TO_STAFF, *DIGESTS)
)
"""The texts for which "there is news of your matter" is true. A cancelled booking is among them, because the request to
sign in may save somebody the trip."""

BY_LETTER: Final = (ACTION, PROGRESS)
"""The topics about which letters may be sent. For other topics, a letter would arrive too late."""


def is_by_letter(event: str) -> bool:
    """Whether a letter may be sent about this event. Letters go only to applicants, because the department that handles
    a case prints them."""
    return event in TO_APPLICANTS and topic_of(event) in BY_LETTER


def channels_for(topic: str, offered: Sequence[str]) -> list[str]:
    """Return those of the `offered` channels on which notifications about this topic may be sent."""
    return [channel for channel in offered if channel not in BY_HAND or topic in BY_LETTER]


def topic_of(event: str) -> str:
    """Return the topic of an event. An event that has none counts as one that demands action, so that nobody can switch
    it off by mistake."""
    return TOPIC_OF_EVENT.get(event, ACTION)


def events_of(topics: Collection[str]) -> list[str]:
    return [event for event, topic in TOPIC_OF_EVENT.items() if topic in topics]


URGENT_LETTERS: Final = [event for event in events_of([ACTION]) if is_by_letter(event)]
"""The events about which a letter is sent if nothing else reaches the person, even if they have not chosen letters."""


_IN_HAND: Final = ("submitted", "accepted")
_OPEN: Final = (*_IN_HAND, "provisionally_accepted", "correction_requested", "suspended")
_DECIDED: Final = ("approved", "refused")

STILL_TRUE: Mapping[str, tuple[str, ...]] = {
    # staff need no message about a case that has been decided, or that waits for its applicant
    **{event: _IN_HAND for event in IN_WORK_DIGEST if event.startswith(("case.", "work."))},
    **{event: ("open",) for event in IN_WORK_DIGEST if event.startswith("message.")},
    "case.correction-requested": ("correction_requested",),
    "case.provisionally-accepted": ("provisionally_accepted",),
    "case.photo-requested": _OPEN,
    "question.asked": _OPEN,
    "work.renewal-due": _OPEN,
    "work.renewal-due-department": _OPEN,
    "case.evidence-answered": _OPEN,
    "case.evidence-overdue": _OPEN,
    "case.suspended": ("suspended",),
    APPOINTMENT_MADE: ("suspended",),
    APPOINTMENT_MOVED: ("suspended",),
    APPOINTMENT_NEAR: ("suspended",),
    "case.limit-moved": (*_IN_HAND, "provisionally_accepted", "correction_requested"),
    "case.approved": ("approved",),
    **dict.fromkeys(OF_OUTCOMES, ("approved",)),
    "collection.announced": ("approved",),
    "case.refused": ("refused",),
    "case.not-accepted": ("not_accepted",),
    "case.lapsed": ("lapsed",),
    "case.reopened": _OPEN,
    # a new approval replaces the earlier certificate again. `REOPENED_REVOKED` stays true: the old document is void
    REOPENED_RESTORED: (*_OPEN, "refused", "withdrawn", "lapsed"),
    "work.delivery-undone": _DECIDED,
    "reminder.answer-due": ("correction_requested", "provisionally_accepted"),
    STEP_DUE: (*_IN_HAND, "provisionally_accepted"),
    "reminder.result-waiting": _DECIDED,
    "reminder.certificate-ending": _DECIDED,
    "rating.invited": ("closed",),
    "rating.reminded": ("closed",),
}
"""For a notification that is true only for a while, the statuses or decisions of the case in which it is still true. In
any other, the message is not sent any more. All other notifications stay true."""

SUPERSEDED_BY: Mapping[str, tuple[str, ...]] = {
    event: (event, *others)
    for event, others in {
        "case.correction-requested": (),
        "case.provisionally-accepted": (),
        "case.limit-moved": (),
        "question.asked": ("question.answered",),
        APPOINTMENT_MADE: (APPOINTMENT_MOVED, APPOINTMENT_OFF),
        APPOINTMENT_MOVED: (APPOINTMENT_MADE, APPOINTMENT_OFF),
        APPOINTMENT_OFF: (APPOINTMENT_MADE, APPOINTMENT_MOVED),
        APPOINTMENT_NEAR: (APPOINTMENT_MADE, APPOINTMENT_MOVED, APPOINTMENT_OFF),
        "case.approved": _REVOKED,
        **dict.fromkeys(OF_OUTCOMES, _REVOKED),
        "collection.announced": ("case.delivered", "case.approved", *_REVOKED),
        "case.refused": _REVOKED,
        "case.not-accepted": (),
        "case.lapsed": (),
        "case.reopened": (),
        "case.delivered": ("work.delivery-undone",),
        "work.delivery-undone": ("case.delivered", *_REVOKED),
        "reminder.answer-due": ("case.correction-requested",),
        "reminder.result-waiting": _REVOKED,
        "reminder.certificate-ending": _REVOKED,
        STEP_DUE: (),
    }.items()
}
"""Maps some events to the later events of the same case that supersede their notifications. The state of the case does
not show this: a case may have been refused, reopened and refused again."""


def is_still_true(event: str, status: str, decision: str | None = None) -> bool:
    """Whether a notification is still true of a case with this status and decision. If the decision of a closed case is
    not known, a notification of any decision counts as true."""
    true_with = STILL_TRUE.get(event)
    known = _DECIDED if status == "closed" and decision is None else (decision,)
    return true_with is None or status in true_with or not set(known).isdisjoint(true_with)
