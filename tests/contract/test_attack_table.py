"""Each row of tests/attacks.md and tests/bad_inputs.md has a test that is marked with it."""

from __future__ import annotations

import pytest

from tests.harness.attacks import PAGES, marked, rows


@pytest.mark.parametrize("kind", PAGES)
@pytest.mark.slow
def test_every_row_has_a_test(kind: str) -> None:
    written = rows(kind)
    assert len(written) > 50
    assert len(written) == len(set(written))
    assert {row for of, row in marked() if of == kind} == set(written)
