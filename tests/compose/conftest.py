from __future__ import annotations

import pytest

from tests.compose.docker import find_engine_problem


@pytest.fixture(autouse=True, scope="session")
def require_engine() -> None:
    """These tests fail instead of skipping themselves, so that no release passes without them."""
    if problem := find_engine_problem():
        pytest.fail(f"these tests need a Docker engine with Compose, but {problem}", pytrace=False)
