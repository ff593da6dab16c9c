"""An operator follows the guide for Kubernetes: the overlay that it shows, the first start, and the upgrade."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from bench.released.versions import RELEASED
from cli.local.state import ROOT
from tests.conftest import STATE
from tests.kubernetes.cluster import binaries, cluster

# the first test also downloads Kubernetes
pytestmark = [pytest.mark.long, pytest.mark.timeout(3_600)]

GUIDE = (ROOT / "docs/operate/install/kubernetes.md").read_text()
OWN_FILES = (ROOT / "deploy/k8s/examples/own-files.yaml").read_text()
PREVIOUS, NEW = "a" * 64, "b" * 64
"""The digests of two images."""
TIMEOUT = 600
"""In seconds."""
IN_CONTAINERS = """
case "$*" in
*"upgrade --check"*) exit "${CHECK_CODE:-0}" ;;
*"upgrade --status") exec echo "$STATUS" ;;
*require-recent*) exec echo "time-$STATUS" ;;
*" logs "*) exit ;;
esac
"""


def overlay_in_the_guide() -> dict[str, object]:
    """Return what the guide's examples for the overlay say together."""
    whole: dict[str, object] = {}
    for example in (*re.findall(r"```yaml\n(.*?)```", GUIDE, re.DOTALL), OWN_FILES):
        if "configMapGenerator:" in example:
            for name, entries in yaml.safe_load(example).items():
                whole[name] = [*whole.get(name, []), *entries]  # type: ignore[misc]
    return whole


def write_overlay(folder: Path, base: Path, digest: str) -> Path:
    overlay = overlay_in_the_guide()
    assert overlay.keys() == {"resources", "images", "configMapGenerator", "patches"}
    folder.mkdir()
    (folder / "places.yaml").write_text("{}\n")
    text = yaml.safe_dump(overlay | {"resources": [os.path.relpath(base, folder)]})
    (folder / "kustomization.yaml").write_text(text.replace("sha256:...", f"sha256:{digest}"))
    return folder


@pytest.fixture
def kubernetes(tmp_path: Path) -> Iterator[dict[str, str]]:
    """Environment variables with which commands reach a Kubernetes. No container runs there, so the commands that need
    one get a fixed response."""
    with cluster(tmp_path, binaries(STATE.resolve() / "kubernetes")) as environment:
        real = shutil.which("kubectl", path=environment["PATH"])
        (tmp_path / "bin").mkdir()
        (tmp_path / "bin/kubectl").write_text(f'#!/bin/sh\n{IN_CONTAINERS}\nexec {real} "$@"\n')
        (tmp_path / "bin/kubectl").chmod(0o755)
        yield os.environ | environment | {"PATH": f"{tmp_path / 'bin'}:{environment['PATH']}"}


def digest_of(pod: dict[str, Any]) -> str:
    return pod["containers"][0]["image"].rpartition(":")[2]


def test_the_previous_release_is_upgraded_by_one_command_and_applied_again(kubernetes, tmp_path):
    def run(*command: str | Path, code: int = 0, **variables: str) -> str:
        environment = kubernetes | variables
        done = subprocess.run(
            command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=TIMEOUT, check=False
        )
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout

    def read_specs(kind: str) -> dict[str, Any]:
        listed = json.loads(run("kubectl", "-n", "onehall", "get", kind, "-o", "json"))["items"]
        return {each["metadata"]["name"]: each["spec"] for each in listed}

    def require_running(digest: str) -> None:
        deployments = read_specs("deployments")
        assert [name for name, spec in deployments.items() if not spec["replicas"]] == ["seals-cases"]
        assert {digest_of(spec["template"]["spec"]) for spec in deployments.values()} == {digest}

    archive = subprocess.run(["git", "archive", RELEASED[-1], "deploy/k8s"], cwd=ROOT, capture_output=True, check=True)
    # `tarfile` of Debian 12's Python has no extraction filters, and newer ones warn without them
    subprocess.run(["tar", "-x"], input=archive.stdout, cwd=tmp_path, check=True)
    previous = write_overlay(tmp_path / "previous", tmp_path / "deploy/k8s/base", PREVIOUS)
    new = write_overlay(tmp_path / "new", ROOT / "deploy/k8s/base", NEW)
    run("kubectl", "apply", "-k", previous)
    run("kubectl", "-n", "onehall", "rollout", "status", "deployment", "--timeout=5m")

    before = {kind: read_specs(kind) for kind in ("deployments", "cronjobs", "jobs", "networkpolicies")}
    run("sh", "deploy/k8s/upgrade.sh", new, code=1, CHECK_CODE="1")
    assert {kind: read_specs(kind) for kind in before} == before, "a refusal changes nothing"

    for status in ("due", "begun"):
        assert "recover the databases to time-due." in run("sh", "deploy/k8s/upgrade.sh", new, STATUS=status)
        require_running(NEW)
    jobs = read_specs("jobs")
    assert jobs.keys() == {"migrate", "upgrade"}
    assert "activeDeadlineSeconds" not in jobs["upgrade"]
    pod = jobs["upgrade"]["template"]["spec"]
    assert digest_of(pod) == NEW
    own_files = next(volume["configMap"]["name"] for volume in pod["volumes"] if volume["name"] == "own-files")
    run("kubectl", "-n", "onehall", "get", "configmap", own_files)

    run("kubectl", "-n", "onehall", "delete", "job", "migrate")
    run("kubectl", "apply", "-k", previous)
    require_running(PREVIOUS)
