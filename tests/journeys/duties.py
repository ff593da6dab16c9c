"""What the news of a journey asks of the applicant's side, in the words that they have to read."""

from __future__ import annotations

from typing import NamedTuple

from tests.journeys.model import Agent, Journey
from tests.journeys.told import Duty


class _Words(NamedTuple):
    in_full: str
    in_text: str


_DECIDED = "已有结果|可以领取"
_WORDS = {
    "reminder.step-due": _Words("下一步需要您来完成", "需要您答复"),
    "case.correction-requested": _Words("补充|补交", "补充|补交|需要您答复"),
    "question.asked": _Words("问题", "需要您答复"),
    "case.approved": _Words("批准了|已经批准", _DECIDED),
    "case.answered": _Words("已有答复", _DECIDED),
    "case.acknowledged": _Words("回执", _DECIDED),
    "case.refused": _Words("没有批准", _DECIDED),
    "collection.announced": _Words("可以(来)?领取", "可以领取"),
    "case.result-revoked": _Words("失效|撤销", "新的进展|已有结果"),
}


def describe_duty(journey: Journey, agent: Agent) -> Duty:
    words = _WORDS[journey.news or journey.last_news]
    return Duty(
        agent.person,
        about=journey.number,
        says=words.in_full,
        target=journey.number,
        since=journey.news_since,
        text_says=words.in_text,
        # a decision waits for nobody, so only the list of the person's own cases has to show it
        own_list="/" if journey.pending else _find_own_cases(agent),
        receipt_code=journey.receipt_code if not agent.person.can_sign_in else "",
    )


def _find_own_cases(agent: Agent) -> str:
    return "" if agent.grant else "/cases"
