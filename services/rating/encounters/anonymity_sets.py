"""Anonymity sets (k-anonymity): finds out whether enough people could have given an anonymous rating, so that nobody
can tell who has.

These are the people who were served in the week before the rating or at any time since, and have not rated that service
under their names. People who were served today do not count: departments get no rating on its first day, so they would
know that these people have not given it.

An anonymous rating records only the department that served the rater, so the rater is anonymous only among the people
whom that department served. If that department is closed and has served too few people to hide the rater, the rating
goes to the successor, and its score counts for no department.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import text

from onehall.contracts.encounters import CLOSING
from services.rating.encounters.anonymous_store import AnonymousRating
from services.rating.encounters.domain import CHANGEABLE
from services.rating.encounters.pending_anonymous_ratings import PendingRating
from services.rating.encounters.rating_content import CONTACTS, contacts_behind, generalizations_of
from services.rating.encounters.score_reasons import COUNTER, HANDLING, ONLINE
from services.rating.transaction import Transaction

_SERVED_WITHIN: Final = timedelta(days=7)
"""The time within which most people rate after they were served. So everybody who was served in the week before a
rating could have given it."""

_BY: Final = "by "

# For each group of people, find the time since when `:smallest` of them were served. If this time is later than the
# beginning of the week before a rating, enough people of the group could have given the rating. The kinds of contact
# are those of `Encounter.contact`.
_SERVED = text(
    f"""
    SELECT contacts, department, region, item, hall, served_at FROM (
        SELECT contacts, department, region, item, hall, max(at) AS served_at, row_number() OVER (
            PARTITION BY contacts, department, region, item, hall ORDER BY max(at) DESC, applicant
        ) AS place
        FROM (
            SELECT coalesce(responsible, department) AS department, region, item, hall, applicant, event, channel, at,
                is_rated
            FROM encounters
        ) AS served
        JOIN unnest(CAST(:departments AS text[]), CAST(:regions AS text[]), CAST(:since AS timestamptz[]))
            AS due (department, region, since) USING (department, region)
        JOIN unnest(CAST(:contacts AS text[])) AS contacts ON strpos(contacts, CASE
            WHEN event = '{CLOSING}' THEN '{HANDLING}' WHEN channel = 'hall' THEN '{COUNTER}' ELSE '{ONLINE}'
        END) > 0 OR contacts = '{_BY}' || channel
        WHERE at > since AND at > :first AND at <= :last AND NOT is_rated
        GROUP BY contacts, department, region, GROUPING SETS ((item, hall, applicant), (item, applicant), (applicant))
        HAVING GROUPING(hall) = 1 OR hall IS NOT NULL
    ) AS people WHERE place = :smallest
    """  # noqa: S608 - the names are our own
)


@dataclass(frozen=True, slots=True)
class AnonymitySets:
    """The groups of people that are large enough to hide who of them has rated. For each group, `served_at` has the
    time since when enough people of it were served.

    `served_at` is None if ratings need not be hidden.
    """

    served_at: Mapping[tuple[Any, ...], datetime] | None

    def hide(self, pending: PendingRating, disclosed: AnonymousRating, contacts: Collection[str] = CONTACTS) -> bool:
        """Return whether enough people could have given a rating, so that nobody can tell who has.

        Only people are counted who were served where `disclosed` says, and in one of the ways in `contacts`, for
        example at a counter.
        """
        if self.served_at is None:
            return True
        served_at = self.served_at.get(
            (_joined(contacts), disclosed.department, disclosed.region, disclosed.item, disclosed.hall)
        )
        return served_at is not None and served_at > _since(pending)

    def hide_channel(self, pending: PendingRating, disclosed: AnonymousRating) -> bool:
        """Return whether enough people who could have given a rating have used its channel. Otherwise, the channel must
        not be shown."""
        return self.hide(pending, disclosed, [_BY + pending.channel])


def find_anonymity_sets(tx: Transaction, ratings: Collection[PendingRating]) -> AnonymitySets:
    smallest = tx.settings.figures_smallest_count
    if smallest == 1 or not ratings:
        return AnonymitySets(None)
    since: dict[tuple[str, str], datetime] = {}
    for each in ratings:
        where = each.rating.department, each.rating.region
        since[where] = min(_since(each), since.get(where, _since(each)))
    contacts = {contacts_behind(content) for each in ratings for content in generalizations_of(each.rating.said)}
    contacts |= {CONTACTS, (HANDLING,), *((_BY + each.channel,) for each in ratings)}
    values = {
        "departments": [department for department, _ in since],
        "regions": [region for _, region in since],
        "since": list(since.values()),
        "first": min(since.values()),
        "last": tx.now - CHANGEABLE,
        "contacts": [_joined(each) for each in contacts],
        "smallest": smallest,
    }
    return AnonymitySets({tuple(row[:-1]): row.served_at for row in tx.session.execute(_SERVED, values)})


def _since(pending: PendingRating) -> datetime:
    return pending.until - CHANGEABLE - _SERVED_WITHIN


def _joined(contacts: Collection[str]) -> str:
    return " ".join(contacts)
