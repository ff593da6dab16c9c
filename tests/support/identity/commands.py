"""A fixture that runs `onehall` commands against the identity service."""

from __future__ import annotations

import pytest

from tests.support.identity.oauth_driver import BASE, COOKIE_KEY
from tests.support.servers.command_line import call_command


@pytest.fixture
def run(identity_database_url):
    """A function that runs `onehall`, and returns its exit code, output and errors."""
    environment = {
        "ONEHALL_ENVIRONMENT": "local",
        "ONEHALL_BASE_URL": BASE,
        "ONEHALL_IDENTITY_DATABASE_URL": identity_database_url,
        "ONEHALL_NOTIFY_CLIENT_SECRET": "notify-secret",
        "ONEHALL_COOKIE_KEY": COOKIE_KEY,
    }

    def run(*arguments, is_terminal=False, **more):
        environment.update({f"ONEHALL_{name.upper()}": value for name, value in more.items()})
        return call_command(environment, *arguments, is_terminal=is_terminal)

    return run
