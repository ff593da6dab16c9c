"""Fetches the fonts of documents, which the first `make run` of a checkout leaves until the pages work."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager

from cli.common.i18n import translate
from cli.local.state import ROOT, State
from gateway.printing.fonts import FONTS, announce_fonts

COMMAND = (sys.executable, "-m", "deploy.setup", "fonts")


@contextmanager
def fetch_fonts_afterwards(state: State) -> Iterator[None]:
    """Run the block, and then fetch the fonts if they are missing. Documents wait until then, so the block must not
    wait for one. If the download fails, set-up prints why, and the next `make` command tries again."""
    if FONTS.is_dir():
        yield
        return
    with announce_fonts():
        yield
        environment = os.environ | {"ONEHALL_STATE": str(state.folder)}
        # Ctrl-C does not reach another process group. A second signal would interrupt set-up while it ends npm
        process = subprocess.Popen(COMMAND, cwd=ROOT, env=environment, stdout=subprocess.DEVNULL, process_group=0)
        try:
            process.wait()
        finally:
            process.terminate()
            process.wait()
    if process.returncode:
        advice = translate("The platform runs, but makes no PDFs without its fonts. Run `make setup` to fetch them.")
        print(advice, file=sys.stderr)
