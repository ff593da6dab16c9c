"""Starts the message broker of a local platform. It is a RabbitMQ node that is separate from any other on this machine:
it has its own name, ports, accounts, folder and port mapper (epmd)."""

from __future__ import annotations

import json
import os
import re
import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pika
from pika.adapters.utils.connection_workflow import AMQPConnectorException
from pika.exceptions import AMQPError, ProbableAuthenticationError

from chassis import broker_definitions
from chassis.net.pika_url import parse_amqp_uri
from cli.local.broker_binaries import find_program
from cli.local.console import Failure
from cli.local.environment import broker_password
from cli.local.state import State
from onehall.contracts.broker_accounts import MESSAGE_BYTES, Account, accounts
from onehall.contracts.topology import ACKNOWLEDGE_SECONDS

CHANNELS = "channel_max = 1024"
"""The broker's setting for how many channels one connection may have. The process that sends webhooks needs one for
each URL to which it sends. The other processes need only a few."""

MESSAGE = f"max_message_size = {MESSAGE_BYTES}"

CONSUMER_TIMEOUT = f"consumer_timeout = {ACKNOWLEDGE_SECONDS * 1000}"
"""The broker's setting for how many milliseconds a consumer may take to acknowledge a message."""

ERLANG = [
    "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}",
    # let threads without work sleep at once. By default they busy-wait for work, which takes processor time from the
    # other processes
    "+sbwt none +sbwtdcpu none +sbwtdio none",
    # the write-ahead log of quorum queues is also kept in memory, and its default of 512 MiB is too much for a small
    # machine. The second name is that of 4.3, which earlier versions would refuse in `rabbitmq.conf`
    "-ra wal_max_size_bytes 67108864 -rabbit quorum_wal_max_size_bytes 67108864",
]
"""The options with which Erlang runs the broker."""

_BETWEEN_PARTS = re.compile(r'"\s+"')

PLUGINS = ("rabbitmq_auth_backend_oauth2", "rabbitmq_management")

# Departments sign in with tokens of our provider, and the broker checks them with the provider's public keys. The JWKS
# URL must be set here, because rabbitmq.conf accepts only https URLs, and this one is http on this machine. The broker
# can start before the provider: it gets the keys only when a token was signed with a key that it does not know.
ADVANCED = """[
  {{rabbit, [{{auth_backends, [rabbit_auth_backend_internal, rabbit_auth_backend_oauth2]}}]}},
  {{rabbitmq_auth_backend_oauth2, [
    {{resource_server_id, <<"rabbitmq">>}},
    {{key_config, [{{jwks_url, <<"{jwks_url}">>}}, {{strict, false}}, {{algorithms, [<<"ES256">>]}}]}}
  ]}}
].
"""


def create(state: State, ports: Mapping[str, int], secret: Mapping[str, str], base_url: str) -> None:
    """Write the files that the broker reads when it starts: its cookie (Erlang's password between nodes), plugins,
    settings and accounts."""
    folder = state.broker
    if is_moved(folder / "data"):
        shutil.rmtree(folder / "data")
    settings = (
        f"listeners.tcp.default = 127.0.0.1:{ports['broker']}",
        CHANNELS,
        MESSAGE,
        CONSUMER_TIMEOUT,
        "management.tcp.ip = 127.0.0.1",
        f"management.tcp.port = {ports['broker-management']}",
        # do not measure the rates of messages. We never read them, and of all statistics they cost the broker the most
        # time
        "management.rates_mode = none",
        f"load_definitions = {folder / 'definitions.json'}",
        "log.file = false",
        "log.console = true",
        "log.console.level = warning",
    )
    (folder / "rabbitmq.conf").write_text("\n".join(settings) + "\n")
    (folder / "advanced.config").write_text(ADVANCED.format(jwks_url=f"{base_url}/oauth/jwks"))
    (folder / "enabled_plugins").write_text(f"[{','.join(PLUGINS)}].\n")
    state.write_private(folder / "definitions.json", json.dumps(definitions(secret), indent=2) + "\n")
    state.write_private(folder / ".erlang.cookie", secret["cookie"])
    (folder / ".erlang.cookie").chmod(0o400)


def is_moved(data: Path) -> bool:
    """Return whether the broker's data was created under another path, because the state folder was moved or copied.

    RabbitMQ writes the path into the files of each queue, and would not find the queues again. Without its data it has
    no queues, and the relays create and fill them from the histories.
    """
    for settings in data.glob("*/quorum/*/*/config"):
        # Erlang writes a long text as several short ones
        return f'"{data}/' not in _BETWEEN_PARTS.sub("", settings.read_text(errors="replace"))
    return False


def definitions(secret: Mapping[str, str]) -> dict[str, Any]:
    """Return the broker's accounts in the form that RabbitMQ imports. The platform's processes have the same accounts
    as in production. One more account, `onehall`, may do everything. RabbitMQ's default account `guest` does not
    exist."""
    everything = Account("onehall", ".*", ".*", ".*", tags=("administrator",))
    passwords = {account.name: secret[broker_password(account.name)] for account in accounts()}
    return broker_definitions.definitions(passwords | {"onehall": secret["broker"]}, [*accounts(), everything])


def epmd_command(ports: Mapping[str, int]) -> list[str]:
    """Return the command that starts Erlang's port mapper, which the broker needs. If we did not start it, the broker
    would start one itself, and that would keep running after the broker has ended."""
    return [find_program("epmd"), "-address", "127.0.0.1", "-port", str(ports["epmd"])]


def command() -> list[str]:
    return [find_program("rabbitmq-server")]


def environment(state: State, ports: Mapping[str, int]) -> dict[str, str]:
    folder = state.broker
    return {
        "HOME": str(folder),
        # the broker from conda-forge has its Erlang beside it
        "PATH": os.pathsep.join((str(Path(find_program("rabbitmq-server")).parent), *os.get_exec_path())),
        "RABBITMQ_LOG": "-color",
        "ERL_EPMD_ADDRESS": "127.0.0.1",
        "ERL_EPMD_PORT": str(ports["epmd"]),
        # this file does not exist. So the broker does not read the settings that this machine has for another RabbitMQ
        "RABBITMQ_CONF_ENV_FILE": str(folder / "none"),
        "RABBITMQ_NODENAME": "onehall@localhost",
        "RABBITMQ_NODE_IP_ADDRESS": "127.0.0.1",
        "RABBITMQ_NODE_PORT": str(ports["broker"]),
        "RABBITMQ_DIST_PORT": str(ports["broker-distribution"]),
        "RABBITMQ_MNESIA_BASE": str(folder / "data"),
        "RABBITMQ_LOG_BASE": str(state.log),
        "RABBITMQ_GENERATED_CONFIG_DIR": str(folder / "generated"),
        "RABBITMQ_SCHEMA_DIR": str(folder / "schema"),
        "RABBITMQ_PID_FILE": str(folder / "pid"),
        "RABBITMQ_ENABLED_PLUGINS_FILE": str(folder / "enabled_plugins"),
        "RABBITMQ_CONFIG_FILE": str(folder / "rabbitmq.conf"),
        "RABBITMQ_ADVANCED_CONFIG_FILE": str(folder / "advanced.config"),
        # With this variable, the start script replaces itself by the broker. Without it, the script would keep running
        # as the broker's parent process. Supervisor would then stop the script instead of the broker, and so would
        # tests that kill it
        "RABBITMQ_ALLOW_INPUT": "1",
        "RABBITMQ_SERVER_START_ARGS": "-noinput",
        # if the broker crashes, it writes its report here instead of into the folder in which it was started
        "ERL_CRASH_DUMP": str(state.log / "erl_crash.dump"),
        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": " ".join(ERLANG),
    }


def responds(uri: str) -> bool:
    try:
        pika.BlockingConnection(parse_amqp_uri(uri)).close()
    except ProbableAuthenticationError:
        raise Failure(
            "the broker refuses the user or password in AMQP_URI (var/environment): correct AMQP_URI"
        ) from None
    except AMQPError, AMQPConnectorException, OSError:
        return False
    return True
