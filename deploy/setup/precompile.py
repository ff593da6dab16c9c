"""`python -m deploy.setup.precompile` imports every module that the platform's processes use, so that Python
precompiles it to bytecode.

Otherwise each of the processes would compile the modules, because they all start at the same time. Most of the
installed modules are never imported, so they are not compiled.
"""

from __future__ import annotations

import importlib
import warnings
from contextlib import suppress

from onehall.contracts.topology import SERVICES

MODULES = (
    "cli.local.__main__",
    "gateway.main",
    *(f"services.{service}.service" for service in SERVICES),
    "chassis.migrate",
    "chassis.relay.main",
    "chassis.webhooks.main",
    "cli.__main__",
)

if __name__ == "__main__":
    warnings.simplefilter("ignore")
    for module in MODULES:
        # a module that fails here reports its error when its process starts. This step only saves time
        with suppress(Exception):
            importlib.import_module(module)
