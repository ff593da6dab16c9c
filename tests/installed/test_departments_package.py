"""What a department installs: a small package, from a git URL or as a wheel, and never beside the platform's."""

from __future__ import annotations

import re

import pytest

from cli.demo.stories import SECRET
from cli.local.state import ROOT
from onehall.contracts.release import describe
from tests.installed.environments import Environment, build

pytestmark = pytest.mark.long

FOLDER = "deploy/departments"
SCRIPT = """
import importlib.util, sys
import onehall.contracts.events, onehall.departments
assert onehall.Subscriber is onehall.departments.Subscriber
assert onehall.CaseClosed is onehall.contracts.events.CaseClosed
print(*(name for name in ("nameko", "psycopg2", "sqlalchemy", "chassis", "services") if importlib.util.find_spec(name)))
"""


@pytest.fixture(scope="module")
def environment(tmp_path_factory):
    environment = Environment(tmp_path_factory.mktemp("department"))
    environment.install(f"onehall-departments @ git+file://localhost{ROOT}#subdirectory={FOLDER}")
    return environment


def test_installing_from_a_git_url_provides_the_commands(environment):
    for command in ("onehall-subscribe", "onehall-answer"):
        shown = environment.run(command, "--help")
        assert shown.returncode == 0, shown.stderr
        assert "--department" in shown.stdout
        assert environment.run(command, "--version").stdout == f"{command} {describe()}\n"


def test_the_package_needs_nothing_of_the_platform(environment):
    done = environment.run("python", "-c", SCRIPT)
    assert (done.returncode, done.stdout) == (0, "\n"), done.stderr


def test_its_source_distribution_builds_a_wheel(tmp_path):
    assert build(tmp_path, ROOT / FOLDER).name.startswith("onehall_departments-")


def test_the_guides_example_calls_the_api_and_type_checks(environment, platform, people, tmp_path):
    number = people.file().json()["number"]
    guide = (ROOT / "docs/integrate/api/clients.md").read_text()
    sample = re.findall(r"```python\n(.*?)```", guide.partition("## Call the API")[2], re.DOTALL)[0]
    script = tmp_path / "program.py"
    script.write_text(sample.replace("https://hall.example", platform.environment["ONEHALL_BASE_URL"]))
    done = environment.run("python", str(script), ONEHALL_CLIENT_SECRET=SECRET)
    assert done.returncode == 0, done.stderr
    assert f"{number} submitted 20" in done.stdout

    assert environment.type_errors(script) == ""
    script.write_text(script.read_text().replace('case["status"]', 'case["state"]'))
    assert 'TypedDict "Case" has no key "state"' in environment.type_errors(script)
