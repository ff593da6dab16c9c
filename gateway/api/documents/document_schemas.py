"""The schemas of documents and their files."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from chassis.domain.responses import documents as responses
from chassis.domain.responses.confirmations import ConfirmationView, OnlineFormView
from chassis.domain.responses.evidence import OfferView
from gateway.api.documents.declaration_schemas import Declared
from gateway.api.documents.evidence_schemas import Evidence
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.schemas import Body, Text
from onehall.contracts.files import MAX_ABSENCE_REASON


@describes(responses.AttachmentView)
class File(LazyModel): ...


@describes(responses.DocumentView, optional={"legacy_types"})
class AskedDocument(LazyModel): ...


@describes(OfferView)
class DocumentOffer(LazyModel):
    evidence: Evidence | None


@describes(ConfirmationView)
class FormConfirmation(LazyModel): ...


@describes(OnlineFormView)
class OnlineForm(LazyModel): ...


@describes(responses.DocumentsView)
class Documents(LazyModel):
    declared: list[Declared]


class AbsentDocuments(Body):
    absent: dict[Text, Annotated[Text, Field(min_length=1, max_length=MAX_ABSENCE_REASON)] | None] = Field(
        max_length=100, description="reasons by the codes of documents. `null` takes one back, and others stay"
    )
