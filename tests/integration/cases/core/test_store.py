"""The tables in store.py are those that the migrations make."""

import pytest
from alembic.autogenerate import compare_metadata
from alembic.migration import MigrationContext
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from services.cases.core.store import metadata


# Alembic reads these options of partial indexes from the database. Indexes are not compared here
@pytest.mark.filterwarnings("ignore:Can't validate argument 'dialect_options'")
def test_the_tables_are_as_migrated(cases_database):
    with cases_database.transaction() as session:
        context = MigrationContext.configure(
            session,
            opts={
                "compare_type": True,
                "include_object": lambda thing, name, kind, reflected, other: (
                    name in metadata.tables if kind == "table" else kind == "column"
                ),
            },
        )
        differences = compare_metadata(context, metadata)
    # only the upgrade reads these two, and leaves them empty
    assert sorted((kind, table, column.name) for kind, _, table, column in differences) == [
        ("remove_column", "cases", "form"),
        ("remove_column", "cases", "request_digest"),
    ]


@pytest.mark.parametrize(
    "statement",
    [
        "INSERT INTO kept VALUES (NULL, :written)",
        "INSERT INTO kept VALUES (1, :written), (1, :written)",
        "INSERT INTO kept VALUES (-1, :written)",
        "SELECT CAST(:written AS date)",
    ],
)
def test_database_errors_do_not_leak_parameter_values(cases_database, statement):
    with cases_database.transaction() as session:
        session.execute(
            text("CREATE TEMPORARY TABLE kept (number int PRIMARY KEY CHECK (number > 0), text text) ON COMMIT DROP")
        )
        with pytest.raises(DBAPIError) as refused, session.begin_nested():
            session.execute(text(statement), {"written": "by a citizen"})
    assert refused.value.orig.pgcode
    assert "by a citizen" not in "".join(map(str, (refused.value, refused.value.orig)))
