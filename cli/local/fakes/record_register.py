"""Serves the invented records of the departments' sample register, on the port of the other fake registers."""

from __future__ import annotations

import json
from typing import Final

from cli.local.fakes.evidence_registries import Response
from onehall.contracts.records.protocol import STATUS_CODES
from onehall.departments.register.sample import invent_record

PATH: Final = "/records"


def find(body: bytes) -> Response:
    try:
        record = invent_record({"period": None} | json.loads(body))
    except ValueError, KeyError, TypeError:
        return 400, {"error": "invalid_request"}, {}
    return STATUS_CODES.get(record["result"], 200), record, {}
