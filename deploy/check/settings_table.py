"""`python -m deploy.check.settings_table [FILE]` prints the table of all settings, or writes it into FILE.

The table is made from the classes that read the settings. The meaning of a setting is the description of its field in
one of these classes.
"""

from __future__ import annotations

import posixpath
import re
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path

from annotated_types import Ge, Le
from pydantic import SecretStr, TypeAdapter
from pydantic.fields import FieldInfo
from pydantic_settings import BaseSettings

from chassis.observability.tracing_settings import TracingSettings
from cli.common.settings_and_databases import OperatorSettings
from cli.local.process_environment import settings_of
from onehall.contracts.topology import SERVICES, processes
from services.cases.documents.registries.settings import RegistrySettings

PAGE = Path("docs/operate/install/settings.md")
COMMAND = f"python -m deploy.check.settings_table {PAGE}"
BEGIN, END = f"<!-- settings: written by `{COMMAND}` -->", "<!-- end of settings -->"

COMMAND_LINE = (OperatorSettings, RegistrySettings)

OF_NO_CLASS = (
    (
        tuple(f"ONEHALL_{service.upper()}_DATABASE_URL" for service in SERVICES),
        "that service and its workers, `chassis.migrate`, `onehall`",
        "`postgresql://user:password@host:port/database`",
    ),
    (
        ("ONEHALL_<ACCOUNT>_BROKER_PASSWORD", "ONEHALL_BROKER_VHOST"),
        "`chassis.broker_definitions`",
        "the passwords of the broker's accounts, and their virtual host (default `/`)",
    ),
    (("AUTHLIB_INSECURE_TRANSPORT",), "identity, gateway", "`1` allows an `http://` issuer. Never in production"),
    (
        ("ONEHALL_STATE", "ONEHALL_REPLICAS", "ONEHALL_FAILPOINT"),
        "local runs and tests",
        "a local platform's data folder, its replicas per service, and the point at which a test stops a process",
    ),
    (
        ("ONEHALL_DEMO",),
        "local runs",
        "`off` starts a new local platform [without the demo](docs/develop/local.md#without-the-demo)",
    ),
    (
        ("ONEHALL_POLL_SCALE",),
        "tests",
        "a factor from 0.01 to 1000 for the polling intervals that tests wait for. Refused in production",
    ),
)
"""Settings that no class reads: their names, who reads them, and what they mean."""


def settings_read_by(settings: type[BaseSettings]) -> dict[str, FieldInfo]:
    """Return the fields of a class of settings, by the names of their environment variables."""
    prefix = settings.model_config.get("env_prefix", "")
    return {
        str(field.validation_alias or f"{prefix}{name}".upper()): field for name, field in settings.model_fields.items()
    }


def table() -> str:
    """Return the table in Markdown. Settings that differ by their names only share a row. Raise `LookupError` if a
    setting has no description, or two different ones."""
    readers: dict[str, list[str]] = {}
    fields: dict[str, dict[str, FieldInfo]] = {}
    classes: list[tuple[str, type[BaseSettings]]] = [(process.name, settings_of(process)) for process in processes()]
    classes += [(process.name, TracingSettings) for process in processes()]
    for reader, settings in (*classes, *(("`onehall`", settings) for settings in COMMAND_LINE)):
        for name, field in settings_read_by(settings).items():
            readers.setdefault(name, []).append(reader)
            if field.description:
                fields.setdefault(name, {})[field.description] = field
    others = {name for names, *_ in OF_NO_CLASS for name in names}
    same: dict[tuple[str, ...], list[str]] = {}
    for name in sorted(readers.keys() - others):
        if len(found := fields.get(name, {})) != 1:
            raise LookupError(f"{name} has {len(found)} descriptions: give one of its fields one")
        ((meaning, field),) = found.items()
        # a reader looks for `ONEHALL_SMS_…` where these are
        area = name.split("_")[1]
        same.setdefault((area, _readers_text(readers[name]), _default(field), meaning), []).append(name)
    rows = ["| name | who reads it | default | meaning |", "|---|---|---|---|"]
    for (_, who, default, meaning), names in same.items():
        rows.append(f"| {_names(names)} | {who} | {default} | {_with_relative_links(meaning)} |")
    for names_of_none, who, meaning in OF_NO_CLASS:
        rows.append(f"| {_names(names_of_none)} | {who} | | {_with_relative_links(meaning)} |")
    return "\n".join(rows)


def _with_relative_links(description: str) -> str:
    """Descriptions link from the repository's root. Make their links relative to the page."""
    return re.sub(r"(?<=\]\()docs/[^)#]+", lambda path: posixpath.relpath(path[0], PAGE.parent), description)


def _names(names: Iterable[str]) -> str:
    return ", ".join(f"`{name}`" for name in names)


def _readers_text(readers: list[str]) -> str:
    """Return who reads a setting, as text for the table.

    If all processes of one kind read it, the text has the name of the kind instead of their names.
    """
    names = [process.name for process in processes()]
    if set(names) <= set(readers):
        return "all"
    for kind, members in (
        ("relays", [name for name in names if name.startswith("relay-")]),
        ("services", list(SERVICES)),
    ):
        if set(members) <= set(readers):
            readers = [kind, *(reader for reader in readers if reader not in members)]
    return ", ".join(dict.fromkeys(readers))


def _default(field: FieldInfo) -> str:
    if field.is_required():
        return "required"
    if field.default in (None, "") or isinstance(field.default, SecretStr):
        return ""
    value = field.default if isinstance(field.default, str) else TypeAdapter(object).dump_json(field.default).decode()
    return f"`{value}`{''.join(_limits(field))}"


def _limits(field: FieldInfo) -> Iterator[str]:
    for limit in field.metadata:
        if isinstance(limit, Ge) and limit.ge not in (0, 1):
            yield f", {limit.ge} at least"
        elif isinstance(limit, Le):
            yield f", {limit.le} at most"


def written_into(text: str) -> str:
    """Return the text of the page with the new table in it. Raise `LookupError` if the page has no place for the
    table."""
    section = re.compile(f"{re.escape(BEGIN)}.*?{re.escape(END)}", re.DOTALL)
    if not section.search(text):
        raise LookupError(f"there is no {BEGIN}")
    return section.sub(lambda _: f"{BEGIN}\n{table()}\n{END}", text)


def find_errors(root: Path) -> Iterator[str]:
    text = (root / PAGE).read_text()
    try:
        if written_into(text) != text:
            yield f"the table of settings is not that of the classes: run `{COMMAND}`"
    except LookupError as error:
        yield str(error)


def main(arguments: list[str]) -> None:
    if not arguments:
        sys.stdout.write(f"{table()}\n")
    for path in map(Path, arguments):
        path.write_text(written_into(path.read_text()))


if __name__ == "__main__":
    main(sys.argv[1:])
