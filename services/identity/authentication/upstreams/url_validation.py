"""Validation of the URLs in an upstream's settings."""

from __future__ import annotations

from typing import Annotated
from urllib.parse import urlsplit

from pydantic import AfterValidator


def require_https(url: str) -> str:
    """Return a URL of an upstream. Raise `ValueError` unless it is https. Only an upstream on this machine may have
    http."""
    parts = urlsplit(url)
    is_here = parts.hostname in ("127.0.0.1", "localhost", "::1")
    if not parts.hostname or parts.username or parts.scheme not in (("https", "http") if is_here else ("https",)):
        raise ValueError("it must be an https address")
    return url


HttpsUrl = Annotated[str, AfterValidator(require_https)]
