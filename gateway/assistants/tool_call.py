"""What every tool works with."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final
from urllib.parse import urlencode

from fastapi import Request

from gateway.i18n import Catalogue
from gateway.rpc.catalogue_cache import Items
from gateway.rpc.client import Rpc
from gateway.web.state import get_state

MAX_TEXT: Final = 1_000


class ToolError(Exception):
    """The call cannot be answered. Its text says what to do, in the call's language."""


@dataclass(frozen=True, slots=True)
class ToolCall:
    request: Request
    translate: Catalogue

    @property
    def rpc(self) -> Rpc:
        return get_state(self.request).rpc

    @property
    def items(self) -> Items:
        return get_state(self.request).items

    @property
    def hotline(self) -> str:
        return get_state(self.request).branding.get().phone

    def link(self, path: str, **query: str) -> str:
        """Return the URL of a page in the call's language. Chats are kept and forwarded, so give it no answers."""
        return (
            f"{get_state(self.request).settings.base_url}{path}?{urlencode(query | {'lang': self.translate.language})}"
        )

    def quote(self, text: dict[str, str] | str | None) -> str:
        """Return a department's text. A long one is cut, and says so: the rest may hold an exception."""
        whole = self.translate.pick(text)
        return whole if len(whole) <= MAX_TEXT else self.translate("assistant.cut", text=whole[:MAX_TEXT])
