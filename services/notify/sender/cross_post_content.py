"""Finds what is posted about a bulletin on another site: its text in one language, its pictures, and a link to it."""

from __future__ import annotations

import asyncio
from typing import Any

from chassis.db.database import Database
from services.notify.bulletins import cross_posts, public_search
from services.notify.bulletins.item_change_rendering import more_at_the_source
from services.notify.channels.base import Article, Message
from services.notify.channels.wechat_articles import IN_PROGRESS
from services.notify.city import region_name
from services.notify.locales import LOCALES
from services.notify.rendering import Text, in_language
from services.notify.sender.content_lookup import NotWanted, RetryPolicy
from services.notify.sender.delivery_attempt_types import Claim


class Bulletins:
    retry_policy = RetryPolicy((30, 120, 600, 3600, 7200, 14400), ends=True)
    is_urgent = False

    def __init__(self, database: Database, base_url: str) -> None:
        self._database = database
        self._base_url = base_url

    async def find(self, claim: Claim) -> Message:
        """Return the post about a bulletin that has to be sent.

        Raise `NotWanted` if its version is not the public one any more. A post that the other site may have already is
        returned anyway.
        """
        row = await asyncio.to_thread(self._read, claim)
        is_public = row is not None and row.withdrawn_at is None and row.version == claim.text_version
        is_needed = is_public or claim.event == cross_posts.REMOVED
        if not is_needed and not claim.is_unclear and not (claim.reference or "").startswith(IN_PROGRESS):
            raise NotWanted
        texts = row.content["texts"] if row else {}
        language = next((each for each in LOCALES if each in texts), LOCALES[0])
        translation = texts.get(language, {"title": "", "text": ""})
        title = translation["title"]
        if row and (region := row.content["region"]):
            title = f"[{in_language(region_name(region), language) or region}] {title}"
        here = f"/bulletins/{claim.recipient}"
        # each version has a link of its own, by which its post can be found again
        link = f"{self._base_url}{here}?posted={claim.text_version}"
        files = row.content.get("files", ()) if row else ()
        pictures = tuple(f"{here}/files/{file['id']}" for file in files if file["kind"] == "picture")
        return Message(
            claim.id,
            claim.recipient,
            language,
            Text(title, translation["text"]),
            claim.created_at,
            claim.event,
            (more_at_the_source(language),),
            article=Article(link, pictures, claim.reference, claim.is_unclear, is_needed),
        )

    def _read(self, claim: Claim) -> Any:
        with self._database.transaction() as session:
            return public_search.get_row(session, claim.recipient, None)

    async def sent(self, claim: Claim) -> None:
        """Do nothing, because a post needs no further step after it was sent."""
