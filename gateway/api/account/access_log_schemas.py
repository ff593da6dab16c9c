"""The schemas of the access log."""

from __future__ import annotations

from datetime import datetime
from uuid import UUID

from pydantic import Field

from gateway.api.lazy_model import LazyModel


# a citizen's report about a data access (a "look") in their access log
class LookReport(LazyModel):
    state: str = Field(description="`open`, or `answered` by an auditor")
    reported_at: datetime
    due_at: datetime
    answered_at: datetime | None
    reason: str | None = Field(description="what the citizen wrote")
    answer: str | None


class AccessEntry(LazyModel):
    id: UUID
    at: datetime
    role: str = Field(
        description="a staff role, `program`, `partner` (an organisation that files for the citizen), `client` (an"
        " application that the citizen has given access) or `agent`"
    )
    name: str | None = Field(description="the name of an agent; staff are named by role and department")
    department: str | None
    channel: str
    client: str = Field(description="the name of the client that was used")
    client_id: str | None = None
    what: str
    number: str | None
    purpose: str
    hall: str | None = Field(default=None, description="the hall at whose counter it was")
    detail: str | None = Field(default=None, description="what staff changed in the account")
    viewer: str | None = Field(default=None, description="the subject of the person or API client, for auditors only")
    # a "look" is a data access
    same_look: UUID | None = Field(
        default=None,
        description="a newer entry that belongs to the same look: somebody has opened an application, and its documents"
        " within ten minutes",
    )
    report: LookReport | None = Field(
        default=None, description="what the citizen has reported about this access, in their own log"
    )


class AccessLog(LazyModel):
    items: list[AccessEntry]
    next: str | None
