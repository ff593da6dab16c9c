"""Names whoever has changed an account."""

from __future__ import annotations

from typing import Final

from gateway.i18n import Catalogue

_SERVER_LOGIN: Final = "os:"


def name_author(translate: Catalogue, author: str) -> str:
    """An operator at the command line has no account, only a login on the server."""
    if author.startswith(_SERVER_LOGIN):
        return translate("auditor.server-login", login=author.removeprefix(_SERVER_LOGIN))
    return author
