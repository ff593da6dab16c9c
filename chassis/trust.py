"""The public name of `chassis.net.ca_bundle`, which cities' seal adapters import (docs/integrate/compatibility.md)."""

from chassis.net.ca_bundle import authorities, authorities_for

__all__ = ["authorities", "authorities_for"]
