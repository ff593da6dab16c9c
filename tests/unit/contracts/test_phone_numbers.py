"""A telephone number is normalized so that somebody can dial it, however it was written."""

import pytest

from onehall.contracts.telephones import LONGEST, telephone
from onehall.contracts.typed_forms import as_meant
from services.cases.catalogue.yaml_loader import shipped

MEANT = [
    # mobile phones
    ("+86 137 0000 1111", "13700001111"),
    ("0137-0000-1111", "13700001111"),
    ("手机：１３７００００１１１１", "13700001111"),
    # landlines
    ("010 6655 4433", "010-66554433"),
    ("(0755) 8300 1122", "0755-83001122"),
    ("07558300112", "0755-8300112"),
    ("+86 826 2345678", "0826-2345678"),
    ("86-20-34567890", "020-34567890"),
    ("0826—2345678", "0826-2345678"),
    ("400 810 2233", "400-810-2233"),
    # extensions: of a nursing home, an office, a hotel, and of numbers that hide the owner's
    ("0826-2345678-6", "0826-2345678-6"),
    ("020 3456 7890-4021", "020-34567890-4021"),
    ("（020）34567890轉4021", "020-34567890-4021"),
    ("0826-2345678 分机 88", "0826-2345678-88"),
    ("0826 2345678 x 88", "0826-2345678-88"),
    ("02034567890,4021", "020-34567890-4021"),
    ("17000001111转2345", "17000001111-2345"),
    ("400-810-2233转1", "400-810-2233-1"),
    ("+44 20 7946 0000 ext. 12", "+442079460000 ext. 12"),
    # abroad
    ("00853 2833 1122", "+85328331122"),
    ("+49 (0)30 901820", "+4930901820"),
    # within the town
    ("234 5678", "2345678"),
    ("8300 1122-15", "83001122-15"),
]
INVALID = [
    "",
    "1370000111",
    "137000011112",
    "12345",
    "0826-2345678/2345679",
    "13700001111、13900002222",
    "13700001111 13900002222",
    "0826-2345678转8-9转3",
    "没有",
    "0826-2345678-1234567",
]


@pytest.mark.bad_input("a phone number with an extension, or in an unusual format")
@pytest.mark.parametrize(("written", "normalized"), MEANT)
def test_number_is_normalized_with_a_separate_extension(written, normalized):
    assert str(telephone(written)) == normalized
    assert str(telephone(normalized)) == normalized
    assert len(normalized) <= LONGEST


@pytest.mark.parametrize("written", INVALID)
def test_undialable_number_is_rejected(written):
    assert telephone(written) is None


@pytest.mark.parametrize(
    "written", [written for written, normalized in MEANT if normalized.count("-") > 1 or "ext" in normalized]
)
@pytest.mark.parametrize("item", [each.code for each in shipped().all() if each.is_online])
def test_no_form_joins_an_extension_to_the_number(item, written):
    field = shipped().get(item).description["form"]["properties"]["telephone"]
    assert telephone(as_meant(field, written)).extension == telephone(written).extension


def test_items_with_a_pattern_of_their_own_get_the_digits_without_the_extension_or_nothing():
    title = {"zh-Hans": "办公电话", "zh-Hant": "辦公電話", "en": "Office"}
    field = {"type": "string", "x-title": title, "pattern": "^[0-9]{7,20}$", "maxLength": 20}
    assert as_meant(field, "(020) 3456-7890") == "02034567890"
    assert as_meant(field, "020-34567890-4021") == "020-34567890-4021", "the form refuses it, and the person is told"


@pytest.mark.parametrize("item", [each for each in shipped().all() if each.is_online], ids=lambda item: item.code)
def test_nobody_needs_a_telephone_to_apply(item):
    form = {name: answer for name, answer in item.description["example"].items() if name != "telephone"}
    assert item.validator.is_valid(form)
