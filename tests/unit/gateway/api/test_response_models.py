"""A model of the API takes its fields from the type that a service returns."""

from datetime import date, datetime
from typing import Annotated, Literal, NotRequired, TypedDict

import pytest
from pydantic import BaseModel, Field

from gateway.api.response_models import describes

NULL = {"type": "null"}


class Visit(TypedDict):
    """Only engineers read this."""

    at: Annotated[str, datetime]
    """when the visitor
    came"""
    # a comment
    state: Annotated[str, Literal["waiting", "served"]]
    next_on: NotRequired[Annotated[str, date]]


class CounterVisit(Visit):
    counter: int


class Note(TypedDict):
    text: str


class Day(TypedDict):
    visits: list[Visit]
    note: Note | None


def describe(*responses, **options):
    @describes(*responses, **options)
    class Published(BaseModel):
        """Clients read this."""

    return Published.model_json_schema()


def test_the_schema_has_the_name_of_the_model_and_the_fields_of_the_type():
    assert describe(Visit) == {
        "title": "Published",
        "description": "Clients read this.",
        "type": "object",
        "required": ["at", "state"],
        "properties": {
            "at": {"title": "At", "type": "string", "format": "date-time", "description": "when the visitor came"},
            "state": {"title": "State", "type": "string", "enum": ["waiting", "served"]},
            "next_on": {"title": "Next On", "anyOf": [{"type": "string", "format": "date"}, NULL], "default": None},
        },
    }


def test_inherited_fields_keep_their_descriptions():
    assert describe(CounterVisit)["properties"]["at"]["description"] == "when the visitor came"


def test_a_field_is_required_only_if_all_responses_have_it_and_it_was_not_published_as_optional():
    assert describe(CounterVisit)["required"] == ["at", "state", "counter"]
    assert describe(Visit, CounterVisit, optional={"state"})["required"] == ["at"]


def test_the_body_adds_fields_and_describes_others_differently():
    @describes(Visit)
    class Published(BaseModel):
        url: str = Field(description="the visit's page")
        at: str = Field(examples=["noon"])

    fields = Published.model_json_schema()["properties"]
    assert fields["url"]["description"] == "the visit's page"
    assert fields["at"] == {
        "title": "At",
        "type": "string",
        "examples": ["noon"],
        "description": "when the visitor came",
    }


def test_a_nested_type_is_published_only_on_purpose():
    @describes(Visit)
    class HallVisit(BaseModel): ...

    with pytest.raises(TypeError, match="Note is not published"):
        describe(Day)
    assert describe(Day, without={"note"})["properties"] == {
        "visits": {"title": "Visits", "type": "array", "items": {"$ref": "#/$defs/HallVisit"}}
    }


@pytest.mark.parametrize("option", ["without", "optional"])
def test_a_renamed_field_does_not_escape_its_option(option):
    with pytest.raises(TypeError, match="status"):
        describe(Visit, **{option: {"status"}})
