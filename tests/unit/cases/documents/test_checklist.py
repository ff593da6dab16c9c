"""The states of a checklist's lines, and what to bring."""

import pytest

from services.cases.documents.requirements.checklist import State, build
from services.cases.documents.requirements.ways import DECLARED, UPLOADED, Facts, always

DEED = {"code": "deed", "name": {"zh-Hans": "结婚证"}, "source": "applicant", "required": True}
ITEM = {"provisional_acceptance": {"open": True}}
VISIT = {"steps": [{"code": "visit", "in_person": True}]}
SEEN = Facts(seen=always(["deed"]))
ABSENT = {"absent": {"deed": "未婚"}}


@pytest.mark.parametrize(
    ("keys", "facts", "state", "bring", "bring_to_visit"),
    [
        ({}, Facts(), State.DUE_AT_FILING, "bring", "bring"),
        ({"needed": "acceptance"}, Facts(), State.DUE_BY_ACCEPTANCE, "bring", "bring"),
        ({"may_follow": True}, Facts(), State.MAY_FOLLOW, "bring", "bring"),
        ({"required": False}, Facts(), State.NOT_DUE, "if-needed", "if-needed"),
        ({"source": "department", "keys": {"name": "full_name"}}, Facts(), State.NOT_DUE, "if-needed", "bring"),
        ({"source": "platform"}, Facts(generated=["deed"]), State.PROVIDED, "fetched", "fetched"),
        ({}, Facts(obtainable=["deed"]), State.DUE_AT_FILING, "spared", "spared"),
        ({}, Facts(records={UPLOADED: always(["deed"])}), State.PROVIDED, "provided", "bring"),
        ({}, SEEN, State.PROVIDED, "provided", "bring"),
        ({"is_printed": True}, SEEN, State.DUE_AT_FILING, "bring", "bring"),
        ({}, Facts(records={DECLARED: always(["deed"])}), State.PROVIDED, "provided", "provided"),
        ({}, Facts(evidence={"deed": "used"}), State.PROVIDED, "fetched", "fetched"),
        ({}, Facts(evidence={"deed": "asked"}), State.ASKED_OF_SOURCE, "fetched", "fetched"),
        ({}, Facts(evidence={"deed": "declined"}), State.DUE_AT_FILING, "bring", "bring"),
        ({"is_own_id": True}, Facts(is_identified=True), State.PROVIDED, "spared", "spared"),
        ({"may_be_absent": True}, Facts(**ABSENT), State.STATED_ABSENT, "if-needed", "if-needed"),
        ({"may_be_absent": True}, Facts(**ABSENT, demanded=["deed"]), State.DUE_AT_FILING, "bring", "bring"),
    ],
)
def test_a_line_has_a_state_and_says_whether_to_bring_the_document(keys, facts, state, bring, bring_to_visit):
    item = ITEM | {"documents": [DEED | keys]}
    (line,) = build(item, {}, facts).lines
    assert (line.state, line.bring) == (state, bring)
    assert build(item | VISIT, {}, facts).lines[0].bring == bring_to_visit


def test_what_a_source_is_asked_for_is_not_missing_but_staff_lack_it():
    checklist = build({"documents": [DEED]}, {}, Facts(evidence={"deed": "asked"}))
    assert (checklist.missing, checklist.lacking) == ([], ["deed"])


def test_a_line_can_have_several_ways():
    facts = Facts(records={DECLARED: always(["deed"]), UPLOADED: always(["deed"])})
    assert build({"documents": [DEED]}, {}, facts).lines[0].ways == (UPLOADED, DECLARED)


def test_without_answers_a_document_of_one_situation_is_not_due():
    item = {"documents": [DEED | {"only_if": {"situation": ["married"]}}]}
    (line,) = build(item, None, Facts()).lines
    assert (line.state, line.bring) == (State.DEPENDS_ON_ANSWERS, "if-needed")
