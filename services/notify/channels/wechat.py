"""Sends messages to followers of a WeChat official account (a verified service account), as WeChat's template messages.

WeChat has to approve a template with named fields. The setting says which field gets the subject and which one the case
number. WeChat reports later whether a message has arrived, to the URL that `gateway.api.callbacks.wechat_chat` serves.
"""

from __future__ import annotations

from pydantic import Field

from services.notify.channels.base import (
    Deferred,
    Message,
    NotSent,
    Refused,
    TextRefused,
    Unanswered,
    Unavailable,
    Unexplained,
)
from services.notify.channels.response_values import find_id, read_integer
from services.notify.channels.wechat_account import OF_THE_ACCOUNT, NoAnswer, WechatAccount, WechatAccountSettings
from services.notify.channels.wechat_fields import NO_VALUE, fit_value
from services.notify.domain import WECHAT

_IN_REVIEW = 40252
"""WeChat has picked the message for review, and delivers it by itself if it passes. So it counts as sent."""

_BUSY = (-1, 40251, 45009, 45011)
"""Error codes after which the same message may succeed later: the system is busy, or the quota is used up."""

_OF_THE_PERSON = (40003, 43004, 43019, 43101, 45015, 48002)
"""Error codes that concern only this person: the OpenID belongs to another account, or the person does not follow our
account, is on its block list, or has not agreed to get messages."""

_OF_THE_MESSAGE = (40249, 40250, 87014)
"""Error codes about the words of this message. All notifications share one template, so `TextRefused` would hold back
everybody's."""

_OF_THE_TEXT = (40036, 40037, 40039, 40048, 40066, 43107, 43116, 45168, 47001)
"""Error codes that concern the template: there is no such template, it is banned, or the link is wrong. 47003 is not
among them, because it can mean a wrong field of the template, and also one value that does not fit its field."""

_QUOTA_SECONDS = 3600


class WechatSettings(WechatAccountSettings):
    wechat_template: str = Field(
        default="",
        pattern=r"^$|^\S+ subject=\w+( number=\w+)?$",
        description="the approved template and its fields: `TEMPLATE_ID subject=thing1 number=character_string2`",
    )


class Wechat:
    name = WECHAT
    max_concurrent = 16
    sends_notifications = True

    def __init__(self, settings: WechatSettings, account: WechatAccount) -> None:
        self.per_minute: int | None = None
        self._settings = settings
        self._account = account

    async def send(self, message: Message) -> str | None:
        """Send a message to the person with this OpenID. Return WeChat's id of the message. The message opens the link
        in `message.text` when it is touched."""
        template, *fields = self.template_of(message).split()
        values = {"subject": message.text.subject, "number": (*message.values, NO_VALUE)[0]}
        names = dict(field.split("=", 1) for field in fields)
        body = {
            "touser": message.address,
            "template_id": template,
            "url": message.text.body,
            "client_msg_id": message.id,
            "data": {there: {"value": fit_value(there, values[here])} for here, there in names.items()},
        }
        try:
            response = await self._account.post("/cgi-bin/message/template/send", body)
        except NoAnswer as error:
            # WeChat drops a repeated `client_msg_id` for only ten minutes
            raise Unanswered(error.reason) from error
        code = read_integer(response, "errcode")
        if code not in (0, _IN_REVIEW):
            raise _failure(code)
        return find_id(response, "msgid")

    def template_of(self, message: Message) -> str:
        """Return the template for this message together with the names of its fields, because WeChat may refuse
        either."""
        return message.approved.get(self.name) or self._settings.wechat_template

    async def close(self) -> None:
        await self._account.close()


def _failure(code: int) -> NotSent:
    if code in (*_OF_THE_PERSON, *_OF_THE_MESSAGE):
        return Refused(str(code))
    if code in _BUSY:
        return Deferred(str(code), _QUOTA_SECONDS if code != -1 else None)
    if code in _OF_THE_TEXT:
        return TextRefused(str(code))
    if code in OF_THE_ACCOUNT:
        return Unavailable(str(code))
    return Unexplained(str(code))
