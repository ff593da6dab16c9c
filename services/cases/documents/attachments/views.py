"""Attachments as plain JSON, with times in UTC. Only the gateway learns where the bytes are stored."""

from __future__ import annotations

from chassis.domain.responses.documents import AttachmentView, StoredAttachment
from chassis.util.timestamps import time_view
from onehall.contracts.files import DEFAULT_TYPES, MAX_BYTES
from services.cases.documents.attachments import domain
from services.cases.documents.attachments.domain import Attachment, Document


def attachment_view(attachment: Attachment) -> AttachmentView:
    view: AttachmentView = {
        "id": attachment.id,
        "document": attachment.document,
        "name": attachment.name,
        "length": attachment.length,
        "received": attachment.received,
        "status": attachment.status,
        "fault": attachment.fault,
        "media_type": attachment.media_type,
        "sha256": attachment.sha256,
        "channel": attachment.channel,
        "is_submitted": attachment.number is not None and not attachment.is_unsent,
        "created_at": time_view(attachment.created_at),
        "expires_at": time_view(attachment.expires_at) if attachment.status == domain.UPLOADING else None,
    }
    if attachment.is_rejected:
        view["is_rejected"] = True
    return view


def listed_view(attachment: Attachment, member: str | None) -> AttachmentView:
    """A member learns only that a colleague's private file was handed in. Its name may be the ID number."""
    view = attachment_view(attachment)
    if attachment.is_reused:
        view["is_reused"] = True
    if attachment.is_withheld_from(member):
        view.update({"name": "", "sha256": None, "is_withheld": True})
    return view


def to_check_view(attachment: Attachment, document: Document | None) -> StoredAttachment:
    """Return an attachment for the gateway, which checks the file.

    The result includes the stored objects and the limits of the document for which the file was uploaded.
    """
    return {
        **attachment_view(attachment),
        "parts": list(attachment.parts),
        "extension": attachment.extension,
        "types": list(document.types if document else DEFAULT_TYPES),
        "legacy_types": list(document.legacy_types if document else ()),
        "takes_text": document is not None and document.takes_text,
        "most_bytes": document.max_bytes if document else MAX_BYTES,
        "is_printed": document is not None and document.is_printed,
        "strips_metadata": attachment.strips_metadata,
    }
