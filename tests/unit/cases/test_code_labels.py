"""`cases` has names for the codes that other services count, such as those of items and halls."""

from services.cases.catalogue.yaml_loader import shipped
from services.cases.code_labels import get_names
from tests.support.cases.places import read_places


def test_codes_have_names_and_unknown_ones_are_left_out() -> None:
    names = get_names(
        shipped(), read_places(), ["nobody"], ["511602"], ["residence-permit", "nothing"], ["civic-centre", "x"]
    )
    assert names["departments"] == {}
    assert names["regions"]["511602"]["en"] == "Guang'an District, Sichuan"
    assert list(names["items"]) == ["residence-permit"]
    assert names["halls"]["civic-centre"]["en"] == "Civic Centre hall"
    assert list(names["halls"]) == ["civic-centre"]
