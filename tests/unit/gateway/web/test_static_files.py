"""Caching of static files: what browsers cache of one release never interferes with the next."""

from __future__ import annotations

import re
from urllib.parse import urljoin

import pytest

from gateway.web.static_files import CACHE_FOR_A_YEAR, NO_CACHE
from gateway.web.templates import STATIC, static_url
from tests.support.gateway.fakes import FakeRpc, make_gateway_client


@pytest.fixture(scope="module")
def gateway():
    return make_gateway_client(FakeRpc())


def cache_control_of(gateway, url):
    return gateway.get(url).raise_for_status().headers["cache-control"]


@pytest.mark.parametrize("file", ["build/onehall.css", "build/icons.svg", "typed.js"])
def test_file_is_cached_only_under_its_own_versioned_url(gateway, file):
    assert cache_control_of(gateway, static_url(file)) == CACHE_FOR_A_YEAR
    # a page that was opened before an upgrade
    other = static_url(file).replace("/v-", "/v-0")
    assert cache_control_of(gateway, other) == NO_CACHE
    assert gateway.get(other).content == (STATIC / file).read_bytes()


def test_unversioned_url_must_be_revalidated(gateway):
    assert (
        cache_control_of(gateway, "/static/typed.js")
        == cache_control_of(gateway, "/static/build/onehall.css?v=former")
        == NO_CACHE
    )


def test_what_a_script_imports_has_its_version(gateway):
    page = static_url("app/page.js")
    imported = re.findall(r'from "(\./[^"]+)"', gateway.get(page).text)
    assert imported
    for name in imported:
        assert cache_control_of(gateway, urljoin(page, name)) == CACHE_FOR_A_YEAR


def test_pages_link_every_script_with_its_version(gateway):
    scripts = re.findall(r'<script[^>]* src="([^"]+)"', gateway.get("/login").text)
    assert scripts
    assert {cache_control_of(gateway, script) for script in scripts} == {CACHE_FOR_A_YEAR}
