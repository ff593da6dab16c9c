"""Every table declares its personal data. The journeys check that the platform does what is declared."""

import re
from datetime import timedelta

import pytest

from chassis.db.personal_data import DELETE, PartOf
from onehall.contracts.topology import SERVICES
from services.identity.people.persons.account_erasure import RETAINED_TABLES
from tests.support.checks.personal_data import ENTRIES, HOW_TO, IN_CLEAR, OWNED
from tests.support.repository import ROOT

NAMES_AN_ACCOUNT = re.compile(
    r"(\w+_)?by|(actor_)?subject|(account|agent|applicant|author|member)s?|asker|assignee|clerk|holder|officer|person"
    r"|principal|recipient|on_behalf_of"
)
NO_ACCOUNTS = {
    "cases.case_holders.made_by": "the id of a key",
    "cases.case_references.found_by": "a normalised reference",
    "cases.cases.delivered_by": "a way of delivery",
    "cases.companies.account": "the company's own",
    "cases.counted_answers.made_by": "the id of a key",
    "cases.document_links.holder": "a kind of party",
    "cases.document_types.held_by": "a kind of party",
    "rating.encounter_ratings.served_by": "a window of a hall",
    "rating.ratings.served_by": "a window of a hall",
}
"""Columns that only look as if they named a person."""


def read_schema(service):
    return (ROOT / "services" / service / "migrations/newest.sql").read_text()


def list_columns(service):
    """Map each column, prefixed with its service and table, to its type."""
    return {
        f"{service}.{table}.{column}": kind
        for table, body in re.findall(r"CREATE (?:UNLOGGED )?TABLE (\w+) \((.*?)\n\)", read_schema(service), re.DOTALL)
        for column, kind in re.findall(r'^    "?([a-z_0-9]+)"? (\w+)', body, re.MULTILINE)
    }


@pytest.mark.parametrize("service", SERVICES)
def test_every_table_and_every_column_of_accounts_is_declared(service):
    columns = list_columns(service)
    entries = [entry for entry in ENTRIES if entry.service == service]
    assert {entry.name for entry in entries} == {name.rpartition(".")[0] for name in columns}, HOW_TO

    declared = {f"{entry.name}.{column}" for entry in entries for column in entry.columns}
    texts = [name for name, kind in columns.items() if kind == "text"]
    suspects = {name for name in texts if NAMES_AN_ACCOUNT.fullmatch(name.rpartition(".")[2])}
    assert suspects - declared == {name for name in NO_ACCOUNTS if name.startswith(f"{service}.")}, HOW_TO

    for entry in entries:
        if isinstance(entry.declared, PartOf):
            declared |= {f"{entry.name}.{entry.declared.key}", f"{service}.{entry.declared.parent}"}
    declared |= {name for name in IN_CLEAR if name.startswith(f"{service}.")}
    assert declared - columns.keys() == set(), "there is no such column"


def test_identity_erases_the_tables_that_it_declares():
    """`erase` follows the foreign keys, so this also covers tables that no journey fills."""
    foreign_key = r"ALTER TABLE ONLY (\w+)\n.* REFERENCES accounts\("
    erased = set(re.findall(foreign_key, read_schema("identity"))) - {table.name for table in RETAINED_TABLES}
    assert erased == {
        entry.table for entry in OWNED if entry.service == "identity" and entry.declared.closing is DELETE
    }


def test_the_manual_has_each_fixed_period():
    manual = (ROOT / "docs/operate/run/retention.md").read_text()
    documented = {
        name: timedelta(days=int(days))
        for days, tables in re.findall(r"\| (\d+) days?\b[^|]*\| (`\w+\.[^|]+)\|", manual)
        for name in re.findall(r"`(.+?)`", tables)
    }
    declared = {
        entry.name: entry.declared.retention for entry in OWNED if isinstance(entry.declared.retention, timedelta)
    }
    assert documented == declared
