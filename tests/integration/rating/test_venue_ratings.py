"""Ratings of clinics and care homes: what their department sees, and that the public learns nothing about a few."""

import uuid
from collections import Counter
from datetime import UTC, date, datetime, timedelta
from itertools import count, pairwise

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from sqlalchemy import text

from chassis.runtime.service import ANONYMOUS
from cli.demo import sample_venues
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.rating.encounters import anonymous_store, venues
from services.rating.encounters.coercion_flags import Origin
from services.rating.encounters.rating_content import RatingContent
from services.rating.encounters.venue_corrections import correct_place, merge_places
from services.rating.encounters.venue_figures import list_place_figures
from services.rating.encounters.venue_import import import_places, propose_place
from services.rating.rating_side_effects import follow
from services.rating.rectifications import commands as steps
from services.rating.rectifications import events
from services.rating.rectifications import queries as rectifications
from services.rating.statistics.report import get_rating_report
from services.rating.statistics.snapshots import make_snapshot
from services.rating.statistics.validation import before
from services.rating.statistics.venue_batches import MonthCount, close_batches, cut_batches, list_published_places
from services.rating.statistics.venue_report import is_named
from services.rating.venue_labels import LANGUAGES
from tests.support.checks.query_cost import require_same_cost
from tests.support.rating.encounters import MORNING
from tests.support.rating.nightly_jobs import COUNTED, NIGHT, pass_night
from tests.support.rating.transactions import rating_transaction

JANUARY, FEBRUARY, MARCH, APRIL = (date(2026, month, 1) for month in range(1, 5))
DISTRICTS = count(659001)


def names(name):
    return dict.fromkeys(LANGUAGES, name)


class Department:
    """A department with a district of its own."""

    def __init__(self, database):
        self.database = database
        self.officer = Actor("dan", "web", roles=("officer",), department=f"department-{uuid.uuid4()}")
        self.district = str(next(DISTRICTS))

    def call(self, function, *arguments, actor=None, at=MORNING, **settings):
        with self.database.transaction() as session:
            return function(rating_transaction(session, actor or self.officer, at, **settings), *arguments)

    def add(self, name="Home", kind="care-home", *, is_published=True):
        venue = self.call(venues.add_place, names(name), self.district, None, kind)["id"]
        self.call(venues.change_place, venue, kind, is_published)
        return venue

    def release(self, venue, month, good, bad=0):
        """Give the department ratings, as the nightly job does."""

        def save(tx):
            for score in [5] * good + [1] * bad:
                content = RatingContent(score, None, (), "service")
                where = (self.officer.department, self.district, month)
                rating = anonymous_store.AnonymousRating(anonymous_store.new_id(), content, *where, place=venue)
                anonymous_store.add(tx, rating, uuid.uuid4().hex)
                follow(tx, anonymous_store.opinion_of(rating, "web"))

        self.call(save)

    def published(self, **settings):
        found = self.call(list_published_places, self.district, "care-home", actor=ANONYMOUS, **settings)
        return {each["name"]["en"]: each["batch"] for each in found["items"]}

    def list_bad_places(self, month="2026-01", at=MORNING):
        leader = Actor("lea", "web", roles=("leader",), leader_region=self.district)
        return self.call(get_rating_report, month, self.district, actor=leader, at=at)["bad_places"]

    def count_general(self):
        total = f"SELECT coalesce(sum(score_1 + score_5 + opened + answered), 0) FROM {COUNTED} WHERE department = :own"  # noqa: S608
        with self.database.transaction() as session:
            return session.execute(text(total), {"own": self.officer.department}).scalar_one()


@pytest.fixture
def department(rating_database):
    return Department(rating_database)


def test_rectification_and_figures_name_the_place(rating_database, department):
    quiet, cold = department.add("A quiet home"), department.add("Cold home")
    for browser, given_rating in enumerate(({"score": 1, "reasons": ["not-clean"]}, {"score": 5})):
        department.call(venues.rate_visit, cold, given_rating, Origin(f"{browser}-{cold}"), actor=ANONYMOUS)
    assert [each["rated"] for each in department.call(list_place_figures)["items"]] == [0, 0], "not yet released"
    pass_night(rating_database, MORNING + NIGHT)
    (work,) = department.call(rectifications.list_rectifications, None, None, None)["items"]
    assert (work["place"], work["place_name"]) == (cold, names("Cold home"))
    first, second = department.call(list_place_figures)["items"]
    assert (first["id"], second["id"]) == (cold, quiet)
    assert (first["rated"], first["good"], first["complaints"]) == (2, 1, [("not-clean", 1)])
    assert first["rectifications"] == [{"id": work["id"], "status": "open", "due_state": "running"}]
    assert department.call(list_place_figures, "2026-02")["items"][0]["rated"] == 0
    department.call(venues.remove_place, cold)
    assert department.call(rectifications.get_rectification, work["id"])["place_name"] == names("Cold home")
    assert department.call(venues.get_place_name, cold, actor=ANONYMOUS)["name"] == names("Cold home")

    def escalate(tx):
        events.escalate(tx, rectifications.ticket_store.load(tx.session, work["id"]), 1, "supervisor")

    department.call(escalate)
    with rating_database.transaction() as session:
        assert session.execute(text("SELECT count(*) FROM outbox WHERE strpos(body, :id) > 0"), {"id": cold}).scalar()


def test_only_its_officers_publish_a_place_and_only_with_a_kind(rating_database, department):
    venue = department.add(is_published=False)
    assert department.published() == {}
    with pytest.raises(NotFound):
        Department(rating_database).call(venues.change_place, venue, "care-home", True)
    with pytest.raises(NotFound):
        Department(rating_database).call(venues.get_own_place, venue)
    assert department.call(venues.get_own_place, venue)["kind"] == "care-home"
    for function, *arguments in (
        (venues.get_own_place, venue),
        (venues.publish_places, {venue: True}),
        (venues.change_place, venue, "care-home", True),
        (import_places, []),
        (propose_place, names("Home"), department.district, None, None, {}),
        (correct_place, venue, names("Home"), {}),
        (merge_places, venue, venue),
        (venues.list_all_places,),
        (list_place_figures,),
    ):
        with pytest.raises(NotPermitted):
            department.call(function, *arguments, actor=Actor("bob", "web"))
    for kind in (None, "hotel"):
        with pytest.raises(InvalidInput):
            department.call(venues.change_place, venue, kind, True)
    department.call(venues.change_place, venue, "care-home", True)
    assert department.published() == {"Home": None}


def test_publications_change_together_or_not_at_all(rating_database, department):
    shown, hidden = department.add("Shown"), department.add("Hidden", is_published=False)
    for wrong in (department.add(kind=None, is_published=False), Department(rating_database).add(), "\0"):
        with pytest.raises(NotFound):
            department.call(venues.publish_places, {hidden: True, wrong: True})
    assert list(department.published()) == ["Shown"]
    department.call(venues.publish_places, {hidden: True, shown: False})
    assert list(department.published()) == ["Hidden"]


def test_import_adds_all_rows_or_none_and_can_be_repeated(department):
    rows = [{"name": names(name), "region": department.district, "kind": "care-home"} for name in "AB"]
    with pytest.raises(InvalidInput) as refused:
        department.call(import_places, [rows[0], rows[1] | {"kind": "hotel"}])
    assert refused.value.faults[0]["pointer"] == "/rows/1/kind"
    assert department.call(import_places, rows[:1]) == {"added": 1, "known": [], "similar": []}
    assert department.call(import_places, rows) == {"added": 1, "known": [0], "similar": []}
    assert department.published() == {}


def row_for(department, name, **cells):
    return {"name": names(name), "region": department.district, "kind": "clinic"} | cells


def test_namesakes_of_two_townships_are_two_places_that_lists_tell_apart(department):
    for township in ("协兴镇", "恒升镇"):
        row = row_for(department, "团结村卫生室", township_name=township, address="示例村1组")
        assert department.call(import_places, [row])["added"] == 1
    assert department.call(import_places, [row])["known"] == [0]
    listed = department.call(list_place_figures)["items"]
    assert len({place["location"]["zh-Hans"] for place in listed}) == 2
    for place in listed:
        department.release(place["id"], JANUARY, 0, 5)
    work = department.call(rectifications.list_rectifications, None, None, None)["items"]
    assert len({rectification["place_name"]["zh-Hans"] for rectification in work}) == 2
    assert len({name["zh-Hans"] for name in department.list_bad_places()[0]["places"]}) == 2


@pytest.mark.parametrize("typed", ["城东敬老院", "示例区城东敬老院", "城东养老院", "城東 敬老院", "城东镇敬老院"])
def test_officer_is_asked_about_a_name_that_a_colleague_has_typed_differently(department, typed):
    first = department.add("城东敬老院")
    row, unlike = row_for(department, typed, address="东街1号"), row_for(department, "白鹭诊所")
    asked = department.call(import_places, [unlike, row])
    assert [(question["index"], question["places"][0]["id"]) for question in asked["similar"]] == [(1, first)]
    proposed = department.call(propose_place, row["name"], department.district, None, None, {"address": "东街1号"})
    assert (proposed["id"], len(department.call(venues.list_all_places))) == (None, 1)
    assert department.call(import_places, [unlike, row | {"same_as": first}]) == {
        "added": 1,
        "known": [1],
        "similar": [],
    }
    assert department.call(venues.get_own_place, first)["address"] == "东街1号"
    assert department.call(import_places, [row | {"address": "西街2号", "same_as": "another"}])["added"] == 1


def test_a_name_is_corrected_unless_it_makes_a_twin(rating_database, department):
    venue = department.add("辛福院")
    department.add("白鹭诊所")
    for wrong in ("白鹭诊所", "无", ""):
        with pytest.raises(InvalidInput):
            department.call(correct_place, venue, names(wrong), {})
    with pytest.raises(NotFound):
        Department(rating_database).call(correct_place, venue, names("幸福院"), {})
    department.call(correct_place, venue, names("幸福院"), {"address": "东街1号"})
    assert department.call(venues.get_place, venue, actor=ANONYMOUS)["name"] == names("幸福院")


def test_merged_entries_keep_their_posters_and_batches_and_lose_no_rating(rating_database, department):
    kept, merged = department.add("Home", is_published=False), department.add("The home")
    department.release(kept, FEBRUARY, 40)
    department.release(merged, JANUARY, 20, 10)
    department.release(merged, FEBRUARY, 5, 2)
    department.call(close_batches, MARCH)
    public = department.published()["The home"]
    for pair, error in (((kept, kept), InvalidInput), ((merged, Department(rating_database).add()), NotFound)):
        with pytest.raises(error):
            department.call(merge_places, *pair)
    department.call(merge_places, merged, kept)

    (place,) = department.call(list_place_figures)["items"]
    assert (place["id"], place["rated"], len(place["rectifications"])) == (kept, 77, 12)
    assert department.call(venues.get_place, merged, actor=ANONYMOUS)["id"] == kept
    assert department.call(import_places, [row_for(department, "The home")])["known"] == [0]
    (shown,) = department.call(list_published_places, department.district, "care-home")["items"]
    assert (shown["batch"]["rated"], shown["merged_batches"]) == (40, [public])

    department.release(kept, MARCH, 23)
    department.call(close_batches, APRIL)
    with rating_database.transaction() as session:
        batches = text("SELECT good, bad FROM place_batches WHERE venue = ANY (:ids) ORDER BY last_month")
        assert session.execute(batches, {"ids": [kept, merged]}).all() == [(20, 10), (40, 0), (28, 2)]
    assert department.call(list_published_places, department.district, "care-home")["items"][0]["merged_batches"] == []


def test_lists_have_more_than_a_thousand_places(department):
    for first in (0, 400, 800):
        department.call(import_places, [row_for(department, f"第{first + at}诊所") for at in range(400)])
    assert len(department.call(list_place_figures)["items"]) == 1200


@pytest.mark.attack("individual ratings are computed from public statistics")
def test_public_sees_only_the_latest_whole_batch(department):
    venue = department.add()
    department.release(venue, JANUARY, 20)
    department.release(venue, FEBRUARY, 11, 1)
    department.release(venue, MARCH, 28, 1)
    department.call(make_snapshot, at=datetime(2026, 2, 27, tzinfo=UTC))
    assert department.published() == {"Home": None}, "February is not over"
    department.call(make_snapshot, at=datetime(2026, 3, 10, tzinfo=UTC))
    period = {"first_month": "2026-01", "last_month": "2026-02"}
    first = {"Home": period | {"rated": 30, "good_rate": 0.85, "bounds": {"good_rate": "at_least"}, "upper_bounds": {}}}
    assert department.published() == department.published(figures_smallest_count=1) == first
    department.call(close_batches, APRIL)
    assert department.published() == first, "29 further ratings change nothing"
    department.release(venue, APRIL, 1)
    department.call(close_batches, APRIL + timedelta(days=30))
    assert department.published()["Home"] == first["Home"] | {"first_month": "2026-03", "last_month": "2026-04"}


@pytest.mark.attack("individual ratings are computed from public statistics")
def test_no_rating_is_both_in_a_batch_and_in_the_general_statistics(department):
    """So no total has a batch in it that could be subtracted."""
    venue = department.add(kind=None, is_published=False)
    department.release(venue, JANUARY, 2)
    department.call(venues.change_place, venue, "care-home", True)
    department.release(venue, JANUARY, 28, 1)
    (work,) = department.call(rectifications.list_rectifications, None, None, None)["items"]
    for action, note in (("verify", None), ("answer", "We heat now.")):
        department.call(steps.act, work["id"], action, note, None)
    assert department.count_general() == 2
    department.call(close_batches, FEBRUARY)
    assert department.published() == {"Home": None}


@pytest.mark.attack("individual ratings are computed from public statistics")
@given(st.lists(st.tuples(st.integers(0, 40), st.integers(0, 10)), max_size=24), st.sets(st.integers(0, 24)))
def test_batches_are_large_and_never_overlap_whenever_the_job_runs(counts, nights):
    months = [MonthCount(before(JANUARY, -at), *each) for at, each in enumerate(counts) if any(each)]
    batches = []
    for night in sorted({*nights, 24}):
        until = batches[-1].last_month if batches else None
        waiting = [each for each in months if (until or date.min) < each.month < before(JANUARY, -night)]
        batches += cut_batches(waiting, until, 30)
    assert batches == cut_batches(months, None, 30)
    assert all(later.first_month == before(earlier.last_month, -1) for earlier, later in pairwise(batches))
    for batch in batches:
        within = [each for each in months if batch.first_month <= each.month <= batch.last_month]
        assert (batch.good, batch.bad) == (sum(each.good for each in within), sum(each.bad for each in within))
        assert batch.good + batch.bad >= 30
    assert sum(map(sum, counts)) - sum(batch.good + batch.bad for batch in batches) < 30


def test_only_its_leaders_see_the_bad_ratings_of_an_unpublished_home(department):
    department.release(department.add("Cold", is_published=False), JANUARY, 3, 11)
    department.release(department.add("Small"), JANUARY, 0, 4)
    department.release(department.add("Smaller"), JANUARY, 0, 2)

    def load(actor, month="2026-01"):
        return department.call(get_rating_report, month, department.district, actor=actor).get("bad_places")

    leader = Actor("lea", "web", roles=("leader",), leader_region=department.district)
    assert load(leader) == [{"department": department.officer.department, "bad": 5, "places": [names("Cold")]}]
    assert load(leader, "2026-02") == []
    neighbour = Actor("lea", "web", roles=("leader",), leader_region="511600")
    assert [load(actor) for actor in (ANONYMOUS, department.officer, neighbour)] == [None] * 3


@pytest.mark.attack("individual ratings are computed from public statistics")
def test_leaders_cannot_subtract_a_named_home_from_the_total(department):
    department.release(department.add("Cold"), JANUARY, 0, 7)
    alone = department.list_bad_places()
    department.release(department.add("Small"), JANUARY, 0, 1)
    assert department.list_bad_places() == alone != []


@pytest.mark.attack("individual ratings are computed from public statistics")
@pytest.mark.parametrize(("few", "none"), [((10, 3), (13, 0)), ((3, 3), (0, 6)), ((2, 11), (0, 13))])
def test_a_batch_and_the_reports_look_the_same_with_a_few_bad_ratings_in_a_month_and_with_none(
    rating_database, few, none
):
    def observe(january, february):
        department = Department(rating_database)
        venue = department.add()
        department.release(venue, JANUARY, 15, january)
        department.release(venue, FEBRUARY, 15, february)
        department.call(close_batches, MARCH)
        reports = [department.list_bad_places(month) for month in ("2026-01", "2026-02")]
        return department.published(), [[(row["bad"], row["places"]) for row in report] for report in reports]

    assert observe(*few) == observe(*none)


@pytest.mark.attack("individual ratings are computed from public statistics")
@given(st.lists(st.integers(0, 12), min_size=1, max_size=6).filter(lambda counts: sum(counts[:-1]) < 30))
@example([12, 12, 5, 4])
def test_all_bad_ratings_of_a_batch_may_have_come_in_the_months_that_name_the_place(counts):
    months = [before(JANUARY, -at) for at in range(len(counts))]

    def list_named(bad_counts):
        bad = {month: number for month, number in zip(months, bad_counts, strict=True) if number}
        return [is_named({m: n for m, n in bad.items() if m <= month}, month, 5, 30) for month in months]

    named = list_named(counts)
    assert any(named) == (sum(counts) >= 5)
    if any(named) and sum(counts) >= 5 * sum(named):
        moved = [5 * is_in_report for is_in_report in named]
        last = max(at for at, is_in_report in enumerate(named) if is_in_report)
        moved[last] += sum(counts) - sum(moved)
        assert list_named(moved) == named
        assert sum(moved[:-1]) < 30


def test_a_small_home_is_named_once_its_bad_ratings_add_up(department):
    venue = department.add("Small")
    for month, bad in ((JANUARY, 3), (FEBRUARY, 2), (MARCH, 1)):
        department.release(venue, month, 1, bad)
    reports = [department.list_bad_places(f"2026-0{month}", at=datetime(2026, 4, 9, tzinfo=UTC)) for month in (1, 2, 3)]
    assert [len(report) for report in reports] == [0, 1, 0]


@pytest.mark.attack("individual ratings are computed from public statistics")
def test_leaders_cannot_watch_for_the_night_of_a_bad_rating(department):
    department.release(department.add(), MARCH, 0, 5)
    assert department.list_bad_places("2026-03") == []
    assert department.list_bad_places("2026-03", at=datetime(2026, 4, 1, tzinfo=UTC)) != []


def test_visitors_ratings_become_a_batch_when_their_month_is_complete(rating_database, department):
    venue = department.add()
    for browser, score in enumerate([4] * 25 + [2] * 5):
        department.call(venues.rate_visit, venue, {"score": score}, Origin(f"{browser}-{venue}"), actor=ANONYMOUS)
    for night in (MORNING + NIGHT, datetime(2026, 4, 2, 19, tzinfo=UTC)):
        pass_night(rating_database, night)
        assert department.published() == {"Home": None}
    pass_night(rating_database, datetime(2026, 4, 3, 19, tzinfo=UTC))
    batch = {"first_month": "2026-03", "last_month": "2026-03", "rated": 30, "good_rate": 0.64}
    batch |= {"bounds": {"good_rate": "at_least"}, "upper_bounds": {"good_rate": 0.85}}
    assert department.published() == {"Home": batch}
    assert department.count_general() == 0


CHANGES = st.sampled_from(["care-home", "clinic", "no kind", "hide", "import again", "next month"])


@pytest.mark.attack("individual ratings are computed from public statistics")
@settings(max_examples=8)
@given(st.lists(st.tuples(st.sampled_from([1, 14, 30]), st.integers(0, 1), CHANGES), min_size=3, max_size=6))
@example([(1, 1, "no kind"), (14, 1, "care-home"), (30, 0, "next month"), (1, 1, "import again"), (30, 0, "hide")])
def test_no_total_has_a_rating_of_a_batch_whatever_happens_to_the_place(rating_database, history):
    department = Department(rating_database)
    venue, kind, month = department.add(), "care-home", JANUARY
    general = 0
    apart = Counter()
    for good, bad, change in history:
        department.release(venue, month, good, bad)
        if kind:
            apart[venue, month] += good + bad
        else:
            # a bad rating also opens a rectification
            general += good + 2 * bad
        if change == "next month":
            month = before(month, -1)
        elif change == "import again":
            department.call(venues.remove_place, venue)
            venue = department.add(kind=kind, is_published=bool(kind))
        elif change == "hide":
            department.call(venues.change_place, venue, kind, False)
        else:
            kind = None if change == "no kind" else change
            department.call(venues.change_place, venue, kind, bool(kind))
        department.call(close_batches, month)
        assert department.count_general() == general
    department.call(close_batches, before(month, -1))
    with rating_database.transaction() as session:
        own = {"ids": [place for place, _ in apart]}
        batches = session.execute(text("SELECT * FROM place_batches WHERE venue = ANY (:ids)"), own).all()
    for batch in batches:
        within = [key for key in apart if key[0] == batch.venue and batch.first_month <= key[1] <= batch.last_month]
        assert batch.good + batch.bad == sum(apart.pop(key) for key in within) >= 30
    assert sum(ratings for (place, _), ratings in apart.items() if place == venue) < 30


def test_lists_cost_the_same_for_many_places(rating_database, department):
    def add():
        department.release(department.add(uuid.uuid4().hex), MARCH, 1, 1)

    require_same_cost(rating_database, add, lambda: department.call(list_place_figures)["items"])
    require_same_cost(rating_database, add, department.published)
    require_same_cost(rating_database, add, lambda: department.call(venues.list_all_places))


def test_demo_has_places_with_and_without_a_batch(rating_database):
    departments = ("civil-affairs", "medical-insurance")
    officers = {code: Actor("dan", "web", roles=("officer",), department=code) for code in departments}
    with rating_database.transaction() as session:
        tx = rating_transaction(session, now=MORNING)
        for _ in range(2):
            sample_venues.add(tx, officers)
        close_batches(tx, FEBRUARY)
        homes = list_published_places(tx, "511602", "care-home")["items"]
        session.rollback()
    assert sorted(home["batch"] is not None for home in homes) == [False, True, True]
