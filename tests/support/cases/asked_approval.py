"""Adds to an approval what its refusals ask for (`Driver.supplies`)."""

import copy
import uuid
from dataclasses import replace

from chassis.util import clock
from onehall.contracts.actors import Actor
from onehall.contracts.approval_warnings import NO_SUBJECT
from onehall.contracts.errors import InvalidInput
from services.cases.core.store import load_case
from services.cases.documents.attachments.begin_upload import begin_attachment
from services.cases.documents.attachments.commands import receive_part
from tests.support.factories.id_numbers import new_credit_code

_TICKS = {"amountOrNoSum": "no_sum", "personOrNobody": "concerns_nobody", "draftChecked": "checked"}
_LAST_DAY = "2099-12-31"

ROUTINE = ("printed", NO_SUBJECT, *_TICKS)
"""The photo and the draft's ticks. They confirm no other warning, and grant nothing."""
EVERYTHING = (*ROUTINE, "confirm", "required", "choose", "shorter", "withholdingNeeded")


class AskedApproval:
    def __init__(self, driver, number, officer, at, details):
        self.driver = driver
        self.number = number
        self.officer = officer
        self.at = at
        self.details = {name: copy.deepcopy(value) for name, value in details.items() if value is not None}
        self.answered = []
        self.supplies = set(driver.supplies)
        if "confirmed" in self.details:
            # the test names the warnings itself
            self.supplies.discard("confirm")
        if "confirmed_reason" in self.details:
            self.supplies.discard("required")

    def send(self, call):
        """Repeat the call while its refusal has a fault that can be answered. One that comes again cannot."""
        while True:
            try:
                return call(self.details or None)
            except InvalidInput as refusal:
                faults = [fault for fault in refusal.faults if fault["rule"] in self.supplies]
                if not faults or any(fault in self.answered for fault in faults):
                    raise
            self.answered += faults
            for fault in faults:
                self._answer(fault["pointer"], fault["rule"], fault["value"])

    def _answer(self, pointer, rule, value):
        if rule == "confirm":
            self.details["confirmed"] = [*self.details.get("confirmed", ()), value]
        elif pointer == "/confirmed_reason":
            self.details["confirmed_reason"] = "checked"
        elif rule in _TICKS:
            self._edit(_TICKS[rule], True)
        elif (pointer, rule) == ("/result/concerned/name", "required"):
            self._edit("concerned", {"name": uuid.uuid4().hex})
        elif pointer.startswith("/granted/") and rule == "required":
            self._grant(pointer.removeprefix("/granted/"))
        elif rule == "printed":
            self._upload_photo(value)
        elif rule in ("choose", "shorter"):
            self.details["newer"] = "keep"
        elif rule == "withholdingNeeded":
            self.details["withholding"] = "none"

    def _call(self, entrypoint, *arguments):
        return self.driver.call(entrypoint, *arguments, actor=self.officer, at=self.at)

    def _edit(self, name, value):
        if "result" not in self.details:
            self.details["result"] = {"digest": self._call("get_result_draft", self.number)["digest"]}
        self.details["result"][name] = value

    def _upload_photo(self, document):
        with self.driver.transaction(at=self.at or self.driver.now or clock.now()) as tx:
            hand_in_photo(tx, self.number, document)

    def _grant(self, name):
        file = self._call("get_case_file", self.number)
        field = file["item"]["result"]["granted"]["properties"][name]
        self.details.setdefault("granted", {})[name] = file.get("granted_before", {}).get(name) or _make_value(field)


def tick_no_subject(details):
    """The tick costs no further call, and has no effect on a result that states its subject or needs none."""
    details = details or {}
    return details | {"confirmed": [*(details.get("confirmed") or ()), NO_SUBJECT]}


def hand_in_photo(tx, number, document="photo"):
    """Let the applicant upload a picture that passes its checks."""
    own = replace(tx, actor=Actor(load_case(tx.session, number).applicant, "web", acr=3))
    file = begin_attachment(own, {"number": number}, document, "photo.jpg", 1000)["id"]
    checked = {"media_type": "image/jpeg", "sha256": uuid.uuid4().hex * 2}
    receive_part(own, file, 0, f"{0:012}-{0:016}", 1000, True, checked)


def _make_value(field):
    if field.get("format") == "credit-code":
        return new_credit_code()
    if "x-not-after" in field:
        return "2026-01-05"
    if field.get("format") == "date" and not field.get("examples"):
        return _LAST_DAY
    if field.get("examples") and not field.get("x-unique"):
        return field["examples"][0]
    if field["type"] == "array":
        return field["items"]["enum"][:1]
    if "enum" in field:
        return field["enum"][0]
    if field.get("x-kind") == "amount":
        return "100.00"
    if field["type"] == "string":
        return uuid.uuid4().hex[:12]
    return field.get("minimum", 1)
