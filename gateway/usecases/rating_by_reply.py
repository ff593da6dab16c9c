"""Rates a case by a reply to its invitation: a score, sent back as a text message or in WeChat.

Only `identity` gets the phone number or the WeChat id, and says whose it is. `notify` finds the last invitation of this
person, which names the case. Its progress code, which is in every invitation, then allows the rating. So nobody has to
sign in.
"""

from __future__ import annotations

import hashlib
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any, Final, NamedTuple

from chassis.domain.responses.encounters import CaseEncounters
from chassis.util import request_context
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases, identity, notify, rating
from gateway.usecases.reply_scores import ScoredReply, has_words, is_opt_out, make_storable, read_score
from onehall.contracts.actors import Actor
from onehall.contracts.errors import CaseAlreadyRated, InvalidInput, NotFound, TooManyAttempts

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

    @property
    def timestamp(self) -> str:
        return self.at.astimezone(UTC).isoformat()


async def rate(rpc: Rpc, reply: Reply) -> str | None:
    """Rate the case to which the person was invited last. Each case can be rated once. Return the outcome, or `None` if
    the reply has no score."""
    scored = read_score(reply.text)
    if scored is None:
        return None
    subject = await rpc.by(_PLATFORM).call(identity.find_sender, reply.channel, reply.address)
    if subject is None:
        return NOT_INVITED
    return await _rate_last_case(rpc, subject, reply, scored)


async def rate_or_answer(rpc: Rpc, reply: Reply) -> None:
    """Rate by a text message, or else tell an invited person that their reply was not counted. Words without a certain
    score go to the department of the case."""
    if not reply.text.strip() or is_opt_out(reply.text):
        return
    subject = await rpc.by(_PLATFORM).call(identity.find_sender, reply.channel, reply.address)
    if subject is None:
        return
    scored = read_score(reply.text)
    if scored is not None and await _rate_last_case(rpc, subject, reply, scored) == RATED:
        return
    if scored is None and has_words(reply.text):
        await _pass_to_department(rpc, subject, reply)
    # a further digit may correct the first one, or be meant for an earlier case. Only the person knows
    is_digit = scored is not None and scored.comment is None and any(each.isnumeric() for each in reply.text)
    await rpc.by(_PLATFORM).call(notify.answer_reply, subject, reply.provider, reply.timestamp, is_digit)


async def _rate_last_case(rpc: Rpc, subject: str, reply: Reply, scored: ScoredReply) -> str:
    content: dict[str, Any] = {"score": scored.score}
    if scored.comment:
        content["comment"] = scored.comment
    try:
        shown = await _load_invited_case(rpc, subject, reply)
        await rpc.call(rating.rate_encounter, shown, None, content, {})
    except CaseAlreadyRated:
        return RATED_BEFORE
    except NotFound:
        return NOT_INVITED
    return RATED


async def _pass_to_department(rpc: Rpc, subject: str, reply: Reply) -> None:
    words = make_storable(reply.text)
    key = hashlib.sha256(f"{reply.timestamp} {words}".encode()).hexdigest()
    # the provider would post a refused reply again and again
    with suppress(NotFound, InvalidInput, TooManyAttempts):
        shown = await _load_invited_case(rpc, subject, reply)
        await rpc.by(_PLATFORM).call(rating.write_reply, shown, subject, words, key)


async def _load_invited_case(rpc: Rpc, subject: str, reply: Reply) -> CaseEncounters:
    """Return the case of the person's last invitation, with its encounters. Raise `NotFound` if there is none."""
    number = await rpc.by(_PLATFORM).call(notify.find_invitation, subject, reply.provider, reply.timestamp)
    if number is None:
        raise NotFound("invitation")
    # rate limit by person, because all replies come from the provider's IP address
    request_context.client_ip.set(f"reply {subject}"[:100])
    statuses = await rpc.by(_PLATFORM).call(cases.list_standing, [number])
    standing = statuses.get(number)
    if standing is None:
        raise NotFound("invitation")
    if standing.get("is_external"):
        return await rpc.by(_PLATFORM).call(cases.get_invited_encounters, number, subject)
    code = standing.get("progress_code")
    if code is None:
        # the case was reopened, or its applicant no longer allows access without signing in
        raise NotFound("invitation")
    return await rpc.call(cases.get_encounters_by_code, number, code)
