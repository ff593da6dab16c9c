"""Finds open services that seem to be for companies, but refuse them because nobody has chosen an `audience`."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import Catalogue

# an import and the long form always name an audience
_UNCHOSEN: Final = text(
    """
    SELECT code, content -> 'parts' IS NOT NULL AND NOT EXISTS (
        SELECT FROM jsonb_array_elements(item.content -> 'parts') AS entry
        JOIN published_items AS published ON published.code = entry ->> 'item'
        JOIN item_versions AS part USING (code, version)
        WHERE part.content ->> 'audience' = 'individual'
    ) AS has_company_parts
    FROM published_items JOIN item_versions AS item USING (code, version)
    WHERE origin <> 'import' AND source IS NOT NULL AND source -> 'audience' IS NULL
        AND content @> '{"audience": "individual", "online": true}' AND content -> 'withdrawn' IS NULL
    """
)
_BUSINESS_WORDS: Final = re.compile("公司|企业|法人|经营|施工|营业执照|credit-code|company-name")


def find(session: Session, catalogue: Catalogue) -> list[Finding]:
    has_company_parts = {row.code: row.has_company_parts for row in session.execute(_UNCHOSEN)}
    codes = [
        item.code
        for item in sliced(catalogue.all())
        if item.code in has_company_parts and (has_company_parts[item.code] or _mentions_business(item.description))
    ]
    if not codes:
        return []
    return [Finding(State.NOTE, "audience-unchosen", {"count": len(codes), "items": ", ".join(codes)})]


def _mentions_business(item: Mapping[str, Any]) -> bool:
    searched = [item.get(key) for key in ("name", "summary", "form", "documents")]
    return _BUSINESS_WORDS.search(json.dumps(searched, ensure_ascii=False)) is not None
