"""The fixed time of the tests of anonymous ratings."""

from __future__ import annotations

from datetime import UTC, datetime

NOW = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
