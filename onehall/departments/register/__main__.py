"""The command `onehall-register`."""

from __future__ import annotations

import json
import logging
import os
import runpy
from contextlib import suppress
from pathlib import Path
from typing import Final
from urllib.parse import urlsplit

import click

from onehall.contracts.identity_documents import ID_NUMBER, KINDS
from onehall.contracts.installed import require_one_package
from onehall.contracts.records.protocol import Holder
from onehall.contracts.records.record_type import InvalidRecordType, RecordType, parse_type, shipped_types
from onehall.departments.options import with_version
from onehall.departments.register.checker import BaseChecker, Checker, Connection
from onehall.departments.register.document_checker import DocumentChecker
from onehall.departments.register.sample import FindRecord, create_server, invent_document, invent_record

_SECRET: Final = "ONEHALL_REGISTER_SECRET"  # noqa: S105 - the name of a variable
_with_client = click.option("--client-id", default="onehall", show_default=True, help="The platform's client id.")


@click.group(context_settings={"help_option_names": ["-h", "--help"]})
@with_version
def main() -> None:
    """Build and test a register of records, or a library of documents.

    All commands read the client secret from ONEHALL_REGISTER_SECRET.
    """
    require_one_package()


@main.command()
@click.option("--host", default="127.0.0.1", show_default=True, help="The IP address to listen on.")
@click.option("--port", type=click.IntRange(0, 65535), default=8790, show_default=True, help="The port to listen on.")
@_with_client
@click.option(
    "--records",
    "source",
    type=click.Path(exists=True, dir_okay=False),
    help="A Python file whose function find_record(request) replaces the invented records.",
)
@click.option(
    "--documents",
    "document_source",
    type=click.Path(exists=True, dir_okay=False),
    help="A Python file whose function find_document(request) replaces the invented documents and lists.",
)
def sample(host: str, port: int, client_id: str, source: str | None, document_source: str | None) -> None:
    """Serve invented records, documents and lists until you stop the command."""
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(message)s")
    find_record = _load_function(source, "find_record") if source else invent_record
    find_document = _load_function(document_source, "find_document") if document_source else invent_document
    try:
        server = create_server(host, port, client_id, _require_secret(), find_record, find_document)
    except OSError as error:
        raise click.ClickException(f"cannot listen on {host}:{port}: {error.strerror}; change --port") from error
    click.echo(f"The sample register listens at http://{host}:{server.server_port}")
    with server, suppress(KeyboardInterrupt):
        server.serve_forever()


def _load_function(source: str, name: str) -> FindRecord:
    found: FindRecord | None = runpy.run_path(source).get(name)
    if found is None:
        raise click.ClickException(f"{source} has no function {name}(request)")
    return found


@main.command()
@click.argument("url")
@click.option(
    "--type",
    "type_name",
    default="social-insurance",
    show_default=True,
    help="A shipped record type, or the JSON file of a city's own.",
)
@click.option("--number", default="999999199001010016", show_default=True, help="The number of a test holder.")
@click.option("--name", default="测试员", show_default=True, help="The name of this holder.")
@click.option("--document-kind", type=click.Choice(KINDS), default=ID_NUMBER, help="The kind of their document.")
@_with_client
def check(url: str, type_name: str, number: str, name: str, document_kind: str, client_id: str) -> None:
    """Test the register of records at URL, and name each faulty field. The exit code is 1 if a check fails."""
    _require_url(url)
    _report(Checker(url, client_id, _require_secret(), _load_type(type_name), Holder(document_kind, number, name)))


@main.command("check-documents")
@click.argument("url")
@click.option("--type", "document_type", required=True, help="The code of a document type.")
@click.option(
    "--list", "accepts_list", is_flag=True, help="Ask for a list, as for a type of which one may hold several."
)
@click.option("--number", default="999999199001010016", show_default=True, help="The number of a test holder.")
@click.option("--company", "is_company", is_flag=True, help="The number is a company's credit code.")
@_with_client
def check_documents(
    url: str, document_type: str, accepts_list: bool, number: str, is_company: bool, client_id: str
) -> None:
    """Test the library at URL for one document type, and name each faulty field. The exit code is 1 if a check
    fails."""
    _require_url(url)
    key = "credit_code" if is_company else "id_number"
    _report(DocumentChecker(Connection(url, client_id, _require_secret()), document_type, key, number, accepts_list))


def _require_url(url: str) -> None:
    if not url.startswith(("https://", "http://")):
        raise click.BadParameter("begin it with https:// or http://", param_hint="URL")
    try:
        urlsplit(url)
    except ValueError as error:
        raise click.BadParameter(str(error), param_hint="URL") from error


def _report(checker: BaseChecker) -> None:
    has_failed = False
    for result in checker.run():
        click.echo(f"{'FAILED' if result.errors else 'ok':8}{result.name}")
        for message in result.errors:
            click.echo(f"          {message}")
            has_failed = True
    if has_failed:
        raise SystemExit(1)
    click.echo("All checks passed.")


def _load_type(name: str) -> RecordType:
    if name in shipped_types():
        return shipped_types()[name]
    try:
        return parse_type(json.loads(Path(name).read_bytes()))
    except OSError:
        advice = f"name a JSON file, or one of {', '.join(shipped_types())}"
    except InvalidRecordType as error:
        advice = "\n".join(error.args)
    except ValueError:
        advice = "the file is not JSON; operators print a type with `onehall registry record-types CODE`"
    raise click.BadParameter(advice, param_hint="--type")


def _require_secret() -> str:
    if secret := os.environ.get(_SECRET):
        return secret
    raise click.ClickException(f"set {_SECRET} to the client secret")


if __name__ == "__main__":
    main()
