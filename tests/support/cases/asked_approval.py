"""Adds to an approval what its refusals ask for (`Driver.approve_anyway`)."""

import copy
import uuid
from functools import partial

from onehall.contracts.actors import Actor

_TICKS = {"amountOrNoSum": "no_sum", "personOrNobody": "concerns_nobody", "draftChecked": "checked"}
_CLERK = Actor("carol", "hall", "hall", roles=("clerk",))
_LAST_DAY = "2099-12-31"


class AskedApproval:
    def __init__(self, driver, number, officer, at, details):
        self.driver = driver
        self.number = number
        self.officer = officer
        self.at = at
        self.details = {name: copy.deepcopy(value) for name, value in details.items() if value is not None}
        self.answered = []

    def supply(self, faults):
        """Return whether every fault could be answered. One that comes again cannot."""
        for fault in faults:
            if fault in self.answered or not self._answer(fault["pointer"], fault["rule"], fault["value"]):
                return False
        self.answered += faults
        return True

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
        else:
            return False
        return True

    def _call(self, entrypoint, *arguments):
        return self.driver.call(entrypoint, *arguments, actor=self.officer, at=self.at)

    def _edit(self, name, value):
        if "result" not in self.details:
            self.details["result"] = {"digest": self._call("get_result_draft", self.number)["digest"]}
        self.details["result"][name] = value

    def _grant(self, name):
        file = self._call("get_case_file", self.number)
        field = file["item"]["result"]["granted"]["properties"][name]
        self.details.setdefault("granted", {})[name] = file.get("granted_before", {}).get(name) or _make_value(field)

    def _upload_photo(self, document):
        call = partial(self.driver.call, actor=_CLERK, at=self.at)
        file = call("begin_attachment", {"number": self.number}, document, "photo.jpg", 1000)["id"]
        checked = {"media_type": "image/jpeg", "sha256": uuid.uuid4().hex * 2}
        call("receive_part", file, 0, f"{0:012}-{0:016}", 1000, True, checked)


def _make_value(field):
    if field.get("format") == "date":
        return _LAST_DAY
    if field.get("examples") and not field.get("x-unique"):
        return field["examples"][0]
    if "enum" in field:
        return field["enum"][0]
    if field.get("x-kind") == "amount":
        return "100.00"
    if field["type"] == "string":
        return uuid.uuid4().hex[:12]
    return field.get("minimum", 1)
