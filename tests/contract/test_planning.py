"""The page by which an IT office decides says the same as the files of the deployment."""

import re
import shutil
from pathlib import Path

import pytest
import yaml

from deploy.check import network_connections, network_table
from tests.support.repository import ROOT

PAGE = (ROOT / network_table.PAGE).read_text()


def test_the_planning_page_lists_every_paging_alert() -> None:
    groups = yaml.safe_load((ROOT / "deploy" / "prometheus" / "alerts.yml").read_text())["groups"]
    alerts = [rule for group in groups for rule in group["rules"] if "alert" in rule]
    planning = (ROOT / "docs/operate/install/planning.md").read_text()
    table = planning.partition("\n## On call")[2].partition("\n## ")[0]
    named = {name for line in table.splitlines() if line.startswith("| `") for name in re.findall(r"`(\w+)`", line)}
    assert named - {"page"} == {rule["alert"] for rule in alerts if rule["labels"]["severity"] == "page"}


def test_the_table_of_connections_follows_the_network_policies(tmp_path: Path) -> None:
    shutil.copytree(ROOT / "deploy" / "k8s", tmp_path / "deploy" / "k8s")
    (tmp_path / network_table.PAGE).parent.mkdir(parents=True)
    (tmp_path / network_table.PAGE).write_text(PAGE)
    assert list(network_table.find_errors(tmp_path)) == []
    policies = tmp_path / "deploy" / "k8s" / "base" / "network.yaml"
    policies.write_text(policies.read_text().replace("port: 3310", "port: 3311"))
    assert network_table.COMMAND in "".join(network_table.find_errors(tmp_path))
    assert "3311" in network_table.table(tmp_path)
    assert "3311" in network_table.drawing(tmp_path)


def test_the_drawing_has_an_arrow_for_each_process_and_each_server_that_it_uses() -> None:
    """The arrows of a frame are those of all processes in it."""
    drawn = network_table.drawing()
    boxes = {id_: names.split("<br>") for id_, names in re.findall(r'^ +(\w+)\["([^"]+)"]$', drawn, re.MULTILINE)}
    frame = drawn.partition("subgraph most")[2].partition("\n    end")[0]
    boxes["most"] = [name for id_ in re.findall(r"^ +(\w+)\[", frame, re.MULTILINE) for name in boxes[id_]]
    arrows = re.findall(r"^ +(\w+) -->\|([^|]+)\| (\w+)$", drawn, re.MULTILINE)
    shown = [(name, there, ports) for here, ports, there in arrows for name in boxes[here]]
    connections = {
        (name, connection.peer, connection.ports)
        for connection in network_connections.connections(ROOT)
        if isinstance(connection.peer, str) and not connection.is_inbound and connection.peer != "DNS"
        for name in connection.processes
    }
    assert len(shown) == len(set(shown)), "no way is drawn twice"
    assert {(name, *boxes[there], ports) for name, there, ports in shown if name != "your proxy"} == connections
    assert ("your proxy", "gateway", "8000") in shown


def test_an_undocumented_egress_policy_is_reported(tmp_path: Path) -> None:
    shutil.copytree(ROOT / "deploy" / "k8s", tmp_path / "deploy" / "k8s")
    policies = tmp_path / "deploy" / "k8s" / "base" / "network.yaml"
    policies.write_text(policies.read_text().replace("name: mail\n", "name: post\n"))
    with pytest.raises(LookupError, match="policy post"):
        network_table.table(tmp_path)
