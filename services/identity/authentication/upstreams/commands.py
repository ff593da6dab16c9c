"""Adds, opens, closes and removes upstreams (external identity providers), for operators."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from pydantic import SecretStr, ValidationError

from onehall.contracts.errors import Fault, InvalidInput, NotFound
from services.identity.authentication.upstreams import store
from services.identity.authentication.upstreams.base import Kind, Options
from services.identity.authentication.upstreams.domain import PURPOSE
from services.identity.authentication.upstreams.store import UpstreamRow
from services.identity.core.accounts.domain import LOCALES
from services.identity.core.encryption import Cipher, DecryptionError
from services.identity.core.transaction import Transaction

MAX_LABEL = 20
MAX_ENGLISH_LABEL = 40
"""A Latin letter is half as wide as a Chinese character."""

_NAME = re.compile(r"[a-z][a-z0-9-]{0,39}")
_HIDDEN = "***"


@dataclass(frozen=True, slots=True)
class Proposal:
    """An upstream as it would be saved. `changes` has a line for each label and setting that would change."""

    label: dict[str, str]
    options: Options
    changes: list[str]


def propose(
    tx: Transaction, kind: Kind, name: str, label: Mapping[str, str], given: Mapping[str, str], unset: Collection[str]
) -> Proposal:
    """Merge labels and settings with those that the upstream has, and check them. Settings in `unset` get their
    defaults.

    Raise `InvalidInput` if anything is wrong. The kind and the `source` of a known upstream must not change: its ids
    would then mean other people, who could get into the linked accounts.
    """
    known = store.get(tx.session, name)
    if known is not None and known.kind != kind.name:
        raise _other_login(known)
    before = _stored_settings(tx, kind, known, given)
    labels = (known.label if known else {}) | dict(label)
    options, errors = read_options(kind, {key: value for key, value in before.items() if key not in unset} | {**given})
    settable = [field for field in kind.options.model_fields if field not in given]
    errors += [Fault(pointer="/unset", rule="enum", value=field) for field in unset if field not in settable]
    errors += _name_errors(name, labels)
    if errors or options is None:
        raise InvalidInput(errors)
    if known is None:
        return Proposal(labels, options, [])
    if known.source != options.source:
        raise _other_login(known)
    changes = [*_changes(known.label, labels, "label "), *_changes(before, dict(options))]
    return Proposal(labels, options, changes)


def add_upstream(
    tx: Transaction,
    kind: Kind,
    name: str,
    label: Mapping[str, str],
    given: Mapping[str, str],
    unset: Collection[str] = (),
) -> Proposal:
    """Save a new upstream, which stays closed, or change a known one. See `propose`."""
    proposal = propose(tx, kind, name, label, given, unset)
    options = proposal.options
    encrypted = encrypt_options(tx.keys.cipher(PURPOSE), name, options)
    # defaults are stored, too, so that a changed default does not change a login
    plain = options.model_dump(include=options.added_fields())
    store.save(
        tx.session, UpstreamRow(name, kind.name, proposal.label, options.source, encrypted, False, tx.now, plain)
    )
    return proposal


def _other_login(known: UpstreamRow) -> InvalidInput:
    return InvalidInput([Fault(pointer="/name", rule="not", value=f"the name of another login, {known.source}")])


def _stored_settings(
    tx: Transaction, kind: Kind, known: UpstreamRow | None, given: Mapping[str, str]
) -> dict[str, Any]:
    try:
        return dict(decrypt_options(tx.keys.cipher(PURPOSE), kind, known)) if known else {}
    except DecryptionError:
        # after the key was lost, a complete set of settings repairs the upstream
        if read_options(kind, given)[0] is None:
            raise
        return {}


def _name_errors(name: str, labels: Mapping[str, str]) -> Iterator[Fault]:
    if not _NAME.fullmatch(name):
        yield Fault(pointer="/name", rule="pattern", value=_NAME.pattern)
    yield from (Fault(pointer=f"/label/{tag}", rule="required", value=None) for tag in LOCALES if not labels.get(tag))
    for tag, text in labels.items():
        if len(text) > (max_length := MAX_ENGLISH_LABEL if tag == "en" else MAX_LABEL):
            yield Fault(pointer=f"/label/{tag}", rule="maxLength", value=max_length)


def _changes(before: Mapping[str, Any], after: Mapping[str, Any], prefix: str = "") -> Iterator[str]:
    for key, value in after.items():
        if value != before.get(key):
            old, new = ("(none)" if each in (None, "") else _shown(each) for each in (before.get(key), value))
            yield f"{prefix}{key}: {old} -> {new}"


def show_options(options: Options) -> dict[str, Any]:
    """Return all settings, without the values of secrets."""
    return {field: _shown(value) for field, value in options}


def _shown(value: Any) -> Any:
    return _HIDDEN if isinstance(value, SecretStr) else value


def read_options(kind: Kind, given: Mapping[str, Any]) -> tuple[Options | None, list[Fault]]:
    try:
        return kind.options(**given), []
    except ValidationError as error:
        # without the values, because secrets are among them
        return None, [
            Fault(pointer=f"/{'/'.join(map(str, each['loc']))}", rule=_rule_of(each), value=each["msg"])
            for each in error.errors(include_input=False, include_url=False)
        ]


def _rule_of(error: Any) -> str:
    return {"missing": "required", "extra_forbidden": "unknown"}.get(error["type"], "format")


def encrypt_options(cipher: Cipher, name: str, options: Options) -> bytes:
    plain = {
        field: value.get_secret_value() if isinstance(value, SecretStr) else value
        for field, value in options.model_dump(exclude=options.added_fields()).items()
    }
    return cipher.encrypt(json.dumps(plain).encode(), name.encode())


def decrypt_options(cipher: Cipher, kind: Kind, row: UpstreamRow) -> Options:
    """Return the settings of an upstream. Raise `DecryptionError` if they were encrypted with a lost key."""
    stored = json.loads(cipher.decrypt(row.options, row.name.encode())) | row.added_options
    # a stored setting that the kind does not have must not lock people out
    return kind.options(**{field: value for field, value in stored.items() if field in kind.options.model_fields})


def set_open(tx: Transaction, name: str, *, is_open: bool) -> None:
    """Show or hide the button of an upstream on the sign-in page. Raise `NotFound`."""
    if not store.set_open(tx.session, name, is_open=is_open):
        raise NotFound("upstream", name)


def remove_upstream(tx: Transaction, name: str) -> None:
    """Remove an upstream, with all its links. Raise `NotFound`."""
    if not store.remove(tx.session, name):
        raise NotFound("upstream", name)
