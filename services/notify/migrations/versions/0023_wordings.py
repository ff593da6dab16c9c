"""Store the text of each message in the inbox, so that it stays the same in later releases. Messages from earlier
releases keep the text that those releases showed."""

import json
from pathlib import Path

from alembic import op
from sqlalchemy import text

from chassis.util import yaml_files

revision = "0023"
down_revision = "0022"

_BEFORE = Path(__file__).with_name("0023_told_before.yaml")

# a text that operators had published was shown instead of the shipped one
_KEEP_OWN = """
    INSERT INTO wordings (about, version, texts)
    SELECT DISTINCT ON (event) event, 'before', texts FROM message_texts
    WHERE channel IN ('inbox', '') AND published_at IS NOT NULL
    ORDER BY event, channel DESC, published_at DESC
"""
_KEEP = text(
    """
    INSERT INTO wordings (about, version, texts)
    SELECT about, 'before', CAST(said AS jsonb)
    FROM unnest(CAST(:about AS text[]), CAST(:said AS text[])) AS shipped (about, said)
    ON CONFLICT DO NOTHING
    """
)


def upgrade() -> None:
    op.execute("ALTER TABLE messages ADD COLUMN text_version integer, ADD COLUMN wording text")
    op.execute("CREATE TABLE wordings (about text, version text, texts jsonb NOT NULL, PRIMARY KEY (about, version))")
    connection = op.get_bind()
    if not connection.scalar(text("SELECT EXISTS (SELECT FROM messages)")):
        return
    op.execute(_KEEP_OWN)
    shipped = yaml_files.read_shipped(_BEFORE)
    said = shipped["second"]
    # if this table is empty, only the first release has run, because the senders of later releases write it
    if not connection.scalar(text("SELECT EXISTS (SELECT FROM providers)")):
        said |= shipped["first"]
    values = {"about": list(said), "said": [json.dumps(texts, ensure_ascii=False) for texts in said.values()]}
    connection.execute(_KEEP, values)
