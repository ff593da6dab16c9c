"""The order of an upgrade, as `deploy/k8s/upgrade.sh` says it."""

from __future__ import annotations

import shlex
import subprocess
from collections.abc import Iterator, Mapping

from cli.local.state import ROOT
from deploy.check import kubernetes
from deploy.check.kustomize import render

MIGRATION = "migrate"


def run_dry() -> str:
    """Return the steps that the script prints, each followed by its command."""
    command = ["sh", str(ROOT / "deploy" / "k8s" / "upgrade.sh"), "overlay", "--say"]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


def steps() -> Iterator[list[str]]:
    """What each `kubectl apply` of the script changes: the names of Deployments, or `MIGRATION` alone."""
    left = {
        document["metadata"]["name"]: document["metadata"]["labels"]
        for document in render(kubernetes.base_of(ROOT))
        if document["kind"] == "Deployment" or document["metadata"]["name"] == MIGRATION
    }
    for line in run_dry().splitlines():
        command = shlex.split(line)
        if command[:2] == ["kubectl", "apply"]:
            selector = command[command.index("-l") + 1] if "-l" in command else ""
            chosen = [name for name, labels in left.items() if _selects(selector, labels)]
            for name in chosen:
                del left[name]
            yield chosen
    assert not left, f"the script leaves {', '.join(left)} as it was"


def _selects(selector: str, labels: Mapping[str, str]) -> bool:
    for term in filter(None, selector.split(",")):
        name, _, value = term.partition("=")
        if (labels.get(name.removesuffix("!")) == value) == name.endswith("!"):
            return False
    return True
