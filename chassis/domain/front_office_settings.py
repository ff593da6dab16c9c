"""The setting that names the front office: the department that gets the messages that fit no other department."""

from __future__ import annotations

from pydantic import Field

from chassis.config.settings import Settings


class FrontOfficeSettings(Settings):
    message_department: str = Field(
        default="",
        max_length=64,
        description=(
            "the department that receives and forwards citizens' messages that match no service. It also sees "
            "[searches without results](docs/staff/what-to-improve.md). The default is the department with the most "
            "online services, or else the first in the directory"
        ),
    )
