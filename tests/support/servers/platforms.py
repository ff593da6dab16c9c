"""Makes new platforms for tests. First, everything is removed that an earlier run has left. That run may have been
interrupted, or may have had another version."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from chassis.config import demo_mode
from chassis.util import poll_intervals
from cli.local.platform import Platform

# packages are installed through the proxy, but our own servers are reached directly
for _name in ("ALL_PROXY", "all_proxy"):
    os.environ.pop(_name, None)
for _name in ("NO_PROXY", "no_proxy"):
    os.environ[_name] = ",".join(filter(None, (os.environ.get(_name), "127.0.0.1,localhost,::1")))


@contextmanager
def fresh(
    state: Path, port: int, replicas: int = 1, poll_scale: float | None = None, *, demo: bool = True
) -> Iterator[Platform]:
    """Yield a new platform that is not started yet. After the block, it is stopped and removed, whatever state it is
    in. `poll_scale` shortens its polling intervals (`chassis.util.poll_intervals`).

    Without `demo`, it is empty, and after `up` it has its `first_operator_link`.
    """
    scale = {poll_intervals.VARIABLE: str(poll_scale)} if poll_scale else {}
    platform = Platform(
        state, port, replicas, settings=os.environ | scale | ({} if demo else {demo_mode.VARIABLE: "off"})
    )
    platform.down()
    shutil.rmtree(platform.state.folder, ignore_errors=True)
    try:
        yield platform
    finally:
        platform.down()
