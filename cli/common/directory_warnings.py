"""Warns when a command names a department, hall or region that the city's directory does not have, or a hall that
limits less than it seems to. Scripts rely on these commands, so they go on, also if the directory cannot be read."""

from __future__ import annotations

import logging
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

import click

from chassis.domain.responses.staff_changes import NO_HALL
from onehall.contracts.fuzzy_lookup import Spellings
from onehall.contracts.regions import is_within

log = logging.getLogger(__name__)

Codes = Iterable[str | None]


def warn_of_unlisted(departments: Codes = (), halls: Codes = (), owners: Codes = (), regions: Codes = ()) -> None:
    """Print a warning for each code that is unknown or closed. One of the `owners` may also be an organisation, so it
    is named only if it resembles a department."""
    named = [
        sorted({code for code in codes if code and code not in ("*", NO_HALL)})
        for codes in (departments, halls, owners, regions)
    ]
    if any(named):
        _print(_warnings(*named))


def _print(pending: Iterator[str]) -> None:
    try:
        warnings = list(pending)
    except (Exception, SystemExit) as error:  # these commands need no `cases`, whose missing setting would exit
        log.debug("the directory cannot be read: %s", type(error).__name__)
        return
    for warning in warnings:
        click.echo(f"warning: {warning}", err=True)


def _warnings(
    departments: Sequence[str], halls: Sequence[str], owners: Sequence[str], regions: Sequence[str]
) -> Iterator[str]:
    # imported here, because most commands would wait for it in vain
    from cli.common import city_context

    city = city_context.current_city()
    if not city["is_declared"]:
        return
    accepted = {"departments": [], "halls": city.get("undeclared_halls", [])}
    # a places file need not name what is in use
    in_use: Any = city_context.in_use() if city["source"] == "file" else accepted
    known = Spellings(city["directory"]["departments"])
    for code in (*departments, *(owner for owner in owners if known.nearest(owner))):
        yield from _check("department", code, known, in_use["departments"])
    for code in halls:
        yield from _check("hall", code, Spellings(city["directory"]["halls"]), in_use["halls"])
    for code in regions:
        if not any(is_within(entry["code"], code) for entry in city["directory"]["regions"]):
            yield f"the city's directory has no region within {code}. Add it at /operator/city."


def _check(kind: str, code: str, known: Spellings[Any], accepted: Sequence[str]) -> Iterator[str]:
    meant = known.find(code) or known.nearest(code)
    if meant is not None and meant["code"] == code:
        if meant.get("closed"):
            yield f"the {kind} {code} is closed in the city's directory"
    elif code not in accepted:
        advice = f"Did you mean {meant['code']} ({meant['name']['zh-Hans']})?" if meant else "Add it at /operator/city."
        yield f"the city's directory has no {kind} {code}. {advice}"
