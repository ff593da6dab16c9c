"""The periodic health check of the mail server: every five minutes while there is nothing to send, and more often after
a failure.

Other providers are not checked, because they count each request, and some take money for it. Whether they work is known
only from the messages that were sent.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable

from chassis.observability import dependency_health
from services.notify.channels.base import HasHealthCheck, Provider, Unavailable

EVERY_SECONDS = 300.0
AGAIN_SECONDS = 20.0
"""The pause between two checks of the mail server after a failure. It is short, so that operators soon see that the
server is back."""


async def run_health_checks(providers: Iterable[Provider]) -> None:
    """Check regularly whether the providers can be used, until this task is cancelled. Providers that cannot be checked
    without sending a message are left out."""
    known = list(providers)
    dependency_health.expect(*(dependency_health.provider(each.name) for each in known))
    while True:
        for each in known:
            if isinstance(each, HasHealthCheck) and _is_due(dependency_health.provider(each.name)):
                await _check(each)
        await asyncio.sleep(AGAIN_SECONDS)


def _is_due(part: str) -> bool:
    last = dependency_health.statuses()[part]
    return dependency_health.seconds_unused(part) >= (AGAIN_SECONDS if last and last.fault else EVERY_SECONDS)


async def _check(provider: HasHealthCheck) -> None:
    part = dependency_health.provider(provider.name)
    try:
        await provider.check_health()
    except Unavailable as error:
        dependency_health.mark_down(part, error.reason)
    else:
        dependency_health.mark_up(part)
