"""Staff of an office without a directory are checked by refreshing their tokens. A refused token pauses the roles."""

from __future__ import annotations

import json
from typing import Any

import pytest
from sqlalchemy import select, text

from onehall.contracts.actors import SYSTEM
from services.identity.core.accounts.roles import Post
from services.identity.diagnostics import external_logins
from services.identity.notices import staff_refresh_token_check
from services.identity.people.staff import commands as staff
from services.identity.people.staff import role_sync
from services.identity.people.staff import store as staff_store
from services.identity.people.staff.role_mapping_rules import Rules
from services.identity.people.staff.tables import office_posts
from tests.support.diagnostics import find_in
from tests.support.fakes.staff_oidc_provider import OpenIdOffice, Staffer, command, provider
from tests.support.identity.offices import OFFICER

__all__ = ("command", "provider")

pytestmark = pytest.mark.no_retry


@pytest.fixture
def findings(provider: OpenIdOffice) -> Any:
    """A function that returns what `doctor` finds about the office's staff."""

    def find() -> dict[str, int]:
        lines = [finding.to_line() for finding in find_in(provider.driver.database, external_logins.find)]
        return {line.code: line.values["count"] for line in lines if line.values["upstream"] == provider.name}

    return find


def token_of(provider: OpenIdOffice, person: Staffer) -> bytes | None:
    with provider.driver.database.transaction() as session:
        found = select(office_posts.c.renewal).where(office_posts.c.subject == person.account.subject)
        return session.execute(found).scalar()


def has_left_event(provider: OpenIdOffice, person: Staffer) -> bool:
    with provider.driver.database.transaction() as session:
        found = text("SELECT count(*) FROM outbox WHERE routing_key LIKE 'staff.left.%' AND body LIKE :subject")
        return bool(session.execute(found, {"subject": f"%{person.account.subject}%"}).scalar_one())


@pytest.mark.attack("somebody who has left the office still decides cases")
def test_a_refused_token_pauses_the_roles_until_the_next_sign_in_there(provider, findings):
    gone, stays = provider.employ(), provider.employ()
    assert (provider.read(), provider.read(), findings()) == ("read", "read", {})
    assert provider.is_open(gone.session), "each token was replaced by the next"
    known = provider.claims.pop(gone.their_id)
    assert provider.read() == "read"
    assert (provider.is_open(gone.session), provider.roles_by_password(gone)) == (False, [])
    as_citizen = provider.driver.session
    assert (provider.is_open(stays.session), provider.roles_by_password(stays)) == (True, ["officer"])
    assert not has_left_event(provider, gone), "the cases stay assigned"
    with provider.driver.database.transaction() as session:
        working = {row.subject for row in staff_store.list_working(session, "officer", "civil-affairs", 100_000)}
    assert working & {gone.account.subject, stays.account.subject} == {stays.account.subject}
    provider.read()
    assert (provider.is_open(as_citizen), findings()) == (True, {"staff-paused": 1})
    provider.claims[gone.their_id] = known
    provider.arrive(gone)
    assert (provider.roles_by_password(gone), findings()) == (["officer"], {})


@pytest.mark.parametrize(
    ("error", "roles", "found"),
    [
        ((400, {"error": "interaction_required"}), [], "staff-paused"),
        ((200, {"status": "error", "msg": "The user doesn't exist"}), [], "staff-paused"),
        ((400, {"error": "invalid_request"}), ["officer"], "staff-check-fails"),
        ((500, {}), ["officer"], "staff-check-fails"),
        ((200, {"id_token": "a.b.c"}), ["officer"], "staff-check-fails"),
    ],
    ids=str,
)
def test_one_person_never_stops_the_others(provider, findings, error, roles, found):
    odd, moved, unlinked = provider.employ(), provider.employ(), provider.employ()
    provider.errors[odd.their_id] = error
    provider.claims[moved.their_id]["groups"] = []
    provider.unlink(unlinked)
    assert token_of(provider, unlinked) is None, "a token goes with its link"
    assert provider.read() == "read"
    assert (provider.post(moved.account), provider.post(unlinked.account)) == (Post(), Post())
    assert (provider.roles_by_password(odd), findings()) == (roles, {found: 1})


def test_a_change_that_fails_does_not_stop_the_others(provider, monkeypatch):
    people, change = [provider.employ(), provider.employ()], role_sync.change
    for person in people:
        provider.claims[person.their_id]["groups"] = []
    outcomes = iter((lambda *_, **__: 1 / 0, change))
    monkeypatch.setattr(role_sync, "change", lambda *given, **more: next(outcomes)(*given, **more))
    assert provider.read() == "failed"
    assert {provider.post(person.account) for person in people} == {OFFICER, Post()}


def test_linking_again_does_not_escape_the_checks(provider):
    person = provider.employ()
    provider.unlink(person)
    provider.link(person)
    provider.read()
    assert provider.post(person.account) == Post()


def test_an_outage_pauses_nothing_and_loses_no_token(provider, findings):
    person = provider.employ()
    # without the keys, the check fails after the provider has rotated the token
    for path, error, outcome in (("/token", 503, "away"), ("/token", 401, "refuses-us"), ("/keys", 503, "away")):
        provider.errors = {path: (error, {})}
        assert provider.read() == outcome
    provider.errors = {}
    assert (provider.read(), provider.is_open(person.session), findings()) == ("read", True, {})


def test_check_stops_early_when_the_provider_is_down(provider, monkeypatch):
    monkeypatch.setattr(staff_refresh_token_check, "MAX_CONCURRENCY", 1)
    monkeypatch.setattr(staff_refresh_token_check, "DOWN_AFTER", 2)
    provider.errors = {provider.employ().their_id: (503, {}) for _ in range(3)}
    assert (provider.read(), len(provider.refreshed)) == ("away", 2)


def test_a_missing_token_pauses_nothing_and_is_reported(provider, findings, command):
    without, other = provider.employ(has_token=False), provider.employ()
    provider.arrive(other, has_token=False)
    assert (provider.read(), provider.refreshed) == ("read", [other.their_id]), "the previous token is still used"
    assert (provider.roles_by_password(without), findings()) == (["officer"], {"staff-without-token": 1})
    assert f"no refresh token: {without.account.username}\n" in command("upstream", "staff", provider.name)[1]


def test_mass_token_expiry_is_not_held_for_an_operator(provider):
    *expired, moved = [provider.employ() for _ in range(12)]
    provider.errors = {each.their_id: (400, {"error": "invalid_grant"}) for each in expired}
    provider.claims[moved.their_id]["groups"] = []
    assert provider.read() == "read"
    assert not any(provider.is_open(each.session) for each in (*expired, moved))


@pytest.mark.parametrize("lifting", [("resume",), ("grant", "--role", "officer")], ids=" ".join)
def test_an_operator_can_lift_a_pause(provider, command, lifting):
    person = provider.employ()
    del provider.claims[person.their_id]
    provider.read()
    assert json.loads(command("user", "show", person.account.username)[1])["paused_roles"] == ["officer"]
    assert command("user", *lifting, person.account.username)[0] == 0
    provider.read()
    assert provider.roles_by_password(person) == ["officer"]


def test_only_roles_from_there_pause_and_revoking_them_frees_the_cases(provider):
    person = provider.employ(account=provider.driver.register(roles=("clerk",)))
    del provider.claims[person.their_id]
    provider.read()
    assert provider.roles_by_password(person) == ["clerk"]
    provider.save(Rules((("2", Post(("officer", "editor"), "civil-affairs")),)), has_list=False)
    provider.read()
    assert provider.roles_by_password(person) == ["clerk"], "new rules do not lift the pause"
    with provider.driver.database.transaction() as session:
        staff.revoke(provider.driver.tx(session, SYSTEM), person.account.username, ["officer"])
    assert has_left_event(provider, person)


def test_pause_follows_the_state_written_by_the_previous_release(provider):
    person = provider.employ()
    for refused_at, roles in ((provider.driver.now, []), (None, ["officer"])):
        with provider.driver.database.transaction() as session:
            this = office_posts.update().where(office_posts.c.subject == person.account.subject)
            session.execute(this.values(refused_at=refused_at, renewal=None))
        provider.read()
        assert provider.roles_by_password(person) == roles


def test_only_the_tokens_of_staff_are_refreshed(provider):
    officer, _ = provider.employ(), provider.employ("citizens")
    provider.read()
    assert provider.refreshed == [officer.their_id]


def test_new_rules_give_no_role_to_somebody_who_cannot_be_checked(provider):
    checked, unchecked = provider.employ("7"), provider.employ("7", has_token=False)
    provider.save(Rules((("7", OFFICER),)), has_list=False)
    provider.read()
    assert (provider.post(checked.account), provider.post(unchecked.account)) == (OFFICER, Post())


def test_groups_that_are_left_out_change_no_role(provider, findings):
    person = provider.employ()
    provider.claims[person.their_id] = {"_claim_names": {"groups": "src1"}}
    provider.read()
    assert provider.post(person.account) == OFFICER
    provider.arrive(person, has_all_groups=False)
    assert (provider.post(person.account), findings()) == (OFFICER, {"staff-check-fails": 1})
