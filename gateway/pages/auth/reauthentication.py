"""Reauthentication: decides what the sign-in page offers to somebody who must prove again who they are in order to
change their account. It leaves out the sign-in methods that cannot succeed for this account."""

from __future__ import annotations

from typing import Any
from urllib.parse import parse_qs

from gateway.web.page import Page

CONNECT = "/account/security/upstream"
ADD_PHONE = "/account/security/address/sms"
_OWN_CHANGES = ("/account/", "/operator/")


def reauthentication_target(page: Page, request: str) -> str:
    """Return the page of ours for which this authorization request demands a new sign-in, or an empty string."""
    parameters = parse_qs(request.partition("?")[2])
    if "login" not in parameters.get("prompt", ()):
        return ""
    begun = page.state.ciphers.sign_in.open(parameters.get("state", [""])[0]) or {}
    return str(begun.get("next", ""))


def is_own_change(target: str) -> bool:
    """Return whether the person who is signed in must sign in again for this page. To connect an upstream, they may
    sign in to any account."""
    return target.startswith(_OWN_CHANGES) and not target.startswith(CONNECT)


def usable_upstreams(offered: list[dict[str, Any]], owner: dict[str, Any] | None, target: str) -> list[dict[str, Any]]:
    if owner is not None:
        return [each for each in offered if each["name"] in owner["upstreams"]]
    path, _, query = target.partition("?")
    # the upstream that is about to be connected would only lead back to the same question
    connecting = parse_qs(query).get("login", []) if path == CONNECT else []
    return [each for each in offered if each["name"] not in connecting]
