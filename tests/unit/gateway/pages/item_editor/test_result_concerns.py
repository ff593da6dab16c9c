"""An editor settles whom a payment concerns."""

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.item_editor.diff import list_changes
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from tests.support.gateway.item_editor import Drafts


@pytest.mark.parametrize(
    ("concerns", "words"), [("applicant", "Only the people in the form"), ("other", "Always another person")]
)
def test_the_choice_reaches_the_item_and_its_reviewer_and_can_be_taken_back(concerns, words):
    drafts = Drafts(kind="benefit")
    page = drafts.open("procedure").send({"result.concerns": concerns})
    before, after = (compile_item(source, "shop", online=True) for source in drafts.history)
    assert drafts.errors == []
    assert [ServiceItem(item).result.concerns for item in (before, after)] == [None, concerns]
    assert [change.after for change in list_changes(before, after, {}, CATALOGUES["en"])] == [words]
    page.send({"result.concerns": ""})
    assert drafts.source == drafts.history[0]


def test_a_file_with_another_value_is_refused():
    assert [keys for keys, _ in Drafts(result={"concerns": "child"}).errors] == [["result", "concerns"]]
