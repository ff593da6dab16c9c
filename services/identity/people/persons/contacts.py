"""Returns the contact details and languages of people, for clients that send them messages."""

from __future__ import annotations

from typing import Any

from chassis.db.prepared_statements import Prepared
from onehall.contracts import access
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.identity.authentication.push_endpoints.commands import addresses_of
from services.identity.core.accounts.roles import usable
from services.identity.core.audit_log.commands import CLIENT_DEDUPLICATION_WINDOW, deduplication_key, record_accesses
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers.store import decrypt_row
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Transaction

_MAX_SUBJECTS = 500
_REACHED_BY = ("email", "phone", "locale", "push", "wechat")

# this statement runs for each message, but the access log gets only one entry a day for an account. So the same
# statement says which accounts have their entry (`is_noted`)
_FIND = Prepared(
    "contacts",
    """
    SELECT account.subject, account.locale, account.name,
        CASE WHEN account.disabled_at IS NULL THEN account.roles ELSE '{}' END AS roles, account.department,
        account.paused_roles, known.kind, known.sealed, known.key_id,
        EXISTS (SELECT FROM postal_addresses WHERE subject = account.subject)
            OR EXISTS (SELECT FROM companies WHERE subject = account.subject AND address <> '') AS has_postal_address,
        EXISTS (SELECT FROM endpoints WHERE subject = account.subject) AS has_endpoints,
        EXISTS (SELECT FROM recently WHERE key = requested.look AND until > :now) AS is_noted,
        (
            SELECT agent FROM mandates WHERE principal = account.subject AND kind = 'guardianship'
                AND accepted_at IS NOT NULL AND ended_at IS NULL AND ends_at > :now
            ORDER BY created_at DESC, id LIMIT 1
        ) AS guardian
    FROM unnest(CAST(:subjects AS text[]), CAST(:looks AS bytea[])) AS requested (subject, look)
    JOIN accounts AS account ON account.subject = requested.subject AND account.closed_at IS NULL
    LEFT JOIN identifiers AS known ON known.subject = account.subject AND known.kind IN ('email', 'phone')
    """,
)


def get_contacts(tx: Transaction, subjects: list[str]) -> dict[str, dict[str, str]]:
    """Return how to reach these people, by account: email address, phone number, language, name, and push endpoints
    (`addresses_of`). Unknown accounts are left out.

    `letter` is `yes` for people with a postal address. The address itself is only given to the officer who prints a
    letter. For staff, `roles` (separated by spaces) and `department` are their present ones.

    A child has an account to which nobody signs in, and no address. Their guardian's addresses are returned instead.

    Only a machine client with the scope `contacts` may call this. Raise `NotPermitted` for others. The scope gives
    access to the data of everybody, so a person must not use it, even if their token contains it. Each person's access
    log gets one entry a day.
    """
    actor = tx.actor
    if not actor.has_scope("contacts") or actor.subject != actor.client:
        raise NotPermitted("get_contacts")
    if len(subjects) > _MAX_SUBJECTS:
        raise InvalidInput([Fault(pointer="/subjects", rule="maxItems", value=_MAX_SUBJECTS)])
    found, guardians = _contacts_of(tx, [subject for subject in subjects if is_text(subject)])
    if guardians:
        theirs, _ = _contacts_of(tx, sorted(set(guardians.values())))
        for ward, guardian in guardians.items():
            found[ward] |= {part: theirs[guardian][part] for part in _REACHED_BY if guardian in theirs}
    return found


def _contacts_of(tx: Transaction, subjects: list[str]) -> tuple[dict[str, dict[str, str]], dict[str, str]]:
    """Return the contacts of these people, and the guardians of those who have neither an email address nor a phone
    number."""
    rows = _find(tx, subjects)
    pushes, chats = addresses_of(tx, {row.subject for row in rows if row.has_endpoints})
    found = {
        row.subject: {
            "email": "",
            "phone": "",
            "locale": row.locale,
            "name": row.name,
            "push": pushes.get(row.subject, ""),
            "wechat": chats.get(row.subject, ""),
            "letter": "yes" if row.has_postal_address else "",
            "roles": " ".join(usable(row.roles, row.paused_roles)),
            "department": row.department or "",
        }
        for row in rows
    }
    for row in rows:
        if row.kind is not None and (value := decrypt_row(tx.keys.vault, row)):
            found[row.subject][row.kind] = value
    is_reached = {subject: bool(contact["email"] or contact["phone"]) for subject, contact in found.items()}
    return found, {row.subject: row.guardian for row in rows if row.guardian and not is_reached[row.subject]}


def _find(tx: Transaction, subjects: list[str]) -> list[Any]:
    """Load the contact data of these accounts. An account has a row for its email address and one for its phone number.
    Add an entry to the access log of each account that has none for this day."""
    data_accesses = {
        subject: DataAccess.by(tx.actor, subject, access.CONTACT, role=access.PROGRAM, purpose=access.DELIVERY)
        for subject in subjects
    }
    keys = [deduplication_key(data_access) for data_access in data_accesses.values()]
    rows = list(_FIND.execute(tx.session, {"subjects": list(data_accesses), "looks": keys, "now": tx.now}))
    unrecorded = {row.subject for row in rows if not row.is_noted}
    record_accesses(tx, [data_accesses[subject] for subject in unrecorded], window=CLIENT_DEDUPLICATION_WINDOW)
    return rows
