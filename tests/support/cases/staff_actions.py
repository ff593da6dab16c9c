"""Staff who answer what `cases` asks before an action, for tests that are about something else."""

from chassis.domain.confirmed_warnings import list_unconfirmed
from onehall.contracts.action_warnings import DAY_OFF, NOTHING_LISTED, SAME_DAY, SAME_TIME
from onehall.contracts.errors import InvalidInput
from services.cases.casework.one_step_decision import act_or_decide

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


def act_as_staff(tx, number, action, *, details=None, **options):
    """Do an action in an open transaction."""
    return send_as_staff(lambda sent: act_or_decide(tx, number, action, details=sent, **options), details)


def _answer(error):
    if all(fault["rule"] == "original" for fault in error.faults):
        return {"seen": [fault["value"] for fault in error.faults]}
    warnings = list_unconfirmed(error)
    if warnings and _ROUTINE_WARNINGS.issuperset(warnings):
        return {"confirmed": warnings}
    return {}
