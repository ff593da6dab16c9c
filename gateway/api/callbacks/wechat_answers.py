"""Answers free text in the WeChat chat with services, and shows the way to applications and departments.

Nothing is filed from the chat, because the writer has chosen no department and has not seen the privacy notice. Their
text may be personal, so it goes into no URL, log or reply.
"""

from __future__ import annotations

import asyncio
import re
from dataclasses import dataclass
from typing import Any, Final
from urllib.parse import quote, urlencode

from gateway.i18n import Catalogue
from gateway.usecases.service_search import ASK_US, COMPLAIN, find_referral_page, search_services
from gateway.web.search_params import shorten
from gateway.web.state import GatewayState
from onehall.contracts.errors import ServiceError

MAX_RESULTS: Final = 3
SEARCH_SECONDS: Final = 3.0
"""WeChat waits five seconds for a reply, and then tells the person that the account does not work."""

MAX_REPLY_BYTES: Final = 2_048
"""WeChat refuses a longer reply."""

_ASKS_FOR_HUMAN: Final = re.compile(r"\W*(我要|我想)?[转轉找]?(人工(客服|服[务務])?|客服)\W*")
"""The whole message with which people ask other chat bots for a human."""

_MAX_NAME, _MAX_HOW = 60, 150
_NO_MARKUP: Final = str.maketrans("<>", "＜＞")


@dataclass(frozen=True, slots=True)
class Answers:
    state: GatewayState
    translate: Catalogue

    def say(self, text: str) -> str:
        return self._add_links(text.translate(_NO_MARKUP).splitlines())

    async def search(self, text: str, if_unsure: str = "") -> str:
        words = shorten(text)
        if not words:
            return self.say(self.translate("wechat.welcome"))
        if _ASKS_FOR_HUMAN.fullmatch(words):
            return self.say(self.translate("wechat.no-human"))
        search = search_services(self.state.items, words, limit=MAX_RESULTS)
        try:
            # other requests may wait for the same cached search, so the timeout must not cancel it
            found = await asyncio.wait_for(asyncio.shield(search), SEARCH_SECONDS)
        except TimeoutError, ServiceError:
            return self.say(self.translate("wechat.later"))
        results = self._describe_results(found["elsewhere"], found["items"])
        if not results:
            return self.say(if_unsure or self.translate("wechat.nothing-found"))
        is_sure = not found["uncertain"] and not found["did_you_mean"]
        if if_unsure and not is_sure:
            return self._add_links([if_unsure, self.translate("wechat.found"), *results])
        heading = self.translate("wechat.found" if is_sure else "wechat.found-similar")
        return self._add_links([heading, *results])

    def _describe_results(self, referrals: list[dict[str, Any]], cards: list[dict[str, Any]]) -> list[str]:
        if referrals and find_referral_page(referrals[0]) == COMPLAIN:
            # further results only share a word with the complaint
            return [self._describe_referral(referrals[0])]
        results = [self._describe_referral(referral) for referral in referrals]
        results += [self._describe_service(card) for card in cards]
        return results[:MAX_RESULTS]

    def _add_links(self, lines: list[str]) -> str:
        """Return the lines, followed by the links with which every answer ends. Lines that do not fit are left out."""
        ending = [
            "",
            self._link(self.translate("wechat.my-applications"), self._url("/cases")),
            self._link(self.translate("wechat.write"), self._url("/messages/new")),
            self.translate("wechat.help"),
        ]
        kept: list[str] = []
        for line in lines:
            if len("\n".join([*kept, line, *ending]).encode()) <= MAX_REPLY_BYTES:
                kept.append(line)
        return "\n".join([*kept, *ending])

    def _describe_service(self, card: dict[str, Any]) -> str:
        return self._link(self.translate.pick(card["name"]), self._url(f"/items/{card['code']}"))

    def _describe_referral(self, referral: dict[str, Any]) -> str:
        details = (self.translate.pick(referral["office"]), self.translate.pick(referral["how"]), referral["phone"])
        lines = [self._name_referral(referral)]
        lines += [_as_text(detail, _MAX_HOW) for detail in details if detail]
        return "\n".join(lines)

    def _name_referral(self, referral: dict[str, Any]) -> str:
        name, page = self.translate.pick(referral["name"]), find_referral_page(referral)
        if page is None:
            return self._link(name, referral["site"])
        if page == ASK_US:
            # a link with the name of a service would promise its form
            return _as_text(name, _MAX_NAME)
        query = f"?{urlencode(page.query)}" if page.query else ""
        return self._link(name, self._url(page.path + query))

    def _url(self, path: str) -> str:
        return self.state.settings.base_url + path

    def _link(self, name: str, url: str) -> str:
        return f'<a href="{quote(url, safe="%/:?&=#@+,;")}">{_as_text(name, _MAX_NAME)}</a>'


def _as_text(text: str, max_length: int) -> str:
    """WeChat renders anchors in a reply, and shows HTML entities as they are."""
    if len(text) > max_length:
        text = text[: max_length - 1] + "…"
    return text.translate(_NO_MARKUP)
