"""Builds the TLS contexts of all clients, and reads the CA bundles that they trust. This includes files that Windows
has saved: with a byte-order mark, in UTF-16, or in DER."""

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


def apply_policy(context: ssl.SSLContext) -> ssl.SSLContext:
    """Make a context verify certificates in our way, whoever has created it, and return it.

    An intermediate CA is accepted as the trust anchor. So is a CA without the key usage extension, which Python refuses
    by default: that is what plain `openssl req -x509` creates, so many cities have one.
    """
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


def client_context() -> ssl.SSLContext:
    """Return a new context that verifies the server's certificate and host name, and trusts no CA yet."""
    return apply_policy(ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))


def add_own_authorities(context: ssl.SSLContext) -> ssl.SSLContext:
    """Add the CAs of `SSL_CERT_FILE` to those that a context trusts, and return it."""
    # like OpenSSL, ignore a file that cannot be read: the first connection that needs it fails
    with suppress(OSError, ValueError):
        context.load_verify_locations(cadata=certificates_in(Path(os.environ.get("SSL_CERT_FILE", ""))))
    return context


def system_authorities() -> ssl.SSLContext:
    """Return a new context that trusts the CAs in OpenSSL's default file and folder. `SSL_CERT_FILE` replaces the file,
    and `SSL_CERT_DIR` the folder."""
    context = client_context()
    context.load_default_certs()
    return add_own_authorities(context)
