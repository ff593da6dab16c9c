"""The impact of a failure: what people notice when a process of the platform fails, or a dependency such as the mail
server. Also says whether a third party runs the failed dependency, and not the platform's operator.

The functions return keys of texts in the catalogue of `cli.common.findings`.
"""

from __future__ import annotations

from chassis.observability import dependency_health
from cli.common import findings

THEIRS = (
    dependency_health.REGISTER_OF_PERSONS,
    dependency_health.SEALS,
    dependency_health.provider(""),
    dependency_health.register(""),
    dependency_health.upstream(""),
    dependency_health.office(""),
)
"""Prefixes of the names of dependencies that third parties run, such as registries."""


def without_process(process: str) -> str:
    """Return the key of the text that says what people notice while this process does not run at all."""
    key = f"without.{process}"
    return key if findings.has_words(key) else "without.unknown"


def without_database(service: str, *, can_read: bool) -> str:
    return f"read-only.{service}" if can_read else f"away.{service}"


def name_of(part: str) -> str:
    """Return the name that operators read for a dependency, such as "mail server"."""
    provider = part.removeprefix(dependency_health.provider(""))
    key = f"part.{provider}"
    if findings.has_words(key):
        return key
    kind = f"part-kind.{part.partition(' ')[0]}"
    return kind if findings.has_words(kind) else "part.other"


def without_part(part: str) -> str:
    key = f"without-part.{part}"
    if findings.has_words(key):
        return key
    if part.startswith(dependency_health.upstream("")):
        return "without-part.upstream"
    if part.startswith(dependency_health.office("")):
        return "without-part.office"
    return "without-part.register" if part.startswith(dependency_health.register("")) else "without-part.provider"


def fault_of(part: str, fault: str) -> str:
    """Return the key of the text that says what is wrong with a dependency. For an external login (upstream) or its
    office, the first word of `error` selects a more exact text."""
    key = f"upstream-fault.{fault.partition(' ')[0]}"
    is_of_upstream = part.startswith((dependency_health.upstream(""), dependency_health.office("")))
    return key if is_of_upstream and findings.has_words(key) else "part-fails.says"


def is_theirs(part: str) -> bool:
    return part.startswith(THEIRS)
