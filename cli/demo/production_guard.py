"""Production guard: keeps the demo's invented people out of a platform that real people use, if somebody has left its
URL in the shell."""

from __future__ import annotations

import os
from typing import Final
from urllib.parse import urlsplit

import click

from chassis.config import demo_mode
from chassis.config.hardening_checks import is_remote
from chassis.config.settings import load_local_environment, local_environment

BASE, IDENTITY, CASES, RATING, NOTIFY = (
    "ONEHALL_BASE_URL",
    *(f"ONEHALL_{service}_DATABASE_URL" for service in ("IDENTITY", "CASES", "RATING", "NOTIFY")),
)

IS_REAL: Final = {
    IDENTITY: """
        SELECT EXISTS (SELECT FROM accounts)
            AND NOT EXISTS (SELECT FROM accounts WHERE username = 'citizen' AND name = '陈晓明')
        """,
    CASES: """
        SELECT EXISTS (SELECT FROM cases) AND NOT EXISTS (SELECT FROM subscriptions WHERE created_by = 'demo')
        """,
}
"""Queries that check whether a database has people or cases, and nothing of the demo."""


def require_demo() -> None:
    """Raise `ClickException` if the platform is a local one that was started with `ONEHALL_DEMO=off`."""
    values = {**({} if "ONEHALL_ENVIRONMENT" in os.environ else local_environment()), **os.environ}
    if values.get("ONEHALL_ENVIRONMENT") == "local" and not demo_mode.is_demo(values):
        raise click.ClickException(
            "this platform runs with ONEHALL_DEMO=off, so it gets nothing of the demo: start one for the demo with "
            "another ONEHALL_STATE"
        )


def require_test_platform(*names: str) -> None:
    """Raise `ClickException` if one of the settings in `names` may point to a platform that real people use. A platform
    in production is always refused.

    To use another test platform than the local one, set `ONEHALL_ENVIRONMENT=local`, or give all of these settings. If
    only some of them point to another platform, they were probably left in the shell by mistake.
    """
    is_named = "ONEHALL_ENVIRONMENT" in os.environ
    load_local_environment()
    if os.environ["ONEHALL_ENVIRONMENT"] != "local":
        raise click.ClickException("the people of the demo are invented, so they live on local platforms only")
    own = local_environment()
    given = {name: url for name in names if (url := os.environ.get(name))}
    others = {name: url for name, url in given.items() if url != own.get(name)}
    if not is_named and len(others) < len(given):
        refused = list(others)
    else:
        # a database on this machine that somebody has named is that of a developer
        foreign = {name for name, url in others.items() if not is_named or is_remote(urlsplit(url).hostname)}
        refused = [name for name in others if name in foreign and name in IS_REAL and is_real(name, others[name])]
    if refused:
        raise click.ClickException(
            f"{' and '.join(refused)} may lead to a platform that real people use: unset what you do not mean, or add"
            " --yes to invent people there"
        )


def is_real(name: str, url: str) -> bool:
    """Return whether the database of this setting has people or cases, and nothing of the demo."""
    # these load slowly, and a local run does not need them here
    from sqlalchemy import text

    from chassis.db.database import Database

    with Database(url, pool_size=1).transaction() as session:
        return bool(session.execute(text(IS_REAL[name])).scalar_one())
