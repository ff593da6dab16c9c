"""Letters as a channel for messages. Officers print and post them, so this provider sends none itself: each letter
waits until somebody prints it."""

from __future__ import annotations

from pydantic import Field

from chassis.config.settings import ProcessSettings
from services.notify.channels.base import ByHand, Message
from services.notify.domain import LETTER

_A_DAY = 86_400.0


class LetterSettings(ProcessSettings):
    letters: bool = Field(
        default=False,
        description=(
            "`true`: the departments' officers print letters each working day "
            "([letters](docs/operate/connect/notifications.md#letters))"
        ),
    )


class Letter:
    name = LETTER
    max_concurrent = 16
    sends_notifications = True

    def __init__(self) -> None:
        self.per_minute: int | None = None

    async def send(self, message: Message) -> str | None:
        """Raise `ByHand`, because officers print letters. The sender checks after a day whether the letter is still
        needed, because the case may have changed."""
        raise ByHand("", _A_DAY)

    async def close(self) -> None:
        """Do nothing, because there is no connection to close."""
