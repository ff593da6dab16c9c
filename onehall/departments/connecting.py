"""Connects a department's client to the message broker (AMQP). The client authenticates with an account of the broker
or with an access token."""

from __future__ import annotations

from contextlib import suppress
from urllib.parse import urlsplit

import pika
from pika import exceptions
from pika.adapters.blocking_connection import BlockingConnection
from pika.adapters.utils.connection_workflow import AMQPConnectorException

from onehall.contracts.certificates import system_authorities
from onehall.departments.credentials import THIS_MACHINE, AccessToken, ClientCredentials
from onehall.departments.errors import AccessRefused, BrokerUnreachable, InvalidAddress

_MALFORMED_URL = "the broker's address must have the form amqp[s]://[user:password@]host:port/vhost"
"""The error message for a malformed broker URL. It does not repeat the URL, because the URL may contain a password."""


def parameters_of(amqp_uri: str, name: str, credentials: ClientCredentials | None) -> pika.URLParameters:
    """Return pika's parameters for a connection to the broker at `amqp_uri`. `name` is the name under which the
    broker's operators see this connection. Raises `InvalidAddress`."""
    try:
        parameters = pika.URLParameters(amqp_uri)
        has_account = urlsplit(amqp_uri).username is not None
    except (ValueError, IndexError, TypeError) as error:
        raise InvalidAddress(_MALFORMED_URL) from error
    if not amqp_uri.partition(":")[2].startswith("//"):
        # pika would read the host as a path, and connect to this machine instead
        raise InvalidAddress(_MALFORMED_URL)
    if parameters.ssl_options is not None and "ssl_options=" not in amqp_uri:
        parameters.ssl_options = pika.SSLOptions(system_authorities())
    if credentials is not None:
        if has_account:
            raise InvalidAddress("a client signs in with tokens: leave user and password out of the broker's address")
        if parameters.ssl_options is None and parameters.host not in THIS_MACHINE:
            # without TLS, somebody could read the token on the network, and then read the events with it (RFC 6750,
            # section 5.3)
            raise InvalidAddress("the broker's address must begin with amqps:// (amqp:// works on this machine only)")
        parameters.credentials = pika.PlainCredentials(credentials.client_id, "")
    parameters.client_properties = {"connection_name": name}
    return parameters


def user_of(parameters: pika.URLParameters) -> str:
    """Return the name of the account that signs in to the broker. It is empty if pika's credentials have no user name,
    but credentials that come from a URL always have one."""
    return str(getattr(parameters.credentials, "username", ""))


def connect(parameters: pika.URLParameters, token: AccessToken | None) -> BlockingConnection:
    """Connect to the broker. With a `token`, sign in with it instead of a password. Raises `AccessRefused` or
    `BrokerUnreachable`."""
    where = f"{parameters.host}:{parameters.port}"
    user = user_of(parameters)
    if token is not None:
        parameters.credentials = pika.PlainCredentials(user, token.value)
    try:
        return BlockingConnection(parameters)
    except (exceptions.AuthenticationError, exceptions.ProbableAuthenticationError) as error:
        what = (
            "check user name and password"
            if token is None
            else "ask the platform's operator whether it may use the broker"
        )
        raise AccessRefused(f"the broker at {where} refused {user!r}: {what}") from error
    except exceptions.ProbableAccessDeniedError as error:
        raise AccessRefused(f"the broker at {where} refused virtual host {parameters.virtual_host!r}") from error
    except (exceptions.AMQPError, AMQPConnectorException, OSError) as error:
        # `AMQPConnectorException` is no `AMQPError`. pika raises it if a broker that hangs takes too long
        raise BrokerUnreachable(f"no broker answers at {where}: check the address, and if the broker runs") from error


def text_of(error: exceptions.AMQPError) -> str:
    """Return the reason that the broker gave for the error, or the name of the error's class if it gave none."""
    return str(getattr(error, "reply_text", "") or type(error).__name__)


def close(connection: BlockingConnection) -> None:
    """Close a connection to the broker, so that its unacknowledged messages return to their queue in their original
    order.

    pika's own way to close would change the order. It cancels the consumers first, so the broker would give later
    messages to the next client before it has the earlier ones back. pika also returns the messages that it has not yet
    passed to the application before those that the application has had for longer.
    """
    if connection.is_open:
        with suppress(exceptions.AMQPError):
            for channel in list(connection._impl._channels.values()):
                if channel.is_open:
                    channel._cancelled.update(channel._consumers)
                    channel.close()
            connection.close()
