"""The RPC client for the services: over the broker, or over HTTP while the broker is down."""

from gateway.rpc.calls import Call, ConnectionLost, InternalError
from gateway.rpc.client import Rpc

__all__ = ["Call", "ConnectionLost", "InternalError", "Rpc"]
