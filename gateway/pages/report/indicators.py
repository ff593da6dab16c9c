"""The six indicators that inspections ask for. No national formulas are published, so each has its definition."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from chassis.domain.responses.case_report import ServiceShare
from gateway.pages.report.figures import ON_TIME, ONLINE, SETTLED, Figure, Value
from gateway.pages.report.queries import Report

_RESPONSE: Final = Figure("response_rate", "figure-definition.response_rate", "share")
_WHOLLY_ONLINE: Final = Figure("wholly_online", "figure-definition.wholly_online", "share")
_IMMEDIATE: Final = Figure("immediate", "figure-definition.immediate", "share")


@dataclass(frozen=True, slots=True)
class Indicator:
    """`before` is the value of the month before. A share of services has none, because it is today's."""

    figure: Figure
    name: str
    definition: str
    value: Value
    before: Value


def list_indicators(report: Report) -> list[Indicator]:
    services = report.cases["services"]
    return [
        _read_month(report, ON_TIME),
        _read_month(report, ONLINE),
        _read_services(report, _WHOLLY_ONLINE, services["wholly_online"]),
        _read_services(report, _IMMEDIATE, services["immediate"]),
        _read_month(report, _RESPONSE),
        _read_month(report, SETTLED),
    ]


def _read_month(report: Report, figure: Figure) -> Indicator:
    total = report.total
    name = report.translate(f"indicator.{figure.name}")
    definition = report.translate(figure.definition)
    return Indicator(figure, name, definition, total.current.read(figure), total.previous.read(figure))


def _read_services(report: Report, figure: Figure, counted: ServiceShare) -> Indicator:
    """A service whose guide does not say may belong to the share, which is then only a lower limit."""
    translate = report.translate
    sentences = [translate(figure.definition)]
    if counted["share"] is not None:
        sentences.append(translate("report.services", count=f"{counted['count']:,}", total=f"{counted['services']:,}"))
    sign = ""
    if counted["unknown"]:
        sentences.append(translate("report.services-unknown", count=f"{counted['unknown']:,}"))
        if counted["share"] is not None:
            sign = "≥"
    name = translate(f"indicator.{figure.name}")
    return Indicator(figure, name, " ".join(sentences), Value(counted["share"], sign), Value())
