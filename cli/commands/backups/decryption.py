"""The part of a drill that decrypts forms, free text and files. The plaintext is discarded at once."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from typing import IO, Final

from cryptography.exceptions import InvalidTag

from chassis.crypto.encryption import DataCipher, DecryptionError
from chassis.crypto.key_ids import KeyKind, read_keys
from cli.commands.backups import queries, stored_texts
from cli.commands.backups.inventory import Fact, Kind, measure
from cli.commands.backups.sources import Source
from gateway.files.encryption import FileKeys, StoredObject
from services.cases.core.encryption import FORMS
from services.cases.core.forms.loader import bind_to

QUERY: Final = f"{queries.DRILL} UNION ALL {stored_texts.QUERY}"


def decrypt_forms(lines: Iterable[str], environment: Mapping[str, str], output: IO[str]) -> None:
    """Copy the facts of the databases, with the outcome of decryption in place of the forms and texts."""
    ciphers = [DataCipher(key, FORMS) for key in _list_keys("cases", environment)]
    count = texts = 0
    unreadable_texts: Counter[str] = Counter()
    for fact in map(Fact.parse, lines):
        if fact.kind == Kind.TEXT:
            if stored_texts.can_decrypt(fact, environment):
                texts += 1
            else:
                unreadable_texts[fact.name] += 1
        elif fact.kind != Kind.FORM:
            output.write(fact.to_line())
        elif any(_can_decrypt(cipher, fact) for cipher in ciphers):
            count += 1
        else:
            output.write(Fact(fact.id, Kind.UNREADABLE_FORM, fact.name).to_line())
    output.write(Fact("", Kind.FORMS, size=count).to_line())
    output.write(Fact("", Kind.TEXTS, size=texts).to_line())
    for column, unreadable in unreadable_texts.items():
        output.write(Fact("", Kind.UNREADABLE_TEXTS, column, unreadable).to_line())


def _can_decrypt(cipher: DataCipher, form: Fact) -> bool:
    try:
        cipher.decrypt(bytes.fromhex(form.value), bind_to("content", form.id))
    except DecryptionError:
        return False
    return True


def decrypt_files(source: Source, environment: Mapping[str, str], output: IO[str]) -> None:
    keys = FileKeys(*_list_keys("files", environment))

    def add(name: str, chunks: Iterator[bytes]) -> None:
        output.write(measure(Kind.FOUND, name, _decrypting(keys, name, chunks, output)).to_line())

    if not source.visit(add):
        output.write(Fact("", Kind.BROKEN).to_line())


def _decrypting(keys: FileKeys, name: str, chunks: Iterator[bytes], output: IO[str]) -> Iterator[bytes]:
    """Pass all chunks on unchanged, and write a fact if they cannot be decrypted."""
    file_id, _, object_name = name.partition("/")
    part, _, key_id = object_name.partition(".")
    try:
        decryptor = keys.decryptor(StoredObject(file_id, part, key_id or None))
        if decryptor:
            for chunk in chunks:
                yield chunk
                decryptor.update(chunk)
            decryptor.finalize()
    except KeyError, InvalidTag:
        output.write(Fact(file_id, Kind.UNDECRYPTABLE, object_name).to_line())
    yield from chunks


def _list_keys(kind: KeyKind, environment: Mapping[str, str]) -> list[str]:
    return [key for key in read_keys(environment, kind) if key]
