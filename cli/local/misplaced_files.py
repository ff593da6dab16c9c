"""Moves the uploads that releases up to 0.9 have stored outside the state folder, where no backup finds them.

If its path had a space or Chinese characters, they wrote the store's URL with escapes such as `%20`. The store takes
those literally.
"""

from __future__ import annotations

import shutil
from pathlib import Path

from cli.local.state import State


def move_home(state: State) -> None:
    """This may be interrupted and repeated."""
    escaped = Path(state.files.as_uri().removeprefix("file://"))
    if escaped.resolve() == state.files.resolve() or not escaped.is_dir():
        return
    state.files.mkdir(exist_ok=True)
    # in this order, each folder comes after its contents
    for path in sorted(escaped.rglob("*"), reverse=True):
        if path.is_dir():
            path.rmdir()
        else:
            target = state.files / path.relative_to(escaped)
            target.parent.mkdir(parents=True, exist_ok=True)
            shutil.move(path, target)
    escaped.rmdir()
    # The release that stored the files looks there, if the operator goes back to it.
    escaped.symlink_to(state.files)
