"""Events about people's accounts, and about how these are protected."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import Event


@dataclass(frozen=True, slots=True)
class AccountEvent(Event):
    """An event about one account. `account` is its id (`sub`)."""

    source = "identity"

    account: str

    @property
    def subject(self) -> str:
        return self.account


class AccountRegistered(AccountEvent):
    """Somebody has registered a new account, and can sign in to it."""

    type = "account.registered"


class SignedIn(AccountEvent):
    """Somebody signed in with a password, which opened a new browser session. The envelope names the `channel`."""

    type = "account.signed-in"


class DetailsClaimed(AccountEvent):
    """Somebody else claimed this account's ID number, phone or email address as their own, and was refused."""

    type = "account.details-claimed"


class AccountRenamed(AccountEvent):
    """A clerk has replaced the account's name with the one on its owner's identity document."""

    type = "account.renamed"


class GuardianAdded(AccountEvent):
    """A clerk has recorded a guardian for the owner of this account."""

    type = "account.guardian-added"


class CoGuardianAdded(AccountEvent):
    """A clerk has recorded a further guardian for a ward of this account's owner."""

    type = "account.co-guardian-added"


class GuardianshipWaiting(AccountEvent):
    """A guardianship opens nothing until a second clerk confirms it. The owner of this account is its ward or its
    guardian."""

    type = "account.guardianship-waiting"


class GuardianshipCountersigned(AccountEvent):
    """A second clerk has confirmed that the owner of this account is somebody's guardian."""

    type = "account.guardianship-countersigned"


@dataclass(frozen=True, slots=True)
class WardCasesHeld(Event):
    """The guardian of this account's owner cannot act, so the open cases do not lapse up to the day `until`. If
    there are several such events for an account, the earliest day counts."""

    type = "ward.cases-held"
    source = "identity"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str
    until: str

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class GuardianshipToCheck(Event):
    """A guardianship waits for a second clerk, and the owner of this account can be that clerk."""

    type = "work.guardianship-to-check"
    source = "identity"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class MandateAgreed(Event):
    """The owner of this account has asked somebody for a mandate, and that person has agreed."""

    type = "mandate.agreed"
    source = "identity"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class MandateOffered(Event):
    """Somebody offers the owner of this account a mandate. `channels` is `all`, or `inbox` if no message is to be
    sent."""

    type = "mandate.offered"
    source = "identity"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str
    channels: str

    @property
    def subject(self) -> str:
        return self.notice


class GuardianshipEnded(AccountEvent):
    """A clerk has ended a guardianship. The owner of this account is the ward, or was one of the ward's guardians."""

    type = "account.guardianship-ended"


class AccountClosed(AccountEvent):
    """The account was closed: nobody can sign in to it, and nothing more is sent to its owner."""

    type = "account.closed"


@dataclass(frozen=True, slots=True)
class AccountErased(Event):
    """The owner has closed `account`, so services delete what they keep only for the owner's use.

    Unlike `account.closed`, it is a `subject` of its own, so it reaches services that get no other events of the
    account. It is published again once the account's last access token has expired.
    """

    type = "account.erased"
    source = "identity"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class AccountsJoined(Event):
    """Two accounts of one person were merged. `account` has taken over everything of `former`, which has ended.

    Each of these events is a `subject` of its own.
    """

    type = "accounts.joined"
    source = "identity"
    needs_no_turn = True
    is_private = True

    notice: str
    former: str
    account: str

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class SecurityChanged(AccountEvent):
    """The protection of an account has changed: `change` is `password-changed`, `totp-added`, `recovery-begun`, ...

    `contracts.security` has all values. `alert` is the id of the notice to the owner. `notify` asks `identity` for the
    addresses of the notice, and for what the owner can do with it. `ways` are the kinds of addresses that it goes to,
    separated by spaces; `-` for none. `language` is the one in which the owner has recovered the account, and `-` after
    other changes.
    """

    type = "account.security-changed"

    change: str
    alert: str
    ways: str = "-"
    language: str = "-"


@dataclass(frozen=True, slots=True)
class CodeIssued(Event):
    """A one-time code (OTP) has to be sent to a `mail` address or by `sms`.

    `challenge` is the id by which `notify` asks for the code and the address. It reveals neither of them.
    """

    type = "code.issued"
    source = "identity"
    is_alone = True

    challenge: str
    address_kind: str

    @property
    def subject(self) -> str:
        return self.challenge
