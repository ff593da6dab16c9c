"""The command `onehall-trigger`. It sends a test event to a department's own subscription, on a platform that runs on
the developer's own machine."""

from __future__ import annotations

import sys
from difflib import get_close_matches
from pathlib import Path

import click

from onehall.contracts.filters import TYPES
from onehall.contracts.installed import require_one_package
from onehall.departments.api import Api
from onehall.departments.credentials import ClientCredentials
from onehall.departments.errors import Problem
from onehall.departments.options import at_the_api, credentials_of, of_subscription, said_by, with_version

LOCAL_RUN = ClientCredentials("http://127.0.0.1:8000", "dept-civil-affairs", "onehall-demo-secret")


@click.command(context_settings={"help_option_names": ["-h", "--help"]}, epilog=f"Types: {', '.join(TYPES)}.")
@click.argument("event_type", metavar="TYPE")
@of_subscription
@at_the_api
@with_version
def main(
    event_type: str, subscription: str, issuer: str | None, client_id: str | None, client_secret_file: Path | None
) -> None:
    """Send a test event of this TYPE, such as case.submitted, to your subscription.

    This works with a local platform only. Without options, the platform is http://127.0.0.1:8000 and your client is
    dept-civil-affairs. The case of the event exists, so your subscriber can get it from the API.
    """
    require_one_package()
    credentials = credentials_of(issuer, client_id, client_secret_file) or LOCAL_RUN
    with said_by("onehall-trigger", subscription):
        try:
            sent = Api(credentials).trigger_event(subscription, {"type": event_type})
        except Problem as error:
            if event_type in TYPES or not error.errors:
                raise
            near = " or ".join(get_close_matches(event_type, TYPES, cutoff=0.5))
            meant = f"did you mean {near}? " if near else ""
            sys.exit(
                f"onehall-trigger: there is no type {event_type!r}: {meant}`onehall-trigger --help` lists them all"
            )
    click.echo(f"{sent['type']} of case {sent['case']} is on its way to {subscription}")
    if not sent["passes_filter"]:
        click.echo(f"Your subscription's filter does not match it: you would not get a real {sent['type']}.", err=True)


if __name__ == "__main__":
    main()
