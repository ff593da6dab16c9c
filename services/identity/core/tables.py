"""The SQLAlchemy tables that several parts of `identity` use. Of secrets, only the SHA-256 hash is stored. Tokens and
keys are encrypted (see the module `encryption`); in table and column names, "sealed" means encrypted."""

from __future__ import annotations

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    DateTime,
    ForeignKey,
    Index,
    Integer,
    LargeBinary,
    MetaData,
    SmallInteger,
    Table,
    Text,
    or_,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB

metadata = MetaData()
Moment = DateTime(timezone=True)
Words = ARRAY(Text, as_tuple=True)

accounts = Table(
    "accounts",
    metadata,
    Column("subject", Text, primary_key=True),
    Column("username", Text, nullable=False, unique=True),  # in the spelling of `normalize_username`
    Column("password_hash", Text),  # null if nobody can sign in: the account of a ward
    Column("name", Text, nullable=False),
    Column("locale", Text, nullable=False),
    Column("roles", Words, nullable=False),
    Column("paused_roles", Words, nullable=False, server_default="{}"),  # see `Account.paused_roles`
    Column("department", Text),
    Column("assurance", SmallInteger, nullable=False, server_default="1"),
    Column("sequence", BigInteger, nullable=False),
    Column("registered_at", Moment, nullable=False),
    Column("closed_at", Moment),
    Column("hall", Text),
    Column("disabled_at", Moment),
    Column("language_chosen", Boolean, nullable=False, server_default="false"),
    Column("large_text", Boolean),  # null until the person has chosen
    # only set if the account was closed because it was merged into another account of the same person: the id of that
    # account, which has all its data now (`persons.account_merge`)
    Column("joined_to", Text),
    Column("staff_number", Text),  # from a sheet of staff, which recognises the person by it
    Column("erased_at", Moment),  # when the last `account.erased` was published (`persons.account_closure`)
    Column("region", Text),  # only a leader has one
)

Index(
    "accounts_of_staff",
    accounts.c.username,
    postgresql_where=or_(accounts.c.roles != text("'{}'"), accounts.c.disabled_at.is_not(None)),
)
Index("accounts_joined", accounts.c.joined_to, postgresql_where=accounts.c.joined_to.is_not(None))
Index(
    "accounts_to_erase",
    accounts.c.closed_at,
    postgresql_where=text("closed_at IS NOT NULL AND erased_at IS NULL AND joined_to IS NULL"),
)

clients = Table(
    "clients",
    metadata,
    Column("id", Text, primary_key=True),
    Column("name", Text, nullable=False),
    Column("secret_hash", Text),
    Column("auth_methods", Words, nullable=False),
    Column("redirect_uris", Words, nullable=False),
    Column("post_logout_uris", Words, nullable=False),
    Column("grants", Words, nullable=False),
    Column("scopes", Words, nullable=False),
    Column("first_party", Boolean, nullable=False),
    Column("channel", Text, nullable=False),
    Column("department", Text),
    Column("organisation", Text),
    Column("ends_at", Moment),
    Column("is_disabled", Boolean, nullable=False),
    Column("jwks", JSONB(none_as_null=True)),
    Column("require_par", Boolean, nullable=False),
    Column("id_token_alg", Text, nullable=False),
    Column("userinfo_alg", Text),
    Column("access_token_seconds", Integer),
    Column("refresh_token_seconds", Integer),
    Column("requires_dpop", Boolean, nullable=False),
    Column("subject_type", Text, nullable=False),
    Column("sector", Text),
    Column("backchannel_logout_uri", Text),
    Column("registration_hash", Text),
    Column("hall", Text),
    Column("previous_secret_hash", Text),
    Column("previous_secret_ends_at", Moment),
    Column("last_used_at", Moment),
    Column("use_recorded_since", Moment, nullable=False, server_default=text("now()")),
    Column("generation", Integer, nullable=False, server_default="0"),  # see `Client.generation`
)

browser_sessions = Table(
    "browser_sessions",
    metadata,
    Column("secret_hash", Text, primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False, index=True),
    Column("channel", Text, nullable=False),
    Column("signed_in_at", Moment, nullable=False),
    Column("seen_at", Moment, nullable=False),
    Column("signed_in_for", Text),  # hash of the authorization request that this sign-in was for
    Column("amr", Words, nullable=False, server_default="{pwd}"),
    Column("sid", Text, nullable=False, unique=True),
    Column("browser", Text),  # "Firefox, Windows"
    Column("proved_at", Moment),  # null if the person has proved at the sign-in who they are
)

consents = Table(
    "consents",
    metadata,
    Column("subject", Text, ForeignKey("accounts.subject"), primary_key=True),
    Column("client_id", Text, ForeignKey("clients.id"), primary_key=True),
    Column("scopes", Words, nullable=False),
    Column("given_at", Moment, nullable=False),
    # the `sub` by which a site that may report cases knows the person. A pairwise subject cannot be reversed
    Column("reported_sub", Text),
)
Index(
    "consents_by_reported_sub",
    consents.c.client_id,
    consents.c.reported_sub,
    unique=True,
    postgresql_where=consents.c.reported_sub.is_not(None),
)

authorization_codes = Table(
    "authorization_codes",
    metadata,
    Column("code_hash", Text, primary_key=True),
    Column("client_id", Text, ForeignKey("clients.id"), nullable=False),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False),
    Column("redirect_uri", Text, nullable=False),
    Column("scope", Text, nullable=False),
    Column("nonce", Text),
    Column("code_challenge", Text, nullable=False),
    Column("signed_in_at", Moment, nullable=False),
    Column("expires_at", Moment, nullable=False),
    Column("claims", JSONB(none_as_null=True)),
    Column("dpop_jkt", Text),
    Column("amr", Words, nullable=False, server_default="{pwd}"),
    Column("sid", Text),
)

# requests for a sign-in that clients have sent directly to the provider (RFC 9126)
pushed_requests = Table(
    "pushed_requests",
    metadata,
    Column("uri_hash", Text, primary_key=True),
    Column("client_id", Text, ForeignKey("clients.id"), nullable=False),
    Column("parameters", Text, nullable=False),  # form-encoded, without the client's credentials
    Column("is_opened", Boolean, nullable=False),
    Column("expires_at", Moment, nullable=False),
    Column("answer", LargeBinary),  # encrypted; the browser may come again for it
)

# the signed assertions with which clients have authenticated. Each is stored until it would have expired, to prevent
# replay
client_assertions = Table(
    "client_assertions",
    metadata,
    Column("client_id", Text, ForeignKey("clients.id"), primary_key=True),
    Column("jti_hash", Text, primary_key=True),
    Column("expires_at", Moment, nullable=False),
)

initial_access_tokens = Table(
    "initial_access_tokens",
    metadata,
    Column("token_hash", Text, primary_key=True),
    Column("uses_left", Integer, nullable=False),
    Column("expires_at", Moment, nullable=False),
)

token_families = Table(
    "token_families",
    metadata,
    Column("id", Text, primary_key=True),
    Column("client_id", Text, ForeignKey("clients.id"), nullable=False),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False, index=True),
    Column("scope", Text, nullable=False),
    Column("signed_in_at", Moment, nullable=False),
    Column("created_at", Moment, nullable=False),
    Column("code_hash", Text, unique=True),
    Column("revoked_at", Moment),
    Column("dpop_jkt", Text),
    Column("claims", JSONB(none_as_null=True)),
    Column("amr", Words, nullable=False, server_default="{pwd}"),
    Column("sid", Text, index=True),
    # HMACs of the personal data that was disclosed to the client, in ID tokens and from userinfo
    Column("told", Words, nullable=False, server_default="{}"),
)

# a used token is stored until its family ends, for reuse detection
refresh_tokens = Table(
    "refresh_tokens",
    metadata,
    Column("token_hash", Text, primary_key=True),
    Column("family_id", Text, ForeignKey("token_families.id", ondelete="CASCADE"), nullable=False, index=True),
    Column("expires_at", Moment, nullable=False),
    Column("spent_at", Moment),
    Column("successor", LargeBinary),  # used tokens only: the next token, encrypted with this one
)

revoked_access_tokens = Table(
    "revoked_access_tokens",
    metadata,
    Column("jti", Text, primary_key=True),
    Column("expires_at", Moment, nullable=False),
)

signing_keys = Table(
    "signing_keys",
    metadata,
    Column("kid", Text, primary_key=True),
    Column("public_jwk", JSONB, nullable=False),
    Column("private_key", LargeBinary, nullable=False),
    Column("created_at", Moment, nullable=False),
    Column("alg", Text, nullable=False),
    Column("current_from", Moment, nullable=False),
)

# the public parts of retired keys, which are no longer published. With them, old ID tokens still work as
# `id_token_hint`
former_signing_keys = Table(
    "former_signing_keys",
    metadata,
    Column("kid", Text, primary_key=True),
    Column("public_jwk", JSONB, nullable=False),
    Column("removed_at", Moment, nullable=False),
)

# encrypted secrets
sealed_secrets = Table(
    "sealed_secrets",
    metadata,
    Column("name", Text, primary_key=True),
    Column("sealed", LargeBinary, nullable=False),
)

# DPoP proofs, with which clients have shown that they have a key. Each is stored as long as it would be accepted, to
# prevent replay
dpop_proofs = Table(
    "dpop_proofs",
    metadata,
    Column("id", Text, primary_key=True),
    Column("expires_at", Moment, nullable=False, index=True),
)

web_sessions = Table(
    "web_sessions",
    metadata,
    Column("secret_hash", Text, primary_key=True),
    Column("client_id", Text, ForeignKey("clients.id"), nullable=False),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False, index=True),
    Column("family_id", Text, ForeignKey("token_families.id", ondelete="CASCADE"), nullable=False, index=True),
    Column("tokens", LargeBinary, nullable=False),
    Column("access_token_expires_at", Moment, nullable=False),
    Column("created_at", Moment, nullable=False),
    Column("seen_at", Moment, nullable=False),
    Column("sid", Text, index=True),
)
