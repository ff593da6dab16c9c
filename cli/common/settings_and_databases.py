"""Reads the settings of the platform that the command line manages, and opens its databases."""

from __future__ import annotations

import functools
import os
from typing import Literal

import click
from pydantic import SecretStr
from pydantic_settings import BaseSettings, SettingsConfigDict

from chassis.config import settings
from chassis.db.database import Database


class OperatorSettings(BaseSettings):
    """The settings that the commands for accounts, clients and keys read from the environment."""

    model_config = SettingsConfigDict(env_prefix="ONEHALL_", env_ignore_empty=True, frozen=True, extra="ignore")

    environment: Literal["local", "production"]
    base_url: settings.BaseUrl
    identity_database_url: SecretStr
    time_zone: settings.TimeZone = "Asia/Shanghai"
    notify_client_secret: SecretStr | None = None
    web_client_secret: SecretStr | None = None
    hall_client_secret: SecretStr | None = None
    app_pages_client_secret: SecretStr | None = None
    cookie_key: SecretStr | None = None
    other_cookie_key: SecretStr | None = None
    webhook_key: SecretStr | None = None
    other_webhook_key: SecretStr | None = None
    cases_key: SecretStr | None = None
    other_cases_key: SecretStr | None = None
    rating_key: settings.EncryptionKey | None = None
    other_rating_key: settings.EncryptionKey | None = None
    files_key: settings.EncryptionKey | None = None
    other_files_key: settings.EncryptionKey | None = None


@functools.cache
def operator_settings() -> OperatorSettings:
    settings.load_local_environment()
    return settings.load(OperatorSettings)


def broker_uri() -> str:
    """Return the URL of the broker. Raise `ClickException` if it is not set in the environment."""
    settings.load_local_environment()
    if uri := os.environ.get("AMQP_URI"):
        return uri
    raise click.ClickException("AMQP_URI is missing: dead letters are read from the broker")


def identity_database() -> Database:
    return Database(operator_settings().identity_database_url.get_secret_value(), pool_size=1)


def cases_database() -> Database:
    return database_of("cases")


def database_of(service: str, pool_size: int = 1) -> Database:
    settings.load_local_environment()
    return Database(settings.database_url(service), pool_size=pool_size)
