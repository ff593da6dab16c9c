"""Security hardening checks: finds settings of a process that weaken the platform, for `onehall doctor`.

No process sees the settings of another one. So each checks its own, and reports the result at `/statusz`: names of
settings, never their values.
"""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from ipaddress import IPv4Network, IPv6Network, ip_network
from urllib.parse import SplitResult, unquote, urlsplit

from chassis.net.tls_default import is_loopback_host
from onehall.contracts import topology
from onehall.contracts.ip_addresses import parse_ip, parse_network

Environment = Mapping[str, str]

ENTRY = "weak"
"""The name of the entry at `/statusz`."""

BROKER_RIGHTS = "broker_rights"
"""The entry in which `identity` reports, for each of our accounts at the broker, which kinds of rights are too wide."""

MIN_SECRET_LENGTH = 16

_RELEVANT_NAMES = re.compile("ONEHALL_|AMQP_URI|PGSSLMODE|AUTHLIB_|KUBERNETES_SERVICE_HOST")
_SECRET = re.compile(r"ONEHALL_\w*(?:SECRET|PASSWORD|TOKEN|KEY)")
_PLAIN = {"amqp", "http"}
_ENCRYPTED_SSL_MODES = ("require", "verify-ca", "verify-full")
"""The values of PostgreSQL's `sslmode` with which nothing is sent without encryption."""

_COMPOSE_HOSTS = ("postgres", "rabbitmq", "mail-sink", "prometheus")
"""The servers that Compose runs on a closed network of its one machine."""

_FILES = "ONEHALL_FILES_SECRET"
_SMTPS = "465"
_STARTTLS = "ONEHALL_SMTP_STARTTLS"
_TLS_SWITCHES = {
    "ONEHALL_SMTP_HOST": _STARTTLS,
    "ONEHALL_SMPP_HOST": "ONEHALL_SMPP_TLS",
    "ONEHALL_IMAP_HOST": "ONEHALL_IMAP_TLS",
}
_WEBHOOKS = "ONEHALL_WEBHOOK_PRIVATE_ADDRESSES"
_MIN_PREFIX_LENGTH = {4: 8, 6: 16}
"""The shortest prefix of a network that can belong to one organisation, by the version of IP."""

_FORBIDDEN_NETWORKS = tuple(map(ip_network, ("127.0.0.0/8", "169.254.0.0/16", "::1/128", "fe80::/10")))
"""Networks to which nobody's webhook may lead: this machine, and the metadata services of clouds, which have
secrets."""


def find_violations(environ: Environment, process: str = "") -> dict[str, list[str]]:
    """Map each rule that the settings of a process break to the names of these settings. `process` is its name, which
    is also that of its account at the broker."""
    settings = {name: value for name, value in environ.items() if value and _RELEVANT_NAMES.match(name)}
    found = {rule: sorted(set(find(settings))) for rule, find in _RULES.items()}
    if process and _is_production(settings) and _user_of(settings.get("AMQP_URI", "")) not in ("", process):
        found["broker-account"] = ["AMQP_URI"]
    return {rule: names for rule, names in found.items() if names}


def skipped(environ: Environment) -> set[str]:
    """Return the rules that `find_violations` leaves out, or applies only in part, on a platform with these
    settings."""
    rules = set() if _is_public(environ) else {"trial"}
    if not _is_production(environ):
        rules |= {"broker-account", "wide"} if _is_public(environ) else {"broker-account", "wide", "plain"}
    return rules


def is_remote(host: str | None) -> bool:
    """Whether a server is on another machine. Names without a dot are those of containers on a closed network of this
    machine."""
    if not host or host == "localhost":
        return False
    try:
        return not parse_ip(host).is_loopback
    except ValueError:
        return "." in host


def _is_reached_by_network(host: str | None, settings: Environment) -> bool:
    """Whether a server that the platform uses may be on another machine. A name without a dot may be, too, because many
    networks and Kubernetes use such names. Our own processes do not count, because no setting encrypts the traffic
    between them."""
    if not host or "." in host or ":" in host or host == "localhost":
        return is_remote(host)
    if any(host == process.name for process in topology.processes()):
        return False
    return host not in _COMPOSE_HOSTS or "KUBERNETES_SERVICE_HOST" in settings


def _unencrypted(settings: Environment) -> Iterator[str]:
    """Find connections to other machines that are not encrypted, or whose encryption the server may refuse."""
    for name, value in settings.items():
        if "://" not in value or name == "ONEHALL_BASE_URL":
            continue
        url = _split(_bucket_in(value) if name == _FILES else value)
        if name.endswith("_DATABASE_URL"):
            mode = re.search(r"[?&]sslmode=([\w-]+)", value)
            is_plain = (mode[1] if mode else settings.get("PGSSLMODE", "prefer")) not in _ENCRYPTED_SSL_MODES
        else:
            is_plain = url.scheme in _PLAIN
        if is_plain and _is_reached_by_network(url.hostname, settings):
            yield name
    yield from _unencrypted_messaging(settings)


def _unencrypted_messaging(settings: Environment) -> Iterator[str]:
    """Find the settings that switch off the encryption for a mail server or an SMSC on another machine."""
    for host, switch in _TLS_SWITCHES.items():
        if _is_on(settings.get(switch, "true")) or not _is_reached_by_network(settings.get(host), settings):
            continue
        if switch != _STARTTLS or not _has_implicit_smtp_tls(settings):
            yield switch


def _has_implicit_smtp_tls(settings: Environment) -> bool:
    if "ONEHALL_SMTP_TLS" in settings:
        return _is_on(settings["ONEHALL_SMTP_TLS"])
    return settings.get("ONEHALL_SMTP_PORT") == _SMTPS


def _bucket_in(options: str) -> str:
    """Return the URL of the S3 server for files. `options` are the bucket's options as JSON."""
    try:
        parsed = json.loads(options)
        return str(parsed.get("endpoint_url") or parsed["client_kwargs"]["endpoint_url"])
    except ValueError, AttributeError, KeyError, TypeError:
        return ""


def _trial_settings(settings: Environment) -> Iterator[str]:
    """Find settings that are meant only for trials on one machine, but are used on a public or production platform."""
    is_public = _is_public(settings)
    if is_public and not _is_production(settings):
        yield "ONEHALL_ENVIRONMENT"
    if is_public and settings["ONEHALL_BASE_URL"].startswith("http://"):
        yield "ONEHALL_BASE_URL"
    if is_public or _is_production(settings):
        yield from settings.keys() & {"ONEHALL_FAILPOINT"}
        # a trial of Compose without a proxy cannot work without this setting
        if not is_loopback_host(_split(settings.get("ONEHALL_BASE_URL", "")).hostname or ""):
            yield from settings.keys() & {"AUTHLIB_INSECURE_TRANSPORT"}


def secrets_of(settings: Environment) -> Iterator[tuple[str, str]]:
    """Yield each secret with the name of its setting, also those in URLs."""
    for name, value in settings.items():
        if "://" in value:
            if password := _split(value).password:
                yield name, unquote(password)
        elif _SECRET.fullmatch(name) and not name.endswith("PUBLIC_KEY"):
            yield name, value


def _reused_secrets(settings: Environment) -> Iterator[str]:
    """Find secrets that are used for two things. The broker's two URLs (AMQP and management) count as one, because they
    have the same account."""
    names = defaultdict(set)
    for name, secret in secrets_of(settings):
        names[secret].add("AMQP_URI" if name == "ONEHALL_BROKER_MANAGEMENT_URL" else name)
    for same in names.values():
        if len(same) > 1:
            yield from same


def _short_secrets(settings: Environment) -> Iterator[str]:
    """Find secrets that are short enough to be guessed. Only secrets that the operator chooses are checked. Keys are
    left out, because their length is checked at the start."""
    for name, secret in secrets_of(settings):
        if re.search(r"_DATABASE_URL|AMQP_URI|RPC_SECRET|_CLIENT_SECRET", name) and len(secret) < MIN_SECRET_LENGTH:
            yield name


def _wide_networks(settings: Environment) -> Iterator[str]:
    """Find settings that allow a network that is too large to belong to one organisation, or that let webhooks reach
    this machine in production."""
    for name in ("ONEHALL_TRUSTED_PROXIES", "ONEHALL_ASSISTANT_NETWORKS", _WEBHOOKS):
        for network in _networks(settings.get(name, "")):
            leads_here = any(each.version == network.version and network.overlaps(each) for each in _FORBIDDEN_NETWORKS)
            is_wrong = leads_here and name == _WEBHOOKS and _is_production(settings)
            if is_wrong or network.prefixlen < _MIN_PREFIX_LENGTH[network.version]:
                yield name


def _networks(listed: str) -> Iterator[IPv4Network | IPv6Network]:
    for part in listed.split(","):
        with suppress(ValueError):
            yield parse_network(part.strip())


def _leftover_keys(settings: Environment) -> Iterator[str]:
    """Find previous keys that are still accepted."""
    yield from (name for name in settings if re.fullmatch(r"ONEHALL_OTHER_\w+_KEY", name))


_RULES: dict[str, Callable[[Environment], Iterator[str]]] = {
    "trial": _trial_settings,
    "plain": _unencrypted,
    "repeated": _reused_secrets,
    "short": _short_secrets,
    "wide": _wide_networks,
    "left": _leftover_keys,
}
RULES = (*_RULES, "broker-account")


def _is_public(settings: Environment) -> bool:
    return is_remote(_split(settings.get("ONEHALL_BASE_URL", "")).hostname)


def _is_production(settings: Environment) -> bool:
    return settings.get("ONEHALL_ENVIRONMENT") == "production"


def _is_on(value: str | None) -> bool:
    return (value or "").lower() in ("1", "true", "yes", "on", "t", "y")


def _user_of(url: str) -> str:
    return unquote(_split(url).username or "") if url else ""


def _split(url: str) -> SplitResult:
    """Return the parts of a URL. They are empty for a malformed one, which the process reports itself when it
    starts."""
    try:
        return urlsplit(url)
    except ValueError:
        return urlsplit("")
