"""Renders the mail of a digest: the subject and the link of each message that it lists."""

from __future__ import annotations

from services.notify.channels.base import Message
from services.notify.rendering import render, render_digest
from services.notify.sender.content_lookup import Notifications, Piece
from services.notify.sender.delivery_attempt_types import Claim


class Digests(Notifications):
    """Finds the text and the address for digests: mails that list several messages."""

    def _compose(self, claim: Claim, address: str, locale: str, name: str, pieces: list[Piece]) -> Message:
        entries = [self._entry(piece, locale) for piece in pieces]
        text = render_digest(entries, locale, self._base_url, name)
        return Message(claim.id, address, locale, text, claim.created_at, claim.event)

    def _entry(self, piece: Piece, locale: str) -> tuple[str, str]:
        """Return the link and the subject of one message that the digest lists."""
        custom_text = piece.own.texts[locale] if piece.own else None
        text = render(piece.topic, locale, piece.names, self._base_url, custom_text)
        return piece.topic.link(self._base_url), text.subject
