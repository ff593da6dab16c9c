"""The small HTTP server of each process."""

import json
import socket
from dataclasses import make_dataclass
from datetime import date

import httpx2
import pytest

from chassis.observability import http_server


def test_server_responds_until_shutdown_and_releases_its_port():
    server = http_server.serve("127.0.0.1", 0, {"/healthz": http_server.check(lambda: True)})
    url = f"http://127.0.0.1:{server.server_port}"
    with httpx2.Client(base_url=url) as client:
        assert client.get("/healthz").json() == {"healthy": True}
        # the server ends although a client is still connected
        server.stop()
    with socket.create_server(("127.0.0.1", server.server_port)):
        pass


@pytest.mark.parametrize(
    "content", [{"名": ("陈", 1.5, None, True)}, 10**30, {1: "one"}, "half a pair: \ud800"], ids=ascii
)
def test_json_response_matches_the_standard_library(content):
    assert json.loads(http_server.as_json(content)) == json.loads(json.dumps(content))


@pytest.mark.parametrize("content", [date(2026, 1, 1), make_dataclass("Row", ["secret"])("x"), {"set"}, b"bytes"])
def test_non_json_types_raise_type_error(content):
    with pytest.raises(TypeError):
        http_server.as_json({"result": content})
