"""The command `onehall catalogue copy`, which makes a city's items from the shipped ones."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, NamedTuple

import click
import yaml

from chassis.db.database import Database
from chassis.domain import department_codes
from chassis.domain.responses.guide_import import name_department
from cli.commands.catalogue.open_and_close import warn_of_incomplete_offices
from cli.common import city_context
from cli.common.catalogue_messages import refuse
from cli.common.identity_context import note_change
from cli.common.settings_and_databases import cases_database
from cli.common.suggestions import did_you_mean
from onehall.contracts import region_code, typed
from onehall.contracts.city import Directory
from onehall.contracts.fuzzy_lookup import Spellings
from services.cases.catalogue import cache, publishing, templates, yaml_loader
from services.cases.catalogue.directory_checks import Departments
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source import templates as short_templates
from services.cases.catalogue.source.publishing import apply, plan_files
from services.cases.catalogue.templates import Copier, Description, Named
from services.cases.city.cross_region.city_directory import listed_name


class _City(NamedTuple):
    """`in_use` is the directory with the departments that only items name, such as those of the demo."""

    directory: Directory
    is_declared: bool
    in_use: Directory


@click.command("copy")
@click.argument("template")
@click.option("--department", required=True, help="Who decides the cases: a code, a name or another spelling.")
@click.option("--region", required=True, help="A code (GB/T 2260) or a name.")
@click.option("--code", help="The code of the copy.  [default: TEMPLATE-REGION]")
@click.option("--part", "parts", multiple=True, metavar="PART=DEPARTMENT", help="Who decides a part of a joint item.")
@click.option(
    "--output",
    type=click.Path(path_type=Path),
    help="Write a file to edit instead of publishing: CODE.yaml, or a folder. Also for a copy that is published.",
)
def copy_template(
    template: str, department: str, region: str, code: str | None, parts: tuple[str, ...], output: Path | None
) -> None:
    """Publish a copy of a template for your department and region.

    The copy has nothing of the demo's city, and says what you should compare with your own rules. A joint item is
    copied with its parts. Each goes to the usual department if the directory has it, and otherwise to --department.
    """
    template = _code_of(template)
    if output is not None and output.suffix == ".yaml":
        if code not in (None, output.stem):
            raise click.BadParameter(f"the file of an item is named after its code: {code}.yaml", param_hint="--output")
        code, output = output.stem, output.parent
    database = cases_database()
    catalogue = cache.published(database)
    city = _City(*city_context.read_directory(None), in_use=city_context.read_directory(catalogue)[0])
    departments = Departments(city.directory)
    owner = _department(city, departments, department, "--department")
    is_open = {each["code"] for each in city.directory["departments"] if not each.get("closed")}
    copier = Copier(catalogue, _region(city, region), is_open)
    if template not in yaml_loader.shipped():
        if parts:
            raise click.BadParameter(f"{template} has no parts", param_hint="--part")
        _copy_source(database, copier, template, owner, code or f"{template}-{copier.region.code}", output)
        return
    original = yaml_loader.shipped().get(template)
    try:
        copier.copy(original, owner, code, _departments_of_parts(city, departments, copier, original, parts, owner))
        new_versions = list(copier.copies.values())
        checked = publishing.check_before(database, publishing.new_versions_of_files, new_versions)
        if output is None:
            with database.transaction() as session:
                for each in publishing.publish_files(session, new_versions, datetime.now(UTC), checked).codes:
                    note_change(session, "item", each, f"copied from {copier.templates[each].code}")
    except BrokenCatalogue as broken:
        refuse(map(str, broken.errors))
    _report(copier, output)
    if output is None:
        warn_of_incomplete_offices([ServiceItem(description) for description in new_versions])


def _copy_source(
    database: Database, copier: Copier, template: str, owner: Named, code: str, output: Path | None
) -> None:
    """Publish or write a short template. It stays a source, so `export` gives it back for changes."""
    if code in copier.catalogue:
        found = copier.catalogue.get(code)
        is_same = code.startswith(template) and (found.department, found.region) == (owner.code, copier.region.code)
        if not is_same or found.is_withdrawn:
            refuse([f"{code}: another or a withdrawn item has this code; choose another --code"])
        click.echo(f"{code}: published before, and unchanged. To change it, run: onehall catalogue export {code}")
        return
    own: dict[str, Any] = {"code": code, "department": owner.code, "region": copier.region.code}
    own |= {"department_name": owner.name} if owner.name else {}
    # the copies for several districts are one service, in which a claim counts once
    own |= {"service": template} if code == f"{template}-{copier.region.code}" else {}
    try:
        plan = plan_files(database, [short_templates.copy(template, own)])
        if output is None:
            with database.transaction() as session:
                apply(session, plan, datetime.now(UTC))
                note_change(session, "item", code, f"copied from {template}")
            click.echo(f"{code}: published. To change it, run: onehall catalogue export {code}")
            warn_of_incomplete_offices([ServiceItem(each.description) for each in plan.versions.values()])
        else:
            paths = _save(output, {output / f"{code}.yaml": short_templates.text_of_copy(template, own).encode()})
            click.echo(f"Edit, then run: onehall catalogue publish {paths[code]}")
    except BrokenCatalogue as broken:
        refuse(map(str, broken.errors))
    click.echo("  check its legal basis, limits, fee and documents against your own rules")


def _report(copier: Copier, output: Path | None) -> None:
    """Write the files if requested, and say for each item what has happened and what to check."""
    items = [copier.copies.get(each) or _next_version(copier.catalogue.get(each)) for each in copier.templates]
    paths = {}
    if output is not None:
        paths = _write(output, [each for each in items if each["code"] in copier.copies] or items, copier.templates)
    for item in items:
        is_new = item["code"] in copier.copies
        state = f"written to {paths[item['code']]}" if item["code"] in paths else None
        state = state or ("published" if is_new else "published before, and unchanged")
        click.echo(f"{item['code']}: {item['name']['zh-Hans']}, {name_department(item)}, {item['region']}: {state}")
        for line in _to_check(item, copier.templates[item["code"]]) if is_new else ():
            click.echo(f"  check {line}")
    if paths:
        click.echo(f"Edit, then run: onehall catalogue publish {' '.join(map(str, paths.values()))}")
    elif copier.copies:
        click.echo("To change a copy, run the same command with --output FOLDER, edit the file, and publish it.")


def _code_of(code: str) -> str:
    names = {item.code: item.name for item in yaml_loader.shipped().all()} | short_templates.names()
    known = {spelling: each for each, name in names.items() for spelling in (each, *name.values())}
    if code not in known:
        entries = Spellings({"code": template, "name": name} for template, name in names.items())
        advice = did_you_mean(code, entries, "`onehall catalogue templates` lists them")
        raise click.BadParameter(f"there is no template {code}{advice}", param_hint="TEMPLATE")
    return known[code]


def _department(city: _City, departments: Departments, spelling: str, option: str) -> Named:
    """Return the department of the directory. Without a directory, it is known by its usual name or code."""
    spelling = typed.characters(spelling).strip()
    found = departments.find(spelling) or Spellings(city.in_use["departments"]).find(spelling) if spelling else None
    if found is not None or city.is_declared or not spelling:
        return _require_open(found, departments.spellings, spelling, option)
    if spelling.isascii():
        return Named(spelling, department_codes.name_of(spelling))
    code, name = department_codes.department_of(spelling)
    return Named(code, name | {"en": name.get("en", spelling)})


def _region(city: _City, spelling: str) -> Named:
    regions, digits = Spellings(city.directory["regions"]), typed.compact(spelling)
    if not region_code.PATTERN.fullmatch(digits):
        return _require_open(regions.find(spelling), regions, spelling, "--region")
    code = digits if digits[6:].strip("0") else digits[:6]
    found = regions.find(code) or regions.find(region_code.RegionCode(code).short) or regions.find(code[:6])
    if found is not None or city.is_declared:
        return Named(code, _require_open(found, regions, digits[:6], "--region").name)
    name = listed_name(code[:6])
    return Named(code, name | {"en": name["zh-Hans"]})


def _require_open(found: Mapping[str, Any] | None, entries: Spellings[Any], spelling: str, option: str) -> Named:
    if found is None:
        advice = did_you_mean(spelling, entries, "add it at /operator/city")
        raise click.BadParameter(f"the directory has no {spelling!r}{advice}", param_hint=option)
    if found.get("closed"):
        raise click.BadParameter(f"{found['name']['zh-Hans']} is closed in the directory", param_hint=option)
    return Named(found["code"], found["name"])


def _departments_of_parts(
    city: _City, departments: Departments, copier: Copier, joint: ServiceItem, options: Iterable[str], default: Named
) -> dict[str, Named]:
    chosen = {}
    for part in joint.parts:
        usual = departments.find((yaml_loader.shipped().get(part.item).authority_name or {})["zh-Hans"])
        is_there = city.is_declared and usual is not None and not usual.get("closed")
        chosen[part.item] = Named(usual["code"], usual["name"]) if usual and is_there else default
    for option in options:
        code, _, spelling = option.partition("=")
        if code not in chosen or not spelling:
            known = (
                f"write PART=DEPARTMENT, with one of {', '.join(chosen)}" if chosen else f"{joint.code} has no parts"
            )
            raise click.BadParameter(known, param_hint="--part")
        chosen[code] = _department(city, departments, spelling, "--part")
        found = copier.find(yaml_loader.shipped().get(code))
        if found is not None and found["department"] != chosen[code].code:
            reason = f"the region has {found['code']} of {name_department(found)}; change or withdraw that item first"
            raise click.BadParameter(reason, param_hint="--part")
    return chosen


def _next_version(item: ServiceItem) -> Description:
    return item.description | {"version": item.version + 1}


def _to_check(item: Description, template: ServiceItem) -> Iterator[str]:
    if not template.is_joint:
        yield f"legal basis: {item['legal_basis']['zh-Hans']}"
        yield f"limits: {item['promised_days']} {item['day_unit']} days promised, {item['statutory_days']} by law"
        yield f"fee: {item['fee']['text']['zh-Hans']}"
        brought = (each["name"]["zh-Hans"] for each in item["documents"] if each["source"] == "applicant")
        yield f"what applicants bring: {'; '.join(brought) or 'nothing'}"
    if more := templates.things_to_check(template.code):
        yield more


class _Dumper(yaml.SafeDumper):
    """Writes every value out, because an editor would change an alias in all its places."""

    def ignore_aliases(self, data: Any) -> bool:
        return True


def _ordered(value: Any, like: Any) -> Any:
    """Return a value with its keys in the order of the template, because the database does not keep it."""
    if isinstance(value, dict) and isinstance(like, dict):
        return {name: _ordered(value[name], like.get(name)) for name in like | value if name in value}
    if isinstance(value, list) and isinstance(like, list) and like:
        return [_ordered(each, like[min(index, len(like) - 1)]) for index, each in enumerate(value)]
    return value


def _write(folder: Path, items: Iterable[Description], templates_of: Mapping[str, ServiceItem]) -> dict[str, Path]:
    """Write a file for each item, and return the paths by code. A file that somebody has edited stays."""
    texts = {
        folder / f"{item['code']}.yaml": yaml.dump(
            _ordered(item, templates_of[item["code"]].description),
            Dumper=_Dumper,
            allow_unicode=True,
            sort_keys=False,
            width=120,
        ).encode()
        for item in items
    }
    return _save(folder, texts)


def _save(folder: Path, texts: Mapping[Path, bytes]) -> dict[str, Path]:
    try:
        for path, text in texts.items():
            if path.exists() and path.read_bytes() != text:
                raise click.ClickException(f"{path} exists with other content; move it, or choose another --output")
        folder.mkdir(parents=True, exist_ok=True)
        for path, text in texts.items():
            path.write_bytes(text)
    except OSError as error:
        raise click.ClickException(f"{error.filename} cannot be written: {error.strerror}") from error
    return {path.stem: path for path in texts}
