"""The kind of client that has sent a decision.

Releases have added members to the request of an approval, and the API clients of every release keep working. So a
member that is left out shows that the client does not know it, and must not be refused over it. Only this module draws
that conclusion.
"""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.actors import Actor
from onehall.contracts.approval_warnings import ALL_WARNINGS
from services.cases.rules.online_forms import is_on_pages
from services.cases.rules.workflow.action_context import Details


@dataclass(frozen=True, slots=True)
class Client:
    is_page: bool
    is_department_system: bool
    """It may send the number and the last day that the item leaves to the platform."""
    knows_granted: bool
    """It has sent `granted`, even an empty one, so it can be asked for the required values and the photo."""
    asks_for_warnings: bool
    """It has sent `confirmed`, even an empty one, so a warning that is not in this list stops the decision."""
    asks_for_all_warnings: bool
    """It can also confirm the warnings that release 0.9 or a later one has added."""
    replaces_page: bool
    """It has sent `all-warnings` for an officer. Without our page, that officer sees neither the form beside the
    account nor the empty place of the photo, so both become warnings."""
    has_seen_draft: bool
    """It has sent `result`, so somebody has read the draft with its notes, and could edit it."""


def identify_client(actor: Actor, sent: Details, *, is_automatic: bool) -> Client:
    has_sent_all_warnings = ALL_WARNINGS in (sent.confirmed or ())
    return Client(
        is_page=is_on_pages(actor),
        is_department_system=actor.program is not None,
        knows_granted=sent.granted is not None,
        asks_for_warnings=sent.confirmed is not None,
        asks_for_all_warnings=is_on_pages(actor) or has_sent_all_warnings,
        replaces_page=has_sent_all_warnings and not is_automatic,
        has_seen_draft=sent.result is not None,
    )
