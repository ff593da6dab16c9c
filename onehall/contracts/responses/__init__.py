"""Typed RPC responses by feature, with the limits that both the service and its callers need."""
