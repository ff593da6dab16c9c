"""Collects the files and the gaps of a package while its record is read."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime
from typing import Final

from chassis.domain.case_record import File, FileOrigin, Gap, GapKind, StoredFile
from chassis.domain.responses.records import SealedFile
from chassis.util.timestamps import time_view
from onehall.contracts.files import EXTENSIONS, MEDIA_TYPES
from services.cases.documents.attachments.domain import CLEAN, Attachment

_EXTENSIONS: Final = {MEDIA_TYPES[kind]: extensions[0] for kind, extensions in EXTENSIONS.items()}


@dataclass
class Inventory:
    files: list[File] = field(default_factory=list)
    gaps: list[Gap] = field(default_factory=list)
    stored: dict[str, StoredFile] = field(default_factory=dict)

    def add_gap(self, kind: GapKind, about: str | None = None) -> None:
        self.gaps.append({"kind": kind, "about": about})

    def next_path(self, folder: str, media_type: str | None) -> str:
        """No part of a path comes from a user."""
        return f"{folder}/{len(self.files) + 1:03}.{_EXTENSIONS.get(media_type or '', 'bin')}"

    def add_sealed(self, folder: str, sealed: SealedFile, origin: FileOrigin, belongs_to: str, at: datetime) -> None:
        path = self.next_path(folder, sealed["media_type"])
        file = File(
            path=path,
            name=None,
            origin=origin,
            belongs_to=belongs_to,
            at=time_view(at),
            media_type=sealed["media_type"],
            length=sealed["length"],
            sha256=sealed["sha256"],
            is_removed=False,
            is_included=True,
        )
        self.files.append(file)
        self.stored[path] = {"id": sealed["id"], "parts": None}

    def add_attachment(self, folder: str, attachment: Attachment, origin: FileOrigin, belongs_to: str) -> None:
        path = self.next_path(folder, attachment.media_type)
        file = File(
            path=path,
            name=attachment.name or None,
            origin=origin,
            belongs_to=belongs_to,
            at=time_view(attachment.created_at),
            media_type=attachment.media_type,
            length=attachment.length,
            sha256=attachment.sha256,
            is_removed=attachment.is_set_aside,
            is_included=attachment.status == CLEAN,
        )
        self.files.append(file)
        self.stored[path] = {"id": attachment.id, "parts": list(attachment.parts)}
        if not file["is_included"]:
            self.add_gap("file-unchecked", path)
        if not attachment.name:
            self.add_gap("key-lost", path)
