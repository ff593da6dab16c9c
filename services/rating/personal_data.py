"""The personal data in each table of `rating`, and what a merge, a closing, the export and time do with it."""

from __future__ import annotations

from typing import Final

from chassis.db.personal_data import (
    DELETE,
    MOVE,
    PUBLISHER_TABLES,
    SERVICE_TABLES,
    InClear,
    Keep,
    NotPersonal,
    PartOf,
    Personal,
    Tables,
    Unowned,
    Withheld,
)

_RECORD: Final = Keep("what a department was told, and its answer, are its record")
_ANONYMOUS: Final = Unowned("for ever. Nothing leads from an anonymous rating to its author")
_DERIVED: Final = Withheld("a copy of the case's history")
_FOLLOW_UP: Final = Withheld("the department's follow-up of a rating, which its author reads with the case")


def _record(owner: str, export: str | Withheld, mentions: str = "", rows: str = "true") -> Personal:
    return Personal(owner, merge=MOVE, closing=_RECORD, export=export, retention=_RECORD, mentions=mentions, rows=rows)


TABLES: Final[Tables] = {
    **SERVICE_TABLES,
    **PUBLISHER_TABLES,
    # Ratings
    "ratings": (
        _record("applicant", "cases.items.rating external_cases.items.rating", rows="score IS NOT NULL"),
        _record("applicant", _DERIVED, rows="score IS NULL"),
    ),
    "encounters": _record("applicant", _DERIVED),
    "encounter_ratings": PartOf("number", "encounters.number", export="cases.items.rating.encounters"),
    "answer_codes": PartOf("number", "encounters.number", export=Withheld("hashes of secret codes")),
    "rated_parts": PartOf("number", "encounters.number", export=_DERIVED),
    "rating_marks": PartOf("number", "encounters.number", export=Withheld("auditors' signs of pressure by staff")),
    "waiting_ratings": Personal(
        "account",
        merge=MOVE,
        closing=DELETE,
        export=Withheld("the file would prove who has rated anonymously"),
        retention=Keep("until the night after the day on which it may be changed"),
    ),
    "anonymous_raters": Unowned("the next night. Nothing adds rows to it", mentions="account"),
    "anonymous_ratings": _ANONYMOUS,
    "held_back_ratings": Unowned("enough people were served to hide the author"),
    "rated_anonymously": _ANONYMOUS,
    "said_groups": Unowned("its month is grouped again. It has what several people have said"),
    # Messages to departments, and follow-ups of ratings
    "matters": (
        _record("asker", "written_messages.items", mentions="handler", rows="kind = 'message'"),
        _record("asker", _FOLLOW_UP, rows="kind <> 'message'"),
    ),
    "matter_entries": PartOf("matter", "matters.id", export="written_messages.items.history", mentions="actor"),
    "messages": PartOf("id", "matters.id", export="written_messages.items"),
    "pictures": PartOf("matter", "matters.id", export="written_messages.items.history.pictures"),
    "published_messages": PartOf("id", "matters.id", export=Withheld("the public copy of an exported message")),
    "rectifications": PartOf("id", "matters.id", export=_FOLLOW_UP),
    "schedule": Unowned("the job has run", mentions="key data"),
    # Nothing about citizens
    "burst_checks": NotPersonal(staff="auditor"),
    "calendar_in_force": NotPersonal(),
    "city_copy": NotPersonal(),
    "converted_tables": NotPersonal(),
    "encryption_keys": NotPersonal(),
    "figure_totals": NotPersonal(),
    "figures": NotPersonal(),
    "matter_staff": NotPersonal(staff="subject"),
    "next_figures": NotPersonal(),
    "place_batches": NotPersonal(),
    "places": NotPersonal(),
    "said_months": NotPersonal(),
    "staff_posts": NotPersonal(staff="account"),
}

IN_CLEAR: Final = {
    "published_messages.words": InClear.FREE_TEXT,
}
