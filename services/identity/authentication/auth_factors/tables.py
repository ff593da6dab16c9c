"""The tables of second factors, and of sign-ins that still need one. Secrets are stored as hashes, or encrypted if they
must be read again."""

from __future__ import annotations

from sqlalchemy import BigInteger, Boolean, Column, ForeignKey, Integer, LargeBinary, Table, Text

from services.identity.core.tables import Moment, Words, metadata


def _subject(*, is_key: bool = False, index: bool = False) -> Column[str]:
    return Column("subject", Text, ForeignKey("accounts.subject"), primary_key=is_key, nullable=False, index=index)


totp_factors = Table(
    "totp_factors",
    metadata,
    _subject(is_key=True),
    Column("secret", LargeBinary, nullable=False),
    Column("last_step", BigInteger, nullable=False),  # codes of this time step and of earlier ones are refused
    Column("added_at", Moment, nullable=False),
    Column("used_at", Moment),
)

passkeys = Table(
    "passkeys",
    metadata,
    Column("id", Text, primary_key=True),  # the id of the credential, in base64url
    _subject(index=True),
    Column("name", Text, nullable=False),
    Column("public_key", LargeBinary, nullable=False),
    Column("sign_count", BigInteger, nullable=False),
    Column("is_backed_up", Boolean, nullable=False),
    Column("transports", Words, nullable=False),
    Column("added_at", Moment, nullable=False),
    Column("used_at", Moment),
)

# codes by email or text message are a second factor only if the person has chosen them. Otherwise somebody could use
# them to avoid a stronger factor
code_factors = Table(
    "code_factors",
    metadata,
    _subject(is_key=True),
    Column("kind", Text, primary_key=True),
    Column("added_at", Moment, nullable=False),
)

recovery_codes = Table(
    "recovery_codes",
    metadata,
    _subject(is_key=True),
    Column("code_hash", Text, primary_key=True),
    Column("used_at", Moment),
)

pending_sign_ins = Table(
    "pending_sign_ins",
    metadata,
    Column("secret_hash", Text, primary_key=True),
    _subject(index=True),
    Column("channel", Text, nullable=False),
    Column("amr", Words, nullable=False),
    Column("request", Text),
    Column("must_enrol", Boolean, nullable=False),
    Column("begun_at", Moment, nullable=False),
    Column("attempts", Integer, nullable=False),
    Column("code_challenge", Text),  # the challenge of the one-time code that was sent for this sign-in
    Column("proved_at", Moment),
    Column("needs_phone", Boolean, nullable=False, server_default="false"),
)

# each row is a registration or a sign-in with a passkey that a browser has begun. Its challenge works only once, and
# only in this browser (WebAuthn, section 13.4.3)
ceremonies = Table(
    "ceremonies",
    metadata,
    Column("secret_hash", Text, primary_key=True),
    Column("purpose", Text, nullable=False),
    Column("subject", Text),
    Column("challenge", LargeBinary, nullable=False),
    Column("expires_at", Moment, nullable=False),
)
