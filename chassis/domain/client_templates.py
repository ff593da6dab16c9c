"""The templates from which an operator adds an OAuth client on a page. The gateway offers their scopes, and `identity`
accepts no others."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.actors import ARCHIVE_SCOPE, RECORDS_SCOPE, REPORT_SCOPE, WORK_SCOPE

_PERSONAL = ("profile", "email", "cases", RECORDS_SCOPE, "offline_access")


@dataclass(frozen=True, slots=True)
class ClientTemplate:
    """`scopes` can be chosen, and `usual_scopes` are chosen at first. A client that signs people in also gets
    `openid`."""

    scopes: tuple[str, ...]
    usual_scopes: tuple[str, ...]


TEMPLATES = {
    "website": ClientTemplate((*_PERSONAL, REPORT_SCOPE), ("profile",)),
    "app": ClientTemplate(_PERSONAL, ("profile", "offline_access")),
    "kiosk": ClientTemplate(_PERSONAL, ("profile", "cases")),
    "system": ClientTemplate(("events", "cases", WORK_SCOPE, ARCHIVE_SCOPE), ("events",)),
}
