"""`python -m tests.harness.long_timeouts <module>` runs a process of the platform that waits for external logins and
the population register for as long as a test lets them hang. So the test need not be faster than the timeouts of
production."""

import runpy
import sys

from gateway.auth import external_login_client
from services.identity.authentication.upstreams import http_client
from services.identity.people.persons import registry_client

_TIMEOUTS = (
    (external_login_client, "TIMEOUT_SECONDS"),
    (http_client, "TIMEOUT_SECONDS"),
    (registry_client, "_TIMEOUT_SECONDS"),
)

if __name__ == "__main__":
    for module, name in _TIMEOUTS:
        assert hasattr(module, name), f"{module.__name__} no longer has the timeout {name}"
        setattr(module, name, 3_600.0)
    runpy.run_module(sys.argv.pop(1), run_name="__main__")
