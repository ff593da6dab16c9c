"""The drafts of forms. Each department has its own, because anybody can download a blank and attach it elsewhere.

A row stays after its draft is closed, so that revisions never repeat.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any, Final, Literal

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.responses import LanguageText

_KEY: Final = "department = :department AND file = :file"
_LIST: Final = text(
    "SELECT department, file, revision, status, unreadable, questions, doubts, authors, review,"
    " previous IS NOT NULL AS can_undo FROM form_drafts"
    " WHERE department = ANY(:departments) AND file = coalesce(:file, file) AND status = coalesce(:status, status)"
    " ORDER BY revision, department"
)
_SAVE: Final = text(
    """
    INSERT INTO form_drafts (department, file, revision, status, unreadable, questions, doubts, authors, review)
    VALUES (:department, :file, :revision, :status, :unreadable, :questions, :doubts, :authors, :review)
    ON CONFLICT (department, file) DO UPDATE SET revision = :revision, status = :status, unreadable = :unreadable,
        questions = :questions, doubts = :doubts, authors = :authors, review = :review
    """
)
_PROPOSAL: Final = text(f"SELECT proposal FROM form_drafts WHERE {_KEY}")  # noqa: S608
_PREVIOUS: Final = text(f"SELECT previous FROM form_drafts WHERE {_KEY}")  # noqa: S608
_SET: Final = text(f"UPDATE form_drafts SET proposal = :proposal, previous = :previous WHERE {_KEY}")  # noqa: S608

StoredProposal = dict[str, Any]


@dataclass(frozen=True, slots=True)
class FormReview:
    documents: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """What the review covers, by item."""
    refusals: Mapping[str, LanguageText] = field(default_factory=dict)
    """Why items have failed the last check."""
    reason: str = ""


@dataclass(frozen=True, slots=True)
class FormDraft:
    """The proposal is large, and is loaded apart. An `unchanged` draft has none."""

    department: str
    file: str
    revision: int = 0
    status: Literal["unchanged", "draft", "submitted"] = "unchanged"
    unreadable: str = ""
    questions: int = 0
    doubts: int = 0
    authors: Sequence[str] = ()
    review: FormReview = field(default_factory=FormReview)
    can_undo: bool = False
    districts: Sequence[str] = ()
    """Those whose editors have corrected their published form in it. It is stored with the review."""

    @property
    def key(self) -> dict[str, str]:
        return {"department": self.department, "file": self.file}


def list_drafts(
    session: Session, departments: list[str], file: str | None = None, status: str | None = None
) -> dict[str, FormDraft]:
    """Of several departments' drafts of one file, return that with the most revisions, so that none repeats."""
    rows = session.execute(_LIST, {"departments": departments, "file": file, "status": status})
    drafts = {}
    for row in rows:
        review = dict(row.review)
        districts = review.pop("districts", ())
        drafts[row.file] = replace(FormDraft(*row), review=FormReview(**review), districts=districts)
    return drafts


def save(session: Session, draft: FormDraft) -> None:
    """Save the next revision. A change of status counts too, because a review can be begun anew with other services."""
    values = {
        "revision": draft.revision + 1,
        "authors": list(draft.authors),
        "review": json.dumps(asdict(draft.review) | {"districts": draft.districts}),
    }
    session.execute(_SAVE, asdict(draft) | values)


def close(session: Session, draft: FormDraft, review: FormReview) -> None:
    save(session, FormDraft(draft.department, draft.file, draft.revision, review=review))
    set_proposal(session, draft, None, None)


def load_proposal(session: Session, draft: FormDraft) -> StoredProposal:
    proposal: StoredProposal = session.execute(_PROPOSAL, draft.key).scalar_one()
    return proposal


def load_previous(session: Session, draft: FormDraft) -> StoredProposal:
    proposal: StoredProposal = session.execute(_PREVIOUS, draft.key).scalar_one()
    return proposal


def set_proposal(
    session: Session, draft: FormDraft, proposal: StoredProposal | None, previous: StoredProposal | None
) -> None:
    session.execute(_SET, draft.key | {"proposal": _as_json(proposal), "previous": _as_json(previous)})


def _as_json(proposal: StoredProposal | None) -> str | None:
    return json.dumps(proposal, ensure_ascii=False) if proposal else None
