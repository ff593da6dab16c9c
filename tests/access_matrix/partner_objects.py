"""Makes the objects of `routes.yaml` that belong to a partner: a case that it has filed for a citizen, and a draft with
files."""

from __future__ import annotations

import base64
import uuid
from typing import Any

from cli.demo.stories import ITEM
from services.identity.demo import ACCOUNTS, PARTICULARS
from tests.access_matrix.callers import Caller
from tests.access_matrix.objects import Parameters
from tests.support.factories.sample_files import picture

DOCUMENT = "photo"
APPLICANT = next(account for account in ACCOUNTS if account.username == "citizen")


class PartnerObjects:
    """Makes objects of the API client `partner`. The applicant is the demo's citizen."""

    def __init__(self, partner: Caller) -> None:
        self._api = partner.api

    def filed_case(self) -> Parameters:
        form = self._api.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
        person = {"name": APPLICANT.name, "id_number": PARTICULARS[APPLICANT.username].id_number}
        reference = f"L-{uuid.uuid4().hex[:12]}"
        filed = self._send("cases", item=ITEM, form=form, applicant=person, reference=reference)
        return {"number": str(filed["number"]), "document": DOCUMENT}

    def draft_of_partner(self) -> Parameters:
        return {"draft": str(self._send("drafts", item=ITEM)["id"]), "document": DOCUMENT}

    def document_of_partner(self) -> Parameters:
        draft = self.draft_of_partner()["draft"]
        path = f"/api/v1/drafts/{draft}/documents?document={DOCUMENT}"
        added = self._api.post(path, files={"file": ("me.png", picture("PNG"))}).raise_for_status()
        return {"file": str(added.json()["id"]), "draft": draft}

    def upload_of_partner(self) -> Parameters:
        fields = {"filename": "scan.png", "document": DOCUMENT, "draft": self.draft_of_partner()["draft"]}
        metadata = ",".join(f"{name} {base64.b64encode(value.encode()).decode()}" for name, value in fields.items())
        headers = {"Tus-Resumable": "1.0.0", "Upload-Length": "1000", "Upload-Metadata": metadata}
        begun = self._api.post("/api/v1/uploads", headers=headers).raise_for_status()
        return {"upload": begun.headers["Location"].rpartition("/")[2]}

    def _send(self, path: str, **body: Any) -> dict[str, Any]:
        sent: dict[str, Any] = self._api.post(f"/api/v1/{path}", json=body).raise_for_status().json()
        return sent
