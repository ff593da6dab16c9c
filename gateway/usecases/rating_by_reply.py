"""Rates a case by a reply to its invitation: a digit, sent back as a text message or in WeChat.

Only `identity` gets the phone number or the WeChat id, and says whose it is. `notify` finds the last invitation of this
person, which names the case. Its progress code, which is in every invitation, then allows the rating. So nobody has to
sign in.
"""

from __future__ import annotations

import unicodedata
from datetime import UTC, datetime
from typing import Any, Final, NamedTuple

from chassis.util import request_context
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases, identity, notify, rating
from onehall.contracts.actors import Actor
from onehall.contracts.errors import CaseAlreadyRated, NotFound

RATED, RATED_BEFORE, NOT_INVITED = "rated", "rated-before", "not-invited"

_PLATFORM: Final = Actor("onehall", "onehall", scopes=("contacts",))
"""The actor for calls that the platform makes in its own name, because nobody is signed in when a reply arrives."""


class Reply(NamedTuple):
    """A person's reply to a message. `channel` is `sms` or `wechat`, and `provider` is the company that has passed the
    reply on to us. `address` is the sender's phone number or WeChat id."""

    channel: str
    provider: str
    address: str
    text: str
    at: datetime


def score_in(text: str) -> int | None:
    """Return the score in a reply: a digit from 1 to 5, as people type it, such as `5`, `５` or `5分。`. Return `None`
    if the reply says anything else."""
    digit = unicodedata.normalize("NFKC", text[:20]).strip(" \t\r\n.,!。、！分")
    return int(digit) if digit in ("1", "2", "3", "4", "5") else None


async def rate(rpc: Rpc, reply: Reply) -> str | None:
    """Rate the case to which the person was invited last, if their reply is a digit. Each case can be rated once.
    Return the outcome, or `None` if the reply is not a digit."""
    score = score_in(reply.text)
    if score is None:
        return None
    subject = await rpc.by(_PLATFORM).call(identity.find_sender, reply.channel, reply.address)
    if subject is None:
        return NOT_INVITED
    at = reply.at.astimezone(UTC).isoformat()
    number = await rpc.by(_PLATFORM).call(notify.find_invitation, subject, reply.provider, at)
    if number is None:
        return NOT_INVITED
    statuses = await rpc.by(_PLATFORM).call(cases.list_standing, [number])
    code = statuses.get(number, {}).get("progress_code")
    if code is None:
        # the case was reopened, or its applicant no longer allows access without signing in
        return NOT_INVITED
    # rate limit by person, because all replies come from the provider's IP address
    request_context.client_ip.set(f"reply {subject}"[:100])
    return await _rate(rpc, number, code, score)


async def _rate(rpc: Rpc, number: str, code: str, score: int) -> str:
    content: dict[str, Any] = {"score": score}
    try:
        shown = await rpc.call(cases.get_encounters_by_code, number, code)
        await rpc.call(rating.rate_encounter, shown, None, content, {})
    except CaseAlreadyRated:
        return RATED_BEFORE
    except NotFound:
        return NOT_INVITED
    return RATED
