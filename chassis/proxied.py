"""The public name of `chassis.net.proxy_transport`, which cities' seal adapters import (docs/compatibility.md)."""

from chassis.net.proxy_transport import AsyncProxied, Proxied

__all__ = ["AsyncProxied", "Proxied"]
