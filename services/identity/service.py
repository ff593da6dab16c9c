"""The Nameko service `identity`. It combines the RPC methods and timers of all its parts, and adds some that belong to
none of them."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import psycopg2
from nameko.extensions import DependencyProvider

from chassis.db import startup_log
from chassis.db.database import Session
from chassis.runtime.dead_letter_entrypoints import DeadLetterEntrypoints
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import timer
from chassis.util import clock
from chassis.util.poll_intervals import scaled
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import NotPermitted, ServiceUnavailable
from services.identity import commands, queries
from services.identity.authentication.auth_factors.service import FactorEntrypoints
from services.identity.authentication.counter_presence.service import PresenceEntrypoints
from services.identity.authentication.otp.service import CodeEntrypoints
from services.identity.authentication.push_endpoints.service import EndpointEntrypoints
from services.identity.authentication.security_notices.service import NoticeEntrypoints
from services.identity.authentication.sessions.service import SessionEntrypoints
from services.identity.authentication.upstreams import login_buttons
from services.identity.broker import permissions
from services.identity.broker.connections import ConnectionCloser
from services.identity.broker.management import Management
from services.identity.clients.service import ClientEntrypoints
from services.identity.core import metrics
from services.identity.core.audit_log.service import AccessLogEntrypoints
from services.identity.delegation.companies.service import CompanyEntrypoints
from services.identity.delegation.mandate_requests.service import MandateRequestEntrypoints
from services.identity.delegation.mandates.service import MandateEntrypoints
from services.identity.delegation.postal_addresses.service import PostalEntrypoints
from services.identity.diagnostics.service import DiagnosticEntrypoints
from services.identity.login.form_recovery.service import FormRecoveryEntrypoints
from services.identity.login.service import SignInEntrypoints
from services.identity.notices import store as notices
from services.identity.oauth.service import ProtocolEntrypoints
from services.identity.oauth.web_sessions.service import WebSessionEntrypoints
from services.identity.people.access_disputes.service import AccessDisputeEntrypoints
from services.identity.people.account_recovery.service import RecoveryEntrypoints
from services.identity.people.initial_setup.service import NewPlatformEntrypoints
from services.identity.people.person_search.service import PersonSearchEntrypoints
from services.identity.people.persons.service import PersonEntrypoints
from services.identity.people.staff.service import StaffEntrypoints
from services.identity.settings import IdentitySettings


class ConnectionCloserProvider(DependencyProvider):
    """Gives each call of the service the same `ConnectionCloser`, because this object must remember which connections
    to the message broker it has seen."""

    def setup(self) -> None:
        settings: IdentitySettings = self.container.config["settings"]
        self._management = Management(settings.broker_management_url.get_secret_value(), settings.vhost)
        longest = timedelta(seconds=settings.broker_token_seconds + settings.broker_grace_seconds)
        self._closer = ConnectionCloser(self._management, longest, settings.broker_user)

    def get_dependency(self, worker_ctx: Any) -> ConnectionCloser:
        return self._closer

    def stop(self) -> None:
        self._management.close()


class IdentityService(
    AccessLogEntrypoints,
    ClientEntrypoints,
    CodeEntrypoints,
    CompanyEntrypoints,
    DiagnosticEntrypoints,
    EndpointEntrypoints,
    FactorEntrypoints,
    AccessDisputeEntrypoints,
    MandateEntrypoints,
    MandateRequestEntrypoints,
    NoticeEntrypoints,
    ProtocolEntrypoints,
    PersonEntrypoints,
    PersonSearchEntrypoints,
    PostalEntrypoints,
    PresenceEntrypoints,
    RecoveryEntrypoints,
    SessionEntrypoints,
    SignInEntrypoints,
    StaffEntrypoints,
    NewPlatformEntrypoints,
    FormRecoveryEntrypoints,
    WebSessionEntrypoints,
    DeadLetterEntrypoints,
):
    name = "identity"
    connection_closer: ConnectionCloser = ConnectionCloserProvider()

    def measure_waiting(self, session: Session) -> None:
        super().measure_waiting(session)
        seen = notices.load_snapshot(session)
        login_buttons.update_cache(seen.upstreams)
        metrics.logout_notice_oldest_seconds.set((clock.now() - seen.oldest).total_seconds() if seen.oldest else 0)

    @rpc
    def note_start(self, process: str, commit: str, fingerprints: dict[str, str], key_name: str) -> None:
        """Save with which release and settings a process was started (`chassis.db.startup_log`). The gateway calls
        this, because it has no database of its own."""
        if self.actor != SYSTEM:
            raise NotPermitted("note_start")
        try:
            startup_log.save(self.database.url, process, commit, fingerprints, key_name)
        except psycopg2.Error as error:
            raise ServiceUnavailable("database") from error

    @timer(interval=600, ends_things=True)
    def remove_expired(self) -> None:
        commands.remove_expired(self.database, clock.now())

    @timer(interval=5)
    def watch_broker(self) -> None:
        """Close connections to the message broker that must not stay open. This also runs if no client is connected,
        because an alert must be sent when the broker has not responded for a long time."""
        with self.database.transaction() as transaction:
            clients = queries.list_subscribers(transaction)
        # do this outside the transaction, because the broker may take long to respond
        self.connection_closer.check(clients, clock.now())

    @timer(interval=scaled(60))
    def judge_broker_rights(self) -> None:
        permissions.check_permissions(self.settings.broker_management_url.get_secret_value(), self.settings.vhost)
