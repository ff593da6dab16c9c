"""The public client library: the classes that a department's system needs to receive events, call the API and give
evidence. They come from its subpackages `contracts` and `departments`, and can all be imported from here.

A module is imported lazily, when one of its names is used. The platform's own processes import `onehall.contracts`, and
need none of the departments' modules.
"""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from onehall.contracts.envelope import Envelope, UnreadableEvent
    from onehall.contracts.events import *  # noqa: F403
    from onehall.departments import (
        AccessRefused,
        Api,
        ApiUnreachable,
        BrokerUnreachable,
        BusError,
        ClientCredentials,
        Conflict,
        Dedupe,
        InvalidAddress,
        MemoryDedupe,
        NotFound,
        NotPermitted,
        PersonToken,
        Problem,
        ProviderUnreachable,
        QueueNotFound,
        SqliteDedupe,
        Subscriber,
        TryLater,
    )
    from onehall.departments.answers import Answers
    from onehall.departments.errors import AnswerNotSendable

_HOMES = (
    "onehall.contracts.events",
    "onehall.contracts.envelope",
    "onehall.departments",
    "onehall.departments.errors",
    "onehall.departments.answers",
)
"""The modules in which a name is searched, in this order. The last module needs the most other packages."""

__all__ = [
    "AccessRefused",
    "AnswerNotSendable",
    "Answers",
    "Api",
    "ApiUnreachable",
    "BrokerUnreachable",
    "BusError",
    "ClientCredentials",
    "Conflict",
    "Dedupe",
    "Envelope",
    "InvalidAddress",
    "MemoryDedupe",
    "NotFound",
    "NotPermitted",
    "PersonToken",
    "Problem",
    "ProviderUnreachable",
    "QueueNotFound",
    "SqliteDedupe",
    "Subscriber",
    "TryLater",
    "UnreadableEvent",
]


def __getattr__(name: str) -> Any:
    if not name.startswith("_"):
        for home in map(import_module, _HOMES):
            if hasattr(home, name):
                return getattr(home, name)
    raise AttributeError(f"module 'onehall' has no attribute {name!r}")
