"""Clients and canned RPC responses for tests of the gateway."""
