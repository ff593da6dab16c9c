"""The settings of the object store for files, for all processes that use it."""

from __future__ import annotations

import json
from typing import Any

from pydantic import Field, SecretStr, field_validator

from chassis.config.settings import EncryptionKey, ProcessSettings


class FileSettings(ProcessSettings):
    files_url: str = Field(
        pattern=r"^(file|s3|memory)://",
        description=(
            "where uploaded files are stored, `file:///folder` or `s3://bucket/prefix`. All replicas must use the same "
            "store"
        ),
    )
    files_secret: SecretStr = Field(
        default=SecretStr("{}"),
        description=(
            "options of the file system of `ONEHALL_FILES_URL` as JSON (`fsspec`; for S3 `key`, `secret`, "
            "`endpoint_url`, ...; `{}` uses the machine's IAM role)"
        ),
    )
    files_bucket_in_host: bool = Field(
        default=False,
        description=(
            "`true` if the S3 server expects the bucket in the host name (`bucket.server`) and not in the path, as "
            "Alibaba, Huawei and newer buckets of Tencent do. `endpoint_url` still names the server alone"
        ),
    )
    files_key: EncryptionKey = Field(
        description="32 bytes in base64url. This key [encrypts stored files](docs/operate/run/keys.md)"
    )
    other_files_key: EncryptionKey | None = Field(
        default=None,
        description=(
            "a second key, only while `ONEHALL_FILES_KEY` is [rotated](docs/operate/run/keys.md#rotate-a-key). It only "
            "decrypts"
        ),
    )

    @property
    def files_options(self) -> dict[str, Any]:
        options: dict[str, Any] = json.loads(self.files_secret.get_secret_value() or "{}")
        if self.files_bucket_in_host:
            configured = options.get("config_kwargs", {})
            options["config_kwargs"] = configured | {"s3": configured.get("s3", {}) | {"addressing_style": "virtual"}}
        return options

    @field_validator("files_secret")
    @classmethod
    def _require_options(cls, value: SecretStr) -> SecretStr:
        try:
            json.loads(value.get_secret_value() or "{}").items()
        except ValueError, AttributeError:
            # the message does not show the value, since it holds keys
            raise ValueError("it must be a JSON object") from None
        return value

    @field_validator("files_key", "other_files_key")
    @classmethod
    def _require_usable(cls, value: SecretStr | None) -> SecretStr | None:
        if value and value.get_secret_value().startswith("sm4:"):
            raise ValueError("files are encrypted with AES only: leave out `sm4:`")
        return value
