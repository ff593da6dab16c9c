"""Fake registries of evidence for a local platform. They replace the real registers of a hospital and the police, and
respond over HTTP like them. `services.cases.registries` sends them its requests. Nothing leaves this machine.

They run in one process with the register that checks names and ID numbers (`cli.local.fakes.population_registry`).
Each register has its own path and its own client secret.

The hospital knows the births in `BIRTHS`. For any other birth certificate, the first letter of its number decides how
the register behaves, so that you can try each case by hand:

- `U`: it is out of order (503)
- `L`: its rate limit is exceeded (429, `Retry-After`)
- `W`: it responds slowly, after two seconds
- `C`: it responds that it needs the citizen
- `K`: it returns another child with the same number
- `B`: its response breaks the schema
- `M`: it returns a child of the mother who is named in the request
- any other letter: there is no such birth (404)

The police know the household and the identity card of the people in the demo, and of everybody whose ID number says
that they were born in 1891.

The province's library has a certificate of every type for the same people, and for every company. Its lists have two
entries. It is out of order for those who were born in 1892.
"""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from onehall.departments.register.invented_documents import invent_document
from services.identity.demo import ACCOUNTS, PARTICULARS

RETRY_AFTER_SECONDS = 2
SLOW_SECONDS = 2.0
HOSPITAL_SECRET = "onehall-demo-hospital"  # noqa: S105 (known to all, and good here only)
HOUSEHOLDS_SECRET = "onehall-demo-households"  # noqa: S105
LICENCES_SECRET = "onehall-demo-licences"  # noqa: S105
LIBRARY_SECRET = "onehall-demo-library"  # noqa: S105
RECORDS_SECRET = "onehall-demo-records"  # noqa: S105
SECRETS = (
    f"hospital={HOSPITAL_SECRET},households={HOUSEHOLDS_SECRET},licences={LICENCES_SECRET},library={LIBRARY_SECRET},"
    f"social-insurance={RECORDS_SECRET},medical-insurance={RECORDS_SECRET},provident-fund={RECORDS_SECRET}"
)
"""The value of the setting ONEHALL_EVIDENCE_SECRETS with which the platform can sign in to these registers."""

Response = tuple[int, dict[str, Any], dict[str, str]]
Found = Mapping[str, Any]

# the parents' names and ID numbers are those in the example form of `birth-registration`. The father is the citizen of
# the demo, who may let the platform get the certificate
_PARENTS = {
    "mother_name": "陈小梅",
    "mother_id_number": "11010519491231002X",
    "father_name": next(account.name for account in ACCOUNTS if account.username == "citizen"),
    "father_id_number": str(PARTICULARS["citizen"].id_number),
}
BIRTHS: dict[str, dict[str, str]] = {
    "Z510000001": {
        "child_name": "陈安安",
        "child_sex": "female",
        "child_birth_date": "2026-10-20",
        **_PARENTS,
        "hospital": "广安市人民医院",
    },
    "Z510000002": {
        "child_name": "陈平平",
        "child_sex": "male",
        "child_birth_date": "2026-10-21",
        **_PARENTS,
        "hospital": "广安市人民医院",
    },
    "Z510000003": {
        "child_name": "陈乐乐",
        "child_sex": "female",
        "child_birth_date": "2026-11-02",
        **_PARENTS,
        "mother_name": next(account.name for account in ACCOUNTS if account.username == "citizen2"),
        "mother_id_number": str(PARTICULARS["citizen2"].id_number),
        "hospital": "广安市人民医院",
    },
}


@dataclass
class EvidenceRegister:
    """One register of evidence. `find` looks up a record by its kind and the keys in the request, and returns the
    response. Call `answer` only after the client's access token was checked."""

    secret: str
    find: Callable[[str, Mapping[str, str]], Response]
    find_list: Callable[[str, Mapping[str, str]], Response] | None = None
    request_keys: list[str] = field(default_factory=list)
    """The idempotency keys of the requests that this register has received, in their order."""

    def answer(self, body: bytes, key: str) -> Response:
        try:
            request = json.loads(body)
            kind, keys = str(request["kind"]), {str(name): str(value) for name, value in request["keys"].items()}
        except ValueError, KeyError, TypeError, AttributeError:
            return 400, {"error": "invalid_request"}, {}
        self.request_keys.append(key)
        if self.find_list and request.get("accepts_list"):
            return self.find_list(kind, keys)
        return self.find(kind, keys)


def hospital() -> EvidenceRegister:
    return EvidenceRegister(HOSPITAL_SECRET, _find_birth)


def households() -> EvidenceRegister:
    return EvidenceRegister(HOUSEHOLDS_SECRET, _find_household)


def library() -> EvidenceRegister:
    return EvidenceRegister(LIBRARY_SECRET, _find_certificate, partial(_find_certificate, accepts_list=True))


def _find_certificate(kind: str, keys: Mapping[str, str], accepts_list: bool = False) -> Response:
    number = keys.get("id_number", "")
    if number[6:10] == "1892":
        return 503, {"error": "unavailable"}, _RETRY_AFTER
    if kind == "household-register":
        return _find_household(kind, keys)
    name = "示例单位" if "credit_code" in keys else _find_name(number)
    if name is None:
        return 404, {"result": "not-found"}, {}
    found = invent_document({"kind": kind, "keys": keys, "accepts_list": accepts_list}, name)
    return (200 if found["result"] == "provided" else 404), found, {}


def _find_name(number: str) -> str | None:
    names = {str(PARTICULARS[account.username].id_number): account.name for account in ACCOUNTS}
    return names.get(number) or ("陈大山" if number[6:10] == "1891" else None)


def _find_birth(kind: str, keys: Mapping[str, str]) -> Response:
    number, mother = keys.get("certificate_number", ""), keys.get("mother_id_number", "")
    behaves = _BEHAVIOURS.get(number[:1])
    if kind == "birth-medical-certificate" and behaves is not None:
        return behaves({"certificate_number": number, "mother_id_number": mother})
    birth = BIRTHS.get(number)
    # the mother's ID number must match, too. Otherwise anybody who knows a certificate's number could read the record
    if kind != "birth-medical-certificate" or birth is None or birth["mother_id_number"] != mother:
        return 404, {"result": "not-found"}, {}
    return provided(birth | {"certificate_number": number})


def _slow(keys: dict[str, str]) -> Response:
    time.sleep(SLOW_SECONDS)
    return provided(BIRTHS["Z510000001"] | keys)


_RETRY_AFTER = {"Retry-After": str(RETRY_AFTER_SECONDS)}
_BEHAVIOURS: dict[str, Callable[[dict[str, str]], Response]] = {
    "U": lambda keys: (503, {"error": "unavailable"}, _RETRY_AFTER),
    "L": lambda keys: (429, {"error": "too_many_requests"}, _RETRY_AFTER),
    "W": _slow,
    "C": lambda keys: (200, {"result": "needs-citizen"}, {}),
    "K": lambda keys: provided(
        BIRTHS["Z510000001"] | {"child_name": "陈康康", "child_birth_date": "2026-10-19"} | keys
    ),
    "B": lambda keys: provided(keys | {"child_birth_date": "yesterday"}),
    "M": lambda keys: provided(BIRTHS["Z510000001"] | keys),
}


def _find_household(kind: str, keys: Mapping[str, str]) -> Response:
    name = _find_name(keys.get("id_number", ""))
    if name is None:
        return 404, {"result": "not-found"}, {}
    if kind == "resident-identity-card":
        return provided({"full_name": name, "authority": "广安市公安局广安区分局"})
    return provided({"household_number": "511602001", "head_name": name, "address": "四川省广安市广安区建安北路8号"})


def provided(fields: Found) -> Response:
    return 200, {"result": "provided", "fields": dict(fields), "valid_until": None}, {}
