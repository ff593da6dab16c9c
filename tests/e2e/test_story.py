"""The demo's story: one citizen uses four channels, and a clerk acts for them. The case has one history, and everybody
is notified."""

import json

import pytest

from cli.demo import rating_story, texts
from cli.demo.department_programs import BROKER_VARIABLE, Program
from cli.demo.joint_case_story import CARD, INSURANCE, REGISTRATION
from cli.demo.stories import (
    EXPECTED,
    EXPECTED_ACCESSES,
    SECRET,
    play_bad_rating,
    play_cross_region,
    play_joint_case,
    play_story,
)
from tests.support.factories.demo_users import department
from tests.support.rating.nightly_jobs import let_night_come
from tests.support.servers.processes import wait_until


@pytest.fixture(scope="module", autouse=True)
def stop_platform_early(platform, pytestconfig):
    """No other quick test uses the platform, and even an idle one takes a tenth of a core from them."""
    yield
    if pytestconfig.getoption("quick"):
        platform.down()


@pytest.fixture(scope="module")
def story(platform):
    with pytest.MonkeyPatch.context() as patch:
        for name, value in platform.environment.items():
            patch.setenv(name, value)
        yield play_story(platform.environment["ONEHALL_BASE_URL"])


@pytest.fixture(scope="module")
def departments(platform):
    base = platform.environment["ONEHALL_BASE_URL"]
    return play_joint_case(base), play_cross_region(base)


@pytest.mark.slow
def test_three_departments_work_side_by_side_and_one_refusal_hides_nothing(departments):
    birth, _ = departments
    states = {part["item"]: part["state"] for part in birth.whole["parts"]}
    assert birth.before == {REGISTRATION: "submitted", INSURANCE: "submitted", CARD: "waiting"}
    assert states == {REGISTRATION: "approved", INSURANCE: "refused", CARD: "approved"}
    assert len({part["department"] for part in birth.whole["parts"]}) == 3
    assert birth.files[REGISTRATION] == birth.files[INSURANCE], "both parts have the one file that was handed in"
    assert len(birth.files[INSURANCE]) == 1


@pytest.mark.slow
def test_the_trail_of_two_regions_says_who_passed_what_to_whom(departments):
    _, abroad = departments
    there, back = ("chengdu-centre", "civil-affairs"), ("civil-affairs", "chengdu-centre")
    hands = [(each["details"].get("giver"), each["details"].get("taker")) for each in abroad.trail]
    assert hands == [(None, None), there, there, back, back]
    assert abroad.trail[0]["details"]["checks"] == ["id-number"]
    assert (abroad.refused, abroad.case["delivered_by"]) == (403, "counter")


def test_a_bad_rating_is_verified_answered_and_rectified_and_the_citizen_confirms_it(platform):
    rated = play_bad_rating(platform.environment["ONEHALL_BASE_URL"])
    assert [(entry["event"], entry["actor"]) for entry in rated.history] == rating_story.EXPECTED
    assert rated.asked["actions"] == ["satisfied", "dissatisfied"]
    assert (rated.ended["status"], rated.ended["outcome"]) == ("closed", "satisfied")


@pytest.mark.slow
def test_the_story_leaves_its_events_for_the_users_subscriber(platform, story):
    base, broker = platform.environment["ONEHALL_BASE_URL"], platform.environment[BROKER_VARIABLE]
    left = []

    def collect(delivery):
        event = json.loads(delivery.body)
        if event["subject"] == story.number:
            left.append(event["type"])
        return True

    Program("civil-affairs", base, broker, SECRET).read_events(collect)
    assert left == [event for event, _, _ in EXPECTED]


def test_the_story_ends_its_own_subscription(platform, story):
    with department(platform, "civil-affairs") as client:
        listed = client.get("/api/v1/subscriptions?limit=100").raise_for_status().json()["items"]
    running = [subscription["name"] for subscription in listed if subscription["status"] != "ended"]
    assert "cases" in running
    assert not [name for name in running if name.startswith("story-")]


def test_one_history_over_every_channel(story):
    assert [(entry["event"], entry["channel"], entry["actor"]) for entry in story.history] == EXPECTED
    assert [entry["sequence"] for entry in story.history] == list(range(1, len(EXPECTED) + 1))


def test_the_history_has_all_four_channels(story):
    assert {entry["channel"] for entry in story.history} == {"hall", "web", "app", "kiosk"}


def test_the_counters_token_names_its_subject_and_its_actor(story):
    assert story.exchanged["active"]
    assert story.exchanged["channel"] == "hall"
    assert story.exchanged["act"]["sub"] != story.exchanged["sub"]


def test_the_access_log_shows_the_card_read_and_the_token_exchange(story):
    assert {
        (access["role"], access["channel"], access["what"], access["purpose"]) for access in story.accesses
    } >= EXPECTED_ACCESSES


def test_a_request_for_correction_says_what_is_missing(story):
    assert story.history[2]["note"] == texts.UPLOAD_PHOTO


def test_the_citizen_is_notified_by_mail_and_in_the_inbox(story):
    assert len(story.mails) == len(set(story.mails))
    assert not [subject for subject in story.mails if story.number in subject], (
        "the subject has the item's name instead of the number"
    )
    assert {entry["event"] for entry in story.inbox} >= {"case.submitted", "case.approved"}


def test_ratings_count_in_the_public_statistics_after_a_night(story, people, platform):
    assert story.rating["score"] == 5
    # with fewer ratings, the statistics would stay hidden
    for _ in range(5):
        number = people.file().raise_for_status().json()["number"]
        people.close(number)
        people.rate(number).raise_for_status()
    let_night_come(platform)

    def counted():
        statistics = people.sign_in("citizen").get("/api/v1/statistics/ratings").json()["items"]
        return [line for line in statistics if line["item"] == "residence-permit" and line["count"] > 0]

    wait_until("the rating is counted", counted)


def test_the_departments_subscriber_receives_each_event_once_and_in_order(story):
    assert [event["type"] for event in story.received] == [event for event, _, _ in EXPECTED]
    assert [event["sequence"] for event in story.received] == list(range(1, len(EXPECTED) + 1))


def test_no_event_contains_the_citizens_personal_data(story):
    payloads = json.dumps(story.received, ensure_ascii=False)
    assert "citizen@example.org" not in payloads
    assert "lease" not in payloads
