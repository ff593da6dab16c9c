"""`python -m deploy.check.network_table [FILE]` prints who connects where, or writes it into FILE, as a drawing and
as a table.

Both are made from the network policies for Kubernetes. So a firewall on other systems can allow the same.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Final

from deploy.check.network_connections import connections
from deploy.check.network_diagram import draw
from onehall.contracts.topology import SERVICES, processes

ROOT: Final = Path(__file__).resolve().parents[2]
PAGE: Final = Path("docs/operate/install/network.md")
COMMAND: Final = f"python -m deploy.check.network_table {PAGE}"
BEGIN, END = f"<!-- network: written by `{COMMAND}` -->", "<!-- end of network -->"


def drawing(root: Path = ROOT) -> str:
    return draw(connections(root))


def table(root: Path = ROOT) -> str:
    """Return the table in Markdown."""
    rows = []
    for connection in connections(root):
        here, there = (
            _grouped(connection.processes),
            connection.peer if isinstance(connection.peer, str) else _grouped(connection.peer),
        )
        rows.append(
            (there, here, connection.ports, connection.encrypted)
            if connection.is_inbound
            else (here, there, connection.ports, connection.encrypted)
        )
    return "\n".join(
        ("| from | to | port | encrypted |", "|---|---|---|---|", *(f"| {' | '.join(row)} |" for row in rows))
    )


def _grouped(names: Iterable[str]) -> str:
    """Return the names of processes as text. A complete group is replaced by its name, such as "services" or
    "relays"."""
    remaining = set(names)
    every = {process.name for process in processes()}
    kinds = {
        "all processes": every,
        "services": set(SERVICES),
        "relays": {name for name in every if name.startswith("relay-")},
    }
    groups = []
    for kind, members in kinds.items():
        if members <= remaining:
            groups.append(kind)
            remaining -= members
    return ", ".join((*groups, *(f"`{name}`" for name in sorted(remaining))))


def written_into(text: str, root: Path = ROOT) -> str:
    """Return the text of the page with the new drawing and table in it. Raise `LookupError` if it has no place for
    them."""
    section = re.compile(f"{re.escape(BEGIN)}.*?{re.escape(END)}", re.DOTALL)
    if not section.search(text):
        raise LookupError(f"there is no {BEGIN}")
    return section.sub(lambda _: f"{BEGIN}\n{drawing(root)}\n\n{table(root)}\n{END}", text)


def find_errors(root: Path) -> Iterator[str]:
    text = (root / PAGE).read_text()
    try:
        if written_into(text, root) != text:
            yield f"the table of connections is not that of the network policies: run `{COMMAND}`"
    except LookupError as error:
        yield str(error)


def main(arguments: list[str]) -> None:
    if not arguments:
        sys.stdout.write(f"{drawing()}\n\n{table()}\n")
    for path in map(Path, arguments):
        path.write_text(written_into(path.read_text()))


if __name__ == "__main__":
    main(sys.argv[1:])
