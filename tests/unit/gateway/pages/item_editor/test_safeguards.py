"""Ready groups and ticked questions are compared with other cases, and masked."""

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.documents.evidence import contents_of
from gateway.pages.documents.evidence_comparison import described
from gateway.pages.forms.schema_form import FilledForm
from gateway.pages.item_editor.safeguards import MAX_COUNTED
from onehall.contracts.doubts import find_doubts
from onehall.contracts.questions import Form
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.validation.item_rules import item_schema
from services.cases.core.duplicate_claims.domain import counted_in
from services.cases.rules.validation import errors_in
from tests.support.gateway.item_editor import Drafts

t = CATALOGUES["zh-Hans"]


def compile_draft(drafts):
    assert drafts.errors == []
    return compile_item(drafts.source, drafts.source["code"], online=True)


def add_group(name):
    drafts = Drafts(applicant=False)
    drafts.open("questions").send(do=f"more:{name}")
    return compile_draft(drafts)


def masked_answers(item):
    sections = FilledForm.filled(item, item["example"], t).shown(masked=True)
    return [label for _, lines in sections for label, answer in lines if "*" in answer]


def test_an_invoice_of_the_ready_group_counts_once():
    item = add_group("invoices")
    (group,) = Form.of(item).groups
    (row,) = item["example"][group.name]
    answers = {group.name: [row, row | {"id": "r2"}]}
    first, second = counted_in(item, answers)
    assert first.text == second.text
    assert Form.of(item).question(first.answers[0]).title["zh-Hans"] == "票据号码"
    assert "same-answer" in str(find_doubts(item, answers))


@pytest.mark.parametrize(
    ("numbers", "refused"),
    [(["0012-34", "9", "No. １２３４"], [2]), (["1234", "1235"], []), (["1-11", "11-1"], []), ([None, None], [])],
)
def test_the_same_invoice_twice_in_one_form_is_refused(numbers, refused):
    item = ServiceItem(add_group("invoices"))
    group, column = item.description["counts_once"][0]["answers"][0].split(".")
    (row,) = item.description["example"][group]
    rows = [row | {"id": f"r{index}", column: number} for index, number in enumerate(numbers)]
    errors = errors_in({group: rows}, item.validator)
    repeated = [(error["pointer"], error["value"]) for error in errors if error["rule"] == "countsOnce"]
    assert repeated == [(f"/form/{group}/{index}/{column}", 1) for index in refused]


def test_both_safeguards_can_be_ticked_for_what_is_granted():
    drafts = Drafts(result={"name": "许可证", "asks": {"serial": {"title": "证书编号"}}})
    ticks = ("granted-serial.counts_once", "granted-serial.identifies")
    page = drafts.open("procedure", "granted-serial").send(dict.fromkeys(ticks, "on"))
    field = compile_draft(drafts)["result"]["granted"]["properties"]["serial"]
    assert (field["x-unique"], field["x-identifies"]) == (True, True)
    page.send({tick: [] for tick in ticks})
    assert drafts.source == drafts.history[0]


def test_a_ticked_answer_is_masked_in_the_comparison_with_a_register():
    title = {"zh-Hans": "护照"}
    form = {"properties": {"passport": {"x-title": title, "type": "string", "x-identifies": True}}}
    item = {"form": form, "documents": [{"code": "visa", "compare": {"passport": "holder"}}]}
    compared = {"field": "passport", "title": title, "values": {}, "outcome": "differs"}
    check = {"fields": [compared | {"said": "E12345678", "found": "E87654321"}], "differs": True, "reason": None}
    evidence = {"document": "visa", "check": check, "labels": {}, "fields": {"holder": "E87654321"}}
    for masked in (True, False):
        shown = f"{described(evidence, item, t, masked=masked)} {contents_of(evidence, item, t, masked=masked)}"
        assert [number in shown for number in ("E12345678", "E87654321")] == [not masked] * 2


@pytest.mark.parametrize(
    ("group", "title"), [("shareholders", "证件号码"), ("family", "身份证号码"), ("bank", "银行账号")]
)
def test_a_ready_group_masks_its_numbers(group, title):
    assert masked_answers(add_group(group)) == [title]


def test_shareholders_that_were_published_without_the_tick_are_masked():
    holders = {"title": "股东", "rows": {"name": "姓名或名称", "number": "证件号码"}}
    assert masked_answers(compile_draft(Drafts(applicant=False, asks={"股东": {"holders": holders}}))) == ["证件号码"]


def test_both_safeguards_can_be_ticked_and_unticked():
    drafts = Drafts(applicant=False, asks={"证件": {"passport": {"title": "护照"}}})
    ticks = ("question-passport.counts_once", "question-passport.identifies")
    page = drafts.open("questions", "question-passport").send(dict.fromkeys(ticks, "on"))
    item = compile_draft(drafts)
    assert (item["counts_once"][0]["answers"], masked_answers(item)) == (["passport"], ["护照"])
    page.send({tick: [] for tick in ticks})
    assert drafts.source == drafts.history[0]


@pytest.mark.parametrize("card", ["question-stays-term", "question-stays", "section0"])
def test_what_is_removed_no_longer_counts(card):
    stays = {"title": "住院", "rows": {"term": {"title": "期间", "kind": "period"}, "ward": "科室"}}
    drafts = Drafts(asks={"住院": {"stays": stays, "note": "说明"}})
    page = drafts.open("questions", "question-stays-term").send({"question-stays-term.counts_once": "on"})
    assert compile_draft(drafts)["counts_once"][0]["answers"] == ["stays.term_from", "stays.term_to"]
    page.send(do=f"{card}:remove")
    assert "counts_once" not in compile_draft(drafts)


def test_the_ready_group_tells_invoices_apart_by_their_codes():
    item = ServiceItem(add_group("invoices"))
    (group,) = item.form.groups
    (code,) = (name for name, column in group.columns.items() if column.title["zh-Hans"] == "票据代码")
    (row,) = item.description["example"][group.name]
    answers = {group.name: [row | {code: "51060126"}, row | {"id": "r2", code: "51060226"}]}
    assert "countsOnce" not in str(errors_in(answers, item.validator))
    assert "same-answer" not in str(find_doubts(item.description, answers))


def test_a_group_is_not_added_without_its_safeguard():
    names = [f"n{index}" for index in range(item_schema()["properties"]["counts_once"]["maxItems"])]
    drafts = Drafts(asks={"编号": dict.fromkeys(names, "编号")}, counts_once=[{"answers": [name]} for name in names])
    page = drafts.open("questions").send(do="more:invoices")
    assert t("editor.counts-once-too-many", limit=MAX_COUNTED) in page.html
    assert drafts.revision == 0
