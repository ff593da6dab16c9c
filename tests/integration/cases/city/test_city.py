"""The city's directory and site settings: who may change them, what follows a change, and the places file."""

import base64
import hashlib
import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import product

import pytest
import yaml
from sqlalchemy import event, text
from sqlalchemy.engine import Engine

from chassis.db import job_scheduler, startup_log
from chassis.domain import opening_hours, places_file
from chassis.domain.working_days import day_of
from cli.common import city_context
from cli.doctor import tables
from onehall.contracts.actors import Actor
from onehall.contracts.city import empty_directory
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TextChanged
from services.cases.catalogue.yaml_loader import shipped
from services.cases.city import booking_impact
from services.cases.hall_queue import booking_review
from services.cases.hall_queue import store as tickets
from services.cases.integrations.subscriptions import commands as subscriptions
from tests.support.cases.city import Replica
from tests.support.cases.transactions import transaction
from tests.support.cases.workflow import Work
from tests.support.diagnostics import run_check
from tests.support.servers.command_line import call_command

OPERATOR = Actor("olga", "web", roles=("operator",))
NOBODY = {"departments": [], "halls": []}
HOURS = {"periods": [{"days": [6], "times": [["09:00", "11:30"]]}]}
REGION = {"code": "330102", "name": {"zh-Hans": "临江区"}}
HOUSING = {"code": "housing", "name": {"zh-Hans": "住建局"}, "aliases": ["建设局"]}
OFFICE = {"code": "housing.330102", "department": "housing", "region": "330102", "phone": "0571-1234567"}
HALL = {"code": "east", "region": "330102", "name": {"zh-Hans": "东区大厅"}, "opening": HOURS}
CITY = {"regions": [REGION], "departments": [HOUSING], "offices": [OFFICE], "halls": [HALL]}


@pytest.fixture(autouse=True)
def no_city(cases_database):
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM city_versions; DELETE FROM changes; DELETE FROM process_starts"))


@pytest.fixture
def demo(cases_database):
    return Replica(cases_database)


@pytest.fixture
def run(servers):
    return partial(call_command, servers.environment)


def change(replica, *, delete=None, in_use=NOBODY, revision=None, dry_run=False, **put):
    read = replica.call("get_city_source", actor=OPERATOR)["revision"] if revision is None else revision
    sent = {"put": empty_directory() | put, "delete": delete or {}}
    return replica.call("change_directory", sent, read, in_use, dry_run, actor=OPERATOR)


def entry(replica, kind, code, rpc="get_city"):
    return next((each for each in replica.call(rpc, actor=OPERATOR)["directory"][kind] if each["code"] == code), None)


def rules(result):
    return [(each["code"], each["rule"]) for each in result["errors"]]


def test_only_the_demo_has_the_shipped_places(cases_database):
    empty = Replica(cases_database, environment="production").call("get_city")
    assert (empty["is_declared"], empty["directory"]["halls"], empty["directory"]["offices"]) == (False, [], [])
    assert entry(Replica(cases_database), "halls", "civic-centre")["opening"]["periods"][0]["days"] == "working"


def test_only_operators_edit_the_city(demo):
    others = [{"roles": ()}, {"roles": ("officer", "supervisor")}, {"act": "somebody"}, {"subject": "web"}]
    calls = {"get_city_source": (), "save_site": ({}, 1), "change_directory": ({"put": CITY}, 1, NOBODY)}
    calls["save_identity_requirement"] = ("required",)
    for fields, (method, arguments) in product(others, calls.items()):
        with pytest.raises(NotPermitted):
            demo.call(method, *arguments, actor=replace(OPERATOR, **fields))


def test_the_demand_for_a_verified_identity_survives_other_changes(demo):
    with pytest.raises(InvalidInput):
        demo.call("save_identity_requirement", "yes", actor=OPERATOR)
    assert "needs_verified_identity" not in demo.call("get_item", "residence-permit")
    demo.call("save_identity_requirement", "required", actor=OPERATOR)
    change(demo, **CITY)
    assert demo.call("get_item", "residence-permit")["needs_verified_identity"]


def test_a_change_is_a_logged_version_that_other_replicas_load(demo, cases_database, seeded, run):
    with seeded.transaction() as session:
        subject = session.execute(text("SELECT subject FROM accounts WHERE username = 'operator'")).scalar_one()
    demo.call("save_site", {"phone": "12345"}, 1, actor=replace(OPERATOR, subject=subject))
    other = Replica(cases_database)
    before = other.call("get_city")
    assert change(demo, dry_run=True, **CITY)["revision"] == 2
    result = change(demo, referrals=[{"code": "pool", "name": {"zh-Hans": "游泳馆办卡"}}], **CITY)
    assert (result["revision"], result["errors"], len(result["differences"])) == (3, [], 5)
    assert entry(demo, "halls", "east")["name"] == {"zh-Hans": "东区大厅", "zh-Hant": "東區大廳", "en": "东区大厅"}
    assert entry(demo, "halls", "east", "get_city_source") == HALL
    assert change(demo, **CITY) == {"revision": 3, "differences": [], "errors": []}

    assert other.call("get_city", before["tag"]) is None
    other.call("refresh_catalogue")
    assert other.call("get_city", before["tag"]) == demo.call("get_city")
    assert other.call("list_items", "游泳馆")["elsewhere"][0]["code"] == "pool"
    officer = Actor("dan", "web", roles=("officer",), department="housing", hall="east")
    assert other.call("list_places", "housing", actor=officer)["halls"].keys() == {"east"}
    logged = {(line["what"], line["says"]) for line in json.loads(run("changes", "--json")[1])["lines"]}
    assert {("hall east", "added by olga"), ("site settings", "changed (phone) by operator")} <= logged

    tag = other.call("get_city")["tag"]
    statements = []

    def count(*arguments):
        statements.append(arguments[2])

    event.listen(Engine, "before_cursor_execute", count)
    try:
        other.call("get_city", tag)
        other.call("refresh_catalogue")
    finally:
        event.remove(Engine, "before_cursor_execute", count)
    assert statements == ["SELECT revision FROM catalogue_revision"]


def test_a_replica_that_has_not_loaded_a_change_never_hands_out_the_old_city(demo, cases_database):
    asked_after_save, polled = Replica(cases_database), Replica(cases_database)
    assert asked_after_save.call("get_city") == polled.call("get_city")
    change(demo, **CITY)
    newest = demo.call("get_city")
    assert asked_after_save.call("get_city") == newest
    assert polled.call("get_city", newest["tag"]) is None


def test_only_a_change_of_the_same_entry_is_a_conflict(demo):
    read = change(demo, **CITY)["revision"]
    change(demo, halls=[HALL | {"phone": "12345"}])
    assert change(demo, revision=read, regions=[REGION | {"name": {"zh-Hans": "滨江区"}}])["errors"] == []
    assert demo.call("save_site", {"phone": "12345"}, read, actor=OPERATOR) == read + 3
    with pytest.raises(TextChanged):
        change(demo, revision=read, halls=[HALL | {"phone": "12346"}])
    with pytest.raises(TextChanged):
        demo.call("save_site", {"phone": "12346"}, read, actor=OPERATOR)
    assert entry(demo, "halls", "east")["phone"] == "12345"


def test_what_is_in_use_can_be_closed_but_not_deleted(demo, cases_database):
    change(
        demo, departments=[HOUSING, {"code": "water", "name": {"zh-Hans": "水务局"}}], regions=[REGION], halls=[HALL]
    )
    number = Work(cases_database, Actor("citizen", "web")).file()
    subscriber = Actor("program", "program", department="human-resources", scopes=("events",))
    now = datetime.now(UTC)
    request = subscriptions.prepare(shipped(), subscriber, "all", {}, delivery="amqp", url=None, start="now", now=now)
    with cases_database.transaction() as session:
        subscriptions.create_subscription(session, request, None, now)
        moved = "UPDATE cases SET filed_hall = 'chengdu-centre', region = '511603' WHERE number = :number"
        # as if the department had lost its last service item since
        session.execute(text("UPDATE subscriptions SET owner = 'water'"))
        session.execute(text(moved), {"number": number})
    delete = {
        "regions": ["330102", "511602"],
        "departments": ["housing", "water", "civil-affairs"],
        "offices": ["civil-affairs.511602", "civil-affairs.511603", "civil-affairs.510104"],
        "halls": ["chengdu-centre", "chongqing-centre", "civic-centre"],
    }
    refused = change(demo, delete=delete, in_use={"departments": ["housing"], "halls": ["civic-centre"]})
    assert dict(rules(refused)) == {
        "511602": "used-by-items",
        "330102": "used-by-halls",
        "civil-affairs": "used-by-items",
        "housing": "used-by-staff",
        "water": "used-by-subscriptions",
        "civil-affairs.511602": "used-by-items",
        "civil-affairs.511603": "used-by-cases",
        "civic-centre": "used-by-staff",
        "chengdu-centre": "used-by-cases",
    }
    assert entry(demo, "halls", "chongqing-centre")
    assert ("west", "required") in rules(change(demo, delete={"regions": ["330102"]}, halls=[{"code": "west"}]))
    unused = {"regions": ["330102"], "departments": ["housing"], "halls": ["east"]}
    assert change(demo, delete=unused)["errors"] == []
    assert entry(demo, "halls", "east") is None

    change(demo, halls=[entry(demo, "halls", "civic-centre", "get_city_source") | {"closed": True}])
    assert demo.call("get_item", "residence-permit")["contacts"]["halls"] == []
    officer = Actor("dan", "web", roles=("officer",), department="civil-affairs", hall="civic-centre")
    assert demo.call("list_places", "civil-affairs", actor=officer)["regions"].keys() == {"511602"}
    assert demo.call("list_halls_for", "511602") == ["civic-centre"]


def test_the_first_save_keeps_what_was_in_use_before(cases_database):
    Replica(cases_database, places_file=places_file.SHIPPED_FILE).call("get_city")
    replica = Replica(cases_database, environment="production")
    assert change(replica, in_use={"departments": ["transport"], "halls": ["west", "east"]}, **CITY)["errors"] == []
    change(replica, in_use={"departments": ["housng"], "halls": ["nowhere"]}, halls=[HALL | {"phone": "12345"}])
    city = replica.call("get_city")
    names = {each["code"]: each["name"]["zh-Hans"] for each in city["directory"]["departments"]}
    assert (city["is_declared"], city["undeclared_halls"]) == (True, ["west"])
    assert (names["transport"], names["civil-affairs"], "housng" in names) == ("交通运输局", "民政局", False)


def test_site_settings_with_a_logo(demo):
    logo = b"a picture"
    digest = hashlib.sha256(logo).hexdigest()
    site = {"name": {"zh-Hans": "临江政务"}, "logo": digest}
    for pictures in (None, {digest: base64.b64encode(b"another").decode()}):
        with pytest.raises(InvalidInput):
            demo.call("save_site", site, 1, pictures, actor=OPERATOR)
    with pytest.raises(NotFound):
        demo.call("get_city_picture", digest)
    revision = demo.call("save_site", site, 1, {digest: base64.b64encode(logo).decode()}, actor=OPERATOR)
    demo.call("save_site", site | {"phone": "12345"}, revision, actor=OPERATOR)
    assert demo.call("get_city")["site"]["name"]["zh-Hant"] == "臨江政務"
    assert base64.b64decode(demo.call("get_city_picture", digest)) == logo


def test_a_places_file_wins_until_it_is_moved_in(cases_database, servers, run, tmp_path, monkeypatch):
    file = tmp_path / "places.yaml"
    file.write_text(places_file.SHIPPED_FILE.read_text().replace("civic-centre", "Own_Hall"))
    with_file = Replica(cases_database, places_file=file)
    assert rules(change(with_file, **CITY)) == [("", "places-file")]
    with_file.call("save_site", {"phone": "12345"}, 0, actor=OPERATOR)
    shown = with_file.call("get_city")
    assert (shown["source"], shown["site"]) == ("file", {"phone": "12345"})

    for name, value in servers.environment.items():
        monkeypatch.setenv(name, value)
    # the import would add the departments of the staff that other tests have left
    monkeypatch.setattr(city_context, "in_use", lambda: NOBODY)

    def findings(has_file):
        for process in ("cases", "rating"):
            url = servers.environment[f"ONEHALL_{process.upper()}_DATABASE_URL"]
            startup_log.save(url, process, "-", {"": "0", "ONEHALL_PLACES_FILE": str(int(process in has_file))}, "")
        return [
            found.code for found in run_check(tables.find, 60) if found.to_line().what in ("directory", "stored cases")
        ]

    assert findings(["cases", "rating"]) == []
    assert "dry run" in run("city", "import", str(file), "--dry-run")[1]
    assert "added: hall Own_Hall" in run("city", "import", str(file))[1]
    assert "0 added, 0 changed, 0 deleted" in run("city", "import", str(file))[1]
    assert (findings(["cases", "rating"]), findings(["rating"]), findings([])) == (
        ["directory-hidden"],
        ["places-file-differs"],
        [],
    )
    without = Replica(cases_database)
    assert without.call("get_city")["directory"] == shown["directory"]
    assert without.call("get_item", "residence-permit") == with_file.call("get_item", "residence-permit")
    assert yaml.safe_load(run("city", "export")[1]) == yaml.safe_load(file.read_text())


def test_an_export_shows_the_same_and_loses_nothing_when_it_comes_back(demo, cases_database, run, tmp_path):
    township = {"code": "330102001", "name": {"zh-Hans": "湖滨街道"}}
    own = [{"code": "pool", "name": {"zh-Hans": "游泳馆"}}, {"code": "school", "closed": True}]
    halls = [HALL | {"region": "330102001", "hours": {"zh-Hans": "须预约"}, "map_url": "https://example.org/map"}]
    assert change(demo, **CITY | {"regions": [REGION, township], "halls": halls, "referrals": own})["errors"] == []
    file = tmp_path / "exported.yaml"
    assert run("city", "export", str(file)) == (0, "", "")
    written = yaml.safe_load(file.read_text())["halls"]["east"]
    assert (written["region"], written["hours"]["zh-Hans"]) == ("330102", "周六 9:00–11:30；须预约")
    rolled_back = Replica(cases_database, places_file=file)
    assert rolled_back.call("get_item", "residence-permit") == demo.call("get_item", "residence-permit")
    assert "0 added, 0 changed, 0 deleted" in run("city", "import", str(file))[1]


def test_lines_name_known_services(demo):
    def refusals(item):
        line = {"letter": "A", "name": {"zh-Hans": "综合"}, "minutes": 10, "places": 2, "bookable": 1, "items": [item]}
        result = change(demo, dry_run=True, **CITY | {"halls": [HALL | {"lines": [line]}]})
        return [each["rule"] for each in result["errors"]]

    assert (refusals("residence-permit"), refusals("nothing")) == ([], ["line-item"])


CLERK = Actor("carol", "hall", "hall", roles=("clerk",), hall="east")
ALL_DAYS = opening_hours.parse("每天 9:00-12:00").opening
LINE = {"letter": "A", "name": {"zh-Hans": "综合"}, "minutes": 10, "places": 2, "bookable": 1, "opening": ALL_DAYS}
BOOKABLE = HALL | {"region": "511602", "address": {"zh-Hans": "东街1号"}, "lines": [LINE]}


def day_in(days):
    return (day_of(datetime.now(UTC)) + timedelta(days=days)).isoformat()


def test_a_preview_lists_the_bookings_that_a_change_affects(demo, cases_database):
    def preview(**fields):
        result = change(demo, dry_run=True, halls=[BOOKABLE | fields])
        assert rules(result) == []
        return [(group["day"], group["times"], group["reason"]) for group in result.get("bookings", ())]

    day = day_in(3)
    change(demo, halls=[BOOKABLE])
    caller = {"name": "", "phone": "13800000000"}
    booking = demo.call("book_for_caller", "residence-permit", f"{day}T11:50:00+08:00", None, caller, actor=CLERK)
    for reason, fields in (
        ("closed", {"opening": HOURS | {"closed": [[day, day]]}}),
        ("closed", {"closed": True}),
        ("line", {"lines": []}),
        ("line", {"lines": [LINE | {"items": ["elderly-card"]}]}),
        ("hours", {"lines": [LINE | {"minutes": 15}]}),
        ("address", {"address": {"zh-Hans": "西街2号"}}),
    ):
        assert preview(**fields) == [(day, ["11:50"], reason)]
    assert preview(lines=[LINE | {"bookable": 0}]) == []
    assert rules(change(demo, delete={"halls": ["east"]})) == [("east", "line-booked")]
    change(demo, halls=[BOOKABLE | {"address": {"zh-Hans": "西街2号"}}])
    job_scheduler.run_due(
        cases_database,
        "cases",
        booking_impact.RELOCATED,
        lambda session, due: booking_review.announce_address(transaction(session), due),
        datetime.now(UTC) + timedelta(minutes=1),
    )
    assert [visit["state"] for visit in demo.call("get_booked_day", actor=CLERK)["to_call"]] == ["booked"]
    demo.call("cancel_booking", booking, actor=CLERK)


def test_clerks_and_operators_edit_the_same_closed_days(demo):
    first, second, third, later = map(day_in, (5, 6, 7, 9))
    change(demo, halls=[BOOKABLE | {"opening": HOURS | {"closed": [[first, third]]}}])
    assert demo.call("get_booked_day", second, actor=CLERK)["is_closed"]
    demo.call("reopen_hall_day", second, actor=CLERK)
    demo.call("close_hall_day", later, actor=CLERK)
    assert entry(demo, "halls", "east")["opening"]["closed"] == [[first, first], [third, third], [later, later]]
    days = demo.call("get_free_times", "residence-permit", "east", actor=CLERK)["days"]
    assert {first, second, third, later}.intersection(days) == {second}


def test_a_hall_with_bookings_cannot_be_deleted(demo, cases_database):
    line = {"letter": "A", "name": {"zh-Hans": "综合"}, "minutes": 10, "places": 2, "bookable": 1}
    assert rules(change(demo, **CITY | {"halls": [HALL | {"lines": [line]}]})) == []
    with cases_database.transaction() as session:
        day = tickets.lock_day(session, "east", datetime.now(UTC).date()).day
        booking = tickets.add(session, tickets.Ticket(hall="east", line="A", day=day, state="booked"))
    assert rules(change(demo, delete={"halls": ["east"]})) == [("east", "line-booked")]
    assert rules(change(demo, halls=[HALL | {"lines": [line | {"bookable": 0}]}])) == []
    with cases_database.transaction() as session:
        tickets.change(session, booking, state="cancelled")
    assert rules(change(demo, dry_run=True, delete={"halls": ["east"]})) == []
