"""The settings of a relay, the process that publishes a service's events. The URL of its database is not among them."""

from __future__ import annotations

from pydantic import Field

from chassis.config.settings import BrokerManagementSettings


class RelaySettings(BrokerManagementSettings):
    history_months: int | None = Field(
        default=None,
        ge=1,
        description=(
            "how many whole months of events are kept besides the current one. Without it, all events are "
            "kept ([The event history](docs/operate/run/events.md#the-event-history))"
        ),
    )
