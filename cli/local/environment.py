"""Makes the environment variables for the processes of a local platform: generated secrets, URLs with their ports, and
the settings that the user has given."""

from __future__ import annotations

import base64
import hmac
import json
import secrets
from collections.abc import Mapping
from urllib.parse import urlsplit

from chassis.config.settings import variables_of
from chassis.crypto.key_ids import KINDS, variable_of
from chassis.observability.tracing_settings import TracingSettings
from cli.local import demo_switch, monitoring
from cli.local.fakes import company_registry, evidence_registries, population_registry, seal_service, sms_provider
from cli.local.state import State
from onehall.contracts import broker_accounts
from onehall.contracts.topology import SERVICES

HOST = "127.0.0.1"
MANAGEMENT_PORT = 15672
"""The port that RabbitMQ's management plugin uses by default."""

SET_BY_YOU = (
    "AMQP_URI",
    "ONEHALL_BROKER_MANAGEMENT_URL",
    *(f"ONEHALL_{service.upper()}_DATABASE_URL" for service in SERVICES),
    "ONEHALL_BASE_URL",
    "ONEHALL_SMTP_HOST",
    "ONEHALL_SMTP_PORT",
    "ONEHALL_MAIL_FROM",
    "ONEHALL_SMS_URL",
    "ONEHALL_SMS_SECRET_ID",
    "ONEHALL_SMS_SECRET_KEY",
    "ONEHALL_SMS_REGION",
    "ONEHALL_SMS_APP_ID",
    "ONEHALL_SMS_SIGN_NAME",
    "ONEHALL_SMS_TEMPLATES",
    "ONEHALL_SMS_NOTICE_TEMPLATES",
    "ONEHALL_SMS_NOTICE_SIGN_IN_TEMPLATES",
    "ONEHALL_SMS_NOTICE_MANDATE_TEMPLATES",
    "ONEHALL_SMS_NOTICE_CREDENTIALS_TEMPLATES",
    "ONEHALL_SMS_NOTICE_RECOVERY_TEMPLATES",
    "ONEHALL_SMS_RECOVERY_TEMPLATES",
    "ONEHALL_SMS_INVITATION_TEMPLATES",
    "ONEHALL_SMS_TAKEN_TEMPLATES",
    "ONEHALL_SMS_NEWS_TEMPLATES",
    "ONEHALL_SMS_ANSWER_TEMPLATES",
    "ONEHALL_SMS_OFFER_TEMPLATES",
    "ONEHALL_SMS_COMPANY_TEMPLATES",
    "ONEHALL_SMS_RECORD_TEMPLATES",
    "ONEHALL_SMS_GUARDIAN_TEMPLATES",
    "ONEHALL_SMS_MANDATE_OFFER_TEMPLATES",
    "ONEHALL_SMS_CLOSED_TEMPLATES",
    "ONEHALL_SMS_REPLY_TEMPLATES",
    "ONEHALL_SMS_RECEIVED_TEMPLATES",
    "ONEHALL_SMS_DECIDED_TEMPLATES",
    "ONEHALL_SMS_COLLECT_TEMPLATES",
    "ONEHALL_SMS_QUESTION_TEMPLATES",
    "ONEHALL_SMS_APPOINTMENT_TEMPLATES",
    "ONEHALL_SMS_RATING_TEMPLATES",
    "ONEHALL_PUSH_PRIVATE_KEY",
    "ONEHALL_PUSH_PUBLIC_KEY",
    "ONEHALL_PUSH_CONTACT",
    "ONEHALL_FILES_URL",
    "ONEHALL_FILES_SECRET",
    "ONEHALL_CLAMD",
    "ONEHALL_REGISTRY_URL",
    "ONEHALL_REGISTRY_CLIENT_ID",
    "ONEHALL_REGISTRY_CLIENT_SECRET",
    "ONEHALL_COMPANY_REGISTRY_URL",
    "ONEHALL_COMPANY_REGISTRY_CLIENT_ID",
    "ONEHALL_COMPANY_REGISTRY_CLIENT_SECRET",
    "ONEHALL_EVIDENCE_SECRETS",
    "ONEHALL_SEAL_URL",
    "ONEHALL_SEAL_SECRET",
    "ONEHALL_SEAL_ADAPTER_FILE",
    "ONEHALL_WEBHOOK_CA_FILE",
    "ONEHALL_WEBHOOK_PRIVATE_ADDRESSES",
    "ONEHALL_LETTERS",
    "ONEHALL_DEMO",
    "ONEHALL_PLACE_NAME",
    "ONEHALL_ASSISTANTS",
    "ONEHALL_ASSISTANT_NETWORKS",
    "ONEHALL_OBSERVE",
    "ONEHALL_PROMETHEUS_URL",
    "ONEHALL_POLL_SCALE",
    "ONEHALL_ALERTS_TO",
    "ONEHALL_ALERTS_URL",
    "ONEHALL_ALERTS_HEARTBEAT_URL",
)
"""The settings that you can give a local platform in your shell's environment. If you name a server of your own, it is
used, and the platform does not start one."""

NONE_IF_EMPTY = ("ONEHALL_SEAL_URL",)
"""Those of the settings with which, if they are empty, the platform runs without such a server."""

REAL_PROVIDERS = (
    "ONEHALL_SMS_SECRET_ID",
    "ONEHALL_ALIYUN_KEY_ID",
    "ONEHALL_SMPP_HOST",
    "ONEHALL_SEAL_URL",
    "ONEHALL_REGISTRY_URL",
    "ONEHALL_STAFF_ROBOTS",
)
"""The settings with which sample cases would have effects outside this machine, such as a real seal."""

_PLACE_NAME = "zh-Hans=广安市广安区,zh-Hant=廣安市廣安區,en=Guang'an District"
"""The name of the place where the demo's halls and services are, in each language."""

_WITHOUT_PREFIX = ("AMQP_URI", "AUTHLIB_INSECURE_TRANSPORT", *variables_of(TracingSettings))


def is_ours(name: str) -> bool:
    """Return whether this environment variable belongs to the platform. Its value may be a secret."""
    return name.startswith("ONEHALL_") or name in _WITHOUT_PREFIX


def load_secrets(state: State) -> dict[str, str]:
    """Return the secrets of this local platform, by their purpose. They are generated at the first start and then
    stored. If a later release needs more secrets, only the new ones are generated."""
    known: dict[str, str] = json.loads(state.secrets.read_text()) if state.secrets.exists() else {}
    accounts = ("broker", "database", "supervisor", *SERVICES)
    at_broker = map(broker_password, broker_accounts.NAMES)
    generated = {name: secrets.token_urlsafe(24) for name in ("rpc", "notify-client", "cookie", *accounts, *at_broker)}
    for key in ("cookie-key", "webhook-key", "cases-key", "files-key", "rating-key"):
        generated[key] = base64.urlsafe_b64encode(secrets.token_bytes(32)).decode()
    missing = {name: value for name, value in generated.items() if name not in known}
    if missing:
        state.write_private(state.secrets, json.dumps(known | missing, indent=2) + "\n")
    return known | missing


def key_variables(secret: Mapping[str, str]) -> dict[str, str]:
    """Return the variables with the encryption keys. For a rotation, the operator adds `other-cases-key` or so."""
    names = {variable_of(kind): f"{kind}-key" for kind in KINDS}
    names |= {variable_of(kind, is_other=True): f"other-{kind}-key" for kind in KINDS}
    return {variable: secret[name] for variable, name in names.items() if name in secret}


def broker_password(account: str) -> str:
    """Return the key under which `load_secrets` has the password of this broker account."""
    return f"broker-{account}"


def uses_private_broker(given: Mapping[str, str]) -> bool:
    return "AMQP_URI" not in given


def private_databases(given: Mapping[str, str]) -> tuple[str, ...]:
    """Return the services whose databases are on the server that the local platform starts itself. For all others, the
    user has given a database URL."""
    return tuple(service for service in SERVICES if f"ONEHALL_{service.upper()}_DATABASE_URL" not in given)


def uses_private_smtp(given: Mapping[str, str]) -> bool:
    return "ONEHALL_SMTP_HOST" not in given


def uses_private_sms(given: Mapping[str, str]) -> bool:
    return "ONEHALL_SMS_SECRET_ID" not in given


def uses_private_clamd(given: Mapping[str, str]) -> bool:
    return "ONEHALL_CLAMD" not in given


def uses_private_registry(given: Mapping[str, str]) -> bool:
    return "ONEHALL_REGISTRY_URL" not in given


def uses_private_seals(given: Mapping[str, str]) -> bool:
    return "ONEHALL_SEAL_URL" not in given


def make_environment(
    state: State, ports: Mapping[str, int], secret: Mapping[str, str], given: Mapping[str, str]
) -> dict[str, str]:
    """Return all environment variables that the platform's processes, the command line and the tests read. `given` are
    the user's own settings, which replace the generated ones."""
    base_url = f"http://{HOST}:{ports['gateway']}"
    environment = {
        "ONEHALL_ENVIRONMENT": "local",
        "ONEHALL_STATE": str(state.folder),
        "ONEHALL_PORT": str(ports["gateway"]),
        "ONEHALL_BASE_URL": base_url,
        "ONEHALL_API_URL": base_url,
        "ONEHALL_HTTP_HOST": HOST,
        "ONEHALL_RPC_SECRET": secret["rpc"],
        **key_variables(secret),
        "ONEHALL_NOTIFY_CLIENT_SECRET": secret["notify-client"],
        "ONEHALL_UPSTREAMS_URL": f"http://{HOST}:{ports['logout-identity']}",
        # not `as_uri`, because the store takes escapes such as `%20` literally
        "ONEHALL_FILES_URL": f"file://{state.files}",
        "ONEHALL_CLAMD": f"{HOST}:{ports['clamd']}",
        # webhooks may be sent to this machine, because people who try them on a local platform receive them here
        "ONEHALL_WEBHOOK_PRIVATE_ADDRESSES": "127.0.0.0/8,::1/128",
        "ONEHALL_SMTP_HOST": HOST,
        "ONEHALL_SMTP_PORT": str(ports["smtp"]),
        "ONEHALL_MAIL_FROM": "no-reply@onehall.example",
        "ONEHALL_LETTERS": "true",
        "ONEHALL_REGISTRY_URL": f"http://{HOST}:{ports['registry']}",
        "ONEHALL_REGISTRY_CLIENT_SECRET": population_registry.CLIENT_SECRET,
        "ONEHALL_COMPANY_REGISTRY_CLIENT_SECRET": company_registry.CLIENT_SECRET,
        "ONEHALL_SEAL_URL": f"http://{HOST}:{ports['seals']}",
        "ONEHALL_SEAL_SECRET": seal_service.SECRET,
        # Authlib refuses OAuth over plain HTTP without this variable. It is set only for a local platform, where
        # nothing leaves this machine
        "AUTHLIB_INSECURE_TRANSPORT": "1",
    }
    if uses_private_registry(given):
        # one process serves both fake registers
        environment["ONEHALL_COMPANY_REGISTRY_URL"] = environment["ONEHALL_REGISTRY_URL"] + company_registry.PATH
    if uses_private_sms(given):
        environment |= sms_provider.SETTINGS | {"ONEHALL_SMS_URL": f"http://{HOST}:{ports['sms']}"}
    if monitoring.is_enabled(given) and not monitoring.find_obstacle():
        environment["ONEHALL_PROMETHEUS_URL"] = f"http://{HOST}:{ports['prometheus']}"
    environment |= _broker_urls(ports, secret, given) | _service_urls(ports, secret)
    environment |= _of_demo(ports) if demo_switch.is_demo(secret, given) else _without_demo(secret)
    return environment | dict(given)


def _of_demo(ports: Mapping[str, int]) -> dict[str, str]:
    return {
        "ONEHALL_PLACE_NAME": _PLACE_NAME,
        "ONEHALL_ASSISTANTS": "on",
        # the URL of the demo's registers of evidence, which `onehall demo seed` saves in the database
        "ONEHALL_DEMO_REGISTERS_URL": f"http://{HOST}:{ports['registry']}",
        # the URL of 浙里办 and 企业微信 on this machine, which `onehall demo play` connects
        "ONEHALL_DEMO_LOGINS_URL": f"http://{HOST}:{ports['logins']}",
        "ONEHALL_DEMO_LIBRARY_URL": f"http://{HOST}:{ports['library']}",
        "ONEHALL_DEMO_MESSAGES_URL": f"http://{HOST}:{ports['messages']}",
        "ONEHALL_EVIDENCE_SECRETS": evidence_registries.SECRETS,
    }


def _without_demo(secret: Mapping[str, str]) -> dict[str, str]:
    """The clients of the pages get secrets of their own, because everybody knows that of the demo. They are derived
    from a stored one, so that the demo's file of secrets needs none of them."""
    names = (f"ONEHALL_{client}_CLIENT_SECRET" for client in ("WEB", "HALL", "APP_PAGES"))
    own = {name: hmac.digest(secret["rpc"].encode(), name.encode(), "sha256").hex() for name in names}
    return {"ONEHALL_DEMO": "off", **own}


def broker_account(
    account: str, ports: Mapping[str, int], secret: Mapping[str, str], given: Mapping[str, str]
) -> dict[str, str]:
    """Return the variables with the broker's URLs, which contain the account of one process. If the user has given a
    broker of their own, this is empty, and all processes use the account in its URL."""
    return {} if "AMQP_URI" in given else _urls_for_account(account, secret[broker_password(account)], ports)


def _broker_urls(ports: Mapping[str, int], secret: Mapping[str, str], given: Mapping[str, str]) -> dict[str, str]:
    """Return the variables with the broker's URLs for the tests and for the person who runs the local platform. They
    contain an account that may do everything.

    The URL for a department's client contains no account, because such a client signs in with a token. But if the user
    has given a broker of their own, it may not accept our tokens. Then a department's client uses the account in that
    broker's URL.
    """
    if "AMQP_URI" in given:
        uri = given["AMQP_URI"]
        return {"ONEHALL_SUBSCRIBER_AMQP_URI": uri, "ONEHALL_BROKER_MANAGEMENT_URL": _management_url(uri)}
    urls = _urls_for_account("onehall", secret["broker"], ports)
    return urls | {"ONEHALL_SUBSCRIBER_AMQP_URI": f"amqp://{HOST}:{ports['broker']}/%2F"}


def _urls_for_account(user: str, password: str, ports: Mapping[str, int]) -> dict[str, str]:
    at = f"{user}:{password}@{HOST}"
    return {
        "AMQP_URI": f"amqp://{at}:{ports['broker']}/%2F",
        "ONEHALL_BROKER_MANAGEMENT_URL": f"http://{at}:{ports['broker-management']}",
    }


def _management_url(uri: str) -> str:
    """Return the URL of the broker's management plugin. It has the host and the account of `uri`, and the plugin's
    usual port.

    If your broker's plugin is elsewhere, set `ONEHALL_BROKER_MANAGEMENT_URL`.
    """
    account, _, host_and_port = urlsplit(uri).netloc.rpartition("@")
    host = (
        host_and_port[: host_and_port.index("]") + 1]
        if host_and_port.startswith("[")
        else host_and_port.partition(":")[0]
    )
    return f"http://{account or 'guest:guest'}@{host}:{MANAGEMENT_PORT}"


def _service_urls(ports: Mapping[str, int], secret: Mapping[str, str]) -> dict[str, str]:
    urls = {}
    for service in SERVICES:
        prefix = f"ONEHALL_{service.upper()}"
        urls[f"{prefix}_URL"] = f"http://{HOST}:{ports[service]}"
        database = f"{HOST}:{ports['database']}/{service}"
        urls[f"{prefix}_DATABASE_URL"] = f"postgresql://{service}:{secret[service]}@{database}"
    return urls


def write_environment(state: State, environment: Mapping[str, str]) -> None:
    lines = (
        "# Written at each start. Set yours in the shell that starts the platform.",
        *map("=".join, environment.items()),
    )
    state.write_private(state.environment, "\n".join(lines) + "\n")
