"""The gateway names the services' methods without loading a service."""

from __future__ import annotations

from gateway.rpc.methods import cases, identity


def test_method_references_are_rpc_names() -> None:
    assert (cases.get_case, identity.sign_in) == ("cases.get_case", "identity.sign_in")
