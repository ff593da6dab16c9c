"""An operator's diagnostic commands, with real databases and a real broker. Every command responds without a traceback
and without anybody's email address."""

from __future__ import annotations

import json
import uuid
from functools import partial
from pathlib import Path

import pytest
from sqlalchemy import text

from chassis.config.settings_fingerprints import KEY, fingerprints
from chassis.db import startup_log
from chassis.relay.settings import RelaySettings
from services.identity.core.rate_limits import store
from services.identity.core.rate_limits.domain import SIGN_IN_ACCOUNT
from tests.support.identity.oauth_driver import COOKIE_KEY, mail_of
from tests.support.servers.command_line import call_command
from tests.support.servers.read_only_database import new_sessions_read_only

MESSAGE = "6d1a4e0a-6b0c-4b6f-8a55-1f5b8a0f6f3e"
NOWHERE = "amqp://operator:x@127.0.0.1:1/"


@pytest.fixture
def run(servers):
    """A function that runs `onehall` with these arguments. It returns the exit code, the output and the errors."""
    return partial(call_command, servers.environment | {"ONEHALL_COOKIE_KEY": COOKIE_KEY})


@pytest.mark.parametrize(
    "arguments",
    [
        ("events", "list-dead", "--case", "202612230000000099"),
        ("events", "list-dead", "--id", MESSAGE),
        ("events", "redrive", "--id", MESSAGE),
        ("events", "show", "--type", "case.imagined"),
        ("delivery", "list", "--case", "202612230000000099"),
        ("delivery", "list", "--account", "nobody-here"),
        ("delivery", "retry", MESSAGE),
        ("user", "list", "--department", "no-such-department"),
        ("audit", "list", "--department", "no-such-department"),
        ("case", "show", "202612230000000099"),
    ],
    ids=" ".join,
)
def test_a_name_that_does_not_exist_is_an_error(run, seeded, arguments):
    code, out, err = run(*arguments)
    assert (code, out) == (2, "")
    assert err.startswith("onehall: ")
    assert arguments[-1] in err


def test_a_folder_without_mails_is_an_error(run, tmp_path: Path):
    code, _, err = run("demo", "mails", str(tmp_path))
    assert (code, "is not a folder of emails" in err) == (2, True)


@pytest.mark.parametrize("command", ["list-dead", "show", "redrive"])
def test_an_unreachable_broker_is_a_one_line_error(servers, command):
    more = ["--all"] if command == "redrive" else []
    code, _, err = call_command(servers.environment | {"AMQP_URI": NOWHERE}, "events", command, *more)
    assert (code, "the broker does not answer" in err) == (2, True)
    assert len(err.splitlines()) == 1


def test_an_unmigrated_database_is_a_one_line_error(run, seeded, identity_database):
    with identity_database.transaction() as session:
        revision = session.execute(text("SELECT version_num FROM alembic_version")).scalar_one()
        session.execute(text("UPDATE alembic_version SET version_num = '0001'"))
    try:
        code, _, err = run("client", "disable", "web")
    finally:
        with identity_database.transaction() as session:
            session.execute(text("UPDATE alembic_version SET version_num = :revision"), {"revision": revision})
    assert (code, "`onehall upgrade`" in err, len(err.splitlines())) == (2, True, 1)


def test_a_read_only_database_is_not_reported_as_a_stopped_platform(run, seeded, identity_database_url):
    with new_sessions_read_only(identity_database_url):
        code, _, err = run("client", "disable", "web")
    assert (code, "read-only" in err, "is the platform running" in err) == (2, True, False)


def test_an_operator_sees_why_somebody_cannot_sign_in_but_no_email_address(run, signed_in):
    person = signed_in.account
    reported = json.loads(run("user", "show", person.username)[1])
    assert reported["sign_in"]["hindered_by"] == []
    with signed_in.database.transaction() as session:
        tx = signed_in.tx(session)
        bucket = tx.keys.limits.bucket(SIGN_IN_ACCOUNT, "account", person.subject)
        for _ in range(SIGN_IN_ACCOUNT.burst):
            store.take(session, [bucket], tx.now)
    code, out, _ = run("user", "show", person.username)
    reported = json.loads(out)["sign_in"]
    assert (code, reported["hindered_by"]) == (0, ["locked"])
    assert reported["locked_until"]
    assert mail_of(person) not in out
    assert run("audit", "list", "--account", person.username, "--what", "profile")[1], (
        "the access log shows this look to the person"
    )


def test_what_was_changed_is_listed_with_who_did_it(run, seeded):
    client = f"rp-{uuid.uuid4().hex[:8]}"
    added = ("client", "add", client, "--grant", "client_credentials", "--scope", "events")
    assert run(*added)[0] == run("client", "disable", client)[0] == 0
    code, out, _ = run("changes", "--since", "5m", "--json")
    lines = [line for line in json.loads(out)["lines"] if line.get("name") == client]
    assert code == 0
    assert [(line["kind"], line["says"].split(" by os:")[0]) for line in lines] == [
        ("client", "disabled"),
        ("client", "added"),
    ]


def test_a_changed_setting_is_reported_by_name_only(run, servers, monkeypatch):
    url, key_name, process = servers.environment["ONEHALL_RATING_DATABASE_URL"], "A_KEY", f"p-{uuid.uuid4().hex[:8]}"
    monkeypatch.setenv(key_name, "the key")
    before = fingerprints(RelaySettings, key_name)
    monkeypatch.setenv("ONEHALL_HISTORY_MONTHS", "31")
    after = fingerprints(RelaySettings, key_name)
    for commit, settings in (("1a2b3c", before), ("1a2b3c", before), ("4d5e6f", after), ("4d5e6f", after)):
        startup_log.save(url, process, commit, settings, key_name)
    _, out, _ = run("changes", "--since", "5m", "--json")
    reported = {line["kind"]: line["says"] for line in json.loads(out)["lines"] if line.get("name") == process}
    assert reported == {"commit": "from 1a2b3c to 4d5e6f", "settings": "ONEHALL_HISTORY_MONTHS"}
    monkeypatch.setenv(key_name, "another key")
    assert fingerprints(RelaySettings, key_name)[KEY] != after[KEY]


def test_an_unreachable_database_is_reported_and_the_rest_is_shown(servers):
    unreachable = {"ONEHALL_NOTIFY_DATABASE_URL": "postgresql://x@127.0.0.1:1/notify"}
    code, out, _ = call_command(servers.environment | unreachable, "changes", "--since", "5m", "--json")
    reported = json.loads(out)
    assert (code, reported["state"]) == (2, "unseen")
    assert [line["what"] for line in reported["lines"] if line["state"] == "unseen"] == ["changes at notify"]
