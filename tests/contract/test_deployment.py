"""The topology, supervisor, Compose, Kubernetes and Prometheus must name the same processes, and each process must get
the settings that it needs."""

from __future__ import annotations

import base64
import os
import re
import shutil
import subprocess
import sys
import tomllib
import zipfile
from configparser import RawConfigParser
from functools import cache
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Thread
from typing import Any
from unittest import mock
from urllib.parse import urlsplit

import kubernetes_validate  # type: ignore[import-untyped]
import pytest
import yaml
from pydantic_settings import BaseSettings
from supervisor.options import ServerOptions

from chassis.broker_definitions import password_name
from chassis.config.settings import load
from chassis.diagnostics import process_status
from chassis.observability.tracing_settings import TracingSettings
from cli.common.cases_context import CaseworkSettings
from cli.common.settings_and_databases import OperatorSettings
from cli.local import broker
from cli.local.console import Failure
from cli.local.environment import is_ours, load_secrets
from cli.local.platform import Platform
from cli.local.process_environment import needs, settings_of
from cli.local.state import State, ports_for
from cli.local.supervisor_config import Program, all_programs, supervisor_configuration
from deploy.check import __main__ as deployment
from deploy.check import compose, kubernetes, network_table, prometheus, settings_table
from deploy.check.kustomize import Document, containers, pod_template, render
from deploy.check.settings_table import settings_read_by
from gateway.files.settings import FileSettings
from gateway.server.main import KEEP_ALIVE_SECONDS
from gateway.settings import WechatChatSettings
from onehall.contracts.broker_accounts import accounts
from onehall.contracts.release import VERSION
from onehall.contracts.topology import SERVICES, Process, processes, publishers
from services.cases.documents.registries.settings import RegistrySettings
from tests.support.repository import ROOT

COMMANDS = {process.name: list(process.arguments) for process in processes()}
METRICS_PORT = "8001"
DEPLOYMENTS = ("supervisor", "compose", "kubernetes")

NOT_OURS_IN_COMPOSE = {
    "rabbitmq",
    "postgres",
    "prometheus",
    "alertmanager",
    "grafana",
    "migrate",
    "broker-accounts",
    "onehall",
    "mail-sink",
    "clamav",
}

WITHOUT_BROKER = {"logout-identity", "registries-cases", "seals-cases", "sender-notify"}
"""The processes that do not use the broker, and so have no account there."""

BROKER_SETTINGS = ("AMQP_URI", "ONEHALL_BROKER_MANAGEMENT_URL")

FILLED_IN = "filled-in-by-an-operator"

KEY = base64.urlsafe_b64encode(bytes(32)).decode()

OPERATOR_VALUES = {
    "ONEHALL_REGISTRY_URL": "https://register.example",
    "ONEHALL_REGISTRY_CLIENT_SECRET": "secret",
    "ONEHALL_COMPANY_REGISTRY_URL": "https://register.example",
    "ONEHALL_COMPANY_REGISTRY_CLIENT_SECRET": "secret",
    "ONEHALL_BASE_URL": "https://hall.example",
    **{
        f"ONEHALL_{other}{name}_KEY": KEY
        for other in ("", "OTHER_")
        for name in ("COOKIE", "CASES", "WEBHOOK", "FILES", "RATING")
    },
    "ONEHALL_CLAMD": "scanner.example:3310",
    # optional, and usable only with the app id of an overlay
    "ONEHALL_WECHAT_AES_KEY": "",
    "ONEHALL_WECHAT_TOKEN": "",
    "ONEHALL_SMS_URL": "https://sms.example",
    "ONEHALL_STAFF_ROBOTS": "parks=https://robot.example/1",
    **{
        f"ONEHALL_SMS_{where}{what}TEMPLATES": "en=1"
        for where in ("", "ABROAD_")
        for what in ("", "NOTICE_", "RECOVERY_")
    },
    "ONEHALL_WEBHOOK_PRIVATE_ADDRESSES": "10.20.0.0/16",
    "ONEHALL_TRUSTED_PROXIES": "10.30.0.0/16",
    "ONEHALL_FILES_URL": "s3://files/onehall",
    "ONEHALL_FILES_SECRET": "{}",
    "ONEHALL_EVIDENCE_SECRETS": "hospital=secret",
    "ONEHALL_SEAL_URL": "https://seals.example",
    "ONEHALL_SEAL_ADAPTER_FILE": "",
    "ONEHALL_SMTP_PORT": "587",
    "ONEHALL_MAIL_FROM": "noreply@hall.example",
    "AUTHLIB_INSECURE_TRANSPORT": "",
}
"""Values for settings that an operator has to fill in. They are used where `FILLED_IN` would not be valid."""


def database_name(service: str) -> str:
    return f"ONEHALL_{service.upper()}_DATABASE_URL"


OTHER_SERVERS = (
    *("AMQP_URI", "ONEHALL_SMTP_HOST", "ONEHALL_SMS_SECRET_ID", "ONEHALL_REGISTRY_URL", "ONEHALL_CLAMD"),
    "ONEHALL_SEAL_URL",
    "ONEHALL_COMPANY_REGISTRY_URL",
)
EXTERNAL_SERVERS = dict.fromkeys((*OTHER_SERVERS, *map(database_name, SERVICES)), "elsewhere")
"""The settings of a platform whose database, broker and other servers all run elsewhere."""


@cache
def base() -> list[Document]:
    return render(kubernetes.base_of(ROOT))


def deployments() -> dict[str, Document]:
    return {document["metadata"]["name"]: document for document in base() if document["kind"] == "Deployment"}


def compose_processes() -> dict[str, dict[str, Any]]:
    services = compose.read(ROOT)["services"]
    return {name: service for name, service in services.items() if name not in NOT_OURS_IN_COMPOSE}


def test_supervisor_runs_the_topology(tmp_path: Path) -> None:
    state = State(tmp_path)
    programs = all_programs(state, ports_for(8000, 1), 1, EXTERNAL_SERVERS)
    configuration = RawConfigParser()
    configuration.read_string(supervisor_configuration(state, programs, "password"))

    commands = {
        section.removeprefix("program:"): configuration[section]["command"].split()[2:]
        for section in configuration.sections()
        if section.startswith("program:")
    }
    assert commands == COMMANDS


def test_compose_runs_the_topology() -> None:
    assert {name: service["command"] for name, service in compose_processes().items()} == COMMANDS


def test_kubernetes_runs_the_topology() -> None:
    assert {name: containers(document)[0]["args"] for name, document in deployments().items()} == COMMANDS
    replicas = {name: document["spec"]["replicas"] for name, document in deployments().items()}
    assert replicas == {process.name: 0 if process.is_optional else 2 for process in processes()}


def test_kubernetes_evicts_one_replica_of_a_process_at_a_time() -> None:
    budgets = {document["metadata"]["name"] for document in base() if document["kind"] == "PodDisruptionBudget"}
    assert budgets == set(COMMANDS)


def test_prometheus_scrapes_the_topology() -> None:
    always = [f"{process.name}:{METRICS_PORT}" for process in processes() if not process.is_optional]
    assert sorted(prometheus.targets(ROOT, "onehall")) == sorted(always)
    assert all(environment["ONEHALL_HTTP_PORT"] == METRICS_PORT for environment in map(compose_environment, COMMANDS))
    for document in deployments().values():
        assert int(METRICS_PORT) in [port["containerPort"] for port in containers(document)[0]["ports"]]


def test_every_service_has_its_database_and_is_migrated() -> None:
    script = (ROOT / "deploy" / "compose" / "create-databases.sh").read_text()
    assert f"for service in {' '.join(SERVICES)};" in script
    names = {database_name(service) for service in SERVICES}
    job = next(document for document in base() if document["kind"] == "Job")
    assert names <= pod_environment(job).keys()
    assert names <= compose.read(ROOT)["services"]["migrate"]["environment"].keys()


@pytest.mark.parametrize("process", processes(), ids=lambda process: process.name)
@pytest.mark.parametrize("place", DEPLOYMENTS)
def test_a_process_gets_all_required_settings(process: Process, place: str) -> None:
    environment = environment_of(process, place)
    if process.is_optional:
        # it only runs where an overlay names what it is there for
        environment = environment | {"ONEHALL_SEAL_URL": "https://seals.example"}
    with mock.patch.dict(os.environ, environment, clear=True):
        settings = load(settings_of(process))

    assert settings.is_production == (place != "supervisor")
    assert settings.http_host == ("0.0.0.0" if settings.is_production else "127.0.0.1")  # noqa: S104 in a container
    assert not environment.get("AUTHLIB_INSECURE_TRANSPORT") or not settings.is_production


@pytest.mark.parametrize("process", processes(), ids=lambda process: process.name)
def test_compose_passes_every_setting_that_a_process_reads(process: Process) -> None:
    assert settings_read_by(settings_of(process)).keys() - compose_environment(process.name).keys() == set()


@pytest.mark.parametrize("process", processes(), ids=lambda process: process.name)
def test_the_settings_of_traces_reach_every_process(process: Process) -> None:
    names = settings_read_by(TracingSettings).keys()
    assert names <= needs(process)
    assert names <= compose_environment(process.name).keys()
    # an overlay adds them to the ConfigMap that has this one
    assert "ONEHALL_BASE_URL" in kubernetes_environment(process.name)


def test_the_policy_of_the_guide_lets_every_process_reach_the_collector() -> None:
    (example,) = re.findall(r"```yaml\n(.*?)```", (ROOT / "docs/operate/run/traces.md").read_text(), re.DOTALL)
    policy = yaml.safe_load(example)
    kubernetes_validate.validate(policy, kubernetes.VERSION, strict=True)
    chosen = kubernetes.selected(policy["spec"]["podSelector"], base())
    assert {workload["metadata"]["name"] for workload in chosen} >= {process.name for process in processes()}


def test_compose_mounts_own_files_for_every_process_with_a_setting_that_names_one() -> None:
    named = re.compile(r"ONEHALL_(\w+_FILE|PLACE_PICTURE)")
    for name, service in compose_processes().items():
        reads = any(map(named.fullmatch, service["environment"]))
        assert not reads or any(":/etc/onehall" in mount for mount in service.get("volumes", ())), name


@pytest.mark.parametrize(
    "settings",
    [OperatorSettings, RegistrySettings, CaseworkSettings, FileSettings, WechatChatSettings],
    ids=lambda settings: settings.__name__,
)
def test_compose_passes_every_setting_that_the_command_line_reads(settings: type[BaseSettings]) -> None:
    assert settings_read_by(settings).keys() - compose_environment("onehall").keys() == set()


@pytest.mark.parametrize("process", processes(), ids=lambda process: process.name)
def test_kubernetes_passes_every_secret_that_a_process_reads(process: Process) -> None:
    """Only secrets are checked here. Other settings may be missing for a single process, because an overlay can give
    them to all processes."""
    read = settings_read_by(settings_of(process))
    secret = {name for name, field in read.items() if "SecretStr" in str(field.annotation)}
    assert secret - kubernetes_environment(process.name).keys() == set()


@pytest.mark.parametrize("process", processes(), ids=lambda process: process.name)
@pytest.mark.parametrize("place", ["compose", "kubernetes"])
def test_a_process_gets_no_secret_that_it_does_not_read(process: Process, place: str) -> None:
    secret = {name for name in environment_of(process, place) if re.search("SECRET|PASSWORD|KEY", name)}
    assert secret - settings_read_by(settings_of(process)).keys() == set()


@pytest.mark.parametrize("process", processes(), ids=lambda process: process.name)
@pytest.mark.parametrize("place", DEPLOYMENTS)
def test_a_process_gets_its_own_database_only(process: Process, place: str) -> None:
    package, *part = process.module.split(".")
    own = {"chassis": process.arguments[-1], "services": part[0] if part else None}.get(package)

    given = {name for name in environment_of(process, place) if name.endswith("_DATABASE_URL")}
    assert given == ({database_name(own)} if own else set())


@pytest.mark.parametrize("place", DEPLOYMENTS)
def test_only_rpc_clients_and_servers_get_the_rpc_secret(place: str) -> None:
    known = {process.name for process in processes() if "ONEHALL_RPC_SECRET" in environment_of(process, place)}
    assert known == {"gateway", "seals-cases", *SERVICES}


@pytest.mark.parametrize("process", processes(), ids=lambda process: process.name)
@pytest.mark.parametrize("place", ["supervisor", "compose"])
def test_a_process_has_its_own_account_at_the_broker(process: Process, place: str) -> None:
    environment = environment_of(process, place)
    urls = [environment[name] for name in BROKER_SETTINGS if name in environment]
    assert {urlsplit(url).username for url in urls} == {process.name} - WITHOUT_BROKER


@pytest.mark.parametrize(
    ("uri", "management"),
    [
        ("amqp://me:s3c%2Fret@broker.example:5672/v", "http://me:s3c%2Fret@broker.example:15672"),
        ("amqps://me:secret@[::1]", "http://me:secret@[::1]:15672"),
        ("amqp://broker.example", "http://guest:guest@broker.example:15672"),
    ],
)
def test_an_external_broker_has_one_account_for_all_processes(uri: str, management: str, tmp_path: Path) -> None:
    with mock.patch.dict(os.environ, {"AMQP_URI": uri}), mock.patch.object(broker, "find_program", str):
        programs = Platform(tmp_path, 8000).programs
    given = {name: {program.environment.get(name) for program in programs} - {None} for name in BROKER_SETTINGS}
    assert given == {"AMQP_URI": {uri}, "ONEHALL_BROKER_MANAGEMENT_URL": {management}}


@pytest.mark.parametrize("process", processes(), ids=lambda process: process.name)
def test_kubernetes_gives_a_process_its_own_accounts_secret(process: Process) -> None:
    variables = containers(deployments()[process.name])[0]["env"]
    secrets = {variable["name"]: variable["valueFrom"]["secretKeyRef"] for variable in variables}
    own = {"AMQP_URI": "uri", "ONEHALL_BROKER_MANAGEMENT_URL": "management"}
    for name in secrets.keys() & own.keys():
        assert secrets[name] == {"name": f"onehall-broker-{process.name}", "key": own[name]}
    assert ("AMQP_URI" in secrets) == (process.name not in WITHOUT_BROKER)


def test_compose_makes_every_account_with_the_password_that_its_process_has() -> None:
    content = compose.read(ROOT)["services"]
    given = content["broker-accounts"]["environment"]
    assert {password_name(account.name) for account in accounts()} == given.keys() - {"ONEHALL_BROKER_MANAGEMENT_URL"}
    for account in accounts():
        uri = content["onehall" if account.name == "operator" else account.name]["environment"]["AMQP_URI"]
        assert uri.startswith(f"amqp://{account.name}:{given[password_name(account.name)]}@")


BY_PROXY = {"gateway", "identity", "logout-identity", "registries-cases", "seals-cases", "sender-notify"}
"""The processes that reach the internet through the operator's proxy. They request URLs that an operator has set. URLs
that other people have set are requested without a proxy."""


def test_compose_passes_the_proxy_settings_to_the_processes_that_use_them() -> None:
    names = {"HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "NO_PROXY"}
    given = {name: names & set(service.get("environment", ())) for name, service in composed()["services"].items()}
    expected = dict.fromkeys((*BY_PROXY, "onehall", "alertmanager"), names) | {"grafana": {"NO_PROXY"}}
    assert {name: found for name, found in given.items() if found} == expected


def test_dockers_own_proxy_cannot_replace_the_operators() -> None:
    """Compose adds Docker's proxy in upper and lower case, and a service's settings replace only the same key."""
    services = composed()["services"]
    for name in (*BY_PROXY, "onehall", "alertmanager"):
        environment = services[name]["environment"]
        for variable in ("HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "NO_PROXY"):
            assert environment[variable.lower()] == environment[variable], name
    assert services["grafana"]["environment"]["NO_PROXY"] == services["grafana"]["environment"]["no_proxy"] == "*"


@pytest.mark.parametrize("process", processes(), ids=lambda process: process.name)
@pytest.mark.slow
def test_a_containers_health_check_bypasses_the_proxy(process: Process) -> None:
    class Healthy(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200 if self.path in ("/readyz", "/healthz") else 404)
            self.end_headers()

        def log_message(self, *_: object) -> None: ...

    kind, _, *probe, url = composed()["services"][process.name]["healthcheck"]["test"]
    assert kind == "CMD"
    proxies = {f"{name}_proxy": "http://127.0.0.1:1" for name in ("http", "all")}
    with ThreadingHTTPServer(("127.0.0.1", 0), Healthy) as server:
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        here = urlsplit(url)._replace(netloc=f"127.0.0.1:{server.server_port}").geturl()
        done = subprocess.run([sys.executable, *probe, here], env=proxies, capture_output=True, text=True, check=False)
        server.shutdown()
    assert done.returncode == 0, done.stderr


def test_composes_broker_checks_tokens_as_the_local_one_does() -> None:
    folder = ROOT / "deploy" / "compose" / "rabbitmq"
    local = broker.ADVANCED.format(jwks_url="http://gateway:8000/oauth/jwks")
    assert (folder / "advanced.config").read_text().endswith(local)
    for limit in (broker.CHANNELS, broker.MESSAGE, broker.CONSUMER_TIMEOUT):
        assert limit in (folder / "onehall.conf").read_text().splitlines()
        assert f"    {limit}\n" in (ROOT / "docs/operate/install/broker.md").read_text()
    # our list replaces that of the image, so it must name the plugin for metrics, too
    assert (folder / "enabled_plugins").read_text() == f"[{','.join((*broker.PLUGINS, 'rabbitmq_prometheus'))}].\n"


@pytest.mark.parametrize("process", processes(), ids=lambda process: process.name)
def test_supervisor_gives_no_more_than_compose(process: Process) -> None:
    ours = {name for name in environment_of(process, "supervisor") if is_ours(name)}
    # only a local gateway needs a file to find the other processes, and has a fake mail server and a second site
    of_gateway = {"ONEHALL_STATE", "ONEHALL_HAS_MAIL_SINK", "ONEHALL_DEMO_LIBRARY_URL", "ONEHALL_DEMO_MESSAGES_URL"}
    local_only = of_gateway if process.name == "gateway" else set()
    assert ours - compose_environment(process.name).keys() == local_only


def test_supervisor_gives_a_server_nothing_of_ours(tmp_path: Path) -> None:
    given = read_by_supervisor(State(tmp_path), local_programs(tmp_path))
    secrets = load_secrets(State(tmp_path)).values()
    servers = given.keys() - COMMANDS.keys()

    assert servers == {"database", "epmd", "broker", "stand-ins"}
    assert not [name for server in servers for name in given[server] if is_ours(name)]
    assert not [value for server in servers for value in given[server].values() if value in secrets]


@pytest.mark.parametrize(
    "value",
    ["100%", "%(here)s", "City Hall <a@hall.example>", "it's", "#1;2", "a,b=c", '{"key": "a", "b": "c"}', "", "\\"],
)
def test_supervisor_passes_a_value_on_as_it_is(value: str, tmp_path: Path) -> None:
    assert read_by_supervisor(State(tmp_path), [a_program(value)])["one"]["ONEHALL_MAIL_FROM"] == value


@pytest.mark.parametrize(
    "value", ['"City Hall" <a@hall.example>', "'quoted'", """a "b" c's""", "one\ntwo", "hall #1", "hall ;1"]
)
def test_a_value_that_supervisor_would_cut_is_refused(value: str, tmp_path: Path) -> None:
    with pytest.raises(Failure, match="ONEHALL_MAIL_FROM"):
        read_by_supervisor(State(tmp_path), [a_program(value)])


def test_a_publisher_has_a_relay_everywhere() -> None:
    assert {f"relay-{source}" for source in publishers()} == {name for name in COMMANDS if name.startswith("relay-")}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("file", "right", "wrong", "fault"),
    [
        ("docker-compose.yml", "postgres: { condition", "postgrez: { condition", "depends on postgrez"),
        ("docker-compose.yml", "mem_limit: 4g", "memory_limit: 4g", "memory_limit"),
        ("docker-compose.yml", "RPC_SECRET:-}", "RPC_SECRET:-secret}", "ONEHALL_RPC_SECRET has a default"),
        ("docker-compose.yml", "RPC_SECRET:-}", "RPC_SECRET:?set it}", "ONEHALL_RPC_SECRET must be checked once"),
        ("deploy/compose/departments.yml", "  rabbitmq:", "  rabbit:", "departments.yml: rabbit is not a service"),
        (".env.example", "POSTGRES_PASSWORD=", "POSTGRES_PASSWORD=postgres", "gives POSTGRES_PASSWORD a value"),
        (".env.example", "ONEHALL_COOKIE_KEY=", "ONEHALL_COOKIES=", "ONEHALL_COOKIE_KEY is read but not in"),
        ("deploy/k8s/secrets.yaml", "onehall-rpc:", "onehall-rpcs:", "refers to onehall-rpc/secret"),
        ("deploy/k8s/base/onehall.env", "http://cases:8001", "http://case:8001", "which no Service answers"),
        ("deploy/k8s/base/cases.yaml", "targetPort: http", "targetPort: web", "targets port web"),
        ("deploy/k8s/base/cases.yaml", "      port: 8001", "      prot: 8001", "prot"),
        ("deploy/k8s/base/process.yaml", "readOnlyRootFilesystem: true", "", "is not hardened"),
        ("deploy/k8s/base/process.yaml", "port: http", "port: https", "asks port https"),
        ("deploy/k8s/base/process.yaml", "      name: onehall\n", "      name: one-hall\n", "ConfigMap one-hall"),
        ("deploy/k8s/base/network.yaml", "name: notify", "name: notifier", "selects no pod"),
        ("deploy/k8s/base/kustomization.yaml", "  - rating.yaml\n", "", "does not name rating.yaml"),
        ("deploy/k8s/base/kustomization.yaml", "  - rating.yaml\n", "  - ratings.yaml\n", "ratings.yaml: no such file"),
        ("deploy/prometheus/alerts.yml", "onehall_inbox_parked", "onehall_inbox_parkt", "no code gives the metric"),
        ("deploy/prometheus/alerts.yml", 'outcome="failed"', 'result="failed"', "has no label result"),
        ("deploy/prometheus/alerts.yml", "for: 10m", "for: ten minutes", "ten minutes"),
        (
            "docs/operate/run/runbook.md",
            "### DeadLetters",
            "### Letters",
            "#deadletterswaiting is not a heading",
        ),
        ("deploy/grafana/dashboards/onehall.json", "Signing in", "Sign-in", "run `python -m deploy.grafana`"),
        (
            "onehall/departments/api.py",
            "decision: Literal",
            "decided: Literal",
            "run `python -m deploy.check.department_",
        ),
    ],
)
def test_check_finds_an_error_in_a_deployment_file(file: str, right: str, wrong: str, fault: str, copy: Path) -> None:
    break_file(copy / file, right, wrong)
    subjects = {
        ".env.example": "docker-compose.yml",
        "deploy/compose/departments.yml": "docker-compose.yml",
        "docs/operate/run/runbook.md": "deploy/prometheus",
    }
    find_errors = next(check for name, check in deployment.CHECKS.items() if subjects.get(file, file).startswith(name))

    assert fault in "\n".join(find_errors(copy))


@pytest.mark.slow
def test_check_fails_when_it_finds_an_error(copy: Path, capsys: pytest.CaptureFixture[str]) -> None:
    break_file(copy / "deploy/k8s/base/network.yaml", "name: notify", "name: notifier")

    assert deployment.main([str(copy)]) == 1
    assert "NetworkPolicy door: has a peer that selects no pod" in capsys.readouterr().out


def test_check_finds_a_stale_settings_table_and_its_command_regenerates_it(copy: Path) -> None:
    page = copy / settings_table.PAGE
    right = page.read_text()
    break_file(page, "`ONEHALL_RATING_REMINDER_DAYS`", "`ONEHALL_REMINDER_DAYS`")
    assert settings_table.COMMAND in "".join(settings_table.find_errors(copy))

    settings_table.main([str(page)])
    assert page.read_text() == right


def break_file(file: Path, right: str, wrong: str) -> None:
    assert file.resolve() == file, "it is no copy"
    text = file.read_text()
    assert right in text
    file.write_text(text.replace(right, wrong))


@pytest.fixture
def copy(tmp_path: Path) -> Path:
    """A copy of the files that `deploy.check` reads. Tests put errors into it."""
    pages = (settings_table.PAGE, network_table.PAGE, "docs/operate/run/runbook.md")
    for file in ("docker-compose.yml", ".env.example", *pages, "onehall/departments/api.py"):
        (tmp_path / file).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / file, tmp_path / file)
    for folder in ("deploy/compose", "deploy/grafana", "deploy/k8s", "deploy/prometheus"):
        shutil.copytree(ROOT / folder, tmp_path / folder)
    for package in prometheus.CODE:
        # link to the code, because it has thousands of files and no test changes them
        (tmp_path / package).symlink_to(ROOT / package)
    return tmp_path


def test_the_network_policy_keeps_ingress_nginx_as_its_first_peer() -> None:
    (policy,) = (document for document in render(kubernetes.base_of(ROOT)) if document["metadata"]["name"] == "door")
    first = policy["spec"]["ingress"][0]["from"][0]
    # it must be the first peer, because overlays replace it by its position
    assert first == {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "ingress-nginx"}}}


def test_only_processes_with_a_broker_account_may_reach_the_broker() -> None:
    (policy,) = (each for each in base() if (each["kind"], each["metadata"]["name"]) == ("NetworkPolicy", "broker"))
    allowed = {workload["metadata"]["name"] for workload in kubernetes.selected(policy["spec"]["podSelector"], base())}
    with_account = {
        workload["metadata"]["name"]
        for workload in kubernetes.selected({}, base())
        for container in containers(workload)
        if any(variable["name"] == "AMQP_URI" for variable in container.get("env", ()))
    }
    assert allowed == with_account


def test_whoever_has_the_key_of_files_is_in_a_policy_for_the_bucket() -> None:
    policies = {each["metadata"]["name"]: each["spec"] for each in base() if each["kind"] == "NetworkPolicy"}
    # overlays narrow the other policies with port 443 to other servers
    allowed = {
        workload["metadata"]["name"]
        for name in ("gateway-to-files", "seals")
        for workload in kubernetes.selected(policies[name]["podSelector"], base())
    }
    with_key = {
        workload["metadata"]["name"]
        for workload in kubernetes.selected({}, base())
        for container in containers(workload)
        if any(variable["name"] == "ONEHALL_FILES_KEY" for variable in container.get("env", ()))
    }
    assert allowed == with_key


def test_gateways_reach_the_status_of_every_process_on_kubernetes() -> None:
    policies = {each["metadata"]["name"]: each["spec"] for each in base() if each["kind"] == "NetworkPolicy"}

    def names(*selecting: Document) -> set[str]:
        workloads = [workload for peer in selecting for workload in kubernetes.selected(peer["podSelector"], base())]
        return {workload["metadata"]["name"] for workload in workloads}

    (egress,) = policies["gateway-to-processes"]["egress"]
    (ingress,) = policies["status"]["ingress"]
    assert names(policies["gateway-to-processes"]) == {"gateway"}
    assert names(*egress["to"]) == names(policies["status"]) == COMMANDS.keys()
    assert names(*ingress["from"]) == {"gateway", "operator"}
    assert egress["ports"] == ingress["ports"] == [{"port": int(METRICS_PORT)}]
    assert "gateway" in names(policies["names"])


def test_the_gateway_reaches_the_status_of_every_process_with_compose() -> None:
    for name, service in compose_processes().items():
        environment = compose_environment(name)
        assert "inside" in service["networks"], name
        assert (environment["ONEHALL_HTTP_HOST"], environment["ONEHALL_HTTP_PORT"]) == ("0.0.0.0", METRICS_PORT), name  # noqa: S104


@pytest.mark.parametrize("place", ["supervisor", "compose"])
def test_the_gateway_expects_the_seal_process_without_knowing_the_url(place: str) -> None:
    (gateway,) = (process for process in processes() if process.name == "gateway")
    environment = environment_of(gateway, place)
    assert "ONEHALL_SEAL_URL" not in environment
    with mock.patch.dict(os.environ, environment, clear=True):
        assert process_status.expected() == list(processes())


def test_the_example_overlay_restricts_every_open_egress_rule() -> None:
    overlay = yaml.safe_load((ROOT / "deploy" / "k8s" / "overlay" / "kustomization.yaml").read_text())
    policies = {each["metadata"]["name"]: each for each in base() if each["kind"] == "NetworkPolicy"}
    egress_rules = {
        (name, index) for name, each in policies.items() for index, _ in enumerate(each["spec"].get("egress", ()))
    }
    wide = {(name, index) for name, index in egress_rules if "to" not in policies[name]["spec"]["egress"][index]}
    narrowed = set()
    for patch in overlay["patches"]:
        (change,) = yaml.safe_load(patch["patch"])
        index = re.fullmatch(r"/spec/egress/(\d+)/to", change["path"])
        assert index
        narrowed |= {(name, int(index[1])) for name in policies if re.fullmatch(patch["target"]["name"], name)}
    assert {"broker", "database", "mail"} <= {name for name, _ in wide}
    assert narrowed == wide


def test_the_policy_of_the_guide_allows_egress_for_processes_that_need_the_proxy() -> None:
    (example,) = re.findall(r"```yaml\n(.*?)```", (ROOT / "docs/operate/install/proxy.md").read_text(), re.DOTALL)
    policy = yaml.safe_load(example)
    kubernetes_validate.validate(policy, kubernetes.VERSION, strict=True)
    chosen = kubernetes.selected(policy["spec"]["podSelector"], base())
    assert {workload["metadata"]["name"] for workload in chosen} == {*BY_PROXY, "operator"}
    assert policy["metadata"]["namespace"] == chosen[0]["metadata"]["namespace"]


def test_the_http_route_of_the_guide_targets_our_gateway() -> None:
    example = (ROOT / "deploy/k8s/examples/gateway.yaml").read_text()
    objects = {document["kind"]: document for document in yaml.safe_load_all(example)}
    (backend,) = objects["HTTPRoute"]["spec"]["rules"][0]["backendRefs"]
    base = render(kubernetes.base_of(ROOT))
    (service,) = (each for each in base if (each["kind"], each["metadata"]["name"]) == ("Service", backend["name"]))
    assert backend["port"] in [port["port"] for port in service["spec"]["ports"]]
    assert {document["metadata"]["namespace"] for document in objects.values()} == {service["metadata"]["namespace"]}
    idle = objects["BackendTrafficPolicy"]["spec"]["timeout"]["http"]["connectionIdleTimeout"]
    assert int(idle.removesuffix("s")) < KEEP_ALIVE_SECONDS


@pytest.mark.slow
def test_the_wheel_holds_every_file_of_its_packages(tmp_path: Path) -> None:
    packages = ("chassis", "services", "gateway", "cli", "onehall")
    listed = subprocess.run(["git", "ls-files", *packages], cwd=ROOT, capture_output=True, text=True, check=True)
    files = [name for name in listed.stdout.splitlines() if (ROOT / name).is_file()]
    locks = ("requirements/production.lock", "requirements/development.lock", "requirements/local.in")
    recipe = ("pyproject.toml", "setup.py", "MANIFEST.in")
    runbooks = re.findall(r"^!(docs/.+)", (ROOT / ".dockerignore").read_text(), re.MULTILINE)
    for name in (*files, *locks, *recipe, *runbooks, "README.md", "LICENSE"):
        (tmp_path / "source" / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, tmp_path / "source" / name)
    for made in ("gateway/static/build", "gateway/printing/fonts/build"):
        # set-up has made these files. Their stand-ins are newer than their sources, so the build does not make them
        # again. They are empty, because compressing the fonts would take most of the time
        shutil.copytree(ROOT / made, tmp_path / "source" / made, copy_function=lambda _, to: Path(to).touch())
    # `git pull` leaves the fonts of release 0.7 behind
    shutil.copytree(tmp_path / "source/gateway/printing/fonts/build", tmp_path / "source/gateway/fonts/build")
    # all that the image's build gets of a repository
    (tmp_path / "source" / ".git").mkdir()
    (tmp_path / "source" / ".git" / "HEAD").write_text(f"{'1a2b3c' * 6}4d5e\n")
    command = [sys.executable, "-m", "pip", "wheel", "--no-deps", "--no-build-isolation", "--no-index", "."]
    subprocess.run(command, cwd=tmp_path / "source", capture_output=True, check=True)

    (wheel,) = (tmp_path / "source").glob("*.whl")
    packed = set(zipfile.ZipFile(wheel).namelist())
    # the sources of the styles are needed only for building
    assert {name for name in files if not name.startswith("gateway/styles/")} - packed == set()
    assert {name.partition("/")[0] for name in packed if ".dist-info/" not in name} == set(packages)
    assert [name for name in packed if name.startswith("gateway/fonts/")] == []

    zipfile.ZipFile(wheel).extractall(tmp_path / "installed")
    command = [sys.executable, "-m", "cli", "--version"]
    printed = subprocess.run(command, cwd=tmp_path / "installed", capture_output=True, text=True, check=True).stdout
    assert wheel.name.startswith(f"onehall-{VERSION}-")
    assert printed == f"onehall {VERSION} (commit 1a2b3c1a2b3c)\n"
    code = "from gateway.pages.platform.monitoring.runbook_html import render; render('zh-Hans')"
    subprocess.run([sys.executable, "-c", code], cwd=tmp_path / "installed", check=True)


def test_the_image_is_built_from_every_package_and_locked_tools() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())
    packages = {name.rstrip("*") for name in project["tool"]["setuptools"]["packages"]["find"]["include"]}
    let_in = (ROOT / ".dockerignore").read_text().splitlines()
    assert {f"!{package}" for package in packages} <= set(let_in)

    dockerfile, lock = (ROOT / "Dockerfile").read_text(), (ROOT / "requirements/development.lock").read_text()
    tool = re.search(r"'/\^(\S+)==/", dockerfile)
    assert tool
    assert f"\n{tool[1]}==" in lock
    copied = re.findall(r"\S+\.lock(?= .*\./$)", dockerfile, re.MULTILINE)
    assert "deploy/setup/node.lock" in copied
    assert {f"!{lock}" for lock in copied} <= set(let_in)


def test_package_mirrors_reach_every_stage_that_downloads() -> None:
    """Without BuildKit, a stage inherits ENV from its base, but no ARG."""
    needs = {
        r"pip install(?!.*--no-index)": {"PIP_INDEX_URL", "PIP_TRUSTED_HOST"},
        "pip wheel": {"NPM_CONFIG_REGISTRY"},
        "apt-get install": {"APT_MIRROR"},
    }
    inherited: dict[str, set[str]] = {}
    checked = set()
    for stage in re.split(r"(?m)^FROM ", (ROOT / "Dockerfile").read_text().replace("\\\n", " "))[1:]:
        header = stage.splitlines()[0].split()
        variables = re.findall(r"(\w+)=\$\1\b", " ".join(re.findall(r"(?m)^ENV .*", stage)))
        if re.search(r"(?m)^RUN .*APT_MIRROR.* /etc/apt/", stage):
            # the mirror stays in apt's sources
            variables.append("APT_MIRROR")
        inherited[header[-1]] = inherited.get(header[0], set()) | set(variables)
        known = inherited[header[-1]] | set(re.findall(r"(?m)^ARG (\w+)", stage))
        for command, arguments in needs.items():
            if re.search(f"(?m)^RUN .*{command}", stage):
                assert arguments <= known, header
                checked.add(command)
    assert checked == needs.keys()


def test_the_image_runs_as_the_user_that_kubernetes_names() -> None:
    user = re.search(r"^USER (\d+):(\d+)$", (ROOT / "Dockerfile").read_text(), re.MULTILINE)
    assert user
    for document in base():
        if pod := pod_template(document):
            context = pod["spec"]["securityContext"]
            assert (context["runAsUser"], context["runAsGroup"]) == (int(user[1]), int(user[2]))


def environment_of(process: Process, target: str) -> dict[str, str]:
    if target == "supervisor":
        return supervisor_environments()[process.name]
    return compose_environment(process.name) if target == "compose" else kubernetes_environment(process.name)


@cache
def supervisor_environments() -> dict[str, dict[str, str]]:
    with TemporaryDirectory() as folder:
        return read_by_supervisor(State(Path(folder)), local_programs(Path(folder)))


def local_programs(folder: Path) -> list[Program]:
    """Return the programs of a local platform, as on a machine without any settings. What is installed on this machine
    makes no difference."""
    environment = {name: value for name, value in os.environ.items() if not is_ours(name)}
    with mock.patch.dict(os.environ, environment, clear=True), mock.patch.object(broker, "find_program", str):
        return Platform(folder, 8000).programs


def a_program(mail_from: str) -> Program:
    return Program("one", "one", ("true",), 0, 0, environment={"ONEHALL_MAIL_FROM": mail_from})


def read_by_supervisor(state: State, programs: list[Program]) -> dict[str, dict[str, str]]:
    """Map each program to the environment that supervisor itself reads from our configuration."""
    state.create()
    state.supervisor_configuration.write_text(supervisor_configuration(state, programs, "password"))
    options = ServerOptions()
    options.realize(["-c", str(state.supervisor_configuration)])
    return {
        program.name: program.environment
        for group in options.process_group_configs
        for program in group.process_configs
    }


@cache
def composed() -> dict[str, Any]:
    return compose.read(ROOT)


def compose_environment(name: str) -> dict[str, str]:
    environment = composed()["services"][name]["environment"]
    return {variable: _interpolated(value) for variable, value in environment.items()}


def _interpolated(value: str) -> str:
    """Replace the variables in a value, as Compose does. Required variables get a value that an operator could have
    filled in."""
    required = re.findall(r"\$\{(\w+):\?", composed()["x-required-settings"])
    values = dict.fromkeys(required, FILLED_IN) | OPERATOR_VALUES
    value = re.sub(r"\$\{(\w+):\+([^}]*)\}", lambda name: name[2] if OPERATOR_VALUES.get(name[1]) else "", value)
    return re.sub(r"\$\{(\w+):-([^}]*)\}", lambda name: values.get(name[1], name[2]), value)


def kubernetes_environment(name: str) -> dict[str, str]:
    return pod_environment(deployments()[name])


def pod_environment(document: Document) -> dict[str, str]:
    maps = {document["metadata"]["name"]: document["data"] for document in base() if document["kind"] == "ConfigMap"}
    environment: dict[str, str] = {}
    for container in containers(document):
        for source in container["envFrom"]:
            environment |= maps[source["configMapRef"]["name"]]
        for variable in container["env"]:
            secret = OPERATOR_VALUES.get(variable["name"], FILLED_IN)
            environment[variable["name"]] = variable.get("value", secret)
    return environment
