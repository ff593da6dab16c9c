"""Sends a department's answers to requests for evidence over the message broker.

Only clients that answer such requests import this module, because it needs joserfc, which encrypts the answer.
"""

from __future__ import annotations

import json
import uuid
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any

import pika
from joserfc import jwe
from joserfc.errors import JoseError
from joserfc.jwk import ECKey
from pika import exceptions

from onehall.contracts.access import PROGRAM
from onehall.contracts.envelope import CONTENT_TYPE, MAX_BYTES, Envelope
from onehall.contracts.events import EvidenceAnswered
from onehall.contracts.topology import exchange
from onehall.departments.connecting import close, connect, parameters_of, text_of, user_of
from onehall.departments.credentials import ClientCredentials, KeptToken
from onehall.departments.errors import AccessRefused, AnswerNotSendable, BrokerUnreachable

_JWE_HEADER = {"alg": "ECDH-ES", "enc": "A256GCM"}
_ACCESS_REFUSED = 403

BLOCKED_SECONDS = 10
"""How many seconds an answer waits for a broker that accepts no messages, because it has a memory or disk alarm."""


class Answers:
    """Sends answers to requests for evidence in the name of a `department`, which may also be the code of an
    organisation.

    A new connection to the broker is opened for each answer. An access token is used for all answers until it expires,
    so answers can still be sent for some minutes while the server that issues tokens cannot be reached.
    """

    def __init__(self, amqp_uri: str, department: str, credentials: ClientCredentials | None = None) -> None:
        self._parameters = parameters_of(amqp_uri, f"onehall-answer {department}", credentials)
        self._parameters.blocked_connection_timeout = self._parameters.blocked_connection_timeout or BLOCKED_SECONDS
        self._department = department
        self._token = KeptToken(credentials.fetch_token) if credentials else None

    def send(self, request: Mapping[str, Any], said: Mapping[str, Any]) -> str:
        """Send an answer to a request for evidence, and return the answer's id when the broker has stored it.

        `request` is the request for evidence, as `GET /api/v1/evidence/requests/{id}` returned it. `said` is the
        answer, as one would `POST` it to the API. The case number and the time of the request are added to it.

        Raises `AnswerNotSendable` if this answer can never be sent this way, and otherwise another `BusError`. After
        another `BusError` you may send the same answer again: if the first one did arrive, the second one changes
        nothing. If the platform refuses the answer later, it sends the event `evidence.answer-refused`, which contains
        the answer's id.
        """
        whole = {"number": request["number"], "asked_at": request["asked_at"], **said}
        event = EvidenceAnswered(request["id"], self._department, sealed(whole, request["answer_key"]))
        envelope = Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "web", PROGRAM, event)
        body = envelope.to_json().encode()
        if len(body) > MAX_BYTES:
            raise AnswerNotSendable("the answer is too long for the broker: send it with the API")
        self._publish(event, body)
        return envelope.id

    def _publish(self, event: EvidenceAnswered, body: bytes) -> None:
        properties = pika.BasicProperties(content_type=CONTENT_TYPE, delivery_mode=2)
        connection = connect(self._parameters, self._token.get() if self._token else None)
        try:
            channel = connection.channel()
            channel.confirm_delivery()
            channel.basic_publish(exchange(event.source), event.routing_key, body, properties, mandatory=True)
        except exceptions.AMQPError as error:
            if getattr(error, "reply_code", 0) == _ACCESS_REFUSED:
                user = user_of(self._parameters)
                raise AccessRefused(f"{user!r} may not answer for {self._department!r}") from error
            raise BrokerUnreachable(f"the broker did not accept the answer: {text_of(error)}") from error
        finally:
            close(connection)


def sealed(said: Mapping[str, Any], key: Any) -> str:
    """Return the answer, encrypted as a JWE with the key that the request for evidence contains. Raise
    `AnswerNotSendable` if it cannot be encrypted."""
    try:
        text = json.dumps(said, ensure_ascii=False)
        return jwe.encrypt_compact(_JWE_HEADER, text, ECKey.import_key(key), algorithms=list(_JWE_HEADER.values()))
    except (JoseError, ValueError, TypeError) as error:
        # name only the type of the error, because its text may contain the answer
        name = type(error).__name__
        raise AnswerNotSendable(f"the answer cannot be encrypted with the key of the request ({name})") from None
