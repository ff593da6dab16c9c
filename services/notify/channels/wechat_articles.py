"""Publishes bulletins as articles of a WeChat official account.

This takes several steps: an article is written as a draft, then WeChat is asked to publish it, and then it is polled
for the result. Each step is an attempt of its own, and WeChat's response is saved before the next step. If a process
dies in between, we first check what WeChat has, so that a bulletin is published only once.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from html import escape
from typing import Any, Final

import httpx2

from chassis.util import clock
from services.notify.channels.base import (
    Article,
    Deferred,
    Interrupted,
    Message,
    NotSent,
    Refused,
    Unavailable,
    Underway,
)
from services.notify.channels.response_values import read_integer
from services.notify.channels.wechat_account import OF_THE_ACCOUNT, NoAnswer, WechatAccount

REMOVED: Final = "bulletin.removed"
"""The value of `Message.template` that asks to delete an article instead of publishing one."""

IN_PROGRESS: Final = ("publishing", "waiting")
"""The steps of publishing after which the article may already be public at WeChat. This stays so if the bulletin is
changed or withdrawn here in the meantime."""

MAX_TITLE: Final = 32
MAX_DIGEST: Final = 128
MAX_CONTENT: Final = 19_900
MAX_PICTURES: Final = 10
RECHECK_SECONDS: Final = 60.0
POLL_SECONDS: Final = 15.0
CERTAIN_SECONDS: Final = 600.0
"""How long we wait if it is unclear whether WeChat was asked to publish a draft. If the draft is still there after this
time, nobody has asked."""

_BUSY = (-1, 45011)
_QUOTA = 45009
_QUOTA_SECONDS = 3600

_NO_SUCH_DRAFT = 40007
_NO_SUCH_ARTICLE = 53600
_PUBLISHED, _RUNNING = 0, 1


class Articles:
    """Publishes bulletins as articles of a WeChat official account. `files` is the HTTP client that reads pictures from
    our API. `now` returns the Unix time."""

    name = "articles"
    max_concurrent = 2
    sends_notifications = False

    def __init__(
        self, account: WechatAccount, files: httpx2.AsyncClient, now: Callable[[], float] = clock.timestamp
    ) -> None:
        self.per_minute: int | None = None
        self._account = account
        self._files = files
        self._now = now

    async def send(self, message: Message) -> str:
        """Do the next step of publishing or deleting an article. When the article is public, return its id and its URL.
        Until then, raise `Underway` after each step."""
        article = message.article
        if article is None:
            raise Refused("NoArticle")
        step, *known = (article.reached or "new").split()
        if message.template == REMOVED:
            return await self._remove(step)
        if step == "publishing":
            return await self._require_published(known[0])
        if step == "waiting":
            since = self._now() if article.is_unclear else float(known[1])
            return await self._check_submitted(article, known[0], since)
        if step == "draft":
            return await (
                self._check_submitted(article, known[0], self._now()) if article.is_unclear else self._publish(known[0])
            )
        raise Underway(f"draft {await self._write(message, article)}")

    async def close(self) -> None:
        await self._account.close()
        await self._files.aclose()

    async def _write(self, message: Message, article: Article) -> str:
        """Write the draft of an article at WeChat, and return its id. Only people who manage the WeChat account can see
        a draft."""
        if article.is_unclear and (found := await self._find("/cgi-bin/draft/batchget", article.link)):
            return str(found["media_id"])
        if not article.is_needed:
            raise Refused("expired")
        # one after the other, since a picture takes much memory while it is made smaller
        pictures = [await self._read(url) for url in article.pictures[:MAX_PICTURES]]
        if not pictures:
            raise Refused("NoPicture")
        cover = await self._account.upload("/cgi-bin/material/add_material", "cover.jpg", pictures[0], type="image")
        shown = [await self._upload(picture) for picture in pictures]
        draft = {
            "title": _cut(message.text.subject, MAX_TITLE),
            "digest": _cut(" ".join(message.text.body.split()), MAX_DIGEST),
            "content": _content(message.text.body, shown, message.values[0]),
            "content_source_url": article.link,
            "thumb_media_id": _checked(cover)["media_id"],
        }
        return str((await self._do_once("/cgi-bin/draft/add", {"articles": [draft]}))["media_id"])

    async def _read(self, url: str) -> bytes:
        # imported here, because only articles with a picture need Pillow
        from services.notify.channels.wechat_picture_conversion import as_small_jpeg

        try:
            response = await self._files.get(url)
            return await asyncio.to_thread(as_small_jpeg, response.raise_for_status().content)
        except (httpx2.HTTPError, OSError) as error:
            raise Deferred("picture") from error

    async def _upload(self, picture: bytes) -> str:
        return str(_checked(await self._account.upload("/cgi-bin/media/uploadimg", "picture.jpg", picture))["url"])

    async def _publish(self, draft: str) -> str:
        task = await self._do_once("/cgi-bin/freepublish/submit", {"media_id": draft})
        raise Underway(f"publishing {task['publish_id']}", POLL_SECONDS)

    async def _do_once(self, path: str, body: dict[str, Any]) -> dict[str, Any]:
        """Send a request to WeChat that must be done only once. If there is no response, raise `Interrupted`: the next
        attempt then first checks whether the request was done."""
        try:
            return _checked(await self._account.post(path, body))
        except NoAnswer as error:
            raise Interrupted(error.reason) from error

    async def _require_published(self, task: str) -> str:
        found = _checked(await self._account.post("/cgi-bin/freepublish/get", {"publish_id": task}))
        status = read_integer(found, "publish_status")
        if status == _RUNNING:
            raise Underway(f"publishing {task}", POLL_SECONDS)
        if status != _PUBLISHED:
            raise Refused(f"review-{status}")
        return f"{found['article_id']} {found['article_detail']['item'][0]['article_url']}"

    async def _check_submitted(self, article: Article, draft: str, since: float) -> str:
        """Find out whether WeChat was asked to publish a draft. This is unclear if a process has died at this step."""
        if found := await self._find("/cgi-bin/freepublish/batchget", article.link):
            return f"{found['article_id']} {found['content']['news_item'][0]['url']}"
        if self._now() - since < CERTAIN_SECONDS:
            raise Underway(f"waiting {draft} {since:.0f}", RECHECK_SECONDS)
        response = await self._account.post("/cgi-bin/draft/get", {"media_id": draft})
        if response.get("errcode") == _NO_SUCH_DRAFT:
            # it was published and deleted there, or somebody has deleted the draft
            raise Refused("unclear")
        _checked(response)
        if not article.is_needed:
            raise Refused("expired")
        return await self._publish(draft)

    async def _find(self, path: str, link: str) -> dict[str, Any] | None:
        """Find the draft or article that belongs to a version of a bulletin. It is recognised by its link to this
        version, and only the 20 newest ones are searched."""
        response = _checked(await self._account.post(path, {"offset": 0, "count": 20, "no_content": 1}))
        for item in response.get("item", ()):
            if any(
                each.get("content_source_url") == link and each.get("is_deleted") is not True
                for each in item["content"]["news_item"]
            ):
                return dict(item)
        return None

    async def _remove(self, article: str) -> str:
        response = await self._account.post("/cgi-bin/freepublish/delete", {"article_id": article, "index": 0})
        if response.get("errcode") != _NO_SUCH_ARTICLE:
            _checked(response)
        return article


def _checked(response: dict[str, Any]) -> dict[str, Any]:
    code = read_integer(response, "errcode", 0)
    if code:
        raise _failure(code)
    return response


def _failure(code: int) -> NotSent:
    if code in OF_THE_ACCOUNT:
        return Unavailable(str(code))
    if code == _QUOTA:
        return Deferred(str(code), _QUOTA_SECONDS)
    return Deferred(str(code)) if code in _BUSY else Refused(str(code))


def _content(text: str, pictures: list[str], more: str) -> str:
    """Return the article as HTML. Everything that was typed is escaped. Text that does not fit is left out. The last
    line, `more`, refers to the whole bulletin."""
    end = "".join(f'<p><img src="{escape(url)}"></p>' for url in pictures) + f"<p>{escape(more)}</p>"
    written = ""
    for paragraph in text.split("\n\n"):
        part = f"<p>{escape(paragraph.strip()).replace(chr(10), '<br>')}</p>"
        if len(written) + len(part) + len(end) > MAX_CONTENT:
            break
        written += part
    return written + end


def _cut(text: str, max_length: int) -> str:
    return text if len(text) <= max_length else f"{text[: max_length - 1]}…"
