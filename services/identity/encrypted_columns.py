"""Lists the columns whose values are encrypted with ONEHALL_COOKIE_KEY. After a key rotation, `onehall key reseal`
re-encrypts them.

Three kinds of encrypted data are not in the list. The codes of security notices have a keyed hash, so
`security_notices.key_rotation` handles them. Identifiers, such as ID numbers, also have a blind index that depends
on the key, so `persons.key_rotation.reencrypt` handles them. And the refresh token that follows a used one is encrypted
with the used one, not with this key.
"""

from __future__ import annotations

from typing import Final

from chassis.db.key_rotation import EncryptedColumn
from services.identity.authentication.auth_factors.domain import KEY_PURPOSE as FACTORS
from services.identity.authentication.auth_factors.tables import totp_factors
from services.identity.authentication.otp.tables import one_time_codes
from services.identity.authentication.push_endpoints.domain import PURPOSE as ENDPOINTS
from services.identity.authentication.push_endpoints.tables import endpoints
from services.identity.authentication.upstreams.domain import ARRIVALS
from services.identity.authentication.upstreams.domain import PURPOSE as UPSTREAMS
from services.identity.authentication.upstreams.tables import upstream_arrivals, upstreams
from services.identity.core import tables
from services.identity.core.audit_log import hash_chain as access_log
from services.identity.core.audit_log import prune_records
from services.identity.core.audit_log import tables as access_log_tables
from services.identity.core.audit_log.tables import reports
from services.identity.delegation.postal_addresses.domain import PURPOSE as POSTAL_ADDRESSES
from services.identity.delegation.postal_addresses.tables import postal_addresses
from services.identity.login.form_recovery.domain import PURPOSE as UNSENT_FORMS
from services.identity.login.form_recovery.tables import unsent_forms
from services.identity.people.access_disputes.domain import PURPOSE as ACCESS_DISPUTES
from services.identity.people.persons.tables import registrations
from services.identity.people.staff.role_sync import PURPOSE as OFFICES
from services.identity.people.staff.tables import office_posts

ENCRYPTED_COLUMNS: Final = (
    EncryptedColumn(tables.signing_keys, "private_key", "kid", "signing-keys", is_long_lived=False),
    EncryptedColumn(tables.sealed_secrets, "sealed", "name", "pairwise-subjects"),
    EncryptedColumn(tables.web_sessions, "tokens", "secret_hash", "web-sessions", is_long_lived=False),
    EncryptedColumn(access_log_tables.head, "sealed", "is_only", access_log.PURPOSE),
    EncryptedColumn(
        access_log_tables.cuts, "sealed", "number", access_log.PURPOSE, associated_data=prune_records.associated_data_of
    ),
    EncryptedColumn(reports, "reason", "id", ACCESS_DISPUTES, associated_data=str.encode),
    EncryptedColumn(reports, "answer", "id", ACCESS_DISPUTES, associated_data=str.encode),
    EncryptedColumn(totp_factors, "secret", "subject", FACTORS, associated_data=str.encode),
    EncryptedColumn(registrations, "addresses", "secret_hash", "registrations", is_long_lived=False),
    EncryptedColumn(unsent_forms, "sealed", "id", UNSENT_FORMS, is_long_lived=False, associated_data=str.encode),
    EncryptedColumn(
        one_time_codes, "address", "challenge", "one-time-codes", is_long_lived=False, associated_data=str.encode
    ),
    EncryptedColumn(
        one_time_codes, "code", "challenge", "one-time-codes", is_long_lived=False, associated_data=str.encode
    ),
    EncryptedColumn(endpoints, "sealed", "id", ENDPOINTS, associated_data=str.encode),
    EncryptedColumn(postal_addresses, "sealed", "subject", POSTAL_ADDRESSES, associated_data=str.encode),
    EncryptedColumn(office_posts, "renewal", "subject", OFFICES, associated_data=str.encode),
    EncryptedColumn(office_posts, "sign_out_hint", "subject", OFFICES, is_long_lived=False, associated_data=str.encode),
    EncryptedColumn(upstreams, "options", "name", UPSTREAMS, associated_data=str.encode),
    EncryptedColumn(
        upstream_arrivals, "sealed", "secret_hash", ARRIVALS, is_long_lived=False, associated_data=str.encode
    ),
)
