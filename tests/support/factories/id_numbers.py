"""ID numbers of people that tests make up."""

import itertools
import secrets
import uuid
from datetime import date, timedelta

from onehall.contracts.credit_codes import credit_code
from onehall.contracts.id_numbers import with_check_digit

_DAYS = itertools.count(secrets.randbelow(25_000))
_SERIALS = itertools.count(secrets.randbelow(1_000))


def new_id_number(born: date | None = None) -> str:
    """Return an ID number that nobody has yet, because two accounts cannot have confirmed the same one. Without a day
    of birth, the person is grown up."""
    born = born or date(1910, 1, 1) + timedelta(days=next(_DAYS) % 25_000)
    return with_check_digit(f"110101{born:%Y%m%d}{next(_SERIALS) % 1_000:03}")


def new_credit_code() -> str:
    """Return an invented credit code. Two licences cannot have the same one."""
    body = f"92511602MA{secrets.randbelow(10**7):07}"
    return next(code for check in "0123456789ABCDEFGHJKLMNPQRTUWXY" if (code := credit_code(body + check)))


def new_invoice_number() -> str:
    """The invoice in a refund's example can be approved only once in a database."""
    return str(uuid.uuid4().int % 10**12 + 10**12)
