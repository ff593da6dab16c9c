"""An editor declares values of a result public by ticking them."""

import pytest

from services.cases.catalogue.result_fields import PUBLIC, known_in
from services.cases.catalogue.source.compiler import compile_item
from tests.support.gateway.item_editor import Drafts

TICKS = "result.public"
ASKS = {
    "site": {"title": "地点"},
    "term": {"title": "期间", "kind": "period"},
    "unstated": {"title": "说明"},
    "driver": {"title": "驾驶员身份证号", "kind": "id-number"},
    "passport": {"title": "护照", "identifies": True},
}
RESULT = {
    "name": "许可证",
    "fields": ["full_name", "site", "term_from", "term_to", "driver", "passport"],
    "asks": {"serial": {"title": "许可证编号"}},
}


def map_declared(drafts):
    assert drafts.errors == []
    fields = known_in(compile_item(drafts.source, "shop", online=True))
    return {name: field[PUBLIC] for name, field in fields.items() if PUBLIC in field}


def test_stated_answers_and_granted_values_are_public_only_while_they_are_ticked():
    drafts = Drafts(asks={"摊点": ASKS}, result=RESULT)
    page = drafts.open("procedure")
    assert page.values[TICKS] == []
    page = page.send({TICKS: ["term", "serial"]})
    assert map_declared(drafts) == {"term_from": True, "term_to": True, "serial": True}
    page.send({TICKS: []})
    assert drafts.source == drafts.history[0]


@pytest.mark.parametrize("name", ["unstated", "driver", "passport", "full_name"])
def test_what_is_personal_or_not_stated_cannot_be_ticked(name):
    drafts = Drafts(asks={"摊点": ASKS}, result=RESULT)
    assert drafts.open("procedure").send({TICKS: [name]}).status == 422
    assert drafts.revision == 0


def test_the_number_of_a_family_begins_ticked():
    drafts = Drafts(result={"name": "许可证", "effect": "issues", "asks": {"licence_number": "证号"}})
    page = drafts.open("procedure")
    assert page.values[TICKS] == ["licence_number"]
    page.send({TICKS: []})
    assert map_declared(drafts) == {"licence_number": False}
