"""Files a draft in a transaction that a test has opened."""

from services.cases.filing import draft_submission


def submit_draft(tx, draft, **options):
    """Return the case or the joint case."""
    return draft_submission.submit_draft(tx, draft, options)["case"]
