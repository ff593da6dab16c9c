"""RPC errors: exceptions that a service can raise for its caller in another process, where they have the same class.

Nameko sends only the `args` of an exception. So every error takes JSON values as positional arguments, and passes them
on unchanged. `ERROR_OF_PATH` finds the class for the path that was sent. An error that is missing there is a bug in the
service and no response, so its text is only logged.
"""

from __future__ import annotations

from typing import Any, TypedDict


class Fault(TypedDict):
    """One validation error in what somebody has sent: where it is, as a JSON pointer (RFC 6901), the rule that is
    broken, and the value of this rule."""

    pointer: str
    rule: str
    value: Any


class ServiceError(Exception):
    """The base class of all errors that a service raises for its caller."""

    @classmethod
    def path(cls) -> str:
        """Return the `exc_path` of RPC replies. It starts below the package `onehall`."""
        return f"{cls.__module__.removeprefix('onehall.')}.{cls.__qualname__}"


class NotFound(ServiceError):
    """Raised when something does not exist, or when the caller may not know that it exists. Args: the kind of thing
    (`case`, `item`, ...), its name.

    If a `draft` was filed, two more args say what it has become: `case` or `joint case`, and the number.
    They also say that what was asked for as a `case` is a `joint case`.
    """


SECOND_OFFICER = "second-officer"
"""An argument of `NotPermitted`: the caller may do this together with a colleague."""


SIGNATURE = "signature"
"""An argument of `NotPermitted`: the office's rule leaves this decision to a signer."""

SIGNER = "signer"
"""An argument of `NotPermitted`: under the office's signing rule, only a signer may confirm this."""

ANOTHER_OFFICER = "another-officer"
"""An argument of `NotPermitted`: the caller has done the previous step, and this one needs somebody else."""


ASSIGNMENT = "assignment"
"""An argument of `NotPermitted`: the case is not, or no longer, assigned to the department's own system."""


APPLICANT = "applicant"
"""An argument of `NotPermitted`: only the applicant may still do this, and no longer the partner that has filed."""


OTHER_HALL = "other-hall"
"""An argument of `NotPermitted`: the clerk's hall does not serve the case. They need the person's visit, or their whole
phone or ID number."""


ELSEWHERE = "elsewhere"
"""An argument of `NotPermitted`: another department or region handles the case."""


COUNTER_ONLY = "counter-only"
"""An argument of `NotPermitted`: this item is filed only at a counter."""

NO_AGENTS = "no-agents"
"""An argument of `NotPermitted`: nobody can apply for this item for another person."""

ANSWER_WITHHELD = "answer-withheld"
"""An argument of `NotPermitted`: the caller sees an enquiry's case, but may not read the answer."""

PERSONS_ONLY = "persons-only"
"""An argument of `NotPermitted`: companies cannot apply for this item."""

DEREGISTERED = "deregistered"
"""An argument of `NotPermitted`: the company is deregistered, so it cannot apply."""

ONLY_RESULT = "only-result"
"""The third argument of `NotFound` for a case: the caller holds its certificate, and may open only that."""

EXTERNAL_CASE = "external-case"
"""The third argument of `NotFound` for a case: another site has reported it, and the caller may read that report."""

OUTSIDE_MANDATE = "mandate"
"""An argument of `NotPermitted`, followed by the item: the agent needs a mandate that covers it."""

VERIFIED_IDENTITY = "verified-identity"
"""An argument of `NotPermitted`: the item demands a verified identity, and the person who files has none."""

VERIFIED_APPLICANT = "verified-applicant"
"""An argument of `NotPermitted`: the item demands a verified identity, and the represented person has none."""

SITE_TOKEN = "site-token"  # noqa: S105
"""An argument of `NotPermitted`: only the own token of a department's site reports and removes its cases."""

OTHER_SITE = "other-site"
"""An argument of `NotPermitted`: the service does not name the reporting client, or belongs to another department."""

OWN_CASE = "own-case"
"""An argument of `NotPermitted`: the officer is a guardian or an agent of the applicant, so a colleague has to act."""


class NotPermitted(ServiceError):
    """Raised when the caller may see something, but may not do this with it. Args: the action, and perhaps
    `SECOND_OFFICER`, `SIGNATURE`, `ANOTHER_OFFICER`, `ASSIGNMENT`, `APPLICANT`, `ELSEWHERE`, `OTHER_HALL` or
    `OWN_CASE`."""


DAMAGED_PHOTO = "damaged-photo"
"""An argument of `ActionNotAllowed`, in place of the status: a certificate cannot be made, because its photo is
damaged."""

UNSEALED = "unsealed"
"""An argument of `ActionNotAllowed`, in place of the status: a document has no electronic seal yet."""


class ActionNotAllowed(ServiceError):
    """Raised when an action is not possible in the present status. Args: the action, the status, and what the caller
    may do now. The last one is missing if the RPC takes no `action`."""


class CorrectionAlreadyRequested(ServiceError):
    """Raised when a correction is requested for the second time. It can be requested only once, for everything that is
    missing. Args: the case number, and what the caller may do now."""


class CaseChanged(ServiceError):
    """Optimistic locking: raised when somebody else has changed the case since the caller read it. Read it again, then
    decide. Args: the case number, its present version, and what has happened since (`sequence`, `at`, `event` and
    `actor` of each entry)."""


class VersionNeeded(ServiceError):
    """Optimistic locking: raised when an action needs the version of the case that the caller has read. The status does
    not show whether somebody else has changed the case. Args: the action."""


class InvalidInput(ServiceError):
    """Raised when something that the caller has sent is wrong. Args: a list of `Fault`, one for each validation
    error."""

    @property
    def faults(self) -> list[Fault]:
        return list(self.args[0])


class IdempotencyKeyReused(ServiceError):
    """Raised when an idempotency key was used before for another request. Args: the key."""


class ItemNotOnline(ServiceError):
    """Raised when a service item cannot be applied for on this platform. The catalogue says who offers it. Args: the
    item's code."""


class NotFiledHere(ServiceError):
    """Raised when a service item cannot be applied for at counters of this region. Args: the item's code, the
    department and the region that decide, the name of this region in our languages, the names of its halls."""


class ItemIsJoint(ServiceError):
    """Raised when a single case is filed for an item whose form files several items at once, as a joint case. Args: the
    item's code."""


class ItemVersionOutdated(ServiceError):
    """Raised when the form that was filled in belongs to an older version of the service item. Args: the item's code,
    the version that is published now."""


class DraftChanged(ServiceError):
    """Optimistic locking: raised when a draft has changed since the caller read it. Args: the draft, its present
    revision."""


class TooManyDrafts(ServiceError):
    """Raised when a person has as many drafts as they may have. Args: this number."""


class UploadMoved(ServiceError):
    """Raised when the next chunk of a resumable upload does not begin at the offset where the last one ended. Args: how
    many bytes have arrived. The next chunk must begin there."""


class TooManyUploads(ServiceError):
    """Raised when a person has as many unfinished uploads as they may have. Args: this number."""


class CaseAlreadyRated(ServiceError):
    """Raised when a case was rated already. Args: the case number."""


class RatingStands(ServiceError):
    """Raised when a rating can no longer be changed, because a day has passed. Args: the case number."""


class CaseNotClosed(ServiceError):
    """Raised when somebody rates a case that is not closed yet. Args: the case number."""


class SignInRefused(ServiceError):
    """Raised when somebody cannot sign in. It has no args, because a stranger must not learn the reason."""


class TooManyAttempts(ServiceError):
    """Raised when a rate limit is exceeded: somebody has tried something too often. Args: after how many seconds it may
    be tried again. This is the same for existing and unknown accounts."""


class SessionEnded(ServiceError):
    """Raised when a session is unknown, ended or expired, so that the person must sign in again. It has no args."""


class StepUpRequired(ServiceError):
    """Step-up authentication: raised when the person must prove better who they are (RFC 9470). Args: the level of
    assurance (`acr`) that is needed. That of the access token is lower."""


class SignInTooOld(ServiceError):
    """Raised when the person signed in too long ago for an action that changes how they sign in, or only silently
    (`Actor.is_silent`). They must sign in again with all factors, and then repeat it. It has no args."""


class UsernameTaken(ServiceError):
    """Raised when a user name belongs to somebody else. Args: the user name."""


class SubscriptionNameTaken(ServiceError):
    """Raised when the name of a subscription is in use: by another subscription, or by one that has ended but whose
    queue still exists. Args: the name."""


class SubscriptionEnded(ServiceError):
    """Raised when a subscription has ended, so that it gets no more events. Args: the name."""


class TooManySubscriptions(ServiceError):
    """Raised when an owner has as many subscriptions as they may have. Args: this number."""


class TooManyNewSubscriptions(ServiceError):
    """Raised when an owner has made too many subscriptions in 24 hours. Args: how many are allowed."""


class AgreementNeeded(ServiceError):
    """Raised when somebody asks for events of other departments without an agreement that allows it. Args: these
    departments (`*` for all)."""


class FilingNotAgreed(ServiceError):
    """Raised when a partner files a case without an agreement that names the service item. Args: the item."""


class ConsentNeeded(ServiceError):
    """Raised when a site reports a new case of somebody who has not consented. It has no args, because the site must
    not learn whether the person has an account."""


class ReportConflict(ServiceError):
    """Raised when a site reports a version of its case again, with other content. Args: the version."""


class ExternalCaseRemoved(ServiceError):
    """Raised when a site reports a case that was removed. It has no args, because the site must not learn whether the
    person has closed their account."""


class TooManyExternalCases(ServiceError):
    """Raised when a site has reported too many new cases for one person. Args: how many are allowed at once."""


class TooManyStatusChanges(ServiceError):
    """Raised when a site has changed the status of one case too often. Args: how many changes are allowed at once."""


class ReplayUnderWay(ServiceError):
    """Raised when somebody requests a replay of a subscription while one is running. Only one such request can run at a
    time. Args: the subscription's name."""


class ReplayTooSoon(ServiceError):
    """Raised when somebody requests another replay of a subscription too soon. Args: how many seconds must lie between
    two such requests."""


class TooManyWaiting(ServiceError):
    """Raised when somebody requests a replay of a subscription, but too many events are waiting in its queue. Args: how
    many may wait."""


class DeadLettersInHand(ServiceError):
    """Raised when the dead letters of a subscription are being redriven or dropped already. Only one such request can
    run at a time. Args: the subscription's name."""


class LocalRunsOnly(ServiceError):
    """Raised when something is possible only on a local platform. It is for the first steps of developers, and would
    disturb real work. It has no args."""


class DeliveryNotFailed(ServiceError):
    """Raised when somebody wants to retry a webhook delivery that has not failed. Args: the delivery, its status."""


class WebhookTestUnderWay(ServiceError):
    """Raised when a test event is already being sent to a subscription. Args: the subscription."""


class WebhookJustResumed(ServiceError):
    """Raised when a webhook was resumed a few seconds ago, and cannot be resumed again so soon. Args: the
    subscription."""


class BulletinActionNotAllowed(ServiceError):
    """Raised when an action on a bulletin is not possible in its present status. Args: the action, the status."""


class BulletinChanged(ServiceError):
    """Optimistic locking: raised when somebody else has changed the bulletin since the caller read it. Read it again,
    then decide. Args: the bulletin, its present revision."""


class TextChanged(ServiceError):
    """Optimistic locking: raised when somebody else has changed a text since the caller read it. Read it again, then
    decide. Args: the kind of thing (`text`, `message`, `rectification`), its name, its present revision."""


class BulletinIsOwn(ServiceError):
    """Raised when somebody wants to approve a bulletin that they have written themselves. Args: the bulletin."""


class UnreadableForm(ServiceError):
    """Raised when a filed form that the request needs is missing or damaged, or its key is lost. An empty form in its
    place could let a benefit be paid twice. Args: a description for the log."""


class ServiceUnavailable(ServiceError):
    """Raised when a part of the platform does not respond. The request may be retried later. Args: the part (`cases`,
    `database`, ...)."""


ERROR_OF_PATH: dict[str, type[ServiceError]] = {
    error.path(): error
    for error in (
        NotFound,
        NotPermitted,
        ActionNotAllowed,
        CorrectionAlreadyRequested,
        CaseChanged,
        VersionNeeded,
        InvalidInput,
        IdempotencyKeyReused,
        ItemNotOnline,
        NotFiledHere,
        ItemIsJoint,
        ItemVersionOutdated,
        DraftChanged,
        TooManyDrafts,
        UploadMoved,
        TooManyUploads,
        CaseAlreadyRated,
        RatingStands,
        CaseNotClosed,
        SignInRefused,
        TooManyAttempts,
        SessionEnded,
        StepUpRequired,
        SignInTooOld,
        UsernameTaken,
        SubscriptionNameTaken,
        SubscriptionEnded,
        TooManySubscriptions,
        TooManyNewSubscriptions,
        AgreementNeeded,
        FilingNotAgreed,
        ConsentNeeded,
        ReportConflict,
        ExternalCaseRemoved,
        TooManyExternalCases,
        TooManyStatusChanges,
        ReplayUnderWay,
        ReplayTooSoon,
        TooManyWaiting,
        DeadLettersInHand,
        LocalRunsOnly,
        DeliveryNotFailed,
        WebhookTestUnderWay,
        WebhookJustResumed,
        BulletinActionNotAllowed,
        BulletinChanged,
        TextChanged,
        BulletinIsOwn,
        UnreadableForm,
        ServiceUnavailable,
    )
}
