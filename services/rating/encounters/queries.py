"""Lists the encounters of a case, the times when its applicant was served, with their ratings. Also lists ratings for
departments and auditors."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from chassis.util.pagination import decode, page, require_limit
from onehall.contracts.authorization import Target
from onehall.contracts.errors import NotPermitted
from services.rating import access_log
from services.rating.domain import may_see
from services.rating.encounters import (
    anonymous_queries,
    anonymous_store,
    burst_detection,
    coercion_flags,
    pending_anonymous_ratings,
    store,
)
from services.rating.encounters.domain import encounters_in, is_changeable, rating_id
from services.rating.encounters.views import anonymous_view, encounter_view, mark_view, named_view
from services.rating.pictures.store import list_of_opinions
from services.rating.pictures.views import pictures_view
from services.rating.rectifications import store as rectifications
from services.rating.rectifications.queries import answer_day
from services.rating.townships import find_township, read_township
from services.rating.transaction import Transaction

_CURSOR_KEY: Final = re.compile("([0-9]{4}-[0-9]{2}-[0-9]{2}) ([0-9a-f]{32})")


def list_encounters(tx: Transaction, shown: Mapping[str, Any]) -> dict[str, Any]:
    """List the times when the applicant of a case was served, with their ratings. `shown` is the case in the form in
    which `cases` gives it to the gateway.

    Only the applicant, and people with the code of the case, see that an encounter was rated anonymously. For everybody
    else it looks as if it was not rated.
    """
    actor, number, applicant = tx.actor, shown["number"], shown["applicant"]
    is_own = not shown["is_by_code"] and actor.subject == applicant and actor.speaks_for_applicant
    township = find_township(shown["region"], read_township(shown))
    may_see_ratings = is_own or (
        not shown["is_by_code"]
        and may_see(actor, shown["department"], shown["region"], Target(applicant, shown["item"]), township)
    )
    named = {rating.encounter: rating for rating in store.list_ratings(tx, [number])}
    if named and may_see_ratings:
        access_log.log_rating_access(
            tx, number, applicant, shown["department"], shown["region"], shown["item"], township
        )
    encounters, may_know = encounters_in(shown), is_own or shown["is_by_code"]
    rated = store.list_rated(tx.session, number) if may_know else set()
    anonymous = (
        pending_anonymous_ratings.list_rated(tx, [each.rating for each in encounters], actor.subject)
        if may_know
        else {}
    )
    # whoever may not see the ratings may not see their pictures either
    ids = [rating_id(number, encounter) for encounter in named] if may_see_ratings else []
    pictures, followed = list_of_opinions(tx.session, ids), rectifications.list_of_opinions(tx.session, ids)
    items = []
    for encounter in encounters:
        rating = named.get(None if encounter.is_closing else encounter.sequence)
        seen = rating if may_see_ratings else None
        may_change = anonymous.get(encounter.rating, False) or (
            is_own and rating is not None and is_changeable(rating.rated_at, tx.now)
        )
        view = None
        if seen:
            view = named_view(number, encounter.sequence, seen.said, seen.rated_at)
            view |= pictures_view(encounter.rating, pictures.get(encounter.rating, ()))
            view |= _followed_view(tx, followed.get(encounter.rating), is_own=is_own)
        is_rated = seen is not None or encounter.sequence in rated or encounter.rating in anonymous
        items.append(encounter_view(encounter) | {"is_rated": is_rated, "may_change": may_change, "rating": view})
    return {"items": items, "next": None}


def _followed_view(tx: Transaction, rectification: Any, *, is_own: bool) -> dict[str, Any]:
    """Return what a rating shows about the department's work that followed it: the id of this work, and the last day
    for an answer. Only the author of the rating sees this day."""
    day = answer_day(tx, rectification) if rectification and is_own else None
    return {
        "rectification": rectification.id if rectification else None,
        "answer_by": day.isoformat() if day else None,
    }


def list_anonymous_ratings(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """Return one page of the anonymous ratings of the officer's department. They show the item, the hall or venue, and
    the month."""
    if not anonymous_queries.may_read(tx.actor):
        raise NotPermitted("list_anonymous_ratings")
    size, after = require_limit(limit), _decode_cursor(cursor)
    found = anonymous_queries.list_page(tx, after, size + 1)
    names = anonymous_store.list_venue_names(tx, {rating.place for rating in found if rating.place})
    pictures = list_of_opinions(tx.session, [rating.id for rating in found])
    return page(
        found,
        size,
        key=lambda rating: f"{rating.month} {rating.id}",
        view=lambda rating: (
            anonymous_view(rating)
            | pictures_view(rating.id, pictures.get(rating.id, ()))
            | {"place_name": names.get(rating.place or "")}
        ),
    )


def list_rating_marks(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """List for auditors the ratings that may have been given under pressure. The first page also has the `bursts` about
    which they have to decide."""
    burst_detection.require_auditor(tx, "list_rating_marks")
    size, after = require_limit(limit), _decode_cursor(cursor)
    found = coercion_flags.list_marks(tx.session, after, size + 1)
    listed = page(found, size, key=lambda mark: f"{mark.day} {mark.id}", view=mark_view)
    return listed if cursor else listed | {"bursts": burst_detection.list_bursts(tx)}


def _decode_cursor(cursor: str | None) -> tuple[date, str]:
    """Read the cursor of a list, and return the day and the id after which the page begins. Without a cursor, return
    the last possible day, so that the page begins with the newest entries."""
    key = decode(cursor, _is_cursor_key)
    if key is None:
        return date.max, ""
    day, _, last = key.partition(" ")
    return date.fromisoformat(day), last


def _is_cursor_key(key: str) -> bool:
    found = _CURSOR_KEY.fullmatch(key)
    try:
        return found is not None and bool(date.fromisoformat(found[1]))
    except ValueError:
        return False
