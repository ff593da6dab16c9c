"""The index of values rules out no result that a full scan finds."""

import random
from contextlib import ExitStack

import pytest

from services.cases.documents.results import outlines, value_blind_index
from services.cases.documents.results.licences import sameness
from services.cases.documents.results.plan import ResultPlan
from services.cases.rules.case_number import filing_day
from tests.support.cases.damage import damaged_form
from tests.support.cases.result_drafts import Office, service

SPELLINGS = [
    ["北街5号", "北街５號", "北街 5 号"],
    ["Café Li", "cafe li", "CAFÉ  LI"],
    ["阿依·买买提", "阿依买买提", "阿依•買買提"],
    # 乾 is simplified to 干, but not in the word 乾隆.
    ["乾·隆", "干·隆", "乾隆", "干隆"],
    ["水果", "水菓"],
]
CERTIFICATE = {"code": "stall", "name": "摊点证", "form": "certificate", "electronic": True, "effect": "issues"}
TEXTS = {"place": "经营地点", "goods": {"title": "经营品种", "optional": True}}
CHOICES = {"place": "经营地点", "goods": {"title": "经营品种", "choices": {"fruit": "水果", "tea": "茶叶"}}}
RENAMED = {"site": "经营地点", "area": {"title": "面积", "kind": "number", "max": 20}}
ITEMS = [
    service("texts", asks={"摊点": TEXTS}, result=CERTIFICATE | {"fields": list(TEXTS)}),
    service("choices", asks={"摊点": CHOICES}, result=CERTIFICATE | {"fields": list(CHOICES)}),
    service("renamed", asks={"摊点": RENAMED}, result=CERTIFICATE | {"fields": list(RENAMED)}),
    service("on-paper", asks={"摊点": TEXTS}, result=CERTIFICATE | {"electronic": False, "fields": ["goods"]}),
]
CODES = [item.code for item in ITEMS]


def draw_answers(chance, item):
    place, goods = (chance.choice(chance.choice(SPELLINGS)) for _ in range(2))
    if item == "choices":
        return {"place": place, "goods": chance.choice(["fruit", "tea"])}
    if item == "renamed":
        return {"site": place, "area": chance.randint(1, 2)}
    return {"place": place} if chance.random() < 0.5 else {"place": place, "goods": goods}


def issue(office, chance):
    item = chance.choice(CODES)
    number = office.apply(item, **draw_answers(chance, item))
    office.approve_anyway(number, action="accept_and_approve")
    return number


def search_both_ways(tx, numbers, item, answers):
    search = sameness._make_search(tx, ResultPlan.of(tx.catalogue.get(item)), answers, {}, is_only_one=False)
    scanned = outlines.iterate_granted(tx, numbers, CODES, filing_day(tx.now), tx.now)
    samples = value_blind_index.list_samples(tx, [tx.actor.subject])
    indexed = value_blind_index.find_cases(tx, samples, lambda sample: sample.item in CODES, search.list_texts)
    return {outline.number for outline in scanned if search.of_named(outline)}, indexed


@pytest.mark.parametrize("seed", [1, 2])
def test_the_index_finds_whatever_a_full_scan_finds(cases_database, seed):
    chance = random.Random(seed)
    office = Office(cases_database, ITEMS)
    numbers = [issue(office, chance) for _ in range(40)]
    with ExitStack() as damage:
        # These are indexed without their forms, which come back later.
        for number in chance.sample(numbers, 4):
            damage.enter_context(damaged_form(office, number))
        assert office.do(value_blind_index.update, office.citizen.subject) == len(numbers)
    numbers += [issue(office, chance) for _ in range(3)]

    found = ruled_out = 0
    for _ in range(80):
        item = chance.choice(CODES)
        answers = office.form | draw_answers(chance, item)
        scanned, indexed = office.do(search_both_ways, numbers, item, answers)
        assert scanned <= indexed, (item, answers)
        found += len(scanned)
        ruled_out += len(numbers) - len(indexed)
    assert found > 80
    assert ruled_out > 80 * len(numbers) / 3
