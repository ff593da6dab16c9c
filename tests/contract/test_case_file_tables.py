"""Every table that refers to a case is packed into its case file, or left out for a reason."""

import json
import re

from gateway.usecases.archive.schema import build_schemas
from tests.support.repository import ROOT

PACKED = {
    "absent_documents": "documents",
    "account_differences": "comparisons",
    "attachments": "files",
    "case_filers": "parties",
    "case_form_versions": "corrections",
    "case_history": "history",
    "case_notes": "entries",
    "case_notices": "files",
    "case_references": "references",
    "case_texts": "history",
    "cases": "answers",
    "decision_grounds": "results",
    "declaration_checks": "declaration_check",
    "declarations": "documents",
    "erasures": "erasures",
    "evidence": "documents",
    "evidence_checks": "documents",
    "form_confirmations": "documents",
    "joint_part_history": "corrections",
    "offers": "offer",
    "opinions": "entries",
    "proposals": "entries",
    "result_downloads": "results",
    "result_seals": "files",
    "results": "results",
    "second_officer_requests": "entries",
    "step_records": "entries",
    "withdrawn_seals": "files",
}
"""The member of `case.json` or `internal.json` that has each table's content."""

LEFT_OUT = {
    "derived from what is packed": ("case_holders counted_answers document_outcomes findings result_documents"),
    "work in progress": "case_file_changes case_reservations evidence_to_recheck registry_questions result_entries",
    "expires within an hour; the access log has the lookup": "looked_up_cases",
    "only says who may collect an answer": "closed_account_cases",
    "about other cases": "results_to_review joint_cases joint_parts joint_declarations",
    "also about unused evidence; used evidence has the time of its consent": "evidence_consents",
    "only for notifications and the progress page": "case_addresses progress_access",
    "cases of other sites, which archive them": "external_cases removed_external_cases",
    "the hall's queue; the history has the visit": "counters tickets",
}


def test_every_table_of_a_case_is_packed_or_left_out():
    schema = (ROOT / "services/cases/migrations/newest.sql").read_text()
    tables = re.findall(r"CREATE (?:UNLOGGED )?TABLE (\w+) \((.*?)\n\)", schema, re.DOTALL)
    referring = {name for name, columns in tables if re.search(r"\n +(number|case_number|joint|result) ", columns)}
    keys = re.findall(r"ALTER TABLE ONLY (\w+)\n[^;]* REFERENCES (\w+)", schema)
    referring |= {name for name, target in keys if target in PACKED}
    assert referring == {*PACKED, *" ".join(LEFT_OUT.values()).split()}, "pack it in services/cases/archive, or list it"
    members = {name for content in build_schemas().values() for name in json.loads(content)["properties"]}
    assert set(PACKED.values()) <= members
