"""The arguments and results of the tools. Models read their descriptions.

The schemas of arguments are flat, because builders of assistants make a form of them.
"""

from __future__ import annotations

import json
from contextlib import suppress
from typing import Any, Final, Literal

from pydantic import BaseModel, ConfigDict, Field, field_validator

from gateway.api.cases.progress_schemas import Progress
from gateway.web.search_params import MAX_SEARCH_LENGTH

MAX_ANSWERS: Final = 50

Filing = Literal["online", "counter_only", "not_online", "withdrawn"]


class Arguments(BaseModel):
    # a case number may come as a number
    model_config = ConfigDict(extra="forbid", coerce_numbers_to_str=True, str_strip_whitespace=True)

    language: Literal["zh-Hans", "zh-Hant", "en"] = Field(default="zh-Hans", description="the language of the result")


class FindArguments(Arguments):
    words: str = Field(
        min_length=1,
        max_length=MAX_SEARCH_LENGTH,
        description="what the person wants, in a few everyday words. Chinese finds most",
    )
    district: str = Field(default="", max_length=100, description="the name or code of the person's district, if known")
    applicant: Literal["any", "person", "company"] = Field(default="any", description="who applies")


class DescribeArguments(Arguments):
    code: str = Field(max_length=100, description="the `code` of a service from `find_services`")
    answers: dict[str, Any] = Field(
        default_factory=dict,
        max_length=MAX_ANSWERS,
        description='all answers so far to `open_questions`, by their `name`, such as {"situation": "new"}',
    )
    district: str = Field(default="", max_length=100, description="the name or code of the person's district, if known")

    @field_validator("answers", mode="before")
    @classmethod
    def _read_json(cls, answers: object) -> object:
        """Some builders send an object as a text."""
        if isinstance(answers, str):
            with suppress(ValueError, RecursionError):
                return json.loads(answers)
        return answers


class ProgressArguments(Arguments):
    progress_code: str = Field(max_length=100, description="the code on the receipt, such as abcde-fghjk")
    number: str = Field(
        default="", max_length=100, description="the case number. Only a code of 12 characters needs it"
    )


class FoundService(BaseModel):
    code: str
    name: str
    summary: str
    department: str
    region: str = Field(description="where it is handled, or in how many districts")
    filing: Filing
    url: str


class Referral(BaseModel):
    """Something that is not applied for here."""

    name: str
    office: str
    how: str
    phone: str
    hours: str
    address: str
    url: str


class FoundServices(BaseModel):
    services: list[FoundService] = Field(description="the best first")
    total: int = Field(description="how many services match")
    referrals: list[Referral]
    notes: list[str] = Field(description="tell these to the person")
    url: str = Field(description="the page on which the person searches, or asks the city")


class Choice(BaseModel):
    value: str
    label: str


class OpenQuestion(BaseModel):
    name: str
    title: str
    kind: str = Field(
        description="`choice` and `yes-no` take one `value`, and `choices` a list. Others take a number, or a date in "
        "ISO 8601"
    )
    choices: list[Choice]
    unit: str


class NeededDocument(BaseModel):
    code: str
    name: str
    is_required: bool
    conditions: list[str] = Field(description="when it is needed. Empty if it is needed with the given answers")
    notes: list[str] = Field(description="hints, and when the person need not bring it")


class Place(BaseModel):
    name: str
    address: str
    hours: str


class RelatedService(BaseModel):
    code: str
    name: str
    note: str = ""
    url: str


class ServiceDescription(BaseModel):
    """A withdrawn service has no details. A text is empty if the guide does not say."""

    code: str
    name: str
    filing: Filing
    notes: list[str] = Field(description="tell these to the person")
    url: str = Field(description="the page on which the person reads the whole guide, and applies")
    summary: str = ""
    department: str = ""
    region: str = ""
    conditions: list[str] = Field(default=[], description="who can apply. This is advice: the department decides")
    fee: str = ""
    time_limit: list[str] = []
    places: list[Place] = []
    phone: str = ""
    open_questions: list[OpenQuestion] = Field(default=[], description="the answers on which documents still depend")
    documents: list[NeededDocument] = Field(default=[], description="what the person hands in")
    fetched_documents: list[NeededDocument] = Field(default=[], description="what the platform gets for the person")
    parts: list[RelatedService] = Field(default=[], description="the services that this one applies for at once")
    districts: list[RelatedService] = Field(default=[], description="the same service in each district")
    successor: RelatedService | None = None


class ToldProgress(Progress):
    summary: str = Field(description="how the case stands, in the words of the progress page")
    url: str = Field(description="the page on which the person answers, or looks again")
