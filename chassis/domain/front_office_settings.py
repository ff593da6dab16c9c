"""The setting that names the front office: the department that gets the messages that fit no other department."""

from __future__ import annotations

from pydantic import Field

from chassis.config.settings import Settings


class FrontOfficeSettings(Settings):
    message_department: str = Field(
        default="",
        max_length=64,
        description=(
            "the department that gets a message if no service resembles its text, and passes it on. It also sees what "
            "people [search for in vain](docs/staff/what-to-improve.md). Without this setting, it is the "
            "department with the most online services, or else the first of the directory"
        ),
    )
