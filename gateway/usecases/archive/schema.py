"""The JSON Schemas that every package brings along."""

from __future__ import annotations

import json
from functools import cache

from pydantic import TypeAdapter

from chassis.domain.case_record import SCHEMA_VERSION, CaseRecord, InternalRecord


def to_json(content: object) -> bytes:
    return f"{json.dumps(content, ensure_ascii=False, indent=2)}\n".encode()


@cache
def build_schemas() -> dict[str, bytes]:
    """Return them by their paths in a bag."""
    schemas = {}
    for name, record in (("case", CaseRecord), ("internal", InternalRecord)):
        head = {
            "$schema": "https://json-schema.org/draft/2020-12/schema",
            "$id": f"urn:onehall:case-file:{name}:{SCHEMA_VERSION}",
        }
        schemas[f"schemas/{name}.schema.json"] = to_json(head | TypeAdapter(record).json_schema())
    return schemas
