"""Makes the objects of `routes.yaml` that belong to `civil-affairs` or to the platform's own staff."""

from __future__ import annotations

import re
import uuid
from collections.abc import Callable, Mapping

import httpx2

from cli.demo import offers
from cli.demo.stories import ITEM
from services.identity.demo import PARTICULARS
from tests.access_matrix.callers import Caller
from tests.access_matrix.objects import Parameters
from tests.support.e2e import form_editor
from tests.support.factories.sample_files import picture
from tests.support.servers.processes import wait_until

FORM_ITEM = "TEST-MATRIX-FORM"
BULLETINS = "/department/bulletins"
NAMES = {"en": "Information desk", "zh-Hans": "咨询台", "zh-Hant": "諮詢台"}
TEXTS = {"kind": "policy", "title-en": "Free buses", "text-en": "From May on."}
POSTAL_ADDRESS = {
    "addressee": "陈晓明",
    "street": "人民路12号",
    "region": "四川省",
    "postal_code": "638000",
    "country": "CN",
}


class OfficeObjects:
    """Makes objects that belong to a department or to the platform's own staff. `hook` is a URL that accepts webhooks.
    `register` makes a client of somebody else, and returns its id."""

    def __init__(self, callers: Mapping[str, Caller], hook: str, register: Callable[[], str]) -> None:
        self._callers, self._hook, self._register = callers, hook, register

    def place(self) -> Parameters:
        return {
            "place": _last_segment(self._post("officer", "/department/places", region="511602", sure="yes", **NAMES))
        }

    def bulletin(self) -> Parameters:
        """Make the draft of a bulletin, with a file."""
        page = f"{BULLETINS}/{uuid.uuid4()}"
        self._post("officer", f"{page}/edit", revision="0", **TEXTS)
        files = {"description": (None, "A bus"), "file": ("bus.png", picture("PNG"))}
        _redirect_location(self._browser("officer").post(f"{page}/files", files=files))
        [file, *_] = _ids_after(self._browser("officer").get(page), f"{page}/files/")
        # a post that does not exist, because no site is configured to which bulletins could be posted
        return {"bulletin": _last_segment(page), "file": file, "post": str(uuid.uuid4())}

    def item_review(self) -> Parameters:
        return self.item_forms() | {"view": "form"}

    def listed_item(self) -> Parameters:
        return {"code": offers.ITEM}

    def offer_list(self) -> Parameters:
        return {"offer_list": offers.LIST_ID, "line": "3"}

    def bundle(self) -> Parameters:
        return {"code": "birth"}

    def item_forms(self) -> Parameters:
        return {"code": "elderly-card"}

    def imported_item(self) -> Parameters:
        return {"code": FORM_ITEM, "view": "form"}

    def paper_form(self) -> Parameters:
        file = form_editor.attach_blank(
            self._browser("supervisor"), FORM_ITEM, form_editor.make_blank("养蜂登记申请表")
        )
        self._post("supervisor", f"{form_editor.FORMS}/{file}/read")
        return {"file": file}

    def standard_text(self) -> Parameters:
        payload = {"texts": {"en": {"title": "Lease", "text": "Please hand in the lease."}}}
        added = self._callers["supervisor"].api.post("/api/v1/standard-texts", json=payload).raise_for_status()
        return {"text": added.json()["id"]}

    def subscription(self) -> Parameters:
        """Make a subscription for which an event was delivered. There is also a request for its dead letters, although
        it has none."""
        client, name = self._callers["program"].api, f"hook-{uuid.uuid4().hex[:12]}"
        payload = {"name": name, "delivery": "webhook", "url": self._hook, "filter": {"items": [ITEM]}}
        client.post("/api/v1/subscriptions", json=payload).raise_for_status()
        path = f"/api/v1/subscriptions/{name}"
        wait_until("it is active", lambda: client.get(path).json()["status"] == "active")
        client.post(f"{path}/test").raise_for_status()
        [sent, *_] = wait_until("it is sent", lambda: client.get(f"{path}/deliveries").json()["items"])
        settling = client.post(f"{path}/dead-letters", json={"action": "retry"}).raise_for_status().json()
        return {"name": name, "delivery": str(sent["id"]), "request": settling["id"]}

    def queue(self) -> Parameters:
        """Make a queue, and a client that reads it."""
        name = f"queue-{uuid.uuid4().hex[:12]}"
        payload = {"name": name, "filter": {"items": [ITEM]}}
        self._callers["program"].api.post("/api/v1/subscriptions", json=payload).raise_for_status()
        form = {"action": "add-client", "client_name": name}
        page = self._browser("supervisor").post(f"/department/subscriptions/{name}", data=form).raise_for_status()
        [client_id] = re.findall(r"ONEHALL_CLIENT_ID=([\w-]+)", page.text)
        return {"name": name, "client_id": client_id}

    def letters(self) -> Parameters:
        """Make a batch of letters for a citizen who has chosen to get letters."""
        citizen = self._callers["citizen"].api
        self._post("citizen", "/account/postal-address", **POSTAL_ADDRESS)
        before = citizen.get("/api/v1/preferences").raise_for_status().json()
        preferences = {name: before[name] for name in ("locale", "channels", "topics")}
        by_letter = preferences | {"topics": {"progress": ["letter"]}}
        citizen.put("/api/v1/preferences", json=by_letter).raise_for_status()
        try:
            form = citizen.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
            citizen.post("/api/v1/cases", json={"item": ITEM, "form": form}).raise_for_status()
            return {"batch": wait_until("there is a letter to print", self._batch)}
        finally:
            citizen.put("/api/v1/preferences", json=preferences).raise_for_status()

    def _batch(self) -> str | None:
        page = "/department/letters"
        self._post("officer", f"{page}/batches")
        return next(iter(_ids_after(self._browser("officer").get(page), f"{page}/batches/")), None)

    def asked_case(self) -> Parameters:
        """Make a case on which the officers of another department are asked for an opinion."""
        citizen = self._callers["citizen"].api
        form = citizen.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
        number = citizen.post("/api/v1/cases", json={"item": ITEM, "form": form}).raise_for_status().json()["number"]
        # a department can be asked if somebody there has opened the worklist
        self._browser("other-officer").get("/work").raise_for_status()
        page = f"/cases/{number}/opinions"
        [until] = re.findall(r'type="date" value="([0-9-]+)"', self._browser("officer").get(page).text)
        self._post("officer", page, to="market-regulation", question="Is there a licence?", until=until)
        return {
            "number": number,
            "opinion": _ids_after(self._browser("officer").get(f"/cases/{number}"), f"{page}/")[0],
        }

    def member(self) -> Parameters:
        """Return an account of staff."""
        found = self._post("operator", "/operator/staff/find", username="officer3")
        return {"subject": _last_segment(found), "change": "enable"}

    def managed_client(self) -> Parameters:
        """Make a website, which is enabled already. Nobody may edit a client that has registered itself."""
        client_id = f"museum-{uuid.uuid4().hex[:12]}"
        form = {"id": client_id, "name": "Museum", "redirect_uris": "https://museum.example/callback"}
        self._browser("operator").post("/operator/clients/new/website", data=form).raise_for_status()
        return {"client_id": client_id, "change": "enable"}

    def person(self) -> Parameters:
        """Return a citizen, with the subject that API clients use and the ID number that clerks use."""

        def list_filed() -> list[dict[str, str]]:
            response = self._callers["citizen"].api.get("/api/v1/cases", params={"limit": 1})
            return list(response.raise_for_status().json()["items"])

        # other objects are made at the same time, and the first of them that is a case names its applicant
        [filed] = wait_until("the citizen has a case", list_filed)
        id_number = str(PARTICULARS["citizen"].id_number)
        return {"subject": filed["applicant"], "id_number": id_number, "reference": str(uuid.uuid4())}

    def report(self) -> Parameters:
        """Make a citizen's report that asks why somebody has accessed their data."""

        def list_accesses() -> list[str]:
            log = self._callers["citizen"].api.get("/api/v1/access-log", params={"limit": 100})
            return [each["id"] for each in log.raise_for_status().json()["items"] if each["role"] != "program"]

        # officers work on other objects at the same time, and their accesses reach the log a moment later
        [entry, *_] = wait_until("somebody has looked", list_accesses)
        self._post("citizen", f"/account/access-log/{entry}/report", reason="Why was this?")
        page = "/auditor/reports"
        return {"report": _ids_after(self._browser("auditor").get(page), f"{page}/")[0]}

    def client(self) -> Parameters:
        return {"client_id": self._register()}

    def _browser(self, person: str) -> httpx2.Client:
        browser = self._callers[person].browser
        assert browser is not None, f"{person} has no browser"
        return browser

    def _post(self, person: str, path: str, **form: str) -> str:
        """Post a form as this person. Return the URL to which the response redirects."""
        return _redirect_location(self._browser(person).post(path, data=form))


def _redirect_location(response: httpx2.Response) -> str:
    assert response.has_redirect_location, f"{response.request.url}: {response.status_code} {response.text}"
    return str(response.headers["Location"])


def _last_segment(path: str) -> str:
    return path.rpartition("/")[2]


def _ids_after(page: httpx2.Response, before: str) -> list[str]:
    """Return the ids that follow `before` in the URLs on a page."""
    return re.findall(rf"{re.escape(before)}([0-9a-f-]+)", page.text)
