"""The manual builds as a site that shows what GitHub shows, whose search finds English and Chinese words."""

from __future__ import annotations

import re
import shutil
from collections import Counter
from urllib.parse import urlsplit

import pytest
from markdown_it import MarkdownIt
from playwright.sync_api import expect

from deploy.docs_site.__main__ import BuildFailed, build
from tests.support.browsers.shared_browser import SHARED
from tests.support.checks.markdown import files
from tests.support.repository import ROOT
from tests.support.servers.processes import SLOW


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    return build(ROOT, tmp_path_factory.mktemp("docs"))


def blocks(html):
    return Counter(re.findall(r"<(ol|ul|li|tr|pre|img)\b", html))


def test_pages_have_the_lists_tables_and_code_that_github_shows(site):
    """Zensical needs an empty line before a list, and four spaces before what is nested in one."""
    github = MarkdownIt().enable("table")
    different = {}
    for name in files("docs/*.md", ":(glob)*.md"):
        html = (site / name.removesuffix("README.md").removesuffix(".md") / "index.html").read_text()
        shown = blocks(html.partition("<article")[2].partition("</article>")[0])
        expected = blocks(github.render((ROOT / name).read_text()))
        if shown != expected:
            different[name] = f"lacks {dict(expected - shown)}, adds {dict(shown - expected)}"
    assert different == {}


def test_search_finds_english_words_and_chinese_words_inside_a_sentence(site):
    def serve(route):
        url = urlsplit(route.request.url)
        file = site / url.path.lstrip("/")
        file = file / "index.html" if file.is_dir() else file
        route.fulfill(path=file) if url.hostname == "127.0.0.1" and file.exists() else route.abort()

    with SHARED.using() as browser, browser.new_context() as context:
        context.route("**/*", serve)
        page = context.new_page()
        page.goto("http://127.0.0.1/docs/")
        page.locator(".md-search__button").click()
        for words, path in (("dead letters", "docs/operate/"), ("浏览器", "docs/zh-Hans/operate/")):
            page.get_by_role("combobox").fill(words)
            expect(page.locator(f"a[href*='{path}'][href*='?h=']").first).to_be_visible(timeout=SLOW * 1000)


@pytest.mark.parametrize("target", ["missing.md", "missing.png", "../README.md#missing"])
def test_a_broken_link_fails_the_build(tmp_path, target):
    root = tmp_path / "checkout"
    (root / "docs").mkdir(parents=True)
    (root / "gateway/static").mkdir(parents=True)
    shutil.copy(ROOT / "gateway/static/favicon.svg", root / "gateway/static")
    for page in ROOT.glob("*.md"):
        (root / page.name).write_text("# A page\n")
    (root / "docs/README.md").write_text(f"# Index\n\n[A link]({target})\n")
    with pytest.raises(BuildFailed, match="missing"):
        build(root, tmp_path / "build")
