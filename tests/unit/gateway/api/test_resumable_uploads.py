"""Resumable uploads: the headers of the tus protocol that clients get in every response."""

import pytest

from tests.support.gateway.api import make_described_gateway
from tests.support.gateway.fakes import FakeRpc, bearer, make_gateway_client

UPLOAD = "/api/v1/uploads/8f1c0c80-0000-4000-8000-000000000000"


@pytest.mark.parametrize(
    ("method", "address", "version", "status"),
    [
        ("HEAD", UPLOAD, "1.0.0", 401),
        ("HEAD", UPLOAD, "0.2.2", 412),
        ("POST", "/api/v1/uploads", "1.0.0", 400),
        ("GET", UPLOAD, "1.0.0", 405),
        ("HEAD", "/uploads/8f1c0c80-0000-4000-8000-000000000000", "0.2.2", 412),
    ],
)
def test_error_responses_have_the_tus_resumable_header(method, address, version, status):
    headers = {"Tus-Resumable": version} | ({} if status == 401 else bearer())
    response = make_gateway_client(FakeRpc({})).request(method, address, headers=headers)
    assert (response.status_code, response.headers["Tus-Resumable"]) == (status, "1.0.0")


def test_options_and_other_routes_have_no_tus_resumable_header():
    client = make_described_gateway(FakeRpc())
    response = client.request("OPTIONS", "/api/v1/uploads")
    assert ("Tus-Resumable" in response.headers, response.headers["Tus-Version"]) == (False, "1.0.0")
    assert "Tus-Resumable" not in client.get("/api/openapi.json").headers
