"""Generates the AsyncAPI 3.0 document that describes the events. It is made from the classes of events and the list of
queues, so it is always right.

It describes three sides: what the platform publishes, what a client of a department or an organisation receives
(`hear-subscription`), and what a client may publish itself (`take-evidence.answered`).

https://www.asyncapi.com/docs/reference/specification/v3.0.0
"""

from __future__ import annotations

from dataclasses import MISSING, Field, fields
from typing import Any
from urllib.parse import urlsplit

from onehall.contracts import topology
from onehall.contracts.envelope import CONTENT_TYPE, MAX_TEXT, REPLAY_HEADER
from onehall.contracts.event_catalogue import EVENT_TYPES
from onehall.contracts.events import EVENTS, Event, name_of

_SUBSCRIPTION = "subscription"
_JSON_TYPES = {"str": "string", "int": "integer", "Sealed": "string", "LongText": "string"}


def document(version: str, base_url: str) -> dict[str, Any]:
    """Return the whole AsyncAPI document, with JSON values only. `base_url` is the URL of the platform and of its
    OpenID provider."""
    return {
        "asyncapi": "3.0.0",
        "info": {
            "title": "OneHall events",
            "version": version,
            "description": "Each event is a CloudEvent 1.0 in structured JSON. Events contain no names, no ID numbers "
            "and nothing from forms. Answers to requests for evidence are encrypted. `sequence` counts the events of "
            "one `source` about one `subject`. It begins with 1 and has no gaps, except in `item.changed`.",
            "license": {"name": "Apache-2.0"},
        },
        "defaultContentType": CONTENT_TYPE,
        "servers": {"broker": _server(base_url)},
        "channels": {name_of(event): _channel(event) for event in EVENTS} | {_SUBSCRIPTION: _subscription()},
        "operations": dict(map(_operation, EVENTS)) | {"hear-subscription": _receive_operation()},
        "components": {
            "messages": {name_of(event): _message(event) for event in EVENTS},
            "schemas": {event.__name__: _schema(event) for event in EVENTS},
            "securitySchemes": {"token": _token(base_url)},
        },
    }


def _server(base_url: str) -> dict[str, Any]:
    host = urlsplit(base_url).hostname or ""
    return {
        "host": "{host}:{port}",
        "protocol": "amqps",
        "protocolVersion": "0.9.1",
        "description": "RabbitMQ. Sign in with the id of your client as the user name, and with an access token for "
        "the broker as the password.",
        "variables": {
            "host": {"default": host, "description": "The name of the broker's host. Ask the operator of the platform"},
            "port": {"default": "5671"},
        },
        "security": [{"$ref": "#/components/securitySchemes/token"}],
    }


def _token(base_url: str) -> dict[str, Any]:
    return {
        "type": "oauth2",
        "description": "Request an access token with the client credentials grant (RFC 6749, section 4.4) and "
        "`resource=urn:onehall:rabbitmq` (RFC 8707). "
        f"{base_url}/.well-known/openid-configuration names the token endpoint. Renew the token before it expires.",
        "flows": {
            "clientCredentials": {
                "tokenUrl": f"{base_url}/oauth/token",
                "availableScopes": {
                    "events": "Read the queues of your own subscriptions. A client that may answer requests for "
                    "evidence with the API may also answer them as events, in its own name"
                },
            }
        },
        "scopes": ["events"],
    }


def _subscription() -> dict[str, Any]:
    """Return the part of the document that describes the queue of a subscription. It has placeholders for the names in
    `topology.subscription_queue`."""
    return {
        "address": topology.subscription_queue("{owner}", "{subscription}").name,
        "description": "The queue of one subscription. The platform creates it when you request the subscription "
        "(`POST /api/v1/subscriptions`). If several of your programs read the queue, only one of them gets the events. "
        "When it stops, another one gets them.",
        "messages": {
            name_of(event): {"$ref": f"#/components/messages/{name_of(event)}"} for event in _subscribable_events()
        },
        "parameters": {
            "owner": {"description": "The code of the department or organisation, as in the access token"},
            "subscription": {"description": "The name of the subscription"},
        },
        "bindings": {"amqp": {"is": "queue", "queue": {"durable": True, "exclusive": False, "autoDelete": False}}},
    }


def _receive_operation() -> dict[str, Any]:
    return {
        "action": "receive",
        "channel": {"$ref": f"#/channels/{_SUBSCRIPTION}"},
        "summary": "Your program receives the events of its subscription, those of each case in order. Acknowledge an "
        "event only after you have saved it, or it may be lost.",
        "bindings": {"amqp": {"ack": True}},
    }


def _subscribable_events() -> tuple[type[Event], ...]:
    return topology.history_of(topology.SUBSCRIBABLE)


def _channel(event: type[Event]) -> dict[str, Any]:
    return {
        "address": f"{event.type}.{{department}}.{{region}}.{{kind}}.{{item}}",
        "messages": {name_of(event): {"$ref": f"#/components/messages/{name_of(event)}"}},
        "parameters": {
            "department": {"description": "The code of the competent department, or `-` if there is none"},
            "region": {"description": "The code of the region (GB/T 2260), or `-` if there is none"},
            "kind": {"description": "The kind of the service item, or `-` if there is none"},
            "item": {"description": "The code of the service item, or `-` if there is none"},
        },
        "bindings": {
            "amqp": {
                "is": "routingKey",
                "exchange": {"name": topology.exchange(event.source), "type": "topic", "durable": True},
            }
        },
    }


def _operation(event: type[Event]) -> tuple[str, dict[str, Any]]:
    """Return the part of the document that says what the platform does with an event (sends or receives it), and the
    name of this part."""
    name, action = ("take", "receive") if event.source == topology.ANSWERS else ("publish", "send")
    operation = {"action": action, "channel": {"$ref": f"#/channels/{name_of(event)}"}, "summary": _summary(event)}
    return f"{name}-{name_of(event)}", operation


def _message(event: type[Event]) -> dict[str, Any]:
    message: dict[str, Any] = {
        "name": event.type,
        "title": event.__name__,
        "summary": _summary(event),
        "contentType": CONTENT_TYPE,
        "headers": {
            "type": "object",
            "properties": {
                REPLAY_HEADER: {
                    "type": "string",
                    "description": "The id of the replay, if this event is sent again because of one",
                }
            },
        },
        "payload": {"$ref": f"#/components/schemas/{event.__name__}"},
    }
    if event in _subscribable_events():
        event_type = EVENT_TYPES[event.type]
        message["description"] = " ".join((event.__doc__ or "").split())
        message["tags"] = [{"name": event_type.group.value}]
        message["examples"] = [{"payload": event_type.example.to_dict()}]
        message["x-audience"] = event_type.audience.value
        message["x-in-wildcard"] = event_type.is_in_wildcard
    return message


def _schema(event: type[Event]) -> dict[str, Any]:
    text = {"type": "string", "minLength": 1, "maxLength": MAX_TEXT}
    return {
        "type": "object",
        "required": ["specversion", "id", "source", "type", "subject", "time", "sequence", "channel", "actor", "data"],
        "properties": {
            "specversion": {"const": "1.0"},
            "id": text,
            "source": {"const": event.source},
            "type": {"const": event.type},
            "subject": text,
            "time": {"type": "string", "format": "date-time"},
            "datacontenttype": {"const": "application/json"},
            "sequence": {"type": "integer", "minimum": 1},
            "channel": text,
            "actor": text | {"description": "The role of whoever caused the event. It never names a person"},
            "hall": text | {"description": "The code of the hall, if this happened at a counter"},
            "program": text
            | {
                "description": "The client id of the department's own system in which an official did this. By it your "
                "system can skip its own acts"
            },
            "traceparent": text | {"description": "W3C Trace Context"},
            "correlationid": text,
            "data": _data_schema(event),
        },
    }


def _data_schema(event: type[Event]) -> dict[str, Any]:
    properties = {field.name: _field_schema(field) for field in fields(event)}
    required = [field.name for field in fields(event) if field.default is MISSING]
    return {"type": "object", "required": required, "properties": properties}


def _field_schema(field: Field[Any]) -> dict[str, Any]:
    schema = {"type": _JSON_TYPES[str(field.type)]}
    if field.type == "Sealed":
        schema["description"] = (
            "The encrypted answer: a JWE in compact form (RFC 7516), with ECDH-ES and A256GCM. Encrypt it with the "
            "`answer_key` that the API gives for the request"
        )
    return schema


def _summary(event: type[Event]) -> str:
    return (event.__doc__ or event.__name__).split("\n", 1)[0]
