"""A register with one person, for `onehall-register sample --records`. Replace the data with your own queries."""

from datetime import UTC, datetime

PEOPLE = {("id_number", "999999199001010016"): "测试员"}
PAYMENTS = [{"month": f"{datetime.now(UTC):%Y-%m}", "insurance": "pension", "base": "6000.00"}]


def find_record(request):
    kind = request["keys"]["document_kind"]
    number = request["keys"]["document_number"]
    if (kind, number) not in PEOPLE:
        return {"result": "not-found"}
    period = request["period"]
    return {
        "result": "provided",
        "holder": {"document_kind": kind, "document_number": number, "name": PEOPLE[kind, number]},
        "period": period,
        "as_of": datetime.now(UTC).isoformat(),
        "area": "示例市",
        "fields": {"status": "insured"},
        "rows": [row for row in PAYMENTS if period["first"] <= row["month"] <= period["last"]],
    }
