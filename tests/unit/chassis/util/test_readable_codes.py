"""Codes are recognised in whatever way people type or copy them."""

import pytest

from chassis.util import readable_codes

CODE = "abcdefghjkmn"


@pytest.mark.parametrize(
    "written",
    [
        "ABCD-EFGH-JKMN",
        "abcd efgh jkmn",
        "查询码：abcd-efgh-jkmn。",
        "Progress code: abcd-efgh-jkmn",
        "https://hall.example/rate?number=202612220000000030#abcd-efgh-jkmn",
    ],
)
def test_a_code_may_be_copied_with_what_surrounds_it(written):
    assert readable_codes.read(written) == CODE


def test_a_code_of_another_length_is_not_cut():
    assert readable_codes.read("abcd-efgh-jkmn-pqrs") == "abcdefghjkmnpqrs"
    assert readable_codes.read("https://hall.example/verify/abcd-efgh-jkmn-pqrs", 16) == "abcdefghjkmnpqrs"


def test_of_two_codes_none_is_chosen():
    assert readable_codes.read("abcd-efgh-jkmn, pqrs-tuvw-xyz2") == "abcdefghjkmnpqrstuvwxyz2"
