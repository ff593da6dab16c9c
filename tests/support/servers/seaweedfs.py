"""Runs SeaweedFS, an object store that speaks S3."""

from __future__ import annotations

import json
import shutil
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import httpx2
import pytest

from tests.support.servers.debian_servers import free_port
from tests.support.servers.processes import running_server

KEY, ADMIN_KEY, SECRET = "k", "admin", "s"
_IDENTITIES = (
    # the rights that the manual asks for
    {"name": "hall", "credentials": [{"accessKey": KEY, "secretKey": SECRET}], "actions": ["Read", "Write", "List"]},
    {"name": "admin", "credentials": [{"accessKey": ADMIN_KEY, "secretKey": SECRET}], "actions": ["Admin"]},
    # tests create buckets with unsigned requests
    {"name": "anonymous", "actions": ["Admin"]},
)
_OPTIONS = (
    # by default it listens on the machine's public address, and reports to its makers
    *("-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false"),
    *("-s3", "-s3.port.iceberg=0", "-s3.config=identities.json", "-dir=."),
    # each bucket takes seven volumes
    *("-volume.max=100", "-master.volumeSizeLimitMB=100"),
)
_PORTS = [f"{part}.port{protocol}" for part in ("s3", "master", "volume", "filer") for protocol in ("", ".grpc")]


@contextmanager
def serving(bucket: str) -> Iterator[str]:
    """Yield the URL of a new store that has this empty bucket."""
    program = shutil.which("weed") or next(Path(sys.prefix).glob("programs/seaweedfs*/bin/weed"), None)
    if program is None:
        pytest.skip("there is no SeaweedFS: `make setup-long` takes it from conda-forge, if there is a conda")
    free = set[int]()
    while len(free) < len(_PORTS):
        free.add(free_port())
    ports = dict(zip(_PORTS, free, strict=True))
    url = f"http://127.0.0.1:{ports['s3.port']}"
    command = [program, "server", *_OPTIONS, *(f"-{name}={port}" for name, port in ports.items())]
    with tempfile.TemporaryDirectory(prefix="weed") as name, httpx2.Client(base_url=url, trust_env=False) as client:
        Path(name, "identities.json").write_text(json.dumps({"identities": _IDENTITIES}))
        with running_server(command, Path(name), lambda: _accepts_objects(client, bucket)):
            yield url


def _accepts_objects(client: httpx2.Client, bucket: str) -> bool:
    try:
        client.put(bucket)
        return client.put(f"{bucket}/probe", content=b"x").is_success and client.delete(f"{bucket}/probe").is_success
    except httpx2.TransportError:
        return False
