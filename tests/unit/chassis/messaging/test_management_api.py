"""Requests to the broker's management API."""

import base64

import httpx2
import pytest

from chassis.messaging import management_api


def test_credentials_are_sent_in_a_header_and_appear_in_no_error() -> None:
    with management_api.client("http://relay-cases:s%2Fecret@broker.example:15672", 1) as client:
        request = client.build_request("GET", "/api/queues")
        signed = next(client.auth.sync_auth_flow(request)) if client.auth else request
        refused = httpx2.Response(401, request=signed)
        with pytest.raises(httpx2.HTTPStatusError) as caught:
            refused.raise_for_status()
    assert base64.b64decode(signed.headers["Authorization"].removeprefix("Basic ")) == b"relay-cases:s/ecret"
    assert (signed.url.host, signed.url.port, signed.url.path) == ("broker.example", 15672, "/api/queues")
    assert "ecret" not in repr(caught.value) + str(caught.value)


def test_url_without_credentials_sends_none() -> None:
    with management_api.client("http://broker.example:15672", 1) as client:
        assert client.auth is None
