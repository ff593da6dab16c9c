"""Which process of `make test` runs which files: none stands idle while much is left, and no file is left over."""

import pytest

from tests.sharing import MANY, choose

ALL = {"servers": 200, "platform": 90, None: 300}


@pytest.mark.parametrize(
    ("waiting", "own", "others", "taken"),
    [
        (ALL, (), (), "servers"),
        (ALL, (), ("servers",), "platform"),
        (ALL, ("platform",), ("servers",), "platform"),
        ({"platform": 90, None: 1}, ("servers",), ("platform",), None),
        ({"platform": MANY + 1}, ("servers", None), ("platform",), "platform"),
        ({"platform": 1}, ("servers", "platform"), ("platform",), "platform"),
        # the other process has ended
        ({"platform": 1}, ("servers",), (), "platform"),
    ],
)
def test_a_process_takes_what_ends_the_run_soonest(waiting, own, others, taken):
    assert choose(waiting, own, others)[0] == taken


def test_nothing_is_started_twice_for_a_few_files():
    assert choose({"platform": MANY}, ("servers",), ("platform",)) == []
