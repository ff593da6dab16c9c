"""The certificates by which conditions are judged."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from onehall.contracts.authorization import may_file
from services.cases.catalogue import applicant_facts
from services.cases.core.transaction import Transaction
from services.cases.documents.results.domain import Result
from services.cases.documents.results.queries import certificates_of


def iterate_own_certificates(tx: Transaction, certificate_type: str, account: Mapping[str, Any]) -> Iterator[Result]:
    """Yield the valid certificates of this kind that are about the person, the newest first.

    Certificates that the person holds for parents or children do not count. An agent learns only of items that their
    mandate covers.
    """
    own = list(applicant_facts.of_account(account))
    for result, content in certificates_of(tx, tx.actor.subject or "", certificate_type, tx.now):
        # use the marks of today's form, because older versions of the form do not say which fields are about the
        # applicant
        form = tx.catalogue.get(result.item).description["form"]
        is_about = applicant_facts.is_about(
            applicant_facts.of_answers(applicant_facts.CERTIFICATE, form, content.fields), own
        )
        if is_about and may_file(tx.actor, result.item):
            yield result
