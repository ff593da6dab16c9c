"""Seeded properties get the same examples in every run, whatever else has changed."""

from hypothesis.internal.conjecture import providers


def test_examples_do_not_depend_on_the_literals_of_our_source():
    assert len(providers._get_local_constants()) == 0
