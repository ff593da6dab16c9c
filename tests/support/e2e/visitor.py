"""Uses the pages without a browser."""

from __future__ import annotations

import html
import re

import httpx2


class Visitor:
    """Follows links and sends forms, as a browser without scripts does."""

    def __init__(self, client: httpx2.Client) -> None:
        self._client = client

    def open(self, path: str) -> str:
        return self._show(self._client.get(path))

    def follow(self, text: str) -> str:
        (href,) = re.findall(rf'<a [^>]*href="([^"]+)"[^>]*>{text}</a>', self.page.text)
        return self._show(self._client.get(self.page.url.join(html.unescape(href))))

    def send(self, path: str, **typed: str) -> str:
        """Send the last form of this page that posts to `path`, with its hidden fields."""
        forms = re.findall(rf'<form [^>]*action="({path}(?:\?[^"]*)?)"(.*?)</form>', self.page.text, re.DOTALL)
        action, form = forms[-1]
        hidden = {
            name: html.unescape(value) for name, value in re.findall(r'"hidden" name="(\w+)" value="(.*?)"', form)
        }
        return self._show(self._client.post(html.unescape(action), data=hidden | typed))

    def _show(self, page: httpx2.Response) -> str:
        """Keep the page that is shown now, and return its path."""
        assert page.status_code == 200, page.text
        self.page = page
        return page.url.path
