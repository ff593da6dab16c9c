"""Starlette's `app.state` has no types, so mypy checks only what is read through `get_state`."""

import re

from tests.support.repository import ROOT, find_files

APP_STATE = re.compile(r"""\bapp(?:"])?\.state\b""")


def test_only_the_factory_and_the_accessor_touch_the_untyped_state() -> None:
    uses = {}
    for path in find_files("gateway", "*.py"):
        if found := APP_STATE.findall(path.read_text(encoding="utf-8")):
            uses[path.relative_to(ROOT).as_posix()] = len(found)

    assert uses == {"gateway/server/app.py": 1, "gateway/web/state.py": 1}
