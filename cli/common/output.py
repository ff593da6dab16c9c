"""The output format of `onehall doctor` and similar commands: lines for people or JSON for scripts, and an exit
code."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterable, Sequence
from dataclasses import asdict, replace
from datetime import UTC, datetime, timedelta
from typing import Any

import click

from chassis.diagnostics import next_steps
from chassis.diagnostics.findings import Line, State, format_duration
from cli.common.i18n import ENGLISH, display_width, translate

EXIT_WRONG, EXIT_UNSEEN = 1, 2
_MAX_COLUMN = 60
"""A longer subject, such as all offices of an import, does not push the other lines off the screen."""


_LABELS = {State.WRONG: "WRONG", State.UNSEEN: "?", State.NOTE: "note", State.WELL: "ok"}


def print_and_exit(
    lines: Iterable[Line], *, as_json: bool, verdict: str | None = None, language: str = ENGLISH
) -> None:
    """Print the lines and end the command. The exit code is 0 if all is well, 1 if something is wrong, and 2 if nothing
    is wrong so far but not everything could be checked. `verdict` is a last line for people, which the JSON does not
    have. `language` is that of the lines."""
    found = [replace(line, next=line.next and next_steps.pasteable(line.next)) for line in lines]
    states = {line.state for line in found}
    state = next((each for each in (State.WRONG, State.UNSEEN) if each in states), State.WELL)
    if as_json:
        payload = {"at": _time(datetime.now(UTC)), "state": state, "lines": [_to_json(line) for line in found]}
        click.echo(json.dumps(payload, ensure_ascii=False, indent=2))
    else:
        _print(found, language)
        if verdict:
            click.echo(f"\n{verdict}")
    sys.exit({State.WRONG: EXIT_WRONG, State.UNSEEN: EXIT_UNSEEN}.get(state, 0))


with_json = click.option("--json", "as_json", is_flag=True, help="Print one JSON object, for programs.")
"""The option `--json`, which `onehall doctor` and similar commands have. With it, they print one JSON object for
scripts."""


def _print(lines: Sequence[Line], language: str) -> None:
    measure = len if language == ENGLISH else display_width
    width = max((each for line in lines if (each := measure(line.what)) <= _MAX_COLUMN), default=0)
    for line in lines:
        since = ""
        if at := line.since or line.at:
            since = translate(", since {time}" if line.since else ", {time}", language).format(
                time=format_time(at, None, language)
            )
        state = format_state(line.state, language)
        gaps = " " * (6 - measure(state)), " " * (width - measure(line.what))
        click.echo(f"{state}{gaps[0]}{line.what}{gaps[1]}  {line.says}{since}")
        for label, text in (("effect: {text}", line.hurt), ("next: {text}", line.next)):
            if text:
                click.echo(f"{'':6}{'':{width}}  {translate(label, language).format(text=text)}")


def format_state(state: State, language: str) -> str:
    return translate(_LABELS[state], language)


def format_time(at: datetime, now: datetime | None = None, language: str = ENGLISH) -> str:
    """Return a time as text, such as `21:40 UTC (12 min ago)`. If it was not today, the day comes first."""
    now = now or datetime.now(UTC)
    at = at.astimezone(UTC)
    day = "" if at.date() == now.date() else f"{at:%Y-%m-%d} "
    return f"{day}{at:%H:%M} UTC" + translate(" ({span} ago)", language).format(
        span=format_duration(now - at, language)
    )


def _to_json(line: Line) -> dict[str, Any]:
    values: dict[str, Any] = asdict(line)
    values |= {name: time and _time(time) for name, time in (("since", line.since), ("at", line.at))}
    values |= values.pop("more")
    details = {name: _to_json_value(value) for name, value in values.pop("values").items()}
    return values | {"values": details} if line.code else {key: value for key, value in values.items() if key != "code"}


def _to_json_value(value: Any) -> Any:
    if isinstance(value, datetime):
        return _time(value)
    return round(value.total_seconds()) if isinstance(value, timedelta) else value


def _time(at: datetime) -> str:
    return at.astimezone(UTC).isoformat(timespec="seconds").replace("+00:00", "Z")
