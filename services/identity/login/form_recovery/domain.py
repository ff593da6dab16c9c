"""The rules of form recovery, for forms that people sent after their session had ended: to whom they belong, how long
they are stored, and how many."""

from __future__ import annotations

from datetime import timedelta

from onehall.contracts.actors import Actor

PURPOSE = "unsent-forms"
LIFETIME = timedelta(hours=1)
MAX_FORMS = 10
"""How many forms are stored for one person. If there are more, the oldest are deleted. A form can only come from a page
on which the person was signed in."""
MAX_BYTES = 2_000_000


def is_typed_by(actor: Actor, subject: str, clerk: str | None) -> bool:
    """Return whether a saved form belongs to the caller.

    A form from a counter belongs to the clerk and the citizen together. The clerk cannot open it while serving another
    citizen. A kiosk never gets a form back, because the next person there could read it.
    """
    return (actor.subject, actor.act, actor.mandate) == (subject, clerk, None) and actor.channel != "kiosk"


def is_awaited_by(actor: Actor, clerk: str | None) -> bool:
    """Return whether the clerk who typed the form has signed in again, but the citizen has not shown their card yet."""
    return clerk is not None and actor.act is None and actor.subject == clerk
