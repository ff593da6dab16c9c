"""Which rule holds for a case, as offices change their rules and merge."""

from dataclasses import replace
from datetime import UTC, datetime

from onehall.contracts.successors import NO_SUCCESSORS, Successors
from services.cases.core.signing.rule import Level, Named, Requirement, Rule, Work
from services.cases.core.signing.rule_book import RuleBook

ALONE, SIGNED, REVIEWED = Level
WORK = Work("parks", "511602", "felling", has_stake=True)
MERGED = Successors([("forests", "", "", "parks")])
HEAD = (Named("head"),)


def on(day):
    return datetime(2026, 3, day, tzinfo=UTC)


def rule(day, level, department="parks", region="", **more):
    return Rule(day, department, region, level, on(day), "mei", **{"signers": HEAD} | more)


def require(*rules, filed=28, work=WORK, successors=NO_SUCCESSORS, floor=ALONE):
    return RuleBook(rules).find_requirement(work, successors, on(filed), floor)


def test_the_nearest_region_decides():
    rules = rule(1, SIGNED), rule(2, REVIEWED, region="511600"), rule(3, ALONE, region="511603")
    regions = ("511602", "511602001", "511603", "510104")

    levels = [require(*rules, work=replace(WORK, region=region)).level for region in regions]

    assert levels == [REVIEWED, REVIEWED, ALONE, SIGNED]


def test_a_service_without_a_stake_needs_a_signature_only_if_it_is_singled_out():
    enquiry = replace(WORK, has_stake=False)

    assert require(rule(1, REVIEWED), work=enquiry) == Requirement()
    assert require(rule(1, ALONE, services={"felling": SIGNED}), work=enquiry).level is SIGNED


def test_a_case_needs_the_highest_level_since_its_filing():
    rules = rule(2, SIGNED), rule(4, REVIEWED), rule(6, SIGNED), rule(8, SIGNED, services={"felling": ALONE})

    assert [require(*rules, filed=day).level for day in (1, 5, 6, 7, 9)] == [REVIEWED] * 3 + [SIGNED, ALONE]


def test_a_districts_own_rule_does_not_free_its_earlier_cases():
    rules = rule(1, SIGNED), rule(5, ALONE, region="511602", signers=())

    assert require(*rules, filed=3) == Requirement(SIGNED, (), ("head",))


def test_naming_oneself_counts_only_where_no_signature_was_needed_before():
    named = rule(7, SIGNED, signers=(*HEAD, Named("mei", self_named_in=7)))
    rules = rule(1, SIGNED), rule(4, ALONE), named, replace(named, serial=9, saved_at=on(9))

    assert require(*rules, filed=2).signers == ("head",)
    assert require(*rules, filed=5).signers == ("head", "mei")
    assert require(*rules, filed=5, floor=SIGNED).signers == ("head",)
    assert require(*rules, filed=8).signers == ("head", "mei")


def test_the_stricter_rule_holds_until_the_successor_chooses():
    rules = rule(1, REVIEWED, "forests", signers=(Named("ranger"),)), rule(2, SIGNED)
    chosen = rule(9, SIGNED, handovers=MERGED)

    for work in (WORK, replace(WORK, department="forests")):
        assert require(*rules, work=work, successors=MERGED) == Requirement(REVIEWED, (), ("ranger", "head"))
        assert require(*rules, chosen, work=work, successors=MERGED) == Requirement(SIGNED, (), ("head",))
        assert require(*rules, chosen, work=work, successors=MERGED, filed=5).level is REVIEWED


def test_a_replaced_rule_does_not_return_with_the_next_merger():
    again = Successors([*MERGED.handovers, ("parks", "", "", "city")])

    assert require(rule(1, REVIEWED, "forests"), rule(2, SIGNED, handovers=MERGED), successors=again).level is SIGNED


def test_a_moved_service_takes_only_its_own_level_along():
    moved = Successors([("forests", "", "felling", "parks")])
    rules = [rule(1, SIGNED, "forests")]

    assert require(*rules, successors=moved).level is SIGNED
    assert require(*rules, successors=moved, work=replace(WORK, item="planting")).level is ALONE
