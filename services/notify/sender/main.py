"""Starts the process that sends messages until it gets SIGTERM: `python -m services.notify.sender`."""

from __future__ import annotations

import asyncio

from chassis.config import settings
from chassis.db import deadlines, schema_check, startup_log
from chassis.db.database import Database
from chassis.db.pg_listener import Listener
from chassis.domain.city_replica import COPY
from chassis.observability import logs, tracing
from onehall.contracts import security
from services.notify import city
from services.notify.bounces.poller import BounceReader
from services.notify.bulletins import cross_posts
from services.notify.channels.base import Connected
from services.notify.channels.smpp import Smpp
from services.notify.contact_and_case_client import open_directory
from services.notify.custom_templates.cache import TemplateCache
from services.notify.custom_templates.commands import TEST
from services.notify.deliveries import NOTIFICATION
from services.notify.gateway_api_client import open_api
from services.notify.kinds.topics import DIGEST
from services.notify.otp_client import CodeClient
from services.notify.security_notice_client import NoticeClient
from services.notify.sender.content_lookup import Codes, Contents, ForStaff, Notices, Notifications, TemplateTests
from services.notify.sender.cross_post_content import Bulletins
from services.notify.sender.digest_rendering import Digests
from services.notify.sender.night_hours import Night
from services.notify.sender.provider_factory import (
    fallbacks,
    list_daily_limits,
    list_demo_numbers,
    open_channels,
    warn_of_missing_sms,
)
from services.notify.sender.quiet_hours import STAFF
from services.notify.sender.receipt_listener import ReceiptListener
from services.notify.sender.settings import SenderSettings
from services.notify.sender.sms_replies import Replies
from services.notify.sender.smtp_health_check import run_health_checks
from services.notify.sender.worker import DeliverySender

_CONNECTIONS = 3


def contents_of(database: Database, configuration: SenderSettings) -> dict[str, Contents]:
    """Return for each kind of delivery the object that finds its text and its address."""
    api_url, secret = configuration.api_url, configuration.notify_client_secret.get_secret_value()
    api = open_api(api_url, secret)
    directory, texts = open_directory(api_url, secret), TemplateCache(database)
    night = Night.of(configuration.night_hours, configuration.time_zone)
    notices = {channel: NoticeClient(api, channel) for channel in (security.MAIL, security.SMS)}
    return {
        NOTIFICATION: Notifications(directory, configuration.base_url, texts, night),
        STAFF: ForStaff(configuration.robot_of, directory, configuration.base_url, night),
        TEST: TemplateTests(directory, configuration.base_url, texts),
        DIGEST: Digests(directory, configuration.base_url, texts, night),
        "code": Codes(CodeClient(api), configuration.base_url),
        "notice": Notices(notices, configuration.base_url),
        cross_posts.KIND: Bulletins(database, configuration.base_url),
    }


async def run(database: Database, configuration: SenderSettings) -> None:
    api_url, secret = configuration.api_url, configuration.notify_client_secret.get_secret_value()
    directory = open_directory(api_url, secret)
    receiving, replies = ReceiptListener(database), Replies(open_api(api_url, secret), Smpp.name)
    warn_of_missing_sms(configuration)
    channels = open_channels(configuration, receiving.take, replies.take)
    sender = DeliverySender(
        database,
        channels,
        contents_of(database, configuration),
        lease_seconds=configuration.mail_lease_seconds,
        fallbacks=fallbacks(channels),
        daily_limits=list_daily_limits(configuration),
        demo_numbers=list_demo_numbers(configuration),
        mark_unreachable=directory.mark_unreachable,
    )
    if configuration.imap_host:
        BounceReader(configuration, database, directory.mark_unreachable).start()
    wakes = {"deliveries": sender.wake_soon, "codes": sender.wake}
    listening = [asyncio.create_task(Listener(database.url, name, wake).run()) for name, wake in wakes.items()]
    saving = asyncio.create_task(receiving.run())
    everyone = [provider for each in channels.values() for provider in each]
    for provider in everyone:
        if isinstance(provider, Connected):
            provider.start()
    listening.append(asyncio.create_task(run_health_checks(everyone)))
    await asyncio.to_thread(COPY.reload, database)
    listening.append(asyncio.create_task(city.follow(database)))
    await sender.serve(configuration.http_host, configuration.http_port)
    for each in listening:
        each.cancel()
    for provider in everyone:
        await provider.close()
    await receiving.finish()
    saving.cancel()


def main() -> None:
    logs.configure("sender-notify")
    configuration = settings.load(SenderSettings)
    deadlines.enforce()
    schema_check.enforce("notify")
    startup_log.record_start(SenderSettings, "notify")
    with tracing.exporting("sender-notify"):
        asyncio.run(run(Database(settings.database_url("notify"), _CONNECTIONS), configuration))
