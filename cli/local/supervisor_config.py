"""Lists the programs of a local platform, and writes the configuration with which supervisor runs them. The platform's
own processes are those in `contracts.topology`."""

from __future__ import annotations

import os
import re
import shlex
import sys
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from chassis.diagnostics import process_status
from cli.local import broker, database, monitoring
from cli.local.console import Failure
from cli.local.environment import (
    private_databases,
    uses_private_broker,
    uses_private_clamd,
    uses_private_registry,
    uses_private_seals,
    uses_private_sms,
    uses_private_smtp,
)
from cli.local.fakes import sms_provider
from cli.local.process_environment import needs
from cli.local.state import ROOT, State, replica_name
from onehall.contracts import broker_accounts, topology
from onehall.contracts.topology import Process, processes

DATABASE, EPMD, BROKER, STAND_INS, RELAYS, SERVICES, GATEWAY, PROMETHEUS = range(10, 90, 10)
"""The stages in which programs start, beginning with the database. Supervisor uses these numbers as priorities."""


@dataclass(frozen=True, slots=True)
class Program:
    """One program that supervisor runs for a local platform. Each replica of a process is a program of its own.

    `process` is the name of the process, which all its replicas share. `port` is where it listens, and `other_ports`
    has its other ports by name. Programs start in the order of their `stage`, and stop in reverse. `ready` is the HTTP
    path of its readiness check, which returns 200 when the program can work. `seconds_to_stop` is how long it has to
    end before it is killed.

    `needs` are the names of the variables that the program gets from the platform's environment. The whole environment
    contains all secrets, so servers such as the database get nothing from it.
    """

    name: str
    process: str
    command: tuple[str, ...]
    stage: int
    port: int
    also: Mapping[str, int] = field(default_factory=dict)
    ready: str | None = None
    environment: Mapping[str, str] = field(default_factory=dict)
    needs: frozenset[str] = frozenset()
    stop_signal: str = "TERM"
    seconds_to_stop: int = 15

    @property
    def full_name(self) -> str:
        """The name under which supervisor's interface knows the program, such as `cases:cases-2`."""
        return f"{self.process}:{self.name}"

    def given(self, values: Mapping[str, str]) -> Program:
        """Return a copy of this program with the environment variables that it needs. `values` is the platform's
        environment."""
        needed = {name: values[name] for name in sorted(self.needs) if name in values}
        return replace(self, environment=needed | dict(self.environment))


def all_programs(
    state: State, ports: Mapping[str, int], replicas: int, given: Mapping[str, str], *, is_demo: bool = False
) -> list[Program]:
    has_seals = given.get("ONEHALL_SEAL_URL") != ""
    # the Platform page must know which processes to expect, and their ports
    of_gateway = {"ONEHALL_STATE": str(state.folder), topology.HAS_SEALS: "true" if has_seals else ""}
    of_gateway[process_status.HAS_MAIL_SINK] = "true" if uses_private_smtp(given) else ""
    ours = [
        _program(process, replica, ports, of_gateway if stage_of(process) == GATEWAY else {})
        for process in processes()
        if not process.is_optional or has_seals
        for replica in range(replicas if stage_of(process) == SERVICES else 1)
    ]
    return [*_servers(state, ports, given, is_demo=is_demo), *ours]


def stage_of(process: Process) -> int:
    """Return the stage in which one of the platform's processes starts. A process that is neither a service nor the
    gateway belongs to the stage of the relays. Such processes send out what the services have written to their
    databases."""
    if process.name in topology.SERVICES:
        return SERVICES
    return GATEWAY if process.module == "gateway" else RELAYS


def before_broker(programs: Sequence[Program]) -> list[Program]:
    """Return the programs that may start before the broker responds: the gateway, which loads longest, the services,
    and the processes that need no broker. Relays load quickly, and would only log that there is none yet."""
    without_broker = {process.name for process in processes()} - broker_accounts.NAMES
    early = (each for each in programs if each.stage > RELAYS or each.process in without_broker)
    return sorted(early, key=lambda each: -each.stage)


_WITHOUT_COLUMNS = {"PYTHONNODEBUGRANGES": "1"}
"""As in the Dockerfile, stack traces name only lines. The table of columns would take 1 MB in each process."""


def _program(process: Process, replica: int, ports: Mapping[str, int], environment: Mapping[str, str]) -> Program:
    name = replica_name(process.name, replica)
    return Program(
        name=name,
        process=process.name,
        command=(sys.executable, "-m", *process.arguments),
        stage=stage_of(process),
        port=ports[name],
        # of several relays only one publishes events. The others are healthy but not ready
        ready="/healthz" if stage_of(process) == RELAYS else "/readyz",
        environment={"ONEHALL_HTTP_PORT": str(ports[name]), **_WITHOUT_COLUMNS, **environment},
        needs=needs(process),
    )


def _servers(state: State, ports: Mapping[str, int], given: Mapping[str, str], *, is_demo: bool) -> Iterable[Program]:
    def server(name: str, stage: int, command: list[str], **kwargs: object) -> Program:
        return Program(name, name, tuple(command), stage, ports[name], **kwargs)  # type: ignore[arg-type]

    if private_databases(given):
        # with SIGINT, PostgreSQL closes all connections and ends. With SIGTERM, it would wait until every client has
        # disconnected
        yield server(
            "database", DATABASE, database.command(state, ports["database"]), stop_signal="INT", seconds_to_stop=30
        )
    if uses_private_broker(given):
        environment = broker.environment(state.plain, ports)
        beside = {name: ports[name] for name in ("broker-distribution", "broker-management")}
        yield server("epmd", EPMD, broker.epmd_command(ports), environment=environment)
        # a broker that is killed may forget where its newest queues are
        yield server("broker", BROKER, broker.command(), environment=environment, also=beside, seconds_to_stop=60)
    if stand_ins := _stand_ins(state, ports, given, is_demo=is_demo):
        command = [sys.executable, "-m", "cli.local.fakes"]
        for name, arguments in stand_ins.items():
            command += [f"--{name}", str(ports[name]), *arguments]
        # the last server opens its port when all others have opened theirs. So when this port accepts connections, all
        # of them work
        *others, last = stand_ins
        other_ports = {name: ports[name] for name in others}
        yield Program("stand-ins", "stand-ins", tuple(command), STAND_INS, ports[last], also=other_ports)
    if monitoring.is_enabled(given) and not monitoring.find_obstacle():
        alert_settings = {"ONEHALL_ALERTS_TO": monitoring.TO} | {
            name: given[name] for name in _ALERT_SETTINGS if name in given
        }
        alertmanager = monitoring.alertmanager_command(state, ports["alertmanager"])
        yield server(
            "alertmanager", STAND_INS, alertmanager, environment=alert_settings, needs=_MAIL_SERVER, ready="/-/ready"
        )
        # Prometheus starts last and stops first. Otherwise it would report the processes of a slow start as missing
        prometheus = monitoring.prometheus_command(state, ports["prometheus"])
        yield server("prometheus", PROMETHEUS, prometheus, ready="/-/ready")


_ALERT_SETTINGS = ("ONEHALL_ALERTS_TO", "ONEHALL_ALERTS_URL", "ONEHALL_ALERTS_HEARTBEAT_URL")
_MAIL_SERVER = frozenset(
    ("ONEHALL_MAIL_FROM", *(f"ONEHALL_SMTP_{name}" for name in ("HOST", "PORT", "STARTTLS", "TLS", "USER", "PASSWORD")))
)
"""The settings for sending mail that Alertmanager needs. `sender-notify`, which sends emails to people, has them,
too."""


def _stand_ins(
    state: State, ports: Mapping[str, int], given: Mapping[str, str], *, is_demo: bool
) -> dict[str, list[str]]:
    """Return the fake servers that replace external ones, such as the mail server, in the order in which they start.
    Each name is mapped to the arguments that follow the port in the command of `cli.local.fakes.__main__`."""
    # the URL to which the provider reports delivered messages. With a real provider, an operator enters it in the
    # provider's console
    receipts = f"http://127.0.0.1:{ports['gateway']}{sms_provider.RECEIPTS_PATH}"
    gateway = f"http://127.0.0.1:{ports['gateway']}"
    every: dict[str, tuple[bool, list[str]]] = {
        "registry": (uses_private_registry(given), []),
        "seals": (uses_private_seals(given), [str(state.seals)]),
        "sms": (uses_private_sms(given), [str(state.sms), receipts]),
        "clamd": (uses_private_clamd(given), []),
        "smtp": (uses_private_smtp(given), [str(state.mail)]),
    }
    enabled = {name: arguments for name, (is_enabled, arguments) in every.items() if is_enabled}
    # the external logins and the demo's second site cost no process of their own
    issuer = given.get("ONEHALL_BASE_URL", gateway).rstrip("/")
    sites = {"logins": [gateway], "library": [issuer]}
    # every user of this machine can open the page, so it must not show the sign-in codes of real people
    if is_demo:
        sites["messages"] = [str(state.folder)]
    return sites | enabled if enabled else {}


def supervisor_configuration(state: State, programs: Iterable[Program], password: str) -> str:
    """Return the text of supervisor's configuration file. Supervisor starts only the servers by itself, such as the
    broker. The database server is started when its data folder is there, and the platform's own processes when their
    databases are migrated."""
    programs = list(programs)
    sections = [_supervisor_sections(state, password)]
    sections += [_program_section(state, program) for program in programs]
    for process in dict.fromkeys(program.process for program in programs):
        replicas = [program for program in programs if program.process == process]
        names = ",".join(program.name for program in replicas)
        sections.append(f"[group:{process}]\nprograms={names}\npriority={replicas[0].stage}\n")
    return "\n".join(sections)


def _supervisor_sections(state: State, password: str) -> str:
    socket = f"file={state.supervisor_socket}\nchmod=0700\nusername=onehall\npassword={password}\n"
    log = f"logfile={_escaped(state.log / 'supervisord.log')}\nlogfile_maxbytes=10MB\nlogfile_backups=2\n"
    files = f"pidfile={_escaped(state.supervisor_pid)}\nchildlogdir={_escaped(state.log)}\nminfds=4096\n"
    if os.getuid() == 0:
        files += "user=root\n"  # without this line supervisor warns that it runs as root
    interface = "[rpcinterface:supervisor]\nsupervisor.rpcinterface_factory="
    interface += "supervisor.rpcinterface:make_main_rpcinterface\n"
    return f"[unix_http_server]\n{socket}\n[supervisord]\n{log}{files}directory={_escaped(ROOT)}\n\n{interface}"


def _program_section(state: State, program: Program) -> str:
    settings = {
        "command": _escaped(shlex.join(program.command)),
        "directory": _escaped(ROOT),
        "environment": ",".join(_assignment(name, value) for name, value in program.environment.items()),
        "priority": program.stage,
        "autostart": str(DATABASE < program.stage < RELAYS).lower(),
        "autorestart": "true",
        # supervisor must not give up on a program while the broker or a database is down for minutes. It waits one
        # second longer before each new start, so this many starts take days
        "startretries": 1000,
        # a program that ends before this time is started again only after a pause. Loading alone takes it one or two
        # seconds
        "startsecs": 3,
        "stopsignal": program.stop_signal,
        "stopwaitsecs": program.seconds_to_stop,
        "killasgroup": "true",
        "redirect_stderr": "true",
        "stdout_logfile": _escaped(state.log / f"{program.name}.log"),
        "stdout_logfile_maxbytes": "10MB",
        "stdout_logfile_backups": 2,
    }
    return f"[program:{program.name}]\n" + "".join(f"{name}={value}\n" for name, value in settings.items())


def _assignment(name: str, value: str) -> str:
    # Supervisor cannot read some values correctly. It removes quotation marks at the ends of a value, has no escape for
    # the kind that encloses it, and cuts the value off at ` #` and ` ;`. The process would get a wrong value, and the
    # error would be hard to find.
    quote = "'" if '"' in value else '"'
    if quote in value or re.search(r"""[\r\n]|\s[#;]|^['"]|['"]$""", value):
        raise Failure(
            "{name} contains a quotation mark, a line break, ` #` or ` ;`: use a value without them", name=name
        )
    return f"{name}={quote}{_escaped(value)}{quote}"


def _escaped(value: object) -> str:
    """Write each `%` in the value twice, because supervisor replaces `%(name)s` in its configuration."""
    return str(value).replace("%", "%%")
