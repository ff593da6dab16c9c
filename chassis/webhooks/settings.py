"""The settings of processes that send requests to external URLs. All processes have some more in common."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from pydantic import AfterValidator, Field, FilePath, field_validator

from chassis.config.settings import EncryptionKey, ProcessSettings, Settings
from chassis.webhooks.ssrf_guard import Networks, parse_networks
from onehall.contracts.certificates import certificates_in


def _require_certificates(file: Path) -> Path:
    certificates_in(file)
    return file


class WebhookNetworkSettings(ProcessSettings):
    """The settings of processes that resolve the host of an external URL, such as a webhook."""

    webhook_private_addresses: str = Field(
        default="",
        description=(
            "private networks to which webhooks and logout notices may go, besides public IP addresses, such as "
            "`10.20.0.0/16,fd00::/8`. Everybody who may subscribe to events can then reach every host in these "
            "networks, at port 443 and at ports from 1024 on"
        ),
    )

    @field_validator("webhook_private_addresses")
    @classmethod
    def require_networks(cls, value: str) -> str:
        parse_networks(value)
        return value

    @property
    def webhook_networks(self) -> Networks:
        return parse_networks(self.webhook_private_addresses)


class OutboundSettings(WebhookNetworkSettings):
    """The settings of processes that send requests to external URLs, such as webhooks."""

    webhook_ca_file: Annotated[FilePath, AfterValidator(_require_certificates)] | None = Field(
        default=None,
        description="certificates (PEM) of your own CA, if endpoints use it. The system's CAs are accepted, too",
    )
    webhook_timeout_seconds: float = Field(
        default=10, gt=0, le=60, description="how long an endpoint may take to respond"
    )


class WebhookSettings(OutboundSettings, Settings):
    webhook_key: EncryptionKey = Field(description="32 bytes in base64url; encrypts the secrets that sign webhooks")
    other_webhook_key: EncryptionKey | None = Field(
        default=None,
        description=(
            "a second key, only while `ONEHALL_WEBHOOK_KEY` is rotated. It can decrypt what it has encrypted before, "
            "but encrypts nothing new"
        ),
    )
    webhook_retention_days: int = Field(default=30, ge=1, description="how long finished deliveries are kept")
