"""The command `onehall catalogue templates`, which lists the shipped items that a city can copy."""

from __future__ import annotations

from collections.abc import Iterator

import click

from cli.common.tables import (
    Column,
    Record,
    print_list,
    with_json_lines,
)
from services.cases.catalogue import yaml_loader
from services.cases.catalogue.source import templates as short_templates

_COLUMNS = (
    Column("CODE", "code"),
    Column("NAME", lambda template: template["name"]["zh-Hans"]),
    Column("IN ENGLISH", lambda template: template["name"]["en"] + _describe_parts(template), wraps=True),
)


@click.command("templates")
@with_json_lines
def list_templates(as_json: bool) -> None:
    """List the service items that `copy` can make."""
    print_list(_load_templates(), _COLUMNS, as_json=as_json, empty="There are no templates.")


def _load_templates() -> Iterator[Record]:
    for item in yaml_loader.shipped().all():
        parts = [part.item for part in item.parts] if item.is_joint else []
        yield {"code": item.code, "name": dict(item.name), "parts": parts}
    for code, name in short_templates.names().items():
        yield {"code": code, "name": dict(name), "parts": []}


def _describe_parts(template: Record) -> str:
    return f" (parts: {', '.join(template['parts'])})" if template["parts"] else ""
