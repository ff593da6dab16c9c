"""The impact of a failure: what people notice when a process of the platform fails, or a dependency such as the mail
server. Also says whether a third party runs the failed dependency, and not the platform's operator.

The functions return keys of texts in the catalogue of `chassis.diagnostics.findings`.
"""

from __future__ import annotations

from chassis.diagnostics import findings
from chassis.observability import dependency_health

THIRD_PARTY_PREFIXES = (
    dependency_health.REGISTER_OF_PERSONS,
    dependency_health.COMPANY_REGISTER,
    dependency_health.SEALS,
    dependency_health.provider(""),
    dependency_health.register(""),
    dependency_health.upstream(""),
    dependency_health.office(""),
)
"""Prefixes of the names of dependencies that third parties run, such as registries."""


def of_process(process: str) -> str:
    """Return the key of the text that says what people notice while this process does not run at all."""
    key = f"without.{process}"
    return key if findings.has_text(key) else "without.unknown"


def of_database(service: str, *, can_read: bool) -> str:
    return f"read-only.{service}" if can_read else f"away.{service}"


def name_of(dependency: str) -> str:
    """Return the name that operators read for a dependency, such as "mail server"."""
    provider = dependency.removeprefix(dependency_health.provider(""))
    key = f"part.{provider}"
    if findings.has_text(key):
        return key
    kind = f"part-kind.{dependency.partition(' ')[0]}"
    return kind if findings.has_text(kind) else "part.other"


def of_dependency(dependency: str) -> str:
    key = f"without-part.{dependency}"
    if findings.has_text(key):
        return key
    if dependency.startswith(dependency_health.upstream("")):
        return "without-part.upstream"
    if dependency.startswith(dependency_health.office("")):
        return "without-part.office"
    return "without-part.register" if dependency.startswith(dependency_health.register("")) else "without-part.provider"


def error_text_of(dependency: str, error: str) -> str:
    """Return the key of the text that says what is wrong with a dependency. For an external login (upstream) or its
    office, the first word of `error` selects a more exact text."""
    if dependency == dependency_health.provider("mail") and findings.is_smtp_refusal(error):
        return "part-fails.mail-refused"
    key = f"upstream-fault.{error.partition(' ')[0]}"
    is_of_upstream = dependency.startswith((dependency_health.upstream(""), dependency_health.office("")))
    return key if is_of_upstream and findings.has_text(key) else "part-fails.says"


def is_third_party(dependency: str) -> bool:
    return dependency.startswith(THIRD_PARTY_PREFIXES)
