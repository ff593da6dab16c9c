"""With its commands, a department triggers any event for its subscriber, and retries or drops its dead letters."""

import uuid

import pytest
from click.testing import CliRunner

from cli.demo.stories import SECRET
from cli.local.state import ROOT
from onehall.contracts.envelope import Envelope
from onehall.contracts.filters import TYPES
from onehall.departments import Api, ClientCredentials, Subscriber, dead, triggering
from tests.harness.variants import long
from tests.installed.environments import Environment
from tests.support.servers.processes import wait_until

COMMANDS = {"onehall-dead": dead.main, "onehall-trigger": triggering.main}


@pytest.fixture(scope="module")
def environment(tmp_path_factory):
    environment = Environment(tmp_path_factory.mktemp("department"))
    environment.install(f"onehall-departments @ git+file://localhost{ROOT}#subdirectory=deploy/departments")
    return environment


@pytest.fixture(scope="module")
def credentials(issuer):
    return ClientCredentials(issuer, "dept-civil-affairs", SECRET)


@pytest.fixture(scope="module")
def api(credentials):
    return Api(credentials)


@pytest.fixture(scope="module")
def broker(platform):
    return platform.environment["ONEHALL_SUBSCRIBER_AMQP_URI"]


@pytest.fixture
def types():
    return ["*"]


@pytest.fixture
def subscription(api, types):
    name = f"s-{uuid.uuid4().hex[:12]}"
    api.create_subscription({"name": name, "filter": {"types": types, "items": ["elderly-card"]}})
    wait_until("the subscription is active", lambda: api.get_subscription(name)["status"] == "active")
    yield name
    api.end_subscription(name)


@pytest.fixture(params=["in this process", long("installed")])
def run(request, credentials, broker, subscription):
    """A function that runs one of the commands and returns what it prints."""
    variables = {
        "ONEHALL_ISSUER": credentials.issuer,
        "ONEHALL_CLIENT_ID": credentials.client_id,
        "ONEHALL_CLIENT_SECRET": SECRET,
        "ONEHALL_AMQP_URI": broker,
    }

    def run_command(command, *arguments, status=0, name=subscription, from_stderr=False):
        arguments = (*arguments, "--subscription", name)
        if request.param == "installed":
            done = request.getfixturevalue("environment").run(command, *arguments, **variables)
            assert done.returncode == status, done.stderr
        else:
            done = CliRunner().invoke(COMMANDS[command], arguments, env=variables, catch_exceptions=False)
            assert done.exit_code == status, done.output
            if status:
                # click's runner prints the text of `sys.exit` to stdout. The installed variant checks the stream
                return done.output
        return done.stderr if from_stderr or status else done.stdout

    return run_command


@pytest.fixture
def receive(credentials, broker, subscription):
    """A function that runs a department's subscriber until it has got `count` events, and returns them. With `fails`,
    each event becomes a dead letter."""

    def receive_events(count, fails=False):
        received = []

        def handle(envelope):
            received.append(envelope)
            if len(received) == count:
                subscriber.stop()
            if fails:
                raise RuntimeError("the department's database is away")

        queue = f"dept.civil-affairs.{subscription}"
        subscriber = Subscriber(broker, queue, tries=1, credentials=credentials)
        subscriber.run(handle)
        return received

    return receive_events


@pytest.mark.slow
def test_dead_letters_are_listed_retried_or_dropped(run, receive, subscription):
    for kind in ("case.submitted", "case.accepted", "case.approved"):
        run("onehall-trigger", kind)
    failed = receive(3, fails=True)
    listed = [line.split("\t") for line in run("onehall-dead", "list").splitlines()]
    assert [(id_, kind, case) for id_, kind, case, *_ in listed] == [(e.id, e.type, e.subject) for e in failed]
    whole = run("onehall-dead", "list", "--json").splitlines()
    assert [Envelope.from_json(line) for line in whole] == failed

    assert run("onehall-dead", "drop", failed[0].id) == "1 dropped\n"
    assert "only 0 of these" in run("onehall-dead", "retry", failed[0].id, status=1)
    assert run("onehall-dead", "retry", "--all") == "2 put back\n"
    assert {event.id for event in receive(2)} == {event.id for event in failed[1:]}
    assert run("onehall-dead", "list") == ""
    assert run("onehall-dead", "list", from_stderr=True) == f"no dead events in {subscription}\n"
    assert "say which" in run("onehall-dead", "drop", status=2)
    assert "no subscription 'other'" in run("onehall-dead", "retry", "--all", status=1, name="other")


@pytest.mark.long
def test_the_api_counts_the_dead_events_of_a_subscription(api, receive, subscription):
    for kind in ("case.submitted", "case.accepted", "case.approved"):
        api.trigger_event(subscription, {"type": kind})
    receive(3, fails=True)
    wait_until("the relay has counted them", lambda: api.get_subscription(subscription)["dead"] == 3)
    seen = api.get_subscription(subscription)
    assert seen["dead_since"] > seen["created_at"]


@pytest.mark.slow
@pytest.mark.parametrize("types", [list(TYPES)], ids=["all types"])
def test_any_event_type_can_be_triggered_and_its_subject_exists(api, run, receive, subscription):
    for kind in TYPES:
        api.trigger_event(subscription, {"type": kind})
    events = receive(len(TYPES))
    assert {event.type for event in events} == set(TYPES)
    for event in events:
        if event.type.startswith("evidence."):
            assert api.get_evidence_request(event.subject)["number"] == event.data.number
        else:
            case = api.get_case(event.data.number)
            assert (case["item"], case["sequence"]) == ("elderly-card", event.sequence)
    assert "did you mean case.accepted" in run("onehall-trigger", "case.acepted", status=1)
