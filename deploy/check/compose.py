"""Checks `docker-compose.yml` against the published schema of such files, and checks that everything that it names
exists."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from chassis.util.yaml_files import read_shipped

_READ = re.compile(r"\$\{(\w+)")
_REQUIRED = re.compile(r"\$\{(\w+):\?")
_ASSIGNED = re.compile(r"^(?:# )?(\w+)=(.*)$", re.MULTILINE)
_SECRET = re.compile("PASSWORD|SECRET|KEY")

_SET_AT_RELEASE = {"ONEHALL_VERSION"}
_FOR_COMPOSE = {"COMPOSE_PROFILES", "COMPOSE_FILE"}


def read(root: Path) -> dict[str, Any]:
    content: dict[str, Any] = read_shipped(root / "docker-compose.yml")
    return content


def find_errors(root: Path) -> Iterator[str]:
    overrides = sorted((root / "deploy" / "compose").glob("*.yml"))
    yield from _schema_errors(root / "docker-compose.yml", *overrides)
    content = read(root)
    for name, service in content["services"].items():
        yield from (f"{name}: {error}" for error in _service_errors(root, content, service))
    yield from _env_errors(root)
    yield from _required_setting_errors(root, content)
    for path in overrides:
        yield from (f"{path.name}: {error}" for error in _override_errors(root, path, content))


def _override_errors(root: Path, path: Path, content: dict[str, Any]) -> Iterator[str]:
    """Yield what is wrong with a Compose file that operators may add to `docker-compose.yml`.

    Such a file may only change services that exist there.
    """
    for name, service in read_shipped(path)["services"].items():
        if name not in content["services"]:
            yield f"{name} is not a service of docker-compose.yml"
        yield from _volume_errors(root, content, service)


def _schema_errors(*paths: Path) -> Iterator[str]:
    command = [sys.executable, "-m", "check_jsonschema", "--builtin-schema", "vendor.compose-spec", *map(str, paths)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        yield (done.stdout + done.stderr).strip()


def _service_errors(root: Path, content: dict[str, Any], service: dict[str, Any]) -> Iterator[str]:
    yield from _dependency_errors(content["services"], service.get("depends_on", {}))
    yield from (f"network {name} is not declared" for name in service["networks"] if name not in content["networks"])
    yield from _volume_errors(root, content, service)
    yield from (f"has no {key}" for key in ("restart", "mem_limit") if key not in service)


def _volume_errors(root: Path, content: dict[str, Any], service: dict[str, Any]) -> Iterator[str]:
    for volume in service.get("volumes", []):
        source = volume.split(":")[0]
        if source.startswith(".") and not (root / source).exists():
            yield f"mounts {source}, which does not exist"
        elif not source.startswith(".") and source not in content["volumes"]:
            yield f"volume {source} is not declared"


def _dependency_errors(services: dict[str, Any], needs: dict[str, Any]) -> Iterator[str]:
    for name, need in needs.items():
        if name not in services:
            yield f"depends on {name}, which is not a service"
        elif need["condition"] == "service_healthy" and "healthcheck" not in services[name]:
            yield f"waits for {name} to be healthy, which has no healthcheck"


def _env_errors(root: Path) -> Iterator[str]:
    """Yield what is wrong with `.env.example`.

    It must name exactly the variables that `docker-compose.yml` reads. No secret may have a value or a default that
    would silently work.
    """
    text, example = (root / "docker-compose.yml").read_text(), (root / ".env.example").read_text()
    read, documented = set(_READ.findall(text)) - _SET_AT_RELEASE, dict(_ASSIGNED.findall(example))
    yield from (f"{name} is read but not in .env.example" for name in read - documented.keys())
    yield from (f".env.example has {name}, which nothing reads" for name in documented.keys() - read - _FOR_COMPOSE)
    for name in filter(_SECRET.search, documented):
        if documented[name]:
            yield f".env.example gives {name} a value"
        if re.search(rf"\$\{{{name}(?!:\?|:-\}})", text):
            yield f"{name} has a default or may be missing"


def _required_setting_errors(root: Path, content: dict[str, Any]) -> Iterator[str]:
    """Compose prints an error for each check of a missing setting, so each is checked once, and in one place."""
    checks = _REQUIRED.findall((root / "docker-compose.yml").read_text())
    in_block = _REQUIRED.findall(content["x-required-settings"])
    for name in sorted(set(checks)):
        if checks.count(name) > 1 or name not in in_block:
            yield f"{name} must be checked once, in x-required-settings. Elsewhere write ${{{name}:-}}"
