"""The gateway assumes services of its own release, so no upgrade and no rollback may let it meet older ones."""

from __future__ import annotations

import re

import pytest

from deploy.check import compose
from onehall.contracts import topology
from tests.chaos.support import upgrade_order
from tests.support.repository import ROOT

GUIDES = ("docs/operate/install/upgrade.md", "docs/zh-Hans/operate/install/upgrade.md")


def test_compose_replaces_the_services_together_with_the_gateway() -> None:
    """`docker compose up` first removes all containers whose image has changed, and only then starts the new ones.
    So it mixes no releases, unless a service has another image than the gateway, or a profile leaves it out."""
    services = compose.read(ROOT)["services"]
    (built_image,) = (service["image"] for service in services.values() if "build" in service)
    for name in (*topology.SERVICES, "gateway"):
        assert services[name]["image"] == built_image, name
        assert "profiles" not in services[name], name


@pytest.mark.parametrize("guide", GUIDES)
def test_the_guide_stops_the_gateway_first_and_lets_compose_replace_everything(guide: str) -> None:
    rows = re.findall(r"\| (?:with )?Docker Compose \|.*", (ROOT / guide).read_text())
    upgrade, from_older_release, rollback = (re.findall(r"`docker compose (.+?)`", row) for row in rows)
    assert upgrade == ["build", "stop gateway", "up --wait"]
    assert from_older_release == ["down", "up --build --wait"]
    assert rollback == ["build", "stop gateway", "up --wait --remove-orphans"]


def test_kubernetes_upgrades_the_gateway_when_the_services_have_rolled_out() -> None:
    *_, last = upgrade_order.steps()
    assert "gateway" in last
    assert set(last).isdisjoint(topology.SERVICES)
    order = r"apply .*component=service\n.*\n.*rollout status .*component=service\n"
    assert re.search(order, upgrade_order.run_dry())


@pytest.mark.parametrize("guide", GUIDES)
def test_kubernetes_rolls_the_services_back_when_the_gateway_has_rolled_out(guide: str) -> None:
    pattern = r"^kubectl .*(apply|rollout status) .*/(component.*\w)"
    assert re.findall(pattern, (ROOT / guide).read_text(), re.MULTILINE) == [
        ("apply", "component=gateway"),
        ("rollout status", "component=gateway"),
        ("apply", "component!=migration"),
    ]
