"""What operators do with an external login: change it, read it, and remove it."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from chassis.diagnostics.dependency_reports import DependencyReport, without_removed_logins
from chassis.observability import dependency_health
from services.identity.authentication.upstreams import commands, store, verifying_logins
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.core.accounts.roles import Post
from services.identity.diagnostics import external_logins
from tests.support.diagnostics import find_in
from tests.support.fakes.staff_oidc_provider import command, provider
from tests.support.identity.offices import OFFICER, office

__all__ = ("command", "office", "provider")


def shown(command: Any, name: str) -> dict[str, Any]:
    return dict(json.loads(command("upstream", "show", name)[1]))


def test_a_new_secret_changes_nothing_else(provider, command):
    before = shown(command, provider.name)
    code, output, errors = command("upstream", "add", provider.name, "--set", "client_secret=n3w")
    assert (code, json.loads(output)["changed"]) == (0, ["client_secret: *** -> ***"]), errors
    assert shown(command, provider.name) == before
    assert (before["settings"]["groups_claim"], before["settings"]["client_secret"]) == ("groups", "***")
    with provider.driver.database.transaction() as session:
        row = store.get(session, provider.name)
    stored = commands.decrypt_options(provider.driver.keys.cipher("upstreams"), KINDS["openid"], row)
    assert stored.client_secret.get_secret_value() == "n3w"


@pytest.mark.parametrize(
    ("claim", "is_open", "is_offered"), [("id", True, True), ("id", False, False), ("", True, False)]
)
def test_only_an_open_login_that_sends_documents_verifies_people(provider, command, claim, is_open, is_offered):
    label = {"zh-Hans": provider.name}
    assert command("upstream", "add", provider.name, "--set", f"document_claim={claim}")[0] == 0
    with provider.driver.database.transaction() as session:
        store.save(session, replace(store.get(session, provider.name), label=label))
        store.set_open(session, provider.name, is_open=is_open)
        assert (label in verifying_logins.list_labels(provider.driver.tx(session))) is is_offered


def test_a_setting_can_be_cleared_and_a_label_changed(provider, command):
    output = command("upstream", "add", provider.name, "--unset", "groups_claim", "--label", "en=City")[1]
    assert json.loads(output)["changed"] == ["label en: the province -> City", "groups_claim: groups -> (none)"]
    assert shown(command, provider.name)["label"]["zh-Hans"] == "省网账号"


def test_the_kind_need_not_be_repeated(office, command):
    assert json.loads(command("upstream", "add", office.name, "--set", "agent_id=7")[1])["changed"] == [
        "agent_id: 1000002 -> 7"
    ]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("--unset", "colour"), "colour is unknown"),
        (("--unset", "client_id"), "client_id: this is missing"),
        (("--unset", "scope", "--set", "scope=openid"), "cannot be used with the rest"),
        (("--kind", "wecom"), "the name of another login"),
        (("--set", "client_secret=n3w"), "It said “invalid_client: *** is wrong”. Compare our id and secret"),
    ],
    ids=str,
)
def test_invalid_change_is_reported_and_not_saved(provider, command, arguments, message):
    provider.errors["/token"] = (401, {"error": "invalid_client", "error_description": "n3w is wrong"})
    before = shown(command, provider.name)
    code, _, errors = command("upstream", "add", provider.name, "--label", "en=City", *arguments)
    assert (code, shown(command, provider.name)) == (2, before)
    assert message in errors


def test_trailing_slash_mismatch_reports_the_providers_issuer(provider, command):
    labels = [part for tag in ("zh-Hans", "zh-Hant", "en") for part in ("--label", f"{tag}=x")]
    errors = command("upstream", "add", "slash", "--issuer", f"{provider.url}/", "--set", "client_id=x", *labels)[2]
    assert f"It said “issuer: {provider.url}”" in errors
    assert command("upstream", "show", "slash")[::2] == (2, "onehall: there is no such upstream: slash\n")


@pytest.mark.parametrize("name", ["show", "try", "open", "close", "remove", "staff"])
def test_a_mistyped_name_gets_a_suggestion(provider, command, name):
    code, _, errors = command("upstream", name, f"{provider.name}x")
    assert (code, errors.endswith(f"; did you mean {provider.name}?\n")) == (2, True)


def test_plain_text_settings_are_saved_and_shown(provider, command):
    command("upstream", "add", provider.name, "--set", "acr_values=2", "--set", "are_addresses_checked=true")
    settings = shown(command, provider.name)["settings"]
    assert (settings["acr_values"], settings["are_addresses_checked"]) == ("2", True)


@pytest.mark.parametrize("is_checked", [True, False])
def test_an_older_login_gives_no_addresses_until_the_operator_answers_the_doctor(driver, provider, command, is_checked):
    def list_unanswered():
        with driver.database.transaction() as session:
            found = external_logins.find(session)
        return [finding.values["upstream"] for finding in found if finding.code == "login-addresses-ignored"]

    assert provider.name not in list_unanswered()
    with driver.database.transaction() as session:
        # default values were not stored
        store.save(session, replace(store.get(session, provider.name), added_options={}))
    assert shown(command, provider.name)["settings"]["are_addresses_checked"] is False
    assert provider.name in list_unanswered()

    command("upstream", "add", provider.name, "--set", f"are_addresses_checked={is_checked}")
    assert shown(command, provider.name)["settings"]["are_addresses_checked"] is is_checked
    assert provider.name not in list_unanswered()


@pytest.mark.no_retry
@pytest.mark.parametrize(("flags", "verb", "post"), [((), "loses", Post()), (("--keep-roles",), "keeps", OFFICER)])
def test_removing_a_login_revokes_its_roles(provider, command, flags, verb, post):
    person, clerk = provider.employ(), provider.employ("9", account=provider.driver.register(roles=("clerk",)))
    output = command("upstream", "remove", provider.name, "--yes", *flags)[1]
    assert output.splitlines()[:-1] == [f"{person.account.username} (Test Person): {verb} officer"]
    assert (provider.post(person.account), provider.is_open(person.session)) == (post, bool(flags))
    assert provider.post(clerk.account).roles == ("clerk",)


def test_doctor_forgets_a_login_that_was_removed(provider, command):
    parts = (
        dependency_health.upstream(provider.name),
        dependency_health.office(provider.name),
        dependency_health.BROKER,
    )

    def reported(**later: float) -> set[str]:
        at = provider.driver.now + timedelta(**later)
        seen = {part: [DependencyReport("logout-identity", "away", at, at)] for part in parts}
        return set(without_removed_logins(seen, find_in(provider.driver.database, external_logins.load_added_times)))

    assert reported(seconds=1) == set(parts)
    assert reported(seconds=-1) == {dependency_health.BROKER}, "that was another login with this name"
    command("upstream", "remove", provider.name, "--yes")
    assert reported(seconds=1) == {dependency_health.BROKER}
