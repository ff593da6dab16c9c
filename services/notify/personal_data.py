"""The personal data in each table of `notify`, and what a merge, a closing, the export and time do with it."""

from __future__ import annotations

from typing import Final

from chassis.db.personal_data import (
    DELETE,
    MOVE,
    SERVICE_TABLES,
    WITH_ACCOUNT,
    Keep,
    NotPersonal,
    Personal,
    Tables,
    Unowned,
    Withheld,
)

_CASE_GOES_ON: Final = "a case goes on without the account, and staff must learn that its applicant was not reached"

TABLES: Final[Tables] = {
    **SERVICE_TABLES,
    "messages": (
        Personal(
            "recipient",
            merge=MOVE,
            closing=DELETE,
            export="messages.items",
            retention=WITH_ACCOUNT,
            refilled=_CASE_GOES_ON,
        ),
        Personal(
            "on_behalf_of",
            merge=MOVE,
            closing=DELETE,
            export=Withheld("an agent's copy of the person's own message"),
            retention=WITH_ACCOUNT,
        ),
    ),
    "deliveries": Personal(
        "recipient on_behalf_of",
        merge=MOVE,
        closing=DELETE,
        export=Withheld("the log of attempts to send messages, without their text or address"),
        retention=Keep("ONEHALL_DELIVERY_DAYS"),
        refilled=_CASE_GOES_ON,
    ),
    "preferences": Personal("subject", merge=DELETE, closing=DELETE, export="preferences", retention=WITH_ACCOUNT),
    "unsubscribe_tokens": Personal(
        "subject",
        merge=DELETE,
        closing=DELETE,
        export=Withheld("a secret"),
        retention=WITH_ACCOUNT,
        refilled="the sender makes this random value before it learns that there is no address",
    ),
    "company_members": Personal(
        "account", merge=MOVE, closing=DELETE, export="memberships", retention=Keep("while the person is a member")
    ),
    "schedule": Personal(
        "key", merge=MOVE, closing=DELETE, export="preferences", retention=Keep("until the digest is sent")
    ),
    "bookings": Unowned("30 days after the last change"),
    # Nothing about citizens
    "bulletin_files": NotPersonal(),
    "bulletin_versions": NotPersonal(staff="authors approver"),
    "bulletins": NotPersonal(staff="withdrawn_by"),
    "bundle_parts": NotPersonal(),
    "city_copy": NotPersonal(),
    "company_names": NotPersonal(),
    "unstaffed_offices": NotPersonal(),
    "escalations": NotPersonal(staff="told excluded"),
    "message_texts": NotPersonal(staff="author"),
    "news_channels": NotPersonal(),
    "providers": NotPersonal(),
    "refused_texts": NotPersonal(),
    "wordings": NotPersonal(),
}
