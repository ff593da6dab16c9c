"""Registers OAuth clients dynamically."""

from __future__ import annotations

import json
from datetime import timedelta

from services.identity import commands

CALLBACK = "https://rp.example/callback"
MINIMAL = {"redirect_uris": [CALLBACK]}


def token_for(driver, uses=1, **until):
    with driver.database.transaction() as transaction:
        ends_at = driver.now + timedelta(**until or {"days": 1})
        return commands.add_registration_token(transaction, uses, ends_at)


def send(driver, endpoint, document, token, method="POST", path="register"):
    headers = {"content-type": "application/json"} | ({"authorization": f"Bearer {token}"} if token else {})
    body = document if isinstance(document, str) else json.dumps(document)
    return driver.call(endpoint, body, method, path=path, **headers)


def register(driver, document=MINIMAL, **more):
    return send(driver, "register", document | more, token_for(driver))


def registered(driver, **more):
    reply = register(driver, **more)
    assert reply.status == 201, reply.text
    return reply.json
