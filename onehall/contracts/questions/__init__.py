"""The typed model of forms, which `cases` and the gateway share. It is a read-only view of an item's description."""

from onehall.contracts.questions.conditions import Condition
from onehall.contracts.questions.flattening import flatten, unflatten
from onehall.contracts.questions.form import Answer, ApplicableDocument, Document, Form, Row, cell_key, with_row_ids
from onehall.contracts.questions.question import DEFAULT_ROWS, MAX_ROWS, ROW_ID, Kind, Question, kind_of

__all__ = [
    "DEFAULT_ROWS",
    "MAX_ROWS",
    "ROW_ID",
    "Answer",
    "ApplicableDocument",
    "Condition",
    "Document",
    "Form",
    "Kind",
    "Question",
    "Row",
    "cell_key",
    "flatten",
    "kind_of",
    "unflatten",
    "with_row_ids",
]
