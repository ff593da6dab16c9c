"""Adds, opens, closes and removes upstreams, for operators."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import Any

from pydantic import SecretStr, ValidationError

from contracts.errors import Fault, InvalidInput, NotFound
from services.identity.accounts.domain import LOCALES
from services.identity.sealing import Seal
from services.identity.transaction import Transaction
from services.identity.upstreams import store
from services.identity.upstreams.base import Kind, Options
from services.identity.upstreams.domain import PURPOSE
from services.identity.upstreams.store import UpstreamRow

MAX_LABEL = 20
_NAME = re.compile(r"[a-z][a-z0-9-]{0,39}")


def add_upstream(tx: Transaction, kind: Kind, name: str, label: Mapping[str, str], given: Mapping[str, str]) -> Options:
    """Save a new upstream, which stays closed, or change a known one. `given` are the settings of its kind. Return the
    parsed settings.

    Raise `InvalidInput` if a setting is wrong. The kind and the `source` of a known upstream must not change: its ids
    would then mean other people, who could get into the linked accounts.
    """
    options, faults = read_options(kind, given)
    if not _NAME.fullmatch(name):
        faults.append(Fault(pointer="/name", rule="pattern", value=_NAME.pattern))
    faults += [Fault(pointer=f"/label/{tag}", rule="required", value=None) for tag in LOCALES if not label.get(tag)]
    faults += [
        Fault(pointer=f"/label/{tag}", rule="maxLength", value=MAX_LABEL)
        for tag, text in label.items()
        if len(text) > MAX_LABEL
    ]
    if faults or options is None:
        raise InvalidInput(faults)
    known = store.get(tx.session, name)
    if known is not None and (known.kind, known.source) != (kind.name, options.source):
        raise InvalidInput([Fault(pointer="/name", rule="not", value=f"the name of another login, {known.source}")])
    sealed = close_options(tx.keys.seal(PURPOSE), name, options)
    plain = options.model_dump(include=options.added_fields(), exclude_defaults=True)
    row = UpstreamRow(name, kind.name, dict(label), options.source, sealed, False, tx.now, plain)
    store.save(tx.session, row)
    return options


def read_options(kind: Kind, given: Mapping[str, str]) -> tuple[Options | None, list[Fault]]:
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


def close_options(seal: Seal, name: str, options: Options) -> bytes:
    plain = {
        field: value.get_secret_value() if isinstance(value, SecretStr) else value
        for field, value in options.model_dump(exclude=options.added_fields()).items()
    }
    return seal.close(json.dumps(plain).encode(), name.encode())


def open_options(seal: Seal, kind: Kind, row: UpstreamRow) -> Options:
    """Return the settings of an upstream. Raise `SealedOtherwise` if they were encrypted with a lost key."""
    stored = json.loads(seal.open(row.options, row.name.encode())) | row.added_options
    # a later release may have stored settings that this one does not know
    return kind.options(**{field: value for field, value in stored.items() if field in kind.options.model_fields})


def set_open(tx: Transaction, name: str, *, is_open: bool) -> None:
    """Show or hide the button of an upstream on the sign-in page. Raise `NotFound`."""
    if not store.set_open(tx.session, name, is_open=is_open):
        raise NotFound("upstream", name)


def remove_upstream(tx: Transaction, name: str) -> None:
    """Remove an upstream, with all its links. Raise `NotFound`."""
    if not store.remove(tx.session, name):
        raise NotFound("upstream", name)
