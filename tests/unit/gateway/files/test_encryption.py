"""Encrypted files read like plain ones, damage is an error, and re-encryption loses nothing."""

from __future__ import annotations

import asyncio
import os
import tracemalloc
from pathlib import Path
from unittest.mock import Mock

import pytest

from chassis.crypto import key_ids
from gateway.files.download import stream
from gateway.files.encryption import FileKeys, ObjectDamaged
from gateway.files.key_claim import KeyClaim
from gateway.files.reencryption import reencrypt
from gateway.files.store import FileStore
from gateway.files.upload_streaming import part_name
from onehall.contracts.errors import ServiceUnavailable
from tests.support.factories.sample_files import MEGABYTE
from tests.support.gateway.fakes import FakeRpc, make_gateway_client

OLD, NEW = "A" * 43, "E" * 43
ID, PART = "1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71", part_name(0)
CONTENT = os.urandom(512 * 1024)
"""It ends with a full block of the format, which an empty last block follows."""
PARTS = [(PART, len(CONTENT))]


def store_in(folder: Path, *keys: str) -> FileStore:
    return FileStore(folder.as_uri(), keys=FileKeys(*keys))


def write_under(folder: Path, keys: tuple[str, ...], part: str = PART) -> None:
    """Without a key, the object is plain, like one from before files were encrypted."""
    store_in(folder, *keys).write(ID, part, CONTENT, is_public=not keys)


def convert(store: FileStore) -> None:
    for stored in list(store.list_objects()):
        if stored.key_id != store.keys.ids[0]:
            reencrypt(store, stored, lambda: None)


def test_only_public_files_are_readable_on_the_disk(tmp_path):
    store_in(tmp_path, NEW).write(ID, part_name(0), CONTENT)
    store_in(tmp_path, NEW).write(ID, PART, CONTENT, is_public=True)
    assert [path.name for path in (tmp_path / ID).iterdir() if CONTENT[:20] in path.read_bytes()] == [PART]


def test_an_upload_that_was_resumed_under_other_keys_is_one_file(tmp_path):
    parts, whole = [(part_name(index), len(CONTENT)) for index in range(3)], CONTENT * 3
    for (part, _), keys in zip(parts, ((), (OLD,), (NEW,)), strict=True):
        write_under(tmp_path, keys, part)
    store = store_in(tmp_path, NEW, OLD)
    with store.open(ID, parts) as reader:
        for start, stop in ((len(whole) - 1, len(whole)), (900_000, 1_100_000), (5, 600_000), (0, len(whole))):
            reader.seek(start)
            assert reader.read(stop - start) == b"".join(store.chunks(ID, parts, start, stop)) == whole[start:stop]
    store.remove_part(ID, parts[2][0])
    store.keep_only(ID, parts[1][0])
    assert [stored.part for stored in store.list_objects()] == [parts[1][0]]


@pytest.mark.parametrize(
    "damage",
    [
        *(lambda data, end=end: data[:end] for end in (0, 10, 56, 56 + 16_400, -16, -1)),
        *(lambda data, at=at: data[:at] + bytes([data[at] ^ 1]) + data[at + 1 :] for at in (0, 40, 400_000)),
        lambda data: data + b"x",
    ],
)
def test_a_damaged_file_is_an_error_and_is_not_converted(tmp_path, damage):
    store_in(tmp_path, OLD).write(ID, PART, CONTENT)
    (path,) = (tmp_path / ID).iterdir()
    path.write_bytes(damage(path.read_bytes()))
    store, sent = store_in(tmp_path, NEW, OLD), []
    for use in (
        lambda: store.read(ID, PART),
        lambda: store.open(ID, PARTS).read(1),
        lambda: sent.extend(store.chunks(ID, PARTS)),
        lambda: convert(store),
    ):
        with pytest.raises(ObjectDamaged):
            use()
    assert sum(map(len, sent)) < len(CONTENT)
    assert list((tmp_path / ID).iterdir()) == [path]


def test_an_object_cannot_pass_for_another_file(tmp_path):
    store, other = store_in(tmp_path, NEW), ID.replace("1", "2")
    store.write(ID, PART, CONTENT)
    (tmp_path / ID).rename(tmp_path / other)
    with pytest.raises(ObjectDamaged):
        store.read(other, PART)


@pytest.mark.parametrize(("megabytes", "skipped"), [(2, 0), (40, 0), (40, 39)])
def test_the_memory_of_a_download_does_not_grow_with_its_file(tmp_path, megabytes, skipped):
    store, length, start = store_in(tmp_path, NEW), megabytes * MEGABYTE, skipped * MEGABYTE
    store.write(ID, PART, bytes(length))

    async def download() -> int:
        response = await stream(store, {"id": ID, "parts": [(PART, length)]}, start, length, 200, {})
        return sum([len(piece) async for piece in response.body_iterator])

    tracemalloc.start()
    try:
        assert asyncio.run(download()) == length - start
        assert tracemalloc.get_traced_memory()[1] < 4 * MEGABYTE
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize("before", [(), (OLD,)])
@pytest.mark.parametrize("step", ["write_object", "make_durable", "size_of", "remove_object"])
def test_conversion_resumes_after_any_step(tmp_path, monkeypatch, before, step):
    write_under(tmp_path, before)
    store = store_in(tmp_path, NEW, OLD)
    monkeypatch.setattr(store, step, Mock(side_effect=SystemExit))
    with pytest.raises(SystemExit):
        convert(store)
    monkeypatch.undo()
    assert store.read(ID, PART) == CONTENT
    convert(store)
    assert [stored.key_id for stored in store.list_objects()] == [key_ids.key_id(NEW)]
    assert store.read(ID, PART) == CONTENT


def test_the_original_stays_if_its_copy_does_not_read_back(tmp_path, monkeypatch):
    write_under(tmp_path, ())
    store = store_in(tmp_path, NEW)
    monkeypatch.setattr(store, "make_durable", lambda copy: os.truncate(tmp_path / copy.name, 1000))
    with pytest.raises(ObjectDamaged):
        convert(store)
    assert store.read(ID, PART) == CONTENT


def test_conversion_does_not_bring_back_a_deleted_file(tmp_path, monkeypatch):
    write_under(tmp_path, ())
    store = store_in(tmp_path, NEW)
    write = store.write_object
    monkeypatch.setattr(store, "write_object", lambda *copy: (store.remove(ID), write(*copy)))
    convert(store)
    assert not store.has_file(ID)


def test_conversion_leaves_an_upload_in_progress_alone(tmp_path):
    upload, store = store_in(tmp_path, OLD).create(ID, PART), store_in(tmp_path, NEW, OLD)
    upload.write(CONTENT[:100_000])
    store.remove_abandoned()
    convert(store)
    upload.write(CONTENT[100_000:])
    upload.close()
    assert store.read(ID, PART) == CONTENT


def answer(*missing: str) -> dict[str, object]:
    return {"cases.claim_files_key": list(missing)}


def test_a_process_starts_while_cases_is_down_and_writes_once_its_key_is_checked(tmp_path, monkeypatch):
    monkeypatch.setattr("gateway.files.store._CLAIM_WAIT_SECONDS", 0)
    rpc, store = FakeRpc({"cases.claim_files_key": ServiceUnavailable("cases")}), store_in(tmp_path, NEW)
    claim = KeyClaim(rpc, store)
    asyncio.run(claim.start())
    with pytest.raises(ServiceUnavailable):
        store.write(ID, PART, CONTENT)
    rpc.answers |= answer()
    asyncio.run(claim.renew())
    store.write(ID, PART, CONTENT)
    assert [stored.key_id for stored in store.list_objects()] == [key_ids.key_id(NEW)]


def test_a_missing_key_ends_only_a_starting_process(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(os, "_exit", Mock(side_effect=SystemExit))
    rpc = FakeRpc(answer())
    running = KeyClaim(rpc, store_in(tmp_path, OLD))
    asyncio.run(running.start())
    rpc.answers |= answer("0123456789ab")
    asyncio.run(running.renew())
    with pytest.raises(SystemExit):
        asyncio.run(KeyClaim(rpc, store_in(tmp_path, OLD)).start())
    assert "settings: ONEHALL_FILES_KEY: stored data needs the key 0123456789ab" in capsys.readouterr().err


def test_the_privacy_page_lists_what_is_encrypted_and_what_is_not():
    page = make_gateway_client(FakeRpc({})).get("/privacy", headers={"Accept-Language": "en"}).raise_for_status().text
    encrypted, _, plain = page.partition("What is not encrypted")
    assert "Forms that you submit" in encrypted
    assert "Files that you upload" in encrypted
    assert "That you sent a message, complaint or report" in plain
