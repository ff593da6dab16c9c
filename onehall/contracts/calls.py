"""Says which RPC methods are read-only, and which are idempotent. The gateway retries such an RPC after a lost
connection, and a service handles it again after a crash."""

from __future__ import annotations

from collections.abc import Sequence

_READS = ("get_", "list_")
_OTHER_READS = ("find_", "use_proof")
"""The name prefixes of further RPC methods that change nothing. The gateway does not retry these. `use_proof` is in
this list although it marks a proof as used: every request with a proof makes this RPC, even if the request itself only
reads."""
_FILINGS = (
    *("submit_application", "submit_joint_application", "submit_from_draft"),
    *("identify_for_partner", "submit_by_partner"),
)
_KEYED = ("issue_ticket", "report_ticket")
_READ_ENDPOINTS = ("jwks", "configuration")


def is_repeatable(method: str, arguments: Sequence[object]) -> bool:
    """Whether an RPC is idempotent: it can be made twice with the same effect as once. This is also true when a case is
    filed, because such an RPC always has an idempotency key, or a partner's own number for the case."""
    if method == "answer_protocol":
        return bool(arguments) and arguments[0] in _READ_ENDPOINTS
    return method in _FILINGS or method in _KEYED or method.startswith(_READS)


def is_read(method: str, arguments: Sequence[object]) -> bool:
    """Whether an RPC only reads, and changes nothing."""
    match method, *arguments:
        case "answer_protocol", _, "GET", *_:
            return True
        case "answer_authorization", str(url), None, *_:
            # nobody is signed in, so this only shows a page. But an error would use up a pushed request
            return "request_uri=" not in url
    return method.startswith((*_READS, *_OTHER_READS))
