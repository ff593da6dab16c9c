"""All conversions, in the order in which they run."""

from __future__ import annotations

from typing import Final

from cli.upgrade.companies import AnnounceCompanies, RecordCreditCodes
from cli.upgrade.conversion import Conversion
from cli.upgrade.deadlines import RecountDeadlines
from cli.upgrade.encrypt_forms import EncryptForms
from cli.upgrade.encrypt_ratings import EncryptRatings, MoveRatingsToOwnKey
from cli.upgrade.encrypt_texts import EncryptTexts
from cli.upgrade.guardianships import ReviewGuardianships
from cli.upgrade.issuer_names import NameIssuers
from cli.upgrade.outdated_evidence import RecheckEvidence
from cli.upgrade.paper_routes import RoutePapers
from cli.upgrade.result_numbers import IndexResults

# Those that encrypt come first, because the others use the services' code, which reads only encrypted rows.
CONVERSIONS: Final[list[type[Conversion]]] = [
    EncryptForms,
    EncryptTexts,
    MoveRatingsToOwnKey,
    EncryptRatings,
    AnnounceCompanies,
    RecordCreditCodes,
    RecheckEvidence,
    RecountDeadlines,
    NameIssuers,
    IndexResults,
    RoutePapers,
    ReviewGuardianships,
]
