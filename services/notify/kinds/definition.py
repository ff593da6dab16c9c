"""What a kind of notification declares about itself."""

from __future__ import annotations

from dataclasses import KW_ONLY, dataclass
from enum import Enum, StrEnum
from typing import Final

from services.notify.kinds.pages import Page
from services.notify.kinds.topics import BY_LETTER

DECIDED: Final = ("approved", "refused")


class Audience(Enum):
    APPLICANT = "the applicant of a case, whom its department can also reach by letter"
    PERSON = "anybody else who uses the platform for their own matters, or for a company's"
    OFFICER = "one member of staff"
    DEPARTMENT = "a department as a whole, even if it has no officer now"
    SUPERVISORS = "the supervisors of a department"
    OPERATORS = "the operators of the platform"

    @property
    def is_staff(self) -> bool:
        return self not in (Audience.APPLICANT, Audience.PERSON)


class Reference(Enum):
    """What the `number` of a notification identifies."""

    CASE = "a case or a joint case"
    MESSAGE = "a person's message to a department"
    RECTIFICATION = "the work after a bad rating, unless that must stay hidden"
    COUNT = "how many cases were assigned at once"
    SUCCESSOR = "the service item that replaces a withdrawn one, if there is one"
    BLANK = "a paper form by its SHA-256, unless the service item itself is reviewed"
    SUBSCRIPTION = "a department's subscription by its name"
    BULLETIN = "a bulletin by its id"
    NOTHING = "there is no number"

    @property
    def is_quotable(self) -> bool:
        """Whether the number fits into a provider's approved text."""
        return self not in (Reference.BLANK, Reference.SUBSCRIPTION, Reference.BULLETIN)


class AtNight(Enum):
    """Whether a notification is sent at night. Unless it is `URGENT`, one that is late already waits until morning."""

    SILENT = "is sent only on channels on which no phone rings"
    WAITS = "waits for the morning, because a timer causes it, often at midnight, and no office is open"
    OWN_ACT = "is sent, because it confirms what the recipient has just done"
    URGENT = "is sent, because the recipient waits in a hall, or somebody may be taking over their account"


class DigestPart(StrEnum):
    """The parts of the daily list of escalations. Each value is the key of a heading in the templates."""

    DEPARTMENT_CASES = "case.escalated"
    OWN_ESCALATED = "work.escalated"
    OWN_LATE = "work.escalating"
    UNCLAIMED = "work.escalating-department"
    MESSAGES = "message.escalated"
    RATINGS = "rectification.escalated"
    FURTHER = "escalated-further"
    UNATTENDED = "escalated-unattended"


@dataclass(frozen=True, slots=True)
class NotificationKind:
    name: str
    """The key of its texts, and the `event` of its stored rows. Most kinds have the name of the event that causes
    them."""
    topic: str
    """People choose by topic which notifications they get (`services.notify.kinds.topics`)."""
    audience: Audience
    page: Page
    fields: tuple[str, ...]
    reference: Reference

    _: KW_ONLY
    at_night: AtNight = AtNight.SILENT
    true_while: tuple[str, ...] = ()
    """The statuses or decisions of the case in which it is still sent. Without any, it stays true."""
    superseded_by: tuple[str, ...] = ()
    """The kinds whose later notification about the same case replaces it. The state of the case does not show this: a
    case may have been refused, reopened and refused again."""
    sms_template: str | None = None
    """The approved template of its own that operators may name: `offer` stands for `sms_offer_templates`."""
    digest_part: DigestPart | None = None
    """There may be many escalations, so only the inbox shows each one at once. On other channels, staff get them in
    this part of one message each working day."""
    is_request: bool = False
    """It asks the applicant for something by a certain day. An applicant who misses that day has to apply again."""
    is_about_rating: bool = False
    """Opinions are personal, so somebody who acts for the recipient does not see that it was sent."""
    is_about_opinion: bool = False
    """It is about the opinion that one department asks of another."""

    @property
    def is_by_letter(self) -> bool:
        """Letters go only to applicants, because the department that handles a case prints them."""
        return self.audience is Audience.APPLICANT and self.topic in BY_LETTER

    @property
    def is_in_work_digest(self) -> bool:
        return self.digest_part is not None

    def is_still_true(self, status: str, decision: str | None) -> bool:
        """If the decision of a closed case is not known, a notification of any decision counts as true."""
        if not self.true_while or status in self.true_while:
            return True
        if status == "closed" and decision is None:
            return any(possible in self.true_while for possible in DECIDED)
        return decision in self.true_while
