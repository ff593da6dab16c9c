"""Says who may confirm what gets around a signature, or takes one back.

Lists of offers, automatic services and revocations already need two officers. Under a signing rule, the second must be
a signer.
"""

from __future__ import annotations

from services.cases.core.signing.rule import Requirement


def can_confirm(requirement: Requirement, confirmer: str, requester: str) -> bool:
    """Any colleague may confirm a request of the office's only signer, who could not get it confirmed otherwise."""
    if not requirement.needs_signature:
        return True
    return confirmer in requirement.signers or requirement.signers == (requester,)
