"""Every event type that can be subscribed to has plain words in each language."""

import re
from dataclasses import fields

import pytest

from gateway.i18n import CATALOGUES
from gateway.web.event_words import list_event_groups
from onehall.contracts.events import EVENT_OF_TYPE
from onehall.contracts.filters import TYPES


def list_types(language):
    return [event_type for group in list_event_groups(CATALOGUES[language]) for event_type in group.types]


@pytest.mark.parametrize("language", CATALOGUES)
def test_each_type_has_a_title_of_its_own(language):
    titles = {event_type.title for event_type in list_types(language)}
    assert len(titles) == len(TYPES)
    assert titles.isdisjoint(TYPES)


@pytest.mark.parametrize("language", CATALOGUES)
def test_a_meaning_names_the_same_fields_in_each_language(language):
    def find_fields(event_type):
        known = {field.name for field in fields(EVENT_OF_TYPE[event_type.name])}
        return known & set(re.findall("`(.+?)`", event_type.meaning))

    assert list(map(find_fields, list_types(language))) == list(map(find_fields, list_types("en")))
