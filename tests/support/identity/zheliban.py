"""The fixed time of the tests of sign-in through Zheliban."""

from __future__ import annotations

from datetime import UTC, datetime

NOW = datetime(2026, 3, 2, 9, tzinfo=UTC)
