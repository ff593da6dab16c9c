"""The fonts of documents. `gateway.fonts.build` fetches them."""

from __future__ import annotations

from pathlib import Path
from typing import Final

FONTS: Final = Path(__file__).parent / "build"
