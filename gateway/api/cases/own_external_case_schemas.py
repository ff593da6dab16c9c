"""The schemas of external cases, as the people whom they are about read them."""

from __future__ import annotations

from chassis.domain.responses import external_cases as responses
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes


@describes(responses.ReportingSite)
class ReportingSite(LazyModel):
    """The site that has reported a case."""


@describes(responses.ExternalStep)
class ExternalCaseStep(LazyModel):
    """A status that the case has reached."""


@describes(responses.ExternalCaseRow)
class ListedExternalCase(LazyModel):
    """A case that another site has reported. The platform has not checked it."""


@describes(responses.ExternalCaseView)
class ExternalCase(LazyModel):
    """A case that another site has reported, with its steps."""


@describes(responses.ExternalCaseList)
class ExternalCaseList(LazyModel): ...
