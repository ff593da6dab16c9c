"""The errors of this library. They say why a department's client cannot read its events, call the API or send an
answer, and why an event has to wait."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


class BusError(Exception):
    """The base class of this library's errors. The message is one line that says what to do, and never contains a
    secret."""


class TryLater(Exception):
    """A handler raises this error when it cannot handle an event now, because something that it needs does not work,
    such as its database. It may also raise another error `from` this one.

    The event and all later ones wait, and the event is retried. This does not count as one of its attempts.
    """


class InvalidAddress(BusError):
    """A URL is malformed, or the server at this URL says that its own URL is another one."""


class BrokerUnreachable(BusError, TryLater):
    """The message broker does not respond, or broke off the connection."""


class ProviderUnreachable(BusError, TryLater):
    """The platform gives no access token at the moment: it does not respond, or its response cannot be read."""


class AccessRefused(BusError):
    """The broker or the platform refused to let this client in. The account or client may be unknown, its secret wrong,
    or it may have no right to the queue or the broker's virtual host."""


class QueueNotFound(BusError):
    """The department has no subscription of this name."""


class FileNotUsable(BusError):
    """The file with the record of handled events cannot be opened."""


class AnswerNotSendable(BusError):
    """An answer to a request for evidence cannot be sent over the broker, because the key in the request cannot be
    used, or the answer is too long."""


class ApiUnreachable(BusError, TryLater):
    """The API does not respond at the moment: it cannot be reached, or it asks to try again later.

    If `may_be_done` is true, the request may have taken effect although there was no response.
    """

    def __init__(self, message: str, *, may_be_done: bool = True, retry_after: float = 0) -> None:
        super().__init__(message)
        self.may_be_done = may_be_done
        self.retry_after = retry_after


class Problem(BusError):
    """The API refused a request. The attributes say why, with the members of its response (problem details, RFC 9457).

    `type` names the reason for code, `title` and `detail` explain it for people. `errors` lists what is wrong in the
    data that was sent. `members` has the whole response, which may contain more, such as the `limit` that was reached.
    """

    def __init__(self, status: int, members: Mapping[str, Any]) -> None:
        super().__init__(status, members)
        self.status = status
        self.members = members
        self.type = str(members.get("type", "about:blank"))
        self.title = str(members.get("title", f"HTTP status {status}"))
        self.detail = str(members.get("detail", ""))
        self.errors: list[dict[str, str]] = members.get("errors") or []

    @property
    def warnings(self) -> list[str]:
        """The codes of the warnings that have stopped an action. Add to `confirmed` those that a person confirms."""
        return [error["warning"] for error in self.errors if "warning" in error]

    def __str__(self) -> str:
        details = (f"{each.get('pointer') or each.get('parameter') or '/'}: {each['detail']}" for each in self.errors)
        return " ".join(filter(None, (f"{self.title} ({self.type.rpartition(':')[2]}).", self.detail, *details)))


class NotPermitted(Problem):
    """The API did not accept the access token (401), or its owner may not make this request (403)."""


class NotFound(Problem):
    """What the request asks for does not exist, or this caller may not know that it exists (404)."""


class Conflict(Problem):
    """The request does not fit the present state of the data (409), or the data has changed since it was read (412)."""


PROBLEMS = {401: NotPermitted, 403: NotPermitted, 404: NotFound, 409: Conflict, 412: Conflict}
"""The class of error for each HTTP status code of a refused request. For all other codes it is `Problem` itself."""
