"""Sources in the database: importing, opening, exporting and publishing them."""

from datetime import UTC, datetime

import pytest
import yaml
from sqlalchemy import text

from services.cases.catalogue import cache, publishing, store, withdrawal
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.source import question_compiler
from services.cases.catalogue.source.publishing import MAX_BULLETINS, apply, plan_import, plan_opening
from tests.support.servers.command_line import call_command

NOW = datetime(2026, 11, 24, 8, 0, tzinfo=UTC)


def guide(code, **changes):
    source = {
        "code": code,
        "generated": True,
        "name": "犬只登记",
        "department": "public-security",
        "region": "511602",
        "promised_days": 3,
        "statutory_days": 10,
        "documents": {"vaccination": {"name": "免疫证明"}, "form": {"name": "登记申请表"}},
    }
    return {key: value for key, value in (source | changes).items() if value is not None}


class Importer:
    def __init__(self, database):
        self.database = database

    def apply(self, plan):
        with self.database.transaction() as session:
            apply(session, plan, NOW)
        return plan

    def imports(self, *sources):
        return self.apply(plan_import(self.database, sources))

    def opens(self, *codes, online=True):
        return self.apply(plan_opening(self.database, codes, online=online))

    def item(self, code):
        with self.database.transaction() as session:
            return store.load_version(session, code, dict(store.list_published(session))[code])

    def withdraws(self, code):
        with self.database.transaction() as session:
            withdrawal.withdraw(session, [code], None, NOW)

    def count_events(self):
        with self.database.transaction() as session:
            return session.execute(text("SELECT count(*) FROM outbox")).scalar_one()


@pytest.fixture
def city(cases_database):
    cache.published(cases_database)
    return Importer(cases_database)


def test_an_import_changes_only_what_differs_and_keeps_a_service_open(city, monkeypatch):
    assert city.imports(guide("A1"), guide("A2")).new == ["A1", "A2"]
    assert not city.item("A1")["online"]
    assert "form" not in city.item("A1")
    city.opens("A1", "A2")
    assert [each["code"] for each in city.item("A1")["documents"]] == ["vaccination", "form"]

    monkeypatch.setitem(question_compiler.defaults()["steps"], "decide", "新版本的措辞")
    plan = city.imports(guide("A1", promised_days=2), guide("A2"))
    assert (plan.changed, plan.unchanged) == (["A1"], ["A2"])
    assert [city.item("A1")[key] for key in ("online", "version", "promised_days")] == [True, 3, 2]


def test_a_closed_service_keeps_the_form_of_its_cases_through_imports_and_withdrawal(city):
    city.imports(guide("B1"))
    city.opens("B1")
    opened = city.item("B1")
    city.opens("B1", online=False)
    assert city.item("B1") == opened | {"online": False, "version": 3}
    city.imports(guide("B1", promised_days=1))
    city.withdraws("B1")
    assert city.imports(guide("B1")).skipped == city.opens("B1").skipped == {"B1": "withdrawn"}
    with city.database.transaction() as session:
        withdrawal.restore(session, ["B1"], NOW)
    assert (city.item("B1")["online"], city.item("B1")["form"]) == (False, opened["form"])
    assert city.opens("B1").changed == city.imports(guide("B1")).changed == ["B1"]


def test_what_cannot_be_done_is_skipped_with_its_reason(city):
    plan = city.imports(guide("C1", statutory_days=None), guide("C2"), guide("elderly-card"))
    assert plan.skipped == {"elderly-card": "edited"}
    assert city.opens("C1", "C2", "C3").skipped == {"C1": "missing-limit", "C3": "unknown"}
    assert city.imports(guide("C2", statutory_days=None)).skipped == {"C2": "missing-limit"}
    assert city.opens("elderly-card", online=False).skipped == {"elderly-card": "no-source"}


def test_an_invalid_guide_is_found_among_equal_valid_ones(city):
    with pytest.raises(BrokenCatalogue) as broken:
        city.imports(guide("D1"), guide("D2", promised_days=11), guide("D3", kind="odd"), guide("D4", kind="odd"))
    assert [each.item for each in broken.value.errors] == ["D2", "D3", "D4"]


def test_an_item_that_release_0_4_imported_gets_its_guide(city):
    old = {"code": "E1", "version": 1, "online": False, "name": {"zh-Hans": "犬只登记", "zh-Hant": "犬隻登記"}}
    old |= {"kind": "other", "department": "public-security", "region": "511602", "level": "county", "audience": "any"}
    with city.database.transaction() as session:
        store.add_versions(session, [store.NewVersion(old, publishing.digest(old), publishing.IMPORT)], NOW)
    assert city.opens("E1").skipped == {"E1": "no-source"}
    assert city.imports(guide("E1")).changed == city.opens("E1").changed == ["E1"]


def test_a_plan_overwrites_nothing_that_has_happened_since(city):
    city.imports(guide("F1"), guide("F2"))
    plan = plan_import(city.database, [guide(code, promised_days=1) for code in ("F1", "F2", "F3")])
    city.opens("F1")
    city.withdraws("F2")
    city.imports(guide("F3", promised_days=1))
    city.apply(plan)
    assert (plan.changed, plan.skipped, plan.unchanged) == (["F1"], {"F2": "withdrawn"}, ["F3"])
    assert (city.item("F1")["online"], city.item("F1")["promised_days"]) == (True, 1)


def test_only_a_few_changes_of_open_services_are_announced(city):
    codes, before = [f"G{number}" for number in range(MAX_BULLETINS + 1)], city.count_events()
    city.imports(*map(guide, codes))
    city.imports(guide("G0", promised_days=4))
    city.opens(*codes)
    city.imports(*(guide(code, promised_days=2) for code in codes))
    city.opens("G1", online=False)
    assert city.count_events() == before
    city.imports(guide("G0"), guide("G1"))
    assert city.count_events() == before + 1


@pytest.fixture
def run(cases_database):
    environment = {"ONEHALL_ENVIRONMENT": "local", "ONEHALL_CASES_DATABASE_URL": cases_database.url}
    return lambda *arguments: call_command(environment, "catalogue", *arguments)


@pytest.fixture
def publish(run, tmp_path):
    def publish(written):
        path = tmp_path / f"{yaml.safe_load(written)['code']}.yaml"
        path.write_text(written)
        return "".join(run("publish", str(path))[1:])

    return publish


def test_an_edited_guide_is_left_alone_by_imports_and_still_opens_and_closes(city, run, publish):
    city.imports(guide("H1"))
    exported = run("export", "H1")[1]
    assert publish(exported) == "0 new, 0 changed, 1 unchanged\n"
    edited = exported + "asks: {犬只: {dog_name: 犬名}}\n"
    assert publish(edited) == "0 new, 1 changed, 0 unchanged\n"
    assert city.imports(guide("H1")).skipped == {"H1": "edited"}
    assert city.opens("H1").changed == ["H1"]
    publish(edited + "fee: 20\n")
    assert (city.item("H1")["online"], city.item("H1")["fee"]["amount"]) == (True, "20")
    assert city.opens("H1", online=False).changed == ["H1"]
    assert "version 5 is published" in publish(edited + "version: 2\n")
    assert run("check")[0] == 0


def test_districts_are_published_together_and_a_withdrawn_one_stays_so(city, run, publish):
    source = guide("dogs", generated=None, regions={"511603": {"promised_days": 5}})
    assert publish(yaml.safe_dump(source)) == "2 new, 0 changed, 0 unchanged\n"
    city.withdraws("dogs")
    assert "catalogue restore dogs" in publish(yaml.safe_dump(source | {"fee": 0}))
    assert (city.item("dogs")["online"], city.item("dogs-511603")["online"]) == (False, True)
    assert yaml.safe_load(run("export", "dogs")[1]) == source | {"fee": 0}
    assert "did you mean dogs?" in run("export", "dog")[2]


def test_a_long_copy_does_not_become_the_issuer(city, run, publish):
    exported = run("export", "elderly-card")[1]
    assert publish(exported) == "0 new, 0 changed, 1 unchanged\n"
    printed = publish(exported.replace("code: elderly-card", "code: a-copy"))
    assert all(words in printed for words in ("1 new", "same official code", "elderly-card issues"))
    assert cache.published(city.database).issuer_of("elderly-concession-card").code == "elderly-card"
