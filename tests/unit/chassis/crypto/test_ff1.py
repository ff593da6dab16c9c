"""The permutation is FF1 of NIST SP 800-38G."""

from __future__ import annotations

import pytest

from chassis.crypto.ff1 import Permutation

KEYS = {
    "2B7E151628AED2A6ABF7158809CF4F3C": 2433477484,
    "2B7E151628AED2A6ABF7158809CF4F3CEF4359D8D580AA4F7F036D6F04FC6A94": 6657667009,
}
"""Maps keys to the results of encrypting 0123456789 with them. These are the samples of NIST without a tweak
(FF1samples.pdf, 1 and 7)."""


@pytest.mark.parametrize(("key", "permuted"), KEYS.items())
def test_results_match_the_nist_samples(key: str, permuted: int) -> None:
    permutation = Permutation(bytes.fromhex(key), 10, 10)
    assert permutation.apply(123456789) == permuted
    assert permutation.undo(permuted) == 123456789


def test_permutation_is_a_bijection() -> None:
    permutation = Permutation(b"k" * 32, 5, 4)
    assert sorted(map(permutation.apply, range(5**4))) == list(range(5**4))
    assert [permutation.undo(permutation.apply(number)) for number in range(5**4)] == list(range(5**4))
