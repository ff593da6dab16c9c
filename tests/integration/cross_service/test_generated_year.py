"""Every published figure of a generated year equals its recount from the record, and exact counts add up."""

import ast
from collections import Counter
from contextlib import ExitStack
from operator import attrgetter
from pathlib import Path

import pytest

from chassis.db.database import Database
from onehall.contracts.actors import Actor
from tests.support.year import record, recount
from tests.support.year.player import OPERATOR, Player
from tests.support.year.record import CITY, HILL, MONTHS, NORTH, SOUTH
from tests.support.year.recount import EVENTS, Facts, count_decisions, count_events, count_ratings, find_row

LEADER = Actor("lea", "web", roles=("leader",), leader_region=CITY)
AREAS = (CITY, NORTH, SOUTH, HILL)
DEPARTMENTS = ("ageing", "welfare", "housing", "transport")
RATED = ("rated", "to_answer")
SCOPES = [
    {},
    *({"region": area} for area in AREAS),
    *({"department": department} for department in DEPARTMENTS),
    *({"month": month} for month in MONTHS),
    {"region": NORTH, "department": "welfare"},
]
# the seed, the number of cases, the days between two snapshots, and the smallest public count
SMALL = (1, 60, 28, 1)
LARGE = [(2, 200, 1, 1), (3, 300, 7, 1), (4, 400, 7, 5)]
YEARS = [SMALL, *(pytest.param(size, marks=pytest.mark.long) for size in LARGE)]


@pytest.fixture(scope="module", params=YEARS, ids=lambda size: f"seed {size[0]}, {size[1]} cases")
def played(request, servers, isolation):
    *size, smallest = request.param
    with ExitStack() as stack:
        stack.callback(isolation.reset)
        databases = [Database(servers.environment[f"ONEHALL_{name}_DATABASE_URL"]) for name in ("CASES", "RATING")]
        for database in databases:
            stack.callback(database.dispose)
        player = Player(record.generate(*size), *databases, stack.enter_context(pytest.MonkeyPatch.context()), smallest)
        player.play()
        yield player


@pytest.fixture(scope="module")
def facts(played):
    return recount.list_facts(played.year, played.rating_settings.figures_smallest_count)


class Comparison:
    """Collects all differences, so that a failure shows which figures are wrong."""

    def __init__(self, smallest=1):
        self.smallest = smallest
        self.differences = []

    def row(self, place, published, recounted):
        for name, expected in recounted.items():
            if isinstance(expected, dict):
                self.row(f"{place} {name}", published[name], expected)
            elif not self._agrees(name, published[name], expected):
                self.differences.append(f"{place} {name}: {published[name]}, recounted {expected}")

    def table(self, place, rows, groups, count, needs_row):
        """`needs_row` are the kinds of facts whose group must be listed."""
        for code, published in rows.items():
            self.row(f"{place} {code}", published, count(groups.get(code, Facts())))
        missing = [code for code, group in groups.items() if group.only(needs_row) and code not in rows]
        if missing and self.smallest == 1:
            self.differences.append(f"{place} lacks {missing}")

    def _agrees(self, name, published, expected):
        """Rounded counts may lack what is too little for a row. Their shares follow from them, and are not compared."""
        if self.smallest == 1:
            return published == expected
        if published is None or name.endswith("_rate"):
            return True
        is_rounded = published > 0 and published % self.smallest == 0
        return is_rounded and self.smallest <= expected and published <= expected + self.smallest // 2


def by(rows, key):
    keyed = {row[key]: row for row in rows}
    assert len(keyed) == len(rows), "two rows have one code"
    return keyed


def in_rows_of(area):
    return lambda fact: find_row(fact, area)


def read_statistics(played, month=None, **filters):
    period = {"since": month or MONTHS[0], "until": month or MONTHS[-1]}
    return played.cases.call("get_case_statistics", **period, **filters, actor=OPERATOR)


def read_report(played, month, area):
    return played.cases.call("get_case_report", month, area, actor=LEADER)


def add_up(rows, names):
    return {name: sum(row[name] for row in rows) for name in names}


def test_the_recount_imports_nothing_of_the_product():
    for module in (record, recount):
        nodes = list(ast.walk(ast.parse(Path(module.__file__).read_text())))
        names = [node.module for node in nodes if isinstance(node, ast.ImportFrom)]
        names += [alias.name for node in nodes if isinstance(node, ast.Import) for alias in node.names]
        ours = {name for name in names if name.split(".")[0] in ("chassis", "gateway", "onehall", "services", "tests")}
        assert ours <= {record.__name__}


def test_the_year_has_all_that_could_be_miscounted(played, facts):
    tally = facts.tally()
    kinds = (*EVENTS, "open_overdue", "spared", "unfounded", "settled_in_time", "satisfied", "dissatisfied")
    assert tally["external"]
    assert [kind for kind in kinds if not tally[kind]] == []
    assert tally["overdue"] > tally["late_cases"]
    assert tally["settled"] > tally["settled_in_time"]
    for handover in played.year.handovers:
        inherited = Counter()
        for case in played.year.cases:
            before = played.year.find_responsible(case.service, case.steps[0].at)
            if before == handover.giver and handover.item in (None, case.service.code):
                inherited["cases"] += case.steps[-1].at > handover.at
                inherited["ratings"] += any(rating.at > handover.at for rating in case.ratings)
        assert inherited["cases"], handover
        assert inherited["ratings"], handover
    at_once = [case for case in played.year.cases if case.service.approval != record.BY_OFFICER]
    assert played.cases.sql("SELECT count(*) FROM cases WHERE is_automatic") == [len(at_once)]


def test_case_statistics_equal_the_recount(played, facts):
    def count_with_times(group):
        return count_events(group) | count_decisions(group)

    compare = Comparison()
    for scope in (*SCOPES, {"item": "year-parking"}):
        shown = read_statistics(played, **scope)
        own = facts.where(**scope)
        compare.row(f"{scope} total", shown["total"], count_with_times(own))
        for table, column, key, count in (
            ("months", "month", attrgetter("month"), count_events),
            ("channels", "channel", attrgetter("channel"), count_events),
            ("regions", "region", attrgetter("region"), count_events),
            ("departments", "department", attrgetter("department"), count_with_times),
            ("items", "item", attrgetter("item"), count_with_times),
        ):
            compare.table(f"{scope} {table}", by(shown[table], column), own.group(key), count, EVENTS)
        if "region" in scope:
            rows = by(shown["subregions"], "region")
            compare.table(f"{scope} subregions", rows, own.group(in_rows_of(scope["region"])), count_events, EVENTS)
        compare.table(f"{scope} times", shown["recent_times"], own.group(attrgetter("month")), count_decisions, ())
        today = facts.where(**scope | {"month": None}).tally()
        now = {"open": shown["now"]["open"], "overdue": sum(map(shown["now"]["due"].get, ("overdue", "escalated")))}
        compare.row(f"{scope} now", now, {"open": today["open"], "overdue": today["open_overdue"]})
    assert compare.differences == []


def test_the_cases_of_the_leaders_report_equal_the_recount(played, facts):
    compare = Comparison()
    for month, before in zip(MONTHS, ["2024-12", *MONTHS], strict=False):

        def count(group, month=month, before=before):
            return {
                "current": recount.count_for_leaders(group.where(month=month)),
                "previous": recount.count_for_leaders(group.where(month=before)),
                "open": group.tally()["open"],
                "open_overdue": group.tally()["open_overdue"],
            }

        for area in (CITY, NORTH, SOUTH):
            shown = read_report(played, month, area)
            own = Facts(fact for fact in facts.where(area) if fact.month in (month, before) or "open" in fact.kind)
            compare.row(f"{month} {area}", shown["total"], count(own))
            for table, column, key in (
                ("departments", "department", attrgetter("department")),
                ("regions", "region", in_rows_of(area)),
            ):
                needs_row = ("filed", "approved", "refused", "late_cases", "corrections", "open", "external")
                compare.table(f"{month} {area}", by(shown[table], column), own.group(key), count, needs_row)
    assert compare.differences == []


def test_the_services_of_the_leaders_report_equal_the_recount(played):
    compare = Comparison()
    offered = [*played.shipped, *record.SERVICES, record.ON_OTHER_SITE]
    for area in AREAS:
        compare.row(area, read_report(played, MONTHS[-1], area)["services"], recount.count_services(offered, area))
    assert compare.differences == []


def test_the_public_figures_equal_the_recount(played, facts):
    compare = Comparison(played.rating_settings.figures_smallest_count)

    def count_by_channel(group):
        return count_ratings(group.only({fact.kind for fact in group} - {"served"}))

    def count_documents(group):
        return {"needed": group.tally()["needed"], "spared": group.tally()["spared"]}

    for scope in SCOPES:
        shown = played.rating().get_figures(**scope)
        assert shown["faults"] == [], scope
        own = facts.where(**scope)
        compare.row(f"{scope} total", shown["total"], count_ratings(own))
        for table, column, key, count in (
            ("months", "month", attrgetter("month"), count_ratings),
            ("departments", "department", attrgetter("department"), count_ratings),
            ("districts", "district", in_rows_of(scope.get("region")), count_ratings),
            ("regions", "region", attrgetter("region"), count_ratings),
            ("items", "item", attrgetter("item"), count_ratings),
            ("channels", "channel", attrgetter("channel"), count_by_channel),
        ):
            compare.table(f"{scope} {table}", by(shown[table], column), own.group(key), count, RATED)
        period = scope | {"since": shown["from"], "until": shown["until"]}
        documents = played.cases.call("get_document_figures", period, compare.smallest, {})
        compare.row(f"{scope} documents", documents["total"], count_documents(own))
        for table, column in (("months", "month"), ("departments", "department")):
            groups = own.group(attrgetter(column))
            compare.table(f"{scope} documents", documents[table], groups, count_documents, ["needed"])
    assert compare.differences == []


def test_a_month_that_is_over_lacks_no_more_ratings_than_are_too_few_to_show(played, facts):
    smallest = played.rating_settings.figures_smallest_count
    months = by(played.rating().get_figures()["months"], "month")
    for month in MONTHS[:-1]:
        lacking = facts.where(month=month).tally()["rated"] - months.get(month, {"rated": 0})["rated"]
        assert lacking < smallest + smallest // 2, month


def test_the_ratings_of_the_leaders_report_equal_the_recount(played, facts):
    def count(group):
        counted = count_ratings(group)
        names = ("rated", "bad", "good_rate", "response_rate", "answered_rate", "settled_rate")
        return {name: counted[name] for name in names}

    compare = Comparison(played.rating_settings.figures_smallest_count)
    for month, before in zip(MONTHS, ["2024-12", *MONTHS], strict=False):
        for area in (CITY, NORTH, SOUTH):
            report = played.rating(LEADER).get_rating_report(month, area)
            for shown, period in ((report["current"], month), (report["previous"], before)):
                own = facts.where(area, month=period)
                place = f"{period} {area}"
                compare.row(place, shown["total"], count(own))
                compare.table(place, shown["departments"], own.group(attrgetter("department")), count, RATED)
                compare.table(place, shown["regions"], own.group(in_rows_of(area)), count, RATED)
    assert compare.differences == []


def test_each_month_of_a_trend_is_as_in_its_own_report(played):
    for area in (CITY, NORTH):
        cases = read_report(played, MONTHS[-1], area)["history"]
        ratings = played.rating(LEADER).get_rating_report(MONTHS[-1], area)["history"]
        assert len(cases) == 12
        assert list(cases) == list(ratings)
        for month in cases:
            assert cases[month] == read_report(played, month, area)["total"]["current"], month
            assert ratings[month] == played.rating(LEADER).get_rating_report(month, area)["current"]["total"], month


def test_exact_counts_add_up(played):
    city = read_statistics(played, region=CITY)
    for area in AREAS:
        shown = read_statistics(played, region=area)
        total = add_up([shown["total"]], EVENTS)
        assert shown["total"]["decided"] == total["approved"] + total["refused"]
        ended = sum(total[name] for name in ("approved", "refused", "not_accepted", "withdrawn", "lapsed"))
        assert total["filed"] == ended + shown["now"]["open"]
        for table in ("months", "subregions", "regions", "departments", "items", "channels"):
            assert add_up(shown[table], EVENTS) == total, (area, table)
        if area in (NORTH, SOUTH):
            assert add_up([by(city["subregions"], "region")[area]], EVENTS) == total

    counts = ("filed", "filed_online", "decided", "on_time", "late", "corrections", "documents_needed")
    reports = [read_report(played, month, CITY) for month in MONTHS]
    for report in reports:
        for table in ("departments", "regions"):
            rows = [row | row["current"] for row in report[table]]
            total = report["total"] | report["total"]["current"]
            names = (*counts, "documents_spared", "external", "open", "open_overdue")
            assert add_up(rows, names) == add_up([total], names), (report["month"], table)
    year = add_up([report["total"]["current"] for report in reports], ("filed", "decided", "late"))
    assert list(year.values()) == [city["total"][name] for name in ("filed", "decided", "late_cases")]
