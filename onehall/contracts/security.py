"""The codes of security notices: changes of how an account is protected, such as a new password. The event, the notices
to the owner and the pages use them."""

from __future__ import annotations

FACTORS = ("totp", "passkey", "sms", "mail")

RECOVERY_BEGUN, RECOVERY_READY, RECOVERY_CANCELLED = "recovery-begun", "recovery-ready", "recovery-cancelled"
RECOVERY_LINK = "recovery-link"
"""The notice with the link that sets the new password in a password reset (recovery). It goes only to the address with
which the recovery was begun."""

PASSWORD_CHANGED, PASSWORD_RECOVERED = "password-changed", "password-recovered"
MAIL_CHANGED, PHONE_CHANGED = "email-changed", "phone-changed"
NAME_CORRECTED = "name-corrected"
"""The notice that an operator has corrected the name of a member of staff."""
NEW_DEVICE, REFUSED = "new-device", "refused"
AT_KIOSK = "kiosk-sign-in"
"""The notice that somebody signed in at a kiosk without a phone that allowed it. Nothing in the account has changed."""
PASSKEY_COPIED = "passkey-copied"
"""The notice that somebody used a copy of a passkey, and was refused. Nothing in the account has changed."""
CHAT_ADDED = "chat-added"
"""The notice that a chat was connected, for example in WeChat. The owner's messages are sent there, too."""
UPSTREAM_ADDED, UPSTREAM_REMOVED = "upstream-added", "upstream-removed"
"""The notices that the owner can sign in with an external login from now on, or no longer."""
UPSTREAM_REFUSED = "upstream-refused"
"""The notice that nobody was signed in, because an external login suddenly named another ID number. Nothing in the
account has changed."""
RECOVERY_RENEWED = "recovery-renewed"
"""The notice that there are new recovery codes, and that the old ones are no longer valid."""

MANDATE_GIVEN = "mandate-given"
"""The notice that somebody may now act for the owner, or may as soon as they accept."""

CHANGES = (
    PASSWORD_CHANGED,
    *(f"{factor}-{what}" for factor in FACTORS for what in ("added", "removed")),
    PASSKEY_COPIED,
    RECOVERY_RENEWED,
    CHAT_ADDED,
    UPSTREAM_ADDED,
    UPSTREAM_REMOVED,
    UPSTREAM_REFUSED,
    MAIL_CHANGED,
    PHONE_CHANGED,
    NAME_CORRECTED,
    NEW_DEVICE,
    AT_KIOSK,
    MANDATE_GIVEN,
    RECOVERY_BEGUN,
    RECOVERY_READY,
    RECOVERY_LINK,
    RECOVERY_CANCELLED,
    PASSWORD_RECOVERED,
    REFUSED,
)

MAIL, SMS = "mail", "sms"
FORMER = "former"
"""The suffix in the names of addresses that the account had before a change, as in `mail-former`."""
DISPLACED = "displaced"
"""The suffix in the names of addresses that the account has lost because somebody has answered "this was not me". Their
owners are still notified, because that answer may have come from a thief."""

WAYS = (MAIL, SMS, *(f"{way}-{which}" for which in (FORMER, DISPLACED) for way in (MAIL, SMS)))

OBJECTIONS = (RECOVERY_CANCELLED, REFUSED)
"""The notices that somebody has locked the account, or has stopped its recovery. Somebody who answers "this was not me"
to them says that the account is theirs, too. From then on, only a clerk who has seen the identity card can help."""

WITHOUT_CODE = OBJECTIONS
"""The notices that can only be answered with the code in an email or text message, and not in the inbox. Whoever reads
the inbox has signed in, and so has the account."""
