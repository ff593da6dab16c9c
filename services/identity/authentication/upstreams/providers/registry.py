"""The registry of all kinds of upstreams. A new kind is a file beside this one, and a line here."""

from __future__ import annotations

from services.identity.authentication.upstreams.base import Kind
from services.identity.authentication.upstreams.providers import (
    openid,
    wechat,
    wecom,
    zheliban,
    zheliban_servicecode,
    zhezhengding,
)

KINDS: dict[str, Kind] = {
    kind.name: kind
    for kind in (openid.KIND, zheliban.KIND, zheliban_servicecode.KIND, wecom.KIND, zhezhengding.KIND, wechat.KIND)
}
