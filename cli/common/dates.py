"""Calculates with the days that operators type. The first and the last day of the calendar leave no room for that."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import click


def end_of_day(day: datetime) -> datetime:
    """Return the first moment, in UTC, after the day that `--until` names."""
    try:
        return day.replace(tzinfo=UTC) + timedelta(days=1)
    except OverflowError:
        raise click.BadParameter(f"{day.date()} is out of range: name an earlier day", param_hint="--until") from None


def to_local_time(_: click.Context, option: click.Parameter, time: datetime | None) -> datetime | None:
    """The callback of an option whose time is that of this machine, unless it names an offset."""
    if time is None:
        return None
    try:
        return time.astimezone()
    except OverflowError, ValueError:
        raise click.BadParameter(f"{time.date()} is out of range: name a day nearer to today", param=option) from None
