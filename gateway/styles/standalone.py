"""`python gateway/styles/standalone.py MODULE` runs a build like `python -m MODULE`, but before any library is there.

The builds need only Node.js, whereas `gateway/__init__.py` imports Starlette. So an empty package takes its place.
"""

from __future__ import annotations

import runpy
import sys
from pathlib import Path
from types import ModuleType

if __name__ == "__main__":
    root = Path(__file__).resolve().parents[2]
    sys.path.insert(0, str(root))
    sys.modules["gateway"] = ModuleType("gateway")
    sys.modules["gateway"].__path__ = [str(root / "gateway")]
    runpy.run_module(sys.argv[1], run_name="__main__")
