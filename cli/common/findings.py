"""The findings of `onehall doctor` and similar commands. Each finding is a code with values, and its texts are in one
message catalogue: `locales/<language>/findings.po`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from cli.common.i18n import ENGLISH, catalogue
from cli.common.output import Line, State, format_duration


@dataclass(frozen=True, slots=True)
class Finding:
    """One thing that a command has found out about the platform.

    `code` names what it is, and `values` has the details, without personal data. The catalogue has up to four texts for
    a code, which may contain the values: `<code>.what` names the thing, `<code>.says` is the message, `<code>.hurt` the
    impact on people, and `<code>.next` what to do if there is no command for it. The fields `what`, `says` and `hurt`
    can name other texts to use instead. If `hurt` is set, the text `<hurt>.next` says what to do. The texts in `says`
    are joined.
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

    def to_line(self, language: str = ENGLISH) -> Line:
        texts = _texts(language)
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


def format_text(key: str, values: Mapping[str, Any], language: str = ENGLISH) -> str:
    shown = {
        name: format_duration(value, language) if isinstance(value, timedelta) else value
        for name, value in values.items()
    }
    return _texts(language)[key].format(**shown)


def has_text(key: str) -> bool:
    return key in _texts(ENGLISH)


def _texts(language: str) -> Mapping[str, str]:
    return catalogue(language, "findings")
