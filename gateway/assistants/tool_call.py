"""What every tool works with."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final
from urllib.parse import urlencode

from fastapi import Request

from gateway.branding.current import branding_of
from gateway.i18n import Catalogue
from gateway.rpc.catalogue_cache import Items
from gateway.rpc.client import Rpc, rpc_of

MAX_TEXT: Final = 1_000


class ToolError(Exception):
    """The call cannot be answered. Its text says what to do, in the call's language."""


@dataclass(frozen=True, slots=True)
class ToolCall:
    request: Request
    translate: Catalogue

    @property
    def rpc(self) -> Rpc:
        return rpc_of(self.request)

    @property
    def items(self) -> Items:
        items: Items = self.request.app.state.items
        return items

    @property
    def hotline(self) -> str:
        return branding_of(self.request).phone

    def link(self, path: str, **query: str) -> str:
        """Return the URL of a page in the call's language. Chats are kept and forwarded, so give it no answers."""
        return (
            f"{self.request.app.state.settings.base_url}{path}?{urlencode(query | {'lang': self.translate.language})}"
        )

    def quote(self, text: dict[str, str] | str | None) -> str:
        """Return a department's text. A long one is cut, and says so: the rest may hold an exception."""
        whole = self.translate.pick(text)
        return whole if len(whole) <= MAX_TEXT else self.translate("assistant.cut", text=whole[:MAX_TEXT])
