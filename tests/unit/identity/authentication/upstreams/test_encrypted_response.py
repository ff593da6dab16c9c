"""The response of an external login reaches `identity` whole."""

from __future__ import annotations

from dataclasses import fields
from datetime import UTC, datetime

from services.identity.authentication.upstreams.base import Person
from services.identity.authentication.upstreams.encrypted_response import UpstreamResponse, pack, unpack

NOW = datetime(2027, 1, 4, tzinfo=UTC)


def test_response_round_trips() -> None:
    flags = {each.name: not each.default for each in fields(Person) if isinstance(each.default, bool)}
    response = UpstreamResponse("city", Person("p-1", session="id-token", **flags), NOW)
    assert unpack(pack(response)) == response
