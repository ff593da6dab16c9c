"""The command `onehall catalogue`: where each of its subcommands is."""

from __future__ import annotations

import click

from cli.common.lazy_group import LazyGroup

_LAZY = {
    "templates": "cli.commands.catalogue.list_templates:list_templates",
    "copy": "cli.commands.catalogue.copy_templates:copy_template",
    "open": "cli.commands.catalogue.open_and_close:open_items",
    "close": "cli.commands.catalogue.open_and_close:close_items",
    "import": "cli.commands.catalogue.import_guides:import_list",
    "links": "cli.commands.catalogue.document_links:link_documents",
    "families": "cli.commands.catalogue.families:link_families",
    "lists": "cli.commands.catalogue.import_lists:show_lists",
    "import-list": "cli.commands.catalogue.import_lists:import_shared_list",
    "read-form": "cli.commands.catalogue.read_form:read_form",
    "publish": "cli.commands.catalogue.command:publish",
    "export": "cli.commands.catalogue.export:export",
    "withdraw": "cli.commands.catalogue.command:withdraw",
    "restore": "cli.commands.catalogue.command:restore",
    "check": "cli.commands.catalogue.command:check",
}


@click.group(cls=LazyGroup, lazy=_LAZY)
def catalogue() -> None:
    """Copy, import, publish, check and withdraw service items."""
