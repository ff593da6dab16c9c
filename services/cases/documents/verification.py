"""What anybody learns from the code of a result, a proof or a notice."""

from __future__ import annotations

from chassis.db import rate_limits
from chassis.domain.responses.results import NoticeVerification, Verification
from onehall.contracts.errors import NotFound, ServiceError
from services.cases.core.transaction import Transaction
from services.cases.documents.notices import queries as notices
from services.cases.documents.records import proof_views
from services.cases.documents.results import (
    domain,
    download_store,
    holder,
    store,
)
from services.cases.documents.results.access import issuer_in
from services.cases.documents.results.licences import renewal_views
from services.cases.documents.results.queries import MAX_SHOWN
from services.cases.documents.results.rate_limits import ResultKeys, too_many
from services.cases.documents.results.views import (
    verified_view,
)
from services.cases.rules.case_number import filing_day


def verify(
    tx: Transaction, keys: ResultKeys, code: object, with_notices: bool = False
) -> Verification | NoticeVerification | ServiceError:
    """Return what anybody with the code of a result may know about it, or an error.

    The caller raises the error after the commit, because the failed attempt must be counted. Notices are only for
    callers that ask for them, because API clients would take a valid document for a granted one.
    """
    buckets = keys.of_ip()
    exceeded = rate_limits.take(tx.session, buckets, tx.now)
    if exceeded:
        return too_many(exceeded)
    code_hash = store.hash_code(str(code))
    found = store.find_by_code(tx.session, tx.ciphers.results, code_hash)
    if found is None:
        if proof := proof_views.find_verification(tx, code_hash):
            rate_limits.refund(tx.session, buckets)
            return proof
        if with_notices and (notice := notices.find_verification(tx, code_hash)):
            rate_limits.refund(tx.session, buckets)
            return {"notice": notice}
        return NotFound("result")
    rate_limits.refund(tx.session, buckets)
    result, content = found
    item = tx.item(result.item, result.item_version)
    documents = download_store.list_documents(tx.session, result.id, MAX_SHOWN)
    view: Verification = {
        **verified_view(result, content, item, filing_day(tx.now), issuer_in(tx, result, item), documents),
        **holder.describe_publicly(tx, result, content, item),
    }
    if view["status"] == domain.EXPIRED:
        return {**view, **renewal_views.describe_state(tx, result)}
    return view
