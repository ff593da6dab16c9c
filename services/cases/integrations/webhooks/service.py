"""The entrypoints of webhooks, which deliver the events of subscriptions by HTTP."""

from __future__ import annotations

from chassis.runtime.rpc import rpc
from chassis.runtime.timer import timer
from chassis.util.poll_intervals import scaled
from services.cases.core.base import rpc_in_transaction
from services.cases.integrations.subscriptions.service import SubscriptionEntrypoints
from services.cases.integrations.webhooks import commands, outages, queries


class WebhookEntrypoints(SubscriptionEntrypoints):
    get_subscription_details = rpc_in_transaction(queries.get_details)
    get_webhook = rpc_in_transaction(queries.get_webhook)
    list_attempts = rpc_in_transaction(queries.list_attempts)
    list_deliveries = rpc_in_transaction(queries.list_deliveries)
    retry_delivery = rpc_in_transaction(commands.retry_delivery)
    retry_failed_deliveries = rpc_in_transaction(commands.retry_failed_deliveries)
    resend_delivery = rpc_in_transaction(commands.resend_delivery)

    @rpc
    def rotate_secret(self, name: str) -> dict[str, str]:
        with self.transaction() as tx:
            return commands.rotate_secret(tx, name, self._webhook_cipher())

    pause_webhook = rpc_in_transaction(commands.pause_webhook)
    resume_webhook = rpc_in_transaction(commands.resume_webhook)
    send_test = rpc_in_transaction(commands.send_test)

    @timer(interval=scaled(30))
    def report_webhook_outages(self) -> None:
        with self.transaction() as tx:
            outages.report_outages(tx.session)
