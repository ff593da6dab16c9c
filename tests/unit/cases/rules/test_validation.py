import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from onehall.contracts.errors import InvalidInput
from services.cases.rules import validation

SCHEMA = {
    "$schema": "https://json-schema.org/draft/2020-12/schema",
    "type": "object",
    "additionalProperties": False,
    "required": ["name", "born"],
    "properties": {
        "name": {"type": "string", "minLength": 2, "maxLength": 10},
        "born": {"type": "string", "format": "date"},
        "id_number": {"type": "string", "format": "citizen-id", "maxLength": 18},
        "count": {"type": "number"},
        "post": {"type": "boolean"},
        "postal_code": {"type": "string"},
    },
    "if": {"required": ["post"], "properties": {"post": {"const": True}}},
    "then": {"required": ["postal_code"]},
}
VALIDATOR = validation.compile_schema(SCHEMA)
GOOD = {"name": "张晓兰", "born": "1990-02-28"}


def errors_of(form):
    with pytest.raises(InvalidInput) as refusal:
        validation.require_valid(form, VALIDATOR)
    return refusal.value.faults


def test_valid_form_is_returned_as_canonical_json():
    assert validation.require_valid(GOOD, VALIDATOR) == '{"born":"1990-02-28","name":"张晓兰"}'
    assert validation.require_valid(dict(reversed(GOOD.items())), VALIDATOR) == validation.require_valid(
        GOOD, VALIDATOR
    )


def test_every_error_has_a_json_pointer():
    form = {"name": "x", "born": "1990-02-30", "id_number": "110105194912310021", "a/b~c": 1, "post": True}
    assert sorted((error["pointer"], error["rule"], error["value"]) for error in errors_of(form)) == [
        ("/form/a~1b~0c", "additionalProperties", False),
        ("/form/born", "format", "date"),
        ("/form/id_number", "format", "citizen-id"),
        ("/form/name", "minLength", 2),
        ("/form/postal_code", "required", True),
    ]


@pytest.mark.parametrize("name", ["  ", "\u3000\u3000\u3000", "张 ", "张\u200b", "\u200f\u2060\ufeff"])
def test_whitespace_and_invisible_characters_do_not_count_for_min_length(name):
    assert errors_of(GOOD | {"name": name}) == [{"pointer": "/form/name", "rule": "minLength", "value": 2}]


def test_each_missing_field_is_reported_once():
    assert errors_of({}) == [
        {"pointer": "/form/name", "rule": "required", "value": True},
        {"pointer": "/form/born", "rule": "required", "value": True},
    ]


@pytest.mark.parametrize("form", [None, [], "text", 1])
def test_a_form_is_an_object(form):
    assert errors_of(form) == [{"pointer": "/form", "rule": "type", "value": "object"}]


@pytest.mark.parametrize("text", ["a\0b", "a\ud800b"], ids=["NUL", "surrogate"])
def test_nul_and_surrogates_are_rejected(text):
    assert errors_of(GOOD | {"name": text})[0]["pointer"] == "/form/name"
    assert errors_of(GOOD | {text: "value"})[0]["pointer"] == "/form"
    with pytest.raises(InvalidInput):
        validation.require_text(text, "/note", 10)


@pytest.mark.parametrize("number", [float("nan"), float("inf")])
def test_nan_and_infinity_are_rejected(number):
    assert errors_of(GOOD | {"count": number}) == [{"pointer": "/form/count", "rule": "type", "value": "number"}]


def test_too_deeply_nested_form_is_rejected():
    form = {}
    for _ in range(5_000):
        form = {"a": form}
    assert errors_of(form)[0]["rule"] == "maxDepth"


def test_too_large_form_is_rejected():
    assert errors_of(GOOD | {"name": "张" * 30_000}) == [
        {"pointer": "/form", "rule": "maxBytes", "value": validation.MAX_BYTES}
    ]


def test_number_of_errors_is_capped():
    assert len(errors_of({f"field{number}": 1 for number in range(1_000)})) == validation.MAX_ERRORS


ANY_JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(st.characters()),
    lambda part: st.lists(part) | st.dictionaries(st.text(st.characters()), part),
    max_leaves=20,
)


@pytest.mark.slow
@given(ANY_JSON | st.dictionaries(st.sampled_from(sorted(SCHEMA["properties"])), ANY_JSON))
def test_any_form_is_accepted_or_rejected_with_serializable_errors(form):
    if VALIDATOR.is_valid(form):
        assert json.loads(validation.require_valid(form, VALIDATOR)) == form
    else:
        errors = errors_of(form)
        assert errors
        json.dumps(errors, allow_nan=False).encode()


@pytest.mark.parametrize(("text", "expected"), [(None, None), ("  ", None), (" a ", "a")])
def test_require_text(text, expected):
    assert validation.require_text(text, "/note", 10) == expected


@pytest.mark.parametrize(("text", "rule"), [("a" * 11, "maxLength"), (5, "type")])
def test_too_long_or_non_string_text_is_rejected(text, rule):
    with pytest.raises(InvalidInput) as refusal:
        validation.require_text(text, "/note", 10)
    assert (refusal.value.faults[0]["pointer"], refusal.value.faults[0]["rule"]) == ("/note", rule)


@pytest.mark.parametrize(
    ("value", "right"),
    [
        ("11010519491231002X", True),
        ("110105194912310021", False),
        ("11010519491231002x", False),
        ("110105194902310026", False),
        ("510229197106104410", True),  # the county was dissolved
        ("820000198002290312", True),  # a resident from Macao
        ("990105194912310023", False),
        ("1101051949123100", False),
        ("", False),
        (5, True),
    ],
)
def test_citizen_id(value, right):
    assert validation.FORMATS.conforms(value, "citizen-id") is right


def test_the_word_none_is_no_phone_number():
    assert not validation.FORMATS.conforms("None", "telephone")


DOCUMENTS = validation.compile_schema(
    {
        "type": "object",
        "properties": {
            "kind": {"type": "string", "enum": ["id_number", "taiwan_permit", "passport"]},
            "number": {"type": "string", "format": "identity-document", "x-document": "kind"},
        },
    }
)


@pytest.mark.parametrize(
    "form",
    [
        {"number": "820000198002290312"},
        {"kind": "id_number", "number": "510229197106104410"},
        {"kind": "taiwan_permit", "number": "07139284"},
        {"kind": "passport", "number": "DEU C4VMK2T81"},
        {"kind": "passport"},
    ],
)
def test_document_number_is_validated_by_its_kind_and_defaults_to_citizen_id(form):
    assert validation.require_valid(form, DOCUMENTS)


@pytest.mark.parametrize(
    ("form", "expected"),
    [
        ({"number": "07139284"}, "id_number"),
        ({"kind": "passport", "number": "07139284"}, "passport"),
        ({"kind": "taiwan_permit", "number": "0713928403"}, "taiwan_permit"),
        ({"kind": "taiwan_permit", "number": "820000198002290312"}, "taiwan_permit"),
    ],
)
def test_number_of_another_document_kind_is_a_format_error(form, expected):
    with pytest.raises(InvalidInput) as refusal:
        validation.require_valid(form, DOCUMENTS)
    assert refusal.value.faults == [{"pointer": "/form/number", "rule": "format", "value": expected}]


def test_pattern_rejects_a_trailing_newline():
    validator = validation.compile_schema({"properties": {"telephone": {"type": "string", "pattern": "^[0-9]+$"}}})
    assert validation.require_valid({"telephone": "138"}, validator)
    with pytest.raises(InvalidInput):
        validation.require_valid({"telephone": "138\n"}, validator)
