"""The command `onehall catalogue export`, which prints the source of a service item."""

from __future__ import annotations

import click
import yaml

from cli.common.settings_and_databases import cases_database
from services.cases.catalogue import (
    cache,
    store,
    withdrawal,
)
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.source.compiler import split_by_region
from services.cases.catalogue.validation.item_rules import item_schema


@click.command()
@click.argument("code")
def export(code: str) -> None:
    """Print the source of a service item, to edit and publish: export CODE > CODE.yaml

    An item that has no source is printed in the long form. Raise its version before you publish it.
    """
    database = cases_database()
    published = cache.published(database)
    siblings = [] if code in published else [item for item in published.all() if item.service == code]
    try:
        items = siblings or withdrawal.require_items(published, [code])
    except BrokenCatalogue as broken:
        raise click.ClickException(str(broken)) from broken
    with database.transaction() as session:
        item = items[0]
        content = store.load_sources(session, [item.code]).get(item.code)
        if content and "regions" in content:
            content = store.load_newest_source(session, list(split_by_region(content))) or content
        if content is None:
            description = store.load_last_open(session, item.code)[0] | {"version": item.version}
            content = {key: description[key] for key in item_schema()["properties"] if key in description}
    click.echo(yaml.safe_dump(content, allow_unicode=True, sort_keys=False, width=120).encode(), nl=False)
    if content["code"] != code:
        click.echo(f"Save this as {content['code']}.yaml", err=True)
