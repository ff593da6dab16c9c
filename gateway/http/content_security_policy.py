"""The Content Security Policy (CSP): a page loads only our own resources, and runs no third-party scripts."""

from __future__ import annotations

import re
from urllib.parse import urlsplit

# Safari before 15.5 does not know `worker-src`, and checks the app's service worker against `child-src`
_POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; media-src 'self'; font-src 'self'; "
    "connect-src 'self'; worker-src 'self'; child-src 'self'; frame-src 'none'; manifest-src 'self'; "
    "form-action {form_action}; frame-ancestors 'none'; base-uri 'none'"
)
_ORIGIN = re.compile(r"https?://(?:[A-Za-z0-9.-]+|\[[0-9a-f:]+\])(?::\d{1,5})?")
_SCHEME = re.compile(r"[a-z][a-z0-9+.-]{1,40}")


def content_security_policy(*form_targets: str) -> str:
    return _POLICY.format(form_action=" ".join(("'self'", *form_targets)))


EDITOR_POLICY = content_security_policy().replace("frame-src 'none'", "frame-src 'self'")
PREVIEW_POLICY = (
    content_security_policy()
    .replace("frame-ancestors 'none'", "frame-ancestors 'self'")
    .replace("connect-src 'self'", "connect-src 'none'")
)
"""Only the pages that edit service items have a frame, and only their previews can be in one."""
API_REFERENCE_POLICY = content_security_policy().replace("style-src 'self'", "style-src 'self' 'unsafe-inline'")
"""Scalar, which draws the API's reference, brings its styles inline."""


def policy_with_script(url: str) -> str:
    """Return the content security policy for a page that also runs scripts of the site at this URL."""
    return content_security_policy().replace("script-src 'self'", f"script-src 'self' {_source(url) or ''}")


def policy_for_redirect(url: str | None) -> str:
    """Return the content security policy for the sign-in and consent pages. `url` is the client's URL to which they
    redirect.

    The policy has to name it, because Chromium checks `form-action` also for the redirects that follow a post. Pass
    only a URL that `identity` has checked.
    """
    source = _source(url) if url else None
    return content_security_policy(source) if source else content_security_policy()


def _source(url: str) -> str | None:
    """Return the origin or the scheme of a URL as a source for the policy. Return `None` if the URL cannot be used, for
    example because it could inject something into the header."""
    try:
        parts = urlsplit(url)
    except ValueError:
        return None
    if parts.scheme in ("http", "https"):
        origin = f"{parts.scheme}://{parts.netloc}"
        return origin if _ORIGIN.fullmatch(origin) else None
    if parts.scheme in ("javascript", "data", "blob", "file") or not _SCHEME.fullmatch(parts.scheme):
        return None
    return f"{parts.scheme}:"
