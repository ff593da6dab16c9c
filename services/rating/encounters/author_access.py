"""Shows a rating and the department's answers to somebody who has the code of the rating."""

from __future__ import annotations

from typing import Any, Final

from onehall.contracts.errors import NotFound
from onehall.contracts.typed import LONGEST_COPY
from services.rating.encounters import (
    anonymity_hold,
    anonymous_store,
    answer_codes,
    burst_detection,
    pending_anonymous_ratings,
    store,
)
from services.rating.encounters.anonymous_store import AnonymousRating
from services.rating.encounters.views import anonymous_view, named_view_by_code
from services.rating.pictures.queries import stored
from services.rating.pictures.store import list_of_opinions
from services.rating.rectifications import commands, queries
from services.rating.transaction import Transaction

MAX_CODE: Final = LONGEST_COPY


def get_rating_by_code(tx: Transaction, code: str) -> dict[str, Any]:
    """Return a rating and the department's answers, for somebody who has the code of the rating. `actions` are the
    replies that they can give now.

    `held` says whether the rating waits for an auditor, or was refused (`burst_detection`). `pictures` say where the
    gateway finds the pictures, because the reader is not signed in.
    """
    if named := answer_codes.find_rating(tx, _hash_of(code)):
        case = store.get_rated_case(tx.session, named.id)
        if case is None:
            raise NotFound("rating")
        return named_view_by_code(named, case.department) | _describe_follow_up(tx, named.id)
    rating = _find(tx, code)
    # only ratings of a venue can belong to a burst
    held = burst_detection.state_of(tx.session, _hash_of(code)) if rating.place else None
    return anonymous_view(rating) | _describe_follow_up(tx, rating.id) | {"held": held}


def reply(tx: Transaction, code: str, action: str) -> dict[str, Any]:
    """Save whether the author of a rating is satisfied with what the department has done since."""
    rating = answer_codes.find_rating(tx, _hash_of(code)) or _find(tx, code)
    commands.answer_again(tx, rating.id, action)
    return get_rating_by_code(tx, code)


def _describe_follow_up(tx: Transaction, rating: str) -> dict[str, Any]:
    followed = queries.get_for_rater(tx, rating) or {"history": [], "actions": [], "answer_by": None}
    return {
        "status": followed.get("status"),
        "outcome": followed.get("outcome"),
        "answers": [entry["text"] for entry in followed["history"] if entry["text"] and entry["role"] != "citizen"],
        "actions": followed["actions"],
        "answer_by": followed["answer_by"],
        "pictures": [stored(tx, rating, each) for each in list_of_opinions(tx.session, [rating]).get(rating, ())],
    }


def _find(tx: Transaction, code: str) -> AnonymousRating:
    """Return the anonymous rating with this code, even if the department cannot read it yet. Raise `NotFound` for an
    unknown code."""
    code_hash = _hash_of(code)
    # search in the order in which the nightly work moves ratings, so that one that is just being moved is found, too
    known = pending_anonymous_ratings.find(tx, code_hash) or anonymity_hold.find(tx, code_hash)
    rating = known.rating if known else anonymous_store.find(tx, code_hash)
    if rating is None:
        raise NotFound("rating")
    return rating


def _hash_of(code: object) -> str:
    return anonymous_store.hash_of(str(code)[:MAX_CODE])
