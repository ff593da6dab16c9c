"""Each module of the end-to-end tests has citizens of its own."""

import pytest

from cli.demo.stories import ITEM
from cli.local.platform import Platform
from tests.support.factories.demo_users import People
from tests.support.factories.fresh_accounts import CITIZENS, replace_citizens


def test_a_module_gets_new_citizens_without_asking(request: pytest.FixtureRequest) -> None:
    assert "new_citizens" in request.fixturenames


def test_a_new_citizen_is_the_same_person_and_has_nothing_of_the_previous_one(
    platform: Platform, people: People
) -> None:
    def read(path: str) -> dict:
        return people.sign_in("citizen").get(path).raise_for_status().json()

    people.file().raise_for_status()
    people.sign_in("citizen").post("/api/v1/drafts", json={"item": ITEM, "form": {}}).raise_for_status()
    before = read("/oauth/userinfo")

    people.forget(*CITIZENS)
    replace_citizens(platform.environment)

    after = read("/oauth/userinfo")
    assert after["sub"] != before["sub"]
    assert (after["name"], after["preferred_username"]) == (before["name"], "citizen")
    assert read("/api/v1/cases")["items"] == read("/api/v1/drafts")["items"] == []
