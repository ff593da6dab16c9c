"""Says which environment variables each process gets: those of its own settings and the URL of its own database, and no
others."""

from __future__ import annotations

from functools import cache

from chassis.config import demo_mode
from chassis.config.settings import ProcessSettings, variables_of
from chassis.observability.tracing_settings import TracingSettings
from chassis.relay.settings import RelaySettings
from chassis.util import poll_intervals
from chassis.webhooks.settings import WebhookSettings
from gateway.official_seals.settings import SealerSettings
from gateway.settings import GatewaySettings
from onehall.contracts.topology import Process, processes
from services.cases.documents.registries.settings import RegistrySettings
from services.cases.settings import CasesSettings
from services.identity.notices.settings import NoticeSettings
from services.identity.settings import IdentitySettings
from services.notify.sender.settings import SenderSettings
from services.notify.settings import NotifySettings
from services.rating.settings import RatingSettings

SETTINGS: dict[str, type[ProcessSettings]] = {
    "chassis.relay": RelaySettings,
    "chassis.webhooks": WebhookSettings,
    "services.cases": CasesSettings,
    "services.cases.registries": RegistrySettings,
    "services.identity": IdentitySettings,
    "services.identity.notices": NoticeSettings,
    "services.notify": NotifySettings,
    "services.notify.sender": SenderSettings,
    "services.rating": RatingSettings,
    "gateway": GatewaySettings,
    "gateway.official_seals": SealerSettings,
}
"""The class that reads a process's settings, by the Python module that the process runs."""

OAUTH = {"identity", "gateway"}
"""The processes that use OAuth with Authlib: `identity` issues tokens, and the gateway gets them. Authlib itself reads
an environment variable that allows plain HTTP, so it is in no class of settings."""


def needs(process: Process) -> frozenset[str]:
    """Return the names of the environment variables that the process reads. They are taken from the class of its
    settings, because a separate list would soon be out of date."""
    names = {*variables_of(settings_of(process)), *variables_of(TracingSettings), demo_mode.VARIABLE}
    if process.name in OAUTH:
        names.add("AUTHLIB_INSECURE_TRANSPORT")
    if process.name == "gateway":
        names |= {demo_mode.LIBRARY_VARIABLE, demo_mode.MESSAGES_VARIABLE, demo_mode.COMMAND_PREFIX_VARIABLE}
    # relays keep their intervals: if all of them polled the management plugin faster, it would keep the broker busy
    if process.module != "chassis.relay":
        names.add(poll_intervals.VARIABLE)
    database = process.database
    return frozenset(names | {f"ONEHALL_{database.upper()}_DATABASE_URL"} if database else names)


@cache
def all_needs() -> frozenset[str]:
    """Return the names of all environment variables that at least one process reads."""
    return frozenset().union(*map(needs, processes()))


def settings_of(process: Process) -> type[ProcessSettings]:
    return SETTINGS[process.module]
