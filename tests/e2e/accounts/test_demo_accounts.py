"""One press on the demo's sign-in page leads where the person wanted to go, without scripts."""

from __future__ import annotations

import httpx2
import pytest

from tests.support.e2e.pages import base

__all__ = ("base",)


@pytest.mark.parametrize(
    ("username", "start", "end"),
    [("officer", "/login", "/work"), ("owner", "/inbox", "/inbox"), ("clerk", "/hall/", "/hall/")],
)
def test_a_press_leads_to_the_wanted_page_or_to_work(base: str, username: str, start: str, end: str) -> None:
    headers = {"Accept": "text/html", "Origin": base}
    with httpx2.Client(base_url=base, headers=headers, follow_redirects=True) as client:
        sign_in = client.get(start)
        assert f'name="demo" value="{username}"' in sign_in.text
        landed = client.post(sign_in.url, data={"demo": username}).raise_for_status()
    assert landed.url.path == end
