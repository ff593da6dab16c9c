"""During an upgrade, replicas of both releases read each other's responses of external logins."""

from __future__ import annotations

import json
from dataclasses import fields
from datetime import UTC, datetime

from services.identity.authentication.upstreams.base import Person
from services.identity.authentication.upstreams.encrypted_response import UpstreamResponse, pack, unpack

NOW = datetime(2027, 1, 4, tzinfo=UTC)
RELEASED = {
    "upstream": "city",
    "person": {
        "subject": "p-1",
        "name": "王小明",
        "document": None,
        "has_shown_face": False,
        "phone": None,
        "email": None,
        "signed_in_at": None,
        "has_two_factors": False,
        "groups": ["2"],
        "session": "id-token",
        "renewal": None,
        "has_all_groups": False,
        "their_level": "2",
    },
    "answered_at": NOW.isoformat(),
    "begun_at": None,
    "id": "1",
}
"""Version skew with 0.9: a response as it writes it."""


def test_response_round_trips_and_has_only_keys_that_release_0_9_accepts() -> None:
    flags = {each.name: not each.default for each in fields(Person) if isinstance(each.default, bool)}
    response = UpstreamResponse("city", Person("p-1", session="id-token", **flags), NOW)
    packed = json.loads(pack(response))
    assert packed.keys() == RELEASED.keys()
    assert packed["person"].keys() == RELEASED["person"].keys()
    assert unpack(pack(response)) == response
