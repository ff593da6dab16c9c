"""Puts the platform's name into what authenticator apps and passkey prompts show.

It is only a label, so the gateway changes it in the responses of `identity`, which then need not know the city.
"""

from __future__ import annotations

import json
from urllib.parse import parse_qsl, quote, unquote, urlencode, urlsplit

import segno

from gateway.i18n import Catalogue


def named_totp_offer(offer: dict[str, str], translate: Catalogue) -> dict[str, str]:
    """Return the offer of an authenticator app with the platform as its issuer, in the URI and in the QR code."""
    if not translate.own_site_name:
        return offer
    # apps split the label at the first colon, even at an encoded one
    issuer = translate.own_site_name.replace(":", "：")
    parts = urlsplit(offer["uri"])
    account = unquote(parts.path).partition(":")[2]
    query = urlencode(dict(parse_qsl(parts.query)) | {"issuer": issuer}, quote_via=quote)
    uri = f"otpauth://totp/{quote(issuer, safe='')}:{quote(account, safe='')}?{query}"
    qr = segno.make(uri, error="l").svg_data_uri(scale=4, border=4, light="#fff", encode_minimal=True)
    return offer | {"uri": uri, "qr": str(qr)}


def named_passkey_options(options: str, translate: Catalogue) -> str:
    """Return WebAuthn options with the platform's name. Passkeys belong to the relying party's id, which stays."""
    if not translate.own_site_name or "rp" not in (read := json.loads(options)):
        return options
    return json.dumps(read | {"rp": read["rp"] | {"name": translate.own_site_name}})
