"""The settings that only the service `identity` has."""

from __future__ import annotations

from typing import Self

from pydantic import Field, SecretStr, field_validator, model_validator

from chassis.config.settings import BrokerManagementSettings, EncryptionKey, RpcSettings


class IdentitySettings(RpcSettings, BrokerManagementSettings):
    """The settings of the service `identity`. `cookie_key` encrypts its secret data: 32 bytes, as base64url."""

    cookie_key: EncryptionKey = Field(
        description=(
            "32 bytes in base64url; encrypts stored tokens, signing keys, ID numbers, phone numbers, email addresses "
            "and the cookie of a sign-in that is not finished"
        )
    )
    other_cookie_key: EncryptionKey | None = Field(
        default=None,
        description=(
            "a second key, only while `ONEHALL_COOKIE_KEY` is rotated. It can decrypt what it has encrypted before, "
            "but encrypts nothing new ([how](docs/operate/run/keys.md#rotate-a-key)). Without it, forms that were "
            "opened before the rotation are refused"
        ),
    )
    registry_url: str | None = Field(
        default=None,
        pattern=r"^https?://[^/]+$",
        description=(
            "the URL of the population register (`https://host`). Without it, people can confirm their identity only "
            "at a counter ([levels of assurance](docs/operate/run/accounts.md#levels-of-assurance))"
        ),
    )
    registry_client_id: str = Field(default="onehall", description="our client id at the population register")
    registry_client_secret: SecretStr | None = Field(
        default=None, description="our secret at the population register; required with `ONEHALL_REGISTRY_URL`"
    )
    company_registry_url: str | None = Field(
        default=None,
        pattern=r"^https?://\S+$",
        description=(
            "the URL of the company register (`https://host`). Without it, only clerks confirm who represents a "
            "[company](docs/operate/run/companies.md)"
        ),
    )
    company_registry_client_id: str = Field(default="onehall", description="our client id at the company register")
    company_registry_client_secret: SecretStr | None = Field(
        default=None, description="our secret at the company register; required with `ONEHALL_COMPANY_REGISTRY_URL`"
    )
    recovery_wait_hours: int = Field(
        default=24,
        ge=1,
        le=720,
        description=(
            "how long a [recovery](docs/develop/reasons/identity.md#recovery) of an account is delayed if the person "
            "lacks one of the required proofs of ownership. Until then the account's owner can stop it"
        ),
    )
    recovery_long_wait_hours: int = Field(
        default=72,
        ge=1,
        le=720,
        description=(
            "how long an account recovery is delayed if the person lacks two of the required proofs of ownership"
        ),
    )
    access_log_years: int = Field(default=10, ge=3, le=100, description="how long entries of the access log are kept")
    look_report_days: int = Field(
        default=15, ge=1, le=90, description="how soon auditors must reply to a citizen's report about the access log"
    )
    signing_key_days: int = Field(
        default=90, ge=1, le=3650, description="after how many days new signing keys replace the old ones"
    )
    wechat_app_id: str = ""
    broker_token_seconds: int = Field(
        default=600, ge=1, le=3600, description="how long a token for the broker is valid"
    )
    broker_grace_seconds: int = Field(
        default=30,
        ge=1,
        le=600,
        description="how long a client may stay connected to the broker after its token has expired",
    )

    @field_validator(
        "registry_url",
        "registry_client_secret",
        "company_registry_url",
        "company_registry_client_secret",
        mode="before",
    )
    @classmethod
    def _take_nothing_for_none(cls, value: object) -> object:
        """Treat an empty text like a missing setting, because Compose passes settings that are not set as empty
        texts."""
        return None if value == "" else value

    @model_validator(mode="after")
    def _require_https(self) -> Self:
        """Require https for the registers, because names and ID numbers are sent there. Only a local platform
        may use http."""
        for name, url, secret in (
            ("REGISTRY", self.registry_url, self.registry_client_secret),
            ("COMPANY_REGISTRY", self.company_registry_url, self.company_registry_client_secret),
        ):
            if url and secret is None:
                raise ValueError(f"ONEHALL_{name}_CLIENT_SECRET is missing")
            if url and self.environment == "production" and not url.startswith("https://"):
                raise ValueError(f"ONEHALL_{name}_URL must be https")
        return self
