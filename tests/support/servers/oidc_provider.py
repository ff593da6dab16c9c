"""Runs an external login, `oidc-provider` from npm, with which people sign in here."""

from __future__ import annotations

import json
import secrets
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from joserfc.jwk import ECKey, RSAKey

from gateway.styles.node import node
from tests.node import MODULES
from tests.support.factories.id_numbers import new_id_number
from tests.support.servers.debian_servers import free_port

SECRET = "s+3 cret"


def new_key(algorithm: str) -> dict[str, Any]:
    """Return a new private key to sign with. All of them have the same key ID, as with providers that rotate a key
    without notice."""
    about = {"kid": "one", "use": "sig"}
    made = ECKey.generate_key("P-256", about) if algorithm == "ES256" else RSAKey.generate_key(2048, about)
    return dict(made.as_dict(private=True))


def new_person(**known: Any) -> dict[str, Any]:
    return {"sub": f"p-{secrets.token_hex(4)}", "name": "王小明", "id_number": new_id_number()} | known


def free_issuer() -> str:
    return f"http://127.0.0.1:{free_port()}"


@contextmanager
def running(
    issuer: str,
    base_url: str,
    name: str,
    person: dict[str, Any],
    algorithm: str = "ES256",
    clock_seconds: int = 0,
    secret: str = SECRET,
) -> Iterator[None]:
    """Run the provider at the URL `issuer`. `person` is whoever signs in there. OneHall at `base_url` knows it as
    `name`."""
    given = {
        "issuer": issuer,
        "secret": secret,
        "redirectUris": [f"{base_url}/login/from/{name}"],
        "signedOutUris": [f"{base_url}/signed-out"],
        "algorithm": algorithm,
        "key": new_key(algorithm),
        "clockSeconds": clock_seconds,
        "person": person,
    }
    command = [*node(), "oidc_provider.mjs", json.dumps(given)]
    with subprocess.Popen(command, cwd=MODULES.parent, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout is not None
            for line in process.stdout:
                if line == "ready\n":
                    break
            yield
        finally:
            process.kill()
