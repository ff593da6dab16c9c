"""The AsyncAPI document agrees with the events and the topology."""

import json

import pytest
from jsonschema import Draft7Validator, Draft202012Validator

from onehall.contracts import topology
from onehall.contracts.asyncapi import document
from onehall.contracts.envelope import Envelope
from onehall.contracts.event_catalogue import CATALOGUE
from onehall.contracts.events import EVENTS, name_of
from onehall.contracts.filters import TYPES
from onehall.departments.credentials import RESOURCE, SCOPE
from tests.node import MODULES
from tests.support.repository import ROOT

DOCUMENT = document("0.1.0", "https://hall.example")
GOLDEN = ROOT / "tests/contract/golden"

SCHEMA = MODULES / "@asyncapi" / "specs" / "schemas" / "3.0.0.json"


def resolve(reference):
    node = DOCUMENT
    for part in reference.removeprefix("#/").split("/"):
        node = node[part]
    return node


@pytest.mark.parametrize("event", EVENTS, ids=name_of)
def test_a_published_event_fits_its_schema(event):
    channel = DOCUMENT["channels"][name_of(event)]
    message = resolve(channel["messages"][name_of(event)]["$ref"])
    schema = resolve(message["payload"]["$ref"])
    Draft202012Validator(schema).validate(json.loads((GOLDEN / f"{name_of(event)}.json").read_text()))


@pytest.mark.slow
def test_the_document_is_asyncapi_3():
    Draft7Validator(json.loads(SCHEMA.read_text())).validate(DOCUMENT)


def test_the_asyncapi_schema_rejects_an_invalid_document():
    wrong = DOCUMENT | {"operations": {"hear": {"action": "listen", "channel": {"$ref": "#/channels/subscription"}}}}
    assert not Draft7Validator(json.loads(SCHEMA.read_text())).is_valid(wrong)


def test_a_subscription_is_a_queue_of_the_topology_with_every_subscribable_event():
    channel = DOCUMENT["channels"]["subscription"]
    queue = topology.subscription_queue("civil-affairs", "cases")
    assert channel["address"].format(owner="civil-affairs", subscription="cases") == queue.name
    assert set(channel["messages"]) == {event.type for event in topology.history_of(topology.SUBSCRIBABLE)}
    assert DOCUMENT["operations"]["hear-subscription"]["action"] == "receive"


def test_the_broker_takes_tokens_of_the_provider():
    [security] = DOCUMENT["servers"]["broker"]["security"]
    scheme = resolve(security["$ref"])
    assert scheme["flows"]["clientCredentials"]["tokenUrl"].startswith("https://hall.example/")
    assert (scheme["scopes"], RESOURCE in scheme["description"]) == ([SCOPE], True)


def test_every_published_channel_is_an_exchange_of_the_topology():
    published = [DOCUMENT["channels"][name_of(event)] for event in EVENTS]
    exchanges = {channel["bindings"]["amqp"]["exchange"]["name"] for channel in published}
    assert exchanges == {topology.exchange(source) for source in topology.sources()}


def test_a_channel_address_has_the_parts_of_the_routing_key():
    for event in EVENTS:
        assert DOCUMENT["channels"][name_of(event)]["address"].count(".") == event.type.count(".") + 4


def test_every_reference_resolves():
    text = json.dumps(DOCUMENT)
    for reference in {part.split('"')[0] for part in text.split('"$ref": "')[1:]}:
        assert resolve(reference)


def test_the_catalogue_lists_each_subscribable_type_once():
    assert sorted(event_type.name for event_type in CATALOGUE) == sorted(TYPES)


def test_each_subscribable_event_has_an_example_that_fits_its_schema_and_that_the_library_reads():
    for reference in DOCUMENT["channels"]["subscription"]["messages"].values():
        message = resolve(reference["$ref"])
        [example] = message["examples"]
        Draft202012Validator(resolve(message["payload"]["$ref"])).validate(example["payload"])
        assert Envelope.from_json(json.dumps(example["payload"])).type == message["name"]


def test_the_document_says_which_types_the_wildcard_leaves_out_and_who_may_receive_them():
    messages = DOCUMENT["components"]["messages"]
    left_out = {name for name in TYPES if not messages[name]["x-in-wildcard"]}
    assert left_out == {
        "question.asked",
        "question.answered",
        "step.returned",
        "step.changed",
        "collection.announced",
        "work.content-erased",
    }
    audiences = {
        "case.closed": "case",
        "case.rated": "no-partner",
        "step.returned": "named",
        "evidence.overdue": "source",
    }
    assert {name: messages[name]["x-audience"] for name in audiences} == audiences
