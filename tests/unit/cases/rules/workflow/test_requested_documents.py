"""What people are told to bring is what staff asked for last."""

from datetime import date
from types import SimpleNamespace

from services.cases.casework.progress.views import missing_names

ITEM = {
    "documents": [{"code": code, "name": {"en": code}} for code in ("photo", "lease")],
    "form": {"properties": {"address": {"x-title": {"en": "Address"}}}},
}
CASE = SimpleNamespace(answer_by=date(2026, 3, 9))


def entry(event, *missing):
    return SimpleNamespace(event=event, details={"missing": list(missing)} if missing else None)


def named(*entries):
    return [name["en"] for name in missing_names(CASE, ITEM, list(entries))]


def test_only_the_last_request_counts():
    photo = entry("case.provisionally-accepted", {"document": "photo"})
    supplied = entry("case.supplied")
    assert named(photo) == ["photo"]
    assert named(photo, supplied, entry("case.correction-requested", {"field": "address"})) == ["Address"]
    # this one says in words alone what is wrong
    assert named(photo, supplied, entry("case.correction-requested")) == []
    assert named(photo, entry("case.assigned")) == ["photo"]


def test_the_reason_follows_the_name_of_the_document():
    asked = entry("case.correction-requested", {"document": "lease"}, {"document": "photo"}, {"field": "address"})
    asked.details["reasons"] = {"lease": "incomplete", "photo": "a reason of a later release"}
    assert named(asked) == ["lease (a page or the signature is missing)", "photo", "Address"]
