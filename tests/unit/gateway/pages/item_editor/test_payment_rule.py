"""An editor says what a service pays only once. A file that does not say it only gets a warning."""

from gateway.i18n import CATALOGUES
from gateway.pages.item_editor.diff import list_changes
from services.cases.catalogue.source.compiler import compile_item
from services.cases.item_editing.validation_errors import check, problems_across
from tests.support.gateway.item_editor import Drafts


def list_refusals(source):
    return [problem["keys"] for problem in problems_across([source], [])["shop"] if not problem["is_warning"]]


def test_the_review_needs_the_rule_of_a_payment():
    drafts = Drafts(audience="individual", result={"effect": "pays"})
    report = check(drafts.source)
    assert (report.errors, [warning.json_path for warning in report.warnings]) == ([], ["$.result.once_per"])
    assert list_refusals(drafts.source) == [["result", "once_per"]]

    drafts.open("procedure").send({"result.once_per": "person", "result.benefit": "meals"})
    assert list_refusals(drafts.source) == []
    before, after = (compile_item(source, "shop", online=True) for source in drafts.history)
    changes = list_changes(before, after, {}, CATALOGUES["en"])
    assert {change.after for change in changes} == {"Once for each person", "meals"}


def test_a_decision_with_an_amount_asks_whether_it_is_paid():
    source = Drafts(result={"effect": "decides", "asks": {"sum": {"title": "补贴", "kind": "amount"}}}).source
    assert [warning.json_path for warning in check(source).warnings] == ["$.result.effect"]
    assert list_refusals(source) == []
