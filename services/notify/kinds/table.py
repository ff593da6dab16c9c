"""The table of all kinds of notification. A new kind needs one row here, its texts in `templates`, and its handler.

Each row states the name, topic, audience, page, template fields and reference, in this order. The rows stand in
sections, and `services.notify.service` subscribes a handler to all events of a section, unless the section says
otherwise.

A kind has the topic `ACTION` if something ends, lapses or is deleted unless the person does something. Notifications
for officers may wait, because they find their work in the worklist, and what is overdue there is escalated.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import timedelta
from typing import Final

from services.notify.kinds import fields, pages
from services.notify.kinds.definition import DECIDED, AtNight, Audience, DigestPart, Reference
from services.notify.kinds.definition import NotificationKind as Kind
from services.notify.kinds.topics import ACTION, DIGESTS, DRAFTS, PROGRESS, RATING, WORK

# the names that are no type of an event, and that a handler chooses
APPOINTMENT_MADE: Final = "case.appointment-made"
APPOINTMENT_MOVED: Final = "case.appointment-moved"
APPOINTMENT_OFF: Final = "case.appointment-off"
LIMIT_EXTENDED: Final = "case.limit-extended"
REOPENED_REVOKED: Final = "case.reopened-revoked"
REOPENED_RESTORED: Final = "case.reopened-restored"
REVOKED_RESTORED: Final = "case.result-revoked-restored"
COMPANY_INVITED: Final = "company.invited"
NEW_REPRESENTATIVE: Final = "company.representative-changed"
REPRESENTATIVE_REPLACED: Final = "company.representative-replaced"
MEMBER_REMOVED: Final = "company.member-removed"
RIGHTS_CHANGED: Final = "company.rights-changed"
REPLY_NOT_COUNTED: Final = "rating.reply-not-counted"
UNSTAFFED: Final = "work.unstaffed"
BULLETIN_SUBMITTED: Final = "work.bulletin-submitted"
BULLETIN_RETURNED: Final = "work.bulletin-returned"
OF_NOBODY: Final = "work.escalating-department"

_IN_HAND: Final = ("submitted", "accepted")
_OPEN: Final = (*_IN_HAND, "provisionally_accepted", "correction_requested", "suspended")

_REVOKED: Final = ("case.result-revoked", REVOKED_RESTORED)
_APPOINTMENT_NEWS: Final = (APPOINTMENT_MADE, APPOINTMENT_MOVED, APPOINTMENT_OFF)


def _by_name(*kinds: Kind) -> dict[str, Kind]:
    named: dict[str, Kind] = {}
    for kind in kinds:
        if kind.name in named:
            raise ValueError(f"the kind of notification {kind.name} is declared twice")
        named[kind.name] = kind
    return named


# a row has what every kind must state on its first line, and its options below
# fmt: off

OF_CASES: Final = _by_name(
    Kind("case.submitted", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.OWN_ACT, sms_template="received"),
    Kind("case.accepted", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("case.correction-requested", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=("correction_requested",), superseded_by=("case.correction-requested",), sms_template="question",
         is_request=True),
    # without the photo there is no certificate, so everybody is notified, although the case cannot end over it
    Kind("case.photo-requested", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=_OPEN, sms_template="question"),
    Kind("question.asked", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=_OPEN, superseded_by=("question.asked", "question.answered"), sms_template="question"),
    # staff may have entered the answer, so the applicant should see what was saved
    Kind("question.answered", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("case.corrected", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.OWN_ACT, sms_template="received"),
    # a decision demands action, because a result has to be collected, and the time for an objection begins on the day
    # of this message. So `case.closed`, which follows it, causes no notification
    Kind("case.approved", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=("approved",), superseded_by=("case.approved", *_REVOKED), sms_template="decided"),
    Kind("case.refused", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=("refused",), superseded_by=("case.refused", *_REVOKED), sms_template="decided"),
    Kind("case.not-accepted", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=("not_accepted",), superseded_by=("case.not-accepted",), sms_template="decided"),
    # whoever has read a decision must also read that it no longer counts
    Kind("case.result-revoked", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("case.withdrawn", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.OWN_ACT, sms_template="decided"),
    Kind("case.provisionally-accepted", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=("provisionally_accepted",), superseded_by=("case.provisionally-accepted",),
         sms_template="question", is_request=True),
    Kind("case.supplied", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.OWN_ACT, sms_template="received"),
    Kind("case.suspended", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=("suspended",)),
    Kind("case.resumed", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("case.delegated", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("case.passed-on", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("case.papers-returned", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("case.transferred", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("collection.announced", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=("approved",),
         superseded_by=("collection.announced", "case.delivered", "case.approved", *_REVOKED), sms_template="collect"),
    Kind("case.delivered", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         superseded_by=("case.delivered", "work.delivery-undone")),
    # somebody was told that they have the result, so they would not come to collect it
    Kind("work.delivery-undone", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=DECIDED, superseded_by=("work.delivery-undone", "case.delivered", *_REVOKED)),
    # a new limit never gives people less time than they were told before
    Kind("case.limit-moved", PROGRESS, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=(*_IN_HAND, "provisionally_accepted", "correction_requested"), superseded_by=("case.limit-moved",)),
    Kind("case.lapsed", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=("lapsed",), superseded_by=("case.lapsed",), sms_template="decided"),
    Kind("case.reopened", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=_OPEN, superseded_by=("case.reopened",)),
    Kind("case.evidence-answered", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=_OPEN),
    Kind("case.evidence-overdue", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=_OPEN),
    Kind("rating.invited", RATING, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=("closed",), sms_template="rating", is_about_rating=True),
    Kind("rating.reminded", RATING, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=("closed",), sms_template="rating", is_about_rating=True),
)
"""Steps of staff, assignees, and time limits that do not change are only shown on the page of the case."""

OF_APPOINTMENTS: Final = _by_name(
    Kind(APPOINTMENT_MADE, ACTION, Audience.APPLICANT, pages.CASE, fields.APPOINTMENT, Reference.CASE,
         true_while=("suspended",), superseded_by=_APPOINTMENT_NEWS, sms_template="appointment"),
    Kind(APPOINTMENT_MOVED, ACTION, Audience.APPLICANT, pages.CASE, fields.APPOINTMENT, Reference.CASE,
         true_while=("suspended",), superseded_by=_APPOINTMENT_NEWS, sms_template="appointment"),
    Kind(APPOINTMENT_OFF, ACTION, Audience.APPLICANT, pages.CASE, fields.APPOINTMENT, Reference.CASE,
         superseded_by=_APPOINTMENT_NEWS, sms_template="appointment"),
)
"""These replace `case.suspended` and `case.resumed` if the case is suspended for an appointment."""

OF_OUTCOMES: Final = _by_name(
    Kind("case.answered", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=("approved",), superseded_by=("case.answered", *_REVOKED), sms_template="decided"),
    Kind("case.acknowledged", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=("approved",), superseded_by=("case.acknowledged", *_REVOKED), sms_template="decided"),
)
"""These replace `case.approved` for an enquiry and for a report."""

OF_EXTENSIONS: Final = _by_name(
    # the law demands that the applicant is told, so this is no mere progress
    Kind(LIMIT_EXTENDED, ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=_OPEN),
)
"""This replaces `case.limit-moved` if a supervisor has extended the limit."""

OF_REVOCATIONS: Final = _by_name(
    # this stays true, because the old document is void
    Kind(REOPENED_REVOKED, ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE),
    # a new approval replaces the earlier certificate again
    Kind(REOPENED_RESTORED, ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=(*_OPEN, "refused", "withdrawn", "lapsed")),
    Kind(REVOKED_RESTORED, ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE),
)
"""These replace `case.reopened` and `case.result-revoked` if a review has ended a valid approval, or an earlier
certificate is valid again."""

OF_EXTERNAL_CASES: Final = _by_name(
    Kind("external-case.submitted", PROGRESS, Audience.PERSON, pages.CASE, fields.EXTERNAL_CASE, Reference.CASE,
         true_while=_OPEN, sms_template="received"),
    Kind("external-case.changed", PROGRESS, Audience.PERSON, pages.CASE, fields.EXTERNAL_CASE, Reference.CASE,
         true_while=_OPEN, superseded_by=("external-case.changed",)),
    Kind("external-case.needs-applicant", ACTION, Audience.PERSON, pages.CASE, fields.EXTERNAL_CASE, Reference.CASE,
         true_while=("correction_requested", "provisionally_accepted"),
         superseded_by=("external-case.needs-applicant",), sms_template="question"),
    Kind("external-case.approved", ACTION, Audience.PERSON, pages.CASE, fields.EXTERNAL_CASE, Reference.CASE,
         true_while=("approved",), superseded_by=("external-case.approved",), sms_template="decided"),
    Kind("external-case.refused", ACTION, Audience.PERSON, pages.CASE, fields.EXTERNAL_CASE, Reference.CASE,
         true_while=("refused", "not_accepted"), superseded_by=("external-case.refused",), sms_template="decided"),
    Kind("external-case.ended", ACTION, Audience.PERSON, pages.CASE, fields.EXTERNAL_CASE, Reference.CASE,
         true_while=("withdrawn", "lapsed"), superseded_by=("external-case.ended",), sms_template="decided"),
)
"""The handler of `external-case.changed` chooses one by the status. Their audience is no `APPLICANT`, because no
officer here works on the case, and so nobody would print a letter."""

REMINDERS: Final = _by_name(
    Kind("reminder.step-due", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=(*_IN_HAND, "provisionally_accepted"),
         superseded_by=("reminder.step-due",), sms_template="question"),
    Kind("reminder.answer-due", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=("correction_requested", "provisionally_accepted"),
         superseded_by=("reminder.answer-due", "case.correction-requested"), sms_template="question", is_request=True),
    Kind("reminder.appointment", ACTION, Audience.APPLICANT, pages.CASE, fields.APPOINTMENT, Reference.CASE,
         at_night=AtNight.WAITS, true_while=("suspended",), superseded_by=("reminder.appointment", *_APPOINTMENT_NEWS)),
    Kind("reminder.result-waiting", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=DECIDED, superseded_by=("reminder.result-waiting", *_REVOKED),
         sms_template="collect"),
    Kind("joint.part-not-begun", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, sms_template="decided"),
    Kind("reminder.certificate-ending", ACTION, Audience.APPLICANT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=DECIDED, superseded_by=("reminder.certificate-ending", *_REVOKED)),
)

PLEASE_COME: Final = _by_name(
    Kind("ticket.booked", PROGRESS, Audience.PERSON, pages.BOOKINGS, fields.BOOKING, Reference.NOTHING),
    Kind("ticket.moved", PROGRESS, Audience.PERSON, pages.BOOKINGS, fields.BOOKING, Reference.NOTHING),
    Kind("ticket.tomorrow", ACTION, Audience.PERSON, pages.BOOKINGS, fields.BOOKING, Reference.NOTHING),
    Kind("ticket.relocated", ACTION, Audience.PERSON, pages.BOOKINGS, fields.BOOKING, Reference.NOTHING),
)
"""These are only true while their time is booked."""

CALLED_OFF: Final = _by_name(
    Kind("ticket.hall-closed", ACTION, Audience.PERSON, pages.BOOKINGS, fields.BOOKING, Reference.NOTHING),
    Kind("ticket.unavailable", ACTION, Audience.PERSON, pages.BOOKINGS, fields.BOOKING, Reference.NOTHING),
    Kind("ticket.withdrawn", ACTION, Audience.PERSON, pages.BOOKINGS, fields.BOOKING, Reference.NOTHING),
)
"""The hall has cancelled a booking."""

YOUR_TURN: Final = _by_name(
    Kind("ticket.near", ACTION, Audience.PERSON, pages.BOOKINGS, fields.TURN, Reference.NOTHING,
         at_night=AtNight.URGENT),
    Kind("ticket.called", ACTION, Audience.PERSON, pages.BOOKINGS, fields.TURN, Reference.NOTHING,
         at_night=AtNight.URGENT),
)
"""Somebody waits in a hall. These go by push and WeChat only, and expire after `TURN_LIFETIME`."""
TURN_LIFETIME: Final = timedelta(minutes=5)

OF_TICKETS: Final = _by_name(
    *PLEASE_COME.values(),
    *CALLED_OFF.values(),
    *YOUR_TURN.values(),
    Kind("ticket.cancelled", PROGRESS, Audience.PERSON, pages.BOOKINGS, fields.BOOKING, Reference.NOTHING),
)
"""The one event `ticket.changed` causes all of these."""

OF_ITEMS: Final = _by_name(
    Kind("reminder.apply-now", ACTION, Audience.PERSON, pages.APPLY, fields.ITEM, Reference.NOTHING,
         at_night=AtNight.WAITS),
    Kind("offer.made", ACTION, Audience.PERSON, pages.OFFERS, fields.ITEM, Reference.NOTHING,
         at_night=AtNight.WAITS, sms_template="offer"),
    Kind("certificate.revoked", ACTION, Audience.PERSON, pages.CERTIFICATES, fields.ITEM, Reference.NOTHING),
)
"""These go to people who wait for a service item, are listed for it, or hold its certificate.
There need not be an application."""

OF_DRAFTS: Final = _by_name(
    Kind("draft.expiring", ACTION, Audience.PERSON, pages.DRAFTS, fields.ITEM, Reference.NOTHING,
         at_night=AtNight.WAITS),
    Kind("draft.expired", DRAFTS, Audience.PERSON, pages.DRAFTS, fields.ITEM, Reference.NOTHING,
         at_night=AtNight.WAITS),
    Kind("draft.item-withdrawn", ACTION, Audience.PERSON, pages.SUCCESSOR, fields.SUCCESSOR, Reference.SUCCESSOR,
         at_night=AtNight.WAITS),
)

OF_RATINGS: Final = _by_name(
    Kind("rectification.answered", RATING, Audience.PERSON, pages.RECTIFICATION, fields.CASE, Reference.CASE,
         is_about_rating=True),
    Kind("rectification.settled", ACTION, Audience.PERSON, pages.RECTIFICATION, fields.CASE, Reference.CASE,
         is_about_rating=True),
    Kind("rectification.closed", RATING, Audience.PERSON, pages.RECTIFICATION, fields.CASE, Reference.CASE,
         is_about_rating=True),
    Kind("rater.answered", RATING, Audience.PERSON, pages.RATER_ANSWER, fields.LINK, Reference.NOTHING,
         is_about_rating=True),
    # this demands no action, although the ticket ends if nobody answers. It goes to everybody who was served around
    # that time, and most of them need not answer
    Kind("rater.asked", RATING, Audience.PERSON, pages.RATER_ANSWER, fields.LINK, Reference.NOTHING,
         at_night=AtNight.WAITS, is_about_rating=True),
)

OF_MESSAGES: Final = _by_name(
    Kind("message.received", PROGRESS, Audience.PERSON, pages.MESSAGE, fields.NUMBER, Reference.MESSAGE,
         at_night=AtNight.OWN_ACT),
    Kind("message.handed-on", PROGRESS, Audience.PERSON, pages.MESSAGE, fields.NUMBER, Reference.MESSAGE),
    Kind("message.prolonged", PROGRESS, Audience.PERSON, pages.MESSAGE, fields.NUMBER, Reference.MESSAGE),
    Kind("message.merged", PROGRESS, Audience.PERSON, pages.MESSAGE, fields.NUMBER, Reference.MESSAGE),
    Kind("message.answered", ACTION, Audience.PERSON, pages.MESSAGE, fields.NUMBER, Reference.MESSAGE),
    Kind("message.corrected", ACTION, Audience.PERSON, pages.MESSAGE, fields.NUMBER, Reference.MESSAGE),
    Kind("message.referred", ACTION, Audience.PERSON, pages.MESSAGE, fields.NUMBER, Reference.MESSAGE),
    Kind("message.closed", PROGRESS, Audience.PERSON, pages.MESSAGE, fields.NUMBER, Reference.MESSAGE,
         at_night=AtNight.WAITS),
    Kind("message.published", PROGRESS, Audience.PERSON, pages.MESSAGE, fields.NUMBER, Reference.MESSAGE),
    Kind("message.publication-refused", PROGRESS, Audience.PERSON, pages.MESSAGE, fields.NUMBER, Reference.MESSAGE),
)

OF_ACCOUNTS: Final = _by_name(
    Kind("account.details-claimed", ACTION, Audience.PERSON, pages.HOME, fields.LINK, Reference.NOTHING,
         at_night=AtNight.URGENT),
    Kind("account.look-answered", ACTION, Audience.PERSON, pages.ACCESS_LOG, fields.LINK, Reference.NOTHING),
    Kind("account.renamed", ACTION, Audience.PERSON, pages.ACCOUNT, fields.LINK, Reference.NOTHING),
    Kind("account.guardian-added", ACTION, Audience.PERSON, pages.MANDATES, fields.LINK, Reference.NOTHING,
         sms_template="guardian"),
    Kind("account.co-guardian-added", ACTION, Audience.PERSON, pages.MANDATES, fields.LINK, Reference.NOTHING,
         sms_template="guardian"),
    Kind("account.guardianship-waiting", ACTION, Audience.PERSON, pages.MANDATES, fields.LINK, Reference.NOTHING,
         sms_template="guardian"),
    Kind("account.guardianship-countersigned", ACTION, Audience.PERSON, pages.MANDATES, fields.LINK, Reference.NOTHING,
         sms_template="guardian"),
    Kind("account.guardianship-ended", ACTION, Audience.PERSON, pages.MANDATES, fields.LINK, Reference.NOTHING,
         sms_template="guardian"),
)

OF_COMPANIES: Final = _by_name(
    Kind(COMPANY_INVITED, ACTION, Audience.PERSON, pages.COMPANIES, fields.LINK, Reference.NOTHING),
    Kind(NEW_REPRESENTATIVE, ACTION, Audience.PERSON, pages.COMPANIES, fields.LINK, Reference.NOTHING),
    Kind(REPRESENTATIVE_REPLACED, ACTION, Audience.PERSON, pages.COMPANIES, fields.LINK, Reference.NOTHING),
    Kind(MEMBER_REMOVED, ACTION, Audience.PERSON, pages.COMPANIES, fields.LINK, Reference.NOTHING),
    Kind(RIGHTS_CHANGED, ACTION, Audience.PERSON, pages.COMPANIES, fields.LINK, Reference.NOTHING),
)
"""The one event `company.members-changed` causes all of these."""

_WITH_OWN_HANDLER: Final = _by_name(
    Kind(REPLY_NOT_COUNTED, ACTION, Audience.PERSON, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.OWN_ACT, sms_template="reply", is_about_rating=True),
    Kind("account.registered", ACTION, Audience.PERSON, pages.HOME, fields.LINK, Reference.NOTHING),
    Kind("mandate.offered", ACTION, Audience.PERSON, pages.MANDATES, fields.LINK, Reference.NOTHING,
         sms_template="mandate_offer"),
    Kind("mandate.agreed", ACTION, Audience.PERSON, pages.HOME, fields.LINK, Reference.NOTHING),
    Kind("company.stated", ACTION, Audience.PERSON, pages.COMPANIES, fields.ITEM, Reference.NOTHING,
         sms_template="company"),
    Kind("record.read-at-counter", ACTION, Audience.PERSON, pages.ACCESS_LOG, fields.LINK, Reference.NOTHING,
         sms_template="record"),
)

_ESCALATIONS: Final = _by_name(
    # staff need no message about a case that has been decided, or that waits for its applicant
    Kind("work.escalating", ACTION, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=_IN_HAND, digest_part=DigestPart.OWN_LATE),
    # the inbox does not show this one, because only one of the officers will take the case
    Kind(OF_NOBODY, ACTION, Audience.DEPARTMENT, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=_IN_HAND, digest_part=DigestPart.UNCLAIMED),
    Kind("work.escalated", ACTION, Audience.OFFICER, pages.CASE, fields.LATE_CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=_IN_HAND, digest_part=DigestPart.OWN_ESCALATED),
    Kind("case.escalated", ACTION, Audience.SUPERVISORS, pages.CASE, fields.LATE_CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=_IN_HAND, digest_part=DigestPart.DEPARTMENT_CASES),
    Kind("case.escalated-further", ACTION, Audience.OPERATORS, pages.STAFF, fields.LATE_CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=_IN_HAND, digest_part=DigestPart.FURTHER),
    Kind("case.escalated-unattended", ACTION, Audience.OPERATORS, pages.STAFF, fields.LATE_CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=_IN_HAND, digest_part=DigestPart.UNATTENDED),
    Kind("message.escalated", ACTION, Audience.SUPERVISORS, pages.WORK_MESSAGE, fields.LATE_MESSAGE, Reference.MESSAGE,
         at_night=AtNight.WAITS, true_while=("open",), digest_part=DigestPart.MESSAGES),
    Kind("message.escalated-further", ACTION, Audience.OPERATORS, pages.STAFF, fields.LATE_MESSAGE, Reference.MESSAGE,
         at_night=AtNight.WAITS, true_while=("open",), digest_part=DigestPart.FURTHER),
    Kind("message.escalated-unattended", ACTION, Audience.OPERATORS, pages.STAFF, fields.LATE_MESSAGE,
         Reference.MESSAGE, at_night=AtNight.WAITS, true_while=("open",), digest_part=DigestPart.UNATTENDED),
    # these name no case, because the rating may be anonymous
    Kind("rectification.escalated", ACTION, Audience.SUPERVISORS, pages.WORK_RECTIFICATIONS, fields.OFFICE,
         Reference.NOTHING, at_night=AtNight.WAITS, digest_part=DigestPart.RATINGS, is_about_rating=True),
    Kind("rectification.escalated-further", ACTION, Audience.OPERATORS, pages.STAFF, fields.OFFICE, Reference.NOTHING,
         at_night=AtNight.WAITS, digest_part=DigestPart.FURTHER, is_about_rating=True),
    Kind("rectification.escalated-unattended", ACTION, Audience.OPERATORS, pages.STAFF, fields.OFFICE,
         Reference.NOTHING, at_night=AtNight.WAITS, digest_part=DigestPart.UNATTENDED, is_about_rating=True),
)

TO_STAFF: Final = _by_name(
    *_ESCALATIONS.values(),
    Kind("work.given", WORK, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE),
    Kind("work.given-department", WORK, Audience.DEPARTMENT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("work.shared", WORK, Audience.OFFICER, pages.OWN_WORK, fields.CASE, Reference.COUNT),
    Kind("work.inherited", WORK, Audience.DEPARTMENT, pages.ALL_WORK, fields.LINK, Reference.NOTHING),
    Kind("work.messages-inherited", WORK, Audience.DEPARTMENT, pages.WORK_MESSAGES, fields.LINK, Reference.NOTHING),
    Kind("work.basis-lost", WORK, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE),
    Kind("work.basis-lost-department", WORK, Audience.DEPARTMENT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("work.appointment-off", WORK, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE),
    Kind("work.appointment-off-department", WORK, Audience.DEPARTMENT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("work.call-wanted", WORK, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE),
    Kind("work.call-wanted-department", WORK, Audience.DEPARTMENT, pages.CASE, fields.CASE, Reference.CASE),
    Kind("work.renewal-due", ACTION, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE,
         true_while=_OPEN),
    Kind("work.renewal-due-department", ACTION, Audience.DEPARTMENT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=_OPEN),
    Kind("work.seal-refused", WORK, Audience.OFFICER, pages.RESULT, fields.CASE, Reference.CASE),
    Kind("work.seal-refused-department", WORK, Audience.DEPARTMENT, pages.RESULT, fields.CASE, Reference.CASE),
    Kind("work.seals-refused", ACTION, Audience.OPERATORS, pages.PLATFORM, fields.LINK, Reference.NOTHING,
         at_night=AtNight.WAITS),
    Kind("work.payment-unconfirmed", ACTION, Audience.SUPERVISORS, pages.CASE, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS),
    Kind("work.review-wanted", WORK, Audience.OFFICER, pages.PROPOSAL, fields.CASE, Reference.CASE,
         true_while=_OPEN),
    Kind("work.signature-wanted", WORK, Audience.OFFICER, pages.PROPOSAL, fields.CASE, Reference.CASE,
         true_while=_OPEN),
    Kind("work.proposal-urgent", ACTION, Audience.OFFICER, pages.PROPOSAL, fields.CASE, Reference.CASE,
         at_night=AtNight.WAITS, true_while=_OPEN),
    Kind("work.proposal-returned", WORK, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE,
         true_while=_OPEN),
    Kind("work.proposal-returned-department", WORK, Audience.DEPARTMENT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=_OPEN),
    Kind("work.proposal-void", WORK, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE,
         true_while=_OPEN),
    Kind("work.confirmation-wanted", WORK, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE),
    Kind("work.proposal-void-department", WORK, Audience.DEPARTMENT, pages.CASE, fields.CASE, Reference.CASE,
         true_while=_OPEN),
    Kind("work.signer-lacking", ACTION, Audience.SUPERVISORS, pages.SIGNING_RULE, fields.CASE, Reference.CASE,
         true_while=_OPEN),
    Kind("work.opinion-wanted", WORK, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE,
         is_about_opinion=True),
    Kind("work.opinion-wanted-department", WORK, Audience.DEPARTMENT, pages.CASE, fields.CASE, Reference.CASE,
         is_about_opinion=True),
    Kind("work.opinion-given", WORK, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE,
         is_about_opinion=True),
    Kind("work.opinion-missed", WORK, Audience.OFFICER, pages.CASE, fields.CASE, Reference.CASE,
         is_about_opinion=True),
    # whoever was asked for an opinion may no longer open the case
    Kind("work.opinion-ended", WORK, Audience.OFFICER, pages.OPINIONS, fields.CASE, Reference.CASE,
         is_about_opinion=True),
    Kind("work.opinion-ended-department", WORK, Audience.DEPARTMENT, pages.OPINIONS, fields.CASE, Reference.CASE,
         is_about_opinion=True),
    Kind("message.waiting", WORK, Audience.DEPARTMENT, pages.WORK_MESSAGE, fields.NUMBER, Reference.MESSAGE),
    Kind("message.dissatisfied", WORK, Audience.SUPERVISORS, pages.WORK_MESSAGE, fields.NUMBER, Reference.MESSAGE),
    Kind("rectification.to-confirm", WORK, Audience.DEPARTMENT, pages.WORK_RECTIFICATION, fields.ITEM,
         Reference.RECTIFICATION, is_about_rating=True),
    Kind("rectification.to-verify", WORK, Audience.DEPARTMENT, pages.WORK_RECTIFICATION, fields.ITEM,
         Reference.RECTIFICATION, is_about_rating=True),
    Kind("rectification.to-review", WORK, Audience.DEPARTMENT, pages.WORK_RECTIFICATION, fields.LINK,
         Reference.RECTIFICATION, is_about_rating=True),
    Kind("rectification.to-take-over", WORK, Audience.DEPARTMENT, pages.WORK_RECTIFICATIONS, fields.LINK,
         Reference.NOTHING, is_about_rating=True),
    Kind("rectification.to-continue", WORK, Audience.DEPARTMENT, pages.WORK_RECTIFICATION, fields.ITEM,
         Reference.RECTIFICATION, is_about_rating=True),
    Kind("work.item-review-wanted", WORK, Audience.OFFICER, pages.REVIEW, fields.ITEM, Reference.BLANK),
    Kind("work.item-published", WORK, Audience.OFFICER, pages.REVIEW, fields.ITEM, Reference.BLANK),
    Kind("work.item-returned", WORK, Audience.OFFICER, pages.REVIEW, fields.ITEM, Reference.BLANK),
    Kind("work.item-failed", ACTION, Audience.OFFICER, pages.REVIEW, fields.ITEM, Reference.BLANK),
    Kind(BULLETIN_SUBMITTED, WORK, Audience.DEPARTMENT, pages.BULLETIN, fields.LINK, Reference.BULLETIN),
    Kind(BULLETIN_RETURNED, WORK, Audience.OFFICER, pages.BULLETIN, fields.LINK, Reference.BULLETIN),
    Kind("work.webhook-failed", ACTION, Audience.SUPERVISORS, pages.DEPARTMENT, fields.NUMBER, Reference.SUBSCRIPTION,
         at_night=AtNight.WAITS),
    Kind("work.copies-remain", ACTION, Audience.SUPERVISORS, pages.CASE, fields.CASE, Reference.CASE,
         superseded_by=("work.copies-remain",)),
    Kind("work.offer-list-to-sign", WORK, Audience.OFFICER, pages.OFFER_LISTS, fields.ITEM, Reference.NOTHING),
    Kind("work.signing-rule-eased", ACTION, Audience.OFFICER, pages.SIGNING_RULE, fields.LINK, Reference.NOTHING,
         at_night=AtNight.WAITS),
    Kind("work.staff-added", ACTION, Audience.SUPERVISORS, pages.NEW_STAFF, fields.LINK, Reference.NOTHING,
         at_night=AtNight.WAITS),
    Kind("work.guardianship-to-check", WORK, Audience.OFFICER, pages.GUARDIANSHIPS, fields.LINK, Reference.NOTHING),
    Kind(UNSTAFFED, ACTION, Audience.SUPERVISORS, pages.ITEM, fields.OFFICE, Reference.NOTHING),
    Kind("work.unstaffed-further", ACTION, Audience.OPERATORS, pages.STAFF, fields.OFFICE, Reference.NOTHING),
)
"""Their handlers name the events one by one. Some events have several kinds: `services.notify.escalations` chooses one
by the role of the recipient."""
# fmt: on

KINDS: Final[Mapping[str, Kind]] = _by_name(
    *OF_CASES.values(),
    *OF_APPOINTMENTS.values(),
    *OF_OUTCOMES.values(),
    *OF_EXTENSIONS.values(),
    *OF_REVOCATIONS.values(),
    *OF_EXTERNAL_CASES.values(),
    *REMINDERS.values(),
    *OF_TICKETS.values(),
    *OF_ITEMS.values(),
    *OF_DRAFTS.values(),
    *OF_RATINGS.values(),
    *OF_MESSAGES.values(),
    *OF_ACCOUNTS.values(),
    *OF_COMPANIES.values(),
    *_WITH_OWN_HANDLER.values(),
    *TO_STAFF.values(),
)

UNLISTED: Final = Kind("", ACTION, Audience.PERSON, pages.CASE, (*fields.APPOINTMENT, "department"), Reference.CASE)
"""How a stored row is read whose name the table lacks: a security notice, a digest, or a kind that is no longer sent.
It demands action, so that nobody can switch it off by mistake."""


def kind_of(name: str) -> Kind:
    return KINDS.get(name, UNLISTED)


def events_of(topics: Collection[str]) -> list[str]:
    """Return the names of the kinds that have one of these topics."""
    return [kind.name for kind in KINDS.values() if kind.topic in topics]


TO_APPLICANTS: Final = [kind.name for kind in KINDS.values() if kind.audience is Audience.APPLICANT]
ON_CASE_PAGE: Final = [*TO_APPLICANTS, *OF_EXTERNAL_CASES]
"""Whoever has opened the page of the case has read what these say."""
FOR_AGENTS: Final = frozenset(
    name for name in (*ON_CASE_PAGE, *OF_DRAFTS, "reminder.apply-now") if not KINDS[name].is_about_rating
)
"""Whoever may act for the recipient gets these, too. Ratings and offers are personal. No message contains the answer
to an enquiry."""
REQUESTS: Final = [kind.name for kind in KINDS.values() if kind.is_request]

URGENT_LETTERS: Final = [kind.name for kind in KINDS.values() if kind.is_by_letter and kind.topic == ACTION]
"""A letter about these is sent if nothing else reaches the person, even if they have not chosen letters."""

ABOUT_OWN_MATTERS: Final = frozenset(
    (*ON_CASE_PAGE, *OF_DRAFTS, *OF_RATINGS, *OF_MESSAGES, *CALLED_OFF, *TO_STAFF, *DIGESTS)
) | {"certificate.revoked", "mandate.agreed"}
"""The texts for which "there is news of your matter" is true. A cancelled booking is among them, because the request to
sign in may save somebody the trip."""
