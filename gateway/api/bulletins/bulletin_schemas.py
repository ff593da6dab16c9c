"""The schemas of bulletins."""

from __future__ import annotations

from datetime import datetime
from typing import Literal
from uuid import UUID

from pydantic import AnyUrl, Field

from chassis.domain.responses import LanguageText
from gateway.api.lazy_model import LazyModel

BulletinKind = Literal["policy", "procedure", "news", "notice", "change"]


class BulletinFacts(LazyModel):
    id: UUID
    status: Literal["published", "withdrawn"]
    kind: BulletinKind = Field(description="`change` reports a change of a service, and is written by the platform")
    department: str
    region: str | None = Field(description="GB/T 2260")
    region_name: LanguageText | None = Field(description="show it with the title. Null if it is meant for all regions")
    topics: list[str]
    version: int
    published_at: datetime
    corrected_at: datetime | None
    updated_at: datetime
    withdrawn_at: datetime | None
    reason: str | None = Field(description="why it was withdrawn")


class TitleAndSummary(LazyModel):
    title: str
    summary: str


class BulletinFile(LazyModel):
    id: UUID
    kind: Literal["picture", "video", "attachment"]
    url: AnyUrl = Field(description="the file itself; it needs no token, and supports range requests")
    name: str
    description: str = Field(
        description="a description for people who cannot see the picture or video; an attachment may have none"
    )
    media_type: str
    length: int = Field(description="in bytes")
    type: str = Field(description="the type as readers know it: `PDF`")


class BulletinEntry(BulletinFacts):
    texts: dict[str, TitleAndSummary] = Field(description="by language; at least one is there")
    files: list[BulletinFile] = Field(description="what the department has uploaded")


class BulletinList(LazyModel):
    items: list[BulletinEntry]
    next: str | None


class TitleAndText(LazyModel):
    title: str
    text: str = Field(description="plain text, with an empty line between paragraphs")


class BulletinItem(LazyModel):
    code: str
    name: LanguageText


class BulletinLink(LazyModel):
    kind: Literal["picture", "video", "attachment"]
    url: str
    name: str


class BulletinVersion(LazyModel):
    version: int
    published_at: datetime


class Bulletin(BulletinFacts):
    texts: dict[str, TitleAndText] = Field(description="by language; empty if it was withdrawn")
    items: list[BulletinItem] = Field(description="the services that the bulletin is about")
    links: list[BulletinLink] = Field(description="links to other sites")
    files: list[BulletinFile] = Field(description="what the department has uploaded")
    versions: list[BulletinVersion]
