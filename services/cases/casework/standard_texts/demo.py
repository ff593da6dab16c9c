"""The standard texts of departments in local runs."""

from __future__ import annotations

import uuid
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path

from chassis.db.database import Session
from chassis.util import yaml_files
from services.cases.casework.standard_texts import store
from services.cases.casework.standard_texts.content import Content

_FILE = Path(__file__).with_name("demo.yaml")


def seed_texts(session: Session, departments: Iterable[str], now: datetime) -> None:
    """Add the demo's texts to each department that has none. So a removed text comes back only if it was the last
    one."""
    for department in departments:
        if store.list_of_department(session, department):
            continue
        for each in yaml_files.read_shipped(_FILE):
            if each.get("department", department) == department:
                content = Content(each["texts"], each.get("item"), each["used_for"])
                store.add(session, str(uuid.uuid4()), department, content, "demo", now)
