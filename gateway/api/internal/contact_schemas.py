"""The schemas of what `notify` asks when it sends a message, and of its reports about addresses that no longer
exist."""

from __future__ import annotations

from typing import Literal

from pydantic import AwareDatetime, Field

from gateway.api.schemas import TIME_FORMAT, Body, Code, Text
from gateway.web.input_limits import MAX_COMMENT


class ContactsQuestion(Body):
    subjects: list[Code] = Field(min_length=1, max_length=100)


class Printer(Body):
    """The officer who prints letters. The access log of each recipient names this officer."""

    subject: Code
    department: Code
    hall: Code | None = None


class LettersQuestion(Body):
    subjects: list[Code] = Field(min_length=1, max_length=100)
    printer: Printer


class GoneEndpoints(Body):
    endpoints: list[Code] = Field(min_length=1, max_length=100, description="the ids of the browsers")


# a request for the current status ("standing") of cases
class StandingQuestion(Body):
    numbers: list[Code] = Field(min_length=1, max_length=100)


class BookingsQuestion(Body):
    bookings: list[Code] = Field(min_length=1, max_length=100, description="the ids of the bookings")


class ItemDraftQuestion(Body):
    item: Code


class Matter(Body):
    account: Code
    item: Code
    number: Code | None = Field(None, description="the number of the case or joint case, if there is one")


class AgentsQuestion(Body):
    matters: list[Matter] = Field(min_length=1, max_length=100)


class CaseLettersQuestion(Body):
    numbers: list[Code] = Field(min_length=1, max_length=100)
    printer: Printer


class ReachedReport(Body):
    reached: list[Code] = Field(max_length=100, description="the cases whose latest request has reached the applicant")
    unreached: list[Code] = Field(max_length=100, description="the cases whose latest request has reached nobody")
    pending: list[Code] = Field(max_length=100, description="the cases for which a message with it still waits")
    about: Literal["request", "question", "step", "decision"] = Field("request", description="what was to reach them")


class UnreachableMail(Body):
    subject: Code
    written_at: Text = Field(
        max_length=40, description="when the email that came back was written", json_schema_extra=TIME_FORMAT
    )


class UnreachableMails(Body):
    mails: list[UnreachableMail] = Field(min_length=1, max_length=100)


class PhoneReply(Body):
    provider: Code
    phone: Code
    text: Text = Field(max_length=MAX_COMMENT)
    at: AwareDatetime = Field(strict=False, description="when the reply arrived")


class StaffQuestion(Body):
    role: Code
    department: Code | None = None
    region: Code | None = Field(default=None, description="only staff who see cases of this region")


class CodesQuestion(Body):
    challenges: list[Code] = Field(min_length=1, max_length=100)


class SecurityNoticesQuestion(Body):
    notices: list[Code] = Field(min_length=1, max_length=100)
