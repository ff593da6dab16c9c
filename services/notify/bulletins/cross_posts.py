"""Cross-posts bulletins on WeChat and Weibo, if the department has chosen this.

Each post is a row in the table of deliveries, so `services.notify.sender` sends it like a message. In such a row,
`recipient` is the id of the bulletin, and `text_version` is the version that is posted.
"""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.errors import BulletinActionNotAllowed, NotFound
from services.notify.bulletins.domain import BulletinState
from services.notify.bulletins.validation import SITES

KIND: Final = "bulletin"
WECHAT, WEIBO = SITES
CHANNELS: Final = {WECHAT: "articles", WEIBO: "weibo"}
"""For each site, the name of the channel on which the sender posts there."""

PUBLISHED: Final = "bulletin.published"
REMOVED: Final = "bulletin.removed"
"""`PUBLISHED` and `REMOVED` are the two tasks that the sender can have with a post: to publish it on the site, or to
delete it there."""

RETRY: Final = "retry"
REMOVE: Final = "remove"

_SITES = {f"{KIND}-{channel}": site for site, channel in CHANNELS.items()}

_ADD = text(
    """
    INSERT INTO deliveries (id, event_id, event, recipient, channel, department, text_version)
    VALUES (gen_random_uuid(), :event_id, :event, :bulletin, :channel, :department, :version) ON CONFLICT DO NOTHING
    """
)
_LIST = text(
    """
    SELECT CAST(id AS text) AS id, channel, event, status, last_error, reference, text_version AS version
    FROM deliveries WHERE recipient = :bulletin AND channel = ANY (:channels) ORDER BY created_at DESC, id
    """
)
# after this the sender must be woken, because only new rows wake it
_REQUEUE = text(
    """
    UPDATE deliveries SET event = :event, status = 'pending', attempts = 0, next_attempt_at = now(), last_error = NULL,
        reference = :reference, sent_at = NULL
    WHERE id = CAST(:id AS uuid) AND status <> 'pending'
    """
)
_WAKE = text("NOTIFY deliveries")


def add(session: Session, state: BulletinState) -> None:
    """Post the public version of a bulletin on the sites that its department has chosen. Call this when the version has
    just become public."""
    for site in state.content.get("post_to", ()):
        values = {
            "event_id": uuid.uuid5(uuid.UUID(state.id), str(state.version)),
            "event": PUBLISHED,
            "bulletin": state.id,
            "channel": f"{KIND}-{CHANNELS[site]}",
            "department": state.department,
            "version": state.version,
        }
        session.execute(_ADD, values)


def find(session: Session, bulletin: str) -> Sequence[Any]:
    return session.execute(_LIST, {"bulletin": bulletin, "channels": list(_SITES)}).all()


def act(session: Session, state: BulletinState, post: str, action: str) -> None:
    """Do what an officer asks for a post on another site: try again after a failure, or delete the post there."""
    row = next((each for each in find(session, state.id) if each.id == post), None)
    if row is None:
        raise NotFound("post", post)
    if action not in actions_of(row, is_outdated=_is_outdated(row, state)):
        raise BulletinActionNotAllowed(action, row.status)
    # `reference` says which article must be deleted. A post that has failed is made again, without a reference
    is_removal = action == REMOVE or row.event == REMOVED
    about = {"event": REMOVED, "reference": row.reference} if is_removal else {"event": PUBLISHED, "reference": None}
    session.execute(_REQUEUE, about | {"id": post})
    session.execute(_WAKE)


def actions_of(row: Any, *, is_outdated: bool) -> list[str]:
    """Return what officers can do now with a post on another site. They can delete it only when the version that it
    shows is not public here any more."""
    if row.status == "failed":
        # another version is public now, and may be posted instead
        return [] if row.last_error.endswith("expired") else [RETRY]
    is_there = row.status == "sent" and row.event == PUBLISHED
    return [REMOVE] if is_there and is_outdated and _SITES[row.channel] == WECHAT else []


def view(row: Any, state: BulletinState) -> dict[str, Any]:
    """Return the state of a post on another site, as the department's officers see it."""
    is_outdated = _is_outdated(row, state)
    _, _, url = (row.reference or "").partition(" ") if row.status == "sent" else ("", "", "")
    word, _, code = (row.last_error or "").partition(" ")
    reason = REASONS.get(code) or REASONS.get(word)
    return {
        "id": row.id,
        "site": _SITES[row.channel],
        "version": row.version,
        "status": _status(row),
        "reason": "waits" if row.status == "pending" and word == "interrupted" else reason,
        "code": code,
        "url": url or None,
        "is_outdated": is_outdated,
        "actions": actions_of(row, is_outdated=is_outdated),
    }


def _is_outdated(row: Any, state: BulletinState) -> bool:
    """Whether a post shows a version of the bulletin that is not the public one here any more."""
    return state.is_withdrawn or row.version != state.public


def _status(row: Any) -> str:
    if row.event == REMOVED:
        return {"sent": "removed", "failed": "not-removed"}.get(row.status, "removing")
    return {"sent": "posted", "failed": "failed"}.get(row.status, "posting")


REASONS = {
    "NotConfigured": "off",
    "NoPicture": "picture",
    "unclear": "unclear",
    "interrupted": "unclear",
    "unanswered": "unclear",
    "expired": "expired",
    "refused": "refused",
    "deferred": "waits",
    "away": "waits",
    "fault": "fault",
}
"""Why a bulletin is not posted on another site, or not yet: maps the error of a delivery to the reason that officers
see. An error may have a word and a code; the code is looked up first."""
