"""All conversions, in the order in which they run."""

from __future__ import annotations

from typing import Final

from cli.upgrade.conversion import Conversion

# Those that encrypt come first, because the others use the services' code, which reads only encrypted rows.
CONVERSIONS: Final[list[type[Conversion]]] = []
