"""Alertmanager's start script chooses the same proxy for a URL as OneHall's own processes do."""

from __future__ import annotations

import subprocess

import pytest

from cli.local.state import ROOT
from onehall.contracts.proxies import proxy_for

URLS = (
    "https://hook.example/a?b=http://c.example",
    "http://me:secret@Watch.Gov.Example:8080/",
    "https://notgov.example",
    "http://10.1.2.3:9000/",
    "http://127.0.0.1:9/",
    "http://[::1]:9/",
    "http://receiver/",
    "http://receiver.watch.svc/",
)


@pytest.mark.parametrize(
    "environment",
    [
        {"HTTP_PROXY": "", "NO_PROXY": ""},
        {"HTTPS_PROXY": "http://me:it's@proxy.example:3128"},
        {"https_proxy": "proxy.example:3128", "ALL_PROXY": "socks://other.example", "NO_PROXY": "10.2.0.0/16"},
        {"ALL_PROXY": "http://proxy.example", "NO_PROXY": "*.gov.example, 10.0.0.0/8"},
        {"ALL_PROXY": "http://proxy.example", "no_proxy": "gov.example:8080;hook.example:80,10.1.2.3,fd00::/8"},
        {"ALL_PROXY": "http://proxy.example", "NO_PROXY": "*"},
    ],
)
def test_the_rules_are_the_same(environment: dict[str, str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("os.environ", environment)
    for url in URLS:
        command = ["awk", "-f", str(ROOT / "deploy/prometheus/proxy.awk"), url]
        chosen = subprocess.run(command, env=environment, capture_output=True, text=True, check=True).stdout
        assert (chosen.strip() or None) == proxy_for(url), url
