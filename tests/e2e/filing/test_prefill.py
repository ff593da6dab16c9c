"""Prefill: the platform fills in what it knows about a citizen, also over the API: in the draft of the citizen's own
client, and in another one."""

from __future__ import annotations

from contextlib import closing

import pytest

from cli.demo.oidc_client import sign_in
from cli.demo.stories import PASSWORD
from services.identity.demo import ACCOUNTS
from tests.support.e2e.kiosk import person  # noqa: F401 (a fixture)
from tests.support.e2e.oidc import RP_TEST

ITEM = "residence-permit"
KNOWN = f"/api/v1/items/{ITEM}/known-answers"
CITIZEN = "citizen2"
NAME = next(account.name for account in ACCOUNTS if account.username == CITIZEN)
HOME = "四川省广安市广安区北街5号"


def test_a_draft_is_prefilled_and_names_the_source_of_each_answer(people, person) -> None:  # noqa: F811
    citizen = people.sign_in(person.username)
    own = {"full_name": "陈晓明", "id_number": person.id_number, "telephone": person.phone.removeprefix("+86")}
    people.file(person.username, ITEM, form=people.example(ITEM) | own | {"current_address": HOME}).raise_for_status()
    known = citizen.get(KNOWN).raise_for_status().json()
    assert known["answers"].items() >= (own | {"id_document": "id_number", "current_address": HOME}).items()
    assert known["sources"].items() >= dict.fromkeys(own, "account").items()
    assert known["sources"]["current_address"] == "case"

    typed = {"ground": "employment", "lived_here_since": "2025-04-01"}
    begun = citizen.post("/api/v1/drafts", json={"item": ITEM, "prefill": True, "form": typed}).raise_for_status()
    draft, location = begun.json(), begun.headers["location"]
    assert draft["form"].items() >= (own | typed).items()
    assert typed.keys().isdisjoint(draft["sources"])
    # the citizen does not have to type anything
    required = citizen.get(f"/api/v1/items/{ITEM}").json()["form"]["required"]
    assert set(required) <= draft["form"].keys()

    changed = {"base": draft["revision"], "changes": {"telephone": "13900000000", "full_name": own["full_name"]}}
    sources = citizen.patch(location, json=changed).raise_for_status().json()["sources"]
    assert "telephone" not in sources
    assert sources["full_name"] == "account"
    citizen.delete(location).raise_for_status()


@pytest.mark.no_retry
def test_a_third_party_client_gets_no_id_or_phone_number(platform) -> None:
    with closing(sign_in(platform.environment["ONEHALL_BASE_URL"], RP_TEST, CITIZEN, PASSWORD)) as citizen:
        known = citizen.get(KNOWN).raise_for_status().json()
        assert known["answers"]["full_name"] == NAME
        assert known["answers"].keys().isdisjoint({"id_document", "id_number", "telephone"})
        begun = citizen.post("/api/v1/drafts", json={"item": ITEM, "prefill": True}).raise_for_status()
        assert begun.json()["form"] == known["answers"]
        citizen.delete(begun.headers["location"]).raise_for_status()
