"""`make run` prints one link to open on one screen, and `make status` and `make up` have the rest."""

import math
import re
import shutil

import pytest

from cli.common.i18n import display_width
from cli.local import health_check
from cli.local.platform import Platform
from cli.local.status import describe_details, run_summary, startup_summary

BASE = "http://127.0.0.1:8000"
PROGRESS_LINES = 6


@pytest.mark.parametrize("locale", ["C.UTF-8", "zh_CN.UTF-8", "zh_TW.UTF-8"])
@pytest.mark.parametrize(
    ("demo", "operator_link", "link"),
    [("on", None, f"{BASE}/tour"), ("off", f"{BASE}/code", f"{BASE}/code"), ("off", None, f"{BASE}/login/start")],
)
def test_run_begins_and_ends_with_the_link_and_fits_30_lines(tmp_path, monkeypatch, locale, demo, operator_link, link):
    monkeypatch.setenv("LC_ALL", locale)
    monkeypatch.setattr(shutil, "which", "/usr/bin/{}".format)
    monkeypatch.setattr(health_check, "is_ok", lambda *_: False)
    platform = Platform(tmp_path, 8000, settings={"ONEHALL_DEMO": demo, "ONEHALL_OBSERVE": "1"})
    platform.first_operator_link = operator_link

    summary = run_summary(platform)

    assert summary.strip().splitlines()[0].endswith(link)
    assert summary.endswith(link)
    assert re.findall(r"http\S+", summary) == [link, f"http://127.0.0.1:{platform.ports['prometheus']}/alerts", link]
    assert ("onehall-demo" in summary) == (demo == "on")
    rows = sum(max(1, math.ceil(display_width(line) / 80)) for line in summary.splitlines())
    assert PROGRESS_LINES + rows < 30


@pytest.mark.parametrize(("demo", "exports", "path"), [("on", 4, "/tour"), ("off", 0, "/login/start")])
def test_status_and_up_have_the_rest(tmp_path, demo, exports, path):
    platform = Platform(tmp_path, 8000, settings={"ONEHALL_DEMO": demo})
    details = describe_details(platform)
    assert f"{BASE}/developers" in details
    assert str(platform.state.log) in details
    assert details.count("  export ONEHALL_") == exports
    assert details in startup_summary(platform)
    assert startup_summary(platform).rstrip().endswith(BASE + path)
