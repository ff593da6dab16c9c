"""Optimistic locking for cases and drafts in HTTP: `ETag` and `If-Match` (RFC 9110, sections 8.8.3 and 13.1.1)."""

from __future__ import annotations

import re
from typing import Final

from chassis.domain.responses.cases import CaseView

ANY: Final = "*"

# a proxy that compresses a response changes its tag: it makes the tag weak (nginx, most CDNs) or appends the coding to
# it (Apache, Jetty). The tag still names the version that was read.
_TAG = re.compile(r'(?:W/)?"(0|[1-9][0-9]{0,8})(?:[-+;:]{1,2}(?:gzip|deflate|br|zstd))?"')


def etag(case: CaseView) -> dict[str, str]:
    """Return the header `ETag` for a case. It contains the case's `sequence`: the number of entries in its history,
    which grows with each change."""
    return {"ETag": f'"{case["sequence"]}"'} if "sequence" in case else {}


def parse_if_match(if_match: str | None) -> list[int] | str | None:
    """Return the versions that the header `If-Match` names, each once. Return `ANY` for `*`, and `None` without the
    header. Tags that are not ours are left out, since they match no version."""
    if if_match is None:
        return None
    if if_match.strip() == ANY:
        return ANY
    tags = (_TAG.fullmatch(part.strip()) for part in if_match.split(","))
    return list(dict.fromkeys(int(tag[1]) for tag in tags if tag))
