"""Checks Prometheus' configuration and its rules, and that every metric, file and runbook that they name exists."""

from __future__ import annotations

import ast
import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from jsonschema import Draft202012Validator

from chassis.util.yaml_files import read_shipped
from deploy.check.markdown import anchors

_METRIC = re.compile(r"\b(onehall_\w+)(?:\{([^}]*)\})?")
_LABEL = re.compile(r"(\w+)\s*(?:=~|!~|!=|=)")
_GROUPING = re.compile(r"\bby \(([^)]*)\)")
_SUFFIX = re.compile(r"_(total|bucket|count|sum|created)$")
_KINDS = {"Counter", "Gauge", "Histogram"}
CODE = ("chassis", "services", "gateway")
_ADDED_BY_PROMETHEUS = {"job", "instance", "process", "le"}


def read(path: Path) -> dict[str, Any]:
    content: dict[str, Any] = read_shipped(path)
    return content


def rules(root: Path) -> list[dict[str, Any]]:
    groups = read(root / "deploy" / "prometheus" / "alerts.yml")["groups"]
    return [rule for group in groups for rule in group["rules"]]


def alerts(root: Path) -> list[dict[str, Any]]:
    return [rule for rule in rules(root) if "alert" in rule]


def expected(root: Path) -> list[str]:
    """Return the names of the processes that the rules expect. If one is not up, an alert fires."""
    return [rule["labels"]["process"] for rule in rules(root) if rule.get("record") == "onehall:expected"]


def targets(root: Path, job: str) -> list[str]:
    jobs = read(root / "deploy" / "prometheus" / "prometheus.yml")["scrape_configs"]
    configs = next(entry["static_configs"] for entry in jobs if entry["job_name"] == job)
    return [target for config in configs for target in config["targets"]]


def find_errors(root: Path) -> Iterator[str]:
    folder = root / "deploy" / "prometheus"
    for name in read(folder / "prometheus.yml")["rule_files"]:
        if not (folder / name).is_file():
            yield f"prometheus.yml: rule file {name} does not exist"
    schema = json.loads((folder / "rules.schema.json").read_text())
    for error in Draft202012Validator(schema).iter_errors(read(folder / "alerts.yml")):
        yield f"alerts.yml: {error.json_path}: {error.message}"
    known = known_metrics(root)
    for rule in rules(root):
        name = rule.get("alert") or rule["record"]
        yield from (f"{name}: {message}" for message in query_errors(rule["expr"], known))
        page, _, heading = rule.get("annotations", {}).get("runbook", "").partition("#")
        if "alert" in rule and not ((root / page).is_file() and heading in anchors((root / page).read_text())):
            yield f"{name}: its runbook {page}#{heading} is not a heading there"
    yield from promtool_errors(folder)


def query_errors(query: str, known: dict[str, set[str]]) -> Iterator[str]:
    """Yield what is wrong with a query, such as a metric or label that our code does not have."""
    available = set(_ADDED_BY_PROMETHEUS)
    for metric, matchers in _METRIC.findall(query):
        name = metric if metric in known else _SUFFIX.sub("", metric)
        if name not in known:
            yield f"no code gives the metric {metric}"
            continue
        available |= known[name]
        for label in set(_LABEL.findall(matchers)) - known[name] - _ADDED_BY_PROMETHEUS:
            yield f"{metric} has no label {label}"
    grouped = {label.strip() for group in _GROUPING.findall(query) for label in group.split(",")}
    yield from (f"groups by {label}, which none of its metrics has" for label in grouped - available)
    if query.count("(") != query.count(")"):
        yield "its expression has an open bracket"


def known_metrics(root: Path) -> dict[str, set[str]]:
    """Map every metric that our code declares to its labels.

    The names are without suffixes such as `_total`. The code is parsed and not imported.
    """
    found: dict[str, set[str]] = {}
    for path in (path for package in CODE for path in (root / package).rglob("*.py")):
        text = path.read_text()
        if "prometheus_client" in text:
            found |= dict(_declared(ast.parse(text)))
    return found


def _declared(tree: ast.AST) -> Iterator[tuple[str, set[str]]]:
    for node in ast.walk(tree):
        match node:
            case ast.Call(func=ast.Name(id=kind), args=[ast.Constant(value=str(name)), _, *rest]) if kind in _KINDS:
                labels = rest[0].elts if rest and isinstance(rest[0], ast.List | ast.Tuple) else []
                yield name, {str(label.value) for label in labels if isinstance(label, ast.Constant)}


def promtool_errors(folder: Path) -> Iterator[str]:
    if shutil.which("promtool") is None:
        return
    command = ["promtool", "check", "config", str(folder / "prometheus.yml")]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        yield (done.stderr or done.stdout).strip()
