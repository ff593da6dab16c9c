"""The rules for bulletins: which actions are allowed at which status, and who may do them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Final

from onehall.contracts.actors import Actor
from onehall.contracts.errors import BulletinActionNotAllowed, BulletinChanged, BulletinIsOwn, NotPermitted
from services.notify.bulletins.validation import CHANGE

DRAFT: Final = "draft"
SUBMITTED: Final = "submitted"
APPROVED: Final = "approved"
PUBLISHED: Final = "published"
WITHDRAWN: Final = "withdrawn"

SUBMIT: Final = "submit"
APPROVE: Final = "approve"
RETURN: Final = "return"
DISCARD: Final = "discard"
CORRECT: Final = "correct"
WITHDRAW: Final = "withdraw"
SAVE: Final = "save"

ALLOWED: Final = {
    DRAFT: (SAVE, SUBMIT, DISCARD),
    SUBMITTED: (APPROVE, RETURN),
    APPROVED: (RETURN,),
    PUBLISHED: (CORRECT,),
    WITHDRAWN: (),
}
"""The actions that are allowed for a bulletin, by the status of its latest version. In addition, a public bulletin can
always be withdrawn, whatever the status of its next version is."""


@dataclass(frozen=True, slots=True)
class BulletinState:
    """The state of a bulletin, with its latest version. `public` is the number of the version that everybody can read,
    or None.

    `authors` are the people who have written the latest version. `revision` counts every change (optimistic locking),
    so that nobody approves a text that has changed since they read it.
    """

    id: str
    department: str
    revision: int
    public: int | None
    is_withdrawn: bool
    version: int
    version_status: str
    authors: tuple[str, ...]
    content: dict[str, Any]

    @property
    def status(self) -> str:
        return WITHDRAWN if self.is_withdrawn else self.version_status

    @property
    def actions(self) -> tuple[str, ...]:
        """The actions that are allowed now. A bulletin about a changed service item has no author, so it can only be
        withdrawn."""
        own = () if self.content["kind"] == CHANGE else ALLOWED[self.status]
        return (*own, WITHDRAW) if self.public is not None and not self.is_withdrawn else own


def require_editor(actor: Actor) -> str:
    """Return the department whose bulletins the actor may edit. Only its officers and supervisors may do so, and only
    when they act for themselves. Raise `NotPermitted` for everybody else."""
    is_api_client = actor.subject == actor.client
    if not actor.has_role("officer") or actor.department is None or actor.act is not None or is_api_client:
        raise NotPermitted("edit_bulletins")
    return actor.department


def require_allowed(state: BulletinState, action: str, revision: int, actor: Actor) -> None:
    if action not in state.actions:
        raise BulletinActionNotAllowed(action, state.status)
    if revision != state.revision:
        raise BulletinChanged(state.id, state.revision)
    if action == APPROVE and actor.subject in state.authors:
        raise BulletinIsOwn(state.id)
