"""The demo's clinics and care homes, with enough ratings for their public page.

The ratings of past months are written with one statement for each venue, so they have no rectifications. One new bad
rating takes the ordinary way, and begins one.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.util import readable_codes
from cli.demo import texts
from onehall.contracts.actors import Actor
from services.rating.encounters import anonymous_store, venues
from services.rating.encounters.rating_content import RatingContent
from services.rating.rating_side_effects import follow
from services.rating.transaction import Transaction
from services.rating.venue_labels import LANGUAGES

_REGION: Final = "511602"
_CIVIL_AFFAIRS: Final = "civil-affairs"
_MONTHS: Final = 4


class _Sample(NamedTuple):
    names: tuple[str, str, str]
    kind: str
    monthly_good: int
    monthly_bad: int
    complaint: str = "long-wait"


_SAMPLES: Final = (
    _Sample(("东篱养老院", "東籬養老院", "Dongli Care Home"), "care-home", 11, 5, "not-clean"),
    _Sample(("白鹭颐养院", "白鷺頤養院", "Bailu Care Home"), "care-home", 11, 0),
    _Sample(("和风日间照料中心", "和風日間照料中心", "Hefeng Day Centre"), "care-home", 2, 0),
    _Sample(("青禾社区卫生站", "青禾社區衞生站", "Qinghe Health Station"), "clinic", 30, 5),
    _Sample(("思源中医诊所", "思源中醫診所", "Siyuan Clinic"), "clinic", 15, 1),
)
_RATE = text(
    """
    INSERT INTO anonymous_ratings
        (id, code_hash, score, about, reasons, department, region, place, month, is_detached, is_for_batch)
    SELECT md5(CAST(gen_random_uuid() AS text)), md5(CAST(gen_random_uuid() AS text)),
        CASE WHEN n <= :bad THEN 2 ELSE 4 + n % 2 END, 'service',
        CASE WHEN n <= :bad THEN ARRAY[:complaint] WHEN n % 3 = 0 THEN ARRAY['friendly'] ELSE '{}' END,
        :department, :region, :place, CAST(:present AS date) - make_interval(months => back), true, true
    FROM generate_series(1, :months) AS back, generate_series(1, :good + :bad) AS n
    """
)
_EXISTS = text("SELECT EXISTS (SELECT FROM places WHERE name ->> 'en' = :name)")


def add(tx: Transaction, officers: Mapping[str, Actor]) -> None:
    """Add the venues, unless an earlier run has. `officers` are by their departments."""
    if tx.session.execute(_EXISTS, {"name": _SAMPLES[0].names[-1]}).scalar_one():
        return
    added = []
    for sample in _SAMPLES:
        department = "medical-insurance" if sample.kind == "clinic" else _CIVIL_AFFAIRS
        added.append(_add_venue(replace(tx, actor=officers[department]), sample))
    _complain(tx, added[0])


def _add_venue(tx: Transaction, sample: _Sample) -> str:
    names = dict(zip(LANGUAGES, sample.names, strict=True))
    venue = str(venues.add_place(tx, names, _REGION, None, sample.kind)["id"])
    venues.change_place(tx, venue, sample.kind, is_published=True)
    where = {"department": tx.actor.department, "region": _REGION, "place": venue}
    counts = {"good": sample.monthly_good, "bad": sample.monthly_bad, "complaint": sample.complaint}
    tx.session.execute(_RATE, {**where, **counts, "present": tx.today.replace(day=1), "months": _MONTHS})
    return venue


def _complain(tx: Transaction, venue: str) -> None:
    content = RatingContent(2, texts.COLD_ROOM, ("not-clean",), "service")
    rating = anonymous_store.AnonymousRating(
        anonymous_store.new_id(), content, _CIVIL_AFFAIRS, _REGION, tx.today.replace(day=1), place=venue
    )
    anonymous_store.add(tx, rating, anonymous_store.hash_of(readable_codes.new()))
    follow(tx.acting_as(Actor(subject="", client="", channel="web")), anonymous_store.opinion_of(rating, "web"))
