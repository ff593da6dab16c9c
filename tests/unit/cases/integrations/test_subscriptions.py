"""Who may subscribe, to what, and under which agreement."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from onehall.contracts.filters import ANY, TYPES, EventFilter, matches
from services.cases.integrations.subscriptions import domain, filters
from services.cases.integrations.subscriptions.domain import Agreement, Owner
from services.cases.rules.workflow.roles import applicant_of, roles_of
from tests.support.cases.domain import create_case

NOW = datetime(2026, 11, 24, 7, 15, tzinfo=UTC)
CIVIL = Owner("civil-affairs", is_department=True)
HOSPITAL = Owner("hospital", is_department=False)


@dataclass(frozen=True)
class Item:
    code: str
    department: str
    region: str = "511602"
    kind: str = "confirmation"
    takers: frozenset[str] = frozenset()

    @property
    def departments(self):
        return self.takers | {self.department}


OFFERS = [
    Item("residence-permit", "civil-affairs"),
    Item("elderly-card", "civil-affairs", kind="benefit"),
    Item("sole-trader", "market-regulation", region="511603", kind="licence"),
]


def api_client(**more):
    return Actor(subject="p", client="p", **{"scopes": ("events",), **more})


def officer(**more):
    return Actor(subject="dan", client="web", **{"roles": ("officer",), "scopes": ("cases",), **more})


@pytest.mark.parametrize(
    ("actor", "owner"),
    [
        (api_client(department="civil-affairs"), CIVIL),
        (api_client(organisation="hospital"), HOSPITAL),
        (officer(department="civil-affairs"), CIVIL),
    ],
)
def test_client_or_officer_subscribes_for_their_department_or_organisation(actor, owner):
    assert domain.owner_of(actor, OFFERS) == owner


@pytest.mark.parametrize(
    "actor",
    [
        Actor(subject="", client=""),
        api_client(),
        api_client(department="civil-affairs", scopes=("cases",)),
        api_client(department="civil-affairs", organisation="hospital"),
        api_client(organisation="civil-affairs"),
        api_client(organisation="a.b"),
        api_client(organisation="*"),
        api_client(organisation="Hospital"),
        officer(),
        officer(department="civil-affairs", scopes=("openid",)),
        officer(department="civil-affairs", roles=("clerk",)),
        officer(department="civil-affairs", roles=()),
        officer(department="civil-affairs", region="511602"),
        officer(organisation="hospital"),
        Actor(subject="x", client="app", scopes=("events",), department="civil-affairs"),
    ],
    ids=repr,
)
def test_nobody_else_subscribes(actor):
    with pytest.raises(NotPermitted):
        domain.owner_of(actor, OFFERS)


def test_an_organisation_has_no_part_in_any_case():
    """An organisation has no part in a case, even if it has the code of the competent department."""
    case = create_case()
    actor = api_client(organisation=case.department, scopes=("cases", "events"))
    assert roles_of(actor, case) == ()
    with pytest.raises(NotPermitted):
        applicant_of(actor)


@pytest.mark.parametrize("name", ["a", "7", "a-b", "a" * 40])
def test_valid_name_is_accepted(name):
    assert domain.require_name(name) == name


@pytest.mark.parametrize("name", ["", "-a", "a-", "A", "a.dead", "a b", "a" * 41, "a\n", "*", "#", "申请"])
def test_invalid_name_is_rejected(name):
    assert refused(domain.require_name, name) == [("/name", "subscriptionName")]


def test_empty_filter_defaults_to_all_of_the_own_department():
    assert filters.require_filter({}, OFFERS, "civil-affairs") == EventFilter(departments=("civil-affairs",))
    assert filters.require_filter({}, OFFERS) == EventFilter()


def test_filter_is_normalized():
    normalized = filters.require_filter({"items": ["sole-trader", "elderly-card", "sole-trader"]}, OFFERS)
    assert normalized.items == ("elderly-card", "sole-trader")
    assert filters.require_filter({"items": ["sole-trader", ANY]}, OFFERS).items == (ANY,)


def test_suggested_replacement_types_are_subscribable():
    assert set(filters.ALTERNATIVES.values()) <= set(TYPES)
    assert set(filters.ALTERNATIVES).isdisjoint(TYPES)


@pytest.mark.parametrize(
    ("parts", "errors"),
    [
        ({"types": ["case.opened"]}, [("/filter/types/0", "known", list(TYPES))]),
        ({"types": [ANY, "case"]}, [("/filter/types/1", "known", list(TYPES))]),
        ({"types": ["rating.given"]}, [("/filter/types/0", "notSubscribable", ["case.rated"])]),
        ({"types": ["account.registered"]}, [("/filter/types/0", "notSubscribable", list(TYPES))]),
        ({"departments": ["tax"]}, [("/filter/departments/0", "known", ["civil-affairs", "market-regulation"])]),
        ({"regions": ["511602", "1"]}, [("/filter/regions/1", "known", ["511602", "511603"])]),
        ({"kinds": ["ruling"]}, [("/filter/kinds/0", "known", ["benefit", "confirmation", "licence"])]),
        ({"items": ["dog", "#"]}, [(f"/filter/items/{n}", "known", sorted(o.code for o in OFFERS)) for n in (0, 1)]),
        ({"items": []}, [("/filter/items", "minItems", 1)]),
        ({"kinds": ["x"] * 101}, [("/filter/kinds", "maxItems", 100)]),
        ({"items": ["sole-trader"], "kinds": ["benefit"]}, [("/filter", "matchesNothing", None)]),
        ({"items": ["a"], "regions": ["b"]}, [("/filter/items/0", "known"), ("/filter/regions/0", "known")]),
    ],
)
def test_invalid_filter_is_rejected_with_a_pointer_for_each_error(parts, errors):
    with pytest.raises(InvalidInput) as refusal:
        filters.require_filter(parts, OFFERS)
    found = [(error["pointer"], error["rule"], error["value"]) for error in refusal.value.faults]
    assert [error[: len(expected)] for error, expected in zip(found, errors, strict=True)] == errors


def test_department_without_items_is_rejected_as_unknown():
    assert refused(filters.require_filter, {}, OFFERS, "tax") == [("/filter/departments/0", "known")]


def test_department_may_filter_by_an_item_whose_cases_are_delegated_to_it():
    passed = [*OFFERS, Item("school-place", "civil-affairs", takers=frozenset({"education"}))]
    assert filters.require_filter({"items": ["school-place"]}, passed, "education").departments == ("education",)
    assert refused(filters.require_filter, {"items": ["elderly-card"]}, passed, "education") == [
        ("/filter", "matchesNothing")
    ]


def test_cross_department_filter_matches_only_own_evidence_requests():
    for departments in ((CIVIL.name, "market-regulation"), ("*",)):
        patterns = domain.patterns_of(EventFilter(departments=departments), "agreement", CIVIL.name)
        own, foreign = (f"evidence.requested.{each}.511602.licence.x" for each in (CIVIL.name, "market-regulation"))
        assert matches(patterns, own), departments
        assert not matches(patterns, foreign), departments
        assert matches(patterns, "case.closed.market-regulation.511602.licence.x"), departments


def test_filter_with_too_many_patterns_is_rejected():
    many = [Item(f"i{n}", f"d{n}") for n in range(50)]
    parts = {"items": [item.code for item in many], "departments": [item.department for item in many]}
    assert refused(filters.require_filter, parts, many) == [("/filter", "maxPatterns")]


@pytest.mark.slow
@given(st.data())
def test_what_passes_the_filter_in_the_catalogue_is_what_the_broker_routes(data):
    """Our own code and the topic exchange interpret a filter in the same way."""
    values = {"departments": "department", "regions": "region", "kinds": "kind", "items": "code"}
    parts = {
        part: data.draw(st.lists(st.sampled_from([ANY, *(getattr(o, name) for o in OFFERS)]), min_size=1, max_size=3))
        for part, name in values.items()
    }
    routed = [
        offer
        for offer in OFFERS
        if matches(
            EventFilter(**{part: tuple(given) for part, given in parts.items()}).patterns,
            f"case.closed.{offer.department}.{offer.region}.{offer.kind}.{offer.code}",
        )
    ]
    if routed:
        filters.require_filter(parts, OFFERS)
    else:
        assert refused(filters.require_filter, parts, OFFERS) == [("/filter", "matchesNothing")]


@pytest.mark.parametrize(
    ("delivery", "url", "errors"),
    [
        ("amqp", "https://a.example", [("/url", "webhookOnly")]),
        ("webhook", None, [("/url", "required")]),
        ("mqtt", None, [("/delivery", "oneOf")]),
    ],
)
def test_invalid_delivery_is_rejected(delivery, url, errors):
    assert refused(domain.require_delivery, delivery, url) == errors


@pytest.mark.parametrize(
    ("start", "saved"),
    [
        ("now", "now"),
        ("beginning", "beginning"),
        ("2026-11-24T07:15:00Z", "2026-11-24T07:15:00+00:00"),
        ("2026-11-24t15:15:00.5+08:00", "2026-11-24T07:15:00.500000+00:00"),
    ],
)
def test_valid_start_is_normalized_to_utc(start, saved):
    assert domain.require_start(start, NOW + timedelta(minutes=1)) == saved


@pytest.mark.parametrize(
    ("start", "rule"),
    [
        ("", "time"),
        ("yesterday", "time"),
        ("2026-11-24", "time"),
        ("2026-11-24T07:15:00", "time"),
        ("2026-W48-2T07:15:00Z", "time"),
        ("2026-13-01T00:00:00Z", "time"),
        ("0001-01-01T00:00:00+23:00", "time"),
        ("２０２６-11-24T07:15:00Z", "time"),
        ("2026-11-24T07:15:00Z\n", "time"),
        ("2026-11-24T07:15:01Z", "past"),
    ],
)
def test_malformed_or_future_start_is_rejected(start, rule):
    assert refused(domain.require_start, start, NOW) == [("/start", rule)]


def test_range_must_be_ordered_and_in_the_past():
    day, next_day = "2026-11-01T00:00:00Z", "2026-11-02T00:00:00Z"
    assert domain.require_range("beginning", None, NOW) == (None, None)
    assert domain.require_range(day, next_day, NOW) == (
        datetime(2026, 11, 1, tzinfo=UTC),
        datetime(2026, 11, 2, tzinfo=UTC),
    )
    assert refused(domain.require_range, next_day, day, NOW) == [("/until", "afterFrom")]
    assert refused(domain.require_range, day, day, NOW) == [("/until", "afterFrom")]
    assert refused(domain.require_range, "now", None, NOW) == [("/from", "time")]
    assert refused(domain.require_range, "beginning", "2027-01-01T00:00:00Z", NOW) == [("/until", "past")]


@pytest.mark.parametrize(
    ("owner", "departments", "needed"),
    [
        (CIVIL, ("civil-affairs",), None),
        (CIVIL, ("market-regulation",), ("market-regulation",)),
        (CIVIL, ("civil-affairs", "market-regulation"), ("market-regulation",)),
        (CIVIL, (ANY,), (ANY,)),
        (HOSPITAL, ("civil-affairs",), ("civil-affairs",)),
        (HOSPITAL, (ANY,), (ANY,)),
        (Owner("civil-affairs", is_department=False), ("civil-affairs",), ("civil-affairs",)),
    ],
)
def test_only_a_departments_own_events_need_no_agreement(owner, departments, needed):
    beyond = domain.beyond_own(EventFilter(departments=departments, items=("a",)), owner)
    assert beyond == (needed and EventFilter(departments=needed, items=("a",)))


def agreement(agreed=EventFilter(), *, days=1, **more):  # noqa: B008 (frozen)
    terms = {"id": str(days), "grantee": "hospital", "reference": "R", "ended_at": None, **more}
    return Agreement(filter=agreed, ends_at=NOW + timedelta(days=days), **terms)


def test_longest_lasting_agreement_that_covers_the_filter_is_chosen():
    narrow, wide, ended, past = (
        agreement(EventFilter(items=("a",)), days=3),
        agreement(days=2),
        agreement(days=9, ended_at=NOW),
        agreement(days=0),
    )
    all_of_them = [narrow, wide, ended, past]
    assert domain.covering(all_of_them, EventFilter(items=("a",)), NOW) == narrow
    assert domain.covering(all_of_them, EventFilter(), NOW) == wide
    assert domain.covering([narrow, ended, past], EventFilter(items=("a", "b")), NOW) is None


@pytest.mark.parametrize(
    ("change", "error"),
    [
        ({"grantee": "a.b"}, ("/grantee", "owner")),
        ({"reference": ""}, ("/reference", "maxLength")),
        ({"reference": "r" * 201}, ("/reference", "maxLength")),
        ({"ends_at": NOW}, ("/until", "future")),
        ({"parts": {"items": ["dog"]}}, ("/filter/items/0", "known")),
    ],
)
def test_invalid_agreement_is_rejected(change, error):
    terms = {"grantee": "hospital", "reference": "R", "parts": {}, "ends_at": NOW + timedelta(days=1)} | change
    assert refused(domain.require_agreement, **terms, offers=OFFERS, now=NOW) == [error]


def refused(rule, *arguments, **keywords):
    """Call a function that must refuse its arguments. Return for each error its JSON pointer, and which rule it
    breaks."""
    with pytest.raises(InvalidInput) as refusal:
        rule(*arguments, **keywords)
    return [(error["pointer"], error["rule"]) for error in refusal.value.faults]
