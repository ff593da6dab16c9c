"""The command `onehall-answer`. It sends a department's answer to one request for evidence over the message broker."""

from __future__ import annotations

import json
import logging
import sys
from pathlib import Path
from typing import Any

import click

from onehall.contracts.encodings import decode
from onehall.contracts.installed import require_one_package
from onehall.departments.answers import Answers
from onehall.departments.errors import BusError
from onehall.departments.options import credentials_of, signing_in, with_version

_FILE = click.Path(exists=True, dir_okay=False, readable=True, path_type=Path)


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--department", required=True, help="The department or organisation, such as civil-affairs.")
@click.option(
    "--request",
    "request_file",
    type=_FILE,
    required=True,
    help="File with what GET /api/v1/evidence/requests/{id} answered.",
)
@signing_in
@with_version
def main(
    department: str,
    request_file: Path,
    amqp_uri: str,
    issuer: str | None,
    client_id: str | None,
    client_secret_file: Path | None,
) -> None:
    """Read an answer from standard input, encrypt it and send it. Print its id when the broker has it.

    The answer is the same JSON as for the API: {"result": "provided", "fields": {...}}. Its case and
    time are taken from the request.
    """
    require_one_package()
    logging.getLogger("pika").setLevel(logging.CRITICAL)
    request = _read("the request", request_file.read_bytes())
    payload = _read("the answer", sys.stdin.buffer.read())
    if missing := {"id", "number", "asked_at", "answer_key"} - request.keys():
        raise click.UsageError(f"the request has no {', '.join(sorted(missing))}")
    try:
        answers = Answers(amqp_uri, department, credentials_of(issuer, client_id, client_secret_file))
        click.echo(answers.send(request, payload))
    except BusError as error:
        sys.exit(f"onehall-answer: {error}")


def _read(what: str, content: bytes) -> dict[str, Any]:
    try:
        read = json.loads(decode(content))
    except ValueError:
        read = None
    if not isinstance(read, dict):
        raise click.UsageError(f"{what} is not a JSON object")
    return read


if __name__ == "__main__":
    main()
