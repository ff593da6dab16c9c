"""Which answer says in lists and emails whom a case is about."""

import pytest

from services.cases.catalogue.in_memory import ServiceItem

TEXT = {"type": "string", "maxLength": 50}
TITLE = {"zh-Hans": "联系手机", "zh-Hant": "聯絡手機", "en": "Mobile"}


@pytest.mark.parametrize(
    "first",
    [
        *(TEXT | {"format": each} for each in ("citizen-id", "identity-document", "date", "telephone", "email")),
        *(TEXT | {"x-known": each} for each in ("id-number", "phone", "mail")),
        TEXT | {"pattern": "^1[0-9]{10}$", "x-title": TITLE},
        TEXT | {"enum": ["new", "renewed"]},
        {"type": "integer"},
        {"type": "array", "items": TEXT},
    ],
)
def test_id_numbers_contacts_and_codes_are_not_used_as_the_beneficiary_name(first):
    fields = {"first": first, "dog": TEXT | {"pattern": "^.+$"}}
    item = {"form": {"properties": fields}, "result": {"fields": ["first", "dog"]}}
    assert ServiceItem(item).named_by == "dog"
    assert ServiceItem(item | {"result": {"fields": ["first"]}}).named_by is None


def test_item_can_override_the_beneficiary_name_field():
    item = {"form": {"properties": {"owner": TEXT, "dog": TEXT}}, "result": {"fields": ["owner", "dog"]}}
    assert (ServiceItem(item).named_by, ServiceItem(item | {"named_by": "dog"}).named_by) == ("owner", "dog")
