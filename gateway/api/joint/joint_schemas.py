"""The schemas of joint cases."""

from __future__ import annotations

from typing import Literal

from pydantic import Field

from chassis.domain.filing_options import FilingOptions
from chassis.domain.responses import LanguageText, joint_cases
from gateway.api.cases.case_schemas import TASKS, Due, HistoryEntry, Task, UnusedConsent
from gateway.api.cases.for_whom_schemas import FOR_WHOM, NewForWhom, dump_for_whom
from gateway.api.documents.document_schemas import Documents
from gateway.api.item_schemas import ItemDocument, NamedItem
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.schemas import Body, Code, Form, Ids


class JointFiling(Body):
    item: Code = Field(description="the code of a joint item, which has `parts`")
    form: Form
    for_whom: NewForWhom | None = Field(default=None, description=FOR_WHOM)
    item_version: int | None = Field(
        default=None,
        ge=1,
        description="the version whose form was filled in; if it is not the current one, the response is 409",
    )
    documents: Ids | None = Field(
        default=None,
        max_length=100,
        description="ids of files that were uploaded to drafts of this item. Each file serves all parts that ask for"
        " it. A list, even an empty one, must be complete: if a required document is missing, the response is 422",
    )
    consents: list[Code] | None = Field(
        default=None,
        max_length=20,
        description="documents that the platform may get from their issuers for the parts that begin at once, from the"
        " item's `fetched`. If a consent cannot be used, the case is filed all the same, and the response names it in"
        " `unused_consents`",
    )
    declarations: list[Code] | None = Field(
        default=None,
        max_length=30,
        description="documents that the applicant declares instead of handing them in, once for all parts",
    )

    def to_options(self) -> FilingOptions:
        return FilingOptions(
            item_version=self.item_version,
            documents=self.documents,
            consents=self.consents,
            declarations=self.declarations,
            for_whom=dump_for_whom(self.for_whom),
        )


class JointAction(Body):
    action: Literal["withdraw", "correct"]
    part: Code | None = Field(
        default=None, description="the item code of the part. Without it, `withdraw` withdraws all open parts"
    )
    form: Form | None = Field(default=None, description="with `correct`: the new form of a part that has not begun")


@describes(joint_cases.PartSummary)
class _Part(LazyModel): ...


@describes(joint_cases.PartState)
class PartState(_Part):
    because: list[NamedItem]


@describes(joint_cases.JointSummary)
class _Joint(LazyModel):
    outcome: Literal["approved", "partly_approved", "not_approved", "withdrawn"] | None


@describes(joint_cases.JointRow)
class Joint(_Joint): ...


@describes(joint_cases.JointList)
class JointList(LazyModel): ...


class PartEntry(HistoryEntry):
    sequence: int | None = Field(
        description="the number of the entry in the history of the part's case; null for entries from before the part"
        " began"
    )


@describes(joint_cases.JointPart)
class JointPart(_Part):
    before: list[PartEntry]
    due: Due | None
    tasks: list[Task] | None = Field(default=None, description=TASKS)
    awaits_applicant: bool = False


class JointHistoryEntry(PartEntry):
    number: str | None
    item: str
    item_name: LanguageText


@describes(joint_cases.DifferingField)
class DifferingField(LazyModel): ...


@describes(joint_cases.UnseenEvidence)
class UnseenEvidence(LazyModel): ...


@describes(joint_cases.UnsettledEvidence)
class UnsettledEvidence(LazyModel): ...


@describes(joint_cases.WholeJoint, optional={"named"})
class WholeJoint(_Joint):
    history: list[JointHistoryEntry]
    unused_consents: list[UnusedConsent] | None = None
    documents: Documents | None = None
    asked_documents: list[ItemDocument] | None = None
