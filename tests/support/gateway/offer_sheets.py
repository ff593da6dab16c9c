"""Reads the sheet of an offer's list, and says whom it pays and what it asks."""

from chassis.formats.spreadsheets.review import is_settled, list_open_doubts
from gateway.i18n import CATALOGUES
from gateway.pages.offers.sheet import ListReader
from tests.support.factories.id_numbers import new_id_number

AMOUNT = {"type": "string", "x-kind": "amount", "x-title": {"zh-Hans": "取暖补贴"}}
NUMBER = "11010519491231002X"
OTHER = new_id_number()


def make_reader(language="en", **granted):
    return ListReader(
        {"audience": "any", "granted": {"properties": granted or {"amount": AMOUNT}}}, CATALOGUES[language]
    )


def list_doubts(found):
    return {doubt["id"]: [option["value"] for option in doubt["options"]] for doubt in list_open_doubts(found.review)}


def list_paid(found):
    assert is_settled(found.review)
    assert found.errors == []
    return [
        (row["name"], row["number"], *(paid.removesuffix(".00") for paid in row["granted"].values()))
        for row in found.rows
    ]
