"""Reads from the network policies for Kubernetes (`deploy/k8s/base/network.yaml`) who connects where."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from deploy.check.kubernetes import base_of, selected
from deploy.check.kustomize import Document, render

_TLS: Final = "yes"
_INSIDE: Final = "no"

OUTSIDE: Final = {
    "door": ("your proxy", _INSIDE),
    "metrics": ("Prometheus", _INSIDE),
    "names": ("DNS", "no"),
    "broker": ("RabbitMQ", "with `amqps://`, port 5671"),
    "broker-management": ("RabbitMQ's management", "with `https://`, port 15671"),
    "database": ("PostgreSQL", "with `sslmode=verify-full`"),
    "gateway-to-files": ("bucket for files (443), virus scanner (3310)", "only to the bucket"),
    "mail": ("mail server, bounce mailbox (993), providers (443), SMSC (2775)", "if TLS is configured"),
    "registry": ("registers, external logins", _TLS),
    "seals": ("seal service, bucket for files", _TLS),
    "webhooks": ("public addresses of departments and clients", _TLS),
}
"""For each policy about something outside the platform: what it is, and whether the connection is encrypted."""


@dataclass(frozen=True, slots=True)
class Connection:
    """A connection that a network policy allows between `processes` and `peer`. For an external connection, `peer` is a
    text, and `is_inbound` says that it comes from there. For an internal one, `peer` is a set of process names."""

    processes: frozenset[str]
    peer: str | frozenset[str]
    ports: str
    encrypted: str
    is_inbound: bool = False


def connections(root: Path) -> list[Connection]:
    """Return all connections. Raise `LookupError` if a policy opens one that `OUTSIDE` should name."""
    documents = render(base_of(root))
    policies = [document for document in documents if document["kind"] == "NetworkPolicy"]
    return [
        connection for policy in policies for connection in (*_ingress(policy, documents), *_egress(policy, documents))
    ]


def _ingress(policy: Document, documents: list[Document]) -> Iterator[Connection]:
    """Yield the connections that a policy allows from other namespaces. Internal connections are not read here, but
    from the policy of the process that opens them."""
    for rule in policy["spec"].get("ingress", ()):
        if any("namespaceSelector" in peer for peer in rule["from"]):
            who, encrypted = _external_peer(policy)
            yield Connection(
                _names(policy, documents), who, _ports(rule, policy, documents), encrypted, is_inbound=True
            )


def _egress(policy: Document, documents: list[Document]) -> Iterator[Connection]:
    for rule in policy["spec"].get("egress", ()):
        inside = [peer["podSelector"] for peer in rule.get("to", ()) if "podSelector" in peer]
        names = frozenset(each["metadata"]["name"] for selector in inside for each in selected(selector, documents))
        to, encrypted = (names, _INSIDE) if inside else _external_peer(policy)
        yield Connection(_names(policy, documents), to, _ports(rule, policy, documents), encrypted)


def _external_peer(policy: Document) -> tuple[str, str]:
    name = policy["metadata"]["name"]
    if name not in OUTSIDE:
        raise LookupError(f"the network policy {name} opens a way that OUTSIDE in {Path(__file__).name} does not name")
    return OUTSIDE[name]


def _names(policy: Document, documents: list[Document]) -> frozenset[str]:
    return frozenset(each["metadata"]["name"] for each in selected(policy["spec"]["podSelector"], documents))


def _ports(rule: Document, policy: Document, documents: list[Document]) -> str:
    """Return the ports of a rule as text. A named port is replaced by its number in the container that listens on
    it."""
    named = {
        port["name"]: port["containerPort"]
        for each in selected(policy["spec"]["podSelector"], documents)
        for container in each["spec"].get("template", {}).get("spec", {}).get("containers", ())
        for port in container.get("ports", ())
    }
    ports = [(named.get(port["port"], port["port"]), port.get("endPort")) for port in rule["ports"]]
    return ", ".join(dict.fromkeys(f"{first} to {last}" if last else str(first) for first, last in ports))
