"""Opening hours: what offices type is read or returned as unread, and the calendar says when a hall is open."""

import random
from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest

from chassis.domain.calendars import Published
from chassis.domain.opening_hours import format_hours, is_valid, parse, parse_closed, status_at, times_on
from chassis.domain.working_days import LOCAL
from onehall.contracts.city import OpeningHours

TODAY = date(2026, 12, 20)
MAINLAND = Published().of("511602")
USUAL = "工作日 9:00–12:00、13:30–17:00"
SUMMER, WINTER = "5月1日至9月30日：", "10月1日至4月30日："


def read(text: str) -> OpeningHours:
    parsed = parse(text, TODAY)
    assert parsed.opening, parsed
    return parsed.opening


@pytest.mark.parametrize(
    ("typed", "understood"),
    [
        ("工作日 9:00-12:00，13:30-17:00；周六上午 9:00-12:00", f"{USUAL}；周六 9:00–12:00"),
        ("周一至周五 上午9:00—12:00 下午1:30—5:00（法定节假日除外）", USUAL),
        ("受理时间：周一至周五（法定节假日除外）上午09：00-12:00，下午13:30-17:00.。", USUAL),
        ("星期一到星期五：９：００～１２：００　１３：３０～１７：００", USUAL),
        ("週一至週五 9:00–12:00、13:30–17:00", USUAL),
        ("Monday to Friday, 9:00–12:00 and 13:30–17:00", USUAL),
        ("法定工作日\n上午：9点至12点\n下午：1点半至5点", USUAL),
        ("周一至五 9:00-12:00 1:30-5:00，周六、周日及法定节假日休息", USUAL),
        ("工作日 9:00-12:00，13:30-17:00（双休日、节假日除外）", USUAL),
        ("9:00-17:00（工作日），午休12:00-13:30", USUAL),
        ("星期一至星期五08:30-16:30（法定节假日除外，中午不间断服务）", "工作日 8:30–16:30"),
        ("周一至周六 9:00-5:00", "工作日 9:00–17:00；周六 9:00–17:00"),
        ("周六、日及节假日 9-12点", "周六、周日 9:00–12:00；法定节假日 9:00–12:00"),
        ("每天 9:00-17:00，周一闭馆，节假日休息", "周二至周日 9:00–17:00"),
        (f"{USUAL}，周六（节假日除外）9:00-12:00", f"{USUAL}；周六 9:00–12:00"),
        ("24小时", "每天 24小时"),
        ("7×24小时（节假日除外）", "每天（法定节假日除外） 24小时"),
        (
            "夏季（5月1日至9月30日）工作日 8:30-17:30；冬季（10月1日至次年4月30日）8:30-17:00；周六 9:00-12:00",
            f"{SUMMER}工作日 8:30–17:30；{WINTER}工作日 8:30–17:00；全年：周六 9:00–12:00",
        ),
        (
            "夏季(5-9月)：工作日8:00-17:00；周六8:00-12:00\n冬季(10月-4月)：工作日9:00-17:00；周六9:00-12:00",
            f"{SUMMER}工作日 8:00–17:00；{SUMMER}周六 8:00–12:00；{WINTER}工作日 9:00–17:00；{WINTER}周六 9:00–12:00",
        ),
        (
            "工作日 8:00-17:00（5.1-9.30）；工作日 9:00-17:00（10.1-4.30）",
            f"{SUMMER}工作日 8:00–17:00；{WINTER}工作日 9:00–17:00",
        ),
        (
            f"{USUAL}；12月31日至1月2日暂停办理；闭馆：2027/3/1、2027-04-01 至 2027-04-03",
            f"{USUAL}；暂停办理：2026年12月31日至2027年1月2日、2027年3月1日、2027年4月1日至2027年4月3日",
        ),
    ],
)
def test_what_offices_type_is_understood(typed: str, understood: str) -> None:
    assert format_hours(read(typed)) == understood


@pytest.mark.parametrize(
    ("typed", "problem"),
    [
        ("春夏季：星期一至星期五09：00-17：00 秋冬季：星期一至星期五09：00-16：30", "season"),
        ("9:00-17:00", "days"),
        ("工作日", "days"),
        ("周六上午", "words"),
        ("周五下午不对外办公", "words"),
        ("工作日 9:00-17:00，周三休息", "words"),
        ("工作日 9:00-17:00，周六上午休息", "words"),
        ("周六 9:00-12:00（需预约）", "words"),
        ("每月第一个周六 9:00-12:00", "words"),
        ("工作日 17:00-9:00", "times"),
        ("工作日 9:00-25:00", "times"),
        ("工作日 9:00-12:70", "times"),
        ("工作日 9:00-14:00，13:00-17:00", "times"),
        ("工作日 9:00-17:00，2027年2月30日休息", "dates"),
        ("2027年2月3日 工作日 9:00-12:00", "dates"),
    ],
)
def test_what_cannot_be_read_is_returned_and_not_guessed(typed: str, problem: str) -> None:
    parsed = parse(typed, TODAY)
    assert (parsed.opening, parsed.unread, parsed.problem) == (None, typed, problem)


def test_closed_days_are_read_in_any_spelling() -> None:
    typed = "2027年1月5日、2027.1.6, 20270107 2027-01-08 00:00:00\n2月5日-12日"
    single = [[f"2027-01-0{day}"] * 2 for day in (5, 6, 7, 8)]
    assert parse_closed(typed, TODAY) == ([*single, ["2027-02-05", "2027-02-12"]], "")
    assert parse_closed("2027-01-05；春节", TODAY) == ([], "春节")
    assert parse_closed("周六", TODAY) == ([], "周六")


def _random_hours(chance: random.Random) -> Any:
    def day() -> str:
        return (date(2028, 1, 1) + timedelta(days=chance.randrange(366))).isoformat()

    def period() -> dict[str, Any]:
        minutes = sorted(chance.sample(range(0, 1441, 15), 2 * chance.randint(1, 3)))
        times = [f"{each // 60:02}:{each % 60:02}" for each in chance.choice([minutes] * 5 + [[0, 1440]])]
        days = chance.choice(["working", "holidays", sorted(chance.sample(range(1, 8), chance.randint(1, 7)))])
        season = {"season": [day()[5:], day()[5:]]} if chance.random() < 0.4 else {}
        return {"days": days, "times": [times[at : at + 2] for at in range(0, len(times), 2)], **season}

    closed = [sorted([day(), day()]) for _ in range(chance.randrange(3))]
    return {"periods": [period() for _ in range(chance.randint(1, 4))]} | ({"closed": closed} if closed else {})


@pytest.mark.parametrize("language", ["zh-Hans", "zh-Hant", "en"])
def test_formatted_hours_are_read_as_the_same(language: str) -> None:
    chance = random.Random(67)
    samples = list(filter(is_valid, (_random_hours(chance) for _ in range(200))))
    assert len(samples) > 100
    for hours in samples:
        assert parse(format_hours(hours, language)).opening == hours, format_hours(hours, language)


def test_malformed_data_is_not_valid() -> None:
    period = {"days": "working", "times": [["09:00", "12:00"]]}
    changes: list[dict[str, Any]] = [
        *({"days": days} for days in ([], [0], [True], [2, 1], "weekdays", None, [[1]])),
        *({"times": times} for times in ([], [["9:00", "12:00"]], [["12:00", "09:00"]], [[9, 12]], "all")),
        {"season": ["02-30", "03-01"]},
        {"note": ""},
    ]
    wrong = [None, {}, {"periods": []}, {"periods": [period, period]}, *({"periods": [period | c]} for c in changes)]
    wrong.append({"periods": [period], "closed": [["2027-01-02", "2027-01-01"]]})
    assert is_valid({"periods": [period]})
    assert list(filter(is_valid, wrong)) == []


@pytest.mark.parametrize(
    ("more", "day", "times"),
    [
        ("周六 9:00-11:00", "2026-10-17", "09:00-11:00"),
        ("周六 9:00-11:00", "2026-10-10", "09:00-12:00 13:30-17:00"),  # a make-up Saturday
        ("周六 9:00-11:00", "2026-10-03", ""),  # a Saturday of the National Day holiday
        ("周六 9:00-11:00", "2026-06-20", ""),  # the Saturday after the Dragon Boat Festival
        ("节假日 10:00-11:00", "2026-10-03", "10:00-11:00"),
        ("节假日 10:00-11:00", "2026-10-17", ""),
        ("周五 9:00-12:00", "2026-10-16", "09:00-12:00"),
        ("周五 17:00-19:00", "2026-10-16", "09:00-12:00 13:30-19:00"),
        ("11月1日至2月28日 工作日 9:00-16:00", "2026-01-05", "09:00-16:00"),
        ("11月1日至2月28日 工作日 9:00-16:00", "2028-02-29", "09:00-16:00"),
        ("11月1日至2月28日 工作日 9:00-16:00", "2026-03-02", "09:00-12:00 13:30-17:00"),
        ("2026年10月16日休息", "2026-10-16", ""),
    ],
)
def test_the_calendar_decides_which_times_apply(more: str, day: str, times: str) -> None:
    found = times_on(read(f"{USUAL}；{more}"), MAINLAND, date.fromisoformat(day))
    assert " ".join("-".join(each) for each in found) == times


def at(written: str) -> datetime:
    return datetime.fromisoformat(written).replace(tzinfo=LOCAL)


def test_the_status_says_until_when_or_when_next() -> None:
    def status(moment: str, hours: str = USUAL) -> tuple[Any, ...]:
        found = status_at(read(hours), MAINLAND, at(moment).astimezone(UTC))
        return found.is_open, found.closes or found.opens, found.is_break

    assert status("2026-09-30 07:00") == (False, at("2026-09-30 09:00"), False)
    assert status("2026-09-30 09:00") == (True, at("2026-09-30 12:00"), False)
    assert status("2026-09-30 12:00") == (False, at("2026-09-30 13:30"), True)
    assert status("2026-09-30 17:00") == (False, at("2026-10-08 09:00"), False)
    assert status("2026-09-30 23:59", "24小时") == (True, None, False)
    assert status("2026-09-29 23:59", "工作日 24小时") == (True, at("2026-10-01 00:00"), False)
    assert status("2026-09-30 10:00", f"{USUAL}；2026-01-01至2030-01-01关闭") == (False, None, False)


def test_a_year_without_announced_holidays_is_tentative() -> None:
    assert not status_at(read(USUAL), MAINLAND, at("2026-09-30 10:00")).is_tentative
    assert status_at(read(USUAL), MAINLAND, at("2060-09-30 10:00")).is_tentative
