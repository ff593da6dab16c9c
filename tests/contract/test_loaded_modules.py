"""No process loads a heavy library that it does not need while it is idle, and no command that only looks loads the
code of those that change something. One careless import costs megabytes in each replica, or a tenth of a second."""

from __future__ import annotations

import subprocess
import sys

import pytest

from onehall.contracts import topology

pytestmark = pytest.mark.slow

_RARE = {
    "alembic", "boto3", "jieba", "mcp", "networkx", "opentelemetry.sdk", "pypinyin", "python_calamine", "rjieba",
    "s3fs", "webauthn", "xlrd", "xlsxwriter", "zxcvbn",
}  # fmt: skip
"""Every process loads these only when somebody needs them."""
_NAMEKO = {"nameko", "eventlet", "kombu"}
_DOCUMENTS = {"PIL", "pypdfium2", "typst", "segno"}
_WORKER = _NAMEKO | _DOCUMENTS | {"fastapi"}
_SERVICE = _DOCUMENTS | {"fastapi", "gateway", "OpenSSL", "pika", "dns"}

PROCESSES = {
    "gateway": ("gateway.server.main", _NAMEKO | {"services", "sqlalchemy", "pypdfium2", "typst", "aio_pika"}),
    "gateway.official_seals": ("gateway.official_seals.main", _WORKER | {"services", "sqlalchemy", "gateway.printing"}),
    "chassis.relay": ("chassis.relay.main", _WORKER | {"services", "sqlalchemy", "cryptography"}),
    "chassis.webhooks": ("chassis.webhooks.main", _WORKER | {"services", "sqlalchemy"}),
    "services.identity.notices": ("services.identity.notices.main", _WORKER | {"authlib", "joserfc"}),
    "services.notify.sender": ("services.notify.sender.main", _WORKER | {"jwt", "webpush"}),
    "services.cases.registries": (
        "services.cases.documents.registries.main",
        _WORKER | {"holidays", "services.cases.documents.results"},
    ),
}
"""By the module that a process runs: what it imports at its start, and what that must not load."""
SERVICES = {
    "identity": _SERVICE,
    "cases": _SERVICE | {"httpx2", "joserfc"},
    "notify": _SERVICE,
    "rating": _SERVICE | {"httpx2"},
}

_NO_COMMAND_NEEDS = _RARE | _WORKER
COMMANDS = {
    "status": set(),
    "doctor": {"services", "httpx2", "cryptography.x509"},
    "case show": {"cli.commands.legacy_import"},
    "city export": {"gateway"},
    "catalogue templates": {"services.cases.item_editing"},
    "catalogue lists": {"services.cases.item_editing"},
    "catalogue export": {"services.cases.item_editing"},
    "key list": {"services.cases", "services.notify", "gateway"},
    "registry list": {"services.cases.documents.results"},
    "upgrade": {"services"},
}

_IMPORT_SERVICE = """
from chassis.runtime.run import import_service
import_service("services.{name}.service:{title}Service")
"""
_FIND_COMMAND = """
from cli.__main__ import onehall as command
for word in {words!r}:
    command = command.get_command(None, word)
assert command is not None
"""


def run_python(code: str) -> list[str]:
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout.split()


def list_loaded(code: str) -> set[str]:
    return set(run_python(f"{code}\nimport sys\nprint(*sys.modules)"))


def test_every_process_is_listed():
    listed = {*PROCESSES, *(f"services.{name}" for name in SERVICES)}
    assert listed == {process.module for process in topology.processes()}


@pytest.mark.parametrize("process", PROCESSES)
def test_a_process_loads_only_what_it_needs(process):
    module, unneeded = PROCESSES[process]
    assert not list_loaded(f"import {module}") & (unneeded | _RARE)


@pytest.mark.parametrize("name", SERVICES)
def test_a_service_loads_only_what_it_needs(name):
    loaded = list_loaded(_IMPORT_SERVICE.format(name=name, title=name.title()))
    assert f"services.{name}.service" in loaded
    assert not loaded & (SERVICES[name] | _RARE)


def test_the_fake_servers_load_no_client():
    assert not list_loaded("import cli.local.fakes.__main__") & (_RARE | _WORKER | {"pika", "httpx2", "sqlalchemy"})


@pytest.mark.parametrize("command", COMMANDS)
def test_a_command_that_looks_loads_only_what_it_needs(command):
    loaded = list_loaded(_FIND_COMMAND.format(words=command.split()))
    assert not loaded & (COMMANDS[command] | _NO_COMMAND_NEEDS)


def test_the_checks_of_the_tables_load_no_running_service():
    assert not list_loaded("import cli.doctor.tables") & (_NO_COMMAND_NEEDS | {"holidays", "httpx2", "joserfc"})


def test_no_import_loads_the_dictionary_of_traditional_characters():
    code = (
        "import gateway.server.main, services.cases.service, services.notify.service, services.rating.service\n"
        "from unittest.mock import patch\n"
        "from chassis.util import chinese_scripts\n"
        "with patch.object(chinese_scripts, 'OpenCC', wraps=chinese_scripts.OpenCC) as load:\n"
        "    chinese_scripts.to_traditional('证')\n"
        "    chinese_scripts.to_traditional('证')\n"
        "    print(load.call_count)\n"
        "    chinese_scripts.unload_dictionaries()\n"
        "    print(chinese_scripts.to_traditional('头发') == '頭髮', load.call_count)"
    )
    assert run_python(code) == ["1", "True", "2"]
