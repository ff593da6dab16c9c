"""Decides which of the requested scopes a client gets (RFC 6749, section 3.3). It never gets a scope that it has not
registered."""

from __future__ import annotations

import re
from collections.abc import Iterable

from authlib.oauth2.rfc6749 import InvalidScopeError

from onehall.contracts.actors import RECORDS_SCOPE, REPORT_SCOPE
from services.identity.core.clients.domain import SCOPES, Client
from services.identity.oauth.claims import CLAIMS

_OPTIONAL_SCOPES = frozenset((*CLAIMS, "offline_access", RECORDS_SCOPE, REPORT_SCOPE))
"""Scopes that are ignored if a client requests them without having registered them. Many libraries request them for
every client. A client may also mean something of its own by `records`. A site that requests `cases:report` can
sign people in before the operator lets it report.

The standard allows this: clients must not rely on the claims that a scope gives (OpenID Connect Core, section 5.4), and
`offline_access` is ignored where it is not possible (section 11). The token response lists the scopes that the client
really has.
"""

_NO_SCOPE_CHARACTER = re.compile(r"[^\x21\x23-\x5B\x5D-\x7E]")
_MAX_SHOWN = 100


def grantable_scopes(client: Client, requested: str | None) -> str:
    """Return the requested scopes to which the person is asked to agree. Raise `InvalidScopeError` with the names of
    the wrong scopes."""
    words = split_scopes(requested)
    if not words:
        # the standard allows a default instead of this error (RFC 6749, section 3.3). But nobody should have to agree
        # to scopes that were not requested
        raise InvalidScopeError("Missing 'scope' in request.")
    # unknown scopes are ignored (OpenID Connect Core, section 3.1.2.1)
    known = [word for word in words if word in SCOPES]
    given = [word for word in known if word in client.scopes or word not in _OPTIONAL_SCOPES]
    if not given:
        raise scope_error(words)
    require_within(client.scopes, given)
    return " ".join(given)


def require_within(permitted: Iterable[str], requested: Iterable[str]) -> None:
    """Raise `InvalidScopeError` if one of the requested scopes is not permitted. The error names the wrong ones."""
    allowed = frozenset(permitted)
    wrong = [word for word in requested if word not in allowed]
    if wrong:
        raise scope_error(wrong)


def split_scopes(scope: str | None) -> list[str]:
    return list(dict.fromkeys((scope or "").split()))


def scope_error(scopes: Iterable[str]) -> InvalidScopeError:
    return InvalidScopeError(f"Unknown, or not for this request: {named(scopes)}")


def named(scopes: Iterable[str]) -> str:
    """Return the names of scopes for the text of an error. Characters that RFC 6749, section 5.2 does not allow there
    are replaced."""
    return " ".join(_NO_SCOPE_CHARACTER.sub("?", scope) for scope in scopes)[:_MAX_SHOWN]
