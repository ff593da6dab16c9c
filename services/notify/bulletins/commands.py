"""The use cases of bulletins: writing them, having them approved, publishing, correcting and withdrawing them."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime
from typing import Any, Final

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from onehall.contracts import typed
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import BulletinActionNotAllowed, InvalidInput, NotFound
from onehall.contracts.events import ItemChanged
from services.notify.bulletins import cross_posts, domain, file_store, review_notices, store
from services.notify.bulletins.domain import BulletinState
from services.notify.bulletins.validation import CHANGE
from services.notify.city import current_successors, list_inherited

PUBLISH: Final = "publish-bulletin"
"""The type of the scheduled event that publishes an approved bulletin at the chosen time."""

MAX_REASON: Final = 1_000


def save(session: Session, actor: Actor, bulletin: str, revision: int, content: dict[str, Any]) -> int:
    """Save a draft of a bulletin and return its new revision. For a new bulletin, `revision` is 0.

    A draft that has the same content already does not change, so a form that is sent twice is idempotent. The draft
    keeps its files, because they are uploaded separately from the form.
    """
    department = domain.require_editor(actor)
    if revision == 0 and store.add(session, bulletin, department):
        store.add_version(session, bulletin, 1, content | {"files": []}, [actor.subject])
        return 1
    state = lock(session, actor, bulletin)
    content = content | {"files": state.content.get("files", [])}
    if state.content == content and state.status == domain.DRAFT:
        return state.revision
    domain.require_allowed(state, domain.SAVE, revision, actor)
    store.save(session, state, content, dict.fromkeys((*state.authors, actor.subject)))
    return state.revision + 1


def act(
    session: Session, actor: Actor, bulletin: str, action: str, revision: int, reason: str | None, now: datetime
) -> None:
    """Do one of the actions on a bulletin that `domain` lists, for example approving it. Saving a draft has its own
    function, `save`."""
    domain.require_editor(actor)
    if action in (domain.RETURN, domain.WITHDRAW):
        # before the bulletin is locked, because its publication locks both in this order, too
        job_scheduler.cancel(session, PUBLISH, bulletin)
    state = lock(session, actor, bulletin)
    if action not in _ACTIONS:
        raise BulletinActionNotAllowed(action, state.status)
    domain.require_allowed(state, action, revision, actor)
    _ACTIONS[action](session, state, actor, reason, now)


def publish(session: Session, due: Due, now: datetime) -> None:
    """Publish the approved version of a bulletin. This is called at the time that was set for the publication."""
    state = store.lock(session, due.key)
    if state is not None and state.status == domain.APPROVED:
        store.publish(session, state, now)
        cross_posts.add(session, state)


def announce_changed_item(session: Session, envelope: Envelope) -> None:
    """Publish a bulletin that says what has changed in a service item. Nobody gets a message about it."""
    event = envelope.data
    if not isinstance(event, ItemChanged):
        raise TypeError(f"{envelope.type} is about no service item")
    content: dict[str, Any] = {
        "kind": CHANGE,
        "region": event.region,
        "texts": {},
        "items": [event.item],
        "topics": [],
        "links": [],
        "publish_at": None,
        "changes": event.changes.split(),
    }
    department = current_successors().current(event.department, event.region, event.item)
    store.add_public(session, envelope.id, department, content, envelope.time)


def lock(session: Session, actor: Actor, bulletin: str) -> BulletinState:
    """Lock a bulletin in the database and return it. Raise `NotFound` if it does not belong to the actor's
    department."""
    state = store.lock(session, bulletin)
    if state is None or state.department not in list_inherited(actor.department or ""):
        raise NotFound("bulletin", bulletin)
    return state


def _submit(session: Session, state: BulletinState, actor: Actor, _: str | None, now: datetime) -> None:
    has_picture = any(file["kind"] == "picture" for file in state.content.get("files", ()))
    if cross_posts.WECHAT in state.content.get("post_to", ()) and not has_picture:
        raise InvalidInput([{"pointer": "/post_to", "rule": "pictureNeeded", "value": None}])
    store.set_status(session, state, domain.SUBMITTED)
    review_notices.request_approval(session, state, actor.subject, now)


def _return(session: Session, state: BulletinState, actor: Actor, reason: str | None, now: datetime) -> None:
    """Make a bulletin a draft again. Only its sole author need not say why, because nobody else has to know."""
    cleaned_reason = None
    if reason or state.authors != (actor.subject,):
        cleaned_reason = _require_reason(reason, "/return_reason")
    store.set_status(session, state, domain.DRAFT, return_reason=cleaned_reason)
    review_notices.report_return(session, state, actor.subject, now)


def _discard(session: Session, state: BulletinState, _: Actor, __: str | None, ___: datetime) -> None:
    store.discard(session, state)
    file_store.abandon_unused(session, state.id)


def _approve(session: Session, state: BulletinState, actor: Actor, _: str | None, now: datetime) -> None:
    store.set_status(session, state, domain.APPROVED, actor.subject)
    publish_at = state.content["publish_at"]
    job_scheduler.at(
        session, max(now, datetime.fromisoformat(publish_at)) if publish_at else now, PUBLISH, state.id, {}
    )


def _correct(session: Session, state: BulletinState, actor: Actor, _: str | None, __: datetime) -> None:
    store.begin_correction(session, state, actor.subject)


def _withdraw(session: Session, state: BulletinState, actor: Actor, reason: str | None, now: datetime) -> None:
    store.withdraw(session, state, actor.subject, _require_reason(reason, "/reason"), now)


def _require_reason(reason: str | None, pointer: str) -> str:
    cleaned_reason = typed.text(reason or "")
    if not cleaned_reason:
        raise InvalidInput([{"pointer": pointer, "rule": "required", "value": None}])
    if len(cleaned_reason) > MAX_REASON:
        raise InvalidInput([{"pointer": pointer, "rule": "maxLength", "value": MAX_REASON}])
    return cleaned_reason


_ACTIONS: Mapping[str, Callable[[Session, BulletinState, Actor, str | None, datetime], None]] = {
    domain.SUBMIT: _submit,
    domain.RETURN: _return,
    domain.DISCARD: _discard,
    domain.APPROVE: _approve,
    domain.CORRECT: _correct,
    domain.WITHDRAW: _withdraw,
}
