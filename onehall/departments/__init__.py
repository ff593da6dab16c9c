"""The client library (SDK) for a department's own systems. With it, a client receives the events of the department's
cases, calls the platform's API and answers requests for evidence.

Its commands are `onehall-subscribe`, `onehall-dead`, `onehall-trigger`, `onehall-answer` and `onehall-register`. The
library needs only `onehall.contracts` and pika, the commands also need click, and `departments.answers` also needs
joserfc.
"""

from typing import TYPE_CHECKING, Any

from onehall.departments.api import Api
from onehall.departments.credentials import ClientCredentials, PersonToken
from onehall.departments.dedupe import Dedupe, MemoryDedupe, SqliteDedupe
from onehall.departments.errors import (
    AccessRefused,
    ApiUnreachable,
    BrokerUnreachable,
    BusError,
    Conflict,
    InvalidAddress,
    NotFound,
    NotPermitted,
    Problem,
    ProviderUnreachable,
    QueueNotFound,
    TryLater,
)

if TYPE_CHECKING:
    from onehall.departments.subscriber import Subscriber

__all__ = [
    "AccessRefused",
    "Api",
    "ApiUnreachable",
    "BrokerUnreachable",
    "BusError",
    "ClientCredentials",
    "Conflict",
    "Dedupe",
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
]


def __getattr__(name: str) -> Any:
    """Import `Subscriber` lazily. It loads the broker's client, which a register or an API client does not need."""
    if name != "Subscriber":
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from onehall.departments.subscriber import Subscriber

    return Subscriber


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})
