"""The migrations of a service form a linear history. If it had two heads, every installation and upgrade would stop."""

import re

import pytest
from alembic.script import ScriptDirectory

from tests.harness.schema_snapshots import as_statements
from tests.support.repository import ROOT

SERVICES = ROOT / "services"


@pytest.mark.parametrize("folder", sorted(SERVICES.glob("*/migrations")), ids=lambda folder: folder.parent.name)
def test_migration_history_is_linear_and_numbered_without_gaps(folder):
    newest_first = list(ScriptDirectory(str(folder)).walk_revisions())
    numbers = [int(each.revision) for each in reversed(newest_first)]
    assert numbers == list(range(numbers[0], numbers[0] + len(numbers)))
    # `chassis.migrate` compares these names
    files = {path.name[:4] for path in (folder / "versions").glob("*.py")}
    assert files == {each.revision for each in newest_first}
    assert [each.down_revision for each in newest_first[:-1]] == [each.revision for each in newest_first[1:]]
    assert len(numbers) == len(list((folder / "versions").glob("*.py")))


@pytest.mark.parametrize("folder", sorted(SERVICES.glob("*/migrations")), ids=lambda folder: folder.parent.name)
def test_schema_snapshot_has_the_newest_migration(folder):
    newest = max(path.name[:4] for path in (folder / "versions").glob("*.py"))
    made = (folder / "newest.sql").read_text(encoding="utf-8")
    assert re.findall(r"alembic_version VALUES \('(\d+)'\)", made) == [newest], (
        "run `python -m tests.harness.schema_snapshots`"
    )


def test_schema_snapshot_does_not_depend_on_the_postgresql_version():
    """PostgreSQL 18 reports the names of NOT NULL constraints, which older servers do not name."""
    column = "CREATE TABLE figures (\n    item text {}NOT NULL,\n    CONSTRAINT c CHECK (true)\n);\n"
    named, unnamed = (as_statements(column.format(name)) for name in ("CONSTRAINT figures_item_not_null ", ""))
    assert named == unnamed
    assert "CONSTRAINT c CHECK" in named
