"""Describes OAuth scopes: what a client may do with somebody's account, for the pages on which people decide about
it."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any, Final

CASES: Final = "cases"
_OF_CASES: Final = ("cases-documents", "cases-messages")
"""What the scope `cases` opens beside the person's applications."""

_AT_WORK: Final = {
    "clerk": "clerk",
    "officer": "officer",
    "supervisor": "standard-texts",
    "editor": "standard-texts",
    "operator": "operator",
    "auditor": "auditor",
    "leader": "leader",
}
"""What the scope `cases` opens for each role of staff."""


def describe_scopes(app: dict[str, Any], *, is_ours: bool = False) -> dict[str, Any]:
    """Return the app with everything that it may do, as codes: `may` with the person's own account, and `at_work`
    because of the person's work.

    `app` has its `scopes`, and the `roles` with which it can work. `may_let_act` says whether it can give permissions
    to act for the person. For one of our own clients (`is_ours`), the scopes say enough.
    """
    scopes: Collection[str] = app["scopes"]
    own = [*_OF_CASES, "cases-permissions" if app["may_let_act"] else "cases-people"]
    may = [code for scope in scopes for code in (scope, *(own if scope == CASES and not is_ours else ()))]
    roles = app["roles"]
    at_work = ["role", *(_AT_WORK[role] for role in roles if CASES in scopes)] if roles else []
    return app | {"may": may, "at_work": list(dict.fromkeys(at_work))}
