"""What the three checks (`told`, `possible` and `one_outcome`) return, and how a story of its own fails on it.

A journey records findings and goes on. Any other story states what it expects, and stops at the first step that fails:

    duty = Duty(daughter, about=mother.name, says="接受", target="/account/mandates", since=began)
    require_soon(lambda: check_told(city, duty))
    require(check_possible(city, duty, Attempt("/accept", Entry())))
    require_soon(lambda: check_words({"her list": page.text}, says="已接受", never="待接受"))
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import NamedTuple

from tests.support.servers.processes import wait_until

PATIENCE_SECONDS = 60
"""How long after a step a message or a page may take to follow. The gateway caches a session for 30 seconds."""


class Finding(NamedTuple):
    check: str
    holds: bool
    seen: object


def require(findings: Iterable[Finding]) -> None:
    failed = [f"{finding.check} fails: {finding.seen}" for finding in findings if not finding.holds]
    assert not failed, "\n\n".join(failed)


def require_soon(check: Callable[[], Iterable[Finding]]) -> None:
    """Repeat a check that only reads, until it holds."""
    try:
        wait_until("the check holds", lambda: all(finding.holds for finding in check()), PATIENCE_SECONDS)
    except AssertionError:
        # the findings say more than the timeout
        require(check())
