"""Shows the age of the virus scanner's signatures, for the alerts and for `onehall doctor`."""

from __future__ import annotations

from datetime import datetime, timedelta

from prometheus_client import Gauge

from chassis.config.demo_mode import is_demo
from chassis.observability import dependency_health, statusz
from chassis.util import clock

_MAX_AHEAD = timedelta(days=1)
"""The scanner names its local time without a zone. A date that is further ahead is wrong, and would never get old."""

# without a label, the gauge would show 0 while the age is unknown
_age = Gauge("onehall_signatures_age_seconds", "Age of the virus signatures, if the scanner names it", ["part"])
_undated = Gauge("onehall_signatures_undated", "1 if the virus scanner works, but names no date for its signatures")


def show(built_at: datetime | None) -> None:
    """`built_at` is None if the scanner names no date."""
    if is_demo():
        # its fake scanner has no signatures
        return
    if built_at is None or built_at > clock.now() + _MAX_AHEAD:
        _age.clear()
        _undated.set(1)
        statusz.show_measurement(statusz.SIGNATURES, None)
        return
    _age.labels(dependency_health.SCANNER).set_function(lambda: (clock.now() - built_at).total_seconds())
    _undated.set(0)
    statusz.show_measurement(statusz.SIGNATURES, built_at.isoformat())


def show_no_answer() -> None:
    """The scanner scans, but has not responded to the question. An earlier answer still holds."""
    if not statusz.has_measurement(statusz.SIGNATURES):
        show(None)
