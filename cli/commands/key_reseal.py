"""The command `onehall key reseal`. It re-encrypts secret data with new keys."""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from functools import partial

import click

from chassis.crypto.encryption import DataCipher, InvalidEncryptionKey
from chassis.crypto.key_ids import KINDS, KeyKind, KeyRef, KeyService, key_id
from chassis.db import key_rotation
from chassis.db.database import Database
from chassis.db.key_rotation import EncryptedColumn
from cli.commands import key_reseal_files
from cli.common import key_claims
from cli.common.backup_lock import open_lock
from cli.common.identity_context import (
    cipher,
    cipher_under,
    explaining_key_errors,
    key_name,
    keys_of,
    notice_keys,
    vault,
)
from cli.common.progress import Progress
from cli.common.settings_and_databases import cases_database, database_of, identity_database
from services.cases import encrypted_columns as cases_columns
from services.cases.catalogue.cache import load
from services.cases.core.duplicate_claims.commands import backfill_hashes
from services.cases.core.encryption import Ciphers, ciphers_of
from services.cases.core.holdings.index import backfill_holders
from services.cases.core.offers import store as offers
from services.cases.core.texts import note_index
from services.cases.documents.results.backfill import rehash
from services.identity.authentication.security_notices.key_rotation import rotate_codes
from services.identity.encrypted_columns import ENCRYPTED_COLUMNS
from services.identity.people.persons import key_rotation as persons
from services.rating.encrypted_columns import OF_RATING_KEY


@click.command()
def reseal() -> None:
    """Re-encrypt all secret data with the current keys.

    ONEHALL_COOKIE_KEY is for signing keys, sessions, ID numbers, phone numbers, email addresses, and the secrets of
    authenticator apps. If the database of `cases` is set in the environment, this also uses ONEHALL_CASES_KEY for
    forms, drafts, the free text of cases, names of files, evidence and results, ONEHALL_WEBHOOK_KEY for the secrets
    that sign webhooks, ONEHALL_RATING_KEY for ratings and messages, and ONEHALL_FILES_KEY for stored files, including
    those that are still plain. Stop it while you copy a bucket.

    You can remove ONEHALL_OTHER_..._KEY when this command ends with "Done" and makes no exception for that key's data.
    The platform keeps running. You can stop the command and run it again: it does not lose what is done.
    """
    # check the keys of `cases` before anything is changed. Otherwise half of the work would be done, and somebody could
    # think that it is complete
    keys_of_cases = _keys_of_cases()
    outcome = _Outcome()
    has_files = False
    if keys_of_cases:
        _claim_rating_key()
        has_files = _claim_keys_of_cases(outcome)
    else:
        outcome.skipped.append("the data of cases and ratings, because ONEHALL_CASES_DATABASE_URL is not set")
    began = time.monotonic()
    database = identity_database()
    with explaining_key_errors():
        lost = _reencrypt_columns(database, "cookie", ENCRYPTED_COLUMNS, cipher, outcome)
        with Progress("encrypting the codes of invitations and notices"):
            codes = rotate_codes(database, notice_keys())
        click.echo(f"{codes} codes of invitations and notices were encrypted again")
        with Progress("encrypting ID numbers, phone numbers and email addresses"):
            count, undecryptable = persons.reencrypt(database, vault())
    click.echo(f"{count} ID numbers, phone numbers and email addresses were encrypted again")
    outcome.changed += codes + count
    if undecryptable:
        lost.append(f"{undecryptable} ID numbers, phone numbers or email addresses (ONEHALL_COOKIE_KEY)")
    if keys_of_cases:
        lost += _reseal_rating(keys_of_cases["rating"], began, outcome)
        webhook_cipher = partial(cipher_under, keys_of_cases["webhook"])
        lost += _reencrypt_columns(cases_database(), "webhook", OF_CASES["webhook"], webhook_cipher, outcome)
        lost += _reseal_cases(keys_of_cases["cases"], began, outcome)
    if has_files:
        key_reseal_files.reseal(cases_database(), began)
    if lost:
        raise click.ClickException(
            f"these could not be decrypted and were not changed: {', '.join(lost)}. "
            "Set the key that encrypted them as ONEHALL_OTHER_..._KEY, and run this again"
        )
    click.echo(outcome.describe())


@dataclass(slots=True)
class _Outcome:
    """`changed` counts the re-encrypted values in the databases. `skipped` says what the run leaves out, and why."""

    changed: int = 0
    skipped: list[str] = field(default_factory=list)

    def describe(self) -> str:
        if self.changed:
            return "Left: run this again, to check that no process has written with a previous key meanwhile."
        if self.skipped:
            return f"Done, except for {', and for '.join(self.skipped)}."
        return "Done: everything that these keys can decrypt has the current key."


def _ids_of(kind: KeyKind) -> list[str]:
    return list(dict.fromkeys(key_id(each) for each in keys_of(kind) or () if each))


def _claim_keys_of_cases(outcome: _Outcome) -> bool:
    """Require that the processes encrypt with the keys of this command. Return whether files can be converted."""
    database = cases_database()
    _require_previous_idle(database, "cases")
    _require_previous_idle(database, "files")
    if reason := key_reseal_files.begin(database, _ids_of("files")):
        outcome.skipped.append(f"stored files, because {reason}")
    _claim_if_in_use(database, "cases")
    return reason is None


def _claim_rating_key() -> None:
    database = database_of("rating")
    _require_previous_idle(database, "rating")
    _claim_if_in_use(database, "rating")


def _require_previous_idle(database: Database, kind: KeyKind) -> None:
    for previous in _ids_of(kind)[1:]:
        key_claims.require_idle(database, KeyRef(kind, previous))


def _claim_if_in_use(database: Database, service: KeyService) -> None:
    if any(known.is_needed for known in key_claims.list_known(database, service).values()):
        key_claims.claim(database, service, _ids_of(service))


def _reseal_cases(keys: tuple[str, str | None], began: float, outcome: _Outcome) -> list[str]:
    lost = _reencrypt_columns(cases_database(), "cases", OF_CASES["cases"], partial(cipher_under, keys), outcome)
    _rehash_answers(ciphers_of(*keys))
    return _retire_previous("cases", lost, began)


def _reseal_rating(keys: tuple[str, str | None], began: float, outcome: _Outcome) -> list[str]:
    lost = _reencrypt_columns(database_of("rating"), "rating", OF_RATING_KEY, partial(cipher_under, keys), outcome)
    return _retire_previous("rating", lost, began)


def _retire_previous(service: KeyService, lost: list[str], began: float) -> list[str]:
    """Retire a service's previous key. Return the undecryptable values that stand in the way of that."""
    database = database_of(service)
    if lost:
        if not any(known.is_lost for known in key_claims.list_known(database, service).values()):
            return lost
        click.echo(f"these stay as they are, because a key is declared lost: {', '.join(lost)}")
    for previous in _ids_of(service)[1:]:
        # a running backup may still have rows of the previous key, and must name it
        with open_lock(cases_database().url) as lock, lock.held():
            key_claims.retire(database, KeyRef(service, previous), began)
    return []


def _rehash_answers(ciphers: Ciphers) -> None:
    """Recompute the hashes of answers with the current key. With these hashes, staff find other cases that have the
    same answers, and results by their numbers."""
    database = cases_database()
    with database.transaction() as session:
        catalogue = load(session)
    steps: dict[str, Callable[[], int]] = {
        "the answers of {} cases": partial(backfill_hashes, database, catalogue, ciphers, [ciphers.answers.id]),
        "the holders of {} cases": partial(backfill_holders, database, catalogue, ciphers, [ciphers.answers.id]),
        "the numbers of {} results": partial(rehash, database, catalogue, ciphers),
        "{} offers": partial(offers.rehash, database, ciphers),
        "{} notes": partial(note_index.rehash, database, ciphers),
    }
    for subject, step in steps.items():
        with Progress(f"indexing {subject.format('all')}"):
            count = step()
        click.echo(f"{subject.format(count)} can be found with the current key")


OF_CASES: dict[KeyKind, tuple[EncryptedColumn, ...]] = {
    "webhook": cases_columns.OF_WEBHOOK_KEY,
    "cases": cases_columns.OF_CASES_KEY,
}
"""The encrypted columns in the database of `cases`, by the name of the key that encrypts them."""


def _keys_of_cases() -> dict[KeyKind, tuple[str, str | None]]:
    """Return the keys that encrypt cases, ratings and files, by their names. If neither these keys nor the database of
    `cases` are set, the result is empty. Raise `ClickException` if only some of this is set and a key is missing."""
    known = {name: keys_of(name) for name in KINDS if name != "cookie"}
    if not any(known.values()) and not os.environ.get("ONEHALL_CASES_DATABASE_URL"):
        click.echo("the data of cases is left out: ONEHALL_CASES_DATABASE_URL is not set")
        return {}
    if missing := [key_name(name) for name, keys in known.items() if keys is None]:
        raise click.ClickException(f"nothing was changed: set {', '.join(missing)}")
    usable: dict[KeyKind, tuple[str, str | None]] = {name: keys for name, keys in known.items() if keys}
    for name, keys in usable.items():
        try:
            cipher_under(keys, name)
        except InvalidEncryptionKey as error:
            raise click.ClickException(f"{key_name(name)} or its second key cannot be used: {error}") from error
    return usable


def _reencrypt_columns(
    database: Database,
    key: str,
    columns: Iterable[EncryptedColumn],
    cipher_for: Callable[[str], DataCipher],
    outcome: _Outcome,
) -> list[str]:
    """Re-encrypt the columns with the current key. Return one line of text for each column with values that could not
    be decrypted, unless those values are soon deleted anyway."""
    lost = []
    for column in columns:
        with Progress(column.name) as progress:
            count, undecryptable = key_rotation.reencrypt(database, column, cipher_for(column.purpose), progress.count)
        click.echo(f"{count} of {column.name} were encrypted again")
        outcome.changed += count
        if undecryptable and column.is_long_lived:
            lost.append(f"{undecryptable} of {column.name} ({key_name(key)})")
    return lost
