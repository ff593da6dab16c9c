"""Makes the objects of `routes.yaml` that belong to a person, in states in which their routes have an effect.

Each method makes the object that the table calls by its name, and returns the URL parameters that name it.
"""

from __future__ import annotations

import base64
import re
import uuid
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from typing import Any

import httpx2

from cli.demo import joint_case_story
from cli.demo.staff_actions import hand_in_photo
from cli.demo.stories import DEPARTMENT, ITEM
from services.identity.demo import PARTICULARS
from tests.access_matrix.callers import Caller, sign_in_again
from tests.access_matrix.objects import Parameters
from tests.support.factories.case_actions import act_and_confirm
from tests.support.factories.sample_files import picture
from tests.support.servers.processes import wait_until

DOCUMENT = "photo"
REQUESTING_ITEM, REQUESTED_DOCUMENT = "sole-trader", "residence-permit"
"""An item of another department, and a document that it needs. `civil-affairs` is asked for this document."""
ITEMS = ("residence-permit", "elderly-card", "birth-registration", "sole-trader")
REGISTERED, IN_REGISTER = "birth-registration", "birth-certificate"


class PersonalObjects:
    """Makes objects that belong to the person `owner`. `officer` does the work of the department on them."""

    item, document_code = ITEM, DOCUMENT

    def __init__(self, owner: Caller, officer: Caller, id_number: str, run_nightly_job: Callable[[], None]) -> None:
        self._owner, self._officer, self._id_number = owner, officer, id_number
        self._run_nightly_job = run_nightly_job
        self._drafts: list[str] = []
        self._asked_for: list[str] = []

    def case(self) -> Parameters:
        return {"number": self._file(), "document": self.document_code, "sequence": "1", "step": "accept"}

    def case_notice(self) -> Parameters:
        number = self._file()
        return {"number": number, "sequence": str(self._act(number, "accept")["sequence"])}

    def case_to_correct(self) -> Parameters:
        number = self._file()
        missing = [{"document": self.document_code}]
        self._work(f"cases/{number}", action="request_correction", note="It is blurred.", missing=missing)
        return {"number": number, "document": self.document_code}

    def rated_case(self) -> Parameters:
        """Make a case with a bad rating under the person's name, and the rectification of this rating."""
        number, closing = self._close()
        shown = self._picture()
        payload = {"score": 1, "comment": "Nobody was there.", "pictures": [shown]}
        self._send(f"cases/{number}/encounters/{closing}/rating", **payload)
        followed = self._read(f"cases/{number}/rating")["rectification"]
        # the rating of a closing is named by the number of its case
        of_rating = {"matter": number, "picture": shown}
        return {"number": number, "sequence": str(closing), "rectification": str(followed)} | of_rating

    rectification = rating = rated_case

    def anonymous_rating(self) -> Parameters:
        """Make an anonymous rating. It is named by the number of its rectification."""
        number, closing = self._close()
        known, shown = self._anonymous(), self._picture()
        payload = {"score": 1, "comment": "Nobody was there.", "pictures": [shown], "is_anonymous": True}
        self._send(f"cases/{number}/encounters/{closing}/rating", **payload)
        self._run_nightly_job()
        [made] = self._anonymous() - known
        return {"rectification": made, "matter": made, "picture": shown}

    def _anonymous(self) -> set[str]:
        listed = self._officer.api.get("/api/v1/rectifications", params={"show": "all", "limit": 100})
        return {each["id"] for each in listed.raise_for_status().json()["items"] if each["is_anonymous"]}

    def result(self) -> Parameters:
        """Make a case with a result and its file. Nobody has asked a second officer to confirm anything, so whoever
        may answer such a request gets the response that there is none."""
        number, permit = self._file(), {"file": ("permit.png", picture("PNG"))}
        self._act(number, "accept")
        _json_of(self._officer.api.post(f"/api/v1/cases/{number}/result/file", files=permit))
        self._act(number, "approve")
        return {"number": number, "request": str(uuid.uuid4())}

    def certificate(self) -> Parameters:
        return {"number": str(self._read(f"cases/{self._close()[0]}/result/details")["number"])}

    def joint_case(self) -> Parameters:
        form = self._example(joint_case_story.ITEM)
        filed = self._send("joint-cases", item=joint_case_story.ITEM, form=form)
        return {"number": str(filed["number"]), "part": joint_case_story.CARD, "document": joint_case_story.CARDS}

    def draft(self) -> Parameters:
        return {"draft": self._begin(self.item), "document": self.document_code, "group": "1"}

    def document(self) -> Parameters:
        """Make the document of a case. People who work on the case may read it."""
        return {"file": self._upload(f"cases/{self._file()}/documents?document={self.document_code}"), "sheet": "1"}

    def document_of_draft(self) -> Parameters:
        draft = self.draft()["draft"]
        return {"file": self._upload(f"drafts/{draft}/documents?document={self.document_code}"), "draft": draft}

    def draft_with_register(self) -> Parameters:
        """Make a draft whose form can be filled in by a register of births."""
        return {"draft": self._begin(REGISTERED), "document": IN_REGISTER}

    def upload(self) -> Parameters:
        """Begin an upload of which no byte has arrived."""
        fields = {"filename": "scan.png", "document": self.document_code, "draft": self.draft()["draft"]}
        metadata = ",".join(f"{name} {base64.b64encode(value.encode()).decode()}" for name, value in fields.items())
        headers = {"Tus-Resumable": "1.0.0", "Upload-Length": "1000", "Upload-Metadata": metadata}
        begun = self._owner.api.post("/api/v1/uploads", headers=headers).raise_for_status()
        return {"upload": begun.headers["Location"].rpartition("/")[2]}

    def evidence(self) -> Parameters:
        """Make evidence for a case of another department. `civil-affairs` was asked for it."""
        number = self._file(REQUESTING_ITEM, id_number=self._id_number)
        evidence_request = self._send(f"cases/{number}/evidence/{REQUESTED_DOCUMENT}", action="consent")
        return {
            "number": number,
            "document": REQUESTED_DOCUMENT,
            "id": str(evidence_request["id"]),
            "request": str(evidence_request["id"]),
        }

    evidence_request = evidence

    def mandate(self) -> Parameters:
        """Make a mandate that was offered to `citizen2`."""
        until = datetime.now(UTC).date() + timedelta(days=30)
        given = self._send("mandates", agent="citizen2", item=ITEM, until=f"{until}")
        return {"mandate": str(given["id"])}

    def mandate_request(self) -> Parameters:
        """Make a request for a mandate, to the person with the phone number of `citizen2`. Each request is about
        another service, because a second one for the same service would have no effect."""
        assert self._owner.browser is not None
        self._asked_for.append(ITEMS[len(self._asked_for)])
        payload = {"phone": str(PARTICULARS["citizen2"].phone), "item": self._asked_for[-1]}
        response = self._owner.browser.post("/account/mandates/ask", data=payload)
        return {"request": response.headers["location"].rpartition("/")[2]}

    def message(self) -> Parameters:
        shown = self._picture()
        payload = {"kind": "question", "text": "When do you open?", "department": DEPARTMENT, "public": True}
        message = str(self._send("messages", **payload, pictures=[shown])["id"])
        return {"message": message, "matter": message, "picture": shown}

    def news(self) -> Parameters:
        """Return an entry of the inbox."""
        return {"entry": str(wait_until("there is news", lambda: self._read("inbox")["items"])[0]["id"])}

    def notice(self) -> Parameters:
        """Make a notice about a change of the account, which its owner can refuse."""

        def find() -> str | None:
            return next((each["notice"] for each in self._read("inbox?limit=100")["items"] if each["notice"]), None)

        sign_in_again(self._owner)
        return {"notice": wait_until("the notice is there", find)}

    def session(self) -> Parameters:
        """Make a session in another browser than the one that calls."""
        sign_in_again(self._owner)
        assert self._owner.browser is not None
        page = self._owner.browser.get("/account/sessions").raise_for_status().text
        return {"session": re.findall(r'name="id" value="([^"]+)"', page)[0]}

    def data_access(self) -> Parameters:
        """Make an entry of the access log, which says who has read the person's data."""
        self._officer.api.get(f"/api/v1/cases/{self._file()}").raise_for_status()
        return {
            "entry": str(wait_until("the access is in the log", lambda: self._read("access-log")["items"])[0]["id"])
        }

    def close(self) -> None:
        """Delete the drafts, because a person can have only a limited number of them."""
        for draft in self._drafts:
            self._owner.api.delete(f"/api/v1/drafts/{draft}")

    def _begin(self, item: str) -> str:
        self._drafts.append(str(self._send("drafts", item=item, form={})["id"]))
        return self._drafts[-1]

    def _file(self, item: str = ITEM, **answers: str) -> str:
        return str(self._send("cases", item=item, form=self._example(item) | answers)["number"])

    def _close(self) -> tuple[str, int]:
        """File a case and let it be closed. Return its number, and the sequence of its closing."""
        number = self._file()
        self._act(number, "accept")
        return number, int(self._act(number, "approve")["sequence"])

    def _picture(self) -> str:
        return self._upload("pictures")

    def _example(self, item: str) -> dict[str, Any]:
        return dict(self._read(f"items/{item}")["example"])

    def _read(self, path: str) -> dict[str, Any]:
        return dict(self._owner.api.get(f"/api/v1/{path}").raise_for_status().json())

    def _send(self, path: str, **payload: Any) -> dict[str, Any]:
        return _json_of(self._owner.api.post(f"/api/v1/{path}", json=payload))

    def _act(self, number: str, action: str) -> dict[str, Any]:
        if action == "approve" and self.document_code == DOCUMENT:
            hand_in_photo(self._owner.api, number)
        return _json_of(act_and_confirm(self._officer.api, number, action))

    def _work(self, path: str, **payload: Any) -> dict[str, Any]:
        return _json_of(self._officer.api.post(f"/api/v1/{path}/actions", json=payload))

    def _upload(self, path: str) -> str:
        scan = {"file": ("scan.png", picture("PNG"), "image/png")}
        return str(_json_of(self._owner.api.post(f"/api/v1/{path}", files=scan))["id"])


def _json_of(response: httpx2.Response) -> dict[str, Any]:
    assert response.is_success, f"{response.request.url}: {response.text}"
    return dict(response.json())
