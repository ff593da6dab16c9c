"""The output format of `onehall doctor` and similar commands: lines for people or JSON for scripts, and an exit
code."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from typing import Any

import click

from cli.common import next_steps
from cli.common.i18n import ENGLISH, display_width, translate

EXIT_WRONG, EXIT_UNSEEN = 1, 2
_MAX_COLUMN = 60
"""A longer subject, such as all offices of an import, does not push the other lines off the screen."""


class State(StrEnum):
    """The result of one check by `onehall doctor` or a similar command. `wrong` makes the exit code 1, and `unseen` (it
    could not be checked) makes it 2. With `note` and `well` it stays 0."""

    WRONG = "wrong"
    UNSEEN = "unseen"
    NOTE = "note"
    WELL = "well"


_LABELS = {State.WRONG: "WRONG", State.UNSEEN: "?", State.NOTE: "note", State.WELL: "ok"}


@dataclass(frozen=True, slots=True)
class Line:
    """One line of the output of a command such as `onehall doctor`.

    `what` names the thing, and `says` is the message. The other fields are optional: since when this is so, the impact
    on people (`hurt`), and which command the operator should run next. The names of the fields are keys of the JSON
    output.
    """

    state: State
    what: str
    says: str
    since: datetime | None = None
    hurt: str | None = None
    next: str | None = None
    more: dict[str, Any] = field(default_factory=dict)
    """More details, which are printed only with `--json`."""

    at: datetime | None = None
    """When a single event happened that the line is about. If the line is about a state that lasts, `since` is set
    instead."""

    code: str | None = None
    """What `onehall doctor` has found (`cli.common.findings`). Unlike the text, it stays the same in all languages."""

    values: dict[str, Any] = field(default_factory=dict)
    """The details of `code`, from which the texts are made."""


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
        state = translate(_LABELS[line.state], language)
        gaps = " " * (6 - measure(state)), " " * (width - measure(line.what))
        click.echo(f"{state}{gaps[0]}{line.what}{gaps[1]}  {line.says}{since}")
        for label, text in (("effect: {text}", line.hurt), ("next: {text}", line.next)):
            if text:
                click.echo(f"{'':6}{'':{width}}  {translate(label, language).format(text=text)}")


def format_time(at: datetime, now: datetime | None = None, language: str = ENGLISH) -> str:
    """Return a time as text, such as `21:40 UTC (12 min ago)`. If it was not today, the day comes first."""
    now = now or datetime.now(UTC)
    at = at.astimezone(UTC)
    day = "" if at.date() == now.date() else f"{at:%Y-%m-%d} "
    return f"{day}{at:%H:%M} UTC" + translate(" ({span} ago)", language).format(
        span=format_duration(now - at, language)
    )


def format_duration(time: timedelta, language: str = ENGLISH) -> str:
    seconds = max(0, round(time.total_seconds()))
    for text, length in (("{number} d", 86_400), ("{number} h", 3_600), ("{number} min", 60)):
        if seconds >= 2 * length:
            return translate(text, language).format(number=seconds // length)
    return translate("{number} s", language).format(number=seconds)


def parse_time(text: str | None) -> datetime | None:
    """Parse a time that a process of the platform has reported as text. None stays None."""
    return datetime.fromisoformat(text) if text else None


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
