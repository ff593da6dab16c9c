"""The settings of the process that asks the seal service. It does not use the broker."""

from __future__ import annotations

from pathlib import Path

from pydantic import Field, SecretStr, field_validator

from chassis.domain.official_seal_settings import SealSettings
from gateway.files.settings import FileSettings


class SealerSettings(SealSettings, FileSettings):
    # this process has nothing to do without a seal service
    seal_url: str = Field(pattern=r"^https?://\S+$")
    rpc_secret: SecretStr = Field(min_length=16)
    cases_url: str = Field(pattern=r"^https?://\S+$")
    seal_secret: SecretStr = Field(
        default=SecretStr(""), description="the secret by which the seal service authenticates the platform"
    )
    seal_adapter_file: Path | None = Field(
        default=None,
        description=(
            "a Python file of yours that is an adapter for the seal service, if it does not have [our "
            "interface](docs/integrate/api/results.md#connect-the-seal-service)"
        ),
    )

    @field_validator("seal_adapter_file")
    @classmethod
    def require_file(cls, value: Path | None) -> Path | None:
        if value is not None and not value.is_file():
            raise ValueError(f"there is no file {value}")
        return value
