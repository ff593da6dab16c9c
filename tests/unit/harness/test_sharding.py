"""Which worker runs which of the files that share servers."""

from tests.sharding import divide

COUNTS = {
    "tests/e2e/test_b.py": 10,
    "tests/e2e/test_a.py": 10,
    "tests/e2e/test_c.py": 10,
    "tests/unit/test_a.py": 500,
    "tests/integration/test_b.py": 30,
    "tests/integration/test_a.py": 60,
}


def test_workers_get_consecutive_files_of_about_the_same_cost():
    assert divide(COUNTS, 2) == [
        ["tests/integration/test_a.py", "tests/integration/test_b.py", "tests/e2e/test_a.py"],
        ["tests/e2e/test_b.py", "tests/e2e/test_c.py"],
    ]


def test_a_file_with_its_own_weight_counts_for_more():
    counts = {"tests/e2e/test_journeys.py": 40, **{f"tests/e2e/test_z{number}.py": 10 for number in range(6)}}
    assert divide(counts, 2)[0] == ["tests/e2e/test_journeys.py"]


def test_no_worker_starts_a_platform_for_a_few_files():
    browser_files = [f"tests/e2e/test_{number:02}.py" for number in range(20)]
    counts = {"tests/integration/test_a.py": 1_600, **dict.fromkeys(browser_files, 10)}
    assert divide(counts, 2) == [["tests/integration/test_a.py"], browser_files]


def test_the_division_does_not_depend_on_the_order_of_collection():
    assert divide(dict(reversed(COUNTS.items())), 2) == divide(COUNTS, 2)


def test_no_file_is_left_out_or_run_twice_with_any_number_of_workers():
    for workers in range(1, 9):
        files = [file for shard in divide(COUNTS, workers) for file in shard]
        assert sorted(files) == sorted(COUNTS.keys() - {"tests/unit/test_a.py"})


def test_files_without_servers_belong_to_no_shard():
    assert divide({"tests/unit/test_a.py": 500}, 2) == [[], []]
