"""The editor's page "procedure": time limits, fee, steps, the result, and what the office fills in."""

from __future__ import annotations

from collections.abc import Iterator
from copy import deepcopy
from functools import partial
from typing import Any, Final

from chassis.domain.responses.families import ONCE_PER
from gateway import city
from gateway.pages.item_editor import (
    conditions,
    paste_parser,
    public_values,
    result_effect,
    result_validity,
    router_factory,
)
from gateway.pages.item_editor.automatic import automatic_card
from gateway.pages.item_editor.fields import Action, Card, Editing, Field, Refused, chinese
from gateway.pages.item_editor.item_fields import (
    answers,
    columns,
    fee_fields,
    field,
    holder_answers,
    options,
    sections_of_answers,
)
from gateway.pages.item_editor.questions import question_list

_DECISION: Final = {"zh-Hans": "审核", "en": "Review and decision"}
_FEE_STEPS: Final[list[dict[str, Any]]] = [
    {"name": {"zh-Hans": "核定费用", "en": "Work out the fee"}},
    {
        "name": {"zh-Hans": "缴费", "en": "Pay the fee"},
        "by": "applicant",
        "files": {
            "name": {"zh-Hans": "缴费凭证", "en": "Receipt"},
            "hint": {
                "zh-Hans": "请按办理部门告知的金额和缴款码缴费，再上传凭证。",
                "en": "Pay with the amount and the pay code that the office has given you. Then upload the receipt.",
            },
        },
    },
]
"""An officer's step comes first, because the note that ends it brings the applicant the pay code."""


_INFORMATION_REQUEST: Final = {"by-name": None, "yes": True, "no": False}


def _information_request_field(e: Editing) -> Field:
    path = ("information_request",)
    choices = {}
    chosen = ""
    for choice, value in _INFORMATION_REQUEST.items():
        choices[choice] = e.t(f"item-option.information-{choice}")
        if e.get(path) is value:
            chosen = choice

    def write(choice: str) -> None:
        e.put(path, _INFORMATION_REQUEST.get(choice))

    return field(e, "information_request", "select", options=choices, value=chosen, write=write)


def cards(e: Editing) -> list[Card]:
    t = e.t
    limits = [
        field(e, "promised_days", "number"),
        field(e, "statutory_days", "number"),
        field(e, "day_unit", "select", options=options(e, "item-option.", "working calendar"), default="working"),
        field(e, "extension_days", "number"),
        field(e, "extension_rule"),
        _information_request_field(e),
        field(e, "guide.time_limits", is_rare=not e.get(("guide", "time_limits"))),
    ]
    fee = [*fee_fields(e), field(e, "guide.fee", is_rare=not e.get(("guide", "fee")))]
    result = list(_result(e))
    kept = e.rest(("result",), ["code", "asks", *result_effect.KEYS, *(str(each.path[1]) for each in result)])
    effect = result_effect.effect_card(e)
    return [
        Card("limits", t("item-card.limits"), fields=limits),
        Card("cost", t("item-card.fee"), fields=fee),
        _steps(e),
        automatic_card(e),
        *([effect] if effect.fields or effect.hint else []),
        Card("result", t("item-card.result"), ("result",), result, kept=kept),
        question_list(e, "granted", t("item-card.granted"), ("result", "asks")),
    ]


def _steps(e: Editing) -> Card:
    t, indexes = e.t, range(len(e.get(("steps",), ())))
    if any(e.get(("steps", index, "next")) is not None for index in indexes):
        steps = [_step_of_graph(e, index) for index in indexes]
        return Card("steps", t("item-card.steps"), ("steps",), cards=steps, hint=t("item-card.steps-graph"))
    usual = [field(e, f"usual_steps.{each}.days", "number", is_rare=True) for each in ("accept", "issue")]
    usual.append(field(e, "usual_steps.issue.name", is_rare=True))
    adding = Action(
        "add",
        t("item-card.steps-add"),
        partial(_add_steps, e),
        t("item-card.steps-paste"),
        t("item-card.steps-example"),
    )
    return Card(
        "steps",
        t("item-card.steps"),
        ("steps",),
        usual,
        [_step(e, index) for index in indexes],
        [adding, Action("fee", t("step.editor-add-fee"), partial(_add_fee_steps, e))],
        t("item-card.steps-hint"),
        kept=e.rest(("usual_steps",), ("accept", "issue")),
    )


def _step(e: Editing, index: int) -> Card:
    at, card = ("steps", index), f"step-{index}"
    by, roles = e.get((*at, "by"), "officer"), options(e, "item-option.by-", "officer clerk applicant")
    departments = {each["code"]: e.t.pick(each["name"]) for each in city.current().open_departments}

    def write_files(name: Any) -> None:
        e.put((*at, "files", "name") if name else (*at, "files"), name or None)

    fields = [
        _name_of_step(e, index),
        field(e, "by", "select", at, options=roles, default="officer"),
        field(e, "days", "number", at),
        field(e, "min_days", "number", at),
        field(e, "files.name", "text", at, write=write_files),
        field(e, "another_officer", "flag", at),
        field(e, "department", "select", at, options={"": "–"} | departments),
        *_conditions_of_step(e, index),
    ]
    if e.get((*at, "files")):
        fields.append(field(e, "files.hint", "text", at, is_rare=by != "applicant"))
    kept = e.rest(at, ["code", "asks", "not_passed", *(str(each.path[2]) for each in fields)]) | e.rest(
        (*at, "files"), ["name", "hint"]
    )
    has_record = by != "applicant" or e.get((*at, "asks"))
    record = [question_list(e, f"{card}-record", e.t("item-card.record"), (*at, "asks"))] if has_record else []
    tags = [roles.get(by, ""), e.t("item-card.decides") if index == _index_of_decision(e) else ""]
    tags.append(conditions.in_words(e, at, conditions.all_questions(e)))
    return e.entry(card, chinese(e.get((*at, "name"))), at, fields=fields, cards=record, tags=tags, kept=kept)


def _conditions_of_step(e: Editing, index: int) -> Iterator[Field]:
    at = ("steps", index)
    if index != _index_of_decision(e) or e.get((*at, "if")):
        yield from conditions.fields(e, at, conditions.all_questions(e), e.t("step.editor-if"))
    record = conditions.questions_at(e, (*at, "asks"))
    has_test = e.get((*at, "not_passed", "if"))
    if not (record or has_test):
        return
    for control in conditions.fields(e, (*at, "not_passed"), record, e.t("step.editor-not-passed")):
        if has_test:
            control.label = e.t("step.editor-not-passed-test", test=control.label)
        else:
            control.options = {**control.options, "": "–"}
            control.hint = e.t("step.editor-not-passed-hint")
        yield control


def _step_of_graph(e: Editing, index: int) -> Card:
    at = ("steps", index)
    fields, kept = [_name_of_step(e, index), field(e, "days", "number", at)], e.rest(at, ("name", "days"))
    return e.entry(f"step-{index}", chinese(e.get((*at, "name"))), at, fields=fields, kept=kept, group="")


def _name_of_step(e: Editing, index: int) -> Field:
    return Field(("steps", index, "name"), e.t("item-field.step"))


def _index_of_decision(e: Editing) -> int | None:
    last = len(e.get(("steps",), ())) - 1
    return last if last >= 0 and e.get(("steps", last, "by"), "officer") == "officer" else None


def _add_steps(e: Editing, text: str) -> str:
    if not (names := paste_parser.lines_of(text)):
        raise Refused(e.t("item-card.nothing-typed"))
    return _insert_steps(e, [{"name": name} for name in names])


def _add_fee_steps(e: Editing, _text: str) -> str:
    return _insert_steps(e, deepcopy(_FEE_STEPS))


def _insert_steps(e: Editing, steps: list[dict[str, Any]]) -> str:
    """New steps come before the decision. Otherwise adding a site visit would make that the step which decides."""
    earlier = list(e.get(("steps",), ()))
    decision = {"name": _DECISION} if _index_of_decision(e) is None else earlier.pop()
    e.put(("steps",), [*earlier, *({"code": e.new_code("step-"), **step} for step in steps), decision])
    return f"step-{len(earlier)}"


def _result(e: Editing) -> Iterator[Field]:
    stated = e.get(("result", "fields"), holder_answers(e))

    def write_stated(chosen: list[str]) -> None:
        # the order stays, because the first answer names the holder
        e.put(("result", "fields"), [each for each in dict.fromkeys([*stated, *chosen]) if each in chosen])
        e.put(("result", "labels"), e.rest(("result", "labels"), set(stated) - set(chosen)) or None)

    forms = options(e, "item-option.", "decision certificate record payment")
    documents = {code: chinese(e.get(("documents", code, "name"))) for code in e.rest(("documents",), ())}
    yield field(e, "result.name")
    yield field(e, "result.form", "select", options=forms, default="decision")
    yield from result_validity.fields(e)
    yield field(e, "result.electronic", "flag")
    yield field(
        e,
        "result.fields",
        "checks",
        options=answers(e),
        sections=sections_of_answers(e),
        value=stated,
        write=write_stated,
    )
    if columns(e) or e.get(("result", "annex")):
        yield field(e, "result.annex", "checks", options=columns(e))
    yield from public_values.fields(e)
    yield from _payment(e)
    yield from _delivery(e)
    yield field(e, "result.photo", "select", options={"": "–"} | documents, is_rare=True)
    yield field(e, "result.renewable_days_before_end", "number", is_rare=True)


def _payment(e: Editing) -> Iterator[Field]:
    """Any service may turn out to pay, so these fields are only folded for the others."""
    effects = [e.get(result_effect.EFFECT), *e.get(("result", "situation_effects"), {}).values()]
    pays = "pays" in effects or e.get(("result", "form")) == "payment" or e.get(("kind",)) in ("benefit", "award")
    unset = e.t("families.as-confirmed") if "family_type" in e.draft else "–"
    rules = {"": unset} | {rule: e.t.word("once-per", rule) for rule in ONCE_PER}
    path = ("result", "once_per")
    is_rare = not (pays or e.get(path))
    yield Field(path, e.t("families.once-per"), "select", e.t("families.once-per-hint"), rules, is_rare=is_rare)
    path = ("result", "benefit")
    yield Field(path, e.t("families.benefit"), "plain", e.t("families.benefit-hint"), is_rare=not e.get(path))
    choices = {"": e.t("item-concerns.unsettled")} | options(e, "item-concerns.", "applicant other")
    yield field(e, "result.concerns", "select", options=choices, is_rare=not (pays or e.get(("result", "concerns"))))


def _delivery(e: Editing) -> Iterator[Field]:
    path = ("result", "collection")
    is_electronic = e.get(("result", "electronic")) and e.get(("result", "form")) != "payment"
    usual = "at-approval" if is_electronic or e.get(("result", "delivery")) else "announced"
    times = options(e, "item-collection.", "announced at-approval none")
    if "family_type" in e.draft and not e.get(("result", "effect")):
        usual = ""
        times = {usual: e.t("families.as-confirmed")} | times

    def write_ways(ways: list[str]) -> None:
        e.put(("result", "delivery"), ways or None)
        if usual == "announced" and not e.get(("result", "electronic")):
            # the compiler's default depends on the ways, but ticking one must not change the other field
            e.put(path, e.get(path, usual))

    ways = options(e, "delivered-by.", "download counter post")
    yield field(e, "result.delivery", "checks", options=ways, write=write_ways)
    yield field(e, "result.collection", "select", options=times, value=e.get(path, usual))


router = router_factory.router_of("procedure", cards)
