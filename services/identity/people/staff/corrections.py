"""Corrects the name, the email address and the phone number of a member of staff.

Whoever gets an account's invitation can take the account over. So a correction is logged, ends every invitation and
recovery, and is reported to the department's supervisors and to the owner. A new address is not confirmed, so it gets
no code for signing in or for a recovery until the owner has confirmed it.
"""

from __future__ import annotations

from typing import Any, Final

from chassis.domain.responses.staff_changes import StaffAddress, StaffContacts, StaffDetails
from onehall.contracts import security, typed
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from services.identity.authentication.auth_factors import store as factors
from services.identity.authentication.otp.domain import CHANNEL_OF
from services.identity.authentication.security_notices import commands as notices
from services.identity.authentication.security_notices import store as notice_store
from services.identity.core import store as identity_store
from services.identity.core.identifiers import store as identifiers
from services.identity.core.identifiers.domain import EMAIL, PHONE, Particulars, mask, normalize_all
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Transaction
from services.identity.people.account_recovery import waiting_period
from services.identity.people.staff import bulk_store, commands, invitations, new_staff, role_mapping_store
from services.identity.people.staff.import_validation import MAX_NAME

_NOTICES: Final = {EMAIL: security.MAIL_CHANGED, PHONE: security.PHONE_CHANGED}


def get_contacts(tx: Transaction, subject: str) -> StaffContacts:
    return StaffContacts(
        email=_show_address(tx, subject, EMAIL),
        phone=_show_address(tx, subject, PHONE),
        is_external=role_mapping_store.get_given(tx.session, subject) is not None,
    )


def _show_address(tx: Transaction, subject: str, kind: str) -> StaffAddress | None:
    address = identifiers.get_address(tx.session, tx.keys.vault, subject, kind)
    if address is None:
        return None
    if address.is_confirmed:
        return StaffAddress(value=mask(kind, address.value), is_confirmed=True)
    return StaffAddress(value=address.value, is_confirmed=False)


def correct(tx: Transaction, subject: str, details: StaffDetails) -> bool:
    """Save the details, and return whether any of them differs. Somebody who has not accepted their invitation gets a
    new one. Raise `InvalidInput`, `NotFound` for a citizen, and `NotPermitted` for the caller's own account or one that
    an office's login maintains."""
    if subject == tx.actor.subject:
        raise NotPermitted("manage_own_account")
    # the locks are taken in the order in which somebody who sets a password takes them
    factors.lock_all_pending(tx.session, subject)
    waiting_period.lock(tx.session, subject)
    bulk_store.lock(tx.session, [subject])
    found = bulk_store.list_staff(tx.session, [subject])
    if not found:
        raise NotFound("account", subject)
    member = found[0]
    if member.is_external:
        raise NotPermitted("manage_staff")
    name = typed.text(details["name"])
    entered, errors = normalize_all(Particulars(email=typed.text(details["email"]), phone=typed.text(details["phone"])))
    if name != member.name:
        errors += _list_name_errors(name, is_verified=member.assurance > 1)
    if errors:
        raise InvalidInput(errors)
    addresses = _list_changed_addresses(tx, subject, entered)
    if name == member.name and not addresses:
        return False
    waiting_period.cancel(tx.session, subject)
    # the address of somebody who is only invited may be a stranger's, who must not be able to lock the account
    is_notified = not member.is_invited
    # a new address may be mistyped, and the code in a notice would let a stranger lock the account
    new_channels = [CHANNEL_OF[kind] for kind in addresses]
    for kind, value in addresses.items():
        previous = _replace_address(tx, subject, kind, value)
        if is_notified or previous is not None:
            notices.notify_change(tx, subject, _NOTICES[kind], previous=previous, except_channels=new_channels)
    if name != member.name:
        identity_store.set_name(tx.session, subject, name)
        if is_notified:
            notices.notify_change(tx, subject, security.NAME_CORRECTED, except_channels=new_channels)
    commands.record_change(tx, subject, "details-changed")
    new_staff.record_credentials(tx, [subject], "details")
    if member.is_invited and not member.is_disabled:
        invitations.invite(tx, [subject])
    return True


def _list_name_errors(name: str, *, is_verified: bool) -> list[Fault]:
    if is_verified:
        return [Fault(pointer="/name", rule="verifiedName", value=None)]
    if not name:
        return [Fault(pointer="/name", rule="required", value=None)]
    if len(name) > MAX_NAME:
        return [Fault(pointer="/name", rule="maxLength", value=MAX_NAME)]
    if not is_text(name):
        return [Fault(pointer="/name", rule="characters", value=None)]
    return []


def _list_changed_addresses(tx: Transaction, subject: str, entered: Particulars) -> dict[str, str | None]:
    """Return the new value of each kind of address that changes. None removes the address."""
    changed: dict[str, str | None] = {}
    for kind, value in ((EMAIL, entered.email or None), (PHONE, entered.phone or None)):
        known = identifiers.get_address(tx.session, tx.keys.vault, subject, kind)
        if value is None:
            if known is not None and not known.is_confirmed:
                changed[kind] = value
        elif known is None or known.value != value:
            changed[kind] = value
    return changed


def _replace_address(tx: Transaction, subject: str, kind: str, value: str | None) -> Any | None:
    """Return the row of the replaced address, if its owner had confirmed it."""
    previous = notice_store.get_identifier(tx.session, subject, kind)
    if previous is not None and previous.confirmed_at is None:
        # a mistyped address gets no notice
        previous = None
    if value is None:
        identifiers.remove_identifier(tx.session, subject, kind)
    else:
        identifiers.save(tx.session, tx.keys.vault, subject, Particulars(**{kind: value}))
    # codes go only to confirmed addresses, so this factor would lock its owner out
    factors.remove_code_factor(tx.session, subject, CHANNEL_OF[kind])
    return previous
