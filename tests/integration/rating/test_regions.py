"""Staff at a hall decide about everything of their region: ratings, rectifications, messages and venues."""

import uuid
from dataclasses import replace
from itertools import product

import pytest
from sqlalchemy import text

from chassis.domain import places as known_places
from chassis.domain.region_filter import in_area
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from onehall.contracts.regions import area_of, is_competent
from services.rating import queries as ratings
from services.rating.encounters import venues
from services.rating.encounters.queries import list_anonymous_ratings
from services.rating.messages import actions, submission
from services.rating.messages import queries as messages
from services.rating.pictures import store as picture_store
from services.rating.rectifications import commands, queries
from tests.support.rating.encounters import Case
from tests.support.rating.nightly_jobs import NIGHT, pass_night
from tests.support.rating.transactions import rating_transaction

GUANGAN, QIANFENG, CITY, CHENGDU = "511602", "511603", "511600", "510104"
NAME = dict.fromkeys(("zh-Hans", "zh-Hant", "en"), "Desk")


class Department:
    """A department with four officers. One works in Guang'an, one in the city above it, one in Chengdu, and one at no
    hall, so that they are competent everywhere."""

    def __init__(self, database):
        self.database = database
        self.code, self.reviewing = f"department-{uuid.uuid4()}", f"reviewing-{uuid.uuid4()}"
        self.county, self.city, self.everywhere, self.elsewhere = map(self.officer, (GUANGAN, CITY, None, CHENGDU))
        self.competent = (self.county, self.city, self.everywhere)
        self.places = known_places.Places(offices=(known_places.Office(self.code, CHENGDU),))

    def officer(self, region, department=None, roles=("officer",)):
        return Actor(str(uuid.uuid4()), "web", roles=roles, department=department or self.code, region=region)

    def call(self, actor, use_case, *arguments):
        with self.database.transaction() as session:
            tx = rating_transaction(session, actor, reviewing_department=self.reviewing)
            return use_case(replace(tx, places=self.places), *arguments)

    def rated(self, region=GUANGAN, **fields):
        case = Case(self.database, department=self.code, region=region)
        case.rate(3, 1, **fields)
        return case

    def write(self, region=GUANGAN):
        message, found = {"kind": "question", "text": "Where?"}, {"department": self.code, "region": region}
        writer = Actor(str(uuid.uuid4()), "web")
        return writer, self.call(writer, submission.write_message, message, found, None, None)["id"]

    def listed(self, actor, use_case, *arguments):
        return [each["id"] for each in self.call(actor, use_case, *arguments, None, None)["items"]]


@pytest.fixture
def department(rating_database):
    return Department(rating_database)


def test_a_rating_is_read_where_the_case_is_decided(department):
    case = department.rated()
    for actor in department.competent:
        assert department.call(actor, ratings.get_rating, case.number)["score"] == 1
        assert case.listed(actor)[2]["rating"]["score"] == 1
    with pytest.raises(NotFound):
        department.call(department.elsewhere, ratings.get_rating, case.number)
    assert case.listed(department.elsewhere)[2]["rating"] is None


def test_what_follows_a_bad_rating_is_work_of_the_region(department):
    case = department.rated()
    other = department.rated(CHENGDU)
    for actor in department.competent:
        assert department.call(actor, queries.get_rectification_of_case, case.number)["score"] == 1
    (work,) = department.listed(department.county, queries.list_rectifications, None)
    (elsewhere,) = department.listed(department.elsewhere, queries.list_rectifications, None)
    assert {work, elsewhere} == set(department.listed(department.everywhere, queries.list_rectifications, None))
    with pytest.raises(NotFound):
        department.call(department.elsewhere, queries.get_rectification, work)
    with pytest.raises(NotFound):
        department.call(department.elsewhere, commands.act, work, "verify", None, None)
    assert department.call(department.elsewhere, queries.get_rectification_of_case, other.number)["id"] == elsewhere
    assert department.call(department.county, commands.act, work, "verify", None, None).status == "verified"


def test_an_appeal_is_reviewed_by_supervisors_of_the_region(department):
    department.rated()
    (work,) = department.listed(department.county, queries.list_rectifications, None)
    for action in ("verify", "appeal"):
        department.call(department.county, commands.act, work, action, "Not us.", None)
    roles = ("officer", "supervisor")
    near, far = (department.officer(region, department.reviewing, roles) for region in (CITY, CHENGDU))
    assert department.listed(near, queries.list_rectifications, "to-review") == [work]
    assert department.listed(far, queries.list_rectifications, "to-review") == []
    # an officer who may not open the rectification does not see it in the list either
    officer = department.officer(CITY, department.reviewing)
    assert department.listed(officer, queries.list_rectifications, "to-review") == []
    with pytest.raises(NotFound):
        department.call(officer, queries.get_rectification, work)
    with pytest.raises(NotFound):
        department.call(far, commands.act, work, "review", "No.", "uphold")
    assert department.call(near, commands.act, work, "review", "Yes.", "uphold").status == "closed"


def test_a_message_is_answered_and_counted_where_it_belongs(department):
    writer, message = department.write()
    for actor in department.competent:
        assert department.listed(actor, messages.list_department_messages, None) == [message]
        assert "answer" in department.call(actor, messages.get_message, message)["actions"]
    assert department.listed(department.elsewhere, messages.list_department_messages, None) == []
    for use_case, *more in ((messages.get_message,), (actions.act_on_message, "answer", "There.", {})):
        with pytest.raises(NotPermitted):
            department.call(department.elsewhere, use_case, message, *more)
    department.call(department.county, actions.act_on_message, message, "answer", "There.", {})
    department.call(writer, actions.act_on_message, message, "close", None, {"solved": True, "score": 5})
    closed = [
        department.call(actor, messages.list_department_messages, None, None, None)["closed"]["solved"]
        for actor in (*department.competent, department.elsewhere)
    ]
    assert closed == [1, 1, 1, 0]


def test_a_message_without_a_region_is_the_whole_departments(department):
    _, message = department.write("")
    for actor in (*department.competent, department.elsewhere):
        assert department.listed(actor, messages.list_department_messages, None) == [message]
        assert department.call(actor, messages.get_message, message)["region"] == ""


def test_nobody_merges_messages_of_another_region(department):
    (_, here), (_, there) = department.write(), department.write(CHENGDU)
    with pytest.raises(InvalidInput):
        department.call(department.county, actions.act_on_message, here, "merge", None, {"into": there})
    merged = department.call(department.everywhere, actions.act_on_message, here, "merge", None, {"into": there})
    assert merged["status"] == "merged"


def test_a_message_is_handed_on_to_the_same_department_in_another_region(department):
    _, message = department.write()
    offices = department.call(department.county, messages.get_message, message)["offices"]
    assert [each["region"] for each in offices] == [CHENGDU]
    to = {"to": {"department": department.code, "region": GUANGAN}}
    for wrong in (to, to | {"region": GUANGAN}, to | {"region": QIANFENG}):
        with pytest.raises(InvalidInput):
            department.call(department.county, actions.act_on_message, message, "hand_on", "Yours", wrong)
    chosen = to | {"region": CHENGDU}
    assert (
        department.call(department.county, actions.act_on_message, message, "hand_on", "Yours", chosen)["region"]
        == CHENGDU
    )
    assert department.listed(department.elsewhere, messages.list_department_messages, None) == [message]
    with pytest.raises(NotPermitted):
        department.call(department.county, messages.get_message, message)


def test_a_message_stays_in_its_region_if_the_other_department_works_there(department):
    offices = [known_places.Office("roads", region) for region in (CHENGDU, CITY)]
    department.places = known_places.Places(offices=tuple(offices))
    for handed, region in (("roads", GUANGAN), ("not in the list", CHENGDU)):
        _, message = department.write()
        # the catalogue has this region, because the department offers a service there
        to = {"to": {"department": handed, "region": CHENGDU}}
        done = department.call(department.county, actions.act_on_message, message, "hand_on", "Theirs", to)
        assert done["region"] == region


def test_anonymous_ratings_and_their_pictures_are_the_regions(department):
    case = department.rated(is_anonymous=True)
    department.rated(CHENGDU, is_anonymous=True)
    pass_night(department.database, case.now + NIGHT, figures_smallest_count=1)
    with department.database.transaction() as session:
        query = "SELECT id FROM anonymous_ratings WHERE department = :department AND region = :region"
        rating = session.execute(text(query), {"department": department.code, "region": GUANGAN}).scalar_one()
        picture = str(uuid.uuid4())
        picture_store.add(session, picture, case.now)
        picture_store.complete(session, picture, {"part": "a", "length": 1, "sha256": "b"})
        picture_store.use(session, rating, 0, [picture])
    seen = {
        actor: len(department.call(actor, list_anonymous_ratings, None, None)["items"])
        for actor in (*department.competent, department.elsewhere)
    }
    assert list(seen.values()) == [1, 1, 2, 1]
    for actor in department.competent:
        assert department.call(actor, ratings.get_picture, rating, picture)["id"] == picture
    with pytest.raises(NotFound):
        department.call(department.elsewhere, ratings.get_picture, rating, picture)


def test_venues_are_managed_by_staff_of_their_region(department):
    def add(actor, region):
        return department.call(actor, venues.add_place, NAME, region, None)["id"]

    with pytest.raises(InvalidInput):
        add(department.elsewhere, GUANGAN)
    own, other = add(department.city, GUANGAN), add(department.elsewhere, CHENGDU)
    assert department.listed(department.county, venues.list_places) == [own]
    assert department.listed(department.elsewhere, venues.list_places) == [other]
    with pytest.raises(NotFound):
        department.call(department.elsewhere, venues.remove_place, own)
    department.call(department.county, venues.remove_place, own)
    assert department.listed(department.everywhere, venues.list_places) == [other]


def test_region_filter_leaves_pages_full(department):
    expected = set()
    for _ in range(3):
        expected.add(department.write()[1])
        department.write(CHENGDU)
    first = department.call(department.county, messages.list_department_messages, None, None, 2)
    rest = department.call(department.county, messages.list_department_messages, None, first["next"], 2)
    assert [len(page["items"]) for page in (first, rest)] == [2, 1]
    assert {each["id"] for each in (*first["items"], *rest["items"])} == expected
    assert rest["next"] is None


def test_a_list_and_a_single_read_follow_the_same_rule(rating_database):
    regions = ("", GUANGAN, QIANFENG, CHENGDU, CITY, "510000", f"{GUANGAN}101", "no code")
    with rating_database.transaction() as session:
        for region, own in product(regions, (None, GUANGAN, CITY, "510000", CHENGDU)):
            reader = Actor("dan", "web", department="parks", region=own)
            row = text(f"SELECT {in_area('region')} FROM (SELECT CAST(:region AS text) AS region) AS matter")  # noqa: S608
            is_listed = session.execute(row, {"region": region, "area": area_of(reader)}).scalar_one()
            assert is_listed == is_competent(reader, "parks", region), (region, own)
