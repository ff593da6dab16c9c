"""The command `onehall-dead`. It lists dead letters, the events that a department's subscriber could not handle. It
also redrives them (puts them back into their queue) or deletes them."""

from __future__ import annotations

import json
import logging
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, Literal

import click
from pika import exceptions

from onehall.contracts.dead_letters import id_in, take
from onehall.contracts.envelope import REPLAY_HEADER, Envelope, UnreadableEvent
from onehall.contracts.installed import require_one_package
from onehall.contracts.topology import subscription_queue
from onehall.departments.api import Api, SettlingRequest
from onehall.departments.connecting import close, connect, parameters_of, text_of
from onehall.departments.credentials import ClientCredentials
from onehall.departments.errors import BrokerUnreachable
from onehall.departments.options import (
    at_the_api,
    of_subscription,
    require_credentials,
    said_by,
    signing_in,
    with_version,
)

_WAIT_SECONDS = 60.0
_PAUSE_SECONDS = 0.2
_MAX_LETTERS = 10_000


@click.group(context_settings={"help_option_names": ["-h", "--help"]})
@with_version
def main() -> None:
    """Events that your subscriber could not handle: list, retry or drop them."""
    require_one_package()
    logging.getLogger("pika").setLevel(logging.CRITICAL)


@main.command("list")
@of_subscription
@signing_in
@click.option("--json", "is_json", is_flag=True, help="Print complete events, as onehall-subscribe does.")
def list_dead(
    subscription: str,
    amqp_uri: str,
    issuer: str | None,
    client_id: str | None,
    client_secret_file: Path | None,
    is_json: bool,
) -> None:
    """List dead events, and leave them where they are.

    Each line has: id, type, case, sequence, time.
    """
    credentials = require_credentials(issuer, client_id, client_secret_file)
    with said_by("onehall-dead", subscription):
        owner = Api(credentials).get_subscription(subscription)["owner"]
        letters = _read(amqp_uri, credentials, subscription_queue(owner, subscription).dead)
    if not letters:
        click.echo(f"no dead events in {subscription}", err=True)
    for body, replay in letters:
        click.echo(_whole(body, replay) if is_json else _line(body))


def of_events(command: Callable[..., Any]) -> Callable[..., Any]:
    for option in (
        at_the_api,
        of_subscription,
        click.option("--all", "everything", is_flag=True, help="All dead events, instead of single ids."),
        click.argument("events", metavar="[ID]...", nargs=-1),
    ):
        command = option(command)
    return command


@main.command()
@of_events
def retry(**options: Any) -> None:
    """Put dead events back at the end of the queue.

    They are sent in the order of each case. Your subscriber may have handled later events of these cases already.
    """
    click.echo(f"{_settle('retry', **options)} put back")


@main.command()
@of_events
def drop(**options: Any) -> None:
    """Delete dead events for good."""
    click.echo(f"{_settle('drop', **options)} dropped")


def _settle(
    action: Literal["retry", "drop"],
    *,
    events: tuple[str, ...],
    everything: bool,
    subscription: str,
    issuer: str | None,
    client_id: str | None,
    client_secret_file: Path | None,
) -> int:
    """Ask the platform to put back or delete dead events, wait until this is done, and return how many events it
    was."""
    if bool(events) == everything:
        raise click.UsageError("say which events: their ids (first column of `onehall-dead list`), or --all")
    request: SettlingRequest = {"action": action, "events": None if everything else sorted(set(events))}
    api = Api(require_credentials(issuer, client_id, client_secret_file))
    with said_by("onehall-dead", subscription):
        settling = api.settle_dead_letters(subscription, request)
        reported, deadline = settling["done"], time.monotonic() + _WAIT_SECONDS
        while settling["finished_at"] is None:
            if settling["done"] > reported:
                reported, deadline = settling["done"], time.monotonic() + _WAIT_SECONDS
                click.echo(f"{reported} done", err=True)
            if time.monotonic() > deadline:
                sys.exit("onehall-dead: the platform is still working on it, and will finish: see `onehall-dead list`")
            time.sleep(_PAUSE_SECONDS)
            settling = api.get_settling(subscription, settling["id"])
    if settling["done"] < len(set(events)):
        sys.exit(f"onehall-dead: only {settling['done']} of these ids are dead events: see `onehall-dead list`")
    return settling["done"]


def _read(amqp_uri: str, credentials: ClientCredentials, queue: str) -> list[tuple[bytes, str | None]]:
    """Return the dead events of the queue as a list of (body, replay id). They stay in the queue.

    The replay id is None unless the event was replayed at the department's request. All events go back to the queue
    before this function returns, because the platform cannot put back or delete events that a consumer has taken.
    """
    connection = connect(parameters_of(amqp_uri, f"onehall-dead {queue}", credentials), credentials.fetch_token())
    try:
        channel = connection.channel()
        taken = take(channel, queue, _MAX_LETTERS)
        letters = [(body, (properties.headers or {}).get(REPLAY_HEADER)) for _, properties, body in taken]
        # on RabbitMQ 4.3, reading an event and returning it this way does not count as a delivery
        channel.basic_nack(0, multiple=True, requeue=True)
    except exceptions.AMQPError as error:
        raise BrokerUnreachable(f"reading queue {queue!r} failed: {text_of(error)}") from error
    else:
        return letters
    finally:
        close(connection)


def _line(body: bytes) -> str:
    try:
        event = Envelope.from_json(body)
    except UnreadableEvent as error:
        return f"{id_in(body)}\tunreadable ({error})"
    return "\t".join((event.id, event.type, event.subject, str(event.sequence), event.to_dict()["time"]))


def _whole(body: bytes, replay: str | None) -> str:
    try:
        event = json.loads(body)
    except ValueError:
        event = None
    if not isinstance(event, dict):
        event = {"id": id_in(body), "unreadable": body.decode(errors="backslashreplace")}
    return json.dumps(event if replay is None else event | {"replay": replay}, ensure_ascii=False)


if __name__ == "__main__":
    main()
