"""The sentence for each warning about an approval. Pages and the API say the same."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import Final

from chassis.domain.responses.result_drafts import (
    ANSWER_ABOUT_OTHER,
    ANSWER_AT_COUNTER,
    BALANCE_UNCHECKED,
)
from gateway.i18n import Catalogue
from onehall.contracts.approval_warnings import (
    ABOVE_BALANCE,
    CANCELLED_BEFORE,
    DEAD_APPLICANT,
    DEREGISTERED,
    DISPUTED,
    DOCUMENT_MISSING,
    EARLIER_CASE,
    EFFECT_PROPOSED,
    EMPLOYEE,
    EXTENDS_LICENCE,
    FORM_MISSING,
    GRANTED_BEFORE,
    HISTORY_UNKNOWN,
    HOLDS_LICENCE,
    IN_FORM,
    LATE_RENEWAL,
    LISTED_NAME,
    MEMBER_AS_HOLDER,
    NEGATIVE,
    NO_CHANGE,
    NO_HOLDER,
    NO_SUBJECT,
    NOT_LISTED,
    NOT_PASSED,
    NOT_RECORDED,
    OTHER_HOLDER,
    OTHER_PERSON,
    PERIOD_OVER,
    PLACEHOLDER,
    RENEWAL_CHANGES,
    RENEWAL_EARLY,
    RENEWAL_EXPIRED,
    RENEWAL_GAP,
    RENEWAL_UNDATED,
    REPEAT,
    REVOKED_BEFORE,
    SAME_LICENCE,
    SHORTENS_LICENCE,
    STATED_COMPANY,
    UNKNOWN_LIMIT,
    UNKNOWN_VALUE,
    UNREAD_FORM,
    UNUSED_ANSWER,
    UNVERIFIED,
)

_TEXTS: Final = {
    EFFECT_PROPOSED: "approval-warning.effect-proposed",
    ANSWER_ABOUT_OTHER: "answer.about-other",
    ABOVE_BALANCE: "balance.above",
    BALANCE_UNCHECKED: "balance.unchecked",
    ANSWER_AT_COUNTER: "answer.at-counter",
    UNVERIFIED: "filed-by.confirm-risk",
    NOT_RECORDED: "filed-by.confirm-not-recorded",
    OTHER_PERSON: "filed-by.confirm-other-person",
    EMPLOYEE: "filed-by.confirm-employee",
    MEMBER_AS_HOLDER: "approval-warning.member-as-holder",
    NO_HOLDER: "approval-warning.no-holder",
    NO_SUBJECT: "approval-warning.no-subject",
    UNKNOWN_VALUE: "approval-warning.unknown-value",
    UNKNOWN_LIMIT: "approval-warning.unknown-limit",
    LISTED_NAME: "approval-warning.listed-name",
    NOT_LISTED: "approval-warning.not-listed",
    NOT_PASSED: "approval-warning.not-passed",
    PERIOD_OVER: "approval-warning.period-over",
    FORM_MISSING: "approval-warning.form-missing",
    UNREAD_FORM: "approval-warning.unread-form",
    NEGATIVE: "approval-warning.negative",
    DEREGISTERED: "approval-warning.deregistered",
    STATED_COMPANY: "approval-warning.stated-company",
    REPEAT: "approval-warning.repeat",
    GRANTED_BEFORE: "approval-warning.granted-before",
    REVOKED_BEFORE: "approval-warning.revoked-before",
    EARLIER_CASE: "approval-warning.earlier-case",
    HISTORY_UNKNOWN: "approval-warning.history-unknown",
    HOLDS_LICENCE: "licence.stays-valid",
    SAME_LICENCE: "licence.same-again",
    RENEWAL_UNDATED: "licence.renewal-undated",
    NO_CHANGE: "licence.no-change",
    OTHER_HOLDER: "licence.other-holder",
    DEAD_APPLICANT: "licence.dead-applicant",
    CANCELLED_BEFORE: "licence.cancelled-before",
}
_WITH_DAY: Final = {
    SHORTENS_LICENCE: "licence.shorter",
    EXTENDS_LICENCE: "licence.longer",
    RENEWAL_EARLY: "licence.renewal-early",
    RENEWAL_EXPIRED: "licence.renewal-expired",
    RENEWAL_GAP: "licence.renewal-gap",
    LATE_RENEWAL: "renewal.confirm-late",
}
WITH_FIELDS: Final = {
    RENEWAL_CHANGES: "licence.renewal-changes",
    UNUSED_ANSWER: "licence.unused-answer",
    PLACEHOLDER: "licence.placeholder",
}
WITH_DOCUMENT: Final = {
    DOCUMENT_MISSING: "approval-warning.document-missing",
    DISPUTED: "approval-warning.disputed",
}
_WITHOUT_FIELD: Final = {"annex": "licence-detail.annex", "holder_name": "licence-detail.holder_name"}


def is_approval_warning(warning: str) -> bool:
    kind, _, _ = warning.partition(":")
    return kind in _TEXTS or kind in _WITH_DAY or kind in WITH_FIELDS or kind in WITH_DOCUMENT


def describe_warning(warning: str, translate: Catalogue) -> str:
    kind, _, about = warning.partition(":")
    if kind in _WITH_DAY:
        return translate(_WITH_DAY[kind], day=translate.day(about))
    if kind in WITH_FIELDS:
        return translate(WITH_FIELDS[kind], details=name_field(about, {}, translate))
    if kind in WITH_DOCUMENT:
        return translate(WITH_DOCUMENT[kind], name=about)
    if kind == ABOVE_BALANCE and about:
        return translate("balance.confirm", amount=f"{Decimal(about):,.2f}")
    if warning == OTHER_PERSON + IN_FORM:
        return translate("approval-warning.other-in-form")
    return translate(_TEXTS[kind], number=about)


def name_field(name: str, titles: Mapping[str, dict[str, str]], translate: Catalogue) -> str:
    if name in titles:
        return translate.pick(titles[name])
    if name in _WITHOUT_FIELD:
        return translate(_WITHOUT_FIELD[name])
    return name
