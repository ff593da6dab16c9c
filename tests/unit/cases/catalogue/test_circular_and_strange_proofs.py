"""The graph of proofs: every cycle is reported completely, strange proofs are found, and valid catalogues have no
errors."""

import copy
import sys
from itertools import pairwise

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from services.cases.catalogue.document_kinds import document_kinds_of
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.publishing import require_valid
from services.cases.catalogue.validation import circular_and_strange_proofs, steps
from services.cases.catalogue.validation.circular_and_strange_proofs import ProofGraph
from services.cases.catalogue.validation.graph_cycle_search import shortest_cycle
from services.cases.catalogue.yaml_loader import shipped
from tests.support.factories.proof_graphs import chain, crossed, item, ring

LANGUAGES = ("zh-Hans", "zh-Hant", "en")


def errors_of(items, first=()):
    return list(circular_and_strange_proofs.errors_of(ProofGraph.of(items, document_kinds_of(items)), frozenset(first)))


def path_of(error, language="en"):
    return error.translations[language].partition(": " if language == "en" else "：")[2].split(" → ")


@pytest.mark.parametrize("length", [1, 2, 3, 4, 5, 6, 60])
def test_cycle_is_reported_in_full_in_three_languages(length):
    (error,) = errors_of([*chain(20), *ring(length)])
    assert error.json_path == "$.documents[0]"
    path = path_of(error)
    assert path[0] == path[-1] == "RING-0 (ring-0)"
    assert path[:-1:2] == [f"RING-{number} (ring-{number})" for number in range(length)]
    assert path[1::2] == ["needs document 0"] * length
    for language, word in (("zh-Hans", "循环证明"), ("zh-Hant", "循環證明")):
        assert error.translations[language].startswith(word)
        assert len(path_of(error, language)) == 2 * length + 1
    assert "「简RING-0」（ring-0）" in path_of(error, "zh-Hans")


def test_shortest_cycle_of_a_component_is_reported():
    knot = ring(6)
    knot[2]["documents"][0]["proofs"].append("paper-of-ring-1")
    (error,) = errors_of(knot)
    assert path_of(error)[::2] == ["RING-1 (ring-1)", "RING-2 (ring-2)", "RING-1 (ring-1)"]


def test_cycle_is_reported_starting_at_the_new_item():
    (error,) = errors_of(ring(4), first={"ring-2"})
    assert (error.item, path_of(error)[0]) == ("ring-2", "RING-2 (ring-2)")


def test_every_cyclic_component_is_reported_once():
    assert [error.item for error in errors_of([*ring(3, "a"), *ring(2, "b"), *chain(5)])] == ["a-0", "b-0"]


def test_item_that_only_depends_on_a_cycle_is_not_reported():
    waiting = item("waiting", [["paper-of-ring-0"]])
    assert [error.item for error in errors_of([waiting, *ring(2)])] == ["ring-0"]


@pytest.mark.parametrize(
    "alternative", ["another paper", "another item", "a paper outside", "not required", "declared"]
)
def test_cycle_with_an_alternative_is_no_error(alternative):
    items = ring(4)
    document = items[2]["documents"][0]
    if alternative == "another paper":
        document["proofs"].append("photograph")
    elif alternative == "another item":
        items.append(item("second-issuer", gives="paper-of-ring-3"))
    elif alternative == "a paper outside":
        items[0]["papers"] = {"paper-of-ring-3": {"name": {}, "issuer": {}}}
    elif alternative == "not required":
        document["required"] = False
    else:
        document["may_be_declared"] = True
        assert [error.item for error in errors_of(items)] == ["ring-0"]
        items[2]["commitment"] = {"open": True}
    assert errors_of(items) == []


def test_a_document_that_only_one_situation_requires_closes_a_cycle():
    items = ring(2)
    items[1]["documents"][0] |= {"required": False, "only_if": {"situation": ["lost"]}}
    assert errors_of(items) == []
    items[1]["documents"][0]["required_then"] = True
    assert [error.item for error in errors_of(items)] == ["ring-0"]


def test_two_alternatives_that_both_lead_back_are_a_cycle():
    """Each document can come from two issuers, and still nobody can begin."""
    items = [item("a", [["p", "q"]], "r"), item("b", [["r"]], "p"), item("c", [["r"]], "q")]
    (error,) = errors_of(items)
    assert error.item == "a"


def test_document_that_nobody_issues_is_a_strange_proof():
    (error,) = errors_of([item("a", [["photograph", "no-such-paper"]])])
    assert (
        str(error)
        == "a: $.documents[0]: strange proof: A (a) → needs document 0 → that is no-such-paper → nobody gives it"
    )
    assert "没有任何单位出具" in error.text_in("zh-Hans")
    assert "沒有任何單位出具" in error.text_in("zh-Hant")


def test_asking_for_a_document_that_the_platform_holds_is_an_error():
    (error,) = errors_of([item("a", [["registration-application"]])])
    assert "the platform has it already" in str(error)


def test_asking_for_a_document_that_the_platform_issued_is_an_error():
    issuer = item("b", gives="pass", electronic=True)
    (error,) = errors_of([item("a", [["pass"]]), issuer])
    assert "B (b)" in str(error)
    assert errors_of([item("a", [["pass"]]), item("b", gives="pass")]) == []
    assert errors_of([item("a", [["pass", "photograph"]]), issuer]) == [], (
        "people without a pass can bring the photograph"
    )
    fetched = item("a", [["pass"]])
    fetched["documents"][0]["source"] = "platform"
    assert errors_of([fetched, issuer]) == []


@pytest.mark.parametrize(("source", "document_kind"), [("platform", "photograph"), ("department", "photograph")])
def test_source_that_does_not_have_the_document_is_an_error(source, document_kind):
    asked = item("a", [[document_kind]])
    asked["documents"][0]["source"] = source
    (error,) = errors_of([asked])
    assert "wrong source" in str(error)


@pytest.mark.slow
@given(
    st.lists(
        st.lists(st.lists(st.integers(0, 9), min_size=1, max_size=3, unique=True), max_size=3), min_size=1, max_size=10
    )
)
@settings(max_examples=80, deadline=None)
def test_only_unobtainable_items_are_reported(needs):
    """The result is compared with the simplest method: obtain everything that can be obtained, until nothing more is
    added."""
    count = len(needs)
    items = [
        item(f"i{number}", [[f"paper-of-i{other % count}" for other in proof_numbers] for proof_numbers in documents])
        for number, documents in enumerate(needs)
    ]
    had: set[str] = set()
    for _ in items:
        had |= {
            each["result"]["code"]
            for each in items
            if all(had.intersection(document["proofs"]) for document in each["documents"])
        }
    blocked = {each["code"] for each in items if each["result"]["code"] not in had}
    errors = errors_of(items)
    assert bool(errors) == bool(blocked)
    for error in errors:
        codes = [part.partition("(")[2].rstrip(")") for part in path_of(error)[::2]]
        assert set(codes) <= blocked
        assert len(codes) == len(set(codes)) + 1
        for code, following in pairwise(codes):
            documents = next(each["documents"] for each in items if each["code"] == code)
            assert any(f"paper-of-{following}" in document["proofs"] for document in documents)


@given(st.integers(1, 6), st.integers(0, 29), st.randoms())
@settings(max_examples=40, deadline=None)
def test_planted_cycle_is_always_found(length, at, random):
    """The cycle is added to a valid catalogue, so that any item needs it and it needs the items before that one. The
    order does not matter."""
    items, planted = chain(30), ring(length)
    for number, each in enumerate(planted):
        each["documents"] += copy.deepcopy(items[max(0, at - number)]["documents"])
    items[at]["documents"] += item("x", [["paper-of-ring-0"]])["documents"]
    catalogue = [*items, *planted]
    random.shuffle(catalogue)
    (error,) = errors_of(catalogue)
    assert error.item == "ring-0"
    assert len(path_of(error)) == 2 * length + 1


@given(st.integers(1, 40), st.data())
@settings(max_examples=30, deadline=None)
def test_acyclic_catalogue_has_no_errors(count, data):
    earlier = st.integers(0, count - 1)
    items = []
    for number in range(count):
        proof_numbers = data.draw(st.lists(earlier, max_size=3)) if number else []
        needs = [[f"paper-of-i{proof % number}"] for proof in proof_numbers]
        items.append(item(f"i{number}", needs))
    assert errors_of(data.draw(st.permutations(items))) == []


def count_calls(items):
    """Return how many functions the check of these items calls. This number does not depend on how busy the machine is,
    as the time would."""
    calls = 0

    def count(_frame, event, _argument):
        nonlocal calls
        calls += event in ("call", "c_call")

    sys.setprofile(count)
    try:
        errors_of(items)
    finally:
        sys.setprofile(None)
    return calls


@pytest.mark.long
def test_cycles_of_two_to_six_are_reported_in_full_among_ten_thousand_items():
    rings = [each for length in range(2, 7) for each in ring(length, f"ring{length}")]
    found = {error.item: path_of(error)[::2] for error in errors_of([*rings, *crossed(10_000 - len(rings))])}
    assert found == {
        f"ring{length}-0": [
            f"RING{length}-{number % length} (ring{length}-{number % length})" for number in range(length + 1)
        ]
        for length in range(2, 7)
    }


@pytest.mark.slow
@pytest.mark.parametrize("make", [crossed, chain, ring, lambda count: [*ring(count // 2), *crossed(count // 2)]])
def test_check_scales_linearly(make):
    """The work of the check grows only as fast as the catalogue."""
    errors_of(make(10))  # do not count what is loaded only once
    assert count_calls(make(1_500)) < 12 * count_calls(make(150))


def test_shortest_cycle_of_an_acyclic_graph_is_empty():
    assert shortest_cycle({"a": ["b"], "b": ["c"], "c": []}) == []


def test_shortest_of_many_cycles_is_found():
    graph = {number: [(number + 1) % 50, (number + 7) % 50] for number in range(50)}
    graph[20].append(17)
    assert sorted(shortest_cycle(graph)) == [17, 18, 19, 20]


def test_shipped_items_have_no_proof_errors():
    items = [each.description for each in shipped().all()]
    assert errors_of(items) == []


def test_a_new_item_is_checked_with_all_that_is_published():
    """The check finds the errors of the item itself, and those that it causes. Here the residence permit begins to need
    something that only people with a permit get."""
    others = [each.description for each in shipped().all()]
    changed = copy.deepcopy(next(each for each in others if each["code"] == "residence-permit"))
    others.remove(next(each for each in others if each["code"] == "residence-permit"))
    card = next(each for each in others if each["code"] == "elderly-card")
    card["documents"][2] |= {"required": True}
    changed["documents"].append(
        changed["documents"][0] | {"code": "card", "source": "platform", "proofs": ["elderly-concession-card"]}
    )
    try:
        with pytest.raises(BrokenCatalogue, match=r"circular proof: Residence permit .* → Elderly concession card"):
            require_valid([changed], others)
    finally:
        card["documents"][2] |= {"required": False}


def step(code, *following):
    return {"code": code, "name": {"en": code, "zh-Hans": code, "zh-Hant": code}, "next": list(following)}


@pytest.mark.parametrize(
    ("drawn", "expected"),
    [
        ([step("a", "b"), step("b", "a", "c"), step("c")], []),
        ([step("a", "b", "z"), step("b")], ["a leads to z, which is not a step"]),
        (
            [step("a", "d"), step("b", "c"), step("c", "d"), step("d")],
            [
                "no way leads from the start to this step: (no step leads here) → b (b)",
                "no way leads from the start to this step: (no step leads here) → b (b) → c (c)",
            ],
        ),
        (
            [step("a", "b", "c"), step("b", "d"), step("c"), step("d", "b")],
            [
                "no way leads from this step to an end: a (a) → b (b)",
                "no way leads from this step to an end: a (a) → b (b) → d (d)",
            ],
        ),
        ([step("a", "a")], ["no way leads from this step to an end: a (a)"]),
    ],
)
def test_steps_are_reached_and_lead_to_an_end(drawn, expected):
    assert [words["en"] for _, words in steps.errors_of(drawn)] == expected
