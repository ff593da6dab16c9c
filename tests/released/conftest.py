from __future__ import annotations

import pytest

from tests.support.factories.demo_users import People


@pytest.fixture(scope="module")
def people(platform):
    """The demo's people on the platform that the test's module has upgraded."""
    people = People(platform)
    yield people
    people.leave()
