"""The schemas of external cases, as the people whom they are about read them."""

from __future__ import annotations

from pydantic import BaseModel

from chassis.domain.responses import external_cases as responses
from gateway.api.response_models import describes


@describes(responses.ReportingSite)
class ReportingSite(BaseModel):
    """The site that has reported a case."""


@describes(responses.ExternalStep)
class ExternalCaseStep(BaseModel):
    """A status that the case has reached."""


@describes(responses.ExternalCaseRow)
class ListedExternalCase(BaseModel):
    """A case that another site has reported. The platform has not checked it."""


@describes(responses.ExternalCaseView)
class ExternalCase(BaseModel):
    """A case that another site has reported, with its steps."""


@describes(responses.ExternalCaseList)
class ExternalCaseList(BaseModel): ...
