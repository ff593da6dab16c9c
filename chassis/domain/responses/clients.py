"""OAuth clients, as operators and supervisors see them. Times are in ISO 8601."""

from __future__ import annotations

from typing import Literal, TypedDict

ClientKind = Literal["platform", "website", "app", "kiosk", "system"]
ClientStatus = Literal["enabled", "disabled", "ended"]


class ClientView(TypedDict):
    id: str
    name: str
    kind: ClientKind
    status: ClientStatus
    authentication: Literal["secret", "keys", "none"]
    redirect_uris: list[str]
    post_logout_uris: list[str]
    backchannel_logout_uri: str | None
    grants: list[str]
    scopes: list[str]
    department: str | None
    organisation: str | None
    hall: str | None
    has_registered_itself: bool
    ends_at: str | None
    last_used_at: str | None
    """Up to an hour older than the last use. None says only that no use is recorded since `use_recorded_since`."""
    use_recorded_since: str
    previous_secret_ends_at: str | None
    """Until when the secret before the last rotation works, too. None if it does not."""
    is_read_only: bool
    """It is the platform's own, or has their rights."""
    can_rotate: bool
    can_edit: bool
    can_enable: bool
    can_disable: bool


class ClientPage(TypedDict):
    items: list[ClientView]
    next: str | None


class ClientWithSecret(TypedDict):
    client: ClientView
    secret: str | None
    """Only this response has it, because its hash is stored. None for a public client."""


class ClientDetails(TypedDict):
    """What an operator can change about a client."""

    name: str
    redirect_uris: list[str]
    post_logout_uris: list[str]
    backchannel_logout_uri: str | None


class NewClient(ClientDetails):
    template: str
    id: str
    scopes: list[str]
    department: str | None
    hall: str | None
