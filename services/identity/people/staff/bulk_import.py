"""Imports staff from the rows of a sheet: finds what differs, and saves a batch of it.

Each call compares the whole sheet with the accounts again. So repeating it finishes an import, also an interrupted one.
The number of statements does not depend on the number of rows.
"""

from __future__ import annotations

import string
import uuid
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import asdict, dataclass, field, replace

from chassis.db.database import Session
from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.staff_import import (
    MAX_ROWS,
    StaffDifference,
    StaffError,
    StaffField,
    StaffImportResult,
    StaffNote,
    StaffRow,
)
from onehall.contracts.city import PostCount
from onehall.contracts.errors import Fault, InvalidInput
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions.domain import Reason
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.accounts.roles import Post, in_order
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.transaction import Call, Transaction
from services.identity.people.staff import bulk_store, commands, import_validation, invitations, new_staff, onboarding
from services.identity.people.staff.import_matching import Known, Matching, choose_usernames, wished_usernames
from services.identity.people.staff.import_validation import Person, error

BATCH = 2_000
"""How many differences one call saves, so that it ends well within the timeout of an RPC."""

_ADDRESSES: tuple[StaffField, ...] = ("phone", "email")
_POST: tuple[StaffField, ...] = ("roles", "department", "hall", "region")


@dataclass(frozen=True, slots=True)
class _Step:
    """Adds `person`, disables `known`, or changes the `fields` of `known` to those of `person`."""

    username: str
    name: str
    person: Person | None = None
    known: Known | None = None
    fields: Sequence[StaffField] = ()

    @property
    def invites(self) -> bool:
        """A previous address may be a stranger's, so its invitation ends. A new phone number does not matter to
        somebody who was invited by email."""
        if self.known is None:
            return True
        return "email" in self.fields or ("phone" in self.fields and self.known.email is None)

    def difference(self) -> StaffDifference:
        person, known = self.person, self.known
        before: dict[StaffField, str] = {}
        if known is not None:
            had = asdict(known.post) | {"roles": ",".join(known.post.roles)}
            had |= {"name": known.name, "staff_number": known.staff_number}
            shown: Sequence[StaffField] = self.fields if person else ("department",)
            before = {each: had[each] or "" for each in shown if each in had}
        return {
            "row": person.row if person else None,
            "username": self.username,
            "name": self.name,
            "change": "added" if self.known is None else "changed" if person else "disabled",
            "fields": list(self.fields),
            "before": before,
            "invitation": ("mail" if person.email else "sms" if person.phone else "print")
            if person and self.invites
            else None,
        }


@dataclass
class _Plan:
    errors: list[StaffError]
    steps: list[_Step] = field(default_factory=list)
    notes: list[StaffNote] = field(default_factory=list)


def import_staff(
    call: Call, rows: Sequence[StaffRow], *, dry_run: bool = False, disable_missing: bool = False
) -> StaffImportResult:
    """Compare a whole sheet with the accounts, and save up to `BATCH` differences, unless it has an error.

    Raise `InvalidInput` if it has more than `MAX_ROWS` rows, or none although the missing are to be disabled.
    """
    if len(rows) > MAX_ROWS:
        raise InvalidInput([Fault(pointer="/rows", rule="maxItems", value=MAX_ROWS)])
    if disable_missing and not rows:
        raise InvalidInput([Fault(pointer="/rows", rule="minItems", value=1)])
    people, errors = call.offload(import_validation.read, rows)
    with call.transaction() as tx:
        if not dry_run:
            # also makes two imports of one sheet wait for each other, so that nobody gets two accounts
            identity_store.lock_owners(tx.session)
        matching = call.offload(Matching, people, _load(tx.session), tx.keys.vault)
        plan = _Plan([*errors, *matching.errors, *_organisation_errors(tx.session, people)])
        _plan_additions(call, tx.session, plan, people, matching)
        call.offload(_plan_changes, plan, matching)
        plan.steps.sort(key=lambda step: step.person.row if step.person else 0)
        unchanged = len(matching.accounts) - sum(step.known is not None for step in plan.steps)
        missing = [known for known in matching.unlisted.values() if not known.is_disabled and not known.is_external]
        if disable_missing:
            missing.sort(key=lambda known: known.username)
            plan.steps += [_Step(known.username, known.name, known=known) for known in missing]
        remaining = 0 if dry_run or plan.errors else len(plan.steps) - _save(tx, plan.steps[:BATCH])
    return {
        "differences": [step.difference() for step in plan.steps],
        "errors": sorted(plan.errors, key=lambda each: each["row"]),
        "notes": sorted(plan.notes, key=lambda each: each["row"]),
        "unchanged": unchanged,
        "missing": len(missing),
        "remaining": remaining,
        "post_changes": _count_post_changes(plan.steps),
    }


def _count_post_changes(steps: Sequence[_Step]) -> list[PostCount]:
    changes = Counter[Post]()
    for step in steps:
        if step.known and (step.known.is_disabled or (step.person and set(_POST).isdisjoint(step.fields))):
            continue
        if step.known:
            changes[step.known.post] -= 1
        if step.person:
            changes[step.person.post] += 1
    return [post.count(people) for post, people in changes.items() if people]


def _load(session: Session, subjects: Collection[str] | None = None) -> list[Known]:
    return [
        Known(subject, username, name, Post(tuple(roles), department, hall, region), *more)
        for subject, username, name, roles, department, hall, region, *more in bulk_store.list_staff(session, subjects)
    ]


def _organisation_errors(session: Session, people: Sequence[Person]) -> list[StaffError]:
    names = {client.organisation for client in identity_store.list_owned_clients(session)} - {None}
    return [error(each.row, "department", "organisation") for each in people if each.post.department in names]


def _plan_additions(call: Call, session: Session, plan: _Plan, people: Sequence[Person], matching: Matching) -> None:
    named = [(person.username, person) for person in people if person.username and person not in matching.accounts]
    wishes = call.offload(list, map(wished_usernames, matching.newcomers))
    candidates = {*(username for username, _ in named), *(username for wished in wishes for username in wished)}
    taken = bulk_store.list_usernames(session, {username.rstrip(string.digits) for username in candidates})
    for username, person in named:
        if username in taken or not import_validation.is_usable(username, person):
            plan.errors.append(error(person.row, "username", "taken" if username in taken else "format"))
    chosen = choose_usernames(wishes, taken | {username for username, _ in named})
    for username, person in (*named, *zip(chosen, matching.newcomers, strict=True)):
        plan.errors += import_validation.post_errors(person.row, person.post)
        plan.steps.append(_Step(username, person.name, person))


def _plan_changes(plan: _Plan, matching: Matching) -> None:
    for row, known in matching.accounts.items():
        retained = {kind: getattr(known.post, kind) for kind in row.keeps}
        person = replace(row, post=replace(row.post, **retained)) if retained else row
        plan.errors += import_validation.post_errors(person.row, person.post)
        if known.is_protected:
            plan.errors.append(error(person.row, "username", "protected_account"))
            continue
        if known.is_disabled:
            plan.notes.append({"row": person.row, "field": "name", "rule": "stays_disabled"})
            continue
        fields = _differing(plan, person, known, matching)
        if fields and known.is_external:
            plan.errors.append(error(person.row, fields[0], "external_account"))
        elif "name" in fields and known.assurance > 1:
            plan.errors.append(error(person.row, "name", "verified_name"))
        elif fields:
            plan.steps.append(_Step(known.username, person.name, person, known, fields))


def _differing(plan: _Plan, person: Person, known: Known, matching: Matching) -> list[StaffField]:
    fields: list[StaffField] = [] if is_same_name(person.name, known.name) else ["name"]
    fields += ["staff_number"] if matching.differs("staff_number", person, known) and not known.is_external else []
    for kind in _ADDRESSES:
        if not matching.differs(kind, person, known):
            continue
        if known.is_invited:
            fields.append(kind)
        else:
            # whoever can change the addresses of an account that is in use can take it over
            plan.notes.append({"row": person.row, "field": kind, "rule": "keeps_confirmed"})
    has = replace(known.post, roles=in_order(known.post.roles))
    return fields + [each for each in _POST if getattr(person.post, each) != getattr(has, each)]


def _save(tx: Transaction, steps: Sequence[_Step]) -> int:
    """Return how many steps were saved. One whose account somebody has just changed is left to the next call."""
    subjects = [step.known.subject for step in steps if step.known]
    bulk_store.lock(tx.session, subjects)
    still = set(_load(tx.session, subjects))
    changed = [(step, step.known) for step in steps if step.known is not None and step.known in still]
    new = [
        onboarding.NewMember(
            Account(
                *(str(uuid.uuid4()), step.username, step.name),
                roles=person.post.roles,
                department=person.post.department,
                hall=person.post.hall,
                region=person.post.region,
            ),
            Particulars(phone=person.phone, email=person.email),
            person.staff_number,
        )
        for step in steps
        if step.known is None and (person := step.person)
    ]
    _change(tx, changed)
    return len(changed) + len(onboarding.open_accounts(tx, new))


def _change(tx: Transaction, changed: Sequence[tuple[_Step, Known]]) -> None:
    """Do for many accounts what `commands.grant`, `revoke` and `disable` do for one."""
    rows, addresses, events, log = [], {}, [], {}
    disabled, moved, promoted = list[str](), list[str](), list[str]()
    arrived: dict[str, Post] = {}
    for step, known in changed:
        subject, person = known.subject, step.person
        post = person.post if person else known.post
        number = (person and person.staff_number) or known.staff_number
        details = {"name": step.name if "name" in step.fields else known.name, "staff_number": number}
        rows.append(asdict(post) | details | {"subject": subject, "disabled_at": None if person else tx.now})
        if person is None:
            disabled.append(subject)
            events.append(commands.post_event(subject, Post(), has_left=True))
            log[subject] = "disabled"
            continue
        addresses[subject] = Particulars(**{kind: getattr(person, kind) for kind in _ADDRESSES if kind in step.fields})
        log[subject] = "details-changed"
        if not set(step.fields).isdisjoint(_POST):
            has_moved = known.post.department not in (None, post.department)
            gained = set(post.roles) - set(known.post.roles)
            has_lost = not gained and not has_moved and "roles" in step.fields
            events.append(commands.post_event(subject, post, has_left=has_moved or post.needs_reassignment(known.post)))
            log[subject] = f"{'revoked' if has_lost else 'granted'} {post.words}"
            moved += [subject] if has_moved else []
            promoted += [subject] if gained else []
            if post.has_gained(known.post):
                arrived[subject] = post
    bulk_store.change_accounts(tx.session, rows)
    onboarding.save_addresses(tx, addresses)
    invited_again = [known.subject for step, known in changed if step.invites]
    invitations.invite(tx, invited_again)
    new_staff.record_credentials(tx, invited_again, "invitation")
    sessions.end_sessions_of_all(tx, disabled, Reason.DISABLED)
    sessions.end_sessions_of_all(tx, moved, Reason.LEFT)
    sessions.end_apps_of_all(tx, promoted)
    commands.publish(tx, events)
    commands.record_changes(tx, log)
    new_staff.record(tx, arrived)
