"""Begins the draft of a new item: from nothing, from a template, or as a copy of another item."""

from __future__ import annotations

from functools import cache
from typing import Final

from chassis.domain.responses.item_editing import BUNDLE, NewItemChoices, Source, new_code
from onehall.contracts.errors import InvalidInput, NotFound
from onehall.contracts.regions import is_competent
from services.cases.casework.standard_texts.commands import copy_texts
from services.cases.catalogue import yaml_loader
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.links.model import Target
from services.cases.catalogue.source import templates
from services.cases.catalogue.source.compiler import split_by_region
from services.cases.catalogue.source.decompiler import lift
from services.cases.catalogue.templates import Copier, Named
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import blank_form_store
from services.cases.item_editing import access, commands, queries, store
from services.cases.item_editing.bundles.proposals import with_proposal
from services.cases.item_editing.domain import Draft
from services.cases.rules.validation import field_error, require_text

MAX_NEW_DRAFTS: Final = 500
"""How many items a department may have begun and not yet published."""
_MAX_NAME: Final = 200
_AUDIENCES: Final = ("individual", "organisation", "any")
_NOT_COPIED: Final = ("version", "online", "generated", "official_code", "service", "main_item", "level", "lifted")


def get_choices(tx: Transaction, copy_of: str = "") -> NewItemChoices:
    access.require_editor(tx.actor)
    return {
        "regions": {code: tx.places.name_of(code) for code in _regions(tx)},
        "templates": _templates(),
        "original": queries.name_of(queries.require_own(tx, copy_of).source.get("name")) if copy_of else None,
    }


def begin_draft(
    tx: Transaction, name: str, region: str, template: str = "", copy_of: str = "", audience: str = ""
) -> str:
    """Return the new item's code. Without a `name` or an `audience`, a template keeps its own. An item that begins
    from nothing needs both."""
    access.require_editor(tx.actor)
    title = require_text(name, "/name", _MAX_NAME)
    if not title and template in ("", BUNDLE):
        raise InvalidInput([field_error("/name", "required", True)])
    if region not in (regions := _regions(tx)):
        raise InvalidInput([field_error("/region", "enum", regions)])
    if not (audience or template or copy_of):
        raise InvalidInput([field_error("/audience", "required", True)])
    if audience and audience not in _AUDIENCES:
        raise InvalidInput([field_error("/audience", "enum", list(_AUDIENCES))])
    department, code = str(tx.actor.department), new_code("s")
    if sum(not each.base_versions for each in store.list_drafts(tx.session, [department])) >= MAX_NEW_DRAFTS:
        raise InvalidInput([field_error("/name", "maxDrafts", MAX_NEW_DRAFTS)])
    given = {"code": code, "name": title, "department": department, "region": region, "audience": audience}
    own: Source = given | {"department_name": tx.catalogue.department_name(department)}
    own = {key: value for key, value in own.items() if value}
    original = _template(tx, template, own) if template else _copy(tx, copy_of, own) if copy_of else {}
    source = own | {key: value for key, value in original.items() if key not in (*own, *_NOT_COPIED)}
    commands.store_revision(tx, Draft(code, source, None, {}), with_proposal(tx, source))
    if copy_of and not template:
        _copy_stored_parts(tx, copy_of, code)
    return code


def _copy_stored_parts(tx: Transaction, original: str, copy: str) -> None:
    """Copy what is stored beside a source. A copy is another service, so it does not join the original's family."""
    items = split_by_region(queries.require_own(tx, original).source)
    if original not in items:
        original = next(iter(items))
    blank_form_store.copy_all(tx.session, original, copy)
    copy_texts(tx, original, copy)
    confirmed = link_store.load(tx.session).confirmed
    links = {Target(target.name, copy): link for target, link in confirmed.items() if target.item == original}
    link_store.save(tx.session, links, tx.actor.subject, tx.now)


def _regions(tx: Transaction) -> list[str]:
    """Return the regions for which the actor may write, the likeliest first."""
    actor, department = tx.actor, str(tx.actor.department)
    in_use = (item.region for item in tx.catalogue.all() if item.department == department)
    known = dict.fromkeys([actor.region, *in_use, *tx.places.regions_of(department), *tx.places.names])
    return [code for code in known if code and is_competent(actor, department, code)]


@cache
def _templates() -> dict[str, dict[str, str]]:
    """A joint item is no template here, because its parts belong to other departments."""
    return templates.names() | {item.code: item.name for item in yaml_loader.shipped().all() if not item.is_joint}


def _template(tx: Transaction, template: str, own: Source) -> Source:
    if template == BUNDLE:
        return {"summary": own["name"], "parts": []}
    if template not in _templates():
        raise NotFound("item", template)
    if template not in yaml_loader.shipped():
        return templates.copy(template, own).content
    copier = Copier(tx.catalogue, Named(own["region"]), tx.places.departments)
    department = Named(own["department"], own.get("department_name"))
    return lift(copier.copies[copier.copy(yaml_loader.shipped().get(template), department, own["code"])])


def _copy(tx: Transaction, code: str, own: Source) -> Source:
    """A copy is another service, so it issues its own kind of result, and counts duplicates by itself."""
    items = split_by_region(queries.require_own(tx, code).source)
    source = items.get(code) or next(iter(items.values()))
    kind = source["result"].pop("code", None) if isinstance(source.get("result"), dict) else None
    for condition in source.get("conditions", ()):
        if condition.get("lacks") == (kind or f"{code}-result"):
            condition["lacks"] = f"{own['code']}-result"
    for counted in source.get("counts_once", ()):
        counted.pop("shared_as", None)
    return source
