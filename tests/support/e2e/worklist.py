"""Fixtures and steps for browser tests of the officers' worklist."""

from __future__ import annotations

import sys
import uuid
from contextlib import contextmanager

import pytest

from cli.demo.stories import PASSWORD
from tests.support.e2e.pages import sign_in_unseen, visiting
from tests.support.servers.command_line import run_command, standard_input


@contextmanager
def working(browser, base, username, language="en", **options):
    with visiting(browser, base, language, **options) as page:
        sign_in_unseen(page, username)
        page.goto("/work")
        yield page


@pytest.fixture(scope="module")
def officers(platform):
    """The user names of three new officers. They work in the department that decides the cases which `people` file."""
    names = [f"{name}-{uuid.uuid4().hex[:8]}" for name in ("sick", "first", "second")]
    with pytest.MonkeyPatch.context() as patch:
        for name in names:
            patch.setattr(sys, "stdin", standard_input(f"{PASSWORD}\n"))
            role = ("--role", "officer", "--department", "civil-affairs")
            run_command(platform.environment, "user", "add", name, "--password-stdin", *role)
    return names
