"""`onehall client`, `user` and `demo seed` over a real database."""

from __future__ import annotations

import io
import json
import secrets
import sys
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import Mock

import click
import pytest
from pypdf import PdfReader
from sqlalchemy import text

from cli.common import city_context
from cli.demo import production_guard
from onehall.contracts.errors import ServiceUnavailable
from services.identity.core import store
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.audit_log.hash_chain import PURPOSE, chain_new_entries
from services.identity.core.encryption import Cipher, is_secret
from services.identity.login import by_password
from services.identity.login.browser_session import Browser
from services.identity.people.account_recovery import password_reset
from tests.support.gateway.city import make_city, named
from tests.support.identity.commands import run
from tests.support.identity.oauth_driver import BASE, CLIENT_KEY, COOKIE_KEY, Driver
from tests.support.servers.command_line import open_pipe, read_table, standard_input

__all__ = ("run",)

ADD = ("client", "add", "rp-x", "--redirect-uri", "https://rp.example/cb")


@pytest.fixture
def new_id():
    return f"rp-{secrets.token_hex(4)}"


def stored(database, client_id):
    with database.transaction() as transaction:
        return store.get_client(transaction, client_id)


def test_a_client_is_added_and_its_secret_shown_once(run, new_id, identity_database):
    code, out, _ = run(
        *("client", "add", new_id, "--redirect-uri", "https://rp.example/cb", "--redirect-uri", "https://rp.example/2"),
        *("--post-logout-uri", "https://rp.example/", "--scope", "openid email", "--first-party"),
        *("--auth-method", "client_secret_post", "--name", "RP", "--channel", "hall", "--department", "civil-affairs"),
    )
    shown, client = json.loads(out), stored(identity_database, new_id)
    assert code == 0
    assert is_secret(shown["client_secret"], client.secret_hash)
    assert (shown["client_id"], shown["scope"], shown["first_party"]) == (new_id, "openid email", True)
    assert client.auth_methods == ("client_secret_post",)
    assert client.redirect_uris == ("https://rp.example/cb", "https://rp.example/2")
    assert (client.channel, client.department, client.name) == ("hall", "civil-affairs", "RP")


def test_a_secret_is_rotated_once_a_day_and_never_listed(run, new_id, identity_database):
    run("client", "add", new_id, "--secret", "given", "--grant", "client_credentials", "--scope", "events")
    rotated = json.loads(run("client", "rotate", new_id)[1])
    client = stored(identity_database, new_id)
    assert is_secret(rotated["client_secret"], client.secret_hash)
    assert is_secret("given", client.previous_secret_hash)
    code, _, err = run("client", "rotate", new_id)
    assert (code, "--immediately" in err) == (2, True)
    out = run("client", "list")[1]
    [listed] = [record for record in map(json.loads, out.splitlines()) if record["id"] == new_id]
    assert (listed["kind"], listed["scopes"], listed["last_used_at"]) == ("system", ["events"], None)
    assert datetime.fromisoformat(listed["previous_secret_ends_at"]) == client.previous_secret_ends_at
    assert client.secret_hash not in out


def test_a_given_secret_is_taken(run, new_id, identity_database):
    code, out, _ = run(
        "client", "add", new_id, "--secret", "given", "--grant", "client_credentials", "--scope", "events"
    )
    assert (code, json.loads(out)["client_secret"]) == (0, "given")
    assert stored(identity_database, new_id).grants == ("client_credentials",)


def test_an_organisations_client_has_an_expiry_date(run, new_id, identity_database):
    owner = f"hospital-{new_id}"
    code, out, _ = run(*add_client_args(new_id, "--organisation", owner, "--until", "2999-12-31"))
    shown, client = json.loads(out), stored(identity_database, new_id)
    assert (code, shown["organisation"], shown["ends_at"]) == (0, owner, "3000-01-01T00:00:00+00:00")
    assert (client.organisation, client.department) == (owner, None)
    assert client.ends_at == datetime(3000, 1, 1, tzinfo=UTC)


def test_a_client_is_disabled_and_enabled_again(run, new_id, identity_database):
    run(*add_client_args(new_id, "--organisation", f"bank-{new_id}"))
    assert run("client", "disable", new_id)[0] == 0
    assert stored(identity_database, new_id).is_disabled
    assert run("client", "enable", new_id, "--until", "2999-12-31")[0] == 0
    client = stored(identity_database, new_id)
    assert (client.is_disabled, client.ends_at) == (False, datetime(3000, 1, 1, tzinfo=UTC))


def test_an_owner_is_a_department_or_an_organisation(run, new_id):
    run("demo", "seed")
    taken = run(*add_client_args(new_id, "--organisation", "civil-affairs"))
    assert taken == (2, "", "onehall: organisation: department civil-affairs cannot be used here\n")
    run(*add_client_args(new_id, "--organisation", f"water-{new_id}"))
    assert run(*add_client_args(f"{new_id}-2", "--department", f"water-{new_id}"))[0] == 2


def test_client_validation_errors_are_readable(run, new_id):
    run(*add_client_args(new_id))
    assert run(*add_client_args(new_id))[2] == "onehall: id: this is already taken\n"
    assert run("client", "add", f"{new_id}-2")[2] == "onehall: redirect_uris: give at least 1\n"
    assert (
        run("client", "disable", f"{new_id}-2")[2] == f"onehall: id: there is no {new_id}-2; did you mean {new_id}?\n"
    )


def add_client_args(client_id, *more):
    return ("client", "add", client_id, "--grant", "client_credentials", "--scope", "events", *more)


def test_a_public_client_has_no_secret(run, new_id, identity_database):
    code, out, _ = run("client", "add", new_id, "--public", "--redirect-uri", "http://127.0.0.1/cb")
    assert code == 0
    assert "client_secret" not in json.loads(out)
    assert stored(identity_database, new_id).is_public


@pytest.fixture
def keys_file(tmp_path):
    file = tmp_path / "keys.json"
    file.write_text(json.dumps({"keys": [CLIENT_KEY.as_dict(private=False)]}))
    return str(file)


def test_the_id_token_algorithm_defaults_to_rs256(run, new_id, identity_database):
    code, out, _ = run("client", "add", new_id, "--redirect-uri", "https://rp.example/cb")
    assert (code, json.loads(out)["id_token_signed_response_alg"]) == (0, "RS256")
    assert stored(identity_database, new_id).id_token_alg == "RS256"


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_file_of_keys_may_begin_with_a_byte_order_mark(run, new_id, keys_file, encoding):
    Path(keys_file).write_text(Path(keys_file).read_text(), encoding=encoding)
    code, _, err = run("client", "add", new_id, "--jwks", keys_file, "--redirect-uri", "https://rp.example/cb")
    assert (code, err) == (0, "")


def test_a_client_that_signs_has_keys_and_no_secret(run, new_id, identity_database, keys_file):
    code, out, _ = run("client", "add", new_id, "--jwks", keys_file, "--redirect-uri", "https://rp.example/cb")
    shown, client = json.loads(out), stored(identity_database, new_id)
    assert code == 0
    assert "client_secret" not in shown
    assert (client.auth_methods, client.secret_hash, client.is_public) == (("private_key_jwt",), None, False)
    assert client.jwks == shown["jwks"] == json.loads(Path(keys_file).read_text())


def test_client_options_are_stored_as_registered(run, new_id, identity_database):
    code, out, _ = run(
        *("client", "add", new_id, "--redirect-uri", "https://rp.example/cb", "--require-par", "--require-dpop"),
        *("--id-token-alg", "RS256", "--userinfo-alg", "ES256", "--subject-type", "pairwise", "--sector", "rp"),
        *("--access-token-seconds", "120", "--refresh-token-seconds", "86400"),
        *("--backchannel-logout-uri", "https://rp.example/out"),
    )
    shown, client = json.loads(out), stored(identity_database, new_id)
    assert (code, shown["require_pushed_authorization_requests"], shown["dpop_bound_access_tokens"]) == (0, True, True)
    assert (client.require_par, client.requires_dpop, client.id_token_alg) == (True, True, "RS256")
    assert (client.userinfo_alg, client.subject_type, client.sector) == ("ES256", "pairwise", "rp")
    assert (client.access_token_seconds, client.refresh_token_seconds) == (120, 86_400)
    assert client.backchannel_logout_uri == shown["backchannel_logout_uri"] == "https://rp.example/out"


@pytest.mark.parametrize(
    "content", ["", "{}", "5", '{"keys": [{"kty": "oct", "k": "eA"}]}', json.dumps(CLIENT_KEY.as_dict(private=True))]
)
def test_keys_that_are_no_public_keys_are_refused(run, new_id, tmp_path, content):
    file = tmp_path / "keys.json"
    file.write_text(content)
    code, out, err = run("client", "add", new_id, "--jwks", str(file), "--redirect-uri", "https://rp.example/cb")
    assert (code, out) == (2, "")
    assert "--jwks" in err


@pytest.mark.parametrize(
    "more", [("--secret", "s"), ("--public",), ("--auth-method", "client_secret_basic"), ("--auth-method", "none")]
)
def test_jwks_excludes_other_authentication_methods(run, new_id, keys_file, more):
    assert run("client", "add", new_id, "--jwks", keys_file, "--redirect-uri", "https://rp.example/cb", *more)[0] == 2


def test_a_registration_token_lets_a_client_register_itself(run, identity_database):
    code, out, _ = run("client", "registration-token", "--uses", "3", "--until", "2999-12-31")
    shown, driver = json.loads(out), Driver(identity_database)
    assert (code, shown["uses"], shown["ends_at"]) == (0, 3, "3000-01-01T00:00:00+00:00")
    headers = {"authorization": f"Bearer {shown['initial_access_token']}", "content-type": "application/json"}
    reply = driver.call("register", '{"redirect_uris": ["https://rp.example/cb"]}', **headers)
    assert reply.status == 201
    with identity_database.transaction() as session:
        changes = (
            "SELECT name, what, changed_by FROM changes WHERE name = 'registration-token' ORDER BY at DESC LIMIT 1"
        )
        name, what, who = session.execute(text(changes)).one()
    assert (name, what) == ("registration-token", "made for 3 programs, until 2999-12-31")
    assert who.startswith("os:")
    assert shown["initial_access_token"] not in what


@pytest.mark.parametrize(
    "arguments",
    [
        ("client", "registration-token"),
        ("client", "registration-token", "--until", "2020-01-01"),
        ("client", "registration-token", "--until", "2999-12-31", "--uses", "0"),
        ("client", "registration-token", "--until", "2999-12-31", "--uses", "1001"),
        ("client", "add", "rp-x", "--redirect-uri", "https://rp.example/cb", "--auth-method", "private_key_jwt"),
        ("client", "add", "rp-x", "--redirect-uri", "https://rp.example/cb", "--jwks", "nowhere.json"),
        ("client", "add", "rp-x", "--redirect-uri", "https://rp.example/cb", "--access-token-seconds", "1"),
        ("client", "add"),
        ("client", "add", "rp-x"),
        ("client", "add", "rp-x", "--secret", "", "--redirect-uri", "https://rp.example/cb"),
        ("client", "add", "rp-x", "--public", "--secret", "s", "--redirect-uri", "https://rp.example/cb"),
        ("client", "add", "rp-x", "--redirect-uri", "javascript:alert(1)"),
        ("client", "add", "rp-x", "--redirect-uri", "https://rp.example/cb", "--scope", "root"),
        (*ADD, "--backchannel-logout-uri", "http://rp.example/out"),
        (*ADD, "--backchannel-logout-uri", "https://rp.example/out#x"),
        (*ADD, "--post-logout-uri", "https://rp.example/#x"),
        ("client", "add", "rp-x", "--public", "--grant", "client_credentials"),
        ("client", "add", "web", "--redirect-uri", "https://rp.example/cb"),
        ("client", "remove"),
        ("client", "add", "rp-x", "--grant", "client_credentials", "--department", "a", "--organisation", "b"),
        ("client", "add", "rp-x", "--grant", "client_credentials", "--organisation", "*"),
        ("client", "add", "rp-x", "--grant", "client_credentials", "--organisation", "b", "--until", "2020-01-01"),
        ("client", "add", "rp-x", "--grant", "client_credentials", "--organisation", "b", "--until", "soon"),
        ("client", "add", "gateway", "--grant", "client_credentials", "--organisation", "b"),
        ("client", "disable", "nobody"),
        ("client", "enable", "nobody"),
        ("user", "add", "anna", "--role", "king"),
    ],
)
def test_an_error_is_one_line_and_exit_code_2(run, arguments):
    run("demo", "seed")
    code, out, err = run(*arguments)
    assert (code, out) == (2, "")
    assert err.startswith("onehall: ")
    assert err.count("\n") == 1


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_user_is_added_and_can_sign_in(run, new_id, monkeypatch, identity_database, encoding):
    monkeypatch.setattr(sys, "stdin", standard_input("secret word\r\n", encoding))
    code, out, _ = run("user", "add", new_id, "--password-stdin", "--role", "officer", "--department", "civil-affairs")
    added, driver = json.loads(out), Driver(identity_database)
    assert (code, added["roles"], added["department"]) == (0, ["officer"], "civil-affairs")
    signed_in = by_password.sign_in(driver.as_call(), new_id, "secret word", Browser("web"))
    assert signed_in["subject"] == added["subject"]


def test_a_user_is_added_once(run, new_id, monkeypatch):
    for expected in (0, 2):
        monkeypatch.setattr(sys, "stdin", standard_input("secret word\n"))
        assert run("user", "add", new_id, "--password-stdin")[0] == expected


def test_passwords_come_line_by_line_through_a_pipe_that_stays_open(run, new_id, monkeypatch, identity_database):
    written = {new_id: "石头 in the garden", f"{new_id}-2": "second word"}
    monkeypatch.setattr(sys, "stdin", open_pipe("".join(f"{each}\n" for each in written.values()).encode()))
    for username, password in written.items():
        assert run("user", "add", username, "--password-stdin")[0] == 0
        assert by_password.sign_in(Driver(identity_database).as_call(), username, password, Browser("web"))


def test_an_undecodable_password_error_mentions_utf_8(run, new_id, monkeypatch):
    monkeypatch.setattr(sys, "stdin", open_pipe(b"\xff secret word\n"))
    code, _, err = run("user", "add", new_id, "--password-stdin")
    assert code == 2
    assert "UTF-8" in err


def test_production_requires_an_email_address_and_refuses_demo_commands(run, new_id):
    assert run("user", "add", new_id, "--password-stdin", environment="production")[0] == 2
    for command in (("seed",), ("year",), ("token", "officer"), ("case",)):
        code, out, err = run("demo", *command, environment="production")
        assert (code, out) == (2, "")
        assert "local platforms only" in err


def test_a_database_with_people_and_without_the_demo_is_a_real_one(run, identity_database):
    run("demo", "seed")
    with identity_database.transaction() as session:
        assert not session.execute(text(production_guard.IS_REAL[production_guard.IDENTITY])).scalar_one()
        session.execute(text("UPDATE accounts SET name = 'somebody' WHERE username = 'citizen'"))
        assert session.execute(text(production_guard.IS_REAL[production_guard.IDENTITY])).scalar_one()
        session.rollback()


def test_a_user_can_be_added_by_an_os_user_without_a_name(run, new_id, monkeypatch):
    def without_name():
        raise OSError("No username set in the environment")

    monkeypatch.setattr("getpass.getuser", without_name)
    monkeypatch.delenv("SUDO_USER", raising=False)
    monkeypatch.setattr(sys, "stdin", standard_input("secret word\n"))
    assert run("user", "add", new_id, "--password-stdin")[0] == 0


def test_a_missing_password_error_mentions_password_stdin(run, new_id, monkeypatch):
    monkeypatch.setattr("click.prompt", lambda *_, **__: (_ for _ in ()).throw(click.Abort))
    monkeypatch.setattr(sys, "stdin", io.StringIO())
    code, _, err = run("user", "add", new_id)
    assert code == 2
    assert "--password-stdin" in err


def test_all_clients_of_the_platform_are_made_by_one_command(run, identity_database):
    # keep the demo's own clients, because other tests use the same database
    before = {name: stored(identity_database, name) for name in ("web", "hall", "kiosk")}
    try:
        code, out, _ = run("client", "platform", web_client_secret="web-secret", hall_client_secret="hall-secret")
        assert (code, out) == (0, "created or updated: notify, web, kiosk, hall\n")
        made = stored(identity_database, "web")
        assert is_secret("web-secret", made.secret_hash)
        assert made.redirect_uris == (f"{BASE}/callback",)
        # the commands that operators used before, and still use for options of their own
        again = ("client", "add", "web", "--first-party", "--redirect-uri", f"{BASE}/callback", "--name", "Our web")
        assert run(*again, "--secret", "another")[0] == 2, "it is there already"
        assert run(*again, "--secret", "web-secret", "--access-token-seconds", "120")[0] == 0
        assert run("client", "platform", web_client_secret="newer")[0] == 0
        kept = stored(identity_database, "web")
        assert (kept.name, kept.access_token_seconds, kept.scopes) == ("Our web", 120, made.scopes)
        assert is_secret("newer", kept.secret_hash)
    finally:
        with identity_database.transaction() as transaction:
            for client in filter(None, before.values()):
                store.save_client(transaction, client)


def test_the_platforms_own_clients_are_made_in_production_too(run, identity_database):
    assert run("client", "platform", environment="production", notify_client_secret="new")[0] == 0
    assert is_secret("new", stored(identity_database, "notify").secret_hash)
    assert run("client", "platform", notify_client_secret="notify-secret")[0] == 0


@pytest.mark.parametrize(
    "command", [(), ("client",), ("client", "add"), ("user", "add"), ("demo", "seed"), ("demo", "play")]
)
def test_every_command_has_help(run, command):
    code, out, _ = run(*command, "--help")
    assert code == 0
    assert "Usage: onehall" in out


def test_an_unreachable_database_is_reported(run):
    code, _, err = run("demo", "seed", identity_database_url="postgresql://x@127.0.0.1:1/identity")
    assert code == 2
    assert "database does not answer" in err


def test_audit_verify_prints_the_end_that_the_next_run_can_be_held_against(run, driver):
    with driver.database.transaction() as session:
        data_access = DataAccess("somebody", "an-officer", "web", "officer", None, "web", "case", None, "handling")
        record_action(driver.tx(session), data_access)
    chain_new_entries(driver.database, Cipher(COOKIE_KEY, PURPOSE))
    code, out, err = run("audit", "verify")
    assert (code, err) == (0, "")
    end = out.split()[-1]
    assert run("audit", "verify", "--known", end)[0] == 0
    later = f"{int(end.partition(':')[0]) + 1}:{'0' * 64}"
    code, _, err = run("audit", "verify", "--known", later)
    assert (code, "missing at the end" in err) == (1, True)
    assert run("audit", "verify", "--known", "nonsense")[0] == 2


def test_an_operator_creates_a_password_reset_link(run, identity_database, driver):
    clerk = driver.register(roles=("clerk",))
    code, out, _ = run("user", "recover", clerk.username, "--lost-factors")
    assert code == 0
    link = out.strip().removeprefix(f"{BASE}/recover/link/")
    password_reset.open_link(driver.as_call(now=datetime.now(UTC)), link)
    assert run("user", "recover", "nobody-at-all")[0] == 2


def add_user(run, monkeypatch, username, *more):
    monkeypatch.setattr(sys, "stdin", standard_input("correct horse battery\n"))
    return run("user", "add", username, "--password-stdin", *more)


def test_staff_is_managed_and_each_change_is_listed_with_who_did_it(run, monkeypatch, new_id):
    monkeypatch.setenv("SUDO_USER", "wang")
    assert add_user(run, monkeypatch, new_id, "--role", "clerk", "--hall", "civic-centre")[0] == 0
    department = ("--department", "civil-affairs")
    assert run("user", "grant", new_id, "--role", "officer", *department)[:2] == (
        0,
        f"{new_id}: clerk, officer, department civil-affairs, hall civic-centre\n",
    )
    # the hall decides which region's cases they may decide
    left = f"{new_id}: officer, department civil-affairs, hall civic-centre\n"
    assert run("user", "revoke", new_id, "--role", "clerk")[1] == left
    assert run("user", "disable", new_id)[0] == run("user", "enable", new_id)[0] == 0
    assert run("user", "reset-factors", new_id)[0] == 0
    listed = [json.loads(line) for line in run("user", "list", "--role", "officer", *department)[1].splitlines()]
    assert new_id in {each["username"] for each in listed}
    assert json.loads(run("user", "show", new_id)[1])["roles"] == ["officer"]
    assert run("user", "revoke", new_id)[1] == f"{new_id}: no role\n"
    code, out, _ = run(
        "audit", "list", "--account", new_id, "--staff", "--since", "2020-01-01", "--until", "2999-12-31"
    )
    entries = [json.loads(line) for line in out.splitlines()]
    assert [entry["detail"].split(" ")[0] for entry in entries] == [
        "added", "granted", "revoked", "disabled", "enabled", "factors-reset", "revoked",
    ]  # fmt: skip
    assert (code, {entry["viewer"] for entry in entries}) == (0, {"os:wang"})
    # reading the log is an entry, too
    again = run("audit", "list", "--account", new_id, "--what", "access-log", "--viewer", "os:wang")[1]
    assert len(again.splitlines()) == 2


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (("user", "disable", "nobody-here"), "there is no such account: nobody-here"),
        (
            ("user", "grant", "auditor", "--role", "officer", "--department", "civil-affairs"),
            "nobody can have the role auditor and another role",
        ),
        (("user", "grant", "citizen", "--role", "officer"), "department: this is missing"),
        (("user", "revoke", "citizen", "--role", "clerk"), "the account does not have the role clerk"),
        (("audit", "list", "--account", "nobody-here"), "there is no such account: nobody-here"),
    ],
)
def test_an_invalid_staff_command_exits_with_the_reason(run, seeded, arguments, reason):
    code, out, err = run(*arguments)
    assert (code, out) == (2, "")
    assert reason in err


def test_a_departments_case_system_is_registered_for_one_hall(run, new_id, identity_database):
    add = ("client", "add", new_id, "--grant", "client_credentials", "--scope", "cases:work events", "--hall", "centre")
    code, _, err = run(*add)
    assert (code, err) == (2, "onehall: department: this is missing\n")
    code, out, _ = run(*add, "--department", "civil-affairs", "--name", "民政业务系统")
    shown, client = json.loads(out), stored(identity_database, new_id)
    assert (code, shown["scope"], shown["hall"]) == (0, "cases:work events", "centre")
    assert (client.hall, client.name, client.scopes) == ("centre", "民政业务系统", ("cases:work", "events"))


def test_an_authorization_code_client_cannot_have_the_work_scope(run, new_id):
    code, _, err = run(*ADD[:2], new_id, *ADD[3:], "--department", "civil-affairs", "--scope", "cases:work")
    assert (code, err) == (2, "onehall: scopes: cases:work cannot be used here\n")


def test_an_existing_client_can_be_granted_the_work_scope(run, new_id, identity_database):
    run(*add_client_args(new_id, "--department", "civil-affairs"))
    assert run("client", "grant", new_id, "--scope", "cases:work", "--hall", "centre")[1] == (
        f"{new_id} may have events cases:work\n"
    )
    client = stored(identity_database, new_id)
    assert (client.scopes, client.hall) == (("events", "cases:work"), "centre")
    assert run("client", "grant", new_id, "--scope", "all")[2].startswith("onehall: scopes: all is unknown")
    assert stored(identity_database, new_id) == client


@pytest.fixture
def declared(monkeypatch):
    city = make_city({"name": named("临江政务")})
    monkeypatch.setattr(city_context, "current_city", lambda: city)
    return city


def test_a_department_outside_the_directory_is_only_warned_of(run, new_id, declared, monkeypatch):
    where = ("--department", "civil-afairs", "--hall", "nowhere")
    for command in (
        ("user", "add", new_id, "--invite", "--role", "officer"),
        ("user", "grant", new_id),
        add_client_args(new_id),
    ):
        code, _, warned = run(*command, *where)
        assert code == 0
        assert "no department civil-afairs. Did you mean civil-affairs (民政局)?" in warned
        assert "no hall nowhere" in warned
    assert run("user", "grant", new_id, "--hall", "civic-centre")[::2] == (0, "")
    declared["is_declared"] = False
    assert run("user", "grant", new_id, *where)[::2] == (0, "")
    monkeypatch.setattr(city_context, "current_city", Mock(side_effect=ServiceUnavailable("database")))
    assert run("user", "grant", new_id, *where)[::2] == (0, "")


@pytest.mark.usefixtures("declared")
def test_staff_are_invited_again_and_their_slip_is_written(run, new_id, tmp_path):
    added = run("user", "add", new_id, "--invite", "--name", "王五", "--role", "clerk", "--hall", "civic-centre")
    first, second = json.loads(added[1])["invitation"], run("user", "invite", new_id)[1].strip()
    assert second.startswith(f"{BASE}/join/")
    assert first != second
    file = tmp_path / "slips.pdf"
    assert run("user", "invitations", str(file), "--user", new_id) == (0, f"{file}: 1 invitation\n", "")
    printed = PdfReader(file).pages[0].extract_text().replace("\u200b", "")
    assert all(part in printed for part in ("临江政务", "王五", "市民中心", second.rpartition("/")[2]))
    assert file.stat().st_mode & 0o077 == 0


def test_staff_and_the_access_log_are_tables_in_a_terminal(run, new_id):
    department = f"office-{new_id}"
    run("user", "add", new_id, "--invite", "--name", "王小明", "--role", "officer", "--department", department)
    assert read_table(run("user", "list", "--department", department, is_terminal=True)[1]) == [
        {"USER NAME": new_id, "NAME": "王小明", "ROLES": "officer", "DEPARTMENT": department, "STATE": "invited"}
    ]
    [entry] = read_table(run("audit", "list", "--account", new_id, "--staff", is_terminal=True)[1])
    assert (entry["WHAT"], entry["ACCOUNT"]) == ("staff", new_id)
    nobody = run("user", "list", "--department", department, "--role", "clerk", is_terminal=True)
    assert nobody == (0, "No account matches.\n", "")


def test_codes_are_suggested_but_never_user_names(run, new_id):
    department = f"office-{new_id}"
    run("user", "add", new_id, "--invite", "--role", "officer", "--department", department)
    for command in ("user", "audit"):
        code, output, errors = run(command, "list", "--department", f"{department}x", is_terminal=True)
        assert (code, output, errors.endswith(f"; did you mean {department}?\n")) == (2, "", True)
    assert run("user", "show", f"{new_id}x") == (2, "", f"onehall: there is no such account: {new_id}x\n")
