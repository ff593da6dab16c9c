"""Credit codes that no other test has used."""

import secrets
import string

from onehall.contracts.credit_codes import credit_code


def new_credit_code() -> str:
    start = f"91511602{secrets.randbelow(10**9):09}"
    return next(code for last in string.digits + string.ascii_uppercase if (code := credit_code(start + last)))
