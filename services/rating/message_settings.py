"""The settings for people's messages to departments: the deadlines for answers, and the front office."""

from __future__ import annotations

from pydantic import Field

from chassis.domain.front_office_settings import FrontOfficeSettings


class MessageSettings(FrontOfficeSettings):
    message_days: int = Field(default=7, ge=1, le=365, description="working days in which a message is answered")
    message_complaint_days: int = Field(
        default=15, ge=1, le=365, description="working days in which a complaint or a report is answered"
    )
    message_prolonged_days: int = Field(
        default=10, ge=1, le=365, description="working days by which the limit of a message may be prolonged, once"
    )
    message_silence_days: int = Field(
        default=10,
        ge=1,
        le=365,
        description="working days after which an answered message is closed if its writer does not reply",
    )
