"""Caching of static files: what browsers cache of one release never interferes with the next."""

from __future__ import annotations

import re
from urllib.parse import urljoin

import pytest

from gateway.web.static_files import ASK_AGAIN, FOR_A_YEAR
from gateway.web.templates import STATIC, kept
from tests.support.gateway.fakes import FakeRpc, make_door


@pytest.fixture(scope="module")
def door():
    return make_door(FakeRpc())


def kept_for(door, address):
    return door.get(address).raise_for_status().headers["cache-control"]


@pytest.mark.parametrize("file", ["build/onehall.css", "build/icons.svg", "typed.js"])
def test_a_file_is_kept_under_the_address_of_its_version_alone(door, file):
    assert kept_for(door, kept(file)) == FOR_A_YEAR
    # a page of the next release asks the previous gateway, or an open page of the previous one asks this one
    other = kept(file).replace("/v-", "/v-0")
    assert kept_for(door, other) == ASK_AGAIN
    assert door.get(other).content == (STATIC / file).read_bytes()


def test_an_address_without_a_version_keeps_no_script(door):
    assert kept_for(door, "/static/typed.js") == kept_for(door, "/static/build/onehall.css?v=former") == ASK_AGAIN


def test_what_a_script_imports_has_its_version(door):
    page = kept("app/page.js")
    imported = re.findall(r'from "(\./[^"]+)"', door.get(page).text)
    assert imported
    for name in imported:
        assert kept_for(door, urljoin(page, name)) == FOR_A_YEAR


def test_pages_link_every_script_with_its_version(door):
    scripts = re.findall(r'<script[^>]* src="([^"]+)"', door.get("/login").text)
    assert scripts
    assert {kept_for(door, script) for script in scripts} == {FOR_A_YEAR}
