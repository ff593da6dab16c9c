"""`onehall agreement` and `onehall subscription` over a real database."""

import json
import uuid
from datetime import UTC, datetime
from functools import partial

import pytest

from onehall.contracts.actors import Actor
from services.cases.catalogue.yaml_loader import shipped
from services.cases.integrations.subscriptions import commands
from tests.support.servers.command_line import call_command, read_table

CATALOGUE = shipped()


@pytest.fixture
def run(cases_database):
    """A function that runs `onehall` with these arguments. It returns the exit code, the output and the errors."""
    environment = {"ONEHALL_ENVIRONMENT": "local", "ONEHALL_CASES_DATABASE_URL": cases_database.url}
    return partial(call_command, environment)


@pytest.fixture
def hospital():
    return f"hospital-{uuid.uuid4().hex[:8]}"


@pytest.fixture
def subscribe(cases_database, hospital):
    def create(name):
        actor = Actor(subject="program", client="program", organisation=hospital, scopes=("events",))
        parts = {"items": ["birth-registration"]}
        now = datetime.now(UTC)
        request = commands.prepare(CATALOGUE, actor, name, parts, delivery="amqp", url=None, start="now", now=now)
        with cases_database.transaction() as session:
            commands.create_subscription(session, request, None, now)

    return create


def lines(out, **expected):
    return [row for row in map(json.loads, out.splitlines()) if row.items() >= expected.items()]


def test_an_agreement_from_beginning_to_end(run, hospital, subscribe):
    terms = ("--reference", "R 2026/1", "--until", "2099-01-01", "--item", "birth-registration")
    code, out, _ = run("agreement", "add", hospital, *terms)
    assert code == 0
    made = json.loads(out)
    assert (made["grantee"], made["reference"], made["ends_at"]) == (hospital, "R 2026/1", "2099-01-02T00:00:00Z")
    assert made["filter"]["items"] == ["birth-registration"]
    assert made["filter"]["departments"] == ["*"]
    subscribe("births")
    (listed,) = lines(run("subscription", "list")[1], owner=hospital)
    assert (listed["name"], listed["ends_at"]) == ("births", "2099-01-02T00:00:00Z")

    assert run("agreement", "end", hospital, "--reference", "R 2026/1") == (0, "ended, with 1 subscriptions\n", "")
    (listed,) = lines(run("subscription", "list")[1], owner=hospital)
    assert (listed["status"], listed["end_reason"]) == ("ended", "agreement")
    (agreement,) = lines(run("agreement", "list")[1], grantee=hospital)
    assert agreement["ended_at"] is not None


def test_extending_an_agreement_extends_its_subscriptions(run, hospital, subscribe):
    named = (hospital, "--reference", "R")
    run("agreement", "add", *named, "--until", "2098-01-01", "--item", "*")
    subscribe("births")
    assert json.loads(run("agreement", "extend", *named, "--until", "2099-01-01")[1])["ends_at"].startswith("2099")
    (listed,) = lines(run("subscription", "list")[1], owner=hospital)
    assert (listed["status"], listed["ends_at"]) == ("starting", "2099-01-02T00:00:00Z")
    for day in ("2099-01-05", "2099-1-5"):
        extended = json.loads(run("agreement", "extend", *named, "--until", day)[1])
        assert extended["ends_at"].startswith("2099-01-06T00:00"), "it lasts to the end of its last day"
    assert run("agreement", "extend", *named, "--until", "2020-01-01")[0] == 2
    run("agreement", "end", *named)
    assert "no such agreement" in run("agreement", "extend", *named, "--until", "2099-01-01")[2]


def test_an_agreement_ends_at_a_time(run, hospital):
    _, out, _ = run("agreement", "add", hospital, "--reference", "R", "--until", "2099-01-01T12:30", "--item", "*")
    assert json.loads(out)["ends_at"] == "2099-01-01T12:30:00Z"


def test_an_operator_ends_a_subscription(run, hospital, subscribe):
    run("agreement", "add", hospital, "--reference", "R", "--until", "2099-01-01", "--item", "*")
    subscribe("births")
    assert run("subscription", "end", hospital, "births") == (0, "ended\n", "")
    (listed,) = lines(run("subscription", "list")[1], owner=hospital)
    assert listed["end_reason"] == "operator"
    code, _, err = run("subscription", "end", hospital, "births")
    assert (code, err) == (2, f"onehall: there is no such subscription: {hospital}/births\n")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("terms", "message"),
    [
        (("--until", "2099-01-01"), "say what it allows"),
        (("--until", "2020-01-01", "--item", "*"), "is in the past"),
        (("--until", "soon", "--item", "*"), "does not match"),
        (("--until", "2099-01-01", "--item", "dog"), "choose one of: birth, birth-registration, elderly-card"),
        (("--until", "2099-01-01", "--type", "rating.given"), "choose one of: case.rated"),
        (
            ("--until", "2099-01-01", "--item", "sole-trader", "--kind", "confirmation"),
            "has all these values",
        ),
    ],
)
def test_an_invalid_agreement_is_not_created(run, hospital, terms, message):
    code, out, err = run("agreement", "add", hospital, "--reference", "R", *terms)
    assert (code, out) == (2, "")
    assert message in err
    assert lines(run("agreement", "list")[1], grantee=hospital) == []


def test_duplicate_and_unknown_agreement_references_are_refused(run, hospital):
    terms = ("--reference", "R", "--until", "2099-01-01", "--item", "*")
    assert run("agreement", "add", hospital, *terms)[0] == 0
    code, _, err = run("agreement", "add", hospital, *terms)
    assert code == 2
    assert "another name" in err
    assert run("agreement", "add", "a.b", *terms)[0] == 2
    assert run("agreement", "end", hospital, "--reference", "S")[0] == 2


def test_a_terminal_gets_tables_and_json_is_what_a_pipe_gets(run, hospital, subscribe):
    run("agreement", "add", hospital, "--reference", "R 1", "--until", "2099-01-01", "--item", "birth-registration")
    subscribe("births")
    [agreement] = [row for row in read_table(run("agreement", "list", is_terminal=True)[1]) if hospital in row.values()]
    assert (agreement["REFERENCE"], agreement["STATE"]) == ("R 1", "active")
    assert (agreement["EVENTS"], agreement["EXPIRES (UTC)"]) == ("items: birth-registration", "2099-01-02 00:00")
    [listed] = [row for row in read_table(run("subscription", "list", is_terminal=True)[1]) if hospital in row.values()]
    assert (listed["NAME"], listed["STATUS"]) == ("births", "starting")
    assert run("agreement", "list", "--json", is_terminal=True) == run("agreement", "list")


def test_mistyped_codes_get_suggestions(run, hospital, subscribe):
    add = ("agreement", "add", hospital, "--reference", "R-2026", "--until", "2099-01-01", "--item")
    assert run(*add, "elderly-crad")[2].endswith("; did you mean elderly-card?\n")
    run(*add, "*")
    subscribe("births")
    assert run("agreement", "end", hospital, "--reference", "R2026")[2].endswith(f"did you mean {hospital}/R-2026?\n")
    refusal = f"onehall: there is no such subscription: {hospital}/birth; did you mean {hospital}/births?\n"
    assert run("subscription", "end", hospital, "birth") == (2, "", refusal)
