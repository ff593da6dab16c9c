"""The rate limit rules: how often each thing may be tried, such as a password. `chassis.db.rate_limits` explains what a
`Rule` means and what is stored for it.

One-time codes, and sign-ins that wait for a second factor, are invalidated after five wrong attempts. There are so few
possible codes that a refilling rate limit would let somebody guess one in the end.
"""

from __future__ import annotations

from datetime import timedelta

from chassis.db.rate_limits import Rule

SIGN_IN_ACCOUNT = Rule("sign-in-account", 10, timedelta(minutes=2))
"""The limit for wrong passwords for one account, whichever of its names was typed in. Browsers with which the owner has
signed in before are not counted here."""

SIGN_IN_DEVICE = Rule("sign-in-device", 10, timedelta(minutes=2))
"""The limit for wrong passwords from one browser with which the account's owner has signed in before. It has its own
count, so that strangers cannot lock the owner out there (OWASP, Slow Down Online Guessing Attacks with Device
Cookies)."""

SIGN_IN_IP = Rule("sign-in-address", 100, timedelta(seconds=15))
"""The limit for wrong passwords from one IP address, for all accounts together. It is high, because all people in a
hall have the same IP address."""

SIGN_IN_CODE = Rule("sign-in-code", 5, timedelta(minutes=12))
"""The limit for codes that are sent instead of a password, for each name that was typed in. Strangers can ask for such
codes, too."""

KNOWLEDGE = Rule("knowledge", 5, timedelta(hours=12))
"""The limit for wrong answers to the question how a person's ID number ends, for one account. Only somebody who has the
person's phone is asked. If they know the day of birth, they have 500 possibilities to try."""

KNOWLEDGE_IP = Rule("knowledge-address", 50, timedelta(minutes=1))
"""The limit for wrong answers at kiosks to the question how a person's ID number ends, from one IP address and for all
accounts together. All kiosks of a hall have the same IP address."""

KNOWLEDGE_OF_ALL = Rule("knowledge-of-all", 1_000, timedelta(seconds=10))
"""The limit for wrong answers to the question how a person's ID number ends, for all kiosks and accounts together. Each
account has only five attempts, so only somebody who reads the text messages of many people can reach this limit. After
that, people must sign in to a kiosk with a QR code."""

PASSWORD_AGAIN = Rule("password-again", 10, timedelta(minutes=2))
"""The limit for wrong passwords for one account, where a person who is already signed in must enter their password
again."""

SECOND_FACTOR = Rule("second-factor", 20, timedelta(minutes=3))
"""The limit for wrong codes of six digits for one account, in all its sign-ins together.

Three codes are valid at a time, so the chance to guess one in the first hour is about one in 8,000. Only somebody who
has the password can try. If the limit is reached, the owner can still sign in with a passkey or a recovery code.
"""

PASSKEY_IP = Rule("passkey-address", 300, timedelta(seconds=1))
"""The limit for sign-ins with a passkey that are begun from one IP address. All people in a hall have the same IP
address."""

CLIENT = Rule("client", 20, timedelta(minutes=1))
"""The limit for failed authentications of one client from one IP address. Each IP address has its own count, so nobody
can lock the client out from another one."""

PROTOCOL_IP = Rule("protocol-address", 300, timedelta(seconds=1))
"""The limit for refused requests from one IP address at the OAuth endpoints for clients."""

CODES_IP = Rule("codes-address", 500, timedelta(seconds=30))
"""The limit for one-time codes that were requested from one IP address and that nobody has entered, for all people
together.

All people in a school's Wi-Fi or in a mobile network have the same IP address. With this limit, 250 of them can ask at
the same moment for codes to their phone and their email address.
"""

RECOVERY_IP = Rule("recovery-address", 50, timedelta(minutes=3))
"""The limit for wrong codes from one IP address, for recovering accounts and for answering security notices."""

RECOVERY_ACCOUNT = Rule("recovery-account", 5, timedelta(hours=1))
"""The limit for attempts to recover one account, by the name that was typed in."""

RECOVERY_COUNTER = Rule("recovery-counter", 10, timedelta(minutes=20))
"""The limit for accounts that one clerk recovers at the counter. A clerk cannot serve more people, and cannot take over
many accounts unnoticed."""

COUNTER_ACCOUNT = Rule("counter-account", 60, timedelta(minutes=2))
"""The limit for accounts that one clerk opens for people who have none. It is more than a clerk needs in a day, but too
few to open accounts for a whole list of numbers."""

HALL_ACCOUNTS = Rule("hall-accounts", 600, timedelta(seconds=10))
"""The limit for accounts that all clerks of one hall together open for people who have none."""

PARTNER_NAMES = Rule("partner-names", 60, timedelta(minutes=10))
"""The limit for ID numbers with a wrong name that one partner sends. Some are normal, because people give a wrong
number or write their name in another way. But the partner must not find out who has which number."""

PARTNER_PERSON = Rule("partner-person", 5, timedelta(hours=12))
"""The limit for wrong names that one partner sends for the same ID number."""

ACCESS_DISPUTE = Rule("look-report", 10, timedelta(hours=2))
"""The limit for entries of the access log that one citizen reports as wrong. There is a limit because auditors read
every report."""

STAFF_CHANGE = Rule("staff-change", 60, timedelta(minutes=1))
"""The limit for changes to staff accounts and clients that one person makes on the pages."""

PERSON_SEARCH = Rule("person-search", 30, timedelta(minutes=1))
"""The limit for ID numbers for which one member of staff searches cases. It is enough for the people who come, but too
few to try out numbers."""

MANDATE_REQUEST = Rule("mandate-request", 10, timedelta(hours=3))
"""The limit for how often one person can ask others for a mandate, or offer them one."""

COMPANY_INVITATION = Rule("company-invitation", 20, timedelta(days=1) / 20)
"""The limit for invitations of one company."""

COMPANY_CLAIM = Rule("company-claim", 5, timedelta(days=1) / 5)
"""The limit for companies that one person claims to represent, and for which the register names somebody else."""

REQUESTED_PHONE = Rule("requested-phone", 2, timedelta(hours=24))
"""The limit for text messages to one phone number which ask its owner for a mandate, or offer one. It counts the
requests of all people together.

If the limit is reached, the request is still made, but no message is sent. The owner of the number finds the request
after signing in.
"""

RULES = (
    SIGN_IN_ACCOUNT,
    SIGN_IN_DEVICE,
    SIGN_IN_IP,
    SIGN_IN_CODE,
    KNOWLEDGE,
    KNOWLEDGE_IP,
    KNOWLEDGE_OF_ALL,
    PASSWORD_AGAIN,
    SECOND_FACTOR,
    PASSKEY_IP,
    CLIENT,
    PROTOCOL_IP,
    CODES_IP,
    RECOVERY_IP,
    RECOVERY_ACCOUNT,
    RECOVERY_COUNTER,
    COUNTER_ACCOUNT,
    HALL_ACCOUNTS,
    PARTNER_NAMES,
    PARTNER_PERSON,
    ACCESS_DISPUTE,
    STAFF_CHANGE,
    PERSON_SEARCH,
    MANDATE_REQUEST,
    REQUESTED_PHONE,
)
