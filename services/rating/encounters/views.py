"""Converts service encounters and their ratings to plain JSON, with times in UTC."""

from __future__ import annotations

from dataclasses import asdict
from datetime import datetime
from typing import Any

from chassis.domain.working_days import day_of
from chassis.util.timestamps import time_view
from services.rating.domain import SCORES
from services.rating.encounters.anonymous_store import AnonymousRating
from services.rating.encounters.coercion_flags import Mark
from services.rating.encounters.domain import Encounter
from services.rating.encounters.rating_content import RatingContent
from services.rating.encounters.score_reasons import reasons_for
from services.rating.encounters.store import Rating


def named_view(number: str, encounter: int, content: RatingContent, at: datetime) -> dict[str, Any]:
    return {"number": number, "encounter": encounter, "is_anonymous": False, "at": time_view(at)} | _content_view(
        content
    )


def named_view_by_code(rating: Rating, department: str) -> dict[str, Any]:
    """Return a rating for whoever has its code. That opens nothing of the case, so the number is left out."""
    month = day_of(rating.rated_at).strftime("%Y-%m")
    return {"is_anonymous": False, "department": department, "month": month} | _content_view(rating.said)


def anonymous_view(rating: AnonymousRating) -> dict[str, Any]:
    """Return an anonymous rating as plain JSON. It contains neither a time nor a case, so the department may see it as
    well as its author."""
    return {
        "is_anonymous": True,
        "department": rating.department,
        "item": rating.item,
        "hall": rating.hall,
        "place": rating.place,
        "month": rating.month.strftime("%Y-%m"),
    } | _content_view(rating.said)


def encounter_view(encounter: Encounter) -> dict[str, Any]:
    return {
        "sequence": encounter.sequence,
        "event": encounter.event,
        "at": time_view(encounter.at),
        "channel": encounter.channel,
        "hall": encounter.hall,
        "reasons": reasons_view(encounter.contact),
    }


def reasons_view(contact: str) -> dict[str, list[str]]:
    """Return the reasons that people can tick in the form for rating, by score."""
    return {str(score): list(reasons_for(contact, score)) for score in SCORES}


def mark_view(mark: Mark) -> dict[str, Any]:
    """Return a rating that may have been given under pressure, as the auditor sees it. For an anonymous rating, `day`
    shows only the month."""
    return asdict(mark) | {"day": mark.day.isoformat(), "is_anonymous": mark.number is None}


def _content_view(content: RatingContent) -> dict[str, Any]:
    return {
        "score": content.score,
        "about": content.about,
        "window": content.window,
        "reasons": list(content.reasons),
        "comment": content.comment,
    }
