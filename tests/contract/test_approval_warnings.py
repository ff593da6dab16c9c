"""The kinds of warnings before an approval are frozen."""

from tests.support.checks.warning_kinds import list_declared

KINDS = {
    "above-balance", "disputed", "document-missing", "effect-proposed", "no-subject",
    "cancelled-before", "dead-applicant", "deemed-renewed", "deregistered", "earlier-case", "employee",
    "extends-licence", "form-missing", "granted-before", "history-unknown", "holds-licence", "late-renewal",
    "listed-name", "member-as-holder", "negative", "no-change", "no-holder", "not-listed", "not-passed", "not-recorded",
    "other-holder", "other-person", "period-over", "photo-missing", "placeholder", "renewal-changes", "renewal-early",
    "renewal-expired", "renewal-gap", "renewal-undated", "repeat", "revoked-before", "same-licence", "shortens-licence",
    "stated-company", "unknown-limit", "unknown-value", "unread-form", "unused-answer", "unverified",
}  # fmt: skip


def test_no_kind_is_added():
    assert not list_declared() - KINDS, (
        "Officers who confirm many warnings stop reading them. Ask whoever knows, or show it in the result's draft."
    )


def test_no_kind_is_removed_or_renamed():
    assert not KINDS - list_declared(), "Released clients confirm these codes, and stored grounds name them."
