"""Fingerprints (HMACs) of a process's settings. By comparing them, one can see later that a setting was changed,
without seeing its value.

The hashes have a key, a secret that is stored in no database. So somebody who reads the hashes there cannot find a
value by guessing.
"""

from __future__ import annotations

import hmac
import os

from pydantic_settings import BaseSettings

from chassis.config.settings import variables_of

KEY = ""
"""The name under which the hash of an empty value is stored. This hash changes only when the key of the hashes changes,
so it shows whether the key has changed."""

_PER_REPLICA = {"ONEHALL_HTTP_PORT", "ONEHALL_HTTP_HOST"}


def fingerprints(settings: type[BaseSettings], key_name: str) -> dict[str, str]:
    """Return a hash for each setting of this class, by the name of its environment variable. The hashes use the value
    of the variable `key_name` as their key."""
    key = os.environ.get(key_name, "").encode()
    values = {name: os.environ.get(name, "") for name in variables_of(settings) - _PER_REPLICA - {key_name}}
    return {name: hmac.digest(key, value.encode(), "sha256").hex() for name, value in (values | {KEY: ""}).items()}


def changed(before: dict[str, str], after: dict[str, str], key_name: str) -> list[str]:
    """Return the names of the settings whose value has changed between two starts, by comparing their hashes.

    If the key of the hashes has changed, they cannot be compared, and only the name of the key is returned. Settings
    that only one of two releases knows are left out, because nobody has changed them.
    """
    if before.get(KEY) != after.get(KEY):
        return [key_name]
    return [name for name in sorted(before.keys() & after.keys()) if before[name] != after[name]]
