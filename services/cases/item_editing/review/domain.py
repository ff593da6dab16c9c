"""The last review of a draft, which is stored with it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from chassis.domain.responses.item_editing import Problem
from services.cases.item_editing.domain import Draft


@dataclass(frozen=True, slots=True)
class Review:
    """`basis` is the digest of the published source with which the reviewer compares the draft."""

    revision: int
    basis: str = ""
    submitted_by: str = ""
    approved_by: str = ""
    publish_on: str = ""
    ended: str = ""
    reason: str = ""
    problems: Sequence[Problem] = ()
    awaited: Sequence[str] = ()
    """The parts of a bundle whose departments have yet to agree."""
    is_proposal: bool = False
    """Whether a bundle's draft has nothing but what the drafts of its parts need."""

    @classmethod
    def of(cls, draft: Draft) -> Review:
        """Once the draft is edited again, only the reason for its return is still of use."""
        stored = cls(**draft.review) if draft.review else cls(draft.revision)
        return stored if stored.revision == draft.revision else cls(draft.revision, reason=stored.reason)
