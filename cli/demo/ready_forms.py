"""Confirms four of the demo's ready-made forms. 困难残疾人生活补贴 waits for `supervisor`."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from chassis.db.database import Database
from chassis.util import clock
from services.cases.catalogue.additions import store
from services.cases.catalogue.additions.model import ADDED_PHOTO, Additions
from services.cases.catalogue.form_library import propose_form
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.links.model import WHOLE_SERVICE, ResultLink
from services.cases.catalogue.source.compiler import Source
from services.cases.catalogue.source.translations import in_all_languages

_CONFIRMED: Final = ("异地就医备案", "失业保险金申领", "社会保障卡申领", "解除劳动关系提取住房公积金")


def confirm_forms(database: Database, sources: Iterable[Source]) -> None:
    """Call this before the guides are imported, so that none is compiled a further time."""
    additions = {}
    families = {}
    for source in sources:
        name = in_all_languages(source["name"])["zh-Hans"]
        if name in _CONFIRMED and (entry := propose_form(name)):
            titles = {code: in_all_languages(found["name"])["zh-Hans"] for code, found in source["documents"].items()}
            additions[source["code"]] = Additions(
                entry.form,
                omitted=entry.list_implied(name),
                replaced=[code for code, title in titles.items() if title.endswith("表")],
                photo=ADDED_PHOTO if entry.is_card else "",
                by_post=entry.is_card,
                relations=list(entry.relations),
            )
            families[source["code"]] = ResultLink(((WHOLE_SERVICE, entry.effect),), entry.document_type)
    with database.transaction() as session:
        store.save(session, additions)
        link_store.save_results(session, families, "demo", clock.now())
