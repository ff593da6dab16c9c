"""A Kubernetes without nodes: its API and its controllers are real, and `Nodes` plays the machines that run pods."""

from __future__ import annotations

import os
import shutil
import subprocess
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path

import httpx2
import pytest
import yaml
from joserfc.jwk import ECKey

from tests.support.servers.debian_servers import free_port
from tests.support.servers.processes import wait_until

PACKAGES = ("kubernetes-server", "kubernetes-client", "etcd")
"""The packages of conda-forge that have the binaries."""
BINARIES = ("etcd", "kube-apiserver", "kube-controller-manager", "kubectl")
TOKEN = "of-the-test"
DOWNLOAD_TIMEOUT = 600
"""In seconds."""


def binaries(folder: Path) -> Path:
    """Return a folder with the binaries of Kubernetes. They come from conda-forge the first time. Skip the test if
    there is no conda."""
    found = shutil.which("kube-apiserver")
    if found and all(shutil.which(name, path=Path(found).parent) for name in BINARIES):
        return Path(found).parent
    if not (folder / "bin" / BINARIES[-1]).exists():
        conda = next(filter(None, map(shutil.which, ("micromamba", "mamba", "conda"))), None)
        if conda is None:
            pytest.skip(f"{', '.join(BINARIES)} are not on the PATH, and no conda can get them")
        create = [conda, "create", "--yes", "--prefix", folder, "--override-channels", "--channel", "conda-forge"]
        subprocess.run([*create, *PACKAGES], check=True, capture_output=True, timeout=DOWNLOAD_TIMEOUT)
    return folder / "bin"


@contextmanager
def cluster(folder: Path, binaries: Path) -> Iterator[dict[str, str]]:
    """Run a cluster until the block ends. Yield the environment variables with which `kubectl` reaches it."""
    store, peers, api, controllers = (free_port() for _ in range(4))
    key = ECKey.generate_key("P-256")
    (folder / "key.pem").write_bytes(key.as_pem(private=True))
    (folder / "key.pub").write_bytes(key.as_pem(private=False))
    (folder / "tokens.csv").write_text(f"{TOKEN},test,test,system:masters\n")
    url = f"https://127.0.0.1:{api}"
    settings = folder / "kubeconfig"
    settings.write_text(
        yaml.safe_dump(
            {
                "clusters": [{"name": "test", "cluster": {"server": url, "insecure-skip-tls-verify": True}}],
                "users": [{"name": "test", "user": {"token": TOKEN}}],
                "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
                "current-context": "test",
            }
        )
    )
    of_store = {
        "data-dir": folder / "etcd",
        "listen-client-urls": f"http://127.0.0.1:{store}",
        "advertise-client-urls": f"http://127.0.0.1:{store}",
        "listen-peer-urls": f"http://127.0.0.1:{peers}",
    }
    of_api = {
        "etcd-servers": f"http://127.0.0.1:{store}",
        "bind-address": "127.0.0.1",
        "secure-port": api,
        "cert-dir": folder / "certificates",
        "service-account-key-file": folder / "key.pub",
        "service-account-signing-key-file": folder / "key.pem",
        "service-account-issuer": "https://kubernetes.default.svc",
        "service-cluster-ip-range": "10.0.0.0/24",
        "authorization-mode": "RBAC",
        "token-auth-file": folder / "tokens.csv",
    }
    of_controllers = {
        "kubeconfig": settings,
        "bind-address": "127.0.0.1",
        "secure-port": controllers,
        "service-account-private-key-file": folder / "key.pem",
        "leader-elect": "false",
    }
    with ExitStack() as stack:
        client = stack.enter_context(
            httpx2.Client(base_url=url, verify=False, headers={"Authorization": f"Bearer {TOKEN}"}, trust_env=False)
        )

        def is_ready() -> bool:
            with suppress(httpx2.TransportError):
                return client.get("/readyz").is_success
            return False

        stack.enter_context(_running(binaries / "etcd", of_store, folder))
        stack.enter_context(_running(binaries / "kube-apiserver", of_api, folder))
        wait_until("Kubernetes answers", is_ready)
        stack.enter_context(_running(binaries / "kube-controller-manager", of_controllers, folder))
        stack.enter_context(_nodes(client))
        yield {"KUBECONFIG": str(settings), "PATH": f"{binaries}:{os.environ['PATH']}"}


@contextmanager
def _running(binary: Path, flags: dict[str, object], folder: Path) -> Iterator[None]:
    command = [binary, *(f"--{name}={value}" for name, value in flags.items())]
    with (
        (folder / f"{binary.name}.log").open("wb") as log,
        subprocess.Popen(command, stderr=log, stdout=log) as server,
    ):
        try:
            yield
        finally:
            server.kill()


@contextmanager
def _nodes(client: httpx2.Client) -> Iterator[None]:
    """Do what nodes do, until the block ends: every pod runs and is ready, and a job ends well unless it sleeps."""
    stopped = threading.Event()

    def work() -> None:
        while not stopped.wait(0.2):
            for pod in client.get("/api/v1/pods").json().get("items", ()):
                _run(client, pod)

    thread = threading.Thread(target=work)
    thread.start()
    try:
        yield
    finally:
        stopped.set()
        thread.join()


def _run(client: httpx2.Client, pod: dict[str, dict[str, object]]) -> None:
    about = pod["metadata"]
    url = f"/api/v1/namespaces/{about['namespace']}/pods/{about['name']}"
    if "deletionTimestamp" in about:
        client.request("DELETE", url, json={"gracePeriodSeconds": 0})
    elif pod["status"].get("phase") == "Pending":
        is_of_job = any(owner["kind"] == "Job" for owner in about.get("ownerReferences", ()))  # type: ignore[attr-defined]
        ends = is_of_job and "sleep" not in pod["spec"]["containers"][0].get("command", ())  # type: ignore[index]
        now = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
        ready = {"type": "Ready", "status": str(not ends), "lastTransitionTime": now}
        status = {"phase": "Succeeded" if ends else "Running", "startTime": now, "conditions": [ready]}
        as_patch = {"Content-Type": "application/merge-patch+json"}
        client.patch(f"{url}/status", json={"status": status}, headers=as_patch)
