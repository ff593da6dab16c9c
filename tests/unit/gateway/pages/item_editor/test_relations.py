"""An editor restricts for whom people can apply."""

from gateway.i18n import CATALOGUES
from gateway.pages.item_editor.diff import list_changes
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from tests.support.gateway.item_editor import Drafts


def test_the_ticks_reach_the_item_and_its_reviewer_and_can_be_taken_back():
    drafts = Drafts()
    page = drafts.open("service").send({"who.relations": ["self", "adult"]})
    before, after = (compile_item(source, "shop", online=True) for source in drafts.history)
    assert drafts.errors == []
    assert ServiceItem(after).relations == {"self", "adult"}
    (change,) = list_changes(before, after, {}, CATALOGUES["en"])
    assert "Another adult" in change.after
    page.send({"who.relations": []})
    assert drafts.source == drafts.history[0]


def test_a_file_with_another_value_is_refused():
    assert [keys[0] for keys, _ in Drafts(relations=["neighbour"]).errors] == ["relations"]
