"""A start seeds the demo again only if that could change something."""

from sqlalchemy import text

from chassis.db.database import Database
from cli.local.seed_stamp import make_stamp


def test_the_stamp_follows_the_command_the_settings_the_code_and_the_data(seeded: Database) -> None:
    environment = {"ONEHALL_IDENTITY_DATABASE_URL": seeded.url}
    first = make_stamp(["seed"], environment, 1)
    assert make_stamp(["seed"], environment, 1) == first

    stamps = [
        first,
        make_stamp(["seed", "--no-sms"], environment, 1),
        make_stamp(["seed"], environment | {"ONEHALL_PORT": "9000"}, 1),
        make_stamp(["seed"], environment, 2),
    ]
    for change in (
        "UPDATE clients SET name = 'renamed' WHERE id = 'web'",
        "UPDATE accounts SET username = 'renamed' WHERE username = 'citizen'",
    ):
        with seeded.transaction() as session:
            session.execute(text(change))
        stamps.append(make_stamp(["seed"], environment, 1))
    assert len(set(stamps)) == len(stamps)
