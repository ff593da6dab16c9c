"""The personal data in each table of `identity`, and what a merge, a closing, the export and time do with it."""

from __future__ import annotations

from datetime import timedelta
from typing import Final

from chassis.db.personal_data import (
    DELETE,
    MOVE,
    PUBLISHER_TABLES,
    SERVICE_TABLES,
    WITH_ACCOUNT,
    InClear,
    Keep,
    NotPersonal,
    PartOf,
    Personal,
    Tables,
    Unowned,
    Withheld,
)

_SECRET: Final = Withheld("a secret, or a step of a sign-in that is under way")
_PROOF: Final = Keep("it shows, under a pseudonym, that the account existed and who has checked its owner")
_CHAINED: Final = Keep("the log is a hash chain. A merged account's entries are read through `accounts.joined_to`")
_LOG_YEARS: Final = Keep("ONEHALL_ACCESS_LOG_YEARS")
_DAY: Final = timedelta(days=1)
_INVITATION: Final = timedelta(days=14)


def _of_account(export: str | Withheld, retention: timedelta | Keep = WITH_ACCOUNT, mentions: str = "") -> Personal:
    """Declare what ends with its account, also in a merge, such as a way to sign in to it."""
    return Personal("subject", merge=DELETE, closing=DELETE, export=export, retention=retention, mentions=mentions)


def _of_person(owner: str, export: str | Withheld, mentions: str = "") -> Personal:
    return Personal(owner, merge=MOVE, closing=DELETE, export=export, retention=WITH_ACCOUNT, mentions=mentions)


def _expiring(reason: str) -> Personal:
    return Personal("subject", merge=Keep(reason), closing=Keep(reason), export=_SECRET, retention=_DAY)


TABLES: Final[Tables] = {
    **SERVICE_TABLES,
    **PUBLISHER_TABLES,
    # The person
    "accounts": Personal(
        "subject", merge=_PROOF, closing=_PROOF, export="account", retention=_PROOF, mentions="joined_to"
    ),
    "assurance_changes": Personal(
        "subject", merge=_PROOF, closing=_PROOF, export="assurance.changes", retention=_PROOF, mentions="by"
    ),
    # A merge moves the confirmed documents, and the postal address if the other account has none.
    "identifiers": _of_person("subject", "identifiers"),
    "postal_addresses": _of_person("subject", "postal_address"),
    "claim_notices": _of_account(Withheld("the time of a message that is in the inbox")),
    "endpoints": _of_account("endpoints"),
    "registry_checks": _of_account("registry_checks"),
    "registrations": Unowned("half an hour has passed"),
    "access_log": Personal(
        "account",
        merge=_CHAINED,
        closing=_CHAINED,
        export="elsewhere.access_log",
        retention=_LOG_YEARS,
        mentions="viewer",
    ),
    "failed_sign_ins": NotPersonal(staff="account"),
    "new_staff": NotPersonal(staff="account added_by"),
    "look_reports": Personal(
        "account", merge=MOVE, closing=DELETE, export="look_reports", retention=_LOG_YEARS, mentions="answered_by"
    ),
    # Acting for others
    "companies": _of_person(
        "candidate", Withheld("a clerk's note for the second clerk"), mentions="subject candidate_clerk"
    ),
    "company_members": _of_person("person", "memberships", mentions="offered_by ended_by"),
    "invited_identifiers": _of_account(Withheld("the number of somebody else"), _INVITATION),
    "mandates": _of_person(
        "principal agent", "mandates_given mandates_taken", mentions="ended_by confirmed_by countersigned_by"
    ),
    "mandate_requests": (
        Personal("agent", merge=DELETE, closing=DELETE, export="mandate_requests", retention=WITH_ACCOUNT),
        Personal(
            "principal",
            merge=DELETE,
            closing=DELETE,
            export=Withheld("it is the agent's request. The mandate that follows is exported"),
            retention=WITH_ACCOUNT,
        ),
    ),
    # Ways to sign in
    "code_factors": _of_account("second_factors.codes"),
    "passkeys": _of_account("second_factors.passkeys"),
    "totp_factors": _of_account("second_factors.apps"),
    "recovery_codes": _of_account(_SECRET),
    "upstream_links": _of_person("subject", "upstream_links"),
    "upstream_arrivals": Unowned("half an hour has passed"),
    "office_posts": _of_account("office_posts"),
    "recoveries": _of_account("recoveries", Keep("until its link has expired")),
    "recovery_attempts": _of_account(_SECRET, _DAY),
    "security_notices": _of_account("security_changes", Keep("until its code has expired")),
    "security_notice_addresses": _of_account(
        Withheld("a thief must not learn where the owner is warned"), Keep("as long as its notice")
    ),
    # Sessions and tokens
    "authorization_codes": _of_account(_SECRET, _DAY),
    "browser_sessions": _of_account("sessions", _DAY),
    "client_sessions": _of_account(_SECRET, Keep("until the client is told that the session has ended")),
    "consents": _of_account("consents", mentions="reported_sub"),
    "device_authorizations": _of_account(_SECRET, _DAY),
    "pending_sign_ins": _of_account(_SECRET, _DAY),
    "presences": _of_account(_SECRET, _DAY, mentions="clerk"),
    "token_families": _of_account("sign_ins", timedelta(days=90)),
    "refresh_tokens": PartOf("family_id", "token_families.id", export=_SECRET),
    "unsent_forms": _of_account(Withheld("it is shown again at the next sign-in"), _DAY, mentions="clerk"),
    "visits": _of_account(_SECRET, _DAY, mentions="clerk"),
    "web_sessions": _of_account(_SECRET, _DAY),
    "ceremonies": _expiring("a random challenge that is valid for minutes"),
    "logout_notices": _expiring("clients must still learn that the session has ended"),
    "one_time_codes": _expiring("the daily limit of messages to an address counts them"),
    "user_code_tries": _expiring("a count of wrong codes"),
    "pushed_requests": Unowned("the sign-in has begun"),
    # Nothing about citizens
    "access_log_checks": NotPersonal(),
    "access_log_cuts": NotPersonal(),
    "access_log_head": NotPersonal(),
    "client_assertions": NotPersonal(),
    "clients": NotPersonal(),
    "dpop_proofs": NotPersonal(),
    "first_operator_links": NotPersonal(),
    "former_signing_keys": NotPersonal(),
    "initial_access_tokens": NotPersonal(),
    "office_revocations": NotPersonal(staff="person_hash"),
    "offices": NotPersonal(),
    "access_changes": Unowned("80 minutes after the change", mentions="key"),
    "revoked_access_tokens": NotPersonal(),
    "schedule": NotPersonal(),
    "sealed_secrets": NotPersonal(),
    "signing_keys": NotPersonal(),
    "upstreams": NotPersonal(),
}

IN_CLEAR: Final = {
    "accounts.name": InClear.NAMES,
    "accounts.username": InClear.FREE_TEXT,
    "device_authorizations.device_name": InClear.FREE_TEXT,
    "passkeys.name": InClear.FREE_TEXT,
}
