"""Reads single ratings and their pictures, for people who may see them."""

from __future__ import annotations

from typing import Any, Final

from sqlalchemy import Row

from chassis.domain.case_trace import require_operator
from chassis.domain.inbox_progress import load_progress
from chassis.domain.responses.case_trace import InboxProgress
from onehall.contracts.authorization import Target
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from services.rating import access_log, domain, rated_parts, store
from services.rating.encounters import store as encounters
from services.rating.encounters.anonymous_queries import may_read_rating
from services.rating.encounters.views import named_view
from services.rating.feedback_tickets import store as ticket_store
from services.rating.feedback_tickets.domain import MESSAGE, RECTIFICATION, parties_of
from services.rating.messages import store as message_store
from services.rating.messages.domain import require_not_withheld
from services.rating.pictures.queries import stored
from services.rating.pictures.store import list_of_opinions
from services.rating.pictures.views import pictures_view
from services.rating.rectifications.store import find_of_case
from services.rating.texts import tables
from services.rating.townships import find_township
from services.rating.transaction import Transaction
from services.rating.views import rating_view

MAX_NUMBERS: Final = 100


def get_rating(tx: Transaction, number: str) -> dict[str, Any]:
    rating = store.load_rating(tx.session, number) if domain.is_name(number) else None
    if rating is None or not _may_see(tx, rating):
        raise NotFound("rating", number)
    _log_access(tx, rating)
    comment = tx.texts.read(tables.CASE_RATINGS, rating, "comment")
    shown = rating_view(rating.number, rating.score, comment, rating.rated_at)
    more = {
        "pictures": list_of_opinions(tx.session, [number]).get(number),
        "rectification": find_of_case(tx.session, number),
    }
    return shown | {name: value for name, value in more.items() if value}


def _may_see(tx: Transaction, case: Row[Any]) -> bool:
    target = Target(case.applicant, case.item, joint_item=rated_parts.load_joint_item(tx, case.number))
    return domain.may_see(tx.actor, case.department, case.region, target, find_township(case.region, case.township))


def _log_access(tx: Transaction, case: Row[Any]) -> None:
    township = find_township(case.region, case.township)
    access_log.log_rating_access(tx, case.number, case.applicant, case.department, case.region, case.item, township)


def list_own_ratings(tx: Transaction, numbers: list[str]) -> dict[str, dict[str, Any]]:
    """Return the ratings that the caller has given to these cases, by the number of the case. At most `MAX_NUMBERS`
    cases can be asked for.

    The fields of each case show the rating of the closed case. `encounters` has the ratings of other times when the
    caller was served, if there are any.
    """
    if not tx.actor.subject or not tx.actor.speaks_for_applicant:
        raise NotPermitted("list_own_ratings")
    if len(numbers) > MAX_NUMBERS:
        raise InvalidInput([Fault(pointer="/numbers", rule="maxItems", value=MAX_NUMBERS)])
    named = [number for number in numbers if domain.is_name(number)]
    ratings = encounters.list_own(tx, named)
    pictures = list_of_opinions(tx.session, [rating.id for rating in ratings])
    found: dict[str, dict[str, Any]] = {}
    for rating in ratings:
        number, content, of_case = rating.number, rating.said, found.setdefault(rating.number, {})
        with_pictures = pictures_view(rating.id, pictures.get(rating.id, ()))
        if rating.encounter is None:
            of_case |= rating_view(number, content.score, content.comment, rating.rated_at) | with_pictures
        else:
            view = named_view(number, rating.encounter, content, rating.rated_at) | with_pictures
            of_case.setdefault("encounters", []).append(view)
    return found


def get_picture(tx: Transaction, matter: str, picture: str) -> dict[str, Any]:
    """Return where the gateway has stored a picture. `matter` (a released RPC parameter) is the id of what it belongs
    to: a message, a rectification or a rating."""
    if not domain.is_name(matter) or not _may_view(tx, matter):
        raise NotFound("picture", str(picture)[:64])
    return stored(tx, matter, picture)


def _may_view(tx: Transaction, owner_id: str) -> bool:
    """Return whether the actor may see the pictures of a message, rectification or rating. If so, this is written to
    the access log, as if they had read the text."""
    known = ticket_store.load(tx.session, owner_id)
    if known is not None:
        joint_item = rated_parts.load_joint_item(tx, known.number) if known.kind == RECTIFICATION else None
        if not parties_of(tx.actor, known, joint_item):
            return False
        if known.kind == MESSAGE:
            require_not_withheld(tx.actor, known, message_store.load(tx, known.id))
        access_log.log_ticket_access(tx, known)
        return True
    case = encounters.get_rated_case(tx.session, owner_id)
    if case is None:
        return may_read_rating(tx.session, tx.actor, owner_id)
    if not _may_see(tx, case):
        return False
    _log_access(tx, case)
    return True


def get_case_progress(tx: Transaction, number: str) -> InboxProgress:
    """Tell an operator how far the events of a case are handled. This says nothing about its ratings."""
    require_operator(tx.actor)
    return load_progress(tx.session, number)
