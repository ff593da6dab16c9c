"""`onehall registry` and `onehall source` over a real database and the local registers."""

from __future__ import annotations

import json
import threading
import uuid
from functools import partial

import pytest

from cli.local.fakes.evidence_registries import HOSPITAL_SECRET
from cli.local.fakes.population_registry import Register, make_server
from tests.support.servers.command_line import call_command, read_table
from tests.support.servers.processes import SLOW

KIND = "birth-medical-certificate"


@pytest.fixture
def run(cases_database):
    """A function that runs `onehall`, and returns its exit code, output and errors."""
    environment = {
        "ONEHALL_ENVIRONMENT": "local",
        "ONEHALL_BASE_URL": "http://127.0.0.1:1",
        "ONEHALL_CASES_KEY": "A" * 43,
        "ONEHALL_CASES_DATABASE_URL": cases_database.url,
    }
    return partial(call_command, environment)


@pytest.fixture
def url():
    server = make_server("127.0.0.1", 0, Register())
    thread = threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True)
    thread.start()
    yield f"http://127.0.0.1:{server.server_address[1]}"
    server.shutdown()
    server.server_close()
    thread.join(SLOW)


@pytest.fixture
def hospital():
    return f"hospital-{uuid.uuid4().hex[:8]}"


def lines(out, **expected):
    return [row for row in map(json.loads, out.splitlines()) if row.items() >= expected.items()]


def test_a_register_from_beginning_to_end(run, url, hospital, monkeypatch):
    described = ("--owner", hospital, "--url", f"{url}/hospital", "--kind", KIND)
    code, out, _ = run("registry", "add", hospital, *described)
    assert (code, json.loads(out)["client_id"]) == (0, "onehall")
    assert "no secret" in run("registry", "check", hospital)[2]
    monkeypatch.setenv("ONEHALL_EVIDENCE_SECRETS", f"{hospital}=wrong")
    assert "token-401" in run("registry", "check", hospital)[2]
    monkeypatch.setenv("ONEHALL_EVIDENCE_SECRETS", f"{hospital}={HOSPITAL_SECRET}")
    code, out, _ = run("registry", "check", hospital)
    assert (code, out.split()[0]) == (0, hospital)
    assert run("registry", "end", hospital)[0] == 0
    assert run("registry", "end", hospital)[2] == f"onehall: there is no such registry: {hospital}\n"
    (listed,) = lines(run("registry", "list")[1], name=hospital)
    assert listed["ended_at"]
    assert HOSPITAL_SECRET not in json.dumps(listed)


@pytest.mark.parametrize(
    ("changed", "message"),
    [(("--kind", "unknown"), "choose one of"), (("--url", "https://a:b@c.example"), "the address needs https")],
)
def test_an_invalid_register_is_refused(run, hospital, changed, message):
    described = {"--owner": hospital, "--url": "https://r.example", "--kind": KIND} | dict([changed])
    code, _, error = run("registry", "add", hospital, *(word for pair in described.items() for word in pair))
    assert code == 2
    assert message in error


def test_an_agreement_from_beginning_to_end(run, hospital):
    reference = ("--reference", "R 2026/1")
    terms = (
        "--until",
        "2099-01-01",
        "--document",
        f"{KIND}:child_name,child_birth_date",
        "--item",
        "birth-registration",
    )
    code, out, _ = run("source", "agree", hospital, *reference, *terms)
    assert (code, json.loads(out)["documents"]) == (0, {KIND: ["child_name", "child_birth_date"]})
    assert "choose another name" in run("source", "agree", hospital, *reference, *terms)[2]
    extended = json.loads(run("source", "extend", hospital, *reference, "--until", "2099-02-01")[1])
    assert extended["ends_at"] == "2099-02-02T00:00:00Z"
    assert run("source", "end", hospital, *reference)[1] == "ended\n"
    (listed,) = lines(run("source", "list")[1], source=hospital)
    assert listed["ended_at"]
    assert "there is no such agreement" in run("source", "end", hospital, *reference)[2]


@pytest.mark.parametrize(
    ("changed", "message"),
    [
        (("--document", f"{KIND}:blood_group"), "choose one of"),
        (("--item", "unknown"), "there is no service item unknown"),
        (("--until", "2020-01-01"), "is in the past"),
    ],
)
def test_an_agreement_with_an_unknown_field_or_item_or_a_past_date_is_refused(run, hospital, changed, message):
    terms = {"--reference": "R", "--until": "2099-01-01", "--document": KIND, "--item": "birth-registration"}
    code, _, error = run(
        "source", "agree", hospital, *(word for pair in (terms | dict([changed])).items() for word in pair)
    )
    assert code == 2
    assert message in error


def test_registers_and_agreements_are_tables_and_their_names_are_suggested(run, hospital):
    run("registry", "add", hospital, "--owner", hospital, "--url", "https://r.example", "--kind", KIND)
    terms = ("--reference", "R", "--until", "2099-01-01", "--document", f"{KIND}:child_name", "--item")
    assert run("source", "agree", hospital, *terms, "birth-registraton")[2].endswith("mean birth-registration?\n")
    run("source", "agree", hospital, *terms, "birth-registration")
    [register] = [row for row in read_table(run("registry", "list", is_terminal=True)[1]) if hospital in row.values()]
    assert (register["STATE"], register["URL"]) == ("active", "https://r.example")
    [agreed] = [row for row in read_table(run("source", "list", is_terminal=True)[1]) if hospital in row.values()]
    assert (agreed["DOCUMENTS"], agreed["STATE"]) == (f"{KIND}:child_name", "active")
    assert run("registry", "end", f"{hospital}x")[2].endswith(f"; did you mean {hospital}?\n")
    assert run("source", "end", f"{hospital}x", "--reference", "R")[2].endswith(f"; did you mean {hospital}/R?\n")
