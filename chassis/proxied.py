"""The public name of `chassis.net.proxy_transport`, which cities' seal adapters import
(docs/integrate/compatibility.md)."""

from chassis.net.proxy_transport import AsyncProxied, Proxied

__all__ = ["AsyncProxied", "Proxied"]
