"""The findings of `onehall doctor` and of the Platform page. Each finding is a code with values, and its texts are in
one message catalogue: `locales/<language>.po`."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from enum import StrEnum
from functools import cache
from pathlib import Path
from string import Formatter
from typing import Any

from chassis.util.po_files import read_catalogue

ENGLISH = "en"
_FOLDER = Path(__file__).parent / "locales"
_SAME_FAULT = {
    "AMQPConnectionError": "no-connection",
    "ClientConnectorError": "no-connection",
    "ConnectError": "no-connection",
    "IncompatibleProtocolError": "no-connection",
    "SMTPConnectError": "no-connection",
    "gaierror": "no-connection",
    "ConnectionRefusedError": "refuses-connections",
    "ConnectionClosedByBroker": "connection-lost",
    "ConnectionForced": "connection-lost",
    "ConnectionResetError": "connection-lost",
    "SMTPServerDisconnected": "connection-lost",
    "StreamLostError": "connection-lost",
    "ProbableAccessDeniedError": "no-permission",
    "ProbableAuthenticationError": "no-permission",
    "ConnectTimeout": "timeout",
    "ReadTimeout": "timeout",
    "SMTPConnectTimeoutError": "timeout",
    "SMTPReadTimeoutError": "timeout",
    "TimeoutError": "timeout",
}
"""Processes report the class of a library's error if they know no code for it. These have the words of a code."""


class State(StrEnum):
    """The result of one check by `onehall doctor` or a similar command. `wrong` makes the exit code 1, and `unseen` (it
    could not be checked) makes it 2. With `note` and `well` it stays 0."""

    WRONG = "wrong"
    UNSEEN = "unseen"
    NOTE = "note"
    WELL = "well"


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
    """What `onehall doctor` has found. Unlike the text, it stays the same in all languages."""

    values: dict[str, Any] = field(default_factory=dict)
    """The details of `code`, from which the texts are made."""


@dataclass(frozen=True, slots=True)
class Finding:
    """One thing that a command has found out about the platform.

    `code` names what it is, and `values` has the details, without personal data. The catalogue has up to four texts for
    a code, which may contain the values: `<code>.what` names the thing, `<code>.says` is the message, `<code>.hurt` the
    impact on people, and `<code>.next` what to do if there is no command for it. The fields `what`, `says` and `hurt`
    can name other texts to use instead. If `hurt` is set, the text `<hurt>.next` says what to do. The texts in `says`
    are joined, and make a whole sentence with a subject of its own, since `what` is shown as a heading.
    """

    state: State
    code: str
    values: Mapping[str, Any] = field(default_factory=dict)
    since: datetime | None = None
    next: str | None = None
    what: str | None = None
    says: tuple[str, ...] = ()
    hurt: str | None = None
    more: Mapping[str, Any] = field(default_factory=dict)
    """Details that `--json` also has outside of `values`, where scripts written for earlier versions expect them."""

    def find_remedy(self, language: str) -> str | None:
        """Return in words what ends the fault of a database or a dependency. Its command may only show a log."""
        if self.code not in ("part-fails", "database-fails"):
            return None
        part = self.values.get("part", "database")
        fault = str(self.values["fault"])
        for key in (f"remedy.{part}.{fault}", f"remedy.{part}.{_classify_fault(fault)}", f"remedy.{part}"):
            if has_text(key):
                return format_text(key, self.values, language)
        return None

    def to_line(self, language: str = ENGLISH) -> Line:
        texts = catalogue(language)
        impact_key = self.hurt or f"{self.code}.hurt"
        step = next((key for key in (f"{self.hurt}.next", f"{self.code}.next") if key in texts), None)
        return Line(
            self.state,
            format_text(self.what or f"{self.code}.what", self.values, language),
            "".join(format_text(key, self.values, language) for key in self.says or (f"{self.code}.says",)),
            self.since,
            format_text(impact_key, self.values, language) if self.hurt or impact_key in texts else None,
            format_text(step, self.values, language) if self.next is None and step else self.next,
            dict(self.more),
            code=self.code,
            values=dict(self.values),
        )


def without_repeats(findings: Iterable[Finding]) -> list[Finding]:
    """Several checks or services may find the same, such as a missing backup."""
    unique: list[Finding] = []
    for finding in findings:
        if finding not in unique:
            unique.append(finding)
    return unique


def format_text(key: str, values: Mapping[str, Any], language: str = ENGLISH) -> str:
    shown = {name: _format_value(name, value, language) for name, value in values.items()}
    return _Formatter().vformat(catalogue(language)[key], (), shown)


class _Formatter(Formatter):
    """Adds plurals: `{waiting:event is|events are}` gives "1 event is" or "1,200 events are"."""

    def format_field(self, value: Any, format_spec: str) -> str:
        singular, is_count, plural = format_spec.partition("|")
        if is_count:
            return f"{value:,} {singular if value == 1 else plural}"
        return format(value, format_spec)


def _format_value(name: str, value: object, language: str) -> object:
    if isinstance(value, timedelta):
        return format_duration(value, language)
    if name == "fault":
        return _describe_fault(str(value), language)
    return value


def _describe_fault(code: str, language: str) -> str:
    """Return the words for an error code that a process has reported, or the code if it is a rare one."""
    return catalogue(language).get(f"fault.{_SAME_FAULT.get(code, code)}", code)


def is_out_of_reach(code: str) -> bool:
    """Whether an error code says that a server takes no connections, as one that is stopped does."""
    return _SAME_FAULT.get(code, code) in ("no-connection", "refuses-connections", "connection-lost")


def is_smtp_refusal(code: str) -> bool:
    """Whether an error code ends with a mail server's reply code, as `greeting 554` does."""
    return code.rpartition(" ")[2].isdecimal()


def _classify_fault(code: str) -> str:
    if is_out_of_reach(code):
        return "out-of-reach"
    return "refusal" if is_smtp_refusal(code) else "other"


def has_text(key: str) -> bool:
    return key in catalogue(ENGLISH)


def format_duration(time: timedelta, language: str = ENGLISH) -> str:
    seconds = max(0, round(time.total_seconds()))
    for key, length in (("duration.days", 86_400), ("duration.hours", 3_600), ("duration.minutes", 60)):
        if seconds >= 2 * length:
            return catalogue(language)[key].format(number=seconds // length)
    return catalogue(language)["duration.seconds"].format(number=seconds)


@cache
def catalogue(language: str) -> Mapping[str, str]:
    """Return the texts of all findings by their keys."""
    return read_catalogue(_FOLDER, language)
