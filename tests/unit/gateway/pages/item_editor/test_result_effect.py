"""One form can issue a licence in one situation, and end it in another."""

from __future__ import annotations

import pytest

from gateway.pages.item_editor.guessing import choice_code
from tests.support.gateway.item_editor import Drafts


@pytest.mark.parametrize("line", ["办理情形（单选）：核发、注销登记", "办理情形：开业、歇业"])
def test_each_choice_of_the_pasted_purpose_can_have_an_effect(line: str) -> None:
    drafts = Drafts()
    drafts.open("questions").paste("more", f"事由（多选）：变更、注销\n{line}\n上次办理：变更、延续")
    ending = choice_code(line.partition("、")[2])
    page = drafts.open("procedure").send({"effect.result.effect": "issues"})
    page.send({f"effect.result.situation_effects.{ending}": "ends"})
    assert (drafts.source["result"]["situation_effects"], drafts.errors) == ({ending: "ends"}, [])
    assert len(drafts.source["asks"]["申请信息"]) == 3
