"""The notification channels, with the properties of each.

SQL statements, texts and receipts use this list. For a new channel, `tests/unit/notify/test_channels.py` says what is
still missing.

Two kinds of channel are not in the list, because they have no address of a person: the group chats of staff, and the
sites where bulletins are posted.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum
from typing import Final, NotRequired, TypedDict

PUSH_TTL_SECONDS = 3 * 24 * 3600
"""How long a push service keeps a notice for a device that is switched off. After that time, the notice is lost, and
the person still finds the message in the inbox and in mails."""


class Form(Enum):
    """How much of a message's text a channel can show."""

    WHOLE = "subject and body"
    MAIL = "subject and body, between a greeting and the link"
    PAPER = "subject and body, without links that somebody would have to press"
    SHORT = "what has happened and the link, without the matter, because others read it on the phone"
    CHAT = "the subject, and the link behind it"
    NOTICE = "the subject, and a touch opens the link"


@dataclass(frozen=True, slots=True)
class Channel:
    """A channel on which people get messages. `name` is used in the database, in the API and in the keys of texts.
    `address` is the field of `Contact` with the person's address on this channel. The inbox needs none.

    - `is_default`: it is used for people who have chosen nothing, and they can switch it off as a whole.
    - `is_extra`: it is used in addition to the chosen channels. Most people have no address there, which is no failure.
      Its only provider has the same name.
    - `is_fallback`: it is used for notifications that another channel could not deliver, in the order of `CHANNELS`.
    - `is_by_hand`: people send its messages. So they take longer, and disturb nobody at night. If the person has not
      chosen this channel, it is used only for urgent notifications.
    - `rings`: a phone rings for each message, which wakes people at night. It does not for most mails.
    - `has_own_texts`: operators may write texts for this channel alone.
    - `has_number`: its approved texts have a field for the number of the case.
    - `max_characters`: how long a subject may be, if a provider cuts or refuses longer ones.
    - `receipts`: the providers that report to the gateway whether a message has arrived, each with the setting that has
      the secret of its reports.
    """

    name: str
    form: Form
    address: str = ""
    is_default: bool = False
    is_extra: bool = False
    is_fallback: bool = False
    is_by_hand: bool = False
    rings: bool = False
    has_own_texts: bool = False
    has_number: bool = False
    max_characters: int | None = None
    receipts: Mapping[str, str] = field(default_factory=dict)


INBOX: Final = "inbox"
MAIL: Final = "mail"
SMS: Final = "sms"
LETTER: Final = "letter"
PUSH: Final = "push"
WECHAT: Final = "wechat"

CHANNELS: Final = {
    channel.name: channel
    for channel in (
        Channel(INBOX, Form.WHOLE, is_default=True, has_own_texts=True),
        Channel(MAIL, Form.MAIL, "email", is_default=True, is_fallback=True, has_own_texts=True),
        Channel(
            SMS,
            Form.SHORT,
            "phone",
            is_fallback=True,
            rings=True,
            has_own_texts=True,
            receipts={"tencent": "sms_callback_secret", "aliyun": "sms_callback_secret"},
        ),
        Channel(LETTER, Form.PAPER, "letter", is_fallback=True, is_by_hand=True),
        Channel(PUSH, Form.NOTICE, "push", is_extra=True, rings=True),
        Channel(
            WECHAT,
            Form.NOTICE,
            "wechat",
            is_extra=True,
            rings=True,
            has_number=True,
            max_characters=20,  # the most characters that WeChat allows in a field of the kind `thing`
            receipts={"wechat": "wechat_token"},
        ),
    )
}

DEFAULT_CHANNELS: Final = tuple(name for name, channel in CHANNELS.items() if channel.is_default)
SILENT_CHANNELS: Final = tuple(name for name, channel in CHANNELS.items() if not channel.rings)
EXTRA_CHANNELS: Final = tuple(name for name, channel in CHANNELS.items() if channel.is_extra)
FALLBACKS: Final = tuple(name for name, channel in CHANNELS.items() if channel.is_fallback)
BY_HAND: Final = tuple(name for name, channel in CHANNELS.items() if channel.is_by_hand)

NOTIFICATION_CHANNELS: Final = (*DEFAULT_CHANNELS, *EXTRA_CHANNELS)
"""The channels on which people get notifications about cases: the default ones and the extra ones. People get no
notifications about a topic that they have switched off on all of these channels."""


class TicketFacts(TypedDict):
    """What a notification says of a booking or a call, as in `TicketChanged`."""

    id: str
    hall: str
    starts_at: str
    queue_number: str
    counter: str
    is_for_agent: NotRequired[bool]


PLACE_PREFIX: Final = "place:"
"""A notification about a place that visitors rate has this and the place's id as its `item`, so that its texts name the
place where they otherwise name the service."""
