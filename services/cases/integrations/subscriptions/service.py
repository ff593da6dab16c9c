"""The entrypoints of departments' subscriptions."""

from __future__ import annotations

from typing import Any

from chassis.crypto.encryption import DataCipher
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import timer
from chassis.util import clock
from chassis.util.poll_intervals import scaled
from chassis.webhooks import signing_secrets
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.integrations.subscriptions import choices, commands, queries, webhooks


class SubscriptionEntrypoints(CasesBase):
    @rpc
    def create_subscription(
        self, name: str, filter_parts: dict[str, list[str]], delivery: str, url: str | None, start: str
    ) -> dict[str, Any]:
        now = clock.now()
        request = commands.prepare(
            self.catalogue, self.actor, name, filter_parts, delivery=delivery, url=url, start=start, now=now
        )
        webhook = webhooks.prepare(url, self._webhook_cipher(), plain_at_loopback=not self.settings.is_production)
        with self.transaction() as tx:
            return commands.create_subscription(tx.session, request, webhook, now)

    list_subscriptions = rpc_in_transaction(queries.list_subscriptions)
    get_subscription = rpc_in_transaction(queries.get_subscription)
    get_subscription_choices = rpc_in_transaction(choices.get_choices)

    @rpc
    def change_subscription(self, name: str, changes: dict[str, Any]) -> dict[str, Any]:
        webhooks.require_url(changes.get("url"), plain_at_loopback=not self.settings.is_production)
        with self.transaction() as tx:
            return commands.change_subscription(tx, name, changes)

    end_subscription = rpc_in_transaction(commands.end_subscription)
    replay_subscription = rpc_in_transaction(commands.replay_subscription)
    resend_event = rpc_in_transaction(commands.resend_event)
    list_replays = rpc_in_transaction(queries.list_replays)
    settle_dead_letters = rpc_in_transaction(commands.settle_dead_letters)
    get_settling = rpc_in_transaction(queries.get_settling)

    @timer(interval=scaled(5), ends_things=True)
    def end_expired_subscriptions(self) -> None:
        """End subscriptions whose agreement has expired. Every replica does this, and finds only what the others have
        left."""
        with self.transaction() as tx:
            commands.end_expired_subscriptions(tx.session)

    @timer(interval=scaled(30))
    def withhold_ratings(self) -> None:
        with self.transaction() as tx:
            commands.withhold_ratings(tx.session)

    @timer(interval=600, ends_things=True)
    def prune_subscriptions(self) -> None:
        with self.transaction() as tx:
            commands.prune_subscriptions(tx.session, tx.now)

    def _webhook_cipher(self) -> DataCipher:
        other = self.settings.other_webhook_key
        return signing_secrets.cipher_for(
            self.settings.webhook_key.get_secret_value(), other.get_secret_value() if other else None
        )
