"""Describes the appointment for which a case is suspended: a site visit, a hearing or the like. The history of the case
has what the office has written about it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import HistoryEntry
from gateway.i18n import Catalogue
from onehall.contracts.events.limits import EXTENSION

SUSPENDED: Final = "case.suspended"


@dataclass(frozen=True, slots=True)
class AppointmentText:
    """An appointment. `lines` say when and where it is, and who comes. `note` is what else the office has written."""

    kind: str
    lines: list[str]
    note: str


def appointment_of(file: CaseFile, translate: Catalogue) -> AppointmentText | None:
    """Return the appointment of a suspended case, or `None` if it has none."""
    case = file["case"]
    if case["status"] != "suspended" or not case.get("appointment_on"):
        return None
    entry = next((each for each in reversed(file["history"]) if each["event"] == SUSPENDED), None)
    details, note = (entry.get("details") or {}, entry.get("note")) if entry else ({}, None)
    appointment = details.get("appointment") or {"on": case["appointment_on"]}
    kind = translate(f"appointment.kind-{details.get('reason', 'inspection')}")
    return AppointmentText(kind, _lines(appointment, translate), note or "")


def _lines(appointment: dict[str, str], translate: Catalogue) -> list[str]:
    day, time = translate.last_day(appointment["on"]), appointment.get("time")
    parts = {
        "day": translate("appointment.day-and-time", day=day, time=time) if time else day,
        "place": appointment.get("place"),
        "who": appointment.get("who"),
    }
    return [translate(f"appointment.its-{name}", said=words) for name, words in parts.items() if words]


def in_one_line(appointment: dict[str, str], translate: Catalogue) -> str:
    """Return an appointment as one line of text, for the history of a case."""
    return " · ".join(_lines(appointment, translate))


def event_of(entry: HistoryEntry) -> str:
    """Return the name by which pages call an entry of the history. The event `case.suspended` also says that there is
    an appointment, and whether it was moved or called off. `case.limit-moved` may be an extension. A result
    that is delivered by post has only been sent."""
    details = entry.get("details") or {}
    if details.get("moved_by") == EXTENSION:
        return "case.limit-extended"
    if entry["event"] == "case.delivered" and details.get("way") == "post":
        return "case.posted"
    if entry["event"] != SUSPENDED or not {"appointment", "called_off"} & details.keys():
        return str(entry["event"])
    if "appointment" not in details:
        return "case.appointment-off"
    return "case.appointment-moved" if "called_off" in details else "case.appointment-made"


def may_arrange(file: CaseFile) -> bool:
    """Return whether the reader can make an appointment with the applicant, or change it."""
    return "suspend" in file["actions"] or (file["case"]["status"] == "suspended" and "resume" in file["actions"])
