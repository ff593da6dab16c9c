"""Lists the columns whose values are encrypted with ONEHALL_COOKIE_KEY. After a key rotation, `onehall key reseal`
re-encrypts them.

Two kinds of encrypted data are not in the list. Identifiers, such as ID numbers, also have a blind index that depends
on the key, so `persons.commands.reseal` handles them. And the refresh token that follows a used one is encrypted with
the used one, not with this key.
"""

from __future__ import annotations

from typing import Final

from chassis.db.key_rotation import SealedColumn
from services.identity import tables
from services.identity.access_disputes.domain import PURPOSE as LOOK_REPORTS
from services.identity.audit_log import hash_chain as access_log
from services.identity.audit_log import prune_records
from services.identity.audit_log import tables as access_log_tables
from services.identity.audit_log.tables import reports
from services.identity.auth_factors.domain import SEALED_FOR as FACTORS
from services.identity.auth_factors.tables import totp_factors
from services.identity.form_recovery.domain import PURPOSE as UNSENT_FORMS
from services.identity.form_recovery.tables import unsent_forms
from services.identity.otp.tables import one_time_codes
from services.identity.persons.tables import registrations
from services.identity.postal_addresses.domain import PURPOSE as POSTAL_ADDRESSES
from services.identity.postal_addresses.tables import postal_addresses
from services.identity.push_endpoints.domain import PURPOSE as ENDPOINTS
from services.identity.push_endpoints.tables import endpoints
from services.identity.staff.role_sync import PURPOSE as OFFICES
from services.identity.staff.tables import office_posts
from services.identity.upstreams.domain import ARRIVALS
from services.identity.upstreams.domain import PURPOSE as UPSTREAMS
from services.identity.upstreams.tables import upstream_arrivals, upstreams

SEALED_COLUMNS: Final = (
    SealedColumn(tables.signing_keys, "private_key", "kid", "signing-keys", is_lasting=False),
    SealedColumn(tables.sealed_secrets, "sealed", "name", "pairwise-subjects"),
    SealedColumn(tables.web_sessions, "tokens", "secret_hash", "web-sessions", is_lasting=False),
    SealedColumn(access_log_tables.head, "sealed", "is_only", access_log.PURPOSE),
    SealedColumn(access_log_tables.cuts, "sealed", "number", access_log.PURPOSE, place=prune_records.place_of),
    SealedColumn(reports, "reason", "id", LOOK_REPORTS, place=str.encode),
    SealedColumn(reports, "answer", "id", LOOK_REPORTS, place=str.encode),
    SealedColumn(totp_factors, "secret", "subject", FACTORS, place=str.encode),
    SealedColumn(registrations, "addresses", "secret_hash", "registrations", is_lasting=False),
    SealedColumn(unsent_forms, "sealed", "id", UNSENT_FORMS, is_lasting=False, place=str.encode),
    SealedColumn(one_time_codes, "address", "challenge", "one-time-codes", is_lasting=False, place=str.encode),
    SealedColumn(one_time_codes, "code", "challenge", "one-time-codes", is_lasting=False, place=str.encode),
    SealedColumn(endpoints, "sealed", "id", ENDPOINTS, place=str.encode),
    SealedColumn(postal_addresses, "sealed", "subject", POSTAL_ADDRESSES, place=str.encode),
    SealedColumn(office_posts, "renewal", "subject", OFFICES, place=str.encode),
    SealedColumn(office_posts, "sign_out_hint", "subject", OFFICES, is_lasting=False, place=str.encode),
    SealedColumn(upstreams, "options", "name", UPSTREAMS, place=str.encode),
    SealedColumn(upstream_arrivals, "sealed", "secret_hash", ARRIVALS, is_lasting=False, place=str.encode),
)
