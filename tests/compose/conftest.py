from __future__ import annotations

import time
from collections.abc import Callable

import pytest

from tests.compose.docker import find_engine_problem


@pytest.fixture(autouse=True, scope="session")
def require_engine() -> None:
    """These tests fail instead of skipping themselves, so that no release passes without them."""
    if problem := find_engine_problem():
        pytest.fail(f"these tests need a Docker engine with Compose, but {problem}", pytrace=False)


@pytest.fixture
def take_steps(capsys: pytest.CaptureFixture[str]) -> Callable[..., None]:
    """Runs the steps of a walkthrough, and shows each at once, because all of them take many minutes."""

    def take(*steps: Callable[[], None]) -> None:
        begun = time.monotonic()
        for step in steps:
            with capsys.disabled():
                print(f"[{time.monotonic() - begun:4.0f} s] {step.__name__}", flush=True)
            step()

    return take
