"""Says in one line why a command has failed."""

from __future__ import annotations

from chassis.db.schema_check import WrongSchema
from cli.common.outage_messages import unavailable
from onehall.contracts.errors import Fault, InvalidInput, NotFound, ServiceError, ServiceUnavailable, UsernameTaken


def describe_error(error: Exception) -> str | None:
    """Return None for an error that is a bug, and needs its traceback."""
    if isinstance(error, ServiceError):
        # the notes are suggestions (`cli.common.suggestions`)
        return _error_message(error) + "".join(getattr(error, "__notes__", ()))
    if isinstance(error, WrongSchema):
        return str(error)
    return None


def _error_message(error: ServiceError) -> str:
    match error:
        case InvalidInput():
            return "; ".join(_validation_message(error_detail) for error_detail in error.faults)
        case NotFound():
            return f"there is no such {error.args[0]}: {error.args[1]}"
        case UsernameTaken():
            return f"the user name {error.args[0]} is taken"
        case ServiceUnavailable():
            return unavailable(error)
    return f"{type(error).__name__}: {' '.join(map(str, error.args))}"


_RULES = {
    "known": "choose one of: {value}",
    "notSubscribable": "choose one of: {value}",
    "matchesNothing": "no service item has all these values together; each of them alone exists",
    "future": "{value} is in the past",
    "alone": "nobody can have the role {value} and another role",
    "needsRole": "this needs one of these roles: {value}",
    "has": "the account does not have the role {value}",
    "required": "this is missing",
    "reportGrants": "the scope cases:report needs both of these: {value}",
    "oneCase": "this is the number of several cases; give the number of one of them",
    "owner": "{value} cannot be used: write small letters, digits and -, and not the name of a department",
    "address": "{value} cannot be used: the address needs https and a host, may have a path, and has no user name",
    "listsOfGovernment": "{value} is no department; only a department's register or a --library gives lists",
    "otherRegister": "{value} is taken: evidence and records need separate entries, which may have the same URL",
    "oneRegister": "the register {value} has this type already; end or change that register first",
    "regionCode": "{value} is no code of a region; write its six digits",
    "no-such-item": "there is no service item {value}",
    "unknown": "this is unknown",
    "unique": "this is already taken",
    "exists": "there is no {value}",
    "enum": "{value} is unknown, or cannot be used with the rest",
    "not": "{value} cannot be used here",
    "format": "the format is wrong ({value})",
    "pattern": "this does not match {value}",
    "characters": "this contains characters that cannot be stored",
    "minItems": "give at least {value}",
    "minLength": "use at least {value} characters",
    "maxLength": "use at most {value} characters",
    "minimum": "the lowest possible value is {value}",
    "maximum": "the highest possible value is {value}",
    "formatMinimum": "the first possible day is {value}",
    "rotation.impossible": "this client has no secret, keeps its own, or gets it from `onehall client platform`",
    "rotation.running": "the previous secret still works; wait until it has ended, or end both with --immediately",
    "password": "this is too easy to guess: many people use it, or it contains the person's own data",
}


def _validation_message(error_detail: Fault) -> str:
    value = error_detail["value"]
    shown = ", ".join(map(str, value)) if isinstance(value, list) else value
    general = _RULES.get(error_detail["rule"], "{value} breaks the rule {rule}")
    rule = _RULES.get(f"{error_detail['rule']}.{shown}", general).format(value=shown, rule=error_detail["rule"])
    return f"{error_detail['pointer'].removeprefix('/')}: {rule}"
