"""Reads the members of a provider's JSON response by their documented types.

`int(False)` is the code of success, and `str(None)` looks like an id. So nothing is converted. A response without a
usable value does not say whether the message was sent.
"""

from __future__ import annotations

from services.notify.channels.base import Unanswered

UNREADABLE = "unreadable"


def read_integer(response: object, name: str, default: int | None = None) -> int:
    """`default` is for a provider that leaves the member out after a success."""
    if isinstance(response, dict):
        value = response.get(name, default)
        if type(value) is int:
            return value
    raise Unanswered(UNREADABLE)


def read_text(response: object, name: str) -> str:
    if isinstance(response, dict):
        value = response.get(name)
        if isinstance(value, str) and value:
            return value
    raise Unanswered(UNREADABLE)


def find_id(response: object, name: str) -> str | None:
    """Return the provider's id of a message, if it has sent one."""
    if isinstance(response, dict) and type(response.get(name)) in (str, int):
        return str(response[name]) or None
    return None
