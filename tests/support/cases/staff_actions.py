"""Staff who answer what `cases` asks before an action, for tests that are about something else."""

from functools import partial

from chassis.domain.confirmed_warnings import list_unconfirmed
from onehall.contracts.action_warnings import DAY_OFF, NOTHING_LISTED, SAME_DAY, SAME_TIME
from onehall.contracts.errors import InvalidInput
from services.cases.casework.one_step_decision import act_or_decide
from tests.support.cases.asked_approval import hand_in_photo

_ROUTINE_WARNINGS = {NOTHING_LISTED, DAY_OFF, SAME_DAY, SAME_TIME}


def send_as_staff(send, details=None):
    """Return `send(details)`. If `cases` asks for originals or raises a routine warning, answer and send it again.

    A test of these questions passes `seen` or `confirmed` itself, and gets the error.
    """
    try:
        return send(details)
    except InvalidInput as error:
        answer = _answer(error)
        if not answer or answer.keys() & (details or {}).keys():
            raise
    return send((details or {}) | answer)


def act_as_staff(tx, number, action, *, details=None, command=act_or_decide, **options):
    """Do an action in an open transaction."""
    if action.endswith("approve"):
        return _approve(tx, number, action, details or {}, partial(command, **options))
    return send_as_staff(lambda sent: command(tx, number, action, details=sent, **options), details)


def _approve(tx, number, action, details, command):
    """The applicant hands in a missing photo. Unless the test passes `confirmed`, the officer confirms everything."""

    def send(sent):
        with tx.session.begin_nested():
            return command(tx, number, action, details=sent)

    try:
        return send_as_staff(send, details or None)
    except InvalidInput as error:
        photos = [fault["value"] for fault in error.faults if fault["rule"] == "printed"]
        warnings = list_unconfirmed(error)
        if photos:
            hand_in_photo(tx, number, *photos)
        elif warnings and "confirmed" not in details:
            details = details | {"confirmed": warnings}
        else:
            raise
    return _approve(tx, number, action, details, command)


def _answer(error):
    if all(fault["rule"] == "original" for fault in error.faults):
        return {"seen": [fault["value"] for fault in error.faults]}
    warnings = list_unconfirmed(error)
    if warnings and _ROUTINE_WARNINGS.issuperset(warnings):
        return {"confirmed": warnings}
    return {}
