"""The editor's page "questions": the sections of the form, their questions, and ways to add many at once."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from itertools import count
from typing import Any, Final

from gateway.pages.item_editor import (
    conditions,
    formula_text,
    paste_parser,
    question_fields,
    result_validity,
    router_factory,
    safeguards,
)
from gateway.pages.item_editor.changed_texts import SITUATIONS, QuestionTexts
from gateway.pages.item_editor.conditions import Questions, choices_of, kind_of, questions_at
from gateway.pages.item_editor.fields import Action, Card, Editing, Field, Path, Refused, chinese
from gateway.pages.item_editor.guessing import choice_code
from onehall.contracts.invoice_codes import CODE_OF
from onehall.contracts.questions.company import COMPANY_ANSWERS
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION

GROUPS: Final = {
    "family": "【家庭成员】\n家庭成员（表格）：□姓名□与申请人的关系：配偶、子女、父母、其他□身份证号码",
    "shareholders": "【股东和出资】\n股东（表格）：姓名或名称、证件号码、认缴出资额（万元）、出资日期",
    "invoices": "【票据】\n票据（表格）：票据号码、开票单位、开票日期、金额",
    "bank": "【收款账户】\n户名\n开户银行\n银行账号",
}
"""The ready groups, as somebody would paste them."""
_COUNTED_ONCE: Final = ("票据号码",)
_IDENTIFYING: Final = ("证件号码", "银行账号")
"""The questions of the ready groups that get these safeguards."""
MAX_PASTED: Final = 120
"""Each pasted question gets a field to confirm its kind, and a post has at most 200."""
_MAX_TRANSLATED_CHOICES: Final = 30
_FACTS: Final = (
    *("birth_date", "address", "registered_address", "email", "employer", "bank", "bank_account"),
    *COMPANY_ANSWERS,
)
_ALWAYS_ASKED: Final = ("姓名", "证件号码", "身份证号", "身份证号码", "联系电话")
_CONFIRM: Final = "confirm"
_SECTION: Final = "申请信息"


def cards(e: Editing) -> list[Card]:
    t = e.t
    kept: dict[str, Any] = {key: e.source[key] for key in ("form", "layout", "rules") if key in e.source}
    others = [Card("rules", t("editor.rules"), kept=kept)] if kept else []
    if "form" in e.source:
        return others
    earlier, sections = conditions.leading_questions(e), []
    for index, title in enumerate(e.get(("asks",), ())):
        sections.append(_section(e, f"section{index}", title, earlier))
        earlier = earlier | questions_at(e, ("asks", title))
    actions = [
        Action(
            "paste", t("editor.add"), partial(_paste, e, ()), t("editor.paste-form"), t("editor.paste-form-example")
        ),
        Action("section", t("editor.add-section"), lambda _: _add_section(e)),
        *(Action(name, t(f"editor.group-{name}"), partial(_add_group, e, name)) for name in GROUPS),
    ]
    more = Card("more", t("editor.add-questions"), ("asks",), actions=actions)
    return [*_confirmation(e, sections), *_leading(e), *sections, more, *others]


def question_list(e: Editing, card: str, title: str, path: Path) -> Card:
    """Return a card with questions that staff answer, at a step or for the result."""
    entries = list(question_cards(e, card, path, conditions.all_questions(e) if path[0] == "result" else {}))
    return Card(card, title, path, cards=[*_confirmation(e, entries), *entries], actions=[add_action(e, path)])


def _leading(e: Editing) -> Iterator[Card]:
    t = e.t
    if previous := {each["code"]: each["name"] for each in e.get(("situations",), ())}:
        texts = QuestionTexts(e, SITUATIONS)
        names = Field(SITUATIONS, t("editor.choices"), "lines", value=previous.values(), write=texts.set_labels)
        yield Card("situations", t("editor.situations"), fields=[names, *texts.choice_fields()])
    if e.get(("applicant",)) is not False:
        facts = {each: t(f"editor.known-{each.replace('_', '-').replace('email', 'mail')}") for each in _FACTS}
        more = Field(("applicant",), t("editor.applicant-more"), "checks", options=facts)
        yield Card("applicant", t("editor.applicant"), fields=[more], hint=t("editor.applicant-hint"))


def _section(e: Editing, card: str, title: str, earlier: Questions) -> Card:
    path = ("asks", title)
    text, rename = e.key_as_text(path), partial(e.reword_key, path)
    fields = [
        Field((), e.t("editor.section-title"), value=text, write=rename, name="title"),
        *conditions.fields(e, path, earlier, e.t("editor.asked-when")),
    ]
    own = Card(f"{card}-own", e.t("editor.section-own"), (*path, "if"), fields, is_folded=True)
    entries = [own, *question_cards(e, "question", path, earlier)]
    tags = [conditions.in_words(e, path, earlier)]
    remove = partial(_remove, e, path, set(questions_at(e, path)))
    return e.entry(
        card, title, path, remove=remove, cards=entries, actions=[add_action(e, path)], tags=tags, is_folded=False
    )


def question_cards(e: Editing, group: str, parent: Path, outer: Questions) -> Iterator[Card]:
    earlier = dict(outer)
    for code, question in questions_at(e, parent).items():
        path, kind = (*parent, code), kind_of(question)
        tags = [
            e.t(f"editor.kind-{kind}").partition("（")[0] if kind in question_fields.KINDS and kind != "text" else "",
            e.t("editor.optional") if question.get("optional") else "",
            formula_text.describe_formula(e, question, earlier),
            conditions.in_words(e, path, earlier),
        ]
        card = e.entry(f"{group}-{code}", chinese(question.get("title")), path, tags=tags, group=group)
        if group == "question":
            card.remove = partial(_remove, e, path, {code})
        else:
            card.remove = partial(safeguards.replace_questions, e, path, None)
        if kind == "rows":
            card.cards = list(question_cards(e, card.id, (*path, "rows"), earlier | {code: question}))
            card.actions = [add_action(e, (*path, "rows"))]
        if any(f"{each}-".startswith(f"{card.id}-") for each in e.opened):
            # it stays open if another kind removes the column that was open
            e.opened.append(card.id)
            card.fields = list(question_fields.fields(e, path, question, earlier))
            card.hint = formula_text.work_example(e, question, earlier)
            card.kept = question_fields.kept(e, path, question)
            if isinstance(choices := question.get("choices"), dict) and len(choices) <= _MAX_TRANSLATED_CHOICES:
                card.translated = [Field((*path, "choices", each), chinese(choices[each])) for each in choices]
        yield card
        earlier[code] = question


def require_unused(e: Editing, path: Path, codes: set[str]) -> None:
    """Refuse while others depend on the questions, since their errors could then only name a code."""
    found = [(at, name) for at, name in conditions.dependents(e.source, codes) if at[: len(path)] != path]
    if names := [e.name_section(name) if at[:-1] == ("asks",) else name for at, name in found]:
        raise Refused(e.t("editor.in-use", names="、".join(names)))


def _remove(e: Editing, path: Path, codes: set[str]) -> None:
    require_unused(e, path, codes)
    safeguards.replace_questions(e, path, None)
    # no field could correct these
    for question in conditions.all_questions(e).values():
        if others := [each for each in question.pop("unlike", ()) if each not in codes]:
            question["unlike"] = others
    for document in e.rest(("documents",), ()):
        e.put(("documents", document, "compare"), e.rest(("documents", document, "compare"), codes) or None)
        own = e.get(("documents", document, "questions"), ())
        e.put(("documents", document, "questions"), [code for code in own if code not in codes] or None)


def _confirmation(e: Editing, among: list[Card]) -> Iterator[Card]:
    """Yield a card with the guessed kinds of the questions that were just pasted."""
    fields = []
    for card in (each for top in among for each in top.walk() if e.is_open(_CONFIRM) and each.path[-1] in e.opened):
        question = questions_at(e, card.path[:-1]).get(str(card.path[-1]), {})
        fields.append(question_fields.kind_field(e, card.path, question, card.title))
        fields[-1].hint = _pasted_details(e, card, question)
        fields[-1].write = partial(_correct_kind, e, card.path, question)
    if fields:
        done = Action("done", e.t("editor.confirm"), lambda _: "")
        yield Card(_CONFIRM, e.t("editor.confirm-kinds", number=len(fields)), fields=fields, actions=[done])


def _correct_kind(e: Editing, path: Path, pasted: dict[str, Any], kind: str) -> None:
    """The rest of a pasted line is the choices or the hint, depending on the kind."""
    entries = paste_parser.entries_in(chinese(pasted.get("hint")))
    labels = _list_labels(pasted)
    question_fields.set_kind(e, path, kind)
    has_choices = "choices" in e.get(path)
    if has_choices and not labels and len(entries) > 1:
        e.put((*path, "choices"), {choice_code(entry): entry for entry in entries})
        e.put((*path, "hint"), None)
    elif labels and not has_choices and "hint" not in pasted:
        e.put((*path, "hint"), "、".join(labels))


def _list_labels(question: dict[str, Any]) -> list[str]:
    labels = list(map(chinese, choices_of(question).values()))
    if question.get("other"):
        labels.append("其他")
    return labels


def _pasted_details(e: Editing, card: Card, question: dict[str, Any]) -> str:
    """Return what became of the rest of a pasted line, or a warning that the form may ask the question twice."""
    has_applicant = card.group == "question" and e.get(("applicant",)) is not False
    if has_applicant and card.title.removeprefix("申请人") in _ALWAYS_ASKED:
        return e.t("editor.asked-already")
    if labels := _list_labels(question):
        return " / ".join(labels)
    hint = chinese(question.get("hint"))
    if len(paste_parser.entries_in(hint)) > 1:
        return e.t("editor.may-be-choices", hint=hint)
    return hint


def add_action(e: Editing, path: Path) -> Action:
    label = e.t("editor.paste-columns" if path[-1] == "rows" else "editor.paste-questions")
    return Action("paste", e.t("editor.add"), partial(_paste, e, path), label)


def _paste(e: Editing, path: Path, text: str) -> str:
    """Add a question for each line. Where sections are possible, a heading begins one."""
    has_sections = path[:-1] in ((), ("asks",))
    lines = paste_parser.form_lines_of(text) if has_sections else paste_parser.lines_of(text)
    if not lines:
        raise Refused(e.t("editor.paste-nothing"))
    entries = [
        (has_sections and paste_parser.heading_in(line)) or paste_parser.question_in(line)
        for line in lines[: MAX_PASTED + 1]
    ]
    if len(lines) + sum(len(each.get("rows", ())) for each in entries if isinstance(each, dict)) > MAX_PASTED:
        raise Refused(e.t("editor.paste-too-many", limit=MAX_PASTED))
    path, codes = path or ("asks", _SECTION), []
    for each in entries:
        if isinstance(each, str):
            path = ("asks", each)
            e.put(path, e.get(path, {}))
        else:
            code = e.new_code("q")
            if path == result_validity.GRANTED:
                code = result_validity.adopt_pasted(e, each) or code
            elif has_sections and paste_parser.is_purpose(each) and SITUATION not in conditions.all_questions(e):
                # only this answer can decide what the result does
                code = SITUATION
            e.put((*path, code), each)
            codes += [code, *each.get("rows", ())]
    if len(codes) == 1 and path[0] == "asks":
        return "-".join(map(str, ("question", *path[2:3], *codes)))
    return ",".join((_CONFIRM, *codes))


def _add_section(e: Editing) -> str:
    sections = e.get(("asks",), {})
    card = f"section{len(sections)}-own"
    e.put(("asks", next(title for n in count(len(sections) + 1) if (title := f"第{n}部分") not in sections)), {})
    return card


def _add_group(e: Editing, name: str, _: str) -> str:
    if any(title in GROUPS[name] for title in _COUNTED_ONCE):
        safeguards.require_room(e)
    code, *others = _paste(e, (), GROUPS[name]).split(",")[1:]
    at = ("asks", paste_parser.heading_in(GROUPS[name].partition("\n")[0]))
    section = e.get(at)
    columns = section[code].get("rows", {})
    for other in others:
        path = (*at, code, "rows", other) if columns else (*at, other)
        if e.get((*path, "title")) in _IDENTIFYING:
            e.put((*path, "identifies"), True)
        if e.get((*path, "title")) in _COUNTED_ONCE:
            safeguards.set_counts_once(e, path, is_counted=True)
            columns[e.new_code("q")] = {"title": "票据代码", "optional": True, "schema": {CODE_OF: other}}
    for amount in (each for each in others if kind_of(columns.get(each, {})) == "amount"):
        section[e.new_code("q")] = {"title": f"{columns[amount]['title']}合计", "sum": [f"{code}.{amount}"]}
        if name == "shareholders":
            columns[e.new_code("q")] = {"title": "出资比例", "share": [amount, f"{code}.{amount}"]}
    return f"question-{code}"


router = router_factory.router_of("questions", cards)
