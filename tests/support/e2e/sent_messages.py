"""Reads the emails and text messages that the platform has sent."""

from __future__ import annotations

import json

from tests.support.checks.sent_mails import mails


def sent_texts(state, number):
    messages = [json.loads(path.read_text()) for path in state.sms.glob("[!.]*.json")]
    return [message["text"] for message in messages if message["to"] == number]


def sent_subjects(state, address):
    return [mail.subject for mail in mails(state) if mail.to == address]
