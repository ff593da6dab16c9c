"""The settings that `cases` and `rating` share about their keys."""

from __future__ import annotations

from pydantic import Field, SecretStr
from pydantic_settings import BaseSettings

from chassis.config.settings import ProcessSettings
from chassis.crypto import key_ids
from chassis.crypto.key_ids import KeyKind


class LostKeySettings(ProcessSettings):
    lost_keys: str = Field(
        default="",
        pattern=r"^([0-9a-f]{12}(,[0-9a-f]{12})*)?$",
        description=(
            "the ids of encryption keys that are [lost for good](docs/operate/run/keys.md#if-a-key-is-lost), "
            "with commas between them. Processes then start without them. Nothing is deleted"
        ),
    )


def keys_in(settings: BaseSettings, kind: KeyKind) -> tuple[str, str | None] | None:
    """Return the current key of this kind and the second one of a rotation, or None if there is no current key."""
    variables = {
        f"ONEHALL_{name.upper()}": value.get_secret_value() for name, value in settings if isinstance(value, SecretStr)
    }
    key, other = key_ids.read_keys(variables, kind)
    return (key, other) if key else None
