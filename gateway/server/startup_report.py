"""Reports the gateway's startup to `identity`, so that it records what has changed since the last start
(`chassis.db.change_log`)."""

from __future__ import annotations

import asyncio
import logging

from chassis.config.settings_fingerprints import fingerprints
from chassis.observability import statusz
from gateway.rpc import Rpc
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import identity
from gateway.settings import GatewaySettings
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ServiceError
from onehall.contracts.release import commit

KEY = "ONEHALL_RPC_SECRET"
log = logging.getLogger(__name__)

FIRST_PAUSE, MAX_PAUSE = 1.0, 30.0


async def report_startup(rpc: Rpc) -> None:
    """Notify `identity` that the gateway has started, and retry with exponential backoff until it has recorded this. It
    may start just after the gateway."""
    args = (statusz.process(), commit(), fingerprints(GatewaySettings, KEY), KEY)
    pause = FIRST_PAUSE
    while True:
        try:
            await rpc.by(SYSTEM).call(identity.note_start, *args)
        except (ServiceError, InternalError) as error:
            if isinstance(error, InternalError):
                log.warning("`identity` has failed to record the start; trying again: %s", error)
            await asyncio.sleep(pause)
            pause = min(pause * 2, MAX_PAUSE)
        else:
            return
