"""`python -m deploy.setup.require` ends with an error if the checkout is not set up yet. The error says what to do."""

from __future__ import annotations

import sys
from pathlib import Path

from deploy.setup.environment import STAMP
from deploy.setup.setup_lock import is_being_set_up

RUNNING = "set-up is running; try again when it is done"
UNFINISHED = "not set up yet; `make setup` does it"

if __name__ == "__main__":
    if not STAMP.file.exists():
        sys.exit(RUNNING if is_being_set_up(Path.cwd()) else UNFINISHED)
