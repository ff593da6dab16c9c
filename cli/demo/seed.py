"""Seeds the demo's accounts, clients, subscriptions, service guides and standard texts, for `onehall demo seed`."""

from __future__ import annotations

import os
from datetime import UTC, datetime

import click

from chassis.config import demo_mode
from chassis.config.settings import database_url
from chassis.db.database import Database
from cli.common.i18n import current_language
from cli.common.identity_context import identity_call
from cli.common.settings_and_databases import OperatorSettings
from cli.demo.guides import seed_guides
from cli.demo.offers import seed_offer
from cli.demo.records import seed_record_registers
from cli.demo.signing import seed_rule
from services.cases.casework.standard_texts.demo import seed_texts
from services.cases.core.partners.demo import seed_partner
from services.cases.documents.evidence_sources.demo import seed_registers
from services.cases.integrations.subscriptions import commands as subscriptions
from services.identity import commands
from services.identity.core.accounts.domain import DemoDataInProduction
from services.identity.core.store import set_default_language
from services.identity.demo import COMPANY_OWNER, DEPARTMENTS


def create(settings: OperatorSettings) -> None:
    if settings.notify_client_secret is None:
        raise click.ClickException("ONEHALL_NOTIFY_CLIENT_SECRET is missing")
    notify_secret = settings.notify_client_secret.get_secret_value()
    now = datetime.now(UTC)
    try:
        commands.seed_demo(identity_call(), notify_secret, demo_mode.get_library_url())
    except DemoDataInProduction as error:
        message = "everybody knows the password of the demo accounts, so they are created on local platforms only"
        raise click.ClickException(message) from error
    database = Database(database_url("cases"), pool_size=1)
    if seed_guides(database):
        from cli.demo.paper_forms import seed_paper_forms  # only a new demo needs the reader and the review

        seed_paper_forms(database)
        with identity_call().transaction() as tx:
            # the emails about the company and the offer leave as soon as the platform runs
            set_default_language(tx.session, [COMPANY_OWNER], current_language())
    seed_offer(database)
    seed_rule(database)
    with database.transaction() as session:
        for department in DEPARTMENTS:
            subscriptions.add_own_subscription(
                session, department, demo_mode.SUBSCRIPTION, demo_mode.SUBSCRIPTION_CREATOR, now
            )
        seed_registers(session, os.environ.get("ONEHALL_DEMO_REGISTERS_URL"), now)
        seed_record_registers(session, os.environ.get("ONEHALL_DEMO_REGISTERS_URL"))
        seed_partner(session, now)
        seed_texts(session, DEPARTMENTS, now)
