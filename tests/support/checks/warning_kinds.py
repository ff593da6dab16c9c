"""The kinds of warnings before an approval that the contract declares."""

from onehall.contracts import approval_warnings

NO_WARNINGS = {
    approval_warnings.POINTER,
    approval_warnings.IN_FORM,
    approval_warnings.REASON,
    approval_warnings.PRINT_REASON,
    approval_warnings.ALL_WARNINGS,
}


def list_declared():
    constants = (value for name, value in vars(approval_warnings).items() if name.isupper())
    return {value for value in constants if isinstance(value, str)} - NO_WARNINGS
