"""The entrypoints for departments' own systems."""

from __future__ import annotations

from typing import Any

from chassis.runtime.rpc import rpc
from onehall.contracts.errors import LocalRunsOnly
from services.cases.core.base import rpc_in_transaction
from services.cases.integrations import case_trace, sample_events
from services.cases.integrations.case_system_officials.service import OfficialEntrypoints
from services.cases.integrations.case_systems.service import SystemEntrypoints
from services.cases.integrations.webhooks.service import WebhookEntrypoints


class IntegrationEntrypoints(OfficialEntrypoints, SystemEntrypoints, WebhookEntrypoints):
    get_case_events = rpc_in_transaction(case_trace.get_case_events)

    @rpc
    def trigger_event(self, subscription: str, event_type: str) -> dict[str, Any]:
        """Send an event of this type to a subscription, so that developers can test their client. Only for local
        runs."""
        if self.settings.is_production:
            raise LocalRunsOnly
        with self.transaction() as tx:
            return sample_events.trigger_event(tx, subscription, event_type)
