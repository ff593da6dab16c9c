"""Opening hours as data (`contracts.city.OpeningHours`): checks, parses and formats them, and says when they apply."""

from chassis.domain.opening_hours.formatting import format_clauses, format_closed, format_hours, format_times
from chassis.domain.opening_hours.parsing import ParsedHours, parse, parse_closed
from chassis.domain.opening_hours.schedule import Status, is_holiday, status_at, times_on
from chassis.domain.opening_hours.validation import is_valid

__all__ = [
    "ParsedHours",
    "Status",
    "format_clauses",
    "format_closed",
    "format_hours",
    "format_times",
    "is_holiday",
    "is_valid",
    "parse",
    "parse_closed",
    "status_at",
    "times_on",
]
