"""Today's platform opens everything that release 0.2 has stored: the cases of `make demo`, a message, a draft,
and ratings.

The anonymous ratings of that release are as anonymous as today's
(`tests/integration/rating/test_anonymity_migration.py`).
"""

from __future__ import annotations

from contextlib import closing

import psycopg2
import pytest
from psycopg2.extras import NamedTupleCursor

from chassis.crypto.encryption import DataCipher
from services.rating.encryption import TEXTS
from services.rating.texts.codec import TextCodec
from services.rating.texts.tables import ANONYMOUS_RATINGS
from tests.released.converted_files import require_files_converted
from tests.released.release_data import (
    require_case_files,
    require_own_services,
    require_same_places,
    upgraded,
)
from tests.support.servers.command_line import run_command

pytestmark = [pytest.mark.slow, pytest.mark.long]

RATED = {"202612220000000576": "Nobody greeted me.", "202612220000000584": "All was quick."}
BAD = "202612220000000568"
"""The number of a case in this data. It has a bad rating, and the rectification of this rating has ended."""
DRAFT, MESSAGE = "58a167d8-db3b-4aa3-be44-8a6566cf7acc", "fdf9-hw2x-46ab"
SINCE_THEN = {
    "cases": "UPDATE drafts SET expires_at = now() + interval '1 month'",
    "rating": "UPDATE schedule SET due_at = now() + interval '1 month', next_at = now() + interval '1 month'",
}
"""SQL statements that keep some of the old data for the tests. Otherwise a draft would be deleted after a month, and an
answered message would be closed."""


@pytest.fixture(scope="module")
def platform():
    with upgraded("0.2", SINCE_THEN) as started:
        yield started


def test_the_history_has_what_followed_a_bad_rating(people):
    history = people.sign_in("officer").get(f"/api/v1/cases/{BAD}/history").raise_for_status().json()["items"]
    entries = [entry["event"].removeprefix("case.") for entry in history]
    steps = ("opened", "verified", "answered", "settled", "closed")
    assert entries == ["submitted", "accepted", "approved", "closed", "rated", *(f"rectification-{s}" for s in steps)]


def test_draft_message_and_preferences_are_readable(people):
    citizen = people.sign_in("citizen")
    assert citizen.get(f"/api/v1/drafts/{DRAFT}").raise_for_status().json()["form"]["full_name"] == "张晓兰"
    message = citizen.get(f"/api/v1/messages/{MESSAGE}").raise_for_status().json()
    assert [entry["text"] for entry in message["history"]] == ["When is the counter open?", "From 9 to 17."]
    chosen = citizen.get("/api/v1/preferences").raise_for_status().json()
    assert (chosen["locale"], chosen["quiet_hours"]) == ("zh-Hant", {"from": "22:00", "until": "07:00"})


def test_anonymous_ratings_are_readable_and_unlinked_from_their_authors(people, platform):
    ratings = people.sign_in("officer").get("/api/v1/rectifications").raise_for_status().json()["items"]
    assert [rating["status"] for rating in ratings if rating["is_anonymous"]] == ["answered"]
    url = platform.environment["ONEHALL_RATING_DATABASE_URL"]
    codec = TextCodec(DataCipher(platform.environment["ONEHALL_RATING_KEY"], TEXTS))
    with closing(psycopg2.connect(url, cursor_factory=NamedTupleCursor)) as connection, connection.cursor() as cursor:
        cursor.execute("SELECT id, encrypted_comment FROM anonymous_ratings")
        assert {codec.read(ANONYMOUS_RATINGS, row, "comment") for row in cursor} == set(RATED.values())
        cursor.execute("SELECT count(*) FROM encounters WHERE number = ANY (%s) AND is_rated", [list(RATED)])
        assert cursor.fetchone() == (0,)
    # one of these people was notified of an answer
    for message in people.sign_in("citizen").get("/api/v1/inbox?limit=100").raise_for_status().json()["items"]:
        assert not message["event"].startswith("rater.")


def test_customized_service_items_survive_the_upgrade(people, platform):
    require_own_services(people, platform)


def test_places_are_the_same_with_and_without_a_file(people, platform, tmp_path):
    require_same_places(people, platform, tmp_path)


def test_access_log_passes_verification(platform):
    assert "are whole" in run_command(platform.environment, "audit", "verify")


def test_new_case_can_be_filed_and_closed(people):
    number = people.file().raise_for_status().json()["number"]
    people.close(number)
    assert people.history(number)[-1]["event"] == "case.closed"


def test_files_are_encrypted_and_ended_cases_have_their_case_files(platform):
    require_files_converted(platform)
    require_case_files(platform)
