"""The catalogue in the database: a list is published completely or not at all, in versions, and every replica sees it.
Also its commands."""

import copy
import json
import uuid
import weakref
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import yaml
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from chassis.db import change_log
from chassis.db.job_scheduler import Due
from onehall.contracts.actors import Actor
from onehall.contracts.city import empty_directory
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import InvalidInput, ItemNotOnline, NotPermitted, ServiceUnavailable
from services.cases.casework import case_actions, case_file
from services.cases.casework.reminders import commands as reminders
from services.cases.catalogue import cache, home_page, launch_readiness, publishing, store, withdrawal, yaml_loader
from services.cases.catalogue.cache import LiveCatalogue
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.city import store as city_store
from services.cases.documents.results import queries as result_queries
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as draft_commands
from services.cases.filing.drafts import queries as draft_queries
from services.cases.lists import queries as list_queries
from tests.harness.variants import long
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import opened, transaction
from tests.support.factories.official_lists import as_csv, rows
from tests.support.servers.command_line import call_command

NOW = datetime(2026, 11, 24, 8, 0, tzinfo=UTC)
REAL_LIST = Path("../shared/data/service-items-guangan.csv")


@pytest.fixture(autouse=True)
def remove_published_items(cases_database):
    """Remove all items that the test has published, because all tests share the database."""
    yield
    with cases_database.transaction() as session:
        session.execute(
            text("DELETE FROM published_items WHERE NOT code = ANY (:shipped)"),
            {"shipped": [item.code for item in yaml_loader.shipped().all()]},
        )
        store.increment_revision(session)


class Replica:
    """The catalogue as another process has it in memory. Call it to get the catalogue. `refresh` reads changes from the
    database, which the process does by a timer."""

    def __init__(self, process, database):
        self.process, self.database = process, database

    def __call__(self):
        return self.process.current(self.database)

    def refresh(self):
        self.process.refresh(self.database)


@pytest.fixture
def replica(cases_database):
    """A function that returns the catalogue of another process, which has just started."""

    def start():
        process = LiveCatalogue()
        process.current(cases_database)
        return Replica(process, cases_database)

    return start


@pytest.fixture
def publish(cases_database):
    def publish_files(*descriptions):
        with cases_database.transaction() as session:
            return publishing.publish_files(session, descriptions, NOW)

    return publish_files


@pytest.fixture
def item():
    """The complete description of a new item."""
    description = copy.deepcopy(yaml_loader.shipped().get("elderly-card").description)
    description.pop("official_code")
    return description | {"version": 1, "code": f"card-{uuid.uuid4().hex[:8]}", "result": result_of("a-card")}


def result_of(code):
    name = {"zh-Hans": "证", "zh-Hant": "證", "en": "A card"}
    return {"code": code, "name": name, "form": "certificate", "electronic": True}


def closed(item):
    """Return the description of an item that is no longer offered online."""
    fields = ("code", "version", "name", "kind", "department", "region", "level", "audience")
    return {name: item[name] for name in fields} | {"online": False}


@pytest.fixture
def run(cases_database, tmp_path):
    """A function that runs `onehall catalogue` with these arguments. If an argument is bytes, they are written to a
    file, and the command gets the path of the file."""
    environment = {"ONEHALL_ENVIRONMENT": "local", "ONEHALL_CASES_DATABASE_URL": cases_database.url}

    def run(*arguments):
        path = tmp_path / "list.csv"
        for argument in arguments:
            if isinstance(argument, bytes):
                path.write_bytes(argument)
        words = [str(path) if isinstance(argument, bytes) else str(argument) for argument in arguments]
        return call_command(environment, "catalogue", *words)

    return run


def own_rows(count):
    """Return `count` rows of an official list. No other test has used their codes."""
    own = uuid.uuid4().hex[:9]
    return [
        row | {"item_code": f"{own}-{number}", "name": f"{own}{row['name']}"} for number, row in enumerate(rows(count))
    ]


def test_the_first_load_publishes_the_shipped_items(replica):
    catalogue = replica()()
    for shipped in yaml_loader.shipped().all():
        assert catalogue.get(shipped.code).description == shipped.description


@pytest.mark.parametrize("setting", [("ONEHALL_DEMO", "off"), ("ONEHALL_ENVIRONMENT", "production")])
def test_outside_the_demo_shipped_items_get_fixes_and_none_is_added(cases_database, item, monkeypatch, setting):
    new = item | {"code": f"{item['code']}-new"}
    cache.published(cases_database)
    with cases_database.transaction() as session:
        publishing.seed(session, [item], NOW)
    monkeypatch.setenv(*setting)
    monkeypatch.setattr(yaml_loader, "read_shipped", lambda: [item | {"version": 99, "promised_days": 1}, new])
    catalogue = cache.published(cases_database)
    assert (catalogue.get(item["code"]).version, new["code"] in catalogue) == (99, False)


def test_operators_learn_which_items_are_still_those_of_the_demo(cases_database, publish, item):
    def reported(*roles):
        with cases_database.transaction() as session:
            return launch_readiness.get_readiness(session, Actor("jane", "web", roles=roles), cache.load(session))

    cache.published(cases_database)
    with cases_database.transaction() as session:
        publishing.seed(session, [item], NOW)
    before = reported("operator")
    publish(item | {"version": 99})
    after = reported("operator")
    assert set(before["of_demo"]) - set(after["of_demo"]) == {item["code"]}
    assert after["online"][item["department"]] == before["online"].get(item["department"], 0) + 1
    with pytest.raises(NotPermitted):
        reported("officer")


def test_a_second_start_changes_nothing(replica):
    assert replica()().revision == replica()().revision


def test_a_change_reaches_every_replica(replica, publish, item):
    one, two = replica(), replica()
    publish(item)
    for each in (one, two):
        each.refresh()
    assert one().get(item["code"]).description == two().get(item["code"]).description == item
    publish(item | {"version": 2, "promised_days": 2})
    assert one().get(item["code"]).version == item["version"]
    for each in (one, two):
        each.refresh()
    assert [each().get(item["code"]).description["promised_days"] for each in (one, two)] == [2, 2]


def test_an_older_release_publishes_nothing_older(cases_database, publish, item):
    publish(item | {"version": 2})
    with cases_database.transaction() as session:
        done = publishing.seed(session, [item, item | {"version": 2, "promised_days": 1}], NOW)
        assert (done.new, done.changed) == (0, 0)
        assert cache.load(session).get(item["code"]).version == 2


def test_the_cached_catalogue_is_served_while_the_database_is_down(replica, cases_database, monkeypatch):
    read = replica()

    def unavailable():
        raise ServiceUnavailable("database")

    monkeypatch.setattr(cases_database, "transaction", unavailable)
    with pytest.raises(ServiceUnavailable):
        read.refresh()
    assert read().get("elderly-card")
    with pytest.raises(ServiceUnavailable):
        LiveCatalogue().current(cases_database)


def test_a_refresh_that_waits_for_another_keeps_no_outdated_snapshot(cases_database, publish, item):
    process = LiveCatalogue()
    outdated = weakref.ref(process.current(cases_database))
    publish(item)

    @contextmanager
    def after_another_refresh(lock):
        process._loading = lock
        process.refresh(cases_database)
        assert outdated() is None
        yield

    process._loading = after_another_refresh(process._loading)
    process.refresh(cases_database)
    assert item["code"] in process.current(cases_database)


def test_changed_content_needs_a_higher_version(publish, item):
    publish(item)
    assert publish(item).unchanged == 1
    with pytest.raises(BrokenCatalogue, match="use a higher version"):
        publish(item | {"promised_days": 1})


def test_one_invalid_item_rejects_the_whole_batch(cases_database, publish, item):
    broken = item | {"code": f"{item['code']}-2", "promised_days": 300}
    with pytest.raises(BrokenCatalogue):
        publish(item, broken)
    with cases_database.transaction() as session:
        assert item["code"] not in cache.load(session)


def test_a_published_version_is_immutable(cases_database, publish, item):
    publish(item)
    for statement in ("UPDATE item_versions SET content = '{}'", "DELETE FROM item_versions"):
        with pytest.raises(DBAPIError, match="stays as it was published"), cases_database.transaction() as session:
            session.execute(text(f"{statement} WHERE code = :code"), {"code": item["code"]})


def test_a_case_keeps_the_version_it_was_filed_under(cases_database, replica, publish, item):
    read = replica()
    citizen = Actor(subject=str(uuid.uuid4()), client="web", channel="web")
    officer = Actor(subject="dan", client="web", roles=("officer",), department=item["department"])
    publish(item)
    read.refresh()
    filing = application_checks.prepare_filing(read(), citizen, Application(item["code"], item["example"]))
    with cases_database.transaction() as session:
        number = submission.submit_case(transaction(session, catalogue=read(), now=NOW), filing)["number"]
    newer = copy.deepcopy(item) | {"version": 2}
    newer["form"]["required"].append("lives_alone")
    newer["form"]["required"].append("emergency_contact")
    publish(newer)
    read.refresh()
    form = {name: value for name, value in item["example"].items() if name != "emergency_contact"}
    with pytest.raises(InvalidInput):
        application_checks.prepare_filing(read(), citizen, Application(item["code"], form))
    with cases_database.transaction() as session:
        act_as_staff(transaction(session, officer, catalogue=read(), now=NOW), number, "request_correction", note="x")
        case_actions.act_on_case(transaction(session, citizen, catalogue=read(), now=NOW), number, "correct", form=form)
        file = case_file.get_case_file(transaction(session, citizen, catalogue=read()), number)
    assert file["case"]["item_version"] == file["item"]["version"] == 1
    assert file["case"]["form"] == form


def events_of(database, *codes):
    """Return the events about items with these codes: their type, their number and the changes that they name."""
    statement = text("SELECT body FROM outbox WHERE subject = ANY(:codes) ORDER BY id")
    with database.transaction() as session:
        events = [Envelope.from_json(body) for body in session.execute(statement, {"codes": list(codes)}).scalars()]
    return [(event.type, event.sequence, event.data.changes) for event in events]


def test_a_new_version_emits_an_event_with_the_changes_that_affect_citizens(cases_database, publish, item):
    publish(item)
    publish(item | {"version": 3, "promised_days": 1, "documents": item["documents"][:2]})
    reworded = [each | {"name": item["name"]} for each in item["documents"][:2]]
    publish(item | {"version": 4, "promised_days": 1, "documents": reworded, "keywords": {}})
    assert events_of(cases_database, item["code"]) == [("item.changed", 3, "documents limits")]


def test_importing_a_list_emits_no_events(cases_database, run):
    records = own_rows(3)
    run("import", as_csv(records))
    records[1] |= {"name": "改了名字的事项", "kind": "公共服务"}
    run("import", as_csv(records))
    assert events_of(cases_database, *(row["item_code"] for row in records)) == []


def test_importing_a_list_is_idempotent(run, replica):
    read, records = replica(), own_rows(60)
    assert run("import", as_csv(records))[:2] == (0, "60 new, 0 changed, 0 unchanged, 0 with a form here\n")
    assert run("import", as_csv(records))[:2] == (0, "0 new, 0 changed, 60 unchanged, 0 with a form here\n")
    read.refresh()
    imported = read().get(records[7]["item_code"])
    assert (imported.version, imported.is_online) == (1, False)
    with pytest.raises(ItemNotOnline):
        application_checks.prepare_filing(read(), Actor(subject="c", client="web"), Application(imported.code, {}))


def test_a_changed_row_becomes_a_version(run, replica):
    read, records = replica(), own_rows(3)
    run("import", as_csv(records))
    records[1] |= {"name": "改了名字的事项"}
    assert run("import", as_csv(records))[1] == "0 new, 1 changed, 2 unchanged, 0 with a form here\n"
    read.refresh()
    assert [read().get(row["item_code"]).version for row in records] == [1, 2, 1]
    assert read().get(records[1]["item_code"]).name["zh-Hant"] == "改了名字的事項"


def test_an_import_keeps_an_item_that_has_a_form(run, replica):
    read = replica()
    code = read().get("residence-permit").description["official_code"]
    assert run("import", as_csv([own_rows(1)[0] | {"item_code": code}]))[1] == (
        "0 new, 0 changed, 0 unchanged, 1 with a form here\n"
    )
    read.refresh()
    assert read().get("residence-permit").is_online
    assert read().get(code) is read().get("residence-permit"), "links of the official list lead to the form"


def test_an_import_never_replaces_a_fully_described_item(run, publish, item):
    assert run("import", as_csv([own_rows(1)[0] | {"item_code": "elderly-card"}]))[1].endswith("1 with a form here\n")
    publish(closed(item))
    printed = run("import", as_csv([own_rows(1)[0] | {"item_code": item["code"]}, *own_rows(1)]))[1]
    assert printed == "1 new, 0 changed, 0 unchanged, 1 with a form here\n"


def test_an_item_with_a_form_replaces_an_imported_listing(run, replica, publish, item):
    read, (official, same) = replica(), own_rows(2)
    for _ in range(2):
        same["name"] += "改"
        run("import", as_csv([official, same]))
    with pytest.raises(BrokenCatalogue, match="use version 3"):
        publish(item | {"code": same["item_code"]})
    publish(item | {"code": same["item_code"], "version": 3}, item | {"official_code": official["item_code"]})
    read.refresh()
    assert read().get(same["item_code"]).is_online
    assert read().get(official["item_code"]).code == item["code"]
    assert official["item_code"] not in [each.code for each in read().all()], "people would find it twice"


def test_a_release_changes_nothing_that_the_city_has_changed(cases_database, replica, publish, item, caplog):
    replica()
    shipped, other = item, item | {"code": f"{item['code']}-2", "result": result_of("other-card")}
    with cases_database.transaction() as session:
        publishing.seed(session, [shipped, other], NOW)
    city = closed(shipped) | {"version": 2, "department": "market-regulation"}
    publish(city)
    with cases_database.transaction() as session:
        done = publishing.seed(session, [each | {"version": 3, "promised_days": 1} for each in (shipped, other)], NOW)
        assert (done.new, done.changed) == (0, 1)
        catalogue = cache.load(session)
    assert catalogue.get(item["code"]).description == city
    assert catalogue.get(other["code"]).version == 3
    assert f"{item['code']} has a new shipped version" in caplog.text


def test_a_broken_row_imports_nothing(run, replica):
    read, records = replica(), own_rows(5)
    records[3] |= {"kind": "杂项"}
    code, printed, errors = run("import", as_csv(records))
    assert (code, printed) == (2, "")
    assert "list.csv:5: kind '杂项'" in errors
    assert "nothing was published: 1 faults" in errors
    read.refresh()
    assert records[0]["item_code"] not in read()


def test_a_department_has_one_name(run, replica):
    """The name is the same with any place name in front of it. The spelling of the list is kept."""
    read, records = replica(), own_rows(2)
    records[0] |= {"department": "区民政局"}
    records[1] |= {"department": "广安市广安区民政局"}
    assert run("import", as_csv(records))[0] == 0
    read.refresh()
    items = [read().get(row["item_code"]) for row in records]
    assert [item.department for item in items] == ["civil-affairs"] * 2
    assert [item.description["department_name"]["en"] for item in items] == ["Civil Affairs Bureau"] * 2


DISTRICT = 1_135
"""How many items the official list of a real district has."""


@pytest.mark.slow
@pytest.mark.parametrize("count", [50, long(DISTRICT)])
def test_a_whole_districts_list_is_imported_twice_without_duplicates(run, replica, count):
    read, records = replica(), own_rows(count - 3)
    online_codes = [code for item in read().all() if (code := item.description.get("official_code"))]
    records += [row | {"item_code": code} for row, code in zip(rows(3), online_codes, strict=False)]
    own, known = len(records) - 3, len(read().all())
    assert run("import", as_csv(records))[1] == f"{own:,} new, 0 changed, 0 unchanged, 3 with a form here\n"
    assert run("import", as_csv(records))[1] == f"0 new, 0 changed, {own:,} unchanged, 3 with a form here\n"
    read.refresh()
    assert len(read().all()) == known + own
    for code in online_codes:
        assert read().get(code).description["official_code"] == code


@pytest.mark.long
@pytest.mark.skipif(not REAL_LIST.is_file(), reason=f"{REAL_LIST} is not here")
def test_the_real_districts_list(run):
    first = run("import", str(REAL_LIST))
    assert first[0] == 0, first
    assert "3 with a form here" in first[1]
    assert run("import", str(REAL_LIST))[1] == "0 new, 0 changed, 1,132 unchanged, 3 with a form here\n"


def test_publishing_from_a_file(run, replica, item, tmp_path):
    read, path = replica(), tmp_path / f"{item['code']}.yaml"
    path.write_text(yaml.safe_dump(item, allow_unicode=True), encoding="utf-8")
    assert run("publish", path)[:2] == (0, "1 new, 0 changed, 0 unchanged\n")
    read.refresh()
    assert read().get(item["code"]).description == item
    path.write_text(yaml.safe_dump(item | {"version": 2, "fee": "free"}), encoding="utf-8")
    code, _, errors = run("publish", path)
    assert code == 2
    assert f"{item['code']}: $.fee" in errors


def needing(item, code, gives, *proofs):
    """Return a copy of the item with another code. The applicant needs one of the documents in `proofs`, and gets the
    document `gives` as the result."""
    document = copy.deepcopy(item["documents"][0]) | {"source": "platform", "proofs": list(proofs)}
    return copy.deepcopy(item) | {"code": f"{item['code']}-{code}", "documents": [document], "result": result_of(gives)}


@pytest.mark.slow
def test_a_circular_proof_is_not_published(cases_database, publish, item):
    one, two, three = (uuid.uuid4().hex for _ in range(3))
    first = needing(item, "a", one, two, "no-such-paper") | {"papers": {"no-such-paper": {"name": item["name"]}}}
    publish(first, needing(item, "b", two, three), needing(item, "c", three, one))
    with pytest.raises(BrokenCatalogue, match=r"circular proof: .* → .* → .* → ") as refusal:
        publish(needing(item, "a", one, two) | {"version": item["version"] + 1})
    assert refusal.value.errors[0].item == first["code"]
    with cases_database.transaction() as session:
        assert cache.load(session).get(first["code"]).description == first


def test_a_result_that_other_items_require_cannot_be_removed(publish, item):
    document_type = uuid.uuid4().hex
    publish(item | {"result": result_of(document_type)}, needing(item, "b", "b-card", document_type))
    with pytest.raises(BrokenCatalogue, match=f"strange proof: .*{document_type} → nobody gives it") as refusal:
        publish(item | {"version": item["version"] + 1, "result": result_of("another")})
    assert refusal.value.errors[0].item == f"{item['code']}-b"


def test_a_shipped_version_that_conflicts_with_published_items_is_skipped(
    cases_database, replica, publish, item, caplog
):
    replica()
    one, two = (uuid.uuid4().hex for _ in range(2))
    with cases_database.transaction() as session:
        publishing.seed(session, [item | {"result": result_of(one)}], NOW)
    publish(needing(item, "b", two, one))
    release = needing(item, "b", one, two) | {"code": item["code"], "version": item["version"] + 1}
    with cases_database.transaction() as session:
        assert publishing.seed(session, [release], NOW).new == 0
        assert cache.load(session).get(item["code"]).version == item["version"]
    assert "circular proof" in caplog.text


@pytest.mark.slow
def test_check_reports_the_errors_that_publish_would(run, publish, item, tmp_path):
    code, printed, _ = run("check")
    assert (code, printed.endswith("items, no faults\n")) == (0, True)
    assert run("check", "--shipped")[1] == f"{len(yaml_loader.shipped().all())} items, no faults\n"
    broken = item | {"documents": [item["documents"][0] | {"proofs": ["no-such-paper"]}]}
    path = tmp_path / f"{item['code']}.yaml"
    path.write_text(yaml.safe_dump(broken, allow_unicode=True), encoding="utf-8")
    for language, words in (("en", "strange proof"), ("zh-Hans", "奇葩证明"), ("zh-Hant", "沒有任何單位出具")):
        code, _, errors = run("check", path, "--language", language)
        assert code == 2
        assert words in errors
    assert run("publish", path)[0] == 2


def test_granted_fields_keep_the_order_of_the_file(cases_database):
    item = copy.deepcopy(yaml_loader.shipped().get("sole-trader").description) | {
        "code": f"licence-{uuid.uuid4().hex[:8]}"
    }
    (field,) = item["result"]["granted"]["properties"].values()
    # `jsonb` puts short keys first
    names = ["licence_number", "scope", "credit_code", "area"]
    item["result"]["granted"]["properties"] = dict.fromkeys(names, field)
    with cases_database.transaction() as session:
        store.add_versions(session, [store.NewVersion(item, publishing.digest(item), publishing.FILE)], NOW)
        version = item["code"], item["version"]
        for loaded in (store.load_version(session, *version), *store.load_versions(session, [version])):
            assert list(loaded["result"]["granted"]["properties"]) == names
            assert loaded == item


@pytest.fixture
def hangzhou(monkeypatch):
    """The commands read a declared directory. Its versions cannot be deleted, so it is not stored."""
    names = {"gaj": "公安局", "ybj": "医保局", "mzj": "民政局"}
    directory = empty_directory() | {
        "regions": [{"code": "330106", "name": {"zh-Hans": "西湖区"}}],
        "departments": [{"code": code, "name": {"zh-Hans": name}} for code, name in names.items()],
    }
    monkeypatch.setattr(city_store, "load_newest", lambda _: city_store.Version(1, directory, is_declared=True))


def loaded(database):
    with database.transaction() as session:
        return cache.load(session)


def changes_of(database, code):
    with database.transaction() as session:
        return [row.what for row in change_log.list_since(session, NOW.replace(year=2000)) if row.name == code]


def notices(database, citizen):
    statement = text(
        "SELECT body FROM outbox WHERE body LIKE :account AND routing_key ~ '^(draft|reminder)' ORDER BY id"
    )
    with database.transaction() as session:
        bodies = session.execute(statement, {"account": f"%{citizen.subject}%"}).scalars()
        return [(event["type"], event["data"].get("successor")) for event in map(json.loads, bodies)]


@pytest.mark.usefixtures("hangzhou")
def test_a_short_template_stays_a_source_when_it_is_copied(run, tmp_path):
    command = ("copy", "road-occupation", "--department", "民政局", "--region", "西湖区")
    assert run(*command, "--output", tmp_path)[0] == 0
    assert "road-occupation-330106: published." in run(*command)[1]
    assert "published before" in run(*command)[1]
    assert run("publish", tmp_path / "road-occupation-330106.yaml")[1] == "0 new, 0 changed, 1 unchanged\n"
    assert "kind: time-period" in run("export", "road-occupation-330106")[1]
    assert "choose another --code" in run(*command, "--code", "elderly-card")[2]


@pytest.mark.usefixtures("hangzhou")
def test_a_joint_template_is_copied_once_with_its_parts(cases_database, run, tmp_path):
    command = ("copy", "birth", "--department", "民政局", "--region", "西湖区", "--part", "newborn-social-card=mzj")
    code, _, errors = run("copy", "birth", "--department", "名政局", "--region", "西湖区")
    assert (code, "did you mean 民政局" in errors) == (2, True)
    code, printed, errors = run(*command)
    assert code == 0, errors
    assert "check fee: 每年400元" in printed
    catalogue = loaded(cases_database)
    parts = [catalogue.get(part.item) for part in catalogue.get("birth-330106").parts]
    assert [(part.department, part.region) for part in parts] == [(each, "330106") for each in ("gaj", "ybj", "mzj")]
    assert run(*command)[1].endswith("published before, and unchanged\n")
    assert changes_of(cases_database, "birth-330106") == ["copied from birth"]
    assert run(*command, "--output", tmp_path)[0] == 0
    assert run("publish", tmp_path / "birth-330106.yaml") == (0, "0 new, 1 changed, 0 unchanged\n", "")

    code, _, errors = run("withdraw", parts[0].code)
    assert (code, "it is a part of birth-330106" in errors) == (2, True)
    assert run("withdraw", "birth-330106", parts[0].code)[0] == 0
    assert loaded(cases_database).get("birth-330106").is_joint
    assert "name it as well" in run("restore", "birth-330106")[2]


def test_a_withdrawn_item_is_not_found_or_filed_and_its_cases_go_on(cases_database, run, publish, item):
    item["name"] = dict.fromkeys(item["name"], "养犬登记")
    item["result"] |= {
        "code": item["code"],
        "valid_months": 1,
        "renewable_days_before_end": 60,
        "fields": ["full_name"],
    }
    publish(item)
    code, before = item["code"], loaded(cases_database)
    citizen = Actor(subject=str(uuid.uuid4()), client="web", channel="web", acr=3)
    officer = Actor(subject="dan", client="web", roles=("officer",), department=item["department"])
    application, drafts = Application(code, item["example"]), [str(uuid.uuid4()) for _ in range(2)]
    with opened(cases_database, actor=citizen, catalogue=before) as tx:
        number = submission.submit_case(tx, application_checks.prepare_filing(before, citizen, application))["number"]
        for draft in drafts:
            draft_commands.save_draft(tx, draft, code, {}, 0)
    assert "did you mean sole-trader" in run("withdraw", code, "--successor", "sole-tradr")[2]
    for successor in ("residence-permit", "sole-trader", "sole-trader"):
        assert run("withdraw", code, "--successor", successor)[0] == 0

    after = loaded(cases_database)
    assert code not in [each.code for each in (*after.search(None).items, *after.search("养犬登记").items)]
    assert code not in str(home_page.guide(after, {code: 1}))
    assert withdrawal.withdrawal_view(after, after.get(code))["withdrawn"]["successor"]["item"] == "sole-trader"
    assert after.issuer_of(code).code == code
    with pytest.raises(ItemNotOnline):
        application_checks.prepare_filing(after, citizen, application)
    with opened(cases_database, actor=officer, catalogue=after) as tx:
        for action in ("accept", "approve"):
            act_as_staff(tx, number, action, versions="*")
        assert [each["number"] for each in list_queries.list_cases(tx, None, None, {"q": "养犬登记"})["items"]] == [
            number
        ]
    with opened(cases_database, actor=citizen, catalogue=after) as tx:
        assert draft_queries.get_draft(tx, drafts[0])["draft"]["is_withdrawn"]
        assert not result_queries.get_result(tx, number)["may_renew"]
        reminders.remind_of_renewal(tx, Due(number, tx.now, {}))
        reminders.remind_to_apply(tx, Due("", tx.now + timedelta(days=2), {"applicant": citizen.subject, "item": code}))
    assert notices(cases_database, citizen) == [("draft.item-withdrawn", "residence-permit")]

    assert run("restore", code)[:2] == (0, f"{code}: published again\n")
    with opened(cases_database, actor=citizen, catalogue=loaded(cases_database)) as tx:
        assert not draft_queries.get_draft(tx, drafts[0])["draft"]["is_outdated"]
        assert result_queries.get_result(tx, number)["may_renew"]
    assert events_of(cases_database, code) == []
    assert changes_of(cases_database, code)[1:] == ["withdrawn, successor sole-trader", "restored"]


def test_only_a_newer_file_revives_a_withdrawn_item(cases_database, run, publish, item):
    official, listed = own_rows(2)
    item["official_code"] = official["item_code"]
    run("import", as_csv([official, listed]))
    with cases_database.transaction() as session:
        publishing.seed(session, [item], NOW)
        assert item["code"] in store.list_still_shipped(session)
        withdrawal.withdraw(session, [item["code"], listed["item_code"]], None, NOW)
        publishing.seed(session, [item | {"version": 9}], NOW)
    assert run("import", as_csv([official, listed]))[1].endswith("0 with a form here, 2 withdrawn\n")
    assert not {item["code"], official["item_code"], listed["item_code"]} & {
        each.code for each in loaded(cases_database).search(None).items
    }
    with pytest.raises(BrokenCatalogue, match="withdrawn; to publish it again, use version 3"):
        publish(item | {"version": 2})
    publish(item | {"version": 3})
    assert loaded(cases_database).get(item["code"]).is_online
    assert events_of(cases_database, item["code"]) == []


def test_an_import_finds_departments_in_the_directory_and_keeps_item_codes(cases_database, run, request):
    number = str(uuid.uuid4().int)[:12]
    known, new = (row | {"region": "330106"} for row in own_rows(2))
    known |= {"item_code": number, "department": "区民政局"}
    run("import", as_csv([known]))
    request.getfixturevalue("hangzhou")
    _, printed, warnings = run(
        "import", as_csv([known | {"item_code": f"00{number}"}, new | {"department": "区林业局"}])
    )
    assert printed.startswith("1 new, 1 changed")
    assert loaded(cases_database).get(number).department == "mzj"
    assert [line.partition(" in 1 rows")[0] for line in warnings.splitlines() if line.startswith("warning")] == [
        "warning: new department 林业局 (forestry)"
    ]
