"""Seeds the demo's three records: a sample register for each, and a service with which people ask an officer.
A withdrawal from the housing fund uses the record in its application."""

from __future__ import annotations

from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Final

from chassis.db.database import Session
from chassis.util import clock
from services.cases.catalogue.source.file_reader import ItemFile
from services.cases.documents.evidence_sources import store as sources
from services.cases.documents.records import registers

PATH: Final = "/records"
"""Where the fake registers serve the sample register."""


@dataclass(frozen=True, slots=True)
class _DemoRecord:
    """The type is also the name of its register."""

    type: str
    owner: str
    chinese: str
    english: str
    theme: str


_RECORDS: Final = (
    _DemoRecord("social-insurance", "human-resources", "社保参保证明查询打印", "Social insurance record", "work"),
    _DemoRecord("medical-insurance", "medical-insurance", "医保参保信息查询", "Medical insurance record", "health"),
    _DemoRecord("provident-fund", "housing-fund", "住房公积金缴存证明", "Housing fund record", "housing"),
)
_OFFICERS_OF: Final = {"housing-fund": "human-resources"}
"""The demo has no officer at the housing fund."""

WITHDRAWAL: Final[dict[str, Any]] = {
    "code": "fund-withdrawal",
    "name": {"zh-Hans": "解除劳动关系提取住房公积金", "en": "Housing fund withdrawal after leaving work"},
    "department": _OFFICERS_OF["housing-fund"],
    "authority": "housing-fund",
    "region": "511602",
    "kind": "public-service",
    "themes": ["housing"],
    "audience": "individual",
    "relations": ["self"],
    "promised_days": 3,
    "statutory_days": 3,
    "fee": 0,
    "legal_basis": {"zh-Hans": "演示用的虚构事项", "en": "A service made up for the demo"},
    "documents": {
        "identity": {"name": {"zh-Hans": "申请人身份证", "en": "Your ID card"}},
        "fund-record": {
            "name": {"zh-Hans": "住房公积金缴存证明", "en": "Proof of housing fund payments"},
            "proofs": ["cn-record-provident-fund"],
            "holder": "applicant",
        },
        "end-of-job": {"name": {"zh-Hans": "解除劳动合同证明", "en": "Your employer's letter that the job has ended"}},
    },
}


def list_item_files() -> list[ItemFile]:
    files = [ItemFile(Path(__file__), WITHDRAWAL, {}, {WITHDRAWAL["code"]: WITHDRAWAL})]
    for record in _RECORDS:
        source = _describe_service(record)
        files.append(ItemFile(Path(__file__), source, {}, {source["code"]: source}))
    return files


def _describe_service(record: _DemoRecord) -> dict[str, Any]:
    name = {"zh-Hans": record.chinese, "en": record.english}
    return {
        "code": f"view-{record.type}",
        "name": name,
        "department": _OFFICERS_OF.get(record.owner, record.owner),
        "authority": record.owner,
        "region": "511602",
        "kind": "public-service",
        "themes": [record.theme],
        "audience": "individual",
        "relations": ["self", "child", "adult"],
        "promised_days": 3,
        "statutory_days": 15,
        "fee": 0,
        "legal_basis": {"zh-Hans": "演示用的虚构事项", "en": "A service made up for the demo"},
        "result": {"effect": "answers", "record_type": record.type},
    }


def seed_record_registers(session: Session, url: str | None) -> None:
    """`url` is that of the fake registers. What a user has switched, ended or connected instead stays as it is."""
    if url is None:
        return
    connected = registers.load_sources(session)
    for record in _RECORDS:
        known = sources.get_registry(session, record.type)
        is_new = known is None and record.type not in connected
        is_ours = record.type in connected and connected[record.type].register == record.type
        # the port of a local platform may have changed
        if is_new or (is_ours and known and known.url.endswith(PATH)):
            connection = registers.Connection(record.type, record.owner, url + PATH, "onehall", [record.type])
            if is_new:
                connection = replace(connection, for_applications=True)
            # tiles are sorted by the time of their connection
            registers.connect(session, connection, [record.owner], plain=True, now=clock.now())
        if is_new:
            registers.save_counter_switch(session, record.type, is_on=True)
