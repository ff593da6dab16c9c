"""Says why an automatic service has left a case to an officer."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from gateway.i18n import Catalogue


def describe_reasons(reasons: Sequence[str], documents: Mapping[str, str], translate: Catalogue) -> list[str]:
    """Return a line for each kind of reason, with the names of those of its `documents` that are given."""
    names: dict[str, list[str]] = {}
    for reason in reasons:
        code, _, document = reason.partition(":")
        names.setdefault(code, [])
        if document in documents:
            names[code].append(documents[document])
    lines = []
    for code, named in names.items():
        line = translate.word("automatic.reason", code)
        if named:
            line += translate("messages.colon") + translate("list.comma").join(named)
        lines.append(line)
    return lines
