"""The whole platform, installed into an empty environment and started from an empty folder."""

from __future__ import annotations

import os
import re

import httpx2
import pytest

from cli.local.state import ROOT
from onehall.contracts.release import describe
from tests.installed.environments import Environment, build

PORT = int(os.environ.get("ONEHALL_PORT", "8000")) + 400
BASE = f"http://127.0.0.1:{PORT}"

pytestmark = pytest.mark.long


@pytest.fixture(params=["wheel", "git address"])
def environment(request, tmp_path):
    # a name with a blank and Chinese characters, as people's folders have
    environment = Environment(tmp_path / "李雷 projects")
    source = build(tmp_path / "dist").as_uri() if request.param == "wheel" else f"git+file://localhost{ROOT}"
    environment.install(f"onehall[local] @ {source}")
    return environment


def test_an_installed_platform_starts_with_styled_pages_and_plays_its_story(environment):
    def onehall(*arguments: str) -> str:
        done = environment.run("onehall", *arguments, ONEHALL_PORT=str(PORT))
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    assert onehall("--version") == f"onehall {describe()}\n"
    try:
        assert BASE in onehall("up")
        page = httpx2.get(f"{BASE}/").raise_for_status().text
        paths = re.findall(r'<link rel="stylesheet" href="([^"]+)"', page)
        shared, *of_page = [httpx2.get(f"{BASE}{path}").raise_for_status().text for path in paths]
        assert len(shared) > 10_000
        assert all(".oh-" in style for style in of_page)
        assert any(".oh-tour" in style for style in of_page)
        assert '"is_healthy": false' not in onehall("status")
        # the story has certificates, which are documents that need fonts
        assert "case.closed" in onehall("demo", "play")
    finally:
        onehall("down")
