"""The codes of the access log, the audit log of data access: who accessed a citizen's data, which data, and why. The
log contains no free text."""

from __future__ import annotations

from typing import Final

# codes for who accessed the data, besides the roles of staff
PROGRAM: Final = "program"
"""In the access log: the data was read by a department's or the platform's own client, which authenticates as
itself."""
PARTNER: Final = "partner"
"""In the access log: the data was read by the client of an organisation that files for the citizen, such as a bank."""
CLIENT: Final = "client"
"""In the access log: the data was read by a third-party client to which the citizen gave access, and which is not the
platform's own."""
AGENT: Final = "agent"
"""In the access log: the data was read by somebody whom the citizen authorised, or by a guardian."""
SELF: Final = "self"
"""In the access log: the data was read by the citizen. This is logged only where it matters to know whether it was
really them."""
ROLES: Final = ("clerk", "officer", "operator", "auditor", PROGRAM, PARTNER, CLIENT, AGENT, SELF)

# codes for what they accessed
CASE: Final = "case"
CASE_FILE: Final = "case-file"
"""In the access log: somebody downloaded the whole record of a case. Each download is an entry."""
ERASURE: Final = "erasure"
"""In the access log: one of the two officers who have decided to erase a file or text of a case."""
HISTORY: Final = "history"
DOCUMENT: Final = "document"
DRAFT: Final = "draft"
RESULT: Final = "result"
"""In the access log: somebody read the certificate or decision that a case has led to."""
EVIDENCE: Final = "evidence"
RECORD: Final = "record"
"""In the access log: somebody read the citizen's record in a department's register, or a proof of it."""
RATING: Final = "rating"
RECTIFICATION: Final = "rectification"
"""In the access log: somebody read what a department has done after a bad rating."""
MESSAGE: Final = "message"
"""In the access log: somebody read a message that the citizen has written to a department."""
DELIVERIES: Final = "deliveries"
"""In the access log: somebody saw which messages the citizen got, and when. They did not see the texts."""
CONTACT: Final = "contact"
PROFILE: Final = "profile"
IDENTITY: Final = "identity"
"""In the access log: somebody was given an access token with which they can act for the citizen."""
LOOK_UP: Final = "look-up"
"""In the access log: somebody searched for an ID number, a phone number or a name, and found the citizen's account."""
ACCOUNT: Final = "account"
"""In the access log: a clerk opened the account for the person, changed its name, or joined two accounts of the
person. Nobody has read data."""
ACCESS_LOG: Final = "access-log"
MANDATE: Final = "mandate"
EXPORT: Final = "export"
"""In the access log: somebody got a file with all data of the citizen."""
STAFF: Final = "staff"
"""In the access log: an account of staff was added or disabled, or its rights were changed. Nobody has read data.
`detail` says what has changed."""
SIGN_IN: Final = "sign-in"
"""In the access log: a member of staff signed in. `detail` has the method and the IP address."""
SIGN_IN_FAILED: Final = "sign-in-failed"
"""In the access log: somebody failed to sign in to a staff account. It need not have been its owner."""
SIGN_INS: Final = (SIGN_IN, SIGN_IN_FAILED)
WHATS: Final = (
    *(CASE, HISTORY, DOCUMENT, DRAFT, EVIDENCE, CONTACT, PROFILE, IDENTITY, LOOK_UP, ACCESS_LOG, MANDATE),
    ERASURE,
    RESULT,
    RECORD,
    CASE_FILE,
    STAFF,
    EXPORT,
    ACCOUNT,
    *(RATING, RECTIFICATION, MESSAGE, DELIVERIES),
    *SIGN_INS,
)

# codes for why they accessed it
HANDLING: Final = "handling"
COUNTER: Final = "counter"
TELEPHONE: Final = "telephone"
COMPLAINT: Final = "complaint"
SUPERVISION: Final = "supervision"
AUDIT: Final = "audit"
AUTOMATIC: Final = "automatic"
DELIVERY: Final = "delivery"
CONSENTED: Final = "consented"
ON_BEHALF: Final = "on-behalf"
OWN_REQUEST: Final = "own-request"
ADMINISTRATION: Final = "administration"
AUTHENTICATION: Final = "authentication"
STAFF_PURPOSES: Final = (HANDLING, COUNTER, TELEPHONE, COMPLAINT, SUPERVISION)
"""The purposes that staff can choose from when they say why they access a citizen's data."""
PURPOSES: Final = (
    *STAFF_PURPOSES,
    AUDIT,
    AUTOMATIC,
    DELIVERY,
    CONSENTED,
    ON_BEHALF,
    ADMINISTRATION,
    OWN_REQUEST,
    AUTHENTICATION,
)

# codes for how they accessed it, besides the channels
COMMAND_LINE: Final = "command-line"
