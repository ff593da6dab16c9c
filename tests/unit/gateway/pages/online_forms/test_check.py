"""What an editor's presses and corrections do to a proposal."""

import pytest

from chassis.domain.paper_forms.layout import Layout, Signature, Slot, Span
from chassis.domain.paper_forms.proposal import Part, Proposal, ProposedQuestion
from chassis.formats.word.blank import Blank, Cell, Paragraph, Table
from gateway.pages.online_forms.proposals.proposer import propose
from services.cases.item_editing.paper_forms.proposals import list_question_problems
from tests.support.drawn_blanks import draw_blank
from tests.support.gateway.item_editor import EditorPage
from tests.support.gateway.sessions import signed_in

CELLS = tuple(
    Cell(row=index // 2, column=index % 2, blocks=(Paragraph(id=index + 2, text=text),))
    for index, text in enumerate(("型号", "产地", "", "", "", "", "<b>备注", "无"))
)
BLOCKS = (
    Paragraph(id=0, text="蜂种：□中蜂□意蜂"),
    Paragraph(id=1, text="场名：____蜜源：____"),
    Table(widths=(100, 100), heights=(20,) * 4, cells=CELLS),
    Paragraph(id=10, text="签名：____盖章：____日期：__年__月__日"),
)
SLOTS = (
    Slot(span=Span(paragraph=0, start=3, end=4), question="breed", choice="a"),
    Slot(span=Span(paragraph=0, start=6, end=7), question="breed", choice="b"),
    Slot(span=Span(paragraph=4), question="hives", column="model", row=0),
    Slot(span=Span(paragraph=6), question="hives", column="model", row=1),
)
PROPOSAL = Proposal(
    title="申请表",
    layout=Layout(
        blank=Blank(blocks=BLOCKS),
        slots=SLOTS,
        signatures=(Signature(span=Span(paragraph=10, start=3, end=7), label="签名"),),
    ),
    parts=(
        Part(code="farm", title="蜂场", paragraphs=(0, 1)),
        Part(code="boxes", title="蜂箱", paragraphs=range(2, 11)),
    ),
    questions=(
        ProposedQuestion(code="breed", part="farm", source={"title": "蜂种", "choices": {"a": "中蜂", "b": "意蜂"}}),
        ProposedQuestion(
            code="hives", part="boxes", source={"title": "蜂箱", "rows": {"model": "型号", "origin": "产地"}}
        ),
    ),
)
SIGNER = "signer-10-3-7.signer"


class Draft:
    def __init__(self):
        self.proposal = PROPOSAL
        self.revision = 1
        self.state = "draft"
        answers = {"cases.get_paper_form": self.get, "cases.save_paper_form": self.save}
        _, self.client = signed_in(answers, roles=["officer", "editor"], department="civil-affairs")

    def get(self, file, *_):
        return {
            "file": file, "file_name": "a.docx", "name": {"zh-Hans": "申请表"}, "state": self.state, "unreadable": "",
            "revision": self.revision, "proposal": self.proposal.model_dump(mode="json"), "published": None,
            "is_signed_on_paper": False, "services": [], "problems": [], "actions": ["save"], "reason": "",
            "next_file": "",
        }  # fmt: skip

    def save(self, file, revision, proposal):
        self.proposal = Proposal.model_validate(proposal)
        self.revision = revision + 1
        return self.get(file)

    def open(self, card=""):
        return EditorPage(self, self.client.get(f"/department/online-forms/{'a' * 64}?open={card}"))

    def choose(self, place, content):
        return self.open(place).send({f"{place}.content": content})

    @property
    def slots(self):
        return self.proposal.layout.slots


@pytest.fixture
def draft():
    return Draft()


def test_looking_saves_nothing_and_chooses_no_signer(draft):
    page = draft.open().send(show="question-breed,place-0-3-4").send()
    assert draft.revision == 1
    assert page.values[SIGNER] == []
    assert "<b>备注" not in page.html


def test_a_question_is_added_at_the_pressed_gap_in_the_order_of_the_blank(draft):
    for place in ("place-1-10-14", "place-1-3-7"):
        draft.open(place).send(do=f"{place}:add")
    titles = {question.code: question.source["title"] for question in draft.proposal.questions}
    assert list(titles.values()) == ["蜂种", "场名", "蜜源", "蜂箱"]
    assert {slot.span.start: titles[slot.question] for slot in draft.slots[4:]} == {3: "场名", 10: "蜜源"}


def test_a_column_is_assigned_and_cleared_down_to_the_last_empty_cell(draft):
    page = draft.choose("place-5-0-0", "hives/origin/")
    assert [(slot.span.paragraph, slot.row) for slot in draft.slots[4:]] == [(5, 0), (7, 1)]
    page.send(do="place-5-0-0:clear")
    assert draft.slots == SLOTS
    draft.choose("place-7-0-0", "hives/origin/")
    assert draft.slots[-1].row == 1


@pytest.mark.parametrize(
    ("typed", "boxes"),
    [
        ("中蜂\n黑色品种", {3: "中蜂"}),
        ("中蜂\n非意蜂", {3: "中蜂"}),
        ("中蜂\n意大利蜂", {3: "中蜂", 6: "意大利蜂"}),
        ("意蜂\n中蜂", {3: "中蜂", 6: "意蜂"}),
        ("意蜂\n黑色品种", {6: "意蜂"}),
    ],
)
def test_boxes_follow_their_choices(draft, typed, boxes):
    draft.open("question-breed").send({"question-breed.choices": typed})
    labels = draft.proposal.questions[0].source["choices"]
    assert {slot.span.start: labels[slot.choice] for slot in draft.slots if slot.choice} == boxes


def test_another_kind_frees_the_boxes_for_its_own_answers(draft):
    draft.open("question-breed").send({"question-breed.breed.kind": "yes-no"})
    assert draft.slots == SLOTS[2:]
    draft.choose("place-0-6-7", "breed//False")
    assert draft.slots[-1].choice is False


def test_one_press_makes_a_folded_question_optional(draft):
    page = draft.open().send(do="question-breed:optional")
    assert draft.proposal.questions[0].source["optional"] is True
    page.send(do="question-breed:optional")
    assert draft.proposal == PROPOSAL


def test_a_dropped_part_comes_back_whole(draft):
    page = draft.open().send(do="part-boxes:dropped")
    assert draft.proposal.layout.omitted == tuple(range(2, 11))
    assert SIGNER not in page.values
    page.send(do="part-boxes:applicant")
    assert draft.proposal == PROPOSAL


def test_a_part_stays_while_a_condition_needs_it(draft):
    page = draft.open("part-boxes-own").send({"part-boxes-own.": '{"breed": "a"}'})
    assert draft.proposal.parts[1].condition == {"breed": "a"}
    for button in ("part-farm:dropped", "question-breed:remove"):
        assert "“蜂箱”" in page.send(do=button).html
    assert draft.revision == 2


def test_the_applicant_never_signs_in_a_part_of_the_office(draft):
    page = draft.open().send({SIGNER: "applicant"}).send(do="part-boxes:office")
    assert page.send({SIGNER: "applicant"}).status == 422
    assert draft.proposal.layout.signatures[0].signer is None


def test_a_marked_signature_has_no_signer_and_takes_a_date(draft):
    draft.choose("place-10-10-14", "signature")
    draft.choose("place-10-17-26", "signer-10-10-14")
    added = draft.proposal.layout.signatures[1]
    assert (added.label, added.signer, added.date) == ("盖章", None, Span(paragraph=10, start=17, end=26))


@pytest.mark.parametrize("place", ["place-99-0-0", "place-0-2-5", "place-1-3-99", "place-x"])
def test_an_unknown_or_overlapping_place_changes_nothing(draft, place):
    draft.open(place).send(do=f"{place}:add")
    assert draft.revision == 1


def test_typed_text_survives_what_a_colleague_does(draft):
    mine = draft.open()
    draft.open().send({"filing.statement": "同事的承诺"})
    page = mine.send({"filing.statement": "我的承诺"})
    assert page.status == 409
    assert "我的承诺" in page.html
    draft.state = "submitted"
    assert page.send({"filing.statement": "再改一次"}).values["filing.statement"] == ["再改一次"]
    assert draft.proposal.statement == "同事的承诺"


def test_a_misread_choice_keeps_its_box_when_it_gets_the_words_of_the_blank(draft):
    draft.proposal = PROPOSAL.model_copy(deep=True)
    draft.proposal.questions[0].source["choices"]["b"] = "场名"
    draft.open("question-breed").send({"question-breed.choices": "中蜂\n意蜂"})
    assert draft.proposal.questions[0].source["choices"][draft.slots[1].choice] == "意蜂"


STALL = "|摊主姓名|\n|摊主身份证号|\n|摊主电子邮箱|\n|摊主配偶姓名|\n|帮工姓名|\n|帮工电子邮箱|"
OF_STALLHOLDER = {"摊主姓名": "name", "摊主身份证号": "id-number", "摊主电子邮箱": "mail"}


def open_blank(draft, table, *labels):
    """Return the page, and the control of each signature."""
    draft.proposal = propose(draw_blank("\n".join(["#登记申请书", table, *(f"{label}：____" for label in labels)])))
    page = draft.open()
    return page, *(name for name in page.values if name.endswith(".signer"))


def map_known(draft):
    assert list_question_problems(draft.proposal) == []
    marks = {question.source["title"]: question.source.get("known") for question in draft.proposal.questions}
    return {title: known for title, known in marks.items() if known not in (None, "somebody-else")}


@pytest.mark.parametrize("label", ["摊主签字", "摊主（签章）", "申请人（摊主）签名"])
def test_the_questions_about_whoever_signs_as_the_applicant_are_known(draft, label):
    page, holder, helper = open_blank(draft, STALL, label, "帮工签字")
    assert map_known(draft) == {}
    page = page.send({holder: "applicant", helper: "other"})
    assert map_known(draft) == OF_STALLHOLDER
    page.send({holder: "other"})
    assert map_known(draft) == {}


def test_the_only_signer_counts_as_the_applicant_until_the_editor_disagrees(draft):
    page, signer = open_blank(draft, STALL, "摊主签字")
    assert (map_known(draft), page.values[signer]) == (OF_STALLHOLDER, [])
    page.send({signer: "office"})
    assert map_known(draft) == {}


@pytest.mark.parametrize("second_signer", ["applicant", "office"])
def test_a_second_signature_of_the_same_person_keeps_the_editors_ticks(draft, second_signer):
    page, first, second = open_blank(draft, STALL, "摊主签字", "摊主签名")
    page = page.send({first: "applicant"})
    ticks = first.replace(".signer", ".known")
    page.send({ticks: page.values[ticks][:1]}).send({second: second_signer})
    assert map_known(draft) == {"摊主姓名": "name"}


@pytest.mark.parametrize(
    ("first", "role"), [("姓名", "监护人"), ("学员姓名", "家长"), ("企业名称", "法定代表人"), ("申请人名称", "店长")]
)
def test_the_questions_about_who_signs_for_another_are_offered_unticked(draft, first, role):
    page, signer = open_blank(draft, f"|{first}|\n|{role}姓名|\n|{role}身份证号|", f"{role}签字")
    questions = draft.proposal.questions
    assert page.send({signer: "applicant"}).values[signer.replace(".signer", ".known")] == []
    assert draft.proposal.questions == questions


@pytest.mark.parametrize(("asked", "facts"), [("身份证号", ["name", "id-number"]), ("电话", [])])
def test_a_bare_role_asks_for_a_name_only_if_it_is_a_persons(draft, asked, facts):
    open_blank(draft, f"|承包方|\n|承包方{asked}|", "承包方签章")
    assert list(map_known(draft).values()) == facts


def test_nobody_submits_marks_that_they_have_not_seen(draft):
    page, holder, helper = open_blank(draft, STALL, "摊主签字", "帮工签字")
    page = page.send({holder: "applicant", helper: "other"}, do="submit")
    assert len(page.values[holder.replace(".signer", ".known")]) == len(OF_STALLHOLDER)
