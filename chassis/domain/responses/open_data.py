"""The parts of responses whose keys a city's items decide, or an event does. All else has a `TypedDict`."""

from typing import Any

type Answer = Any
"""The value of one question, or of one field of a document. Its JSON Schema says what it is."""

type Answers = dict[str, Any]
"""A form's answers, or a document's values, by the names of their fields."""

type JsonSchema = dict[str, Any]

type ItemDescription = dict[str, Any]
"""A service item, or one of its documents, as `services/cases/catalogue/item-schema.yaml` describes it."""

type FormLayout = dict[str, Any]
"""Where an office's own form prints which answer."""

type EventDetails = dict[str, Any]
"""What an entry of a case's history has stored. The keys depend on its event."""

OPEN_TYPES = (Answer, Answers, JsonSchema, ItemDescription, FormLayout, EventDetails)
