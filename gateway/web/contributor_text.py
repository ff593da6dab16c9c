"""Where an application was begun and who has typed its answers, in words."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from gateway.i18n import Catalogue


def describe_contributors(details: Mapping[str, Any] | None, translate: Catalogue) -> list[str]:
    """Return the lines for an entry of a history with these details."""
    if not details or "begun_by" not in details:
        return []
    lines = [translate("case.begun-by", who=_name(details["begun_by"], translate))]
    if typists := [_name(typist, translate) for typist in details.get("typed_by", ())]:
        lines.append(translate("case.typed-by", who=translate("list.comma").join(typists)))
    return lines


def _name(contributor: Mapping[str, str], translate: Catalogue) -> str:
    channel = translate.word("channel", contributor["channel"])
    if not contributor["actor"]:
        return channel
    return translate("case.contributor", actor=translate.word("actor", contributor["actor"]), channel=channel)
