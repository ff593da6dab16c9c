"""A long reply arrives from an SMSC in parts, and is passed on as one text."""

import asyncio
from types import SimpleNamespace

from services.notify.channels import smpp_replies
from services.notify.channels.sms_segments import joining_header, split

LONG = "1分，" + "态度太差😠" * 30


def parts_of(text):
    coding, parts = split(text)
    contents = [joining_header(7, len(parts), number) + part for number, part in enumerate(parts, 1)]
    return [SimpleNamespace(esm_class=0x40, data_coding=coding, short_message=each, tlvs=[]) for each in contents]


def receive(parts):
    replies = []

    async def run():
        joiner = smpp_replies.ReplyJoiner(lambda _, text: replies.append(text))
        for part in parts:
            joiner.add("8613800000001", part)
        waited = asyncio.Event()
        asyncio.get_running_loop().call_later(0.001, waited.set)
        await waited.wait()

    asyncio.run(run())
    return replies


def test_parts_are_joined_in_their_order():
    assert receive(reversed(parts_of(LONG))) == [LONG]


def test_the_score_survives_a_lost_part(monkeypatch):
    monkeypatch.setattr(smpp_replies, "WAIT_SECONDS", 0)
    first, *others = parts_of(LONG)
    assert receive(others) == []
    (text,) = receive([first])
    assert LONG.startswith(text)
