"""`onehall-subscribe` prints a department's events, one line of JSON for each, in the order of each case."""

from __future__ import annotations

import json
import logging
import sys
from itertools import count
from pathlib import Path
from typing import Any

import click

from onehall.contracts.envelope import Envelope
from onehall.contracts.installed import require_one_package
from onehall.contracts.topology import subscription_queue
from onehall.departments.dedupe import DEAD, Dedupe, MemoryDedupe, SqliteDedupe
from onehall.departments.errors import BusError
from onehall.departments.lines import Lines
from onehall.departments.options import credentials_of, signing_in, with_version
from onehall.departments.subscriber import Subscriber

_FILE = click.Path(dir_okay=False)


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--department", required=True, help="The department or organisation, such as civil-affairs.")
@click.option("--subscription", default="cases", show_default=True, help="Which of its subscriptions to read.")
@signing_in
@click.option("--dedupe", "dedupe_file", type=_FILE, help="File that remembers which events were printed.")
@click.option("--count", "limit", type=click.IntRange(min=1), help="Stop after this many events.")
@with_version
def main(
    department: str,
    subscription: str,
    amqp_uri: str,
    issuer: str | None,
    client_id: str | None,
    client_secret_file: Path | None,
    dedupe_file: str | None,
    limit: int | None,
) -> None:
    """Print a department's events until you stop the command. Each event is one line of JSON.

    An event is acknowledged when its line is written. While the disk is full, it waits. An event that you asked to
    replay has the id of the replay in "replay".

    You can also set all URLs in the environment. Then other users do not see them in the list of processes.
    """
    require_one_package()
    logging.basicConfig(level=logging.INFO, stream=sys.stderr, format="%(asctime)s %(message)s")
    logging.getLogger("pika").setLevel(logging.CRITICAL)
    if subscription.endswith(DEAD):
        cases = subscription.removesuffix(DEAD)
        logging.warning(
            "this removes dead events from their queue; `onehall-dead list --subscription %s` only shows them", cases
        )
    output: Any = sys.stdout.buffer
    # standard output has no buffer if PYTHONUNBUFFERED is set
    lines = Lines(getattr(output, "raw", output), sys.stdout.encoding)
    numbers = count(1)

    def print_event(envelope: Envelope) -> None:
        try:
            lines.write(_line(envelope, subscriber.replay))
        except BrokenPipeError:
            # the process that read our output has ended. End without acknowledging this event, so that it is delivered
            # again later
            raise SystemExit(1) from None
        if next(numbers) == limit:
            subscriber.stop()

    try:
        credentials = credentials_of(issuer, client_id, client_secret_file)
        dedupe: Dedupe = MemoryDedupe()
        if dedupe_file:
            dedupe = SqliteDedupe(dedupe_file)
            click.get_current_context().call_on_close(dedupe.close)
        queue = subscription_queue(department, subscription).name
        subscriber = Subscriber(amqp_uri, queue, dedupe, credentials=credentials)
        subscriber.run(print_event)
    except BusError as error:
        sys.exit(f"onehall-subscribe: {error}")


def _line(envelope: Envelope, replay: str | None) -> str:
    event = envelope.to_dict() if replay is None else envelope.to_dict() | {"replay": replay}
    return json.dumps(event, ensure_ascii=False, separators=(",", ":"))


if __name__ == "__main__":
    main()
