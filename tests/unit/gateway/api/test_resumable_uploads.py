"""Resumable uploads: the headers of the tus protocol that clients get in every response."""

import pytest

from tests.support.gateway.fakes import FakeRpc, bearer, make_door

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
def test_refusals_say_the_version_too(method, address, version, status):
    headers = {"Tus-Resumable": version} | ({} if status == 401 else bearer())
    answer = make_door(FakeRpc({})).request(method, address, headers=headers)
    assert (answer.status_code, answer.headers["Tus-Resumable"]) == (status, "1.0.0")


def test_only_answers_of_the_protocol_say_it():
    door = make_door(FakeRpc({}))
    asked = door.request("OPTIONS", "/api/v1/uploads")
    assert ("Tus-Resumable" in asked.headers, asked.headers["Tus-Version"]) == (False, "1.0.0")
    assert "Tus-Resumable" not in door.get("/api/openapi.json").headers
