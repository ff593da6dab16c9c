"""Keep the last number of each series of results."""

from alembic import op

revision = "0060"
down_revision = "0059"


def upgrade() -> None:
    op.execute("CREATE TABLE result_numbers (series text PRIMARY KEY, last bigint NOT NULL CHECK (last > 0))")
    # a restore has left its gaps here (`cli.common.number_series`)
    op.execute(
        """
        DO $$ BEGIN
            IF to_regclass('skipped_numbers') IS NOT NULL THEN
                INSERT INTO result_numbers SELECT series, last FROM skipped_numbers;
                DROP TABLE skipped_numbers;
            END IF;
        END $$
        """
    )
