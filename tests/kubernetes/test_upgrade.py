"""An operator follows the guide for Kubernetes: the overlay that it shows, the first start, and the upgrade."""

from __future__ import annotations

import json
import os
import re
import shlex
import subprocess
from pathlib import Path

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
ROLLBACK_COMMANDS = re.findall(r"^kubectl .*", (ROOT / "docs/operate/install/upgrade.md").read_text(), re.MULTILINE)
PREVIOUS, NEW = "a" * 64, "b" * 64
"""The digests of two images."""
TIMEOUT = 600
"""In seconds."""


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


@pytest.fixture(scope="module")
def kubernetes(tmp_path_factory):
    """Environment variables with which commands reach a Kubernetes."""
    with cluster(tmp_path_factory.mktemp("kubernetes"), binaries(STATE.resolve() / "kubernetes")) as environment:
        yield os.environ | environment


@pytest.mark.parametrize("options", [[], ["--stop"]], ids=["rolling", "stopped"])
def test_the_previous_release_is_upgraded_by_one_command_and_can_be_rolled_back(options, kubernetes, tmp_path):
    commit = RELEASED[-1]

    def run(*command: str | Path) -> str:
        done = subprocess.run(
            command, cwd=ROOT, env=kubernetes, capture_output=True, text=True, timeout=TIMEOUT, check=False
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    archive = subprocess.run(["git", "archive", commit, "deploy/k8s"], cwd=ROOT, capture_output=True, check=True)
    # `tarfile` of Debian 12's Python has no extraction filters, and newer ones warn without them
    subprocess.run(["tar", "-x"], input=archive.stdout, cwd=tmp_path, check=True)
    previous = write_overlay(tmp_path / "former", tmp_path / "deploy" / "k8s" / "base", PREVIOUS)
    new = write_overlay(tmp_path / "new", ROOT / "deploy" / "k8s" / "base", NEW)
    try:
        run("kubectl", "apply", "-k", previous)
        run("kubectl", "-n", "onehall", "rollout", "status", "deployment", "--timeout=5m")
        # the second time, all steps are done again, which does no harm
        for _ in range(2):
            assert run("sh", "deploy/k8s/upgrade.sh", new, *options).rstrip().endswith("(docs/operate/run/runbook.md).")
        deployed = json.loads(run("kubectl", "-n", "onehall", "get", "deployments", "-o", "json"))["items"]
        idle = [deployment["metadata"]["name"] for deployment in deployed if not deployment["spec"]["replicas"]]
        assert idle == ["seals-cases"]
        templates = {each["metadata"]["name"]: each["spec"]["template"]["spec"] for each in deployed}
        assert {each["containers"][0]["image"].rpartition(":")[2] for each in templates.values()} == {NEW}
        there = {
            each.partition("/")[2]
            for each in run("kubectl", "-n", "onehall", "get", "configmaps", "-o", "name").split()
        }
        for template in templates.values():
            own = next(volume for volume in template["volumes"] if volume["name"] == "own-files")
            assert own["configMap"]["name"] in there, "a pod with a file that is not there does not start"

        migrated = run("kubectl", "-n", "onehall", "get", "job", "migrate", "-o", "jsonpath={.metadata.uid}")
        assert len(ROLLBACK_COMMANDS) == 3
        for command in ROLLBACK_COMMANDS:
            run(*shlex.split(command.replace("OVERLAY", str(previous))))
        described = run("kubectl", "kustomize", previous)
        known = {each["metadata"]["name"] for each in yaml.safe_load_all(described) if each["kind"] == "Deployment"}
        deployed = json.loads(run("kubectl", "-n", "onehall", "get", "deployments", "-o", "json"))["items"]
        images = {
            each["metadata"]["name"]: each["spec"]["template"]["spec"]["containers"][0]["image"] for each in deployed
        }
        assert {images[name].rpartition(":")[2] for name in known} == {PREVIOUS}
        assert run("kubectl", "-n", "onehall", "get", "job", "migrate", "-o", "jsonpath={.metadata.uid}") == migrated
    finally:
        run("kubectl", "delete", "namespace", "onehall")
