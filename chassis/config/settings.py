"""Reads the settings of a process from the environment. They are read once at the start into one immutable object, and
one error names everything that is missing."""

from __future__ import annotations

import os
import re
import sys
from functools import cached_property
from typing import Annotated, Literal
from urllib.parse import unquote, urlsplit

from pydantic import AfterValidator, Field, SecretStr, ValidationError
from pydantic_settings import BaseSettings, SettingsConfigDict

from chassis.config import demo_mode
from chassis.util import time_zones
from chassis.util.state_folder import state_folder
from onehall.contracts.encodings import decode_setting


def _require_key(key: SecretStr) -> SecretStr:
    """Return an encryption key unchanged. Raise `InvalidEncryptionKey` if it is no such key, so that this is found at
    the start, and not when the key is first needed."""
    # imported here, because the relays have no such key, and need no cryptography
    from chassis.crypto.encryption import derive

    derive(key.get_secret_value(), "settings")
    return key


def _require_url(url: str) -> str:
    try:
        parts = urlsplit(url)
        is_valid = parts.port is None or parts.port > 0
    except ValueError:
        is_valid = False
    if not is_valid:
        # without the value, because it may contain a password
        raise ValueError("its port must be a number from 1 to 65535")
    return url


def _require_secret_url(url: SecretStr) -> SecretStr:
    _require_url(url.get_secret_value())
    return url


def _require_zone(name: str) -> str:
    if name not in time_zones.names():
        raise ValueError("there is no such time zone; write it like `Asia/Shanghai`")
    return name


EncryptionKey = Annotated[SecretStr, AfterValidator(_require_key)]
"""The type of a setting with a key that encrypts values (`chassis.crypto.encryption`): 32 bytes in base64url, perhaps
with `sm4:` in front."""

BaseUrl = Annotated[str, AfterValidator(_require_url), Field(pattern=r"^https?://[^/]+$")]
"""The type of a setting with the URL of a server, without a path and without a slash at the end."""

TimeZone = Annotated[str, AfterValidator(_require_zone)]

SecretUrl = Annotated[SecretStr, AfterValidator(_require_secret_url)]
"""The type of a setting with a URL that contains a password."""


def _require_path_secret(secret: SecretStr) -> SecretStr:
    if not re.fullmatch(r"|[A-Za-z0-9_-]{20,}", secret.get_secret_value()):
        raise ValueError("it needs 20 characters or more, only letters, digits, `-` and `_`")
    return secret


PathSecret = Annotated[SecretStr, AfterValidator(_require_path_secret)]
"""The type of a setting with a secret that is a part of a URL. It may be empty."""


class ProcessSettings(BaseSettings):
    """The settings that every process has, even if it does not use the message broker.

    An empty setting counts as not set, because Compose passes unset variables on as empty ones.
    """

    model_config = SettingsConfigDict(env_prefix="ONEHALL_", env_ignore_empty=True, frozen=True, extra="ignore")

    environment: Literal["local", "production"] = Field(
        description="`production` or `local`. Demo accounts exist in `local` only"
    )
    base_url: BaseUrl = Field(
        description=(
            "the public URL of the platform, without a slash at the end. It is also the issuer of every token. "
            "Changing it ends every session and token"
        )
    )
    http_host: str = Field(
        default="127.0.0.1",
        description="the IP address on which a process serves `/metrics`, `/healthz`, `/readyz` and RPC over HTTP",
    )
    http_port: int = Field(default=0, description="the port of `ONEHALL_HTTP_HOST`; 0 means any free port")

    @property
    def is_production(self) -> bool:
        return self.environment == "production"

    @property
    def is_demo(self) -> bool:
        return not self.is_production and demo_mode.is_demo()

    @cached_property
    def _hash(self) -> int:
        return hash((type(self), *(getattr(self, name) for name in type(self).model_fields)))

    def __hash__(self) -> int:
        """Return a hash that is calculated only once. Many calls find something by the settings, such as the rules of
        time limits, and there are dozens of settings."""
        return self._hash


class Settings(ProcessSettings):
    """The settings of processes that use the message broker. A service adds its own fields in a subclass."""

    amqp_uri: SecretUrl = Field(
        min_length=1,
        validation_alias="AMQP_URI",
        description="the URL of the broker, `amqp://` or `amqps://`, with the account of this process",
    )

    @property
    def vhost(self) -> str:
        """The virtual host at the message broker: the path of `AMQP_URI`, or `/` if the path is empty."""
        return unquote(urlsplit(self.amqp_uri.get_secret_value()).path.removeprefix("/")) or "/"

    @property
    def broker_user(self) -> str:
        return unquote(urlsplit(self.amqp_uri.get_secret_value()).username or "guest")


class RpcSettings(Settings):
    """The settings for RPCs between the gateway and the services. Both need them."""

    rpc_secret: SecretStr = Field(
        min_length=16,
        description=(
            "the secret by which services authenticate the gateway and `seals-cases`, which call them over HTTP"
        ),
    )


class BrokerManagementSettings(Settings):
    """The settings of processes that use the management plugin of the message broker."""

    broker_management_url: SecretUrl = Field(
        min_length=1,
        description=(
            "the broker's management plugin, `https://user:password@host:15671`, with the account of `AMQP_URI`. "
            "`chassis.broker_definitions` needs an administrator's account"
        ),
    )


def variables_of(settings: type[BaseSettings]) -> frozenset[str]:
    """Return the names of the environment variables from which a settings class is read."""
    prefix = settings.model_config.get("env_prefix", "")
    fields = settings.model_fields.items()
    return frozenset(str(field.validation_alias or prefix + name).upper() for name, field in fields)


_HOST = r"\[[0-9a-fA-F:.]+\]|[^@:/?\s]*"
_DATABASE = re.compile(rf"postgresql(?:\+psycopg2)?://(?:.*@)?(?:{_HOST})(?::[0-9]{{1,5}})?(?:[/?]\S*)?")


def load[SettingsT: BaseSettings](settings_class: type[SettingsT]) -> SettingsT:
    """Read the settings from the environment. If some are missing or wrong, end the process with one line that names
    all of them."""
    try:
        return settings_class()
    except ValidationError as error:
        sys.exit("settings: " + "; ".join(_describe_error(settings_class, detail) for detail in error.errors()))


def _describe_error(settings_class: type[BaseSettings], detail: object) -> str:
    location, message = detail["loc"], detail["msg"].removeprefix("Value error, ")  # type: ignore[index]
    if not location:
        # a message about several settings contains their names
        return str(message)
    name = str(location[0])
    if name in settings_class.model_fields:
        name = f"{settings_class.model_config.get('env_prefix', '')}{name}"
    return f"{name.upper()}: {message}"


def database_url(service: str) -> str:
    """Return the URL of a service's own database, from `ONEHALL_<SERVICE>_DATABASE_URL`. End the process if it is
    missing or wrong."""
    name = f"ONEHALL_{service.upper()}_DATABASE_URL"
    url = os.environ.get(name)
    if not url:
        sys.exit(f"settings: {name}: Field required")
    if not _DATABASE.fullmatch(url):
        sys.exit(f"settings: {name}: it must have the form postgresql://user:password@host:port/name")
    return url


def load_local_environment() -> None:
    """Set the environment variables for a tool that somebody runs by hand. If `ONEHALL_ENVIRONMENT` is not set, the
    settings are used that set-up has written for the local platform."""
    if "ONEHALL_ENVIRONMENT" in os.environ:
        return
    if not (written := local_environment()):
        sys.exit(
            f"{state_folder() / 'environment'} is missing: run `make up` or `onehall up` first, or set"
            " ONEHALL_ENVIRONMENT and the rest by hand"
        )
    cases = "ONEHALL_CASES_DATABASE_URL"
    if os.environ.get(cases, written.get(cases)) != written.get(cases):
        # this database belongs to another platform, into which no command may publish the demo's items
        os.environ.setdefault(demo_mode.VARIABLE, "off")
    for name, value in written.items():
        os.environ.setdefault(name, value)


def local_environment() -> dict[str, str]:
    """Return the settings that set-up has written for the local platform, or none if it was never started."""
    path = state_folder() / "environment"
    lines = decode_setting(path.read_bytes()).splitlines() if path.is_file() else []
    parts = (line.partition("=") for line in lines if not line.startswith("#"))
    return {name: value for name, separator, value in parts if separator}
