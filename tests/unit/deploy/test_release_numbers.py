"""`make check` refuses the number of a release in the services, the gateway, the chassis and the manual."""

import pytest

from deploy.check.release_numbers import find_history, find_release_numbers, list_releases, read_sources
from tests.support.repository import ROOT

RELEASES = list_releases(ROOT)


def find(text, path="services/cases/store.py"):
    return list(find_release_numbers({path: text}, RELEASES))


@pytest.mark.parametrize(
    "text",
    [
        '"""Releases up to 0.7 recorded none."""',
        "# cases of release 1.0.2",
        "# as it was before 0.6",
        "# null in the rows of 0.9",
        "# Version skew with 0.9: the gateway sends no hall",
        "# after the upgrade from 0.5",
        "{# OneHall 2.0 has another layout #}",
        "// 0.3 stored no page",
        "# a page of 0.2 or older",
        'Field(description="null up to release 0.6")',
        'msgstr "0.7 之前的客户端库无法读取"',
        "测试了从 1.0 升级和回退",
        "1.0 及更早的版本",
        "（0.9 版为 49%）",
    ],
)
def test_a_release_is_found(text):
    assert len(find(text)) == 1


def test_a_release_is_found_across_a_line_break():
    text = "x = 1\n    # as releases up to\n    # 0.4 did"
    assert find(text) == ["services/cases/store.py:3: names the release 0.4"]


@pytest.mark.parametrize(
    "text",
    [
        "# OAuth 2.0 and OpenID Connect Back-Channel Logout 1.0, section 2.4",
        "# TLS 1.0 or later, and `pika` 1.0 did so",
        "# libheif before 1.18, and pika since version 1.0",
        "# since Python 3.13, and on its release 3.14",
        "GET / HTTP/1.0",
        "# less than 0.1 s, and not before 0.5 seconds",
        "# a factor of 0.1, from 0.2 to 0.8",
        "# before 127.0.0.1 is tried",
        "TIMEOUT = 2.0",
        "{min: 0.1, max: 100}",
        "事件采用 CloudEvents 1.0 的格式，5 万元 × 0.1 得 5000 元",
    ],
)
def test_other_versions_and_plain_numbers_pass(text):
    assert find(text) == []


def test_only_migrations_and_other_folders_may_name_a_release(tmp_path):
    paths = ("services/cases/migrations/0001.py", "cli/upgrade/forms.py", "gateway/page.html", "chassis/places.yaml")
    for path in paths:
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text("# release 0.4")
    found = [line.partition(":")[0] for line in find_release_numbers(read_sources(tmp_path), RELEASES)]
    assert found == ["gateway/page.html", "chassis/places.yaml"]


def test_only_the_pages_about_history_may_name_an_earlier_release(tmp_path):
    refused = ["README.md", "docs/staff/counter.md", "docs/zh-Hans/staff/counter.md"]
    allowed = ["docs/operate/install/upgrade.md", "docs/zh-Hans/CHANGELOG.md", "docs/integrate/compatibility.md"]
    for path in (*refused, *allowed):
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text("OneHall 2.0 differs from release 1.0.")
    (tmp_path / "CHANGELOG.md").write_text("## 2.0\n\nUpgrade from 1.0.\n\n## 1.0\n")
    assert list(find_history(tmp_path)) == [f"{path}:1: names the release 1.0" for path in refused]
