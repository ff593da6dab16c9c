"""Responses of `cases` and `rating` for the leaders' report on November 2026."""

from tests.support.gateway.sessions import signed_in


def named(chinese, english):
    return {"zh-Hans": chinese, "zh-Hant": chinese, "en": english}


def month_of_cases(filed=100, decided=90, late=0, days=3, online=0.6):
    return {
        "filed": filed,
        "filed_online": round(filed * online),
        "online_share": online if filed else None,
        "decided": decided,
        "on_time": decided - late,
        "on_time_share": round(1 - late / decided, 4) if decided else None,
        "median_days": days if decided else None,
        "late": late,
        "corrections": filed // 10,
        "documents_needed": decided * 3,
        "documents_spared": decided,
        "external": 0,
    }


def comparison(current=None, previous=None, overdue=0):
    months = {"current": current or month_of_cases(), "previous": previous or month_of_cases()}
    return months | {"open": 20 + overdue, "open_overdue": overdue}


def department(code, name, successor=None, **figures):
    return {"department": code, "name": name, "successor": successor} | comparison(**figures)


def region(code, name, *, is_own=False, **figures):
    return {"region": code, "name": name, "is_own": is_own} | comparison(**figures)


def finding(kind, count, **details):
    return {
        "kind": kind,
        "item": "restaurant-licence",
        "item_name": named("食品经营许可", "Restaurant licence"),
        "department": "market-regulation",
        "department_name": named("市场监督管理局", "Market Regulation Bureau"),
        "region": "511602",
        "region_name": named("广安区", "Guang'an District"),
        "count": count,
        "filed": count * 3,
        "month_before": count // 2,
    } | details


def missing(count, name="健康证"):
    return finding("document", count, why="missing", document_name=named(name, "Health certificate"))


def list_months(last="2026-11"):
    year, month = map(int, last.split("-"))
    numbers = range(year * 12 + month - 12, year * 12 + month)
    return [f"{number // 12}-{number % 12 + 1:02}" for number in numbers]


def service_share(count, unknown=0, services=200):
    share = count / services if unknown < services else None
    return {"services": services, "count": count, "unknown": unknown, "share": share}


def case_report(**changes):
    history = dict.fromkeys(list_months(changes.get("month", "2026-11")), month_of_cases())
    return {
        "month": "2026-11",
        "previous_month": "2026-10",
        "region": "511600",
        "region_name": named("广安市", "Guang'an"),
        "as_of": "2026-12-05T01:00:00Z",
        "is_counting": False,
        "total": comparison(),
        "history": history,
        "departments": [],
        "regions": [],
        "findings": [],
        "services": {"wholly_online": service_share(90, unknown=20), "immediate": service_share(50)},
    } | changes


def ratings(rated=200, bad=10, settled=0.5, **bounds):
    good = round(1 - bad / rated, 4) if rated and bad else None
    shares = {"good_rate": good, "response_rate": 0.35, "answered_rate": settled, "settled_rate": settled}
    return {"rated": rated, "bad": bad, **shares, "bounds": bounds, "upper_bounds": {}}


def month_of_ratings(month, **changes):
    return {"month": month, "total": ratings(), "departments": {}, "regions": {}} | changes


def rating_report(**current):
    months = {"current": month_of_ratings("2026-11", **current), "previous": month_of_ratings("2026-10")}
    return {"smallest_count": 5, "history": dict.fromkeys(list_months(), ratings())} | months


def as_leader(cases=None, rated=None):
    responses = {"cases.get_case_report": cases or case_report(), "rating.get_rating_report": rated or rating_report()}
    return signed_in(responses, roles=["leader"], region="511600")
