"""The CA bundle: reads the certificate authorities that our HTTP clients trust.

A client without an SSL context reads all authorities of this machine for itself. That takes as long as loading a large
module, and a megabyte of memory. So a process reads them once, and only if it talks to somebody over TLS.
"""

from __future__ import annotations

import os
import ssl
from functools import cache
from pathlib import Path

import httpx2

from onehall.contracts.certificates import certificates_in


def authorities(*, trust_env: bool = True) -> ssl.SSLContext:
    """Return an SSL context with the certificate authorities of this machine. With `trust_env`, it has those of
    `SSL_CERT_FILE` or `SSL_CERT_DIR` instead, if one is set."""
    return read_authorities(trust_env)


def authorities_for(*urls: str, trust_env: bool = True) -> ssl.SSLContext:
    """Return an SSL context for a client that talks only to these URLs. If none of them uses TLS, no certificate
    authorities are read, and the client trusts nobody."""
    has_tls = any(url.casefold().startswith("https:") for url in urls)
    return authorities(trust_env=trust_env) if has_tls else _empty_context()


@cache
def read_authorities(trust_env: bool) -> ssl.SSLContext:
    if trust_env and (file := os.environ.get("SSL_CERT_FILE")):
        return ssl.create_default_context(cadata=certificates_in(Path(file)))
    return httpx2.create_ssl_context(trust_env=trust_env)


@cache
def _empty_context() -> ssl.SSLContext:
    return ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
