"""Whether this platform is the demo, with its accounts, service items, halls and offices.

A local platform is, unless `ONEHALL_DEMO` is `off`. A production platform never is, so its deployment does not pass the
variable, and it is in no class of settings.
"""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Final

VARIABLE: Final = "ONEHALL_DEMO"
LIBRARY_VARIABLE: Final = "ONEHALL_DEMO_LIBRARY_URL"
MESSAGES_VARIABLE: Final = "ONEHALL_DEMO_MESSAGES_URL"
COMMAND_PREFIX_VARIABLE: Final = "ONEHALL_DEMO_COMMAND_PREFIX"
ON: Final = ("on", "true", "yes", "1")
OFF: Final = ("off", "false", "no", "0")
PASSWORD: Final = "onehall-demo"  # noqa: S105 (known to all, and refused in production)
CLIENT_SECRET: Final = "onehall-demo-secret"  # noqa: S105 (likewise)
SUBSCRIPTION: Final = "cases"
"""Each department's subscription that keeps its events for the user's own subscriber, so its backlog is no fault."""
SUBSCRIPTION_CREATOR: Final = "demo"
SMS_ACCOUNT: Final = "onehall-local"
"""The account at the fake provider of text messages."""
ACCOUNT_PHONES: Final = tuple(f"+861990000{serial:04}" for serial in range(100))
_LOGIN_PHONES: Final = ("+8613900001001", "+8613900001002")
_EXAMPLE_PHONES: Final = ("+8613800000000", "+8613800138000", "+8613912340987")
PHONES: Final = (*ACCOUNT_PHONES, *_LOGIN_PHONES, *_EXAMPLE_PHONES)
"""The made-up numbers of the accounts, of the people at the fake 浙里办, and of the forms' examples, which sample cases
have. Strangers may own them, so only the fake provider sends to them."""


def is_demo(environment: Mapping[str, str] | None = None) -> bool:
    """Return whether the platform with these variables is the demo. The default is the environment of this process."""
    values = os.environ if environment is None else environment
    return values.get("ONEHALL_ENVIRONMENT") != "production" and values.get(VARIABLE, "").strip().lower() not in OFF


def get_messages_url() -> str | None:
    """Return the URL of the page with the demo's emails and text messages, which only `cli.local` serves."""
    return os.environ.get(MESSAGES_VARIABLE) if is_demo() else None


def get_library_url() -> str | None:
    """Return the URL of the demo's second site. It has one only where `cli.local` runs it."""
    return os.environ.get(LIBRARY_VARIABLE) if is_demo() else None


def get_command_prefix() -> str | None:
    """Return what the user types before a command to run it in the demo's container, or None outside of one."""
    return os.environ.get(COMMAND_PREFIX_VARIABLE)
