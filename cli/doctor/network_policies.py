"""Finds for `onehall doctor` the network policies of Kubernetes that allow any IP address.

The operator's pod has neither `kubectl` nor an account at the cluster, so somebody has to hand the policies in.
"""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_network
from typing import Any

import click
import yaml

from chassis.diagnostics.findings import Finding, State

COMMAND = (
    "kubectl -n onehall get networkpolicy -o yaml"
    " | kubectl -n onehall exec -i job/operator -- onehall doctor --policies -"
)

_PRIVATE = ip_network("10.0.0.0/8"), ip_network("fc00::/7")
"""A rule for all IP addresses that leaves these out is meant for public ones, as that of webhooks is."""


def check(text: bytes) -> Finding:
    """Return the finding about the policies in what `kubectl get -o yaml` or `kubectl kustomize` has printed."""
    try:
        policies = [each for each in _objects(text) if each["kind"] == "NetworkPolicy"]
        open_ = sorted({each["metadata"]["name"] for each in policies if _is_open(each["spec"])})
    except yaml.YAMLError, AttributeError, LookupError, TypeError, ValueError, RecursionError:
        # the error would quote the text, and an overlay may have secrets
        raise click.ClickException("--policies: this is not what `kubectl get` or `kubectl kustomize` prints") from None
    if not policies:
        raise click.ClickException("--policies: there is no network policy in it")
    if open_:
        return Finding(State.WRONG, "policies-open", {"policies": ", ".join(open_)})
    return Finding(State.WELL, "policies-closed")


def _objects(text: bytes) -> Iterator[Any]:
    for document in filter(None, yaml.safe_load_all(text)):
        yield from document.get("items", [document])


def _is_open(spec: Any) -> bool:
    """Whether a rule names no peer, which allows all, or names all IP addresses."""
    peers = [
        rule.get(side)
        for direction, side in (("egress", "to"), ("ingress", "from"))
        for rule in spec.get(direction) or ()
    ]
    return any(not named or any(_is_any(peer["ipBlock"]) for peer in named if "ipBlock" in peer) for named in peers)


def _is_any(block: Any) -> bool:
    left_out = [ip_network(each, strict=False) for each in block.get("except") or ()]
    return ip_network(block["cidr"], strict=False).prefixlen == 0 and not any(each in _PRIVATE for each in left_out)
