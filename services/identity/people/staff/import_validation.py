"""Checks the rows of a sheet of staff, each by itself and against each other."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from chassis.domain.name_comparison import is_same_name, name_key
from chassis.domain.responses.staff_import import StaffError, StaffField, StaffRow, StaffRule
from onehall.contracts import typed
from services.identity.core.accounts.domain import MAX_USERNAME, normalize_username
from services.identity.core.accounts.roles import LEADER, PROTECTED_ROLES, Post, in_order, staff_errors
from services.identity.core.identifiers.domain import EMAIL, PHONE, Particulars, index_key, normalize
from services.identity.core.identifiers.lookup import username_errors
from services.identity.core.text_validation import is_name, is_text

MAX_NAME = 100
_IDENTIFIERS = ("staff_number", PHONE, EMAIL)
_RULES: dict[str, StaffRule] = {"enum": "unknown_role", "needsRole": "needs_officer", "required": "required"}
_FIELDS: dict[str, StaffField] = {"/roles": "roles", "/department": "department", "/hall": "hall", "/region": "region"}
_SPACED = re.compile(r"(?<=[\u3400-\u9fff])\s+(?=[\u3400-\u9fff])")
"""Offices pad a name of two characters with a blank, to align it with those of three."""


@dataclass(frozen=True, slots=True)
class Person:
    """A row in the spelling in which it is stored. `key` is the same for all spellings of the name."""

    row: int
    name: str
    key: str
    post: Post
    username: str | None
    staff_number: str | None
    phone: str | None
    email: str | None
    keeps: tuple[str, ...]


def error(row: int, field: StaffField, rule: StaffRule, /, **values: str) -> StaffError:
    return {"row": row, "field": field, "rule": rule, "values": values}


def workplace(post: Post) -> str | None:
    return post.department or post.hall or post.region


def read(rows: Sequence[StaffRow]) -> tuple[list[Person], list[StaffError]]:
    """Return the people and all errors. A row with an error is among them, too, so that its other errors are found.
    Posts are checked later (`post_errors`), because a part of one may come from the account."""
    errors: list[StaffError] = []
    people = [_read(row, errors) for row in rows]
    return people, [*errors, *_duplicates(people)]


def _read(row: StaffRow, errors: list[StaffError]) -> Person:
    def stored(field: StaffField, entered: str | None, value: str | None) -> str | None:
        if entered and entered.strip() and not value:
            errors.append(error(row["row"], field, "format"))
        return value or None

    name = " ".join(_SPACED.sub("", typed.text(row["name"])).split())
    if not name or len(name) > MAX_NAME or not is_name(name):
        errors.append(error(row["row"], "name", "format" if name else "required"))
    phone, email, number, username = row.get("phone"), row.get("email"), row.get("staff_number"), row.get("username")
    phone = stored("phone", phone, phone and normalize(PHONE, phone))
    email = stored("email", email, email and normalize(EMAIL, email))
    plain = typed.compact(number).casefold() if number else ""
    number = stored("staff_number", number, plain if is_text(plain) and len(plain) <= MAX_USERNAME else None)
    username = stored("username", username, username and normalize_username(typed.text(username)))
    post = Post(
        in_order(row["roles"]), row.get("department") or None, row.get("hall") or None, row.get("region") or None
    )
    # whoever becomes a leader, or ceases to be one, keeps nothing of their previous post
    kinds = ("region",) if LEADER in post.roles else ("department", "hall")
    keeps = tuple(kind for kind in kinds if kind in row.get("keeps", ()))
    return Person(row["row"], name, name_key(name), post, username, number, phone, email, keeps)


def is_usable(username: str, person: Person) -> bool:
    """Return whether a new account may have this user name. It must not look like somebody else's number."""
    return not username_errors(username, Particulars(phone=person.phone, email=person.email))


def post_errors(row: int, post: Post) -> list[StaffError]:
    if not post.roles:
        return [error(row, "roles", "required")]
    if protected := [role for role in post.roles if role in PROTECTED_ROLES]:
        return [error(row, "roles", "protected_role", role=role) for role in protected]
    faults = staff_errors(post.roles, post.department, post.hall, post.region)
    if LEADER in post.roles:
        fields = dict.fromkeys(_FIELDS[fault["pointer"]] for fault in faults)
        return [error(row, field, "leader_region" if field == "region" else "leader_alone") for field in fields]
    if post.region is not None:
        return [error(row, "region", "needs_leader")]
    # a department without a clerk or an officer is a consequence of the wrong role
    return [
        error(row, _FIELDS[each["pointer"]], _RULES.get(each["rule"], "format"), role=str(each["value"]))
        for each in faults
        if each["rule"] != "needsRole" or each["pointer"] == "/roles"
    ]


def _duplicates(people: Iterable[Person]) -> Iterator[StaffError]:
    """Rows with the same name are told apart by the first identifier that both have, or else by their workplace."""
    usernames: dict[str, int] = {}
    names: dict[str, list[str]] = {}
    namesakes: dict[str, dict[tuple[str, ...], dict[tuple[str, str | None], int]]] = {}
    for person in people:
        if person.username:
            if (first := usernames.setdefault(person.username, person.row)) != person.row:
                yield error(person.row, "username", "duplicate", row=str(first))
        elif person.key:
            own = {kind: index_key(kind, value) for kind in _IDENTIFIERS if (value := getattr(person, kind))}
            facts: list[tuple[str, str | None]] = [*own.items(), ("workplace", workplace(person.post))]
            alike = names.setdefault(person.key, [])
            name = next((earlier for earlier in alike if is_same_name(earlier, person.name)), person.name)
            if name not in alike:
                alike.append(name)
            # grouped by the identifiers that they have, so that no two rows need to be compared
            groups = namesakes.setdefault(name, {})
            for kinds, rows in groups.items():
                deciding = next((fact for fact in facts if fact[0] in kinds), facts[-1])
                if deciding in rows:
                    yield error(person.row, "name", "duplicate", row=str(rows[deciding]))
                    break
            else:
                groups.setdefault(tuple(own), {}).update(dict.fromkeys(facts, person.row))
