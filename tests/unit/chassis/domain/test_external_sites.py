"""A link to another site opens the host that pages name, and says nothing about the person."""

import pytest

from chassis.domain.external_sites import MAX_URL_LENGTH, ExternalSite, find_url_problem

NAME = {"zh-Hans": "电子税务局"}
ISSUER = "https://hall.example"


@pytest.mark.parametrize(
    ("url", "problem"),
    [
        ("https://tax.example", None),
        ("HTTPS://Tax.example:8443/办税?id=1#/apply", None),
        ("https://tax.example/".ljust(MAX_URL_LENGTH, "a"), None),
        ("https://tax.example/".ljust(MAX_URL_LENGTH + 1, "a"), "length"),
        ("http://tax.example/", "https"),
        ("tax.example/apply", "https"),
        ("//tax.example/", "https"),
        ("javascript:void(0)", "https"),
        ("https://tax.example/a b", "characters"),
        ("https://tax.example/\nhttps://other.example/", "characters"),
        ("https://other.example\\@tax.example/", "characters"),
        ("https://tax.example@other.example/", "host"),
        ("https://税务.example/", "host"),
        ("https:///apply", "host"),
        ("https://tax.example:99999/", "host"),
        ("https://[::1/", "host"),
    ],
)
def test_only_a_plain_https_url_is_accepted(url, problem):
    assert find_url_problem(url, is_demo=False) == find_url_problem(url, is_demo=True) == problem


@pytest.mark.parametrize("url", ["http://localhost:8001/", "http://127.0.0.1:8001/card", "http://[::1]:8001/"])
def test_only_the_demo_may_use_http_on_loopback(url):
    assert find_url_problem(url, is_demo=True) is None
    assert find_url_problem(url, is_demo=False) == "https"


def test_a_site_that_is_no_client_gets_its_own_urls():
    site = ExternalSite("https://tax.example/apply?id=1", NAME)
    assert site.build_link(ISSUER) == site.url
    assert site.build_link(ISSUER, "https://tax.example/81") == "https://tax.example/81"


def test_a_client_gets_the_issuer_and_keeps_its_parameters_and_fragment():
    site = ExternalSite("https://tax.example/go?name=%CB%B0&iss=old&login_hint=ann#/apply", NAME, "tax")
    start = "https://tax.example/go?name=%CB%B0&iss=https%3A%2F%2Fhall.example"
    assert site.build_link(ISSUER) == f"{start}#/apply"
    target = "https%3A%2F%2Ftax.example%2F81"
    assert site.build_link(ISSUER, "https://tax.example/81") == f"{start}&target_link_uri={target}#/apply"


@pytest.mark.parametrize(
    ("url", "is_same"),
    [
        ("https://TAX.example:443/81", True),
        ("https://tax.example:8443/81", False),
        ("http://tax.example/81", False),
        ("https://tax.example.other.example/81", False),
        ("https://other.example\\@tax.example/81", False),
        ("/81", False),
    ],
)
def test_the_origin_is_scheme_host_and_port(url, is_same):
    assert ExternalSite("https://tax.example/apply", NAME).has_same_origin(url) is is_same
