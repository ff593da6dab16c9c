"""Which notes only say "approved"."""

import pytest

from chassis.domain.approval_wording import reads_as_approval


@pytest.mark.parametrize("note", ["同意", "同意。", "情况属实，同意办理", "審核通過", "OK", "Agreed.", "approved"])
def test_a_bare_approval_is_recognised(note: str) -> None:
    assert reads_as_approval(note)


@pytest.mark.parametrize(
    "note", ["不同意", "未通过审核", "同意撤回原申请，本件不再办理", "Not approved: no lease", "OK was 2024"]
)
def test_a_text_that_only_contains_such_a_word_is_a_reason(note: str) -> None:
    assert not reads_as_approval(note)
