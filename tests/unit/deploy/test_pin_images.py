"""The command that pins third-party images by digest, with a stand-in for `docker`."""

from __future__ import annotations

import os
import re
import shutil
from pathlib import Path
from typing import Any

import pytest
import yaml

from cli.local.state import ROOT
from deploy import pin_images
from tests.compose import project

DIGEST = "sha256:" + "ab" * 32


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    for name in pin_images.FILES:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, tmp_path / name)
    return tmp_path


def docker(script: str, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (folder / "docker").write_text(f"#!/bin/sh\n{script}\n")
    (folder / "docker").chmod(0o755)
    monkeypatch.setenv("PATH", f"{folder}:{os.environ['PATH']}")


def test_every_third_party_image_is_pinned_and_keeps_its_tag(checkout: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    docker(f"""echo '{{"digest": "{DIGEST}"}}'""", checkout, monkeypatch)
    before = _services(checkout)
    pinned = pin_images.pin(checkout)
    assert "postgres:17-bookworm" in pinned
    after = _services(checkout)
    for name, service in after.items():
        is_a_setting = "${" in service["image"]
        tag = before[name]["image"].partition("@")[0]
        assert service["image"] == (before[name]["image"] if is_a_setting else f"{tag}@{DIGEST}")
    for name in ("Dockerfile", "deploy/demo/Dockerfile"):
        assert re.search(rf"^ARG BASE=python:\S+@{DIGEST}$", (checkout / name).read_text(), re.MULTILINE)
    assert pin_images.pin(checkout) == {}, "the second time, nothing is new"
    assert project.read(checkout, _variables()), "the file can still be read"


@pytest.mark.parametrize(
    ("script", "message"),
    [
        ("echo 'no such host' >&2; exit 1", "no such host"),
        ("echo '{}'", "without a digest"),
        ("""echo '{"digest": "latest"}'""", "is no digest"),
        # one image is known, and the next is not
        (f"""case "$*" in *postgres*) echo '{{"digest": "{DIGEST}"}}' ;; *) exit 1 ;; esac""", "clamav"),
    ],
)
def test_nothing_is_changed_if_a_digest_lookup_fails(
    checkout: Path, monkeypatch: pytest.MonkeyPatch, script: str, message: str
) -> None:
    docker(script, checkout, monkeypatch)
    with pytest.raises(pin_images.DigestUnavailable, match=message):
        pin_images.pin(checkout)
    for name in pin_images.FILES:
        assert (checkout / name).read_text() == (ROOT / name).read_text()


def _services(checkout: Path) -> dict[str, Any]:
    return dict(yaml.safe_load((checkout / "docker-compose.yml").read_text())["services"])


def _variables() -> dict[str, str]:
    needed = re.findall(r"\$\{(\w+):\?", (ROOT / "docker-compose.yml").read_text())
    return dict.fromkeys(needed, "value")
