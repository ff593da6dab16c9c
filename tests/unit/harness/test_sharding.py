"""Which worker runs which test files, and in which order."""

from pathlib import Path

from tests.harness import durations
from tests.harness.durations import Duration
from tests.harness.sharding import ALERTS, CHAOS, JOURNEYS, OWN_PLATFORM, divide, find_suspects, get_group, plan
from tests.support.repository import ROOT, find_files

SECONDS = {
    "tests/e2e/test_b.py": 10,
    "tests/e2e/test_a.py": 10,
    "tests/e2e/test_c.py": 30,
    "tests/unit/test_a.py": 5,
    JOURNEYS: 200,
    "tests/integration/test_b.py": 10,
    "tests/integration/test_a.py": 20,
}


def test_no_folder_is_split_if_other_files_even_out_the_workers() -> None:
    assert divide(SECONDS, 2) == [
        ["tests/integration/test_a.py", "tests/integration/test_b.py"],
        ["tests/e2e/test_a.py", "tests/e2e/test_b.py", "tests/e2e/test_c.py"],
    ]


def test_otherwise_workers_get_consecutive_files_of_about_the_same_duration() -> None:
    assert divide(SECONDS | {JOURNEYS: 1}, 2) == [
        ["tests/integration/test_a.py", "tests/integration/test_b.py", "tests/e2e/test_a.py"],
        ["tests/e2e/test_b.py", "tests/e2e/test_c.py"],
    ]


def test_the_plan_does_not_depend_on_the_order_of_collection() -> None:
    assert plan(dict(reversed(SECONDS.items())), (), 2) == plan(SECONDS, (), 2)


def test_no_file_is_left_out_or_run_twice_with_any_number_of_workers() -> None:
    for workers in range(1, 9):
        files = [file for shard in divide(SECONDS, workers) for file in shard]
        assert sorted(files) == sorted(SECONDS.keys() - {"tests/unit/test_a.py", JOURNEYS})


def test_any_worker_may_take_the_files_without_shared_servers_and_begins_with_the_longest() -> None:
    assert plan({"tests/unit/test_a.py": 500, JOURNEYS: 200}, (), 2) == [["tests/unit/test_a.py", JOURNEYS]] * 2


def test_suspects_come_first_and_stay_with_their_worker() -> None:
    first, second = plan(SECONDS, {"tests/e2e/test_c.py", JOURNEYS}, 2)
    assert second == [
        "tests/e2e/test_c.py",
        JOURNEYS,
        "tests/e2e/test_a.py",
        "tests/e2e/test_b.py",
        "tests/unit/test_a.py",
    ]
    assert "tests/e2e/test_c.py" not in first


def test_a_suspect_has_changed_or_failed_or_is_named_after_a_changed_module() -> None:
    changed = ["tests/e2e/test_a.py", "gateway/c.py", "README.md"]
    failed = ["tests/chaos/test_city.py::test_it[a]"]
    assert find_suspects([*SECONDS, CHAOS], changed, failed) == {"tests/e2e/test_a.py", "tests/e2e/test_c.py", CHAOS}


def test_the_chaos_tests_stay_together_except_for_the_alerts() -> None:
    files = find_files(CHAOS, "test_*.py")
    assert {get_group(f"{file.relative_to(ROOT)}::test_it") for file in files} == {CHAOS, ALERTS}


def test_files_that_belong_to_no_shard_have_a_platform_of_their_own() -> None:
    assert [file for file in (*OWN_PLATFORM, ALERTS) if "\ndef platform(" not in (ROOT / file).read_text()] == []


def test_a_file_without_a_measurement_gets_the_estimate_of_its_folder() -> None:
    measured = {"tests/e2e/test_a.py": Duration(tests=4, seconds=60)}
    assert durations.estimate("tests/e2e/test_a.py::test_it", measured) == 15
    assert durations.estimate("tests/e2e/test_b.py::test_it", measured) == durations.SECONDS_PER_TEST["tests/e2e/"]


def test_an_update_measures_passed_tests_and_forgets_deleted_files(tmp_path: Path) -> None:
    file = tmp_path / "durations.json"
    file.write_text("""{
        "tests/e2e/test_deleted.py": {"tests": 1, "seconds": 1},
        "tests/e2e/test_journeys.py": {"tests": 1, "seconds": 1},
        "tests/e2e/test_newcomer.py": {"tests": 1, "seconds": 1}
    }""")
    results = tmp_path / "results.xml"
    results.write_text("""<testsuites><testsuite>
        <testcase classname="tests.e2e.test_journeys" time="2"/>
        <testcase classname="tests.e2e.test_journeys.TestClass" time="3"/>
        <testcase classname="tests.e2e.test_journeys" time="300"><failure/></testcase>
    </testsuite></testsuites>""")
    durations.update(results, file)
    assert durations.load(file) == {JOURNEYS: Duration(2, 5), "tests/e2e/test_newcomer.py": Duration(1, 1)}
