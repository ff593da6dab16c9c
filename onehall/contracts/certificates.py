"""Reads files of X.509 certificates, such as CA bundles. This includes those that Windows has saved: with a byte-order
mark, in UTF-16, or in DER."""

from __future__ import annotations

import os
import re
import ssl
from base64 import b64decode
from contextlib import suppress
from pathlib import Path
from typing import Final

# RFC 7468, section 5; a bundle has comments between them. OpenSSL marks its own kind as `TRUSTED`
_ONE = re.compile(rb"-----BEGIN (?:X509 |TRUSTED )?CERTIFICATE-----([^-]+)-----END")
_DER: Final = b"\x30\x82"


def certificates_in(file: Path) -> bytes:
    """Return the certificates in a file in the form DER, one after another, as `SSLContext.load_verify_locations` takes
    them (`cadata`). Raise `ValueError` if there is none, or if one is damaged.

    OpenSSL itself silently ignores a certificate that follows a byte-order mark.
    """
    content = file.read_bytes()
    if content.startswith(_DER):
        return content
    # Comments may be in any encoding, so nothing is decoded. In UTF-16 a certificate has a zero byte in each character
    found = [_to_der(each) for each in _ONE.findall(content.replace(b"\0", b""))]
    if not found:
        raise ValueError(f"{file} contains no certificate")
    if not all(found):
        raise ValueError(f"{file} contains a damaged certificate")
    return b"".join(found)


def _to_der(text: bytes) -> bytes:
    """Decode one certificate, without the data that OpenSSL adds to a `TRUSTED` one. Return nothing (`b""`) if it is
    damaged."""
    with suppress(ValueError):
        content = b64decode(text)
        end = len(_DER) + 2 + int.from_bytes(content[2:4])
        if content.startswith(_DER) and len(content) >= end:
            return content[:end]
    return b""


def system_authorities() -> ssl.SSLContext:
    """Return an SSL context that trusts the certificate authorities of this machine. If `SSL_CERT_FILE` is set, its
    authorities are trusted instead."""
    context = ssl.create_default_context()
    # without a readable file OpenSSL trusts nobody, and says so at the first connection
    with suppress(OSError, ValueError):
        context.load_verify_locations(cadata=certificates_in(Path(os.environ.get("SSL_CERT_FILE", ""))))
    return context
